import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { isOpen } from '../../../core/periode/periode.ts'
import { findPlace } from '../../../core/periode/periode-store.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { findJawabanMonth } from '../../../benefits/jawaban/jawaban-store.ts'
import { BATCH_KINDS } from '../../../benefits/pengesahan/batch-kinds.ts'
import { KEGIATAN_PENGESAHAN } from '../../../benefits/pengesahan/pengesahan.ts'
import { findOfMonth, type PengesahanRow } from '../../../benefits/pengesahan/pengesahan-store.ts'
import { findSentLetter, hasReady } from '../../../benefits/pengesahan/read-batch.ts'
import { isPenyerah } from '../../../benefits/penyerahan/assign-penyerahan.ts'
import { PENYERAHAN } from '../../../benefits/penyerahan/look-penyerahan.ts'
import { findDueMutasi } from '../../../benefits/penyerahan/mutasi-store.ts'
import { findPrepared, hasDue } from '../../../benefits/penyerahan/penyerahan-store.ts'
import { sayProgram } from '../frame/words.ts'

/** A step of the month that this officer can take now, with the address of its form or its thing. */
export interface NextStep {
  href: string
  text: string
  hint: string
}

const PENGESAHAN = '/petugas/pengesahan'
const ROLES: readonly string[] = ['kepala_opd', 'verifikator']

/** Do these steps name the waiting work of this section already, one by one? */
export function isNamedBy(steps: readonly NextStep[], path: string): boolean {
  const page = path.replace(/#.*/, '')
  return [PENGESAHAN, PENYERAHAN].includes(page) && steps.some(({ href }) => href.startsWith(page))
}

/** The steps from the freezing of a list to the ministry's answer in which it is this officer's turn. */
export async function listNextSteps(act: Act): Promise<NextStep[]> {
  if (!ROLES.includes(act.actor.peran)) return []
  const steps: NextStep[] = []
  const regencies = act.actor.kabkota.split(',')
  if (act.actor.peran === 'kepala_opd')
    for (const kode_kabkota of regencies) steps.push(...(await listFreezing(act, kode_kabkota)))
  steps.push(...(await listLetters(act)))
  if (!act.luar.includes('kementerian')) return steps
  steps.push(...(await listHandOvers(act)))
  if (act.actor.peran === 'verifikator')
    for (const kode_kabkota of regencies) steps.push(...(await listAnswers(act, kode_kabkota)))
  return steps
}

function stepOf(name: string, href: string, kegiatan: string, bulan = ''): NextStep {
  const values = { daftar: say(`bulan.daftar.${kegiatan}`), bulan }
  return {
    href,
    text: say(`langkah_bulan.${name}`, values),
    hint: say(`langkah_bulan.${name}.petunjuk`, values),
  }
}

async function listFreezing(act: Act, kode_kabkota: string): Promise<NextStep[]> {
  const tempat = await findPlace(act.tx, kode_kabkota)
  const periode = periodeOf(act.now)
  const steps: NextStep[] = []
  for (const kegiatan of KEGIATAN_PENGESAHAN) {
    const { jendela } = BATCH_KINDS[kegiatan]
    if (jendela !== null && !isOpen(jendela.beku, act.now, tempat)) continue
    if (await findOfMonth(act, { kode_kabkota, periode, kegiatan })) continue
    if (!(await hasReady(act, { kegiatan, kode_kabkota }))) continue
    const query = new URLSearchParams({ kegiatan, kode_kabkota })
    steps.push(stepOf('beku', `${PENGESAHAN}/freezeBatch?${query}`, kegiatan))
  }
  return steps
}

/** A letter that was uploaded waits among the head's confirmations. */
async function listLetters(act: Act): Promise<NextStep[]> {
  const isHead = act.actor.peran === 'kepala_opd'
  const { rows } = await sql<PengesahanRow>`
    select * from pengesahan where kode_kabkota = any (${act.actor.kabkota.split(',')}::text[]) and status = 'beku'
    order by created_at`.execute(act.tx)
  const steps: NextStep[] = []
  for (const batch of rows) {
    const { pengesahan_id, kegiatan, periode, nomor_surat } = batch
    const step = (name: string, rest: string): NextStep =>
      stepOf(name, `${PENGESAHAN}/${rest}`, kegiatan, formatPeriode(periode))
    if (nomor_surat === null) {
      if (isHead) steps.push(step('cetak', `printSurat?pengesahan_id=${pengesahan_id}`))
    } else if ((await findSentLetter(act, batch)) === null)
      steps.push(
        isHead
          ? step('tanda_tangan', pengesahan_id)
          : step('unggah', `recordPengesahan?pengesahan_id=${pengesahan_id}`),
      )
  }
  return steps
}

async function listHandOvers(act: Act): Promise<NextStep[]> {
  const steps: NextStep[] = []
  const kode_kabkota = act.actor.kabkota.slice(0, 4)
  const mayPrepare = await isPenyerah(act, kode_kabkota)
  for (const kegiatan of mayPrepare ? KEGIATAN_PENGESAHAN : [])
    if (await hasDue(act, kegiatan))
      steps.push(stepOf('siapkan', `${PENYERAHAN}/preparePenyerahan?kegiatan=${kegiatan}`, kegiatan))
  // deaths and moves go with the next list, or by themselves when there is none
  if (mayPrepare && steps.length === 0 && (await findDueMutasi(act, kode_kabkota)).length > 0)
    steps.push(stepOf('siapkan', `${PENYERAHAN}/preparePenyerahan?kegiatan=kelayakan`, 'mutasi'))
  for (const { penyerahan_id, jumlah, mutasi, ...prepared } of await findPrepared(act)) {
    const kegiatan = jumlah === 0 && mutasi > 0 ? 'mutasi' : prepared.kegiatan
    if (mayPrepare) steps.push(stepOf('serahkan', `${PENYERAHAN}/${penyerahan_id}`, kegiatan))
    if (act.actor.peran === 'verifikator')
      steps.push(
        stepOf('tanda_terima', `${PENYERAHAN}/recordPenyerahan?penyerahan_id=${penyerahan_id}`, kegiatan),
      )
  }
  return steps
}

async function listAnswers(act: Act, kode_kabkota: string): Promise<NextStep[]> {
  const answers = await findJawabanMonth(act, kode_kabkota, periodeOf(act.now))
  return answers
    .filter(({ tahap }) => tahap === 'siap')
    .map(({ href, program }) => ({
      href,
      text: say('langkah_bulan.jawaban', { program: sayProgram(program) }),
      hint: say('langkah_bulan.jawaban.petunjuk'),
    }))
}
