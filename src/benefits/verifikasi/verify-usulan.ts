import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/enqueue.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { type Case, defineAct } from '../../core/perkara/act.ts'
import { Catatan } from '../../core/perkara/fields.ts'
import { DAERAH_JOB, programsIn } from '../program/daerah.ts'
import type { Usulan } from '../../intake/usulan/details.ts'
import { usulan } from '../../intake/usulan/steps.ts'
import { isSearchedEnough, Refusal } from './verifikasi.ts'
import { findVisits, insertVerifikasi } from './verifikasi-store.ts'

/**
 * The result of a verifikator's check at the desk. A refusal is only proposed: a second officer confirms it before
 * the person is told. Problem usulan.kunjungan_kurang: "not found" without two visits and another attempt.
 */
export const verifyUsulan = defineAct(usulan, 'verifyUsulan', {
  correction: 'takeBack',
  ke: {
    layak: { bukti: Type.Optional(Catatan) },
    usul_tidak_layak: Refusal,
    perlu_verifikasi_ulang: { bukti: Type.Optional(Catatan) },
  },
  bulk: ['layak'],
  check: requireSearch,
  async write(act, cases) {
    await insertVerifikasi(act, usulan, 'meja', cases)
    for (const { perkara } of cases) {
      const { kode_kabkota } = perkara
      if (programsIn(kode_kabkota).some(({ program }) => program === (perkara.rinci as Usulan).program))
        await enqueue(act.tx, { nama: DAERAH_JOB, isi: { kode_kabkota }, key: kode_kabkota })
    }
  },
})

/**
 * The second officer (kepala_opd) confirms a refusal, and only then is the person told; or the case is checked again.
 */
export const confirmTidakLayak = defineAct(usulan, 'confirmTidakLayak', {
  correction: 'takeBack',
  ke: { tidak_layak: Refusal, perlu_verifikasi_ulang: { bukti: Type.Optional(Catatan) } },
  check: requireSearch,
  write: (act, cases) => insertVerifikasi(act, usulan, 'penegasan', cases),
})

export async function requireSearch(
  act: Act,
  { perkara, input }: Pick<Case, 'perkara'> & { input: object },
): Promise<void> {
  if (!('alasan' in input) || input.alasan !== 'tidak_ditemukan') return
  if (!isSearchedEnough(await findVisits(act, perkara)))
    throw new Problem('usulan.kunjungan_kurang', { isian: 'alasan' })
}
