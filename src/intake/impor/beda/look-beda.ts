import { type RawBuilder, sql } from 'kysely'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { say } from '../../../platform/lib/language.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Cell, FindChoices, LookNoun } from '../../../core/perkara/look.ts'
import { defineWork, type Work } from '../../../core/work/work.ts'
import { APPLIED, STAYS } from '../compare/beda.ts'
import { findBeda, IS_OPEN, type StoredBeda, WITH_PEOPLE } from '../compare/beda-store.ts'
import { formatAfter } from '../compare/read-differences.ts'
import { formatRegistered, formatValues } from '../compare/tell-beda.ts'
import { openNames } from '../mend/tell-ralat.ts'
import { withoutDecided } from '../compare/field-states.ts'
import { IS_GROUPED } from './groups.ts'
import { lookAbsent, lookAbsentFiles, lookMoves } from './look-gone.ts'
import { BEDA_PAGE, lookGroups } from './look-groups.ts'
import { caresFor } from '../../../core/perkara/case-team.ts'

/** The rows of a file that tell one event. */
export type EventRows = readonly [StoredBeda, ...StoredBeda[]]

export const MOST_EVENTS = 50

/** A group and the people whom a file lacks have tasks of their own. */
const IS_ALONE = sql`not ${IS_GROUPED} and b.hal <> 'absen'`

export const bedaWork: Work = defineWork('beda', {
  cost: { kind: 'berkas', class: 'task', unit: 'family', minutes: 1 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: BEDA_PAGE,
  waiting: (act) => sql`
    select distinct on (b.beda_id) b.tenggat as due, b.individu_id, ${`${BEDA_PAGE}?cari=`}::text || b.beda_id::text as href
    from ${WITH_PEOPLE}
    where ${isWaiting(act)} and ${IS_ALONE} order by b.beda_id, b.baris`,
})

/** Of somebody who was sealed since, a file has the place that she fled from. Her team gets a death, and what is to be undone. */
function isWaiting(act: Act): RawBuilder<unknown> {
  return sql`${IS_OPEN} and b.hal <> 'ragu' and ${inRegency(act.tx, 'b')}
    and (i.protection_level = 'biasa' or (b.hal = 'meninggal' or b.ditarik) and ${caresFor(act)})`
}

/** The first open events with a row that meets the condition. Deaths and families come before corrections. */
export async function findEvents(act: Act, condition: RawBuilder<unknown>): Promise<EventRows[]> {
  const { rows } = await sql<{
    beda_id: string
  }>`select b.beda_id from ${WITH_PEOPLE} where ${isWaiting(act)} and ${condition}
    group by b.beda_id order by bool_or(b.hal in ('data', 'alamat', 'kesehatan', 'lengkap', 'baru', 'tetap')), min(b.tenggat), min(b.baris), b.beda_id limit ${MOST_EVENTS}`.execute(
    act.tx,
  )
  const ids = rows.map(({ beda_id }) => beda_id)
  if (ids.length === 0) return []
  const found = await findBeda(
    act,
    sql`b.beda_id = any (${ids}::uuid[]) and ${isWaiting(act)} order by b.baris`,
  )
  return ids.flatMap((id): EventRows[] => {
    const [first, ...others] = found.filter(({ beda_id }) => beda_id === id).map(withoutDecided)
    return first ? [[first, ...others]] : []
  })
}

export const lookBeda: LookNoun = async (act, find) => {
  const absent = Value.Check(Uuid, find) && (await lookAbsent(act, find))
  if (absent) return absent
  const events = await describeEvents(act, find)
  const rows = events.map(({ first, who, before, after, effect }): Cell[] => [
    { text: who, href: `/petugas/individu/${first.individu_id}` },
    before,
    after,
    effect,
  ])
  const columns = [
    say('banding.siapa'),
    say('banding.semula'),
    say('banding.menjadi'),
    say('beda.bila_diterapkan'),
  ]
  // another NIK is as often the file's slip, so it is ticked by hand
  const ready = events.filter(
    ({ first }) => !first.ditarik && !first.semula.nik && APPLIED.some((one) => one === first.hal),
  )
  const query = new URLSearchParams([
    ['cari', find],
    ...ready.map(({ first }) => ['beda_dipilih', first.beda_id]),
  ])
  const next = rows.length > 0 &&
    act.actor.peran === 'verifikator' && {
      next: {
        href: `${BEDA_PAGE}/decideBeda?${query}`,
        text: say(rows.length > 1 ? 'beda.putuskan_ini' : 'beda.putuskan_satu'),
      },
    }
  const groups = find === '' ? [...(await lookAbsentFiles(act)), ...(await lookGroups(act))] : []
  const moves = await lookMoves(
    act,
    events.filter(({ first }) => first.hal === 'pindah' && !first.ditarik).map(({ event }) => event),
  )
  // a task opens one event, which must not look like all that waits
  const others = Value.Check(Uuid, find)
    ? [{ title: say('beda.hanya_satu'), rows: [[{ text: say('beda.lihat_semua'), href: BEDA_PAGE }]] }]
    : []
  return {
    sections: [{ title: say('beda.menunggu'), columns, rows, ...next }, ...moves, ...groups, ...others],
    hasMore: rows.length === MOST_EVENTS || groups.length > 0,
  }
}

export const chooseBeda: FindChoices = async (act, _chosen, { cari } = {}) =>
  (await describeEvents(act, typeof cari === 'string' ? cari : '')).map(
    ({ first, who, before, after, effect }) => ({
      value: first.beda_id,
      text: say('beda.pilihan', { nama: who, semula: before, menjadi: after, akibat: effect }),
    }),
  )

interface Described extends Record<'who' | 'before' | 'after' | 'effect', string> {
  first: StoredBeda
  event: EventRows
}

/** An event's id or a name finds also what waits in a group. A file's id finds those whom it lacks. */
function searchSql(find: string): RawBuilder<unknown> {
  if (find === '') return IS_ALONE
  const isId: boolean = Value.Check(Uuid, find)
  if (isId) return sql`(b.beda_id = ${find} or b.impor_id = ${find} and b.hal = 'absen')`
  return sql`strpos(i.nama_norm, ${normalizeNama(find).norm}) > 0`
}

async function describeEvents(act: Act, find: string): Promise<Described[]> {
  const events = await findEvents(act, searchSql(find))
  if (events.length === 0) return []
  const all = events.flat()
  const names = await openNames(
    act,
    all.flatMap(({ individu_id, bersama }) => [individu_id, bersama?.individu_id ?? individu_id]),
  )
  const { rows: members } = await sql<{ keluarga_id: string; individu_id: string }>`
    select keluarga_id, individu_id from anggota_keluarga
    where keluarga_id = any (${all.flatMap((one) => one.keluarga_id ?? [])}::uuid[]) and sampai is null and segel = 0 and ${inRegency(act.tx)}`.execute(
    act.tx,
  )
  return events.map((event) => {
    const rows = withoutSealedValues(event)
    const [first] = rows
    const list = (format: (row: StoredBeda) => string): string =>
      [...new Set(rows.flatMap((row) => format(row).split(' · ')))].join(' · ')
    const others = members.filter(
      (one) =>
        one.keluarga_id === first.keluarga_id && !rows.some((row) => row.individu_id === one.individu_id),
    )
    const source = [first.asal, say('beda.data_per', { tanggal: formatTanggal(first.tanggal) })]
      .filter(Boolean)
      .join(', ')
    const semula = list((row) => formatValues(row.semula))
    const said = list((row) => formatAfter(row, names))
    // what waits to be undone is in the register by now; of a death, perhaps only its report
    const applied = first.hal === 'meninggal' ? say('beda.hal.meninggal') : said
    return {
      first,
      event: rows,
      who: rows.map((row) => row.nama_lengkap ?? say('catatan_bantuan.tanpa_nama')).join(', '),
      before: first.ditarik ? applied : list((row) => formatRegistered(row.semula)),
      after: `${said} (${source})`,
      effect: first.ditarik ? formatUndoing(first, semula) : formatEffect(rows, others.length),
    }
  })
}

/** Her data are read on her own page, which logs that. */
function withoutSealedValues(rows: EventRows): EventRows {
  const sealed = rows.find(isSealedUndoing)
  if (!sealed) return rows
  const { bersama: _bersama, ...row } = sealed
  return [{ ...row, ...STAYS }]
}

function isSealedUndoing({ nama_lengkap, ditarik, hal }: StoredBeda): boolean {
  return nama_lengkap === null && ditarik && hal !== 'meninggal'
}

/** Storing brought in this person, aid, family or village, so there is no event to undo; or undoing could bring back where she fled from. */
export function isUndoneByHand(row: StoredBeda): boolean {
  const { hal, semula, menjadi } = row
  if (hal === 'tetap' || isSealedUndoing(row)) return true
  if (hal !== 'lengkap') return hal === 'baru' || hal === 'bantuan'
  return 'no_kk' in menjadi || 'hubungan_keluarga' in menjadi || semula.kode_desa !== menjadi.kode_desa
}

function formatUndoing(row: StoredBeda, semula: string): string {
  const { hal } = row
  if (hal === 'tetap') return say('beda.terap.batal_tetap')
  if (isUndoneByHand(row))
    return say(hal === 'baru' ? 'beda.terap.batal_baru' : 'beda.terap.batal_di_halaman')
  if (Object.values(row.semula).every((value) => value === null) && hal === 'lengkap')
    return say('beda.terap.batal_kosong')
  return hal === 'meninggal' ? say('beda.terap.batal_meninggal') : say('beda.terap.batal', { semula })
}

function formatEffect(rows: EventRows, jumlah: number): string {
  const [{ hal, semula, menjadi, bersama, isReplaced }] = rows
  if (hal === 'diganti') return say('beda.terap.diganti')
  const replaced = isReplaced ? [say('beda.terap.juga_diganti')] : []
  if (hal === 'pindah' || hal === 'absen') return [say(`beda.terap.${hal}`), ...replaced].join(' ')
  if (!APPLIED.some((one) => one === hal))
    return [say('beda.terap.di_halaman', { hal: say([`beda.hal.${hal}`]) }), ...replaced].join(' ')
  const program = [...new Set(rows.flatMap(({ held }) => held?.program ?? []))]
  const leaves = hal === 'alamat' || (bersama ? bersama.isFounder : semula.no_kk !== menjadi.no_kk)
  const sentences = [
    say([`beda.terap.${hal}`, 'beda.terap.data']),
    ...replaced,
    leaves && jumlah > 0 && say('beda.terap.tinggal', { jumlah }),
    program.length > 0 && say('beda.terap.bantuan', { bantuan: formatValues({ program }) }),
  ]
  return sentences.filter(Boolean).join(' ')
}
