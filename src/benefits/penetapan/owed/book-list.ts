import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { bookRound, type Origin } from '../../../core/kepesertaan/hak/book-round.ts'
import type { Listing } from '../../../core/kepesertaan/hak/compare-lines.ts'
import { type EndCause, type Entry, holderOf, placesSql } from '../../../core/kepesertaan/hak/entries.ts'
import { findRounds } from '../../../core/kepesertaan/hak/rounds.ts'
import { arrivalsSql } from '../list/places.ts'
import type { Listed } from '../programs.ts'
import type { Scope } from '../scope.ts'
import { departedPlacesSql } from '../../../records/individu/public.ts'

/** One programme's part of a decided list. */
type DecidedList = Omit<Listing, 'lines'>

/** Books the lines that a decision has just written, while its facts are still there. */
export async function bookList(
  act: Act,
  scope: Scope,
  own: Listed,
  repriced: readonly string[],
): Promise<void> {
  const { kode_kabkota, periode, lalu } = scope
  const { program, isPersonal } = own.rule
  const list = { kode_kabkota, program, periode, isPersonal }
  if (lalu !== null && !own.isFirst) await openLedger(act, { ...list, periode: lalu })
  await bookRound(act, listingOf({ ...list, repriced }), {
    origins: new Map([...(await findOwnAid(act, list)), ...(await findOrigins(act, scope, own))]),
    start: 'ditetapkan',
    findEndings: (ended) => findEndings(act, scope, own, ended),
  })
}

/** Books the list in force if a release without the ledger wrote it: before the upgrade, or after a failed upgrade. */
export async function openLedger(act: Act, list: DecidedList): Promise<void> {
  const rounds = await findRounds(act, list)
  if (rounds.some(({ periode, tercatat }) => !tercatat && periode >= list.periode)) return
  await bookRound(act, listingOf(list), {
    origins: new Map(),
    start: 'dibuka',
    findEndings: () => Promise.resolve(() => 'berhenti'),
  })
}

function listingOf(list: DecidedList): Listing & { tercatat: false } {
  const lines = sql`
    select b.keluarga_id, b.individu_id, b.kode_desa, n.nilai_enc, b.kode_kabkota from penetapan_butir b
    left join penetapan_nilai n on n.kode_kabkota = b.kode_kabkota and n.program = b.program
      and n.keluarga_id = b.keluarga_id and n.individu_id = b.individu_id and n.periode = b.periode
    where b.kode_kabkota = ${list.kode_kabkota} and b.program = ${list.program} and b.periode = ${list.periode}
      and b.nomor is not null`
  return { ...list, lines, tercatat: false }
}

/** Aid that was recorded for a person goes on as her family's place, so that its quarter is known to have gone out. */
async function findOwnAid(act: Act, list: DecidedList): Promise<Map<string, Origin>> {
  if (list.isPersonal || !(await findRounds(act, list)).at(-1)?.tercatat) return new Map()
  const { rows } = await sql<{ id: string; asal_id: string }>`
    select o.keluarga_id as id, o.individu_id as asal_id from (${placesSql(list)}) h
    join fakta_orang o on o.individu_id = h.keluarga_id and o.kode_kabkota = h.kode_kabkota
    where o.kode_kabkota = ${list.kode_kabkota} and o.keluarga_id <> o.individu_id order by 2`.execute(act.tx)
  return new Map(rows.map(({ id, asal_id }) => [id, { sebab: 'beralih', asal_id }]))
}

async function findOrigins({ tx }: Act, scope: Scope, own: Listed): Promise<Map<string, Origin>> {
  const { kode_kabkota } = scope
  const { rows } = await sql<Origin & { id: string }>`
    select id, case when pecah then 'pecah' when hal = 'pulih' then 'kembali' else hal end as sebab, asal_id, null::uuid as tempat_id
    from fakta_program
    where kode_kabkota = ${kode_kabkota} and program = ${own.rule.program}
      and (hal in ('beralih', 'pulih') and asal_id is not null or pecah)
    union all
    select id, 'datang', null, tempat_id from (${arrivalsSql(scope, own)}) p
    order by sebab desc, asal_id, tempat_id`.execute(tx)
  // of several origins the last counts: a transfer before an arrival before a split
  return new Map(rows.map((row) => [row.id, row]))
}

/** By what became of the payee, or of the holder to whom the place would have gone. */
async function findEndings(
  { tx }: Act,
  { kode_kabkota, periode, lalu }: Scope,
  { rule }: Listed,
  ended: readonly Entry[],
): Promise<(place: Entry) => EndCause> {
  const holder = sql.ref(rule.isPersonal ? 'individu_id' : 'keluarga_id')
  const { rows } = await sql<{ id: string; sebab: EndCause }>`
    select e.id, case
      when m.keluarga_id is not null then 'pindah'
      when b.nomor is not null then 'bergabung'
      when b.alasan = 'program.dikecualikan' or o.keluar is not null then 'dikecualikan'
      when o.hilang = 'meninggal' then 'meninggal'
      when o.hilang = 'pindah_luar_wilayah' then 'pindah'
      else 'berhenti' end as sebab
    from unnest(${ended.map((place) => holderOf(rule.isPersonal, place))}::uuid[],
      ${ended.map((place) => place.individu_id)}::uuid[]) e (id, individu_id)
    join fakta_orang o on o.individu_id = e.individu_id and o.kode_kabkota = ${kode_kabkota}
    left join (
      ${departedPlacesSql(kode_kabkota, rule.program, lalu ?? '')}) m
      on m.keluarga_id = e.id and m.kode_kabkota = o.kode_kabkota
    left join (
      select id, asal_id, kode_kabkota from fakta_program
      where kode_kabkota = ${kode_kabkota} and program = ${rule.program} and hal = 'beralih') t
      on t.asal_id = e.id and t.kode_kabkota = o.kode_kabkota
    left join (
      select ${holder} as id, nomor, alasan, kode_kabkota from penetapan_butir
      where kode_kabkota = ${kode_kabkota} and program = ${rule.program} and periode = ${periode}) b
      on b.id = coalesce(t.id, e.id) and b.kode_kabkota = o.kode_kabkota`.execute(tx)
  const causes = new Map(rows.map(({ id, sebab }) => [id, sebab]))
  return (place) => causes.get(holderOf(rule.isPersonal, place)) ?? 'berhenti'
}
