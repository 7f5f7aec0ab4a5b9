import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isProgramBantuan } from '../../../core/kepesertaan/program-bantuan.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findKeluargaByNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { findPenerima, lastPayeeBirth } from '../../../core/penduduk/penerima.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { FLAT, mayBeComponent, readStakes } from '../../../core/kepesertaan/stakes.ts'
import { isFamilyAid } from '../register/aid.ts'
import type { Values } from './beda.ts'
import { findBeda, IS_OPEN, type Outcome, saveOutcomes, type StoredBeda } from './beda-store.ts'

/**
 * A stored file has some people on their own card and on another family's. Where no aid depends on which is right, they are
 * one group, of which every row is read. It keeps its deadline, since aid may come to depend on it.
 */
export async function groupSecondCards(act: Act, impor_id: string): Promise<void> {
  const open = await findBeda(
    act,
    sql`b.impor_id = ${impor_id} and b.hal in ('keluarga', 'pindah', 'meninggal') and ${IS_OPEN}`,
  )
  const ofPerson = Map.groupBy(open, (row) => row.individu_id)
  const ofEvent = Map.groupBy(open, (row) => row.beda_id)
  // with a second difference, her other row does not confirm her family
  const lone = open.filter(
    ({ isSecondCard, individu_id, beda_id }) =>
      isSecondCard && ofPerson.get(individu_id)?.length === 1 && ofEvent.get(beda_id)?.length === 1,
  )
  for (const [kode_kabkota, own] of Map.groupBy(lone, (row) => row.kode_kabkota)) {
    const rows = await findHarmless(act, kode_kabkota, own)
    await saveOutcomes(
      act,
      rows.map((row): Outcome => ({ row, kolom: { no_kk: 'penuh' }, hasil: null })),
    )
  }
}

async function findHarmless(
  act: Act,
  kode_kabkota: string,
  rows: readonly StoredBeda[],
): Promise<StoredBeda[]> {
  const ids = rows.map((row) => row.individu_id)
  const families = await findKeluargaByNoKkBulk(
    act,
    rows.flatMap(({ menjadi }) => menjadi.no_kk ?? []),
  )
  const payees = await findPenerima(act, [
    ...families.values(),
    ...rows.flatMap((row) => row.keluarga_id ?? []),
  ])
  const paid = Array.from(payees.values(), (one) => one.individu_id)
  const stakes = await readStakes(act, kode_kabkota, [...ids, ...paid])
  const facts = await findFaktaBulk(act, ids)
  const headed = await findHeaded(act, kode_kabkota, paid)
  return rows.filter(({ individu_id, semula, menjadi, held }) => {
    const payee = payees.get(families.get(menjadi.no_kk ?? '') ?? '')
    const own = stakes.get(individu_id)
    const host = stakes.get(payee?.individu_id ?? '')
    if (!own || !host || own.isAwaited || host.isAwaited) return false
    if (held?.program.some((program) => !host.receives.includes(program))) return false
    const mayCount = mayBeComponent(facts.get(individu_id), dateOf(act.now))
    const isUnmoved = (programs: readonly string[], mayBePaid: boolean): boolean =>
      programs
        .filter(isShared)
        .every((one) => !mayBePaid && (FLAT.includes(one) || (one === 'PKH' && !mayCount)))
    return (
      isUnmoved(
        own.receives,
        mayLead(semula, headed.has(own.keluarga_id)) || !own.hasStandIn || own.paid.some(isShared),
      ) && isUnmoved(host.receives, mayLead(menjadi, headed.has(host.keluarga_id)) || !host.ada_nik)
    )
  })
}

/** A regency's own programme may ask about the family. */
function isShared(program: string): boolean {
  return !isProgramBantuan(program) || isFamilyAid(program)
}

/** A spouse is paid only where the head can't be. */
function mayLead({ hubungan_keluarga }: Values, isHeaded: boolean): boolean {
  const hubungan = hubungan_keluarga ?? HUBUNGAN.kepala_keluarga
  return isHeaded ? hubungan === HUBUNGAN.kepala_keluarga : hubungan < HUBUNGAN.anak
}

/** The families that one of these payees heads, who is an adult with a NIK and is not sealed. */
async function findHeaded(
  { tx, now }: Act,
  kode_kabkota: string,
  payees: readonly string[],
): Promise<Set<string | null>> {
  const { rows } = await sql<{ keluarga_id: string }>`
    select a.keluarga_id from anggota_keluarga a join individu i using (individu_id, kode_kabkota)
    where a.individu_id = any (${payees}::uuid[]) and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
      and a.hubungan_keluarga = ${HUBUNGAN.kepala_keluarga} and i.nik_bi is not null and i.protection_level = 'biasa'
      and i.tanggal_lahir <= ${lastPayeeBirth(dateOf(now))}::date`.execute(tx)
  return new Set(rows.map(({ keluarga_id }) => keluarga_id))
}
