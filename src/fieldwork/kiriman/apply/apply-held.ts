import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findSenderToday, runFor } from '../../../core/petugas/run-for.ts'
import { applyHealth } from './apply-health.ts'
import { applyVisit } from './apply-visit.ts'
import { type Bagian, tellSebab } from '../bagian.ts'
import { requireSamePeople } from '../correct-usulan.ts'
import { findAbout } from '../find-about.ts'
import { findMembers } from '../find-known.ts'
import { type Applied, applyKiriman, replaceEarlier } from '../judge-kiriman.ts'
import { inheritFoto } from '../kiriman-foto.ts'
import type { KirimanRow } from '../kiriman-store.ts'
import type { Read } from '../read-kiriman.ts'
import type { Released } from './record-temuan.ts'

/**
 * Runs held work for who settles it. A visit or a proposal stays its field officer's, with all guards of that officer's
 * steps, so that the verifikator may still judge the cases. Problems: kiriman.putusan_salah when nothing more of it
 * can be applied, kiriman.petugas_berhenti, kiriman.orang_berganti, petugas.belum_diakui.
 */
export async function applyHeld(
  act: Act,
  row: KirimanRow,
  read: Read,
  changed: readonly string[],
): Promise<Applied> {
  await requireSamePeople(act, row, read)
  const isVisit = read.kiriman.sasaran.tujuan === 'kunjungan'
  const applied = isVisit ? await releaseVisit(act, row, read, changed) : await releaseOther(act, row, read)
  const sebab = applied.bagian.find((one) => one.sebab !== null)?.sebab
  const countTaken = (parts: readonly Bagian[]): number => parts.filter((one) => one.sebab === null).length
  if (!sebab || countTaken(applied.bagian) > countTaken(row.bagian)) return applied
  const refusal = new Problem('kiriman.putusan_salah')
  refusal.message = `${refusal.pesan} ${tellSebab(sebab)}`
  throw refusal
}

const NOT_COUNTED = ['Tidak dihitung sebagai kunjungan', 'Petugasnya tidak lagi bertugas.'] as const

/** Who proposed a family must not visit it, also when the proposal was held. */
async function releaseOther(act: Act, row: KirimanRow, read: Read): Promise<Applied> {
  const isUsulan = ['usulan', 'tawaran'].includes(read.kiriman.sasaran.tujuan)
  const sender = isUsulan ? await findSenderToday(act, row, 'petugas_lapangan') : null
  return runFor(act, sender?.isUnconfirmed ? null : sender, (own) => applyKiriman(own, row, read))
}

async function releaseVisit(
  act: Act,
  row: KirimanRow,
  read: Read,
  changed: readonly string[],
): Promise<Applied> {
  if (act.actor.isUnconfirmed) throw new Problem('petugas.belum_diakui')
  const visitor = await findSenderToday(act, row, 'petugas_lapangan')
  if (visitor?.isUnconfirmed) throw new Problem('kiriman.petugas_berhenti')
  const isFormer = visitor === null
  const released = [...(await tellReleased(act, changed)), ...(isFormer ? [NOT_COUNTED] : [])]
  const applied = await runFor(act, visitor, async (own) => {
    await inheritFoto(own, row)
    const isTaken = !(await replaceEarlier(own, row))
    return applyVisit(own, row, read, { isCorrection: isTaken || row.kembar, released, isFormer })
  })
  // only what the verifikator has seen held is theirs to grant
  if (!row.bagian.some(({ sebab }) => sebab === 'kesehatan')) return applied
  const sebab = (await grantHealth(act, row, read)) ? null : ('kesehatan' as const)
  return {
    ...applied,
    bagian: applied.bagian.map((one) => (one.kunci === 'kesehatan' ? { ...one, sebab } : one)),
  }
}

/** The steps bear the visitor's name, so the case must say which answers are not theirs. */
async function tellReleased({ tx, actor }: Act, changed: readonly string[]): Promise<Released> {
  const { rows } = await sql<{ nama: string }>`
    select nama from petugas where petugas_id = ${actor.petugas_id}`.execute(tx)
  const applied = ['Ditahan, lalu diterapkan oleh', rows[0]?.nama ?? ''] as const
  return changed.length === 0 ? [applied] : [applied, ['Dibetulkan pemeriksa', changed.join(', ')]]
}

/** A visit that ends a recorded disability or illness takes effect with the verifikator's word. */
async function grantHealth(act: Act, { terima_id }: KirimanRow, { kiriman }: Read): Promise<boolean> {
  const about = await findAbout(act, kiriman.sasaran)
  const known = [...(await findMembers(act, [about?.keluarga_id ?? []].flat())), ...(about?.cases ?? [])]
  let isWhole = true
  for (const answers of kiriman.anggota) {
    const individu_id = known.find((one) => one.individu_id === answers['individu_id'])?.individu_id
    if (individu_id && answers['keberadaan'] === 'tinggal')
      isWhole = (await applyHealth(act, { ...kiriman, terima_id }, individu_id, answers)) && isWhole
  }
  return isWhole
}
