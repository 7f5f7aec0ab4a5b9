/** Code that must not compile: the type checker reports an error for each line below that has become valid. */
import { test } from 'node:test'
import type { Act } from '../../platform/audit/act.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { Kata } from '../../core/perkara/fields.ts'
import { usulan } from './steps.ts'

const refusal = { alasan: Kata, kata: Kata }
const verify = defineAct(usulan, 'verifyUsulan', {
  ke: { layak: {}, usul_tidak_layak: refusal, perlu_verifikasi_ulang: {} },
})

test('an act declares exactly what its row in the step table says', () => {
  // @ts-expect-error an act without a row
  defineAct(usulan, 'approveUsulan', { ke: { layak: {} } })
  // @ts-expect-error an outcome of the table is missing
  defineAct(usulan, 'verifyUsulan', { ke: { layak: {}, perlu_verifikasi_ulang: {} } })
  const silent = { alasan: Kata }
  // @ts-expect-error a refusal without words for the person
  defineAct(usulan, 'confirmTidakLayak', { ke: { tidak_layak: silent, perlu_verifikasi_ulang: {} } })
  // @ts-expect-error an outcome that the table does not have
  defineAct(usulan, 'mergeUsulan', { ke: { duplikat: {}, layak: {} } })
})

/** Never called. */
export async function calls(act: Act, perkara_id: string, peristiwa_id: string): Promise<void> {
  const one = { perkara_id, peristiwa_id }
  await verify.take(act, [{ ...one, ke: 'layak' }])
  // @ts-expect-error a refusal needs its reason
  await verify.take(act, [{ ...one, ke: 'usul_tidak_layak' }])
  // @ts-expect-error a reason has no place in an approval
  await verify.take(act, [{ ...one, ke: 'layak', alasan: 'mampu' }])
}
