import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { type Backstage, Officer } from './client.ts'

/** The officers who play the month. They are not real. Each one is a separate person, because some acts need two. */
export const OFFICERS = {
  operator: { nama: 'Siti Aminah', peran: 'operator_desa' },
  camat: { nama: 'Tatang Sutisna', peran: 'camat' },
  lapangan: { nama: 'Dedi Kurniawan', peran: 'petugas_lapangan' },
  lapangan_lain: { nama: 'Rina Marlina', peran: 'petugas_lapangan' },
  verifikator: { nama: 'Yusuf Hidayat', peran: 'verifikator' },
  verifikator_lain: { nama: 'Maria Goreti', peran: 'verifikator' },
  kepala: { nama: 'Asep Suherman', peran: 'kepala_opd' },
  kepala_lain: { nama: 'Nining Kartini', peran: 'kepala_opd' },
  admin: { nama: 'Lilis Suryani', peran: 'admin_kabkota' },
  pengawas: { nama: 'Bambang Irawan', peran: 'pengawas' },
  dpo: { nama: 'Sinta Maharani', peran: 'dpo' },
  penandatangan: { nama: 'Rahmat Hidayat', peran: 'penandatangan' },
  auditor: { nama: 'Gunawan Wibisono', peran: 'auditor' },
  pemilik: { nama: 'Laras Puspita', peran: 'pemilik_program' },
  faskes: { nama: 'Yuni Astuti', peran: 'petugas_faskes' },
  provinsi: { nama: 'Euis Komariah', peran: 'provinsi' },
  kemendagri: { nama: 'Dian Permatasari', peran: 'kemendagri' },
  university: { nama: 'Wahyu Nugroho', peran: 'perguruan_tinggi' },
  peneliti: { nama: 'Ayu Lestari', peran: 'peneliti' },
  dukcapil: { nama: 'Teguh Prasetyo', peran: 'dukcapil' },
  pusdatin: { nama: 'Ratna Dewi', peran: 'pusdatin' },
  menteri: { nama: 'Menteri Sosial (contoh)', peran: 'menteri' },
  /** Of another regency, to which somebody moves. */
  tetangga: { nama: 'Hesti Wulandari', peran: 'verifikator' },
} as const
export type OfficerName = keyof typeof OFFICERS
export type Team = Readonly<Record<OfficerName, Officer>>

/**
 * The playing operator and camat stand for those of all villages. A visitor enters as these instead, who have one village and
 * its district. `digits`: the length of that region's code.
 */
export const LOCAL_OFFICERS = [
  { nama: 'Imas Masitoh', peran: 'operator_desa', digits: 10 },
  { nama: 'Dadang Supriatna', peran: 'camat', digits: 6 },
] as const

/** An appeal against the ministry needs two of its officers. The second has no part in the play. */
export const SECOND_PUSDATIN = { nama: 'Hendra Gunawan', peran: 'pusdatin', digits: 0 } as const

/** As whom a visitor can go on where one officer is not enough. Who decides comes before who gives an opinion. */
export const COLLEAGUES = [
  OFFICERS.kepala,
  OFFICERS.kepala_lain,
  OFFICERS.verifikator,
  OFFICERS.verifikator_lain,
  OFFICERS.lapangan,
  OFFICERS.lapangan_lain,
  ...LOCAL_OFFICERS,
  OFFICERS.pusdatin,
  SECOND_PUSDATIN,
  OFFICERS.menteri,
] as const
export type Colleague = (typeof COLLEAGUES)[number]

/** These can appoint the others. In a new installation they are created on the command line. */
export const FIRST = ['admin', 'pusdatin'] as const satisfies readonly OfficerName[]
/** The length of the code of the region where these roles work; the ministry appoints them. */
const ABOVE: Readonly<Record<string, number>> = {
  pusdatin: 0,
  menteri: 0,
  pemilik_program: 0,
  kemendagri: 0,
  provinsi: 2,
}
const DASAR = 'SK Contoh 2/2026'
/** The programme of the one who answers for a programme. */
const PROGRAM = 'BPNT'
const DAYS = 366

/** Another regency of the province, and a village there. */
export function neighbourOf(kode_kabkota: string): { kode: string; kode_desa: string } {
  const wilayah = loadWilayah()
  const kode = wilayah.children(kode_kabkota.slice(0, 2)).find((one) => one.kode !== kode_kabkota)?.kode
  const [kecamatan] = wilayah.children(kode ?? null)
  const [desa] = wilayah.children(kecamatan?.kode ?? null)
  if (!kode || !desa) throw new RangeError('a province with a single regency')
  return { kode, kode_desa: desa.kode }
}

/** API clients for all officers, each with the officer's own token. */
export function signIn(
  address: string,
  tokens: Readonly<Record<OfficerName, string>>,
  backstage?: Backstage,
): Team {
  const at = (name: OfficerName) => new Officer(address, tokens[name], backstage)
  return Object.fromEntries(Object.keys(OFFICERS).map((name) => [name, at(name as OfficerName)])) as Record<
    OfficerName,
    Officer
  >
}

/** Confirms an account at the command line: a token that another officer made opens nothing before. */
type Confirm = (petugas_id: string) => Promise<unknown>

/** The first two, who already have tokens, appoint the others and create their tokens. */
export async function appointTeam(
  address: string,
  kode_kabkota: string,
  periode: string,
  first: ReadonlyMap<string, string>,
  confirm: Confirm,
): Promise<Readonly<Record<OfficerName, string>>> {
  const tokens = new Map(first)
  const chief = (name: string) => new Officer(address, first.get(name) ?? '')
  for (const [name, { nama, peran }] of Object.entries(OFFICERS)) {
    if (tokens.has(name)) continue
    const isNear = name === 'tetangga'
    const by = chief(isNear || peran in ABOVE ? 'pusdatin' : 'admin')
    const kode_wilayah = isNear ? neighbourOf(kode_kabkota).kode : kode_kabkota.slice(0, ABOVE[peran])
    const { petugas_id } = await by.act<{ petugas_id: string }>(
      'petugas',
      'appointPetugas',
      `${name} ${periode}`,
      {
        ...{ nama, peran, mulai: `${periode}-01`, dasar: DASAR },
        ...(kode_wilayah !== '' && { kode_wilayah }),
        ...(peran === 'pemilik_program' && { program_dipegang: PROGRAM }),
      },
    )
    const made = await by.act<{ token: string }>('petugas', 'createToken', `${name} ${periode}`, {
      ...{ petugas_id, hari: DAYS },
    })
    await confirm(petugas_id)
    tokens.set(name, made.token)
  }
  await recordOffice(chief('admin'), kode_kabkota)
  await recordVillages(new Officer(address, tokens.get('operator') ?? ''), kode_kabkota)
  return Object.fromEntries(tokens) as Record<OfficerName, string>
}

/** The name of an officer of another regency: names tell the demo's accounts apart. */
export function nameIn(kode_kabkota: string, name: OfficerName): string {
  return `${OFFICERS[name].nama} (${loadWilayah().nama(kode_kabkota)})`
}

/** The administrator of another regency, who has a token, appoints its officers. Those above it are the ones of `home`. */
export async function appointOtherTeam(
  address: string,
  { kode_kabkota, periode }: { kode_kabkota: string; periode: string },
  home: Readonly<Record<OfficerName, string>>,
  admin: string,
  confirm: Confirm,
): Promise<Readonly<Record<OfficerName, string>>> {
  const tokens = { ...home, admin }
  const by = new Officer(address, admin)
  for (const name of Object.keys(OFFICERS) as OfficerName[]) {
    if (name === 'admin' || name === 'tetangga' || OFFICERS[name].peran in ABOVE) continue
    const once = `${name} ${periode} ${kode_kabkota}`
    const { petugas_id } = await by.act<{ petugas_id: string }>('petugas', 'appointPetugas', once, {
      nama: nameIn(kode_kabkota, name),
      peran: OFFICERS[name].peran,
      mulai: `${periode}-01`,
      dasar: DASAR,
      kode_wilayah: kode_kabkota,
    })
    const made = await by.act<{ token: string }>('petugas', 'createToken', once, { petugas_id, hari: DAYS })
    await confirm(petugas_id)
    tokens[name] = made.token
  }
  return tokens
}

/** How people reach the office; every page of the demo shows it. The numbers are nobody's. */
async function recordOffice(admin: Officer, kode_kabkota: string): Promise<void> {
  await admin.act('kantor', 'recordKantor', kode_kabkota, {
    kode_kabkota,
    nama_kantor: `Dinas Sosial ${loadWilayah().nama(kode_kabkota)}`,
    alamat_kantor: 'Jalan Contoh 1',
    jam_buka: 'Senin sampai Jumat, 08.00 - 15.00',
    nomor_telepon: '0218750000',
    whatsapp: '081200000000',
  })
}

/** The offices of the first subdistrict's villages, where most of the demo happens. */
async function recordVillages(operator: Officer, kode_kabkota: string): Promise<void> {
  const wilayah = loadWilayah()
  const [kecamatan] = wilayah.children(kode_kabkota)
  for (const { kode: kode_desa, nama, jenis } of wilayah.children(kecamatan?.kode ?? null))
    await operator.act('desa', 'recordKantorDesa', kode_desa, {
      ...{
        kode_desa,
        nama_kantor: `Kantor ${jenis === 'kelurahan' ? 'Kelurahan' : 'Desa'} ${nama}`,
        alamat_kantor: 'Jalan Balai Desa 1',
      },
      ...{ jam_buka: 'Senin sampai Jumat, 08.00 - 14.00', nomor_telepon: '0218750001' },
    })
}
