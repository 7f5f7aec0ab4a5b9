import { once } from 'node:events'
import { createWriteStream } from 'node:fs'
import { csvLine } from '../../../src/platform/lib/formats/csv/csv-write.ts'
import { generatePopulation } from '../../../src/demo/simulasi/population/generate-populasi.ts'

const HEAD = [
  ...['no_kk', 'nik', 'nama_lengkap', 'tempat_lahir', 'tanggal_lahir', 'jenis_kelamin', 'nama_ibu_kandung'],
  ...['hubungan_keluarga', 'status_kawin', 'pendidikan', 'pekerjaan', 'alamat', 'kode_desa'],
  ...['pkh', 'pbi', 'desil'],
]

/** An existing register of Kabupaten Bogor as a program would export it: the head, then a piece of text for each family. */
export function* registerFile(keluarga: number, seed = 1, isLater = false): Generator<string> {
  let count = 0
  yield csvLine(HEAD)
  for (const { no_kk, anggota, desil: ranked } of generatePopulation({
    kode_kabkota: '3201',
    keluarga,
    seed,
  })) {
    const { desil } = ranked
    const people = anggota.map((one) => ({
      ...one,
      no_kk,
      ...(isLater && changeOf((count += 1), one.nama_lengkap)),
    }))
    const rows = people.map((one) => [
      ...[one.no_kk, one.nik, one.nama_lengkap, one.tempat_lahir, one.tanggal_lahir, one.jenis_kelamin],
      ...[one.nama_ibu_kandung, one.hubungan_keluarga, one.status_kawin, one.pendidikan, one.pekerjaan],
      ...[one.alamat, one.kode_desa, (desil ?? 9) < 3 ? 'ya' : '', (desil ?? 9) < 5 ? 'ya' : '', desil],
    ])
    yield rows.map((cells) => csvLine(cells.map((cell) => String(cell ?? '')))).join('')
  }
}

/** In the later file every fiftieth person has a slip in the name, another address, a card of their own, or another job. */
function changeOf(n: number, nama: string): object | undefined {
  if (n % 50 !== 0) return undefined
  const own = { no_kk: String(3201990000000000 + n), hubungan_keluarga: 1 }
  return [{ nama_lengkap: nama.slice(0, -1) }, { alamat: 'Jl. Baru RT 99' }, own, { pekerjaan: 88 }][
    (n / 50) % 4
  ]
}

/** Writes such a file; memory use does not grow with it. */
export async function writeRegister(path: string, keluarga: number, isLater = false): Promise<void> {
  const file = createWriteStream(path)
  for (const piece of registerFile(keluarga, 1, isLater)) if (!file.write(piece)) await once(file, 'drain')
  file.end()
  await once(file, 'finish')
}
