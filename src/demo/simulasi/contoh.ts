import { createWriteStream } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import type { Resident } from './month/stage.ts'
import { dukcapilLine } from './dukcapil/registry-file.ts'
import { generatePopulation, type PopulationOptions } from './population/generate-populasi.ts'
import type { SyntheticKeluarga } from './population/make-family.ts'
import { createUsulanFile } from './proposals/proposal-file.ts'

/**
 * A demo regency: the families already in the register, the files that villages will send, and the data of the civil
 * registry.
 */
export interface Example {
  /** Families that came from an older list. */
  terdaftar: SyntheticKeluarga[]
  fileList: string[]
  /** What the villages and the ministry propose in the last days of a longer demo, and the villages in its second month. */
  kemudian: { desa: string; kementerian: string; kedua: string }
  dukcapilFile: string
  /** Poor people whom no village proposes: they propose themselves. */
  warga: Resident[]
  /** The same; they are new to the register. */
  newcomers: Resident[]
  /** Poor women who head a family, and whom neither the old list nor a village names. */
  passedOver: Resident[]
  /** The poorest of the other families that nobody lists or proposes. */
  clients: Resident[]
  /** The data in people's own papers, by NIK. */
  kebenaran: Map<string, Pick<Resident, 'nama_lengkap' | 'tanggal_lahir'>>
}

/** The demo is always the same regency and people, so that everybody sees the same. */
export const DEMO_REGISTER = { kode_kabkota: '3201', keluarga: 2000, seed: 7 } as const

/**
 * How many of the poor unlisted families the villages propose in the month. This is a number of families, not a
 * percentage.
 */
const PROPOSED_FAMILIES = 75
/** The same for the last days of a longer demo: by the villages, and by the ministry. And for its second month. */
const PROPOSED_LATER = { desa: 24, kementerian: 24, kedua: 45 } as const
/** How many more propose themselves. */
const CITIZEN = 12
/** And in a longer demo. */
const NEWCOMERS = 5
/** Every third proposed family is new to the register: a divisor, not a percentage. */
const NEW_EVERY = 3

/** Generates the demo regency and writes its files into `dir`. The same options give the same bytes. */
export async function createDemoRegister(
  options: PopulationOptions & { periode: string; today?: string | undefined },
  dir: string,
): Promise<Example> {
  const { kode_kabkota, seed, periode } = options
  const populasi = [...generatePopulation({ pada: `${periode}-01`, ...options })]
  const candidates = populasi.filter(isCandidate)
  const others = candidates.slice(0, -CITIZEN - NEWCOMERS)
  const passedOver =
    options.today === undefined ? [] : passOverWomen(populasi, candidates.slice(others.length))
  const proposed = others.filter((keluarga) => !passedOver.includes(keluarga))
  const diusulkan = proposed.splice(0, PROPOSED_FAMILIES)
  const [desa, kementerian, kedua] = Object.values(PROPOSED_LATER).map((n) => proposed.splice(0, n))
  const taken = new Set([...candidates.filter((keluarga) => !proposed.includes(keluarga)), ...passedOver])
  const clients = populasi
    .filter((one) => !taken.has(one) && one.anggota.every((row) => row.terdaftar_sejak === null))
    .toReversed()
    .toSorted((a, b) => (a.kebenaran[0]?.desil ?? 10) - (b.kebenaran[0]?.desil ?? 10))
  markDeadWrongly(diusulkan)
  const newcomers = candidates.slice(-CITIZEN - NEWCOMERS, -CITIZEN)
  const baru = new Set([...diusulkan.filter((_, at) => at % NEW_EVERY === 0), ...newcomers])
  await mkdir(dir, { recursive: true, mode: 0o700 })
  const write = async (name: string, families: readonly SyntheticKeluarga[] = [], galat = 0.12, own = {}) => {
    const path = join(dir, `${name}-${kode_kabkota}-${periode}.csv`)
    await writeFile(path, createUsulanFile(families, { seed, galat, ...own }), { mode: 0o600 })
    return path
  }
  const kemudian = {
    desa: await write('usulan-terbaru', desa),
    kementerian: await write('usulan-kementerian', kementerian, 0, { sumber: 'kemensos' }),
    kedua: await write('usulan-kedua', kedua, 0),
  }
  const dukcapilFile = join(dir, `dukcapil-${kode_kabkota}.jsonl`)
  const lines = populasi.flatMap((keluarga) => keluarga.dukcapil.map(dukcapilLine))
  await pipeline(Readable.from(lines), createWriteStream(dukcapilFile, { mode: 0o600 }))
  return {
    terdaftar: populasi.filter((keluarga) => !baru.has(keluarga)),
    fileList: [await write('usulan', diusulkan)],
    kemudian,
    dukcapilFile,
    warga: candidates.slice(-CITIZEN).flatMap(headOf),
    newcomers: newcomers.flatMap(headOf),
    passedOver: passedOver.flatMap(headOf),
    clients: clients.flatMap(headOf),
    kebenaran: new Map(populasi.flatMap(papersOf)),
  }
}

/** Of five poor families that a woman heads, so many are passed over. */
const PASSED_OVER = 3

/**
 * The group that a longer demo leaves behind: the old list knew households by their men, and the villages' files follow
 * it. What these families get then follows from the months that are played. Returns them.
 */
function passOverWomen(
  populasi: readonly SyntheticKeluarga[],
  asking: readonly SyntheticKeluarga[],
): SyntheticKeluarga[] {
  const families = populasi
    .filter(
      ({ anggota: [head], kebenaran: [truth] }) => head?.jenis_kelamin === 'P' && (truth?.desil ?? 10) <= 4,
    )
    .filter((keluarga, at) => at % 5 < PASSED_OVER && !asking.includes(keluarga))
  for (const member of families.flatMap(({ anggota }) => anggota)) member.terdaftar_sejak = null
  return families
}

/**
 * For some living people who are proposed, the civil registry says that they are dead. This happens in reality, and
 * the demo must show it.
 */
function markDeadWrongly(diusulkan: readonly SyntheticKeluarga[]): void {
  for (const { kebenaran, dukcapil } of diusulkan.filter((_, at) => at % 20 === 10)) {
    const alive = kebenaran.find(
      (row) => row.meninggal === null && row.galat_register === '' && row.nik !== null,
    )
    const baris = dukcapil.find((row) => row.NIK === alive?.nik)
    if (!alive || !baris) continue
    baris.STATUS = 'meninggal'
    alive.galat_dukcapil = 'meninggal_keliru'
  }
}

/** Poor and not listed yet. */
export function isCandidate({ anggota, kebenaran }: SyntheticKeluarga): boolean {
  return anggota.every((row) => row.terdaftar_sejak === null) && (kebenaran[0]?.desil ?? 10) <= 6
}

/** The head of a family, as somebody who asks for something. */
export function headOf({ anggota: [head], kebenaran: [truth], kode_desa }: SyntheticKeluarga): Resident[] {
  if (!head || !truth) return []
  const { nik, nama_lengkap, tanggal_lahir } = truth
  return [{ nik, nama_lengkap, tanggal_lahir, kode_desa, jenis_kelamin: head.jenis_kelamin ?? 'P' }]
}

export function papersOf({
  kebenaran,
}: SyntheticKeluarga): (readonly [string, Pick<Resident, 'nama_lengkap' | 'tanggal_lahir'>])[] {
  return kebenaran.flatMap(({ nik, nama_lengkap, tanggal_lahir }) =>
    nik === null ? [] : [[nik, { nama_lengkap, tanggal_lahir }] as const],
  )
}
