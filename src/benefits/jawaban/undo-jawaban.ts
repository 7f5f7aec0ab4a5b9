import { sql } from 'kysely'
import { retractKabar } from '../../core/kabar/retract-kabar.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { RecordingAct } from '../../core/perkara/recorded/pencatatan.ts'
import type { ANSWERABLE } from './find-stored.ts'
import type { Jawaban } from './jawaban.ts'
import type { StoredButir } from './jawaban-store.ts'
import { reopenKelayakan, reopenPbi, reopenUsulan } from './reopen-cases.ts'

interface Ended {
  perkara_id: string
  individu_id: string | null
  jenis: string
  /** Its status before the answer. */
  dari: (typeof ANSWERABLE)[number]
}

/**
 * Reopens the cases that these differences ended, and withdraws their notices. A case that has moved on since, by a granted
 * appeal or by BPJS's answer, stays as it is.
 */
export async function undoButir(
  act: RecordingAct,
  jawaban: Jawaban,
  list: readonly StoredButir[],
): Promise<void> {
  const { jawaban_id, pencatatan_id, kode_kabkota } = jawaban
  const ids = list.flatMap(({ efek, perkara_id }) => (efek === 'perkara' && perkara_id ? perkara_id : []))
  if (ids.length === 0) return
  const { rows } = await sql<Ended>`
    select p.perkara_id, p.individu_id, p.jenis, e.dari from perkara p
    join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
    where p.perkara_id = any (${ids}::uuid[]) and p.kode_kabkota = ${kode_kabkota} and e.pencatatan_id = ${pencatatan_id}
      and e.tindakan = 'determine' and (e.urutan = p.urutan or p.status = 'didaftarkan_bpjs' and e.ke = 'ditetapkan')`.execute(
    act.tx,
  )
  await retractKabar(act, rows, [
    'penetapan.hasil',
    'kelayakan.berhenti',
    'kelayakan.tetap',
    'pbi.ditolak',
    'pbi.aktif',
  ])
  const stepsOf = (kind: string) =>
    rows
      .filter(({ jenis }) => jenis === kind)
      .map(({ perkara_id, dari }) => ({
        perkara_id,
        peristiwa_id: uuidFrom('takeBackDecision', jawaban_id, perkara_id),
        acuan: jawaban_id,
        ke: dari,
      }))
  const endorsed = (kind: string) => stepsOf(kind).map((step) => ({ ...step, ke: 'disahkan' as const }))
  await reopenUsulan.take(act, stepsOf('usulan'))
  await reopenKelayakan.take(act, endorsed('kelayakan'))
  await reopenPbi.take(act, endorsed('pbi'))
}
