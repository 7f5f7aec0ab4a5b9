import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { isSixteenDigits, isWellFormed } from '../../platform/lib/fields/nik.ts'
import { say } from '../../platform/lib/language.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { looseKey, readOptionalCell, saysNone } from '../../core/penduduk/cells/cell.ts'
import { jenisKelaminReader } from '../../core/penduduk/cells/code-tables.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { KodeDesa, TableField, Uuid } from '../../core/perkara/fields.ts'
import {
  accountSection,
  FILE_ACCOUNT,
  handAccount,
  handWrong,
  WRONG_ROWS,
  wrongSections,
} from '../../core/perkara/tell-table.ts'
import { markWrong } from '../../core/perkara/unggahan/mark-rows.ts'
import {
  openSentTable,
  type ReadRow,
  readRows,
  type ReadTable,
  type TableKind,
  type TableRow,
  wrongField,
} from '../../core/table/read-table.ts'
import { type Answered, openReading } from '../../core/table/table-act.ts'
import type { Reading } from '../../core/table/table-reading.ts'
import { LIST_REFUSALS } from '../../core/table/vocabulary/list-refusals.ts'
import { scopeOf } from '../../core/wilayah/scope.ts'
import { villageFinder } from '../../core/wilayah/village-by-name.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { type ListedPerson, listEvacuees } from './add-people.ts'
import { DAMAGE, type Damage, URGENT_NEEDS, type UrgentNeed } from './emergency.ts'
import {
  type Evacuee,
  type EventFamily,
  GUESSED_YEARS_APART,
  readEmergencies,
  readEventFamilies,
} from './event-families.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'

/** A large shelter. Each person becomes a proposal in one transaction. */
const MOST_ROWS = 2_000

const HEAD = /^(kk|krt|kepala( keluarga)?)$/i
/** In a remark or a column of needs, unless it is denied. */
const NEED_WORDS: Readonly<Record<UrgentNeed, RegExp>> = {
  obat: /(?<!(tidak|tdk|tanpa) (perlu |butuh |minum )?)\bobat/i,
  hamil: /(?<!(tidak|tdk) )\b(hamil|bumil)/i,
  bayi: /(^|; )bayi\b/i,
}

const OTHERS = [
  'no_kk',
  'keluarga',
  'hubungan',
  'jenis_kelamin',
  'umur',
  'tanggal_lahir',
  'nama_desa',
  'tempat_sekarang',
  'kerusakan',
  ...URGENT_NEEDS,
  'kebutuhan',
  'keterangan',
] as const
type Column = 'nama' | 'nik' | (typeof OTHERS)[number]
type SheetRow = ReadRow<Column>

const TABLE: TableKind<Column> = {
  field: 'tabel_pengungsi',
  grants: true,
  refusals: LIST_REFUSALS,
  mistakenFor: ['pembayaran', 'pergi'],
  columns: ['nama', 'nik'],
  others: OTHERS,
  instead: { nik: ['nama'] },
  heads: { column: 'keluarga', own: 'nama' },
  many: ['kebutuhan', 'keterangan'],
  leastNamed: 1,
  headings: {
    nama: 'namalengkap namapengungsi namakorban namawarga',
    keluarga: 'nokeluarga kepalakeluarga namakepalakeluarga namakk',
    hubungan: 'hubungankeluarga shdk statuskeluarga statusdalamkeluarga',
    jenis_kelamin: 'jk lp',
    umur: 'usia',
    tanggal_lahir: 'tgllahir',
    nama_desa: 'desa desaasal kelurahan desakelurahan desakel keldesa asaldesa',
    tempat_sekarang: 'posko pengungsian lokasipengungsian tempatpengungsian tenda',
    kerusakan: 'kerusakanrumah kondisirumah tingkatkerusakan',
    obat: 'perluobat butuhobat',
    hamil: 'ibuhamil bumil',
    kebutuhan: 'kelompokrentan rentan kebutuhankhusus kebutuhanmendesak kondisikhusus',
    keterangan: 'ket catatan',
  },
  dates: ['tanggal_lahir'],
  missing: 'galat.kolom_pengungsi',
}

interface Sent extends Answered {
  kejadian_id: string
  kode_desa: string
  tempat_sekarang?: string
  kk_sekali?: boolean
  tabel_pengungsi: string
}

/**
 * Lists a shelter's table: `nama`, and optionally what `addPeople` takes. Rows with the same `no_kk` or `keluarga` are a family.
 * Somebody who is on the list already, and of whom the row says nothing new, is skipped. Problems: kejadian.tutup, masukan.tidak_sah.
 */
export const uploadPeople = defineOfficeAct('pendataan', 'uploadPeople', {
  isFromRow: true,
  correction: { by: 'usulan/withdrawUsulan' },
  oleh: ['petugas_lapangan', 'operator_desa', 'verifikator', 'pusdatin'],
  fields: {
    kejadian_id: Uuid,
    kode_desa: KodeDesa,
    tempat_sekarang: Type.Optional(Type.String({ maxLength: 200 })),
    ditemui_langsung: Type.Optional(Type.Boolean()),
    kk_sekali: Type.Optional(Type.Boolean()),
    tabel_pengungsi: TableField,
  },
  hands: Type.Object({
    dicatat: Type.Integer(),
    sudah_terdata: Type.Integer(),
    ...WRONG_ROWS,
    ...FILE_ACCOUNT,
  }),
  table: { field: 'tabel_pengungsi', open: openPeople },
  async preview(act, input, sheet) {
    const { rows, wrong, account, families, repeated } = await readPeople(act, input)
    if (sheet) {
      const sizes = new Map(families.flatMap((own) => own.map(({ n }) => [n, own] as const)))
      sheet.set(
        rows.map((row, n) => ({ ...row, n })),
        ({ n }) => {
          const nama = sizes.get(n)?.[0]?.nama_lengkap ?? ''
          return repeated.has(n)
            ? { kind: 'sama' }
            : { kind: 'ikut', text: say('hasil_baris.keluarga_dari', { nama }) }
        },
      )
      markWrong(sheet, wrong)
    }
    const alone = families.filter((own) => own.length === 1).length
    const told = say('uploadPeople.keluarga', { keluarga: families.length, orang: rows.length, alone })
    return [{ title: told, rows: [], lead: 'matter' }, ...wrongSections(wrong), accountSection(account)]
  },
  async run(act, input) {
    const { peristiwa_id, kejadian_id, ditemui_langsung: isMet } = input
    const { wrong, account, families, repeated } = await readPeople(act, input)
    const fresh = families.filter((own) => own.some(({ n }) => !repeated.has(n)))
    const listed =
      fresh.length > 0 ? await listEvacuees(act, { peristiwa_id, kejadian_id, isMet }, fresh) : []
    const sudah_terdata = families.flat().length - listed.length
    return { dicatat: listed.length, sudah_terdata, ...handWrong(wrong), ...handAccount(account) }
  },
})

async function openPeople(act: Act, sent: Answered & { tabel_pengungsi: string }): Promise<Reading<Column>> {
  return openReading(act, await openSentTable(act, 'tabel_pengungsi', sent.tabel_pengungsi), TABLE, sent)
}

async function readPeople(
  act: Act,
  sent: Sent,
): Promise<ReadTable<Column> & { families: ListedPerson[][]; repeated: Set<number> }> {
  const findDesa = villageFinder(loadWilayah(), sent.kode_desa.slice(0, 4))
  const desaOf = ({ nama_desa: desa }: TableRow<Column>): string =>
    desa ? findDesa({ desa, kecamatan: '', kabkota: '' }) : sent.kode_desa
  const isOwn = scopeOf(act.actor)
  const table = await readRows(await openPeople(act, sent), TABLE, {
    // the card only groups rows here, which a temporary one does as well
    kinds: { nik: 'identity', no_kk: 'code', tanggal_lahir: 'birth' },
    skips: 'onRequest',
    check(row, fault) {
      if (!/^(?=.*\p{L}).{2,200}$/u.test(row.nama) || /^(total|jumlah)$/i.test(row.nama))
        fault('nama', 'galat.required')
      if (!isOwn(desaOf(row)) || !desaOf(row)) fault('nama_desa', 'galat.desa_pengungsi')
    },
  })
  if (table.rows.length > MOST_ROWS)
    throw wrongField('tabel_pengungsi', { key: 'galat.pengungsi_banyak', tertulis: MOST_ROWS })
  const keys = listFamilyKeys(table.rows, sent.kk_sekali)
  const villages = table.rows.map(desaOf)
  // a member's empty cell stands for the one above
  for (const [n, row] of table.rows.entries())
    if (!row.nama_desa && keys[n] === keys[n - 1]) villages[n] = villages[n - 1] ?? ''
  const people = table.rows.map((row, n) => ({ ...readPerson(act, row), kode_desa: villages[n] ?? '', n }))
  const families = [...Map.groupBy(people, ({ n, kode_desa }) => `${kode_desa} ${keys[n]}`).values()].map(
    (own) => {
      const tempat = own.find((one) => one.tempat_sekarang)?.tempat_sekarang ?? sent.tempat_sekarang
      const kerusakan = own.find((one) => one.kerusakan)?.kerusakan
      return own.map((one) => ({ kerusakan, ...one, tempat_sekarang: one.tempat_sekarang ?? tempat }))
    },
  )
  return { ...table, families, repeated: await findRepeated(act, sent, families) }
}

/** A list that writes a family's head once leaves it empty for the members below. Of a card's number the sender says so. */
function listFamilyKeys(rows: readonly SheetRow[], isCardOnce = false): string[] {
  const heads = new Map<string, number>()
  const own = rows.map(({ no_kk, keluarga, nama, hubungan }, n) => {
    if (isSixteenDigits(no_kk)) return no_kk
    if (keluarga === '' && HEAD.test(hubungan)) return `baris ${n}`
    const key = looseKey(readOptionalCell(keluarga))
    // two heads may have one name
    if (key === looseKey(nama)) heads.set(key, (heads.get(key) ?? 0) + 1)
    return key && `${key} ${heads.get(key) ?? 1}`
  })
  const filled = own.filter(Boolean)
  const isWrittenOnce =
    isCardOnce || (new Set(filled).size === filled.length && rows.every(({ no_kk }) => no_kk === ''))
  let last = ''
  return own.map((key, n) => {
    last = key || last
    return key || ((isWrittenOnce || rows[n]?.hubungan) && last) || `baris ${n}`
  })
}

/** No cell but the name keeps anybody off the list: one that is not understood is kept as a remark. */
function readPerson({ now }: Act, row: SheetRow): Omit<ListedPerson, 'n' | 'kode_desa'> {
  const [, count, unit = ''] = /^(\d{1,3})(?:[.,]\d+)? ?(\p{L}*)$/u.exec(row.umur) ?? []
  const isYears = /^(th|thn|tahun|)$/i.test(unit) && Number(count) <= 110
  const umur =
    count && (isYears ? Number(count) : /^(bl|bln|bulan)$/i.test(unit) ? Math.floor(Number(count) / 12) : '')
  const sex = jenisKelaminReader()(row.jenis_kelamin)
  const ticks = URGENT_NEEDS.filter(
    (need) =>
      (readOptionalCell(row[need]) !== '' && !saysNone(row[need])) ||
      [row.kebutuhan, row.keterangan].some((cell) => NEED_WORDS[need].test(cell)),
  )
  const read = {
    nik: isWellFormed(row.nik) ? row.nik : undefined,
    umur: typeof umur === 'number' ? umur : undefined,
    jenis_kelamin: sex === 1 ? ('L' as const) : sex === 2 ? ('P' as const) : undefined,
    tanggal_lahir:
      /^\d{4}-\d\d-\d\d$/.test(row.tanggal_lahir) && row.tanggal_lahir <= dateOf(now)
        ? row.tanggal_lahir
        : undefined,
    kerusakan: readDamage(row.kerusakan),
  }
  const unread = (['nik', 'umur', 'jenis_kelamin', 'tanggal_lahir', 'kerusakan'] as const)
    .filter((name) => read[name] === undefined && readOptionalCell(row[name]) !== '')
    .map((name) => `${name}: ${row[name]}`)
  return {
    ...Object.fromEntries(Object.entries(read).filter(([, value]) => value !== undefined)),
    nama_lengkap: row.nama,
    tempat_sekarang: row.tempat_sekarang.slice(0, 200) || undefined,
    ...(ticks.length > 0 && { kebutuhan_mendesak: ticks }),
    keterangan: [row.kebutuhan, row.keterangan, ...unread].filter(Boolean).join('; ').slice(0, 2_000),
  }
}

function readDamage(cell: string): Damage | undefined {
  const key = looseKey(cell)
  if (/^(tidakrusak|baik|aman)$/.test(key)) return 'utuh'
  if (/^(hanyut|roboh|ambruk|hancur|rusaktotal)$/.test(key)) return 'berat'
  return DAMAGE.find((one) => [one, `rusak${one}`, `r${one[0]}`].includes(key))
}

/**
 * The rows that repeat somebody on the list, in a family with the same people. A sealed person's row is never one of them:
 * the answer must not tell that she is listed.
 */
async function findRepeated(act: Act, sent: Sent, families: readonly ListedPerson[][]): Promise<Set<number>> {
  const listed = (await readEventFamilies(act, sent.kejadian_id, sent.kode_desa.slice(0, 4))).filter(
    ({ members }) => !members[0].isSealed,
  )
  const emergencies = await readEmergencies(
    act,
    listed.flatMap(({ members }) => members),
  )
  const byName = Map.groupBy(
    listed.flatMap((family) => family.members.map((person) => ({ family, person }))),
    ({ person }) => normalizeNama(person.fakta.nama_lengkap).norm,
  )
  const isSame = (one: ListedPerson, { fakta, individu_id }: Evacuee): boolean => {
    const { tempat, mendesak = [] } = emergencies.get(individu_id) ?? {}
    const isPerson = one.nik
      ? one.nik === fakta.nik
      : one.kode_desa === fakta.kode_desa && mayBeOne(act, one, fakta)
    return (
      isPerson &&
      (one.tempat_sekarang || undefined) === tempat &&
      (one.kebutuhan_mendesak ?? []).every((need) => mendesak.includes(need))
    )
  }
  const taken = new Set<EventFamily>()
  return new Set(
    families.flatMap((own) => {
      const homesOf = (one: ListedPerson): EventFamily[] =>
        (byName.get(normalizeNama(one.nama_lengkap).norm) ?? []).flatMap(({ family, person }) =>
          isSame(one, person) && !taken.has(family) ? family : [],
        )
      const home = own[0] && homesOf(own[0]).find((found) => own.every((one) => homesOf(one).includes(found)))
      if (home) taken.add(home)
      return home ? own.map(({ n }) => n) : []
    }),
  )
}

/** Namesakes differ in age or sex. */
function mayBeOne({ now }: Act, one: ListedPerson, { tanggal_lahir, jenis_kelamin }: IndividuFakta): boolean {
  const yearOf = (date: string | null | undefined): number => Number.parseInt(date ?? '', 10)
  const born = one.tanggal_lahir ? yearOf(one.tanggal_lahir) : yearOf(dateOf(now)) - (one.umur ?? Number.NaN)
  const isOtherSex = one.jenis_kelamin && jenis_kelamin && one.jenis_kelamin !== jenis_kelamin
  return !(isOtherSex || Math.abs(born - yearOf(tanggal_lahir)) > GUESSED_YEARS_APART)
}
