import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { recordKepesertaanBulk } from '../../core/kepesertaan/kepesertaan-store.ts'
import { isProgramBantuan, PROGRAM_BANTUAN } from '../../core/kepesertaan/program-bantuan.ts'
import { findReceives } from '../../core/kepesertaan/receives.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineAct } from '../../core/perkara/act.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import type { Kelayakan } from './details.ts'
import { findHidden, findResumed, type Penghentian, stopRules } from './penghentian.ts'
import { kelayakan } from './steps.ts'

const THROUGH = 'catatan_bantuan/confirmCatatan'

export const recordStop = defineAct(kelayakan, 'recordStop', {
  ke: { dicatat_berhenti: { alasan: Type.String({ maxLength: 100 }) } },
  through: THROUGH,
  ...stopRules('catatan_lain'),
})

export const endStop = defineAct(kelayakan, 'endStop', {
  ke: { dicatat_lagi: {} },
  through: THROUGH,
})

/** Tells those whom confirmed notes have taken off a list: each gets a case with a letter and a ticket, from which they can appeal. */
export async function openStops(
  act: Act,
  putusan_id: string,
  list: readonly Omit<Penghentian, 'kata'>[],
): Promise<void> {
  const hidden = await findHidden(act, list)
  const inputs = list.map(({ program, individu_id, keluarga_id, kode_desa }) => {
    const perkara_id = uuidFrom('berhenti', putusan_id, program, individu_id)
    const isHidden = hidden.has(individu_id) || hidden.has(keluarga_id)
    return {
      perkara_id,
      peristiwa_id: perkara_id,
      ke: 'dicatat_berhenti',
      alasan: 'catatan.berhenti',
      program_dihentikan: program,
      jalur: isHidden ? 'khusus' : 'lain',
      individu_id,
      keluarga_id,
      kode_desa,
    } as const
  })
  await recordStop.take(act, [...new Map(inputs.map((one) => [one.perkara_id, one])).values()])
}

/** Ends the cases of those who receive again by a later note. Somebody who has reviewed its appeal leaves a case to that appeal. */
export async function resumeStops(act: Act, putusan_id: string, kode_kabkota: string): Promise<void> {
  const back = await findResumed(act, kode_kabkota, ['dicatat_berhenti'])
  if (back.length === 0) return
  const { rows } = await sql<{ akar_id: string }>`
    select akar_id from pelaku where akar_id = any (${back}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and petugas_id = ${act.actor.petugas_id} and kelas <> ${act.actor.peran}`.execute(act.tx)
  await endStop.take(
    act,
    back
      .filter((id) => rows.every(({ akar_id }) => akar_id !== id))
      .map((perkara_id) => ({
        perkara_id,
        peristiwa_id: uuidFrom(putusan_id, perkara_id),
        ke: 'dicatat_lagi',
      })),
  )
}

/** A granted appeal puts the person, or their family of today, back from the day on which the note had taken them off. */
export async function restoreAid(act: Act, perkara: Perkara<Kelayakan>): Promise<void> {
  const { perkara_id, urutan, individu_id, kode_kabkota } = perkara
  const { program } = perkara.rinci
  if (individu_id === null) return
  const { rows } = await sql<{ keluarga_id: string }>`
    select keluarga_id from anggota_keluarga
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota} and sampai is null`.execute(act.tx)
  const isPersonal = isProgramBantuan(program) && PROGRAM_BANTUAN[program].unit === 'individu'
  const keluarga_id =
    isPersonal || perkara.keluarga_id === null ? null : (rows[0]?.keluarga_id ?? perkara.keluarga_id)
  const whose = keluarga_id === null ? { individuIds: [individu_id] } : { keluargaIds: [keluarga_id] }
  const [last] = await findReceives(act, { kode_kabkota, program, ...whose })
  await recordKepesertaanBulk(act, [
    {
      kepesertaan_id: uuidFrom(perkara_id, 'dicatat_lagi', String(urutan)),
      program,
      status: 'ikut',
      individu_id: keluarga_id === null ? individu_id : null,
      keluarga_id,
      sumber: 'keberatan',
      tanggal_sumber: last?.tanggal_sumber ?? dateOf(act.now),
      dasar_id: perkara_id,
      dasar_urutan: urutan + 1,
      dasar_ke: 'dicatat_lagi',
      kode_kabkota,
    },
  ])
}
