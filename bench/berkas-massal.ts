import { createReadStream } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parse } from 'csv-parse'
import { csvLine } from '../src/platform/lib/formats/csv/csv-write.ts'
import type { WilayahList } from '../src/core/wilayah/wilayah.ts'

const SAMPLE = join(import.meta.dirname, '../data/usulan/usulan-contoh.csv')
const KABKOTA = '3204'
const NIK = 0
const NO_KK = 1
const NAMA = 2
const KODE_DESA = 14

/** A generated file has the faults of its sample and all villages of a regency, so its sender is asked. */
export const AS_GENERATED = {
  said: { jawaban: { 'periksa.desa': 'lewati', 'periksa.nik': 'lewati', 'periksa.baris': 'tahan' } },
}

/**
 * Writes a file of `jumlah` proposals of one regency: the rows of the sample, with their faults, are repeated with
 * other numbers and last names, so that each copy means other people. `from`: how many rows are already in other files.
 */
export async function writeUsulanFile(
  path: string,
  jumlah: number,
  wilayah: WilayahList,
  from = 0,
): Promise<void> {
  const [header = [], ...sample]: string[][] = await createReadStream(SAMPLE)
    .pipe(parse({ bom: true }))
    .toArray()
  const desa = [...wilayah.values()].filter(({ kode, tingkat }) => tingkat === 4 && kode.startsWith(KABKOTA))
  const lines = [csvLine(header)]
  for (let n = from; n < from + jumlah; n += 1) {
    const round = Math.floor(n / sample.length)
    const cells = [...(sample[n % sample.length] ?? [])]
    cells[NIK] = renumber(cells[NIK] ?? '', round)
    cells[NO_KK] = renumber(cells[NO_KK] ?? '', round)
    if (cells[NAMA]) cells[NAMA] += ` ${lastName(round)}`
    if (wilayah.isDesa((cells[KODE_DESA] ?? '').replaceAll('.', '')))
      cells[KODE_DESA] = desa[n % desa.length]?.kode ?? ''
    lines.push(csvLine(cells))
  }
  await writeFile(path, lines.join(''))
}

/** Changes the region code for each round; the date of birth in the number stays. */
function renumber(number: string, round: number): string {
  if (!/^\d{16}$/.test(number)) return number
  return String((Number(number.slice(0, 6)) + round * 7) % 1_000_000).padStart(6, '0') + number.slice(6)
}

const SYLLABLES = ['ba', 'di', 'ku', 'la', 'mi', 'no', 'ra', 'si', 'ta', 'wu']

/** A last name for each of a thousand rounds: few people of one village share a whole name. */
function lastName(round: number): string {
  return [...String(round % 1_000).padStart(3, '0')].map((digit) => SYLLABLES[Number(digit)]).join('')
}
