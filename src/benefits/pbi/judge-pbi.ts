import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { type Case, defineAct } from '../../core/perkara/act.ts'
import { Catatan, Kata } from '../../core/perkara/fields.ts'
import { insertVerifikasi, requireOutsideReport, whyRefusalWaits } from '../verifikasi/public.ts'
import { AlasanPbi } from './alasan.ts'
import { POOR_AND_LISTED } from './grounds.ts'
import { requirePoorAndListed } from './poor-and-listed.ts'
import { pbi } from './steps.ts'
import { isOfOther } from './subject.ts'
import { insureBeside, takePlaces } from './tempat.ts'
import { findForeignEntry } from '../../core/perkara/own-entry.ts'
import { noteTindakan } from '../../core/penduduk/catatan-bantuan.ts'

/** Job: sends to BPJS what is decided. */
export const BPJS_JOB = 'pbi.kirim'

const Refusal = { alasan: AlasanPbi, bukti: Kata, kata: Kata }
const Evidence = { bukti: Type.Optional(Catatan) }

/** A verifikator checks who is to be added. A refusal is only proposed. */
export const verifyPbi = defineAct(pbi, 'verifyPbi', {
  correction: 'takeBack',
  ke: { diusulkan: Evidence, usul_ditolak: Refusal },
  bulk: ['diusulkan'],
  async check(act, { perkara, input }) {
    await requireOutsideReport(act, { perkara, input })
    // the listing or the decile may have changed since the proposal
    if (input.ke === 'diusulkan' && perkara.rinci.sumber_pbi === POOR_AND_LISTED)
      await requirePoorAndListed(act, perkara.individu_id ?? '')
  },
  write: (act, cases) => insertVerifikasi(act, pbi, 'meja', cases),
})

/**
 * One officer is enough to insure somebody again, on any day; a second reviews it afterwards. It needs no free place: if every place is taken, the
 * person is insured beside the quota. A refusal is only proposed.
 */
export const decideReaktivasi = defineAct(pbi, 'decideReaktivasi', {
  correction: ({ ke }) => (ke === 'usul_ditolak' ? 'takeBack' : { by: 'proposePenghapusan' }),
  ke: { didaftarkan_bpjs: Evidence, usul_ditolak: Refusal },
  check: (act, one) => requireOutsideReport(act, one),
  async write(act, cases) {
    await insertVerifikasi(act, pbi, 'meja', cases)
    await insureGranted(act, cases)
    for (const { perkara, input } of cases) if (input.ke === 'didaftarkan_bpjs') await noteAlone(act, perkara)
  },
})

/** Whoever asked on the site or with a ticket may be the officer who decides. Another officer who asked is the second human. */
async function noteAlone(act: Act, { individu_id, kode_kabkota, pelaku }: Case['perkara']): Promise<void> {
  const isAskedByOther = Object.entries(pelaku).some(
    ([id, kelas]) => kelas === 'pengisi' && id !== act.actor.petugas_id,
  )
  if (individu_id !== null && !isAskedByOther)
    await noteTindakan(act, 'reaktivasi', { individu_id, kode_kabkota })
}

async function insureGranted(
  act: Act,
  cases: readonly { perkara: Case['perkara']; input: { ke: string } }[],
): Promise<void> {
  const granted = cases.filter(({ input }) => input.ke === 'didaftarkan_bpjs').map(({ perkara }) => perkara)
  for (const [kode_kabkota, own] of Map.groupBy(granted, (one) => one.kode_kabkota))
    await insureAgain(act, kode_kabkota, own)
}

async function insureAgain(act: Act, kode_kabkota: string, cases: readonly Case['perkara'][]): Promise<void> {
  const people = cases.flatMap(({ perkara_id, individu_id }) =>
    individu_id === null ? [] : [{ perkara_id, individu_id }],
  )
  const seated = await takePlaces(act, kode_kabkota, people)
  const others = people.filter(({ individu_id }) => !seated.has(individu_id))
  await insureBeside(act, kode_kabkota, 'di_luar', others)
  await enqueue(act.tx, { nama: BPJS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

/** The second officer confirms a refusal, and only then is the person told; or the case is checked again. */
export const confirmPenolakan = defineAct(pbi, 'confirmPenolakan', {
  correction: 'takeBack',
  ke: { ditolak: Refusal, calon: Evidence, reaktivasi_diusulkan: Evidence },
  check: requireOutsideReport,
  waitsFor: whyRefusalWaits,
  write: (act, cases) => insertVerifikasi(act, pbi, 'penegasan', cases),
})

/** An appeal was granted: the person is insured again at once, or added with the next letter. */
export const grantPbi = defineAct(pbi, 'grantKeberatan', {
  ke: { diusulkan: {}, didaftarkan_bpjs: {}, disahkan: {} },
  through: 'keberatan/decideKeberatan',
  write: insureGranted,
})

/** The maker takes the request back. */
export const withdrawPbi = defineAct(pbi, 'withdrawPbi', {
  correction: 'takeBack',
  ke: { ditarik: {} },
  aside: true,
  blocked: (perkara, act) => (isOfOther(perkara, act) ? 'perkara.tidak_ada' : findForeignEntry(perkara, act)),
})
