import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { createSubjectKeys, openedSubjectKey } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { readRows, type TableKind } from '../../core/table/read-table.ts'
import { accountSection, handAccount, FILE_ACCOUNT } from '../../core/perkara/tell-table.ts'
import { drawFamilies } from './draw.ts'
import type { Survei } from './published-store.ts'
import { Nomor, openUpload, readCount, requireSound, Upload, type Wrong } from './read-upload.ts'
import {
  type Address,
  auditSurvei,
  cacahIdOf,
  cellOf,
  listBlok,
  lockOpenSurvei,
  openAddresses,
  PENELITI,
  seedOf,
} from './survei-store.ts'
import type { Reading } from '../../core/table/table-reading.ts'
import { say } from '../../platform/lib/language.ts'
import type { RowPlace } from '../../core/table/table-gather.ts'

const FILE = 'berkas_cacah'
const MOST_LETTERS = 200
const Text = Type.String({ minLength: 1, maxLength: MOST_LETTERS, pattern: '\\S' })
const hands = Type.Object({
  keluarga_dicatat: Type.Integer(),
  sudah_tercatat: Type.Integer(),
  ...FILE_ACCOUNT,
})

type Column = 'blok' | 'nomor' | 'nama_kepala' | 'alamat'

const TABLE: TableKind<Column> = {
  field: FILE,
  columns: ['blok', 'nomor', 'nama_kepala', 'alamat'],
  headings: {
    nomor: 'nomorurut nourut',
    nama_kepala: 'namakepalakeluarga kepalakeluarga namakk',
    alamat: 'alamatataucirirumah',
  },
  missing: 'galat.kolom_cacah',
}

/** `placeOf`: where a field of it stands in what was sent. */
interface Listed extends Address {
  blok: number
  nomor: number
  placeOf(field: 'blok' | 'nomor'): string
}

/**
 * Adds families to the listing of one area. Rows that are known change nothing, so a phone may send them again; a number
 * that another family has is refused. Problems: masukan.tidak_sah, survei.sudah_terbit.
 */
export const addCacah = defineOfficeAct('survei', 'addCacah', {
  correction: { final: 'catatan' },
  oleh: PENELITI,
  isFromRow: true,
  fields: {
    survei_id: Uuid,
    blok: Nomor,
    cacah: Type.Array(Type.Object({ nama_kepala: Text, nomor: Nomor, alamat: Text }), { minItems: 1 }),
  },
  hands,
  async run(act, { survei_id, blok, cacah }) {
    const rows = cacah.map(({ nomor, nama_kepala, alamat }, at): Listed => {
      const placeOf = (field: string) => (field === 'blok' ? field : `cacah.${at}.${field}`)
      return { blok, nomor, nama_kepala, alamat, placeOf }
    })
    return storeListing(act, await lockOpenSurvei(act, survei_id), 'cacah', rows)
  },
})

/** The same for a table with any areas. With one fault nothing is stored. */
export const uploadCacah = defineOfficeAct('survei', 'uploadCacah', {
  correction: { final: 'catatan' },
  oleh: PENELITI,
  isFromRow: true,
  fields: { survei_id: Uuid, [FILE]: Upload },
  hands,
  table: { field: FILE, open: (act, input) => openUpload(act, input[FILE], TABLE, input) },
  async preview(act, input, sheet) {
    const survei = await lockOpenSurvei(act, input.survei_id)
    const { rows, account } = await readListing(await openUpload(act, input[FILE], TABLE, input))
    const fresh = await findFresh(act, survei, FILE, rows)
    sheet?.set(sheet.places, () => ({ kind: 'keluar', text: say('hasil_baris.kosong') }))
    sheet?.set(rows, () => ({ kind: 'sama' }))
    sheet?.set(fresh, () => ({ kind: 'baru' }))
    return [accountSection(account)]
  },
  async run(act, input) {
    const survei = await lockOpenSurvei(act, input.survei_id)
    const { rows, account } = await readListing(await openUpload(act, input[FILE], TABLE, input))
    return { ...(await storeListing(act, survei, FILE, rows)), ...handAccount(account) }
  },
})

/**
 * Draws the families of one area, or of all that have a listing, and closes these listings. An area where nobody lives
 * is closed by naming it with `blok_kosong`. Problems: masukan.tidak_sah, survei.tanpa_cacah, survei.sudah_terbit.
 */
export const drawKeluarga = defineOfficeAct('survei', 'drawKeluarga', {
  correction: { final: 'undian' },
  oleh: PENELITI,
  isFromRow: true,
  fields: { survei_id: Uuid, blok: Type.Optional(Nomor), blok_kosong: Type.Optional(Type.Boolean()) },
  async run(act, { survei_id, blok, blok_kosong = false }) {
    const survei = await lockOpenSurvei(act, survei_id)
    const { kode_kabkota } = survei
    const named = (await listBlok(act, survei)).filter((area) => (blok ?? area.blok) === area.blok)
    const wrong = (fields: Record<string, string>) => new Problem('masukan.tidak_sah', {}, undefined, fields)
    if (blok !== undefined && named.length === 0) throw wrong({ blok: 'galat.blok' })
    if (blok_kosong && (blok === undefined || named[0]?.tercacah))
      throw wrong({ blok_kosong: 'galat.blok_kosong' })
    const ready = named.filter(({ tercacah }) => tercacah > 0 || blok_kosong)
    if (ready.length === 0) throw new Problem('survei.tanpa_cacah')
    const { rows } = await sql<{ blok: number; nomor: number }>`
      select blok, nomor from survei_cacah
      where survei_id = ${survei_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    const listingOf = Map.groupBy(rows, (row) => row.blok)
    const open = ready.filter(({ terpilih }) => terpilih === null)
    const draws = open.map((area) => {
      const listed = (listingOf.get(area.blok) ?? []).map(({ nomor }) => nomor)
      const terpilih = drawFamilies(listed, area.blok, seedOf(act, survei_id))
      return { survei_id, blok: area.blok, tercacah: listed.length, terpilih, kode_kabkota }
    })
    if ((await insertRows(act.tx, 'survei_undian', draws)) > 0)
      await auditSurvei(act, 'drawKeluarga', survei, { blok: open.map((area) => area.blok) })
  },
})

async function readListing(reading: Reading<Column>) {
  // the file that we hand out has a prepared row for each area
  const isUnused = (row: Record<'nomor' | keyof Address, string>) =>
    row.nomor + row.nama_kepala + row.alamat === ''
  const { rows: table, account } = await readRows(reading, TABLE, {
    kinds: { blok: 'number', nomor: 'number' },
    check(row, fault) {
      if (isUnused(row)) return
      for (const column of ['blok', 'nomor'] as const)
        if (readCount(row[column]) === null) fault(column, 'galat.bulat')
      for (const column of ['nama_kepala', 'alamat'] as const)
        if (row[column] === '') fault(column, 'galat.required')
        else if (row[column].length > MOST_LETTERS) fault(column, 'galat.maxLength')
    },
  })
  const rows = table
    .filter((row) => !isUnused(row))
    .map(({ at, baris, lembar, blok, nomor, nama_kepala, alamat }): Listed & RowPlace => ({
      baris,
      lembar,
      blok: readCount(blok) ?? 0,
      nomor: readCount(nomor) ?? 0,
      nama_kepala,
      alamat,
      placeOf: (field) => `${at}.${field}`,
    }))
  return { rows, account }
}

/** The families that are not listed yet. Problem masukan.tidak_sah. */
async function findFresh<L extends Listed>(
  act: Act,
  survei: Survei,
  field: string,
  sent: readonly L[],
): Promise<(L & { cacah_id: string })[]> {
  const areas = new Map((await listBlok(act, survei)).map((area) => [area.blok, area]))
  const rows = sent.map((row) => ({ ...row, cacah_id: cacahIdOf(survei, row.blok, row.nomor) }))
  const ids = rows.map((row) => row.cacah_id)
  const known = new Map(await openAddresses(act, survei, ids))
  const stored = await findStored(act, survei, ids)
  const faults: Wrong[] = []
  const fresh: typeof rows = []
  for (const row of rows) {
    const before = known.get(row.cacah_id)
    const area = areas.get(row.blok)
    if (!area) faults.push([row.placeOf('blok'), 'galat.blok'])
    else if (before && (before.nama_kepala !== row.nama_kepala || before.alamat !== row.alamat))
      faults.push([row.placeOf('nomor'), 'galat.nomor_terpakai'])
    else if (before || stored.has(row.cacah_id)) continue
    else if (area.terpilih) faults.push([row.placeOf('blok'), 'galat.cacah_tutup'])
    else fresh.push(row)
    if (!before) known.set(row.cacah_id, row)
  }
  requireSound(field, rows, faults)
  return fresh
}

async function storeListing(act: Act, survei: Survei, field: string, sent: readonly Listed[]) {
  const { survei_id, kode_kabkota } = survei
  const fresh = await findFresh(act, survei, field, sent)
  await createSubjectKeys(
    act,
    fresh.map(({ cacah_id }) => ({ subject_id: cacah_id, kode_kabkota })),
  )
  const sealed = fresh.map(({ cacah_id, blok, nomor, nama_kepala, alamat }) => {
    const text = JSON.stringify({ nama_kepala, alamat })
    const isi_enc = act.keystore.encryptField(
      openedSubjectKey(act, cacah_id),
      cellOf('survei_cacah', cacah_id),
      text,
    )
    return { cacah_id, survei_id, blok, nomor, isi_enc, kode_kabkota }
  })
  if ((await insertRows(act.tx, 'survei_cacah', sealed)) > 0)
    await auditSurvei(act, 'addCacah', survei, { jumlah: fresh.length })
  return { keluarga_dicatat: fresh.length, sudah_tercatat: sent.length - fresh.length }
}

/** Those that are listed already, also if their key was destroyed since. */
async function findStored(
  { tx }: Act,
  { kode_kabkota }: Survei,
  ids: readonly string[],
): Promise<Set<string>> {
  const { rows } = await sql<{ cacah_id: string }>`
    select cacah_id from survei_cacah where cacah_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(
    tx,
  )
  return new Set(rows.map((row) => row.cacah_id))
}
