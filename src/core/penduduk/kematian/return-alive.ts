import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findMembers, lockKeluarga } from '../keluarga/head-keluarga.ts'
import { HUBUNGAN, MARITAL } from '../keluarga/keluarga.ts'
import { type Bereaved, type Death, findLastMembership, type LastMembership } from './leave-by-death.ts'
import { type Said, unmarkWidowed } from './mark-widowed.ts'
import { type Relative, relationsTo } from '../keluarga/new-head.ts'
import { findFaktaRiwayat } from '../open-individu.ts'
import { markChanges } from '../ubahan/mark-changes.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'

const HEAD = HUBUNGAN.kepala_keluarga

/** The person lives: they are in their family again, and what their death changed for the others is as before. `hari`: the day on which it took effect. */
export async function returnAlive(act: Act, death: Death, hari: string, said: Said): Promise<void> {
  const own = await findLastMembership(act, death)
  if (!own || own.sampai === null) return
  const { individu_id, kode_kabkota } = death
  await lockKeluarga(act, [own.keluarga_id], kode_kabkota)
  const stored = await findBereaved(act, death)
  if (stored[0]?.keluarga_id === null) return
  const members = await findMembers(act, own.keluarga_id, kode_kabkota)
  const bereaved = stored.length > 0 ? stored : await inferBereaved(act, death, own, hari)
  const head = members.find((one) => one.hubungan_keluarga === HEAD)
  const isHeadNew = head && bereaved.every(({ anggota_id }) => anggota_id !== head.individu_id)
  const relations = isHeadNew
    ? new Map([[individu_id, await findRelationTo(act, head.individu_id, death)]])
    : restoreRelations(individu_id, bereaved, members)
  const changed = members.filter(
    (one) => relations.has(one.individu_id) && relations.get(one.individu_id) !== one.hubungan_keluarga,
  )
  await markChanges(
    act,
    changed.map((one) => ({ ...one, hal: 'anggota', tujuan_id: own.keluarga_id, kode_kabkota })),
  )
  await changeRows(
    act.tx,
    'anggota_keluarga',
    sql`update anggota_keluarga set sampai = null
    where individu_id = ${individu_id} and dari = ${own.dari}::date and kode_kabkota = ${kode_kabkota}`,
  )
  for (const [id, hubungan_keluarga] of relations)
    await changeRows(
      act.tx,
      'anggota_keluarga',
      sql`update anggota_keluarga set hubungan_keluarga = ${hubungan_keluarga}
      where individu_id = ${id} and kode_kabkota = ${kode_kabkota} and sampai is null`,
    )
  for (const { anggota_id, versi_cerai_mati } of bereaved)
    if (versi_cerai_mati !== null) await unmarkWidowed(act, anggota_id, versi_cerai_mati, said)
}

async function findBereaved({ tx }: Act, { individu_id, urutan, kode_kabkota }: Death): Promise<Bereaved[]> {
  const { rows } = await sql<Bereaved>`
    select anggota_id, keluarga_id, hubungan_sebelum, hubungan_sesudah, versi_cerai_mati from kematian_anggota
    where individu_id = ${individu_id} and urutan = ${urutan} and kode_kabkota = ${kode_kabkota}`.execute(tx)
  return rows
}

/** For a death from before `kematian_anggota`: what the history of memberships and facts still tells. */
async function inferBereaved(act: Act, death: Death, own: LastMembership, hari: string): Promise<Bereaved[]> {
  const { keluarga_id, hubungan_keluarga } = own
  const { rows } = await sql<Relative & { lama: number | null }>`
    select a.individu_id, a.hubungan_keluarga, i.jenis_kelamin, (
      select b.hubungan_keluarga from anggota_keluarga b
      where b.individu_id = a.individu_id and b.kode_kabkota = a.kode_kabkota and b.keluarga_id = a.keluarga_id
        and b.dari < a.dari and a.dari >= ${own.sampai}::date order by b.dari desc limit 1) as lama
    from anggota_keluarga a join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = ${keluarga_id} and a.kode_kabkota = ${death.kode_kabkota} and a.sampai is null`.execute(
    act.tx,
  )
  const dead = { anggota_id: own.individu_id, hubungan_sebelum: hubungan_keluarga, hubungan_sesudah: null }
  const found: Bereaved[] = [{ ...dead, keluarga_id, versi_cerai_mati: null }]
  for (const { individu_id: anggota_id, hubungan_keluarga: hubungan_sesudah, jenis_kelamin, lama } of rows) {
    const versi_cerai_mati = await findWidowing(act, anggota_id, hari)
    const spouse = jenis_kelamin === 'L' ? HUBUNGAN.suami : HUBUNGAN.istri
    const successor = versi_cerai_mati === null ? null : spouse
    const underDead = lama ?? (hubungan_sesudah === HEAD ? successor : hubungan_sesudah)
    const hubungan_sebelum = hubungan_keluarga === HEAD ? underDead : hubungan_sesudah
    found.push({ anggota_id, keluarga_id, hubungan_sebelum, hubungan_sesudah, versi_cerai_mati })
  }
  return found
}

/** The version by which somebody married became a widow or widower on this day. */
async function findWidowing(act: Act, individu_id: string, hari: string): Promise<number | null> {
  const versions = await findFaktaRiwayat(act, individu_id)
  const found = versions.find(
    ({ status_kawin, tanggal_sumber }, n) =>
      status_kawin === MARITAL.cerai_mati &&
      tanggal_sumber === hari &&
      versions[n + 1]?.status_kawin === MARITAL.kawin,
  )
  return found?.versi ?? null
}

/** What the person is to a head who came after their death: perhaps one who was wrongly said to be dead too. */
async function findRelationTo({ tx }: Act, head_id: string, death: Death): Promise<number | null> {
  const { rows } = await sql<Pick<Bereaved, 'hubungan_sebelum'>>`
    select hubungan_sebelum from kematian_anggota
    where individu_id = ${head_id} and anggota_id = ${death.individu_id} and kode_kabkota = ${death.kode_kabkota}
      and hubungan_sebelum <> ${HEAD}
    order by urutan desc limit 1`.execute(tx)
  return rows[0]?.hubungan_sebelum ?? HUBUNGAN.famili_lain
}

/** The relations to write when somebody returns to `members`. What was entered since is kept, in its meaning for the head who returns. */
function restoreRelations(
  individu_id: string,
  bereaved: readonly Bereaved[],
  members: readonly Relative[],
): Map<string, number | null> {
  const then = bereaved.map(
    ({ anggota_id, hubungan_sebelum }): Relative => ({
      individu_id: anggota_id,
      hubungan_keluarga: hubungan_sebelum,
      jenis_kelamin: members.find((one) => one.individu_id === anggota_id)?.jenis_kelamin ?? null,
    }),
  )
  const rowOf = new Map(bereaved.map((one) => [one.anggota_id, one]))
  const own = rowOf.get(individu_id)?.hubungan_sebelum ?? null
  const head = then.find(({ individu_id: id }) =>
    members.some((one) => one.individu_id === id && one.hubungan_keluarga === HEAD),
  )
  if (!head) return new Map([[individu_id, members.length === 0 && bereaved.length > 1 ? HEAD : own]])
  const toHead = relationsTo(head, then).get(individu_id) ?? null
  const isSuccessor = rowOf.get(head.individu_id)?.hubungan_sesudah === HEAD
  const hadOtherHead = own !== HEAD && then.some((one) => one.hubungan_keluarga === HEAD)
  if (hadOtherHead || (own !== HEAD && !isSuccessor)) return new Map([[individu_id, toHead]])
  const translated = relationsTo({ individu_id, hubungan_keluarga: toHead, jenis_kelamin: null }, members)
  return new Map(
    members.map(({ individu_id: id, hubungan_keluarga }) => {
      const row = rowOf.get(id)
      // a later change of head followed from the death too
      const isUntouched = row && (!isSuccessor || row.hubungan_sesudah === hubungan_keluarga)
      const kept = own === HEAD ? (translated.get(id) ?? null) : hubungan_keluarga
      return [id, isUntouched ? row.hubungan_sebelum : kept]
    }),
  )
}
