import { addDays } from '../../../platform/lib/date.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { NEEDS } from '../../../core/form/need-question.ts'
import { ALASAN_TIDAK_LAYAK, type AlasanTidakLayak } from '../../../core/aturan/alasan.ts'
import { forEachCase, type Officer, type Said, type WaitingCase } from './client.ts'
import type { Fate } from './fate.ts'
import { fateOf, isAmong, type Stage } from './stage.ts'
import { drawFoto } from '../draw-foto.ts'
import { generateTitik } from '../generate-batas.ts'

/** Visits to everybody on the final lists and to those who proposed themselves; some visits are late. */
export async function visitPeople(stage: Stage): Promise<void> {
  const { lapangan } = stage.team
  const direct = await lapangan.list('usulan', 'diajukan')
  for (const [at, { perkara_id }] of direct.toReversed().entries())
    stage.fates.set(perkara_id, DIRECT[at] ?? 'plain')
  const cases = [...direct, ...(await lapangan.list('usulan', 'daftar_akhir'))]
  const inTime = cases.filter(({ perkara_id }) => fateOf(stage, perkara_id) !== 'late')
  await addFotos(
    lapangan,
    inTime.filter((one) => direct.includes(one)),
  )
  await visitEach(stage, lapangan, inTime, (one) =>
    direct.includes(one) || fateOf(stage, one.perkara_id) !== 'plain' ? {} : tellNeed(one),
  )
}

/** Of a hundred people. Enough for the demo's few proposals to give a percentage. */
const WITH_NEED = 18

/** Some people tell their visitor of a need. It stays unmet for `unmet` of a hundred of them, who then can't be refused. */
export function tellNeed({ perkara_id }: WaitingCase, unmet = 0): object {
  if (!isAmong(WITH_NEED, 'akomodasi', perkara_id)) return {}
  const terpenuhi = isAmong(unmet, 'terpenuhi', perkara_id) ? [] : NEEDS
  // a need that changes her letters would keep them waiting: the demo's villages print none
  return { akomodasi: ['tulisan'], terpenuhi, dijawab_sendiri: true }
}

/** Fates of the last people who proposed themselves, so that their tickets show different results. */
const DIRECT: readonly Fate[] = [{ refused: 'mampu' }, 'late']

/** Cases that are visited too late for this month's window, and are verified anyway. */
export async function visitLate(stage: Stage): Promise<void> {
  const { lapangan } = stage.team
  const cases = [
    ...(await lapangan.list('usulan', 'daftar_akhir')),
    ...(await lapangan.list('usulan', 'diajukan')),
  ]
  await visitEach(stage, lapangan, cases)
  await verify(stage)
}

/** For the cases that a visitor of the demo opens. A picture for each of the past months' visits would slow its start. */
export function addFotos(officer: Officer, cases: readonly WaitingCase[]): Promise<void> {
  return forEachCase(cases, async ({ perkara_id }) => officer.addFoto(perkara_id, await drawFoto(perkara_id)))
}

type VisitDay = Pick<Stage, 'hari' | 'fates'>

export async function visit(stage: VisitDay, officer: Officer, one: WaitingCase): Promise<void> {
  await visitEach(stage, officer, [one])
}

export async function visitEach(
  stage: VisitDay,
  officer: Officer,
  cases: readonly WaitingCase[],
  tell: (one: WaitingCase) => object = () => ({}),
): Promise<void> {
  await officer.takeEach(
    'recordVerifikasiLapangan',
    cases.map((one) => ({ ...describeVisit(stage, one), ...tell(one) })),
  )
}

function describeVisit(stage: VisitDay, { perkara_id, kode_desa }: WaitingCase): Said {
  const fate = fateOf(stage, perkara_id)
  const tanggal = stage.hari
  const once = { tanggal, cara: 'kunjungan' }
  const isMissing = typeof fate === 'object' && fate.refused === 'tidak_ditemukan'
  const found = isMissing
    ? {
        hasil: 'tidak_ditemukan',
        kunjungan: [{ ...once, tanggal: addDays(tanggal, -1) }, once, { tanggal, cara: 'tetangga' }],
        bukti: 'Rumah kosong pada dua kunjungan; tetangga tidak tahu.',
      }
    : {
        hasil: 'ditemui',
        kunjungan: [once],
        kriteria: dwellingIn(kode_desa),
        titik: generateTitik(kode_desa, perkara_id),
        akurasi_m: isAmong(5, 'akurasi', perkara_id) ? 900 : 12,
      }
  // whatever was asked for is met
  return { perkara_id, ...found, terpenuhi: NEEDS }
}

/** By village, so that the members of a family, and whoever interviews them again, find the same dwelling. */
export const dwellingIn = (kode_desa: string) => dwellingOf(uuidFrom('hunian', kode_desa))

const QUESTIONS = [
  ...['kepala_tidak_bekerja', 'khawatir_makan', 'pangan_lebih_separuh', 'tanpa_belanja_pakaian'],
  ...['lantai_tanah', 'dinding_bambu', 'tanpa_jamban', 'listrik_450'],
]

/** Answers of Kepmensos 262 for a generated dwelling: one bit of the case id per question. */
export function dwellingOf(perkara_id: string): Readonly<Record<string, boolean>> {
  const seed = Number.parseInt(perkara_id.slice(-4), 16)
  return Object.fromEntries([
    ['tanpa_tempat_tinggal', seed % 97 === 0],
    ...QUESTIONS.map((name, bit) => [name, ((seed >> bit) & 1) === 1]),
  ])
}

/**
 * The results of the verifikator. A second officer confirms a refusal; one case is visited again by another officer.
 */
export async function verify(stage: Stage): Promise<void> {
  const { verifikator, lapangan_lain } = stage.team
  const cases = await verifikator.list('usulan', 'terverifikasi_lapangan')
  const isFit = ({ perkara_id }: { perkara_id: string }) =>
    typeof fateOf(stage, perkara_id) !== 'object' && fateOf(stage, perkara_id) !== 'visited_again'
  await verifikator.takeAll('usulan', 'verifyUsulan', cases.filter(isFit))
  const refused: Refused[] = []
  for (const { perkara_id, kode_desa } of cases.filter((one) => !isFit(one))) {
    const fate = fateOf(stage, perkara_id)
    if (typeof fate === 'object') refused.push({ perkara_id, alasan: fate.refused })
    else {
      await verifikator.take(perkara_id, 'verifyUsulan', { ke: 'perlu_verifikasi_ulang' })
      await visit(stage, lapangan_lain, { perkara_id, kode_desa })
      await verifikator.take(perkara_id, 'verifyUsulan', { ke: 'layak' })
      // a proposal that is held comes back, and gets no third visit
      stage.fates.delete(perkara_id)
    }
  }
  await refuseUsulan(stage, refused)
}

/** Another officer visits whom the university has found in doubt. */
export async function visitAgain(stage: Stage): Promise<void> {
  const { lapangan_lain, verifikator } = stage.team
  for (const { perkara_id, kode_desa } of await lapangan_lain.list('usulan', 'perlu_verifikasi_ulang')) {
    await visit(stage, lapangan_lain, { perkara_id, kode_desa })
    await verifikator.take(perkara_id, 'verifyUsulan', { ke: 'layak', bukti: 'Sudah dikunjungi lagi.' })
  }
}

/** The relatives of refused people have come back for another look, and are released. */
export async function releaseHeld({ hari, team: { verifikator } }: Stage): Promise<void> {
  const bukti = 'Tinggal dan makan terpisah dari anggota keluarga yang ditolak.'
  const held = await verifikator.list('usulan', 'terverifikasi_lapangan')
  const releases = held.map(({ perkara_id }) => {
    const peristiwa_id = uuidFrom('releaseHeld', perkara_id, hari)
    return { perkara_id, peristiwa_id, ke: 'layak', bukti }
  })
  await verifikator.takeEach('verifyUsulan', releases)
}

interface Refused {
  perkara_id: string
  alasan: AlasanTidakLayak
}

export async function refuseUsulan(stage: Stage, cases: readonly Refused[]): Promise<void> {
  for (const { perkara_id, alasan } of cases) if (alasan === 'meninggal') await reportDeath(stage, perkara_id)
  const say = (ke: string): Said[] =>
    cases.map(({ perkara_id, alasan }) => ({ perkara_id, ke, ...describeRefusal(alasan) }))
  await stage.team.verifikator.takeEach('verifyUsulan', say('usul_tidak_layak'))
  await stage.team.kepala.takeEach('confirmTidakLayak', say('tidak_layak'))
}

/** Nobody is refused as dead without a source from outside the household. The case's page links to its person. */
async function reportDeath({ team }: Stage, perkara_id: string): Promise<void> {
  const page = String(await team.verifikator.download(`/petugas/kasus/${perkara_id}`))
  const [, individu_id] = /href="\/petugas\/keluarga\/([0-9a-f-]{36})/.exec(page) ?? []
  const said = { individu_id, arah: 'meninggal', sumber: 'desa', bukti: 'Tercatat di buku kematian desa.' }
  await team.operator.act('individu', 'tellKematian', perkara_id, said)
}

/** A refusal waits until a second officer has confirmed it. */
export async function proposeRefusal(
  officer: Officer,
  perkara_id: string,
  alasan: AlasanTidakLayak,
): Promise<void> {
  await officer.take(perkara_id, 'verifyUsulan', {
    ke: 'usul_tidak_layak',
    ...describeRefusal(alasan),
  })
}

/** What the officer adds to the reason's standard text. The refused person reads it. */
const EXPLANATIONS: Readonly<Record<AlasanTidakLayak, string>> = {
  pindah_luar_wilayah: 'Desa asal dan desa tujuan membenarkan kepindahannya.',
  meninggal: 'Kematiannya tercatat di buku desa.',
  ganda: 'Nama, tanggal lahir, dan alamat pada kedua usulan sama.',
  mampu: 'Penghasilan keluarga saat ini cukup untuk kebutuhan pokok.',
  asn_tni_polri: 'Kantor tempatnya bekerja membenarkan hal itu.',
  pensiunan_berpenghasilan: 'Pensiunnya masih dibayar tiap bulan.',
  upah_di_atas_ump: 'Catatan upahnya masih berlaku, dan sudah kami tanyakan.',
  tidak_ditemukan: 'Rumahnya kosong, dan tetangga tidak tahu penghuninya di mana.',
  menolak: 'Hal itu ia sampaikan sendiri saat petugas datang.',
  data_tidak_benar: 'Pekerjaan yang tertulis berbeda dengan hasil kunjungan.',
}

function describeRefusal(alasan: AlasanTidakLayak): object {
  const bukti = EXPLANATIONS[alasan]
  return { alasan, bukti, kata: `${ALASAN_TIDAK_LAYAK[alasan].kata} ${bukti}` }
}
