import { hasOutsideReport } from '../../core/penduduk/kematian/kematian.ts'
import { findKematian, isDead } from '../../core/penduduk/kematian/record-kematian.ts'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { type Case, defineAct } from '../../core/perkara/act.ts'
import { Catatan } from '../../core/perkara/fields.ts'
import { DAERAH_JOB } from '../program/public.ts'
import { programsIn } from '../../core/aturan/daerah.ts'
import { usulan } from '../../intake/usulan/public.ts'
import { enqueueHolds, recheckHolds } from './hold-usulan.ts'
import { findFamilyRefusals, wasHeld } from './family-refusals.ts'
import { requireSearchStands } from './pertemuan/held-refusal.ts'
import { whyRefusalWaits } from './pertemuan/unmet-needs.ts'
import { isSearchedEnough, Refusal } from './verifikasi.ts'
import { findAbsent } from './kunjungan/tindak-lanjut-store.ts'
import { findVisits, insertVerifikasi } from './verifikasi-store.ts'
import { isDisputed } from '../../core/penduduk/kematian/bantahan-kematian.ts'
import { settleVerified, reopenVerified } from '../../core/penduduk/ubahan/settle-changes.ts'

/**
 * The result of a verifikator's check at the desk. A refusal is only proposed: a second officer confirms it before
 * the person is told. Problem usulan.kunjungan_kurang: "not found" without two visits and another attempt.
 * Problem usulan.keluarga_ditolak: a proposal that was held for its family is released only with a written reason.
 */
export const verifyUsulan = defineAct(usulan, 'verifyUsulan', {
  correction: 'takeBack',
  async restore(act, cases) {
    await reopenVerified(act, cases)
    await recheckHolds(act, cases)
  },
  ke: {
    layak: { bukti: Type.Optional(Catatan) },
    usul_tidak_layak: Refusal,
    perlu_verifikasi_ulang: { bukti: Type.Optional(Catatan) },
  },
  bulk: ['layak'],
  waitsFor: whyRefusalWaits,
  onlyProposes: true,
  async check(act, one) {
    await requireGrounds(act, one)
    if (one.input.ke === 'layak') await requireLiving(act, one)
    if (one.input.ke === 'layak' && !one.input.bukti?.trim()) await requireUnheld(act, one)
  },
  async write(act, cases) {
    await insertVerifikasi(act, usulan, 'meja', cases)
    await settleVerified(
      act,
      cases.flatMap(({ perkara, input }) => (input.ke === 'layak' ? perkara : [])),
    )
    await enqueueHolds(act, cases)
    for (const { perkara } of cases) {
      const { kode_kabkota } = perkara
      if (programsIn(kode_kabkota).some(({ program }) => program === perkara.rinci.program))
        await enqueue(act.tx, { nama: DAERAH_JOB, isi: { kode_kabkota }, key: kode_kabkota })
    }
  },
})

/**
 * The second officer (kepala_opd) confirms a refusal, and only then is the person told; or the case is checked again.
 */
export const confirmTidakLayak = defineAct(usulan, 'confirmTidakLayak', {
  correction: 'takeBack',
  restore: recheckHolds,
  ke: { tidak_layak: Refusal, perlu_verifikasi_ulang: { bukti: Type.Optional(Catatan) } },
  check: requireGrounds,
  waitsFor: whyRefusalWaits,
  async write(act, cases) {
    await insertVerifikasi(act, usulan, 'penegasan', cases)
    await enqueueHolds(act, cases)
  },
})

/** Problem usulan.ditemukan_meninggal, until the finding is confirmed or refused. */
async function requireLiving(act: Act, { perkara: { individu_id } }: Pick<Case, 'perkara'>): Promise<void> {
  const [found] = (await findAbsent(act, [individu_id ?? []].flat())).values()
  if (found?.jenis === 'meninggal') throw new Problem('usulan.ditemukan_meninggal')
}

/** A hold comes after a submission and a verdict. */
const EARLIEST_HOLD = 3

async function requireUnheld(
  act: Act,
  { perkara: { perkara_id, urutan } }: Pick<Case, 'perkara'>,
): Promise<void> {
  if (urutan < EARLIEST_HOLD) return
  if ((await wasHeld(act, perkara_id)) && (await findFamilyRefusals(act, [perkara_id])).size > 0)
    throw new Problem('usulan.keluarga_ditolak', { isian: 'bukti' })
}

/** What a refusal needs besides the officer's word. Problems: those of requireOutsideReport and requireSearchStands, and usulan.kunjungan_kurang. */
export async function requireGrounds(
  act: Act,
  { perkara, input }: Pick<Case, 'perkara'> & { input: object },
): Promise<void> {
  await requireOutsideReport(act, { perkara, input })
  if (!('alasan' in input) || input.alasan !== 'tidak_ditemukan') return
  if (!isSearchedEnough(await findVisits(act, perkara)))
    throw new Problem('usulan.kunjungan_kurang', { isian: 'alasan' })
  await requireSearchStands(act, perkara, input.alasan)
}

/** Nobody is refused or removed as dead on the household's word alone, or while they say that they live. */
export async function requireOutsideReport(
  act: Act,
  { perkara: { individu_id }, input }: Pick<Case, 'perkara'> & { input: object },
): Promise<void> {
  if (!('alasan' in input) || input.alasan !== 'meninggal') return
  if (await isDisputed(act, individu_id)) throw new Problem('kematian.dibantah', { isian: 'alasan' })
  if (individu_id === null || (await isDead(act, individu_id))) return
  if (!hasOutsideReport(await findKematian(act, individu_id)))
    throw new Problem('kematian.tanpa_sumber_luar', { isian: 'alasan' })
}
