import { fromIso, yearsBetween } from '../../../platform/lib/date.ts'
import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { addPeriode } from '../../../core/periode/periode.ts'
import { readTable } from '../../../core/table/read-table.ts'
import type { SyntheticKeluarga } from '../population/make-family.ts'
import { isAmong, type Stage } from './stage.ts'

/** Families in a block, and how many of a hundred blocks are drawn. */
const BLOCK = 25
const DRAWN = 70
/** Of a hundred drawn families. */
const REFUSING = 6
/** The survey's poor are those of the generator's hidden deciles up to this one, which the register does not know. */
const POOR = 3
const REVIEWED_AT_ONCE = 500

type Cell = string | number | null | undefined

/** Researchers announce that they will measure whom last month's food aid missed. */
export async function announceSurvey({ team, kode_kabkota, periode }: Stage): Promise<void> {
  await team.peneliti.act('survei', 'announceSurvei', periode, {
    kode_kabkota,
    program_survei: 'BPNT',
    bulan_survei: addPeriode(periode, -1),
    definisi_miskin: 'Pengeluaran di bawah Rp650.000 per orang sebulan.',
    pelaksana: 'Universitas Contoh',
  })
}

/** They draw blocks, list and interview the families, review the links, and publish. */
export async function runSurvey({ team, periode, families }: Stage): Promise<void> {
  const survei_id = uuidFrom('month', 'announceSurvei', periode)
  const take = (tindakan: string, input: object = {}, name = '', by = team.peneliti) =>
    by.act('survei', tindakan, `${survei_id} ${name}`, { survei_id, ...input })
  const read = async <C extends string>(nama: string, columns: readonly C[]) => {
    const file = await team.peneliti.download(`/petugas/survei/${survei_id}/berkas/${nama}`)
    const table = await readTable(file, { field: nama, columns, missing: 'galat.required', check() {} })
    return table.rows
  }
  const sorted = families.toSorted((a, b) => a.kode_desa.localeCompare(b.kode_desa))
  const blocks = Map.groupBy(sorted, (_, at) => `Blok ${Math.floor(at / BLOCK) + 1}`)
  const frame = [...blocks].map(([psu, own]) => ['semua', psu, own[0]?.kode_desa, own.length])
  if ((await read('kerangka.xlsx', ['psu'])).every(({ psu }) => psu === ''))
    await take('recordKerangka', { berkas_kerangka: fileOf('strata,psu,kode_desa,jumlah_keluarga', frame) })
  await take('drawBlok', { jumlah_blok: Math.ceil((blocks.size * DRAWN) / 100) })
  const drawn = (await read('kerangka.xlsx', ['psu', 'blok'])).filter(({ blok }) => blok !== '')
  const listed = new Map(drawn.map(({ blok, psu }) => [blok, blocks.get(psu) ?? []]))
  const listing = [...listed].flatMap(([blok, own]) =>
    own.map(({ kebenaran: [head] }, at) => [blok, at + 1, head?.nama_lengkap, `Rumah ke-${at + 1}`]),
  )
  await take('uploadCacah', { berkas_cacah: fileOf('blok,nomor,nama_kepala,alamat', listing) })
  await take('drawKeluarga')
  const visited = await read('wawancara.xlsx', ['blok', 'nomor'])
  const answers = visited.flatMap(({ blok, nomor }) =>
    interview(listed.get(blok)?.[Number(nomor) - 1], periode).map((row) => [blok, nomor, ...row]),
  )
  const head =
    'blok,nomor,hasil,miskin,setuju,nama,nik,tanggal_lahir,kelamin_kepala,umur_kepala,ada_disabilitas'
  await take('uploadWawancara', { berkas_wawancara: fileOf(head, answers) })
  // a judgement on a family that was found for certain changes nothing
  const links = visited.map(({ blok, nomor }) => ({
    blok: Number(blok),
    nomor: Number(nomor),
    tautan: 'ragu',
  }))
  for (let at = 0; at < links.length; at += REVIEWED_AT_ONCE)
    for (const [n, by] of [team.peneliti, team.university].entries())
      await take('reviewTautan', { telaah_tautan: links.slice(at, at + REVIEWED_AT_ONCE) }, `${at} ${n}`, by)
  await take('publishSurvei')
}

/** A row for the head and one more member, with what their own papers say. */
function interview(family: SyntheticKeluarga | undefined, periode: string): Cell[][] {
  if (!family || isAmong(REFUSING, 'survei', family.keluarga_id))
    return [['menolak', '', '', '', '', '', '', '', '']]
  const miskin = Number((family.kebenaran[0]?.desil ?? 10) <= POOR)
  const born = family.kebenaran[0]?.tanggal_lahir
  const ciri = [
    family.anggota[0]?.jenis_kelamin,
    born && yearsBetween(fromIso(born), fromIso(`${periode}-01`)),
    Number(family.anggota.some(({ disabilitas }) => disabilitas?.length)),
  ]
  return family.kebenaran
    .slice(0, 2)
    .map((one) => ['selesai', miskin, 1, one.nama_lengkap, one.nik, one.tanggal_lahir, ...ciri])
}

function fileOf(head: string, rows: readonly (readonly Cell[])[]): string {
  const lines = rows.map((row) => csvLine(row.map((cell) => String(cell ?? ''))))
  return Buffer.from(`${head}\n${lines.join('')}`).toString('base64')
}
