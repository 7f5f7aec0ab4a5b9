import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { usulan } from '../../intake/usulan/public.ts'
import { findPopulatedKabkota } from '../../core/penduduk/populated-kabkota.ts'
import { perubahan } from './steps.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'

export const PASS_JOB = 'perlindungan.teruskan'

/** The village's meeting, or the university's interview, is left out. */
export const passOnUsulan = defineAct(usulan, 'passOn', { ke: { daftar_akhir: {}, lolos: {} } })

/** The office settles it instead of the village. */
export const passOnPerubahan = defineAct(perubahan, 'passOn', { ke: { diperiksa: {} } })

/** Job: a protected person's case would wait for ever for an outside role, which can't see it. */
export async function runPassOn(deps: ActDeps, sistem: Actor): Promise<void> {
  for (const kode of await runAct(deps, sistem, findPopulatedKabkota))
    await runAct(deps, { ...sistem, kabkota: kode }, (act) => passOn(act, kode))
}

async function passOn(act: Act, kode_kabkota: string): Promise<void> {
  // there is no office to pass it to, and no page may say that a meeting agreed
  if (isVillageRegister(act)) return
  const { rows } = await sql<{ perkara_id: string; jenis: string; status: string; urutan: number }>`
    select perkara_id, jenis, status, urutan from perkara
    where kode_kabkota = ${kode_kabkota} and jenis in ('usulan', 'perubahan') and tenggat is not null and segel = 2
      and status in ('diajukan', 'daftar_awal', 'qa') and (jalur = 'desa' or status = 'qa')
    order by perkara_id`.execute(act.tx)
  const steps = rows.map(({ perkara_id, jenis, status, urutan }) => ({
    jenis,
    status,
    step: { perkara_id, peristiwa_id: uuidFrom('passOn', perkara_id, String(urutan)) },
  }))
  await passOnUsulan.take(
    act,
    steps
      .filter(({ jenis }) => jenis === 'usulan')
      .map(({ step, status }) => ({ ...step, ke: status === 'qa' ? 'lolos' : 'daftar_akhir' })),
  )
  await passOnPerubahan.take(
    act,
    steps.filter(({ jenis }) => jenis === 'perubahan').map(({ step }) => ({ ...step, ke: 'diperiksa' })),
  )
}
