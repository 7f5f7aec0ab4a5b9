import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { OFFICERS } from '../../src/demo/simulasi/month/officers.ts'
import { DESA, lookUp, type Site } from './site.ts'

export interface Person {
  nik: string
  nama_lengkap: string
  tanggal_lahir: string
}

const GIVEN =
  'Sariyem Painem Euis Imas Wagini Ningsih Tumini Kokom Yayah Lastri Darsih Juju Murni Oneng Rukmi Halimah'.split(
    ' ',
  )
const FAMILY =
  'Lestari Handayani Kurnia Maryati Susanti Wahyuni Rohaeti Fatimah Utami Zubaedah Anggraeni Permata Wigati Nurhasanah'.split(
    ' ',
  )
/** Those after them are left for other files. */
export const IMPORTED = 176

/** The nth of some women in one village, each with her own name and birthday. */
export function createPerson(n: number): Person {
  const [year, month, day] = [1950 + (n % 47), 1 + (n % 9), 10 + (n % 17)]
  return {
    nik: `${DESA.slice(0, 6)}${day + 40}0${month}${year % 100}${7000 + n}`,
    nama_lengkap: `${GIVEN[n % GIVEN.length]} ${FAMILY[Math.floor(n / GIVEN.length)]}`,
    tanggal_lahir: `${year}-0${month}-${day}`,
  }
}

/** A CSV file of these people, who each live alone. */
function formatPeople(first: number, count: number): string {
  const rows = Array.from({ length: count }, (_, at) => {
    const { nik, nama_lengkap, tanggal_lahir } = createPerson(first + at)
    return `${nik},320101010120${nik.slice(-4)},${nama_lengkap},${tanggal_lahir},P,Sukaesih,KEPALA KELUARGA,Kampung Sawah ${at + 1},${DESA}\n`
  })
  return `nik,no_kk,nama_lengkap,tanggal_lahir,jenis_kelamin,nama_ibu_kandung,hubungan_keluarga,alamat,kode_desa\n${rows.join('')}`
}

/** The same with a column `keterangan`, and one person for each of its cells. */
function formatRemarked(first: number, remarks: readonly string[]): string {
  return addColumn(formatPeople(first, remarks.length), ['keterangan', ...remarks])
}

/** `cells`: the heading, then one for each row. */
function addColumn(file: string, cells: readonly string[]): string {
  const lines = file.trimEnd().split('\n')
  return lines.map((line, at) => `${line},"${cells[at]}"\n`).join('')
}

/** Returns the file's path. `people`: how many, or their remarks. */
export function writePeople({ home }: Site, first: number, people: number | readonly string[]): string {
  const path = join(home, `orang-${first}.csv`)
  writeFileSync(
    path,
    typeof people === 'number' ? formatPeople(first, people) : formatRemarked(first, people),
  )
  return path
}

export async function importPeople(site: Site): Promise<void> {
  const flags = ['--petugas', OFFICERS.admin.nama, '--asal', 'DTKS', '--tanggal', site.hari, '--simpan']
  const { code, stdout, stderr } = await site.runCommand([
    'impor',
    'register',
    writePeople(site, 0, IMPORTED),
    ...flags,
  ])
  assert.equal(code, 0, stdout + stderr)
}

/** The imported people from the nth on, so that no two cases share a person. */
export async function* listPeople(
  site: Site,
  first: number,
): AsyncGenerator<Person & { individu_id: string }, never> {
  for (let n = first; ; n++) {
    const person = createPerson(n)
    const query = 'select individu_id from individu where kode_desa = $1 and tanggal_lahir = $2'
    const [individu_id] = await lookUp(site, query, DESA, person.tanggal_lahir)
    yield { ...person, individu_id: individu_id ?? assert.fail(`person ${n} is missing: raise IMPORTED`) }
  }
}

export async function getPerson(site: Site, n: number): Promise<Person & { individu_id: string }> {
  return (await listPeople(site, n).next()).value
}
