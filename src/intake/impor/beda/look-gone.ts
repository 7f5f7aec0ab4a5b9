import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { uuids } from '../../../platform/db/uuids.ts'
import { say } from '../../../platform/lib/language.ts'
import { findLocalRecipients } from '../../../core/kepesertaan/local-aid.ts'
import { findLastReport } from '../../../core/penduduk/kematian/kematian.ts'
import { findKematian } from '../../../core/penduduk/kematian/record-kematian.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { findWaitingUsul } from '../../../core/perkara/approval/usul-store.ts'
import type { Cell, Look, Section } from '../../../core/perkara/look.ts'
import { defineWork, type Work, type WorkItem } from '../../../core/work/work.ts'
import { findBeda, IS_OPEN, type StoredBeda, WITH_PEOPLE } from '../compare/beda-store.ts'
import { findPrograms } from '../compare/compare-aid.ts'
import { formatValue } from '../compare/tell-beda.ts'
import { openNames } from '../mend/tell-ralat.ts'
import { BEDA_PAGE } from './look-groups.ts'

const MOST_NAMED = 200
const IS_ABSENT = sql`b.hal = 'absen' and ${IS_OPEN} and i.protection_level = 'biasa'`

/** Without it, a recipient who has died or left stays on the village's lists, and her place is given to nobody. */
export const absentWork: Work = defineWork('beda_absen', {
  cost: { kind: 'berkas', class: 'batch', unit: 'file', minutes: 1 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: BEDA_PAGE,
  waiting: listAbsentFiles,
})

async function listAbsentFiles(act: Act): Promise<(WorkItem & { jumlah: number; href: string })[]> {
  const { rows } = await sql<{ impor_id: string; due: Date; jumlah: number; kode_desa: string | null }>`
    select b.impor_id, min(b.tenggat) as due, count(*)::int as jumlah,
      case when min(b.kode_desa) = max(b.kode_desa) then min(b.kode_desa) end as kode_desa
    from ${WITH_PEOPLE} where ${IS_ABSENT} and ${inRegency(act.tx, 'b')}
    group by b.kode_kabkota, b.impor_id order by due, b.impor_id`.execute(act.tx)
  return rows.map(({ impor_id, ...item }) => ({ ...item, href: `${BEDA_PAGE}?cari=${impor_id}` }))
}

/** A link to each file that lacks somebody. */
export async function lookAbsentFiles(act: Act): Promise<Section[]> {
  const rows = (await listAbsentFiles(act)).map(({ jumlah, href }) => [
    { text: say('beda.absen.jumlah', { jumlah }), href },
  ])
  return rows.length === 0 ? [] : [{ title: say('tugas.beda_absen'), rows }]
}

/** Those whom one file lacks, recipients first; null if there is nobody. Each name is logged. */
export async function lookAbsent(act: Act, impor_id: string): Promise<Look | null> {
  const all = await findBeda(
    act,
    sql`b.impor_id = ${impor_id} and ${IS_ABSENT} order by i.nama_lengkap, b.individu_id`,
  )
  const [first] = all
  if (!first) return null
  const aidOf = await findAid(act, all)
  const named = all.toSorted((a, b) => Number(!aidOf(a)) - Number(!aidOf(b))).slice(0, MOST_NAMED)
  await openNames(
    act,
    named.map((row) => row.individu_id),
  )
  const movesOf = await findMoveCells(act, all)
  const rows: Cell[][] = []
  for (const row of named) {
    const { individu_id, beda_id, nama_lengkap } = row
    const dismissal = { cari: beda_id, beda_dipilih: beda_id, putusan_beda: 'diabaikan' }
    const answers = findLastReport(await findKematian(act, individu_id))
      ? [say('beda.absen.dilaporkan'), '', '']
      : [
          link(act, row, 'beda.absen.meninggal', 'individu/tellKematian', { individu_id, arah: 'meninggal' }),
          ...movesOf(row),
        ]
    const who = { text: nama_lengkap ?? '', href: `/petugas/individu/${individu_id}` }
    rows.push([
      who,
      aidOf(row),
      ...answers,
      link(act, row, 'beda.absen.tinggal', 'beda/decideBeda', dismissal),
    ])
  }
  const source = [first.asal, say('beda.data_per', { tanggal: formatTanggal(first.tanggal) })]
    .filter(Boolean)
    .join(', ')
  const columns = [
    'banding.siapa',
    'beda.absen.bantuan',
    'beda.hal.meninggal',
    ...MOVE_COLUMNS,
    'beda.absen.keliru',
  ]
  const next = {
    href: `${BEDA_PAGE}/decideBeda?cari=${impor_id}&putusan_beda=diabaikan`,
    text: say('beda.absen.banyak'),
  }
  return {
    hasNoSearch: true,
    hasOwnActs: true,
    sections: [
      { title: say('tugas.beda_absen'), rows: [[say('beda.absen.petunjuk', { source })]], isWordy: true },
      {
        title: say('beda.absen.jumlah', { jumlah: all.length }),
        columns: columns.map((key) => say(key)),
        rows,
        ...(act.actor.peran === 'verifikator' && { next }),
      },
    ],
  }
}

/** The names of what each person or her family receives; '' for nothing. */
async function findAid(act: Act, rows: readonly StoredBeda[]): Promise<(row: StoredBeda) => string> {
  const programsOf = await findPrograms(act, rows)
  const local = new Map<string, string[]>()
  for (const [kode_kabkota, own] of Map.groupBy(rows, (row) => row.kode_kabkota)) {
    const among = { records: own.map((row) => row.individu_id), families: [] }
    for (const { individu_id, anggaran } of (await findLocalRecipients(act, kode_kabkota, among)).own)
      local.set(individu_id, [...(local.get(individu_id) ?? []), anggaran.nama])
  }
  return (row) =>
    [...(local.get(row.individu_id) ?? []), formatValue('program', { program: programsOf(row) })]
      .filter(Boolean)
      .join(', ')
}

const MOVE_COLUMNS = ['beda.pindah.dalam', 'beda.pindah.keluar'] as const

/** The forms that record these moves, each of which is one family's rows. */
export async function lookMoves(act: Act, events: readonly (readonly StoredBeda[])[]): Promise<Section[]> {
  if (events.length === 0) return []
  const movesOf = await findMoveCells(act, events.flat())
  const rows = events.flatMap((event) =>
    event.slice(0, 1).map((first) => [event.map((row) => row.nama_lengkap).join(', '), ...movesOf(first)]),
  )
  const columns = ['banding.siapa', ...MOVE_COLUMNS].map((key) => say(key))
  return [{ title: say('beda.pindah.judul'), columns, rows }]
}

/** A form moves the whole family only if all its members are among `gone`. */
async function findMoveCells(act: Act, gone: readonly StoredBeda[]): Promise<(row: StoredBeda) => Cell[]> {
  const { rows: members } = await sql<{ keluarga_id: string; individu_id: string }>`
    select keluarga_id, individu_id from anggota_keluarga
    where keluarga_id = any (${uuids(gone.flatMap((row) => row.keluarga_id ?? []))}) and sampai is null and segel = 0
      and ${inRegency(act.tx)}`.execute(act.tx)
  const families = Map.groupBy(members, (one) => one.keluarga_id)
  const ids = new Set(gone.map((row) => row.individu_id))
  const proposed = (await findWaitingUsul(act, false, ['recordPindahKeluar'])).map(({ isi }) => isi)
  const out = act.luar.includes('kementerian') ? 'recordPindahKeluar' : 'sendPindah'
  return (row) => {
    const { individu_id, menjadi } = row
    const family = (families.get(row.keluarga_id ?? '') ?? []).map((one) => one.individu_id)
    const isProposed = proposed.some((isi) =>
      (Reflect.get(isi, 'sekeluarga') ? family : [individu_id]).includes(Reflect.get(isi, 'individu_id')),
    )
    if (isProposed) return ['', say('beda.pindah.menunggu')]
    const sekeluarga = String(family.includes(individu_id) && family.every((id) => ids.has(id)))
    // the form of a village's register would start with the village itself
    const values = {
      individu_id,
      sekeluarga,
      ...(menjadi.tanggal_pindah && { mulai: menjadi.tanggal_pindah }),
    }
    return [
      link(act, row, 'moveIndividu', 'individu/moveIndividu', { ...values, kode_desa: '' }),
      link(act, row, out, `individu/${out}`, values),
    ]
  }
}

/** A head reads the list, and takes none of these acts. */
function link(
  { actor }: Act,
  row: StoredBeda,
  key: string,
  path: string,
  values: Record<string, string>,
): Cell {
  if (actor.peran !== 'verifikator') return ''
  const href = `/petugas/${path}?${new URLSearchParams(values)}`
  return { text: say(key), href, hiddenText: row.nama_lengkap ?? '' }
}
