import { openKelayakan } from '../../../src/benefits/kelayakan/open-kelayakan.ts'
import { decideReaktivasi } from '../../../src/benefits/pbi/judge-pbi.ts'
import { startPbi } from '../../../src/benefits/pbi/start-pbi.ts'
import { recordPembayaran } from '../../../src/benefits/pembayaran/laporan/record-pembayaran.ts'
import { recordMusyawarah } from '../../../src/benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { recordDesilBulk } from '../../../src/core/penduduk/hunian/hunian-store.ts'
import { NOT_ASKED } from '../../../src/core/penduduk/individu.ts'
import { tickedKriteria } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { getRow } from '../../../src/core/perkara/perkara-store.ts'
import { openRujukan } from '../../../src/intake/rujukan/open-rujukan.ts'
import { addFoto } from '../../../src/intake/usulan/foto-store.ts'
import { proposeIndividu } from '../../../src/intake/usulan/propose-individu.ts'
import { submitUsulan } from '../../../src/intake/usulan/submit-usulan.ts'
import { submitKeberatan } from '../../../src/oversight/keberatan/submit-keberatan.ts'
import { insertRows } from '../../../src/platform/db/insert-rows.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { openPerbaikan } from '../../../src/records/padan/perbaikan/open-perbaikan.ts'
import { submitPerubahan } from '../../../src/records/perubahan/submit-perubahan.ts'
import { actOn, createCase, holderOf, meeting, sendOffice, verify, visit } from '../cases.ts'
import { NOVEMBER, take } from '../aid/kelayakan.ts'
import { playMonth } from '../aid/ministry.ts'
import { createMitra, IZIN } from '../aid/mitra.ts'
import { createPasangan } from '../records/pasangan.ts'
import { askAgain, payFor } from '../aid/pbi.ts'
import { askFor, giveOwnTicket } from '../aid/pelayanan.ts'
import { appointPenandatangan, freeze, print } from '../aid/pengesahan.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../citizen/pendamping.ts'
import { act, appointElsewhere, DESA, listCitizen, WINDOW_OPEN } from '../regency.ts'
import { objectTo } from '../citizen/sanggahan.ts'
import {
  DAUGHTERS,
  enterFamily,
  GRANDMOTHER,
  HUSBAND,
  MOTHER,
  moveAway,
  NEIGHBOUR,
  type Sought,
  seal,
  woman,
} from './people.ts'
import type { Register } from './registers.ts'
import { workInField } from './field-work.ts'
import { fillDecree, fillLedger, arrangeHandover } from './ledger.ts'
import { fillOrders } from './orders.ts'

/** Whom the register first meets through the special path, by three doors. */
const BY_WEB = woman('Lestari Laman', 6)
const BY_PENDAMPING = woman('Puspita Dampingan', 7)
const BY_PAPER = woman('Kusuma Kertas', 8)

export const TODAY = '2026-12-10'

/**
 * Two months of one village. With `hasProtected`, a mother and her two daughters live there, who are then sealed while her
 * husband stays, and three women who came by the special path. Returns these six.
 */
export async function liveHistory(register: Register, hasProtected: boolean): Promise<Sought[]> {
  await payFor(register, 20)
  await register.testDb.setJam(WINDOW_OPEN)
  await enterFamily(register, [NEIGHBOUR])
  await enterFamily(register, [HUSBAND, GRANDMOTHER, ...(hasProtected ? [MOTHER, ...DAUGHTERS] : [])])
  await openCases(register, NEIGHBOUR)
  const hidden = hasProtected ? await hidePeople(register) : []
  await freezeLetter(register)
  await rank(register, [NEIGHBOUR, HUSBAND, ...hidden])
  await playMonth(register, NOVEMBER)
  await register.work()
  // notices of one instant would stand in the order of their random ids
  await register.testDb.setJam(`${TODAY}T07:00:00+07:00`)
  await fillDecree(register, 'budi', [NEIGHBOUR, ...hidden.slice(0, 1)])
  await fillOrders(register, hasProtected)
  await register.testDb.setJam(`${TODAY}T09:00:00+07:00`)
  for (const one of [NEIGHBOUR, ...hidden.slice(0, 1)]) await openLaterCases(register, one)
  await pay(register, [NEIGHBOUR, HUSBAND, MOTHER, BY_WEB])
  await fillLedger(register, [NEIGHBOUR, ...hidden.slice(0, 1)])
  await workInField(register, hasProtected)
  const kolom_mitra = [...IZIN.kolom_mitra, 'no_kk']
  register.tokens.set('mitra', await createMitra(register, { kolom_mitra }))
  await register.work()
  return hidden
}

/**
 * The same village in both registers, where the mother is known, refused once, listed and paid. Then she and her daughters
 * are sealed, or move to another regency. Returns these three.
 */
export async function liveAndVanish(register: Register, hides: boolean): Promise<Sought[]> {
  const { individu_id, keluarga_id } = MOTHER
  const citizen = { individu_id, keluarga_id, kode_desa: DESA }
  await payFor(register, 20)
  await register.testDb.setJam(WINDOW_OPEN)
  await enterFamily(register, [NEIGHBOUR])
  await enterFamily(register, [HUSBAND, GRANDMOTHER, MOTHER, ...DAUGHTERS])
  const usul = { ...citizen, kanal: 'web', jenis_usulan: 'bansos', sumber_usulan: 'warga', jalur: 'langsung' }
  await refuse(register, uuidFrom('ditolak', individu_id), { ...usul, program: 'BPNT' })
  await askFor(register, uuidFrom('pelayanan', individu_id), citizen, 'alat_bantu')
  await giveOwnTicket(register, citizen)
  await rank(register, [NEIGHBOUR, HUSBAND])
  await playMonth(register, NOVEMBER)
  await register.work()
  await register.testDb.setJam(`${TODAY}T07:00:00+07:00`)
  for (const owner of ['budi', 'rina'] as const) await fillDecree(register, owner, [NEIGHBOUR, MOTHER])
  await register.testDb.setJam(`${TODAY}T08:00:00+07:00`)
  await pay(register, [NEIGHBOUR, HUSBAND])
  await fillLedger(register, [NEIGHBOUR, MOTHER])
  await arrangeHandover(register, {
    individu_id: HUSBAND.individu_id,
    cara_terima: 'diambilkan',
    wakil_id: individu_id,
  })
  await workInField(register, false)
  await appointElsewhere(register, 'tarno', '3301')
  if (hides) await seal(register, MOTHER)
  else for (const one of [MOTHER, ...DAUGHTERS]) await moveAway(register, one)
  await register.work()
  await register.testDb.setJam(`${TODAY}T09:00:00+07:00`)
  return [MOTHER, ...DAUGHTERS]
}

async function hidePeople(register: Register): Promise<Sought[]> {
  await openCases(register, MOTHER)
  await createPasangan(register, MOTHER.individu_id, NEIGHBOUR.individu_id)
  await seal(register, MOTHER)
  const met = [
    await meet(register, BY_WEB, await propose(register, BY_WEB, 'web')),
    await meet(register, BY_PAPER, await propose(register, BY_PAPER, 'kertas')),
    await meet(register, BY_PENDAMPING, await accompany(register, BY_PENDAMPING)),
  ]
  const [first] = met
  if (first) await listCitizen(register, first.individu_id, '2026-10')
  await visit(register, uuidFrom('khusus', BY_PAPER.nik), 'asep')
  await verify(register, uuidFrom('khusus', BY_PAPER.nik), 'layak', 'sri')
  return [MOTHER, ...met, ...DAUGHTERS]
}

/** A village meeting, and the regent's letter for everybody who is found eligible. */
async function freezeLetter(register: Register): Promise<void> {
  await sendOffice(register, 'rina', recordMusyawarah, meeting('kembar'))
  await createCase(register, 'Tuminah Layak', 'layak')
  await appointPenandatangan(register)
  await print(register, (await freeze(register, 'kembar', { periode: '2026-11' })).pengesahan_id)
}

function factsOf({ nama_lengkap, nik, tanggal_lahir }: Sought) {
  return {
    nama_lengkap,
    nik,
    tanggal_lahir,
    presisi_tanggal: 'hari',
    jenis_kelamin: 'P',
    telepon: '081200000009',
    alamat: 'Rumah aman, Jalan Sunyi 1',
    kode_desa: DESA,
  } as const
}

async function propose(register: Register, one: Sought, kanal: 'web' | 'kertas'): Promise<string> {
  const perkara_id = uuidFrom('khusus', one.nik)
  const usul = {
    perkara_id,
    kanal,
    jalur: 'khusus',
    jenis_usulan: 'masuk_dtks',
    sumber_usulan: 'warga',
    program: null,
    fakta: { ...NOT_ASKED, ...factsOf(one), nama_ibu_kandung: null },
    no_kk: one.no_kk,
    kriteria: tickedKriteria([]),
    tersegel: false,
    needs: ['isyarat'],
    bukti: [],
    kenal: 'semua',
    pernyataan: null,
  } as const
  await actOn(register, perkara_id, kanal === 'web' ? 'warga' : 'budi', (a) => proposeIndividu(a, [usul]))
  return perkara_id
}

async function accompany(register: Register, one: Sought): Promise<string> {
  const pendamping = await createPendampingForTest(register, 'Bu Ningsih')
  const said = dampinganOf(one.nama_lengkap, { jalur: 'khusus', klien: factsOf(one) })
  return (await dampingi(register, register.setara.berkas, pendamping, said)).perkara_id
}

/** She with the ids that her proposal gave her. */
async function meet(register: Register, one: Sought, perkara_id: string): Promise<Sought> {
  const { individu_id, keluarga_id } = await act(register, 'sistem', (a) => getRow(a, perkara_id))
  return { ...one, individu_id: individu_id ?? '', keluarga_id: keluarga_id ?? '' }
}

/** Cases that begin while the village still knows her. */
async function openCases(register: Register, one: Sought): Promise<void> {
  const { individu_id, keluarga_id, nama_lengkap } = one
  const citizen = { individu_id, keluarga_id, kode_desa: DESA }
  const idOf = (jenis: string) => uuidFrom(jenis, individu_id)
  const usul = { ...citizen, kanal: 'web', jenis_usulan: 'bansos', sumber_usulan: 'warga' }
  await take(register, idOf('desa'), 'warga', submitUsulan, { ...usul, jalur: 'langsung', program: 'PKH' })
  await act(register, 'sistem', async (a) =>
    addFoto(a, await getRow(a, idOf('desa')), { jpeg: Buffer.from('gambar'), kecil: null }),
  )
  await refuse(register, idOf('ditolak'), { ...usul, jalur: 'langsung', program: 'BPNT' })
  const keberatan = { akar_id: idOf('ditolak'), kanal: 'web', isi: 'Bukan rumah saya.' }
  await take(register, idOf('keberatan'), holderOf(idOf('ditolak')), submitKeberatan, keberatan)
  await objectTo(register, nama_lengkap, { perkara_id: idOf('sanggahan') })
  await askFor(register, idOf('pelayanan'), citizen, 'alat_bantu')
  await giveOwnTicket(register, citizen)
  const wish = { kolom: 'pekerjaan', benar: 'petani', nama_lengkap, tanggal_lahir: null }
  const change = { ...wish, kanal: 'web', jalur: 'desa', individu_id, kode_desa: DESA }
  await take(register, idOf('perubahan'), 'warga', submitPerubahan, change)
  await take(register, idOf('pbi'), 'rina', startPbi, { individu_id, sumber_pbi: 'phk' })
  await askAgain(register, citizen)
  await act(register, 'sistem', async (a) => {
    const answer = { pemadanan_id: idOf('pemadanan'), individu_id, status: 'ganda', sumber: 'dukcapil' }
    await insertRows(a.tx, 'pemadanan', [{ ...answer, kode_kabkota: '3201' }])
  })
  const task = { individu_id, kode_desa: DESA, jalur: 'ganda', acuan: idOf('pemadanan') }
  await take(register, idOf('perbaikan'), 'sistem', openPerbaikan, task)
  await take(register, idOf('rujukan'), 'sistem', openRujukan, { individu_id })
}

/** A refusal, whose letter waits for the village to bring it. */
export async function refuse(
  register: Register,
  perkara_id: string,
  usul: Record<string, unknown>,
): Promise<void> {
  await take(register, perkara_id, 'warga', submitUsulan, usul)
  await visit(register, perkara_id, 'asep')
  await verify(register, perkara_id, 'usul_tidak_layak')
  await verify(register, perkara_id, 'tidak_layak')
}

/** Cases that need aid, and a file for BPJS. */
async function openLaterCases(register: Register, { individu_id }: Sought): Promise<void> {
  const said = { individu_id, program: 'BPNT', sumber_kelayakan: 'lapangan', bukti: 'Ada mobil.' }
  await take(register, uuidFrom('kelayakan', individu_id), 'budi', openKelayakan, said)
  const perkara_id = uuidFrom('reaktivasi', individu_id)
  await take(register, perkara_id, 'budi', decideReaktivasi, { ke: 'didaftarkan_bpjs' })
}

/** Everybody's family of today is among the poorest. */
export async function rank(register: Register, people: readonly Sought[]): Promise<void> {
  const { rows } = await register.testDb.owner.query<{ keluarga_id: string }>(
    'select distinct keluarga_id from anggota_keluarga where individu_id = any ($1) and sampai is null',
    [people.map((one) => one.individu_id)],
  )
  const said = { sumber: 'DTSEN', versi: '1', tanggal: '2026-10-01', desil: 1, kode_kabkota: '3201' }
  const ranks = rows.map(({ keluarga_id }) => ({ ...said, keluarga_id }))
  await act(register, 'sistem', (a) => recordDesilBulk(a, ranks))
}

/** A programme's report of payments to these people. */
export function paymentsOf(people: readonly Sought[], program: string, tanggal: string): string {
  const rows = people.map(({ nik }) => `${nik},${program},2026-11,dibayar,${tanggal},200000,bank\n`)
  return `nik,program,periode,keadaan,tanggal,jumlah,lewat\n${rows.join('')}`
}

export async function pay(register: Register, people: readonly Sought[]): Promise<void> {
  const berkas_pembayaran = await register.setara.berkas.put(
    Buffer.from(paymentsOf(people, 'BPNT', '2026-12-01')),
    'expires',
  )
  await sendOffice(register, 'agus', recordPembayaran, { peristiwa_id: uuidFrom('bayar'), berkas_pembayaran })
}
