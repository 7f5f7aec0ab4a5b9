import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { createSubjectKeys, openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { requireSigned } from '../../core/export/sign-export.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { findConverted } from './store/find-converted.ts'
import { type ImporRun, openKept } from './store/impor-run.ts'
import { findMasks, findUpdated, type Impor, isChecked } from './store/impor-store.ts'
import { openAllRecords, withoutErased } from './read/open-file.ts'
import type { ResultInput } from './result.ts'
import { berkasOf, fileOf, idRange, idsOf, MOST_ROWS } from './store/row-ids.ts'
import { seesProtected } from '../../platform/db/protection.ts'
import { withoutSecret } from './read/values/wish.ts'
import { emptyRows, findHiddenRows } from './find-hidden-rows.ts'
import { findWaitingRows } from './compare/beda-store.ts'

/** Everybody whose name is in the file reads that it was opened. */
const PURPOSE: Keperluan = 'berkas'

/**
 * Opens the result of an import: the original file, the stored codes, and the tickets. Each access is logged, because
 * it shows NIKs and mothers' names. Problem impor.belum_diperiksa before the check has finished.
 */
export async function openResult(run: ImporRun, impor: Impor, isGlance = false): Promise<ResultInput> {
  if (!isChecked(impor)) throw new Problem('impor.belum_diperiksa')
  const { kamus, tanggal, tujuan } = impor
  await run.act((act) => recordOpening(act, impor))
  const all = await openAllRecords(await openKept(run, impor), { ...impor, wilayah: run.wilayah, isGlance })
  const readsAll = await run.act(
    async ({ actor }) => seesProtected(actor) || actor.petugas_id === impor.petugas_id,
  )
  const hidden = readsAll ? await findHiddenRows(run, impor, withoutErased(all)) : new Set<number>()
  const withErased = readsAll ? emptyRows(all, hidden) : withoutSecret(all)
  const perkaraOf = await run.act((act) => findPerkara(act, impor))
  return {
    records: withoutErased(withErased),
    withErased,
    hidden,
    kamus,
    tanggal,
    tujuan,
    wilayah: run.wilayah,
    jumlah: impor.jumlah,
    ...(tujuan === 'register' && { doubted: await run.act((act) => findWaitingRows(act, impor)) }),
    masksOf: (first, last) => run.act((act) => findMasks(act, impor, first, last)),
    tiketOf: (first, last) => run.act((act) => findTiket(act, { first, last, perkaraOf })),
  }
}

export async function recordOpening(act: Act, impor: Impor): Promise<void> {
  const { impor_id: subject_id, kode_kabkota } = impor
  await recordAudit(act, { jenis: 'impor.open', kode_kabkota, subject_id, isi: { keperluan: PURPOSE } })
  if (impor.tujuan === 'register') await noteForPeople(act, impor)
}

/** An entry in each regency with people of this file. They find it by their own ids, or by `impor_orang`. */
async function noteForPeople(act: Act, { sidik_bi }: Impor): Promise<void> {
  const [from, to] = idRange(sidik_bi, 0, MOST_ROWS)
  const created = await findRegencies(act, sql`individu where individu_id between ${from} and ${to}`)
  const known = await findRegencies(act, sql`impor_orang where berkas = ${berkasOf(from)}`)
  for (const kode_kabkota of new Set([...created, ...known])) {
    const subject_id = fileOf(from, kode_kabkota)
    if (!(await openSubjectKeys(act, [subject_id])).has(subject_id))
      await createSubjectKeys(act, [{ subject_id, kode_kabkota }])
    await recordAudit(act, { jenis: 'impor.open', kode_kabkota, subject_id, isi: { keperluan: PURPOSE } })
  }
}

/** Most files hold one regency. With `<` and `>`, unlike `<>`, the primary key skips its rows without reading them. */
async function findRegencies({ tx }: Act, people: RawBuilder<unknown>): Promise<string[]> {
  const select = sql`select kode_kabkota as kode from ${people}`
  const [first] = (await sql<{ kode: string }>`${select} order by individu_id limit 1`.execute(tx)).rows
  if (!first) return []
  const { rows } = await sql<{ kode: string }>`
    ${select} and kode_kabkota < ${first.kode} union ${select} and kode_kabkota > ${first.kode}`.execute(tx)
  return [first, ...rows].map(({ kode }) => kode)
}

/**
 * Who sent a file may have it back. Anybody else gets the data of many people, and signs that with their passkey first.
 * The day is signed too, because the link stays in a browser's history. Problem petugas.perlu_tanda.
 */
export async function requireHandedOver(act: Act, impor: Impor, peristiwa_id: string): Promise<void> {
  if (act.actor.petugas_id === impor.petugas_id) return
  await requireSigned(act, { peristiwa_id, impor_id: impor.impor_id, hari: dateOf(act.now) })
}

/** The case that each record belongs to. */
async function findPerkara(act: Act, impor: Impor): Promise<(baris: number) => string> {
  const updated = new Map(
    [...(await findUpdated(act, impor))].map(([perkara_id, baris]) => [baris, perkara_id]),
  )
  const converted = await findConverted(act, impor.impor_id)
  return (baris) => updated.get(baris) ?? converted.get(baris) ?? idsOf(impor.sidik_bi, baris).perkara_id
}

/**
 * The tickets of these records' cases, if the officer may see them. The ticket of a citizen's own proposal is not
 * included.
 */
async function findTiket(
  act: Act,
  { first, last, perkaraOf }: { first: number; last: number; perkaraOf: (baris: number) => string },
): Promise<Map<number, string>> {
  const barisList = Array.from({ length: last - first + 1 }, (_, i) => first + i)
  const { rows } = await sql<{ perkara_id: string; tiket: string }>`
    select t.perkara_id, t.tiket from tiket t
    join perkara p on p.perkara_id = t.perkara_id and p.kode_kabkota = t.kode_kabkota
    where t.perkara_id = any(${barisList.map(perkaraOf)}::uuid[]) and t.sebagai = 'pembuat' and p.kanal = 'impor'
  `.execute(act.tx)
  const tiketOf = new Map(rows.map((row) => [row.perkara_id, row.tiket]))
  return new Map(barisList.map((baris) => [baris, tiketOf.get(perkaraOf(baris)) ?? '']))
}
