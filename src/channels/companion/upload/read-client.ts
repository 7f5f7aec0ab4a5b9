import { isSixteenDigits, isWellFormed } from '../../../platform/lib/fields/nik.ts'
import { readTypedPhone } from '../../../platform/lib/fields/phone-number.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { type Birth, readBirth } from '../../../platform/lib/text/typed-birth.ts'
import type { TextKey } from '../../../platform/lib/words/words.ts'
import { type Cover, readProtection } from '../../../core/form/protection-question.ts'
import { MAX_NAMA, squeeze } from '../../../core/form/read-fields.ts'
import { findSensitive } from '../../../core/form/sensitive-text.ts'
import { readAnggotaLines } from '../../../core/penduduk/anggota/read-anggota.ts'
import { looseKey, readOptionalCell, saysNone } from '../../../core/penduduk/cells/cell.ts'
import { jenisKelaminReader } from '../../../core/penduduk/cells/code-tables.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import type { StatedClient } from '../../../fieldwork/pendamping/describe-client.ts'
import {
  areWitnesses,
  type ConsentChoice,
  type Pendamping,
} from '../../../fieldwork/pendamping/pendamping.ts'
import type { ClientColumn } from './client-table.ts'
import type { ClientRow } from './read-families.ts'

type Cause = TextKey extends infer K
  ? K extends `dampingan.unggah.sebab.${infer Rest}`
    ? Rest
    : never
  : never

/** Why a family is not sent, and the cell to look at. */
export class UnsentFamily extends Error {
  readonly sebab: Cause
  readonly column: ClientColumn | undefined
  readonly tertulis: string

  constructor(sebab: Cause, column?: ClientColumn, tertulis = '') {
    super(sebab)
    this.sebab = sebab
    this.column = column
    this.tertulis = tertulis
  }
}

/** What the sender has said about the whole file. */
export interface FileTerms {
  choice: ConsentChoice
  /** All have signed one list. Otherwise each family has two witnesses. */
  isSigned: boolean
  today: string
  pendamping: Pendamping
  /** The village of a family's cells; '' when there is none among the organisation's. */
  findDesa(this: void, cell: (column: ClientColumn) => string): string
}

export interface FileClient {
  stated: StatedClient
  choice: ConsentChoice
  saksi: string[]
}

// whole answers without their spaces: "nanti saja" is no consent
const YES =
  /^(i?ya|y|yes|ok|true|1|v|sudah|(i?ya)?(saya)?(setuju|bersedia)(didampingi)?|(ya)?(dampingi(saya)?)?sampai(akhir|selesai))$/
const ONLY_SEND =
  /^(ya)?(hanya)?(kirim(kan)?(usulan(saya)?)?|mengusulkan|usulan)saja$|^hanya(kirim|mengusulkan|usulan)$/
const MAX_TEXT = 500

/** The family's client: who answered the form, or else its head, or else its first row, unless that is only a member. */
export function findClientRow(family: readonly ClientRow[]): ClientRow | undefined {
  const named = family.filter(({ cells }) => cells.nama_lengkap !== '')
  const answered = named.find(
    ({ cells }) => cells.nomor_induk === '' && (cells.nomor_kiriman || cells.setuju || cells.saksi_satu),
  )
  const head = named.find(({ hubungan }) => hubungan === HUBUNGAN.kepala_keluarga)
  return answered ?? head ?? named.find(({ cells }) => cells.nomor_induk === '')
}

/** Reads one family of a file. Throws `UnsentFamily`: a cell that is not understood is never dropped. */
export function readFileClient(family: readonly ClientRow[], terms: FileTerms): FileClient {
  const own = findClientRow(family)
  // what holds for the family may stand in any of its rows
  const cell = (column: ClientColumn): string =>
    [own, ...family].map((row) => readOptionalCell(row?.cells[column])).find(Boolean) ?? ''
  const consent = readConsent(family, cell, terms)
  const nama = squeeze(own?.cells.nama_lengkap)
  if (!own || !/^(?=.*\p{L}).{2,}$/u.test(nama) || nama.length > MAX_NAMA)
    throw new UnsentFamily('nama', 'nama_lengkap')
  const kode_desa = terms.findDesa(cell)
  const place = cell('kode_desa') || cell('nama_desa')
  if (kode_desa === '') throw new UnsentFamily(place ? 'desa' : 'desa_kosong', 'nama_desa', place)
  // a repeat group may list the client once more
  const same = family.filter(
    (row) =>
      row === own || (row.cells.nomor_induk !== '' && own.cells.nomor_induk === '' && isSameName(row, own)),
  )
  const mine = (column: ClientColumn): string =>
    same.map(({ cells }) => readOptionalCell(cells[column])).find(Boolean) ?? ''
  const anggota = listMembers(
    family.filter((row) => !same.includes(row)),
    cell('daftar_anggota'),
    terms.today,
  )
  const catatan = [...new Set(family.map(({ cells }) => cells.keterangan).filter(Boolean))].join('\n')
  if (findSensitive(`${catatan}\n${anggota}`).length > 0) throw new UnsentFamily('peka', 'keterangan')
  if (catatan.length > MAX_TEXT * 4 || cell('alamat').length > MAX_TEXT)
    throw new UnsentFamily('panjang', 'keterangan')
  const klien = { ...readPerson(mine, terms.today), ...readContact(cell), kode_desa }
  const isHead = same.some(({ hubungan }) => hubungan === HUBUNGAN.kepala_keluarga)
  const wish = readProtection({ tersegel: readCover(family), nama_pilihan: mine('nama_pilihan') })
  return { ...consent, stated: { klien, isHead, anggota, catatan, ...wish } }
}

function isSameName(a: ClientRow, b: ClientRow): boolean {
  return normalizeNama(a.cells.nama_lengkap).norm === normalizeNama(b.cells.nama_lengkap).norm
}

function readConsent(
  family: readonly ClientRow[],
  cell: (column: ClientColumn) => string,
  terms: FileTerms,
): Omit<FileClient, 'stated'> {
  const answers = family.map(({ cells }) => cells.setuju).filter(Boolean)
  const isRefused = answers.some(
    (text) => saysNone(text) || /^(tidak|tdk|belum|no|menolak)/.test(looseKey(text)),
  )
  if (isRefused || (answers.length === 0 && family.some(({ isAsked }) => isAsked)))
    throw new UnsentFamily('setuju', 'setuju')
  const isNarrow = (text: string): boolean => ONLY_SEND.test(looseKey(text))
  const unclear = answers.find(
    (text) => !isNarrow(text) && !YES.test(looseKey(text)) && !/^[✓✔√]$/.test(text),
  )
  if (unclear) throw new UnsentFamily('setuju_ragu', 'setuju', unclear)
  const saksi = terms.isSigned
    ? []
    : (['saksi_satu', 'saksi_dua'] as const).map((one) =>
        squeeze(cell(one)).slice(0, MAX_NAMA).toWellFormed(),
      )
  if (saksi.some(saysNone) || !(terms.isSigned || areWitnesses(saksi, terms.pendamping)))
    throw new UnsentFamily('saksi', 'saksi_satu')
  return { saksi, choice: answers.some(isNarrow) ? 'mengusulkan' : terms.choice }
}

/** Any member's wish covers the family. */
function readCover(family: readonly ClientRow[]): Cover | undefined {
  const said = family
    .map(({ cells }) => cells.tersegel)
    .filter((text) => text !== '' && !saysNone(text) && !/^(tidak|no|false)/.test(looseKey(text)))
  const unclear = said.find((text) => !YES.test(looseKey(text)) && !/rahasia|sendiri/.test(looseKey(text)))
  if (unclear) throw new UnsentFamily('rahasia_ragu', 'tersegel', unclear)
  if (said.length === 0) return undefined
  return said.every((text) => looseKey(text).includes('sendiri')) ? 'sendiri' : 'ya'
}

type Klien = StatedClient['klien']

function readPerson(
  cell: (column: ClientColumn) => string,
  today: string,
): Omit<Klien, 'kode_desa' | 'telepon' | 'alamat'> {
  const nik = saysNone(cell('nik')) ? '' : cell('nik')
  if (nik !== '' && !isWellFormed(nik)) throw new UnsentFamily('nik', 'nik')
  const birth = readBirthCells(cell('tanggal_lahir'), cell('umur'), today)
  const sex = cell('jenis_kelamin') === '' ? 0 : jenisKelaminReader()(cell('jenis_kelamin'))
  return {
    nama_lengkap: squeeze(cell('nama_lengkap')),
    nik: nik || null,
    tanggal_lahir: birth?.tanggal_lahir ?? null,
    presisi_tanggal: birth?.presisi_tanggal ?? 'perkiraan',
    jenis_kelamin: sex === 1 ? 'L' : sex === 2 ? 'P' : null,
    nama_ibu_kandung: squeeze(cell('nama_ibu_kandung')).slice(0, MAX_NAMA).toWellFormed() || null,
  }
}

function readContact(cell: (column: ClientColumn) => string): Pick<Klien, 'telepon' | 'alamat' | 'no_kk'> {
  const telepon = saysNone(cell('telepon')) ? '' : readTypedPhone(cell('telepon'))
  if (telepon === null) throw new UnsentFamily('telepon', 'telepon', cell('telepon'))
  return {
    telepon: telepon || null,
    alamat: cell('alamat') || null,
    no_kk: isSixteenDigits(cell('no_kk')) ? cell('no_kk') : null,
  }
}

function readBirthCells(tanggal: string, umur: string, today: string): Birth | null {
  const text = formatBirth(tanggal, umur)
  const birth = text === '' ? null : readBirth(text, today)
  if (text !== '' && (birth === null || typeof birth === 'string'))
    throw new UnsentFamily('lahir', tanggal ? 'tanggal_lahir' : 'umur', tanggal || umur)
  return typeof birth === 'string' ? null : birth
}

/** As somebody would type it. */
function formatBirth(tanggal: string, umur: string): string {
  if (tanggal !== '') return tanggal.replace(/^(\d{4})-(\d\d)-(\d\d)$/, '$3-$2-$1')
  return umur.replace(/^\d+$/, '$& tahun')
}

const RELATIONS: ReadonlyMap<number, string> = new Map(
  Object.entries(HUBUNGAN).map(([name, kode]) => [kode, name.replace('_', ' ')]),
)

/** The lines that the citizens' form takes. A member's NIK stays in its line, for the officer who sees the card. */
function listMembers(rows: readonly ClientRow[], typed: string, today: string): string {
  const lines = rows
    .filter(({ cells }) => cells.nama_lengkap !== '')
    .map(({ cells, hubungan }) => {
      const birth = formatBirth(readOptionalCell(cells.tanggal_lahir), readOptionalCell(cells.umur))
      const relation =
        RELATIONS.get(hubungan ?? 0) ?? (cells.hubungan_keluarga || (birth ? '' : 'famili lain'))
      return [squeeze(cells.nama_lengkap), birth, relation, cells.nik && `NIK ${cells.nik}`]
        .filter(Boolean)
        .join(', ')
    })
  const listed = readAnggotaLines(lines.join('\n'), today).find(({ jenis }) => jenis !== 'anggota')
  const text = [...lines, ...(/^\d*$/.test(typed) ? [] : typed.split(/[;\n]/))]
    .map((line) => line.trim())
    .filter(Boolean)
    .join('\n')
  const unclear = listed ?? readAnggotaLines(text, today).find(({ jenis }) => jenis === 'ragu')
  if (unclear) throw new UnsentFamily('anggota', undefined, unclear.typed)
  if (text.length > MAX_TEXT * 4) throw new UnsentFamily('panjang', 'daftar_anggota')
  return text
}
