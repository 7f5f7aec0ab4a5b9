import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { closeKelayakan, kelayakan } from '../../kelayakan/public.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { defineAct } from '../../../core/perkara/act.ts'
import { monthOf, periodeOf, previousPeriode } from '../../../core/periode/wib.ts'
import { findProgramsOf } from '../../program/public.ts'
import { PROGRAMS, programsOf } from '../../../core/aturan/load-programs.ts'
import { BEFORE_DAERAH, usulan } from '../../../intake/usulan/public.ts'
import { findNewest } from './daerah-store.ts'
import { awaitNext } from '../month/determine-usulan.ts'
import { asksNow, type Scope } from '../scope.ts'
import { holderSql } from '../list/places.ts'
import type { Listed } from '../programs.ts'
import { RECEIVES, TOLD, WAITS } from '../rule.ts'

const Alasan = Type.String({ maxLength: 100 })
const CASES_AT_ONCE = 1_000

/** A checked proposal for a regency's own programme leaves the way to the ministry, and waits for the regent's list. */
export const referDaerah = defineAct(usulan, 'referDaerah', { ke: { lolos_daerah: {} } })

/** Applies the regent's list to such a proposal, or to one that the list had refused which this one corrects. */
export const determineDaerah = defineAct(usulan, 'determineDaerah', {
  ke: { ditetapkan_daerah: {}, tidak_ditetapkan_daerah: { alasan: Alasan }, lolos_daerah: {} },
  through: 'daerah/decideDaerah',
  kabar: 'penetapan.hasil',
})

/** The regent's list takes somebody out, as the letter says. */
export const endAidDaerah = defineAct(kelayakan, 'determineDaerah', {
  ke: { dikecualikan: { alasan: Alasan } },
  through: 'daerah/decideDaerah',
  write: closeKelayakan,
})

/** Moves some of the proposals that are for a programme which the regency decides. Returns how many. */
export async function referSome(act: Act, kode_kabkota: string): Promise<number> {
  const cases = await findOpen(act, kode_kabkota, BEFORE_DAERAH, await findProgramsOf(act, kode_kabkota))
  await referDaerah.take(
    act,
    cases.map((ids) => ({ ...ids, ke: 'lolos_daerah' })),
  )
  return cases.length
}

/** Ends some of the proposals that wait for a programme of which no list can come any more. Returns how many. */
export async function endSome(act: Act, kode_kabkota: string): Promise<number> {
  const month = periodeOf(act.now)
  const last = previousPeriode(month)
  const newest = await findNewest(act, kode_kabkota)
  const goesOn = (kode: string) =>
    programsOf(month).some(({ program }) => program === kode) ||
    PROGRAMS.some(({ program, berlaku }) => program === kode && berlaku.dari > month) ||
    (programsOf(last).some(({ program }) => program === kode) && monthOf(newest.get(kode) ?? '') < last)
  // a file that is only missing ends nothing
  const ended = PROGRAMS.map(({ program }) => program).filter((kode) => !goesOn(kode))
  const cases = await findOpen(act, kode_kabkota, ['lolos_daerah'], ended)
  await determineDaerah.take(
    act,
    cases.map((ids) => ({ ...ids, ke: 'tidak_ditetapkan_daerah', alasan: 'program.berakhir' })),
  )
  return cases.length
}

/** Open proposals for these programmes, each with the id of its next step. */
async function findOpen(
  { tx }: Act,
  kode_kabkota: string,
  statuses: readonly string[],
  programs: readonly string[],
): Promise<{ perkara_id: string; peristiwa_id: string }[]> {
  if (programs.length === 0) return []
  const { rows } = await sql<{ perkara_id: string; urutan: number }>`
    select p.perkara_id, p.urutan
    from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} and p.jenis = 'usulan' and p.status = any (${statuses}::text[])
      and p.tenggat is not null and u.jenis_usulan = 'bansos' and u.program = any (${programs}::text[])
    order by p.perkara_id limit ${CASES_AT_ONCE}`.execute(tx)
  return rows.map(({ perkara_id, urutan }) => ({
    perkara_id,
    peristiwa_id: uuidFrom('daerah', perkara_id, String(urutan)),
  }))
}

interface Asking {
  perkara_id: string
  individu_id: string
  status: string
  /** The reason in their line; for somebody who has died or left, that. */
  alasan: string | null
}

type Putusan =
  { ke: 'ditetapkan_daerah' | 'lolos_daerah' } | { ke: 'tidak_ditetapkan_daerah'; alasan: string }

/** Gives the proposals their result from the list. Who waits for a place or a fact stays open. Returns those that got one. */
export async function determineUsulanDaerah(
  act: Act,
  scope: Scope,
  own: Listed,
  penetapan_id: string,
): Promise<Asking[]> {
  const cases = await findAsking(act, scope, own)
  const inputs = cases.flatMap((row) => {
    const putusan = putusanOf(row)
    const { perkara_id } = row
    const peristiwa_id = uuidFrom('determine', penetapan_id, perkara_id)
    return putusan ? [{ ...putusan, perkara_id, peristiwa_id, acuan: penetapan_id }] : []
  })
  for (let at = 0; at < inputs.length; at += CASES_AT_ONCE)
    await determineDaerah.take(act, inputs.slice(at, at + CASES_AT_ONCE))
  const waiting = cases.filter((row) => (putusanOf(row)?.ke ?? row.status) === 'lolos_daerah')
  await awaitNext(act, scope, waiting)
  return cases.filter((row) => putusanOf(row) !== null)
}

/** Null: the case stays as it is. */
function putusanOf({ status, alasan }: Asking): Putusan | null {
  const isOpen = status === 'lolos_daerah'
  if (alasan === null) return null
  if (RECEIVES.includes(alasan)) return { ke: 'ditetapkan_daerah' }
  if (WAITS.test(alasan)) return isOpen ? null : { ke: 'lolos_daerah' }
  return isOpen ? { ke: 'tidak_ditetapkan_daerah', alasan } : null
}

async function findAsking({ tx }: Act, scope: Scope, own: Listed): Promise<Asking[]> {
  const { program, isPersonal } = own.rule
  const { rows } = await sql<Asking>`
    select p.perkara_id, p.status, o.individu_id, coalesce(o.hilang, ${TOLD}) as alasan
    from perkara p
    join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    join fakta_orang o on o.individu_id = p.individu_id and o.kode_kabkota = p.kode_kabkota
    left join penetapan_butir b on b.kode_kabkota = o.kode_kabkota and b.program = ${program} and b.periode = ${scope.periode}
      and b.keluarga_id = o.keluarga_id ${isPersonal ? sql`and b.individu_id = ${holderSql(own)}` : sql``}
    where p.kode_kabkota = ${scope.kode_kabkota} and p.jenis = 'usulan' and u.program = ${program} and ${asksNow(scope)}
    order by p.perkara_id`.execute(tx)
  return rows
}

/** Ends the cases of those who leave. */
export async function determineKelayakanDaerah(
  act: Act,
  leaving: readonly { perkara_id: string; alasan: string }[],
  acuan: string,
): Promise<void> {
  const inputs = leaving.map(({ perkara_id, alasan }) => {
    const peristiwa_id = uuidFrom('determine', acuan, perkara_id)
    return { perkara_id, peristiwa_id, alasan, acuan, ke: 'dikecualikan' as const }
  })
  await endAidDaerah.take(act, inputs)
}
