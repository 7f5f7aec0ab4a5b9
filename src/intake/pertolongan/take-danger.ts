import { Type } from 'typebox'
import { Value } from 'typebox/value'
import type { ActDeps } from '../../platform/audit/act.ts'
import { openJob } from '../../platform/keys/sealed-job.ts'
import { DANGERS } from '../../core/bahaya/danger.ts'
import { openPertolongan } from './open-pertolongan.ts'

const Sealed = Type.Object({ id: Type.String(), isi: Type.String() })
const Passed = Type.Object({
  dangers: Type.Array(Type.Enum([...DANGERS])),
  isSure: Type.Boolean(),
  kata: Type.String(),
  kode_desa: Type.String(),
})

/** Job: what `passDanger` found becomes a request. It reads like a citizen's own form, so it does not tell of a companion. */
export async function takeDanger(deps: ActDeps, isi: unknown): Promise<void> {
  const sealed = Value.Parse(Sealed, isi)
  const { dangers, isSure, kata, kode_desa } = Value.Parse(Passed, openJob(deps.keystore, sealed))
  await openPertolongan(deps, {
    kanal: 'web',
    telepon: null,
    bahasa: 'id',
    kata,
    bahaya: dangers,
    isSuspected: !isSure,
    kode_wilayah: kode_desa,
    perkara_id: sealed.id,
    form_id: sealed.id,
  })
}
