import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { findNoKkBulk } from '../../src/core/penduduk/keluarga/keluarga-store.ts'
import { addPetugas, tokenPetugas } from '../../src/core/petugas/petugas-command.ts'
import { answerAsBpjs } from '../../src/demo/simulasi/month/insurance.ts'
import { type OfficerName, signIn } from '../../src/demo/simulasi/month/officers.ts'
import { KINDS } from '../../src/main/assembly/features.ts'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import type { Setara } from '../../src/main/assembly/setara.ts'
import { runAct } from '../../src/platform/audit/act.ts'
import { recordPihakLuar } from '../../src/platform/db/installation/pihak.ts'
import { actor } from '../support/regency.ts'
import { chooseMoves, type OpenCase } from './choose-moves.ts'
import { printLetter, signLetters } from './sign-letter.ts'
import { callAct, KABKOTA, lookUp, type Site, turnTo } from './site.ts'
import { takeMove } from './take-move.ts'

const formatState = ({ jenis, jalur, status }: Pick<OpenCase, 'jenis' | 'jalur' | 'status'>) =>
  `${jenis} ${jalur} ${status}`

/** Each kind, branch and status in which today's step tables let a case wait. */
const DECLARED: ReadonlySet<string> = new Set(
  KINDS.flatMap(({ kind }) =>
    kind.steps.filter(({ ke }) => ke in kind.tempo).map((step) => formatState({ ...step, status: step.ke })),
  ),
)

/** Those that the stored data or today's tables call open. */
export async function findOpenCases({ owner }: Site): Promise<OpenCase[]> {
  const { rows } = await owner.query<OpenCase>(
    `select perkara_id, p.jenis, p.jalur, p.status, u.kolom from perkara p left join perubahan u using (perkara_id, kode_kabkota)
     where p.tenggat is not null or concat_ws(' ', p.jenis, p.jalur, p.status) = any ($1) order by p.created_at, perkara_id`,
    [[...DECLARED]],
  )
  return rows
}

/** Says which declared states none of these cases is in. */
export function formatCoverage(cases: readonly OpenCase[]): string {
  const met = new Set(cases.map(formatState))
  const lacking = [...DECLARED.difference(met)].map((state) => state.split(' '))
  const lines = [...Map.groupBy(lacking, ([jenis, jalur]) => `${jenis} ${jalur}`)].map(
    ([branch, own]) => `${branch}: ${own.map(([, , status]) => status).join(' ')}`,
  )
  return `${cases.length} open cases in ${met.size} of ${DECLARED.size} states. Not in the data: ${lines.join('; ')}`
}

/** The scheduled jobs that move cases. */
const JOBS = [
  'impor.lanjut',
  'sanggahan.lanjut',
  'pengaduan.tutup',
  'kejadian.tinjau',
  'perubahan.ikuti',
  'pengesahan.bergeser',
  'pengesahan.kirim',
  'pemadanan.teruskan',
  'sampel.undi',
  'perlindungan.teruskan',
  'pbi.tempat',
  'log.susun',
  'pbi.kirim',
]

/**
 * Officers work on these cases through the API, and the ministry decides a month. Returns those that did not end, each
 * with the last refusal.
 */
export async function finishCases(site: Site, setara: Setara, cases: readonly OpenCase[]): Promise<string[]> {
  const began = new Map(cases.map((one) => [one.perkara_id, formatState(one)]))
  const refusals = new Map<string, string>()
  const findLeft = async () => (await findOpenCases(site)).filter(({ perkara_id }) => began.has(perkara_id))
  const jobs = createJobs(setara)
  const work = async () => {
    do {
      await site.settle()
      for (const name of JOBS) {
        await jobs[name]?.run({}, randomUUID())
        await site.settle()
      }
    } while (await moveAll(site, findLeft, refusals))
  }
  await completeTeam(site, setara)
  await signLetters(site)
  await work()
  // no civil registry answers here, so sent proposals go on unmatched
  await recordPihakLuar(site.owner, ['dukcapil'])
  await turnTo(site, '2027-01-04')
  await promiseSeed(site)
  await work()
  await endorseAll(site)
  await work()
  await rankWaiting(site, setara)
  await decideMonth(site)
  await work()
  await answerAsBpjs({
    team: signIn(site.address, site.tokens as Record<OfficerName, string>),
    kode_kabkota: KABKOTA,
  })
  // a disaster's list is reviewed when it runs out, and closed later
  for (const hari of ['2027-01-05', '2027-03-02', '2027-06-02']) {
    await turnTo(site, hari)
    await work()
  }
  return (await findLeft()).map(
    ({ perkara_id, status }) =>
      `${began.get(perkara_id)} stays at ${status} ${refusals.get(perkara_id) ?? ''}`,
  )
}

/** More than the longest way through a step table. */
const MOST_STEPS = 20

/** Takes every step that is an officer's. Returns whether there was one. */
async function moveAll(
  site: Site,
  findLeft: () => Promise<OpenCase[]>,
  refusals: Map<string, string>,
): Promise<boolean> {
  for (let round = 0; round < MOST_STEPS; round++) {
    const before = await findLeft()
    for (const one of before)
      for (const move of chooseMoves(one))
        await takeMove(site, one.status, one.perkara_id, move).catch((error: Error) =>
          refusals.set(one.perkara_id, error.message),
        )
    if (isDeepStrictEqual(await findLeft(), before)) return round > 0
  }
  throw new Error('a case goes round in a circle')
}

/** Parts that an earlier demo lacks, or that need somebody who has not touched the case. */
const NEWCOMERS = {
  lapangan_baru: 'petugas_lapangan',
  penguji: 'perguruan_tinggi',
  pencatat: 'dukcapil',
} as const

async function completeTeam(site: Site, setara: Setara): Promise<void> {
  for (const [nama, peran] of Object.entries(NEWCOMERS)) {
    await addPetugas(setara, { nama, peran, wilayah: KABKOTA, dasar: 'SK 9/2026' })
    site.tokens[nama] = await tokenPetugas(setara, nama, 366)
  }
}

const SEED = { periode: '2027-01', benih: 'benih contoh 2027-01' }

async function promiseSeed(site: Site): Promise<void> {
  await callAct(site, 'month', 'pusdatin', 'benih/promiseBenih', SEED)
}

async function endorseAll(site: Site): Promise<void> {
  const lists = await lookUp(
    site,
    `select distinct case jalur when 'kemensos' then 'usulan_kemensos' else jenis end from perkara
     where (jenis, status) in (('usulan', 'layak'), ('pbi', 'diusulkan'), ('kelayakan', 'disetujui'))`,
  )
  for (const kegiatan of lists) await printLetter(site, kegiatan)
  await signLetters(site)
}

/** A proposal for a programme stays open until its family has a decile. */
async function rankWaiting(site: Site, setara: Setara): Promise<void> {
  const people = await lookUp(
    site,
    `select individu_id from perkara join usulan using (perkara_id) where status = 'lolos' and program is not null`,
  )
  const cards = await runAct(setara, actor('sistem'), (act) => findNoKkBulk(act, people))
  if (cards.size === 0) return
  const tabel = ['no_kk,desil', ...[...new Set(cards.values())].map((no_kk) => `${no_kk},1`)].join('\n')
  const ranking = { kode_kabkota: KABKOTA, sumber_desil: 'DTSEN', versi: '2027.1', tanggal: site.hari, tabel }
  await callAct(site, 'month', 'pusdatin', 'desil/recordDesil', ranking)
}

/** With a place for everybody, so that no proposal waits for one. */
async function decideMonth(site: Site): Promise<void> {
  const decree = { periode: SEED.periode, dasar: 'Keputusan Menteri (contoh) 1/2027' }
  for (const program of ['BPNT', 'PKH', 'PIP'])
    await callAct(site, 'month', 'pusdatin', 'kuota/recordKuota', {
      ...decree,
      program,
      kode_kabkota: KABKOTA,
      jumlah: 1000,
    })
  await callAct(site, 'month', 'pusdatin', 'benih/openBenih', SEED)
  const month = { ...decree, peristiwa_id: randomUUID() }
  for (const who of ['pusdatin', 'menteri'])
    await callAct(site, 'month', who, 'penetapan/determineMonth', month)
}
