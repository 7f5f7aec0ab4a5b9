import assert from 'node:assert/strict'
import { openAmount, type Valued } from '../../../src/core/kepesertaan/hak/sealed-amount.ts'
import { createMitraApp, messageOf, searchOf } from '../aid/mitra.ts'
import { type Office, officersOf } from './office.ts'
import { type Program, PROGRAMS, REGENCIES, familiesOf, hasSealed, regencyOf, type Story } from './story.ts'

/** A row of a payment list. */
export interface Row {
  nama: string
  program: Program
  periode: string
  jumlah: number | null
  kode_kabkota: string
  isForBank: boolean
  acuan: string
  jumlah_tahap: number | null
}

/** A family as BNBA or the partner names it. */
export interface Named {
  nama: string
  bantuan: string[]
  desil?: string | null
}

/** What the installation says after a month, each part by a person's name. */
export interface Month {
  rows: Row[]
  arrears: Row[]
  ledger: (Omit<Row, 'isForBank' | 'acuan' | 'jumlah_tahap'> & { tempat_id: string })[]
  bnba: Named[]
  partner: Named[]
  notices: { nama: string; alasan: string; periode: string }[]
  reviews: { nama: string; program: Program; perkara_id: string; kode_kabkota: string }[]
}

/** Gives each row the name of its `individu_id`. */
type NamedQuery = <T>(text: string) => Promise<(T & { nama: string })[]>

export interface Partner {
  sender_id: string
  kunci: string
}

export async function readMonth(
  office: Office,
  partners: readonly Partner[],
  stories: readonly Story[],
): Promise<Month> {
  const sealedIn = new Set(stories.filter(hasSealed).flatMap(familiesOf).map(regencyOf))
  const names = new Map(stories.flatMap(({ records }) => [...records]))
  const query: NamedQuery = async <T>(text: string) =>
    (await office.query<T & { individu_id: string }>(text)).map((row) => ({
      ...row,
      nama: names.get(row.individu_id) ?? assert.fail('a stranger'),
    }))
  const download = async (forBank: string, forHead: string): Promise<Row[]> => {
    const rows: Row[] = []
    for (const kode of REGENCIES)
      for (const isi_daftar of sealedIn.has(kode) ? [forBank, forHead] : [forBank])
        for (const program of PROGRAMS) rows.push(...(await readList(office, kode, program, isi_daftar)))
    const known = new Set(names.values())
    assert.deepEqual(
      rows.filter(({ nama }) => !known.has(nama)),
      [],
      'a list names a stranger',
    )
    await office.work()
    return rows
  }
  return {
    rows: await download('semua', 'dilindungi'),
    arrears: await download('susulan', 'susulan_dilindungi'),
    ledger: await readLedger(office, query),
    bnba: await readBnba(office),
    partner: await readPartners(office, partners),
    notices: await query(`select individu_id, alasan, periode from kabar where alasan like 'nilai.%'`),
    reviews: await query(`select individu_id, program, perkara_id, kode_kabkota from kelayakan
       where terbuka and sumber_kelayakan = 'aturan' order by 1, 2`),
  }
}

/** Returns what gives the part of a month that names the people of one story. */
export function splitMonth(month: Month): (surname: string) => Month {
  const parts = Object.entries(month).map(
    ([name, all]: [string, Named[]]) =>
      [name, Map.groupBy(all, ({ nama }) => nama.split(' ').at(-1))] as const,
  )
  return (surname) => ({
    ...month,
    ...Object.fromEntries(parts.map(([name, own]) => [name, own.get(surname) ?? []])),
  })
}

async function readList(
  office: Office,
  kode_kabkota: string,
  program: Program,
  isi_daftar: string,
): Promise<Row[]> {
  const { head } = officersOf(kode_kabkota)
  const asked = { program, periode: office.periode, isi_daftar, bentuk: 'csv' }
  const { id } = await office.post(head, 'penerima/takePenerima', asked)
  const file = await office.get(head, `/petugas/penerima/${id}/daftar.csv`)
  return readCells(file).map((cell) => {
    const amount = (name: string): number | null => (cell(name) === '' ? null : Number(cell(name)))
    return {
      nama: cell('nama_lengkap'),
      program,
      periode: cell('periode'),
      jumlah: amount('jumlah'),
      jumlah_tahap: amount('jumlah_tahap'),
      acuan: cell('acuan'),
      kode_kabkota,
      isForBank: !isi_daftar.endsWith('dilindungi'),
    }
  })
}

/** Gives a row's cell by its column; '' if the file has no such column. */
export type Cells = (name: string) => string

/** The rows of a payment list, without the places that have ended. */
export function readCells(file: string): Cells[] {
  const [columns = [], ...lines] = file
    .trim()
    .split(/\r?\n/)
    .map((line) => line.slice(1, -1).split('","'))
  return lines
    .map(
      (cells): Cells =>
        (name) =>
          cells[columns.indexOf(name)] ?? '',
    )
    .filter((cell) => cell('perubahan') !== 'berakhir')
}

/** The places that run, by replaying every entry. */
async function readLedger(office: Office, query: NamedQuery): Promise<Month['ledger']> {
  type Entry = Valued &
    Pick<Row, 'nama' | 'program' | 'kode_kabkota'> & {
      tempat_id: string
      berjalan: boolean
      nilai_enc: Buffer | null
    }
  const entries = await query<Entry>('select * from hak order by periode, urutan')
  const newest = new Map(entries.map((one) => [`${one.kode_kabkota} ${one.program} ${one.tempat_id}`, one]))
  return [...newest.values()]
    .filter(({ berjalan, program }) => berjalan && PROGRAMS.includes(program))
    .map((one) => ({
      ...one,
      jumlah: one.nilai_enc && openAmount(office.regency.setara, one, one.nilai_enc),
    }))
}

async function readBnba(office: Office): Promise<Named[]> {
  const found: Named[] = []
  for (const kode of REGENCIES) {
    let after = ''
    do {
      const url = `/api/v1/bnba/nama?unit=keluarga&keperluan=diperiksa${after}`
      const page: { baris: Named[]; sesudah: string | null } = JSON.parse(
        await office.get(officersOf(kode).head, url),
      )
      found.push(...page.baris)
      after = page.sesudah === null ? '' : `&sesudah=${encodeURIComponent(page.sesudah)}`
    } while (after !== '')
  }
  return found
}

const PAGE_SIZE = 2000

interface Found {
  demographic_info: { name: { given_name: string } }
  additional_attributes?: { value: string }[]
}

async function readPartners(office: Office, partners: readonly Partner[]): Promise<Named[]> {
  // a server remembers a search's total for some minutes of real time
  const app = createMitraApp(office.regency)
  const found: Found[] = []
  for (const { sender_id, kunci } of partners)
    for (let page_number = 1; ; page_number += 1) {
      const everybody = searchOf({
        response_entity: 'Member',
        query_type: 'predicate',
        query: 'person.age >= 0',
        pagination: { page_size: PAGE_SIZE, page_number },
      })
      const answer = await app.inject({
        method: 'POST',
        url: '/registry/sync/search',
        headers: { authorization: `Bearer ${kunci}` },
        payload: messageOf('search', everybody, { sender_id }),
      })
      const page: Found[] =
        answer.json().message?.search_response?.[0]?.data?.reg_records ?? assert.fail(answer.body)
      found.push(...page)
      if (page.length < PAGE_SIZE) break
    }
  await app.close()
  return found.map(({ demographic_info, additional_attributes = [] }) => ({
    nama: demographic_info.name.given_name,
    bantuan: additional_attributes.map(({ value }) => value),
  }))
}
