import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { isDrawn } from '../../../core/perkara/sampel.ts'
import { CALLED_PER_10000, GAP_MINUTES, MOST_ALIKE, MOST_CALLS_A_FILE } from '../pendamping.ts'

export interface Draw {
  kode_kabkota: string
  /** The day whose cases take part in the draw, YYYY-MM-DD in WIB. */
  hari: string
  benih: string
}

/**
 * Commits to the seed of a day before it is used, by storing only its hash. A later commitment for the same day is
 * ignored.
 */
export async function commitPanggilan(act: Act, { kode_kabkota, hari, benih }: Draw): Promise<void> {
  const komitmen = hashOf(benih)
  const promise = { hari, komitmen, waktu: act.now, kode_kabkota }
  if ((await insertRows(act.tx, 'panggilan_janji', [promise], sql`do nothing`)) === 0) return
  const isi = { hari, komitmen: komitmen.toString('hex') }
  await recordAudit(act, { jenis: 'panggilan.commit', kode_kabkota, subject_id: null, isi })
}

/**
 * Selects the cases of a day that the Dinas Sosial calls back or visits: the conspicuous ones, and a share of the
 * others by the committed seed. The seed is published with the result, so that anybody can repeat the draw.
 * Idempotent. Returns how many were added. Problem benih.tidak_dijanjikan.
 */
export async function drawPanggilan(act: Act, undian: Draw): Promise<number> {
  if (!(await isPromised(act, undian))) throw new Problem('benih.tidak_dijanjikan')
  const { kode_kabkota, hari, benih } = undian
  const cases = await findCasesOfDay(act, undian)
  const doubted = await findContradicted(act, kode_kabkota)
  const spared = findSpared(cases, benih, doubted)
  const ofFiles = drawFromFiles(cases, benih)
  const chosen = cases.flatMap(({ perkara_id, unggahan_id, sebab }) => {
    const standing = spared.has(perkara_id) ? [] : sebab
    const isLot =
      unggahan_id === null ? isDrawn(benih, perkara_id, CALLED_PER_10000) : ofFiles.has(perkara_id)
    const all = isLot ? [...sebab, 'undian'] : standing
    return all.length > 0 ? { perkara_id, sebab: all, created_at: act.now, kode_kabkota } : []
  })
  const added = await insertRows(act.tx, 'panggilan_balik', chosen, sql`do nothing`)
  if (added > 0) {
    const isi = { benih, hari, jumlah: cases.length, dipilih: chosen.length }
    await recordAudit(act, { jenis: 'panggilan.draw', kode_kabkota, subject_id: null, isi })
  }
  return added
}

interface CaseOfDay {
  perkara_id: string
  pendamping_id: string
  unggahan_id: string | null
  sebab: string[]
}

/** Of each file a tenth, up to a limit. Rows that stand out for more than their address come first. */
function drawFromFiles(cases: readonly CaseOfDay[], benih: string): Set<string> {
  const isOdd = ({ sebab }: CaseOfDay): number => Number(sebab.some((one) => !INNOCENT.includes(one)))
  const rows = sortBySeed(
    cases.filter(({ unggahan_id }) => unggahan_id !== null),
    benih,
  ).toSorted((a, b) => isOdd(b) - isOdd(a))
  const drawn = [...Map.groupBy(rows, ({ unggahan_id }) => unggahan_id).values()].flatMap((own) =>
    own.slice(0, Math.min(MOST_CALLS_A_FILE, Math.ceil((own.length * CALLED_PER_10000) / 10_000))),
  )
  return new Set(drawn.map(({ perkara_id }) => perkara_id))
}

function sortBySeed(cases: readonly CaseOfDay[], benih: string): CaseOfDay[] {
  return cases
    .map((one) => ({ one, lot: hashOf(benih + one.perkara_id) }))
    .toSorted((a, b) => a.lot.compare(b.lot))
    .map(({ one }) => one)
}

/** An honest companion causes these too, by typing from paper or in a hostel. */
const INNOCENT: readonly string[] = ['cepat', 'tempat']

/**
 * Of each companion's cases that have only innocent causes, the seed picks a few and spares the others. A file has its own
 * draw. Nobody is spared once a client has contradicted the companion.
 */
function findSpared(cases: readonly CaseOfDay[], benih: string, doubted: ReadonlySet<string>): Set<string> {
  const trusted = cases.filter(({ pendamping_id }) => !doubted.has(pendamping_id))
  const alike = trusted.filter(
    ({ unggahan_id, sebab }) =>
      unggahan_id === null && sebab.length > 0 && sebab.every((one) => INNOCENT.includes(one)),
  )
  const byPendamping = Map.groupBy(sortBySeed(alike, benih), ({ pendamping_id }) => pendamping_id)
  const spared = [...byPendamping.values()].flatMap((own) => own.slice(MOST_ALIKE))
  return new Set(
    [...spared, ...trusted.filter(({ unggahan_id }) => unggahan_id !== null)].map((one) => one.perkara_id),
  )
}

/** The companions whom a client has contradicted. */
async function findContradicted(act: Act, kode_kabkota: string): Promise<Set<string>> {
  const { rows } = await sql<{ pendamping_id: string }>`
    select distinct p.pendamping_id from panggilan_balik b
    join persetujuan p on p.perkara_id = b.perkara_id and p.urutan = b.urutan and p.kode_kabkota = b.kode_kabkota
    where b.kode_kabkota = ${kode_kabkota} and b.hasil = 'tidak_sesuai'`.execute(act.tx)
  return new Set(rows.map((row) => row.pendamping_id))
}

/**
 * Cases that began on the day, and older ones that became conspicuous because of a case of that day; each with its
 * causes.
 */
async function findCasesOfDay(act: Act, { kode_kabkota, hari }: Draw): Promise<CaseOfDay[]> {
  const { rows } = await sql<CaseOfDay>`
    select p.perkara_id, p.pendamping_id, p.unggahan_id, array_remove(array[
      case when p.unggahan_id is null and exists (
        select from persetujuan b where b.pendamping_id = p.pendamping_id and b.kode_kabkota = p.kode_kabkota
          and b.perkara_id <> p.perkara_id and b.nomor_hari is not null and b.unggahan_id is null
          and abs(extract(epoch from b.waktu - p.waktu)) < ${GAP_MINUTES * 60}) then 'cepat' end,
      ${standsOut('telepon_bi', 'telepon')}, ${standsOut('alamat_bi', 'tempat')}, ${standsOut('bukti_bi', 'berkas')}
    ], null) as sebab
    from persetujuan p
    where p.kode_kabkota = ${kode_kabkota} and p.nomor_hari is not null and (p.hari = ${hari}::date or exists (
      select from persetujuan b
      where b.kode_kabkota = p.kode_kabkota and b.hari = ${hari}::date and b.individu_id <> p.individu_id
        and (b.telepon_bi = p.telepon_bi or b.alamat_bi = p.alamat_bi or b.bukti_bi = p.bukti_bi)))
    order by p.perkara_id`.execute(act.tx)
  return rows
}

/** Returns the cause when another client has the same value in this column. */
function standsOut(column: 'telepon_bi' | 'alamat_bi' | 'bukti_bi', sebab: string) {
  return sql`case when exists (
    select from persetujuan b where b.${sql.ref(column)} = p.${sql.ref(column)} and b.kode_kabkota = p.kode_kabkota
      and b.individu_id <> p.individu_id) then ${sql.lit(sebab)} end`
}

/** Was this seed committed for this day in an earlier transaction? */
export async function isPromised(act: Act, { kode_kabkota, hari, benih }: Draw): Promise<boolean> {
  const { rows } = await sql`
    select from panggilan_janji
    where kode_kabkota = ${kode_kabkota} and hari = ${hari}::date and waktu < jam() and komitmen = ${hashOf(benih)}
  `.execute(act.tx)
  return rows.length > 0
}

function hashOf(benih: string): Buffer {
  return createHash('sha256').update(benih).digest()
}
