import type { Keystore } from '../../../src/platform/keys/keys.ts'
import { ANSWERS_WITHOUT_NIK } from '../../../src/records/padan/pemadanan.ts'
import { codesWhere, NEWS } from '../../../src/core/kabar/kabar-rules.ts'
import { openRentan } from '../../../src/core/penduduk/protection/rentan.ts'
import { addPeriode } from '../../../src/core/periode/wib.ts'
import { listNeeds } from './count-needs.ts'
import { bytesOf, dayOf, type Rows } from './rows.ts'
import { openAmounts } from '../../../src/core/kepesertaan/hak/sealed-amount.ts'

// The demo's figures, counted by their definitions at /angka/cara. Of the program it uses only keys, to open what is encrypted.
// It knows what the demo does: nobody is merged, no step is taken back, and no case reaches its 60th day.

/** One thing that is counted: a person, a place, a payment. `isPart`: it is in the numerator too. */
export interface Thing {
  kode: string
  isPart: boolean
  program?: string
  kelompok?: string
  kode_desa?: string
}

export interface Month {
  rows: Rows
  /** As the month before ended. */
  before?: Rows | undefined
  periode: string
  keystore: Keystore
}

const ENDS = {
  ditetapkan: ['ditetapkan', 'ditetapkan_daerah'],
  tidak: ['tidak_ditetapkan', 'tidak_ditetapkan_daerah', 'tidak_layak', 'tidak_disepakati'],
  ditarik: ['ditarik', 'duplikat'],
}
const BPNT_A_MONTH = 200_000
/** With fewer recipients a regency's coverage is unknown, and with fewer checked people its matching. It is then in no total. */
const LEAST_KNOWN = 10
const isIn = (periode: string, time: string, later = 0) => dayOf(time, later).startsWith(periode)

/** Everything that the month's figures count in one regency. The counts of /angka have codes that begin with `angka.`. */
export function listThings(month: Month): Thing[] {
  return [
    listProposals,
    listPlaces,
    listPayments,
    listPeople,
    listCoverage,
    listOthers,
    listFunnel,
    listNeeds,
  ].flatMap((list) => list(month))
}

/** The month's proposals that ended, with how and after how many days. */
export function listEnds({ rows, periode }: Omit<Month, 'keystore'>) {
  const proposals = new Map(
    rows.perkara.flatMap((one) => (one.jenis === 'usulan' ? [[one.perkara_id, one]] : [])),
  )
  return rows.peristiwa.flatMap(({ perkara_id, ke, alasan, waktu }) => {
    const [usulan, end] = [
      proposals.get(perkara_id),
      Object.entries(ENDS).find(([, all]) => all.includes(ke))?.[0],
    ]
    if (!usulan || !end || !isIn(periode, waktu)) return []
    return [{ end, alasan, days: (Date.parse(waktu) - Date.parse(usulan.created_at)) / 86_400_000 }]
  })
}

function listProposals({ rows, periode }: Month): Thing[] {
  const entered = rows.perkara.filter(
    ({ jenis, created_at }) => jenis === 'usulan' && isIn(periode, created_at),
  )
  const following = entered.filter(
    ({ perkara_id, kode_desa, created_at }) =>
      rows.kejadian_orang.some((one) => one.perkara_id === perkara_id) ||
      rows.penjangkauan.some(
        (one) =>
          one.kode_desa === kode_desa &&
          one.tanggal <= dayOf(created_at) &&
          one.tanggal >= dayOf(created_at, -30),
      ),
  )
  return [
    ...entered.map(() => 'masuk'),
    ...following.map(() => 'menyusul'),
    ...listEnds({ rows, periode }).flatMap(({ end, alasan }) =>
      end === 'tidak' ? [end, `${end}.${alasan ?? 'lain'}`] : [end],
    ),
  ].map((hal) => ({ kode: `angka.${hal}`, isPart: true }))
}

/** Who held a place when a month ended: a person in PIP and in health insurance, else a family. */
export function placesOf(rows: Rows, periode: string) {
  const listed = rows.penetapan_butir.filter((one) => one.periode === periode && one.nomor !== null)
  const living = new Map(
    rows.individu.flatMap((one) => (one.status_hidup === 'hidup' ? [[one.individu_id, one.kode_desa]] : [])),
  )
  const insured = rows.pbi_tempat.flatMap(({ individu_id: id, aktif_sejak }) => {
    const kode_desa = living.get(id ?? '')
    return kode_desa && aktif_sejak && aktif_sejak < addPeriode(periode, 1)
      ? [{ program: 'PBI', holder: id, kode_desa }]
      : []
  })
  return [
    ...listed.map(({ program, individu_id, keluarga_id, kode_desa }) => ({
      program,
      holder: program === 'PIP' ? individu_id : keluarga_id,
      kode_desa,
    })),
    ...insured,
  ]
}

/** A place in health insurance forgets who held it. */
function placesBefore({ rows, before = rows, periode }: Month): ReturnType<typeof placesOf> {
  return placesOf({ ...rows, pbi_tempat: before.pbi_tempat }, addPeriode(periode, -1))
}

function familiesOf({ anggota_keluarga }: Rows) {
  return new Map(
    anggota_keluarga.filter(({ sampai }) => sampai === null).map((one) => [one.individu_id, one]),
  )
}

/** The sealed, and who moved away, count only for their regency. */
function createPlaceOf(rows: Rows): (holder: string | null, kode_desa: string) => string {
  const unlisted = new Set<string | null>([
    ...rows.keluarga.flatMap((one) => (one.segel > 0 ? one.keluarga_id : [])),
    ...rows.individu.flatMap((one) =>
      one.protection_level !== 'biasa' || one.status_hidup === 'pindah' ? one.individu_id : [],
    ),
  ])
  return (holder, kode_desa) => (unlisted.has(holder) ? kode_desa.slice(0, 4) : kode_desa)
}

function listPlaces(month: Month): Thing[] {
  const { rows, periode } = month
  const [places, families] = [placesOf(rows, periode), familiesOf(rows)]
  const held = new Set(places.map(({ program, holder }) => `${program} ${holder}`))
  const news = new Set(
    rows.pembayaran.flatMap((one) =>
      one.periode <= periode && periode < addPeriode(one.periode, one.jumlah_bulan ?? 1)
        ? `${one.program} ${holderIn(one)}`
        : [],
    ),
  )
  const placeOf = createPlaceOf(rows)
  const reviews = rows.kelayakan.filter(({ terbuka }) => terbuka)
  const lines = rows.penetapan_butir.filter((one) => one.periode === periode)
  const complaints = rows.pengaduan.filter(
    ({ perkara_id, jenis_pengaduan }) =>
      jenis_pengaduan === 'potongan' &&
      rows.perkara.some((one) => one.perkara_id === perkara_id && isIn(periode, one.created_at)),
  )
  return [
    ...places.flatMap(({ program, holder, kode_desa }): Thing[] => {
      const isReviewed = reviews.some(
        (one) =>
          [program, 'DTKS'].includes(one.program) &&
          [one.individu_id, families.get(one.individu_id)?.keluarga_id].includes(holder ?? ''),
      )
      return [
        { kode: `angka.penerima.${program}`, kode_desa: placeOf(holder, kode_desa), isPart: true },
        { kode: 'ditinjau', program, isPart: isReviewed },
        ...(program === 'PBI'
          ? []
          : [{ kode: 'dilaporkan', program, isPart: news.has(`${program} ${holder}`) }]),
      ]
    }),
    ...places
      .filter(({ program }) => program !== 'PBI')
      .map((_, at) => ({ kode: 'potongan', isPart: at < complaints.length })),
    ...placesBefore(month).map(({ program, holder }) => ({
      kode: 'dikeluarkan',
      program,
      isPart: !held.has(`${program} ${holder}`),
    })),
    ...lines.flatMap(({ program, nomor, alasan, ...line }): Thing[] => {
      const holder = ['PIP', 'DTKS'].includes(program) ? line.individu_id : line.keluarga_id
      const kode_desa = placeOf(holder, line.kode_desa)
      const isBeyond = alasan === 'program.di_luar_kuota'
      const isWaiting = nomor === null && (isBeyond || alasan.startsWith('program.menunggu'))
      return [
        ...(nomor !== null || isBeyond ? [{ kode: 'di_luar_kuota', program, isPart: nomor === null }] : []),
        ...(isWaiting ? [{ kode: `angka.menunggu.${program}`, kode_desa, isPart: true }] : []),
        ...(alasan === 'dtks.ditetapkan' ? [{ kode: 'angka.terdaftar', kode_desa, isPart: true }] : []),
      ]
    }),
  ]
}

function listCoverage({ rows, periode, keystore }: Month): Thing[] {
  const [places, families] = [placesOf(rows, periode), familiesOf(rows)]
  if (places.filter(({ program }) => program !== 'PBI').length < LEAST_KNOWN) return []
  const ranks = rows.desil.toSorted((a, b) => a.tanggal.localeCompare(b.tanggal))
  const deciles = new Map(ranks.map((one) => [one.keluarga_id, one.desil]))
  const units = new Map(rows.anggaran.map((one) => [one.anggaran_id, one.unit]))
  const holders = new Set([
    ...places.map(({ holder }) => holder),
    ...rows.anggaran_nama.map((one) =>
      units.get(one.anggaran_id) === 'keluarga' ? one.keluarga_id : one.individu_id,
    ),
  ])
  const community = rows.kelompok.find((one) => one.jenis_kelompok === 'komunitas_adat')?.kelompok_id
  const members = rows.anggota_kelompok.filter((one) => one.kelompok_id === community && one.sampai === null)
  return rows.individu.flatMap((one) => {
    const { individu_id: id, tanggal_lahir, presisi_tanggal, rentan_enc } = one
    const { keluarga_id = id, hubungan_keluarga } = families.get(id) ?? {}
    const desil = deciles.get(keluarga_id) ?? 0
    if (one.status_hidup !== 'hidup' || one.protection_level !== 'biasa' || desil > 4) return []
    const born = presisi_tanggal === 'hari' ? tanggal_lahir : tanggal_lahir?.replace(/-.*/, '-12-31')
    const groups = Object.entries({
      lansia: born && born <= `${addPeriode(periode, -60 * 12)}-01`,
      disabilitas: rentan_enc && openRentan(keystore, bytesOf(id + rentan_enc))[0]?.disabilitas,
      kepala_perempuan: one.jenis_kelamin === 'P' && hubungan_keluarga === 1,
      adat: members.some(({ individu_id }) => individu_id === id),
      belum_ber_nik: !one.nik_bi || ANSWERS_WITHOUT_NIK.some((answer) => answer === one.status_padan),
    }).flatMap(([name, isMember]) => (isMember ? name : []))
    return ['', ...(groups.length > 0 ? groups : ['lainnya'])].map((kelompok) => ({
      kode: desil === 0 ? 'cakupan_tanpa_desil' : 'cakupan',
      kelompok,
      isPart: holders.has(id) || holders.has(keluarga_id),
    }))
  })
}

const TASKS = codesWhere(({ kind }) => kind === 'task')

function listNotice({ kode, created_at, sampai_pada }: Rows['kabar'][number]): Thing[] {
  const isPart = sampai_pada !== null && Date.parse(sampai_pada) - Date.parse(created_at) <= 14 * 86_400_000
  const about = { penetapan: 'hasil', usulan: 'usulan', pbi: 'pbi', anggaran: 'daerah' }[
    kode.replace(/\..*/, '')
  ]
  const kelompok = `kabar_${TASKS.includes(kode) ? 'tugas' : (about ?? 'lain')}`
  return [
    { kode: 'diberitahu', isPart },
    { kode: 'diberitahu_jenis', isPart },
    { kode: 'diberitahu_jenis', kelompok, isPart },
  ]
}

type Report = Rows['pembayaran'][number]

const holderIn = ({ individu_id, keluarga_id }: Report) => individu_id ?? keluarga_id
const publishedAs = (program: string) => (/^D\d/.test(program) ? 'BANTUAN_LOKAL' : program)

/** Rupiah that a holder is owed for a report's months. In the demo they lie in one quarter, and each is decided. */
function createOwed({ rows, keystore }: Month): (report: Report) => number {
  const sealed = rows.penetapan_nilai.map((one) => ({ ...one, nilai_enc: bytesOf(one.nilai_enc) }))
  const yearly = openAmounts({ keystore }, sealed)
  // a quarter or year is priced at the place's first month in it
  const worth = new Map(
    sealed
      .map((one, at) => ({ ...one, rupiah: yearly[at] ?? 0 }))
      .toSorted((a, b) => b.periode.localeCompare(a.periode))
      .map((one) => [
        `${one.program} ${one.program === 'PIP' ? one.individu_id : one.keluarga_id}`,
        one.rupiah,
      ]),
  )
  const listed = new Set(
    rows.penetapan_butir.flatMap((one) =>
      one.program === 'BPNT' && one.nomor !== null ? `${one.periode.slice(0, 7)} ${one.keluarga_id}` : [],
    ),
  )
  return (report) => {
    const { program, periode, jumlah_bulan } = report
    const local = rows.anggaran.find((one) => one.program === program)
    // unplanned aid has no rate
    const own = rows.anggaran_nama.find(
      (one) => one.anggaran_id === local?.anggaran_id && one.individu_id === holderIn(report),
    )
    if (local)
      return holdersOfRound(rows, program, periode).includes(holderIn(report))
        ? local.nilai || (own?.nilai ?? 0)
        : 0
    const months = jumlah_bulan ?? { PKH: 3, PIP: 12 }[program] ?? 1
    if (program === 'BPNT') return listed.has(`${periode} ${holderIn(report)}`) ? BPNT_A_MONTH * months : 0
    return ((worth.get(`${program} ${holderIn(report)}`) ?? 0) * months) / 12
  }
}

/** Who stands on a round of a programme that was made by form. */
function holdersOfRound(rows: Rows, program: string, periode: string): (string | null)[] {
  const isPersonal = rows.anggaran.some((one) => one.program === program && one.unit === 'individu')
  const entries = rows.hak
    .filter((one) => one.program === program && one.periode.slice(0, 7) <= periode)
    .toSorted((a, b) => a.periode.localeCompare(b.periode) || a.urutan - b.urutan)
  return [...new Map(entries.map((one) => [one.tempat_id, one])).values()]
    .filter(({ berjalan }) => berjalan)
    .map((one) => (isPersonal ? one.individu_id : one.keluarga_id))
}

function listPayments(month: Month): Thing[] {
  const { rows, periode } = month
  const owedFor = createOwed(month)
  const payments = Map.groupBy(rows.pembayaran, (one) => `${one.program} ${one.periode} ${holderIn(one)}`)
  const isPaidBy = (news: readonly Report[], day: string) =>
    news.some(({ keadaan, tanggal }) => keadaan === 'dibayar' && tanggal <= day)
  const reported = [...payments.values()].flatMap((news): Thing[] => {
    const [due] = news.flatMap(({ jatuh_tempo }) => jatuh_tempo ?? []).toSorted()
    const once = new Map(
      news.map((one) => [`${one.keadaan} ${one.tanggal} ${one.jumlah} ${one.ulangan}`, one]),
    )
    // a transfer that came back before any was paid takes nothing from a later one
    const counted = [...once.values()].filter(({ tanggal }) => isPaidBy(news, tanggal))
    const sumOf = (keadaan: string) =>
      counted.reduce((sum, one) => sum + (one.keadaan === keadaan ? (one.jumlah ?? 0) : 0), 0)
    const paid = news.find(({ keadaan, tanggal }) => keadaan === 'dibayar' && tanggal.startsWith(periode))
    const owed = paid ? owedFor(paid) : 0
    const isRight = owed > 0 && Math.abs(sumOf('dibayar') - sumOf('dikembalikan') - owed) < 1
    const program = publishedAs(news[0]?.program ?? '')
    const isDue = due?.startsWith(periode) && program === news[0]?.program
    return [
      ...(due && isDue ? [{ kode: 'dibayar_tepat', program, isPart: isPaidBy(news, due) }] : []),
      ...(paid ? [{ kode: 'dibayar_penuh', program, isPart: isRight }] : []),
    ]
  })
  const rounds = rows.anggaran_tahap.filter(({ jatuh_tempo }) => jatuh_tempo.startsWith(periode))
  return [
    ...reported,
    ...rows.pembayaran_lepas
      .filter(({ tanggal }) => tanggal.startsWith(periode))
      .map(({ program }) => ({ kode: 'dibayar_penuh', program: publishedAs(program), isPart: false })),
    ...rounds.flatMap(({ program, periode: first, jatuh_tempo }) =>
      holdersOfRound(rows, program, first).map((holder) => ({
        kode: 'dibayar_tepat',
        program: publishedAs(program),
        isPart: isPaidBy(payments.get(`${program} ${first} ${holder}`) ?? [], jatuh_tempo),
      })),
    ),
  ]
}

/** For each person the days on which a human checked or changed something. */
function listChecks(rows: Rows) {
  const sources = new Map(
    [...rows.individu, ...rows.individu_versi].map((one) => [`${one.individu_id} ${one.versi}`, one.sumber]),
  )
  const proposed = new Map(
    rows.perkara.map((one) => [one.perkara_id, one.jenis === 'usulan' ? one.individu_id : null]),
  )
  const members = Map.groupBy(familiesOf(rows).values(), ({ keluarga_id }) => keluarga_id)
  const checks = [
    ...rows.individu_versi
      .filter(
        ({ individu_id, versi }) =>
          !['impor', 'daerah_asal'].includes(sources.get(`${individu_id} ${versi + 1}`) ?? ''),
      )
      .map(({ individu_id: id, created_at }) => ({ id, day: dayOf(created_at) })),
    ...rows.peristiwa_penting.flatMap((one) =>
      one.petugas_id ? [{ id: one.individu_id, day: dayOf(one.waktu) }] : [],
    ),
    ...rows.kunjungan_keluarga
      .filter(({ hasil }) => hasil === 'ditemui')
      .flatMap((one) =>
        (members.get(one.keluarga_id) ?? []).map(({ individu_id: id }) => ({ id, day: one.dikunjungi_pada })),
      ),
    ...rows.peristiwa
      .filter(({ tindakan }) => ['recordVerifikasiLapangan', 'verifyUsulan'].includes(tindakan))
      .map(({ perkara_id, waktu }) => ({ id: proposed.get(perkara_id), day: dayOf(waktu) })),
  ]
  return Map.groupBy(checks, ({ id }) => id)
}

function listPeople({ rows, periode }: Month): Thing[] {
  const checks = listChecks(rows)
  const isChecked = (id: string, months: number) =>
    (checks.get(id) ?? []).some(
      ({ day }) => day >= addPeriode(periode, 1 - months) && day < addPeriode(periode, 1),
    )
  const listed = rows.individu.filter(
    (one) => one.status_hidup === 'hidup' && (one.terdaftar_sejak ?? '9') < addPeriode(periode, 1),
  )
  const isMatched = listed.filter((one) => one.status_padan !== 'belum_dicek').length >= LEAST_KNOWN
  return rows.individu.flatMap((one) => {
    const { individu_id: id, status_hidup, status_padan, terdaftar_sejak, created_at } = one
    const wasThere = dayOf(created_at) < periode && status_hidup !== 'batal'
    const isListed = listed.includes(one)
    const all = [
      [wasThere, 'angka.individu_awal', true],
      [wasThere && isChecked(id, 1), 'angka.diperbarui', true],
      [isListed && wasThere && (terdaftar_sejak ?? '9') < periode, 'diperbarui', isChecked(id, 1)],
      [isListed, 'mutakhir', isChecked(id, 24)],
      [isListed && isMatched, 'padan', status_padan === 'padan'],
    ] as const
    return all.flatMap(([isCounted, kode, isPart]) => (isCounted ? [{ kode, isPart }] : []))
  })
}

const ANSWERS = {
  kartu_sampai: 'sampai',
  kartu_utuh: 'utuh',
  kartu_tepat: 'tepat_waktu',
  berguna: 'berguna',
} as const

function listOthers({ rows, periode }: Month): Thing[] {
  const said = rows.penilaian.filter(({ waktu }) => isIn(periode, waktu))
  const newest = new Map(said.map((one) => [`${one.program} ${one.individu_id ?? one.keluarga_id}`, one]))
  const appeals = new Set(rows.perkara.flatMap((one) => (one.jenis === 'keberatan' ? one.perkara_id : [])))
  const decided = rows.peristiwa.filter(
    ({ perkara_id, ke, waktu }) =>
      appeals.has(perkara_id) && ['dikabulkan', 'ditolak'].includes(ke) && isIn(periode, waktu),
  )
  return [
    ...[...newest.values()].flatMap((one) =>
      Object.entries(ANSWERS).flatMap(([kode, column]) =>
        one[column] === null ? [] : [{ kode, program: one.program, isPart: one[column] }],
      ),
    ),
    ...rows.verifikasi
      .filter(({ jenis, waktu }) => jenis === 'mutu' && isIn(periode, waktu))
      .flatMap(({ jawaban }) => Object.values(jawaban ?? {}).flatMap(({ sama }) => sama ?? []))
      .map((isPart) => ({ kode: 'wawancara_sama', isPart })),
    ...rows.kabar
      .filter(
        ({ kode, status, created_at }) =>
          status !== 'batal' && !NEWS.includes(kode) && isIn(periode, created_at, 14),
      )
      .flatMap(listNotice),
    ...rows.musyawarah
      .filter(({ tanggal }) => tanggal.startsWith(periode))
      .map(({ kuorum_inklusi }) => ({ kode: 'musyawarah_inklusif', isPart: kuorum_inklusi })),
    ...decided.flatMap(({ ke }) => [
      { kode: 'dikabulkan', isPart: ke === 'dikabulkan' },
      { kode: 'angka.keberatan', isPart: true },
      { kode: 'angka.dikabulkan', isPart: ke === 'dikabulkan' },
    ]),
  ]
}

const STAGES = ['corong_diverifikasi', 'corong_terdaftar', 'corong_menerima', 'corong']

/** The demo's whole months lie in one quarter, so everybody who was proposed is in the one running cohort. */
function listFunnel(month: Month): Thing[] {
  const { rows, periode } = month
  const end = addPeriode(periode, 1)
  const proposals = rows.perkara.filter(
    ({ jenis, created_at }) => jenis === 'usulan' && dayOf(created_at) < end,
  )
  const steps = Map.groupBy(
    rows.peristiwa.filter(({ waktu }) => dayOf(waktu) < end),
    ({ perkara_id }) => perkara_id,
  )
  const [people, families] = [new Map(rows.individu.map((one) => [one.individu_id, one])), familiesOf(rows)]
  const held = new Map([
    [periode, placesOf(rows, periode)],
    [addPeriode(periode, -1), placesBefore(month)],
  ])
  return [...Map.groupBy(proposals, (one) => one.individu_id ?? one.perkara_id)].flatMap(([id, own]) => {
    const [day = ''] = own.map(({ created_at }) => dayOf(created_at)).toSorted()
    const reached = own.flatMap(({ perkara_id }) => steps.get(perkara_id) ?? []).map(({ ke }) => ke)
    const holders = [id, ...own.map(({ keluarga_id }) => families.get(id)?.keluarga_id ?? keluarga_id)]
    const stage = [
      reached.includes('layak'),
      reached.some((ke) => ENDS.ditetapkan.includes(ke)) ||
        (people.get(id)?.terdaftar_sejak ?? '9').slice(0, 7) < periode,
      [...held].some(
        ([one, places]) => one >= day.slice(0, 7) && places.some(({ holder }) => holders.includes(holder)),
      ),
      rows.pembayaran.some(
        (one) =>
          one.keadaan === 'dibayar' &&
          one.tanggal >= day &&
          one.tanggal < end &&
          holders.includes(one.individu_id ?? one.keluarga_id),
      ),
      false,
    ].indexOf(false)
    return groupsOf(month, people.get(id), families.get(id), day).flatMap((kelompok) =>
      STAGES.map((kode, at) => ({ kode: `${kode}_berjalan`, kelompok, isPart: stage > at })),
    )
  })
}

function groupsOf(
  { rows, keystore }: Month,
  person: Rows['individu'][number] | undefined,
  member: Rows['anggota_keluarga'][number] | undefined,
  day: string,
): string[] {
  if (!person) return ['']
  const { individu_id, jenis_kelamin, tanggal_lahir, rentan_enc } = person
  const sealed = rentan_enc && Buffer.concat([bytesOf(individu_id), bytesOf(rentan_enc)])
  const [home] = rows.hunian
    .filter((one) => one.keluarga_id === member?.keluarga_id)
    .toSorted((a, b) => b.versi - a.versi)
  const customary = rows.kelompok.flatMap((one) =>
    one.jenis_kelompok === 'komunitas_adat' ? one.kelompok_id : [],
  )
  const groups = {
    '': true,
    perempuan: jenis_kelamin === 'P',
    kepala_perempuan: jenis_kelamin === 'P' && member?.hubungan_keluarga === 1,
    lansia: tanggal_lahir !== null && tanggal_lahir <= `${Number(day.slice(0, 4)) - 60}${day.slice(4)}`,
    disabilitas: sealed && openRentan(keystore, sealed)[0]?.disabilitas,
    tanpa_nik: rows.perkara.some((one) => one.jenis === 'rujukan' && one.individu_id === individu_id),
    tunawisma: home?.tanpa_tempat_tinggal,
    adat: rows.anggota_kelompok.some(
      (one) => one.individu_id === individu_id && !one.sampai && customary.includes(one.kelompok_id),
    ),
  }
  return Object.entries(groups).flatMap(([kelompok, isMember]) => (isMember ? [kelompok] : []))
}
