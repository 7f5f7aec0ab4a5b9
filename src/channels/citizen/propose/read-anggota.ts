import { hubunganReader } from '../../../core/penduduk/code-tables.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga.ts'
import type { Anggota } from '../../../intake/usulan/enter-individu.ts'
import { lahirOf } from '../form/read-fields.ts'

const MOST = 15
const readHubungan = hubunganReader('siak')
const RELATIONS: readonly number[] = Object.values(HUBUNGAN)

/**
 * The members of a family as somebody writes them down, one on each line: "Siti, 8 tahun, anak". A line without an age
 * and without a relation is a story and no person: the officer reads it at the visit. `today` is YYYY-MM-DD.
 */
export function readAnggota(text: string, today: string): Anggota[] {
  return text
    .split('\n')
    .flatMap((line) => readLine(line.split(/[,;]/), today))
    .slice(0, MOST)
}

function readLine([nama = '', ...more]: readonly string[], today: string): Anggota[] {
  const umur = /(?<!\d)\d{1,2}(?!\d)/.exec(more.join(' '))?.[0]
  const words = more.map((part) => part.trim()).filter((part) => !/\d/.test(part))
  const hubungan = words.map(readHubungan).find((kode) => RELATIONS.includes(kode))
  const isNamed = normalizeNama(nama).norm !== '' && !/\d/.test(nama)
  if (!isNamed || (umur === undefined && hubungan === undefined)) return []
  const lahir = lahirOf(umur === undefined ? {} : { umur }, today)
  return [{ nama_lengkap: nama.trim().slice(0, 100), ...lahir, hubungan_keluarga: hubungan ?? null }]
}
