import { appendFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setImmediate as breathe } from 'node:timers/promises'
import { isCandidate, type Example, papersOf } from './contoh.ts'
import { generatePopulation, type PopulationOptions } from './population/generate-populasi.ts'
import type { SyntheticKeluarga } from './population/make-family.ts'
import { createUsulanFile } from './proposals/proposal-file.ts'
import { dukcapilLine } from './dukcapil/registry-file.ts'

/** How well a regency of the demo works. All are percentages, and all are invented. */
export interface Habits {
  /** Its places in the programmes, compared with those of the demo's own regency. */
  kuota: number
  /** Proposals that nobody comes to visit, and those that are refused as not poor. */
  unvisited: number
  refused: number
  /** Needs that a visit does not meet. */
  unmet: number
  /** Recipients whose payment is reported; of these, who got the whole amount, and in time. */
  reported: number
  inFull: number
  inTime: number
  /** Recipients who can use what they got. */
  usable: number
  /** Answers of a second interview that are those of the first. */
  agrees: number
  /** Not a percentage: how many hundred letters its officers hand over at a time. */
  letters: number
}

export const HOME_HABITS: Habits = {
  kuota: 100,
  unvisited: 0,
  refused: 8,
  unmet: 20,
  reported: 99,
  inFull: 99,
  inTime: 78,
  usable: 86,
  agrees: 92,
  letters: 6,
}

/** `size`: its families, as a percentage of those of the demo's own regency. */
const OTHERS: readonly { kode_kabkota: string; size: number; habits: Habits }[] = [
  {
    kode_kabkota: '3205',
    size: 40,
    habits: {
      kuota: 32,
      unvisited: 15,
      refused: 20,
      unmet: 35,
      reported: 97,
      inFull: 94,
      inTime: 61,
      usable: 80,
      agrees: 84,
      letters: 2,
    },
  },
  {
    kode_kabkota: '5302',
    size: 35,
    habits: {
      kuota: 38,
      unvisited: 45,
      refused: 4,
      unmet: 50,
      reported: 94,
      inFull: 97,
      inTime: 34,
      usable: 62,
      agrees: 78,
      letters: 1,
    },
  },
  {
    kode_kabkota: '7371',
    size: 40,
    habits: {
      kuota: 60,
      unvisited: 0,
      refused: 14,
      unmet: 10,
      reported: 100,
      inFull: 99,
      inTime: 93,
      usable: 91,
      agrees: 95,
      letters: 5,
    },
  },
]

/** A smaller regency beside the demo's own, so that there is something to compare. */
export interface OtherRegency extends Pick<Example, 'terdaftar' | 'kebenaran'> {
  kode_kabkota: string
  habits: Habits
  /** What its villages propose in the first month and in the second. */
  files: readonly [string, string]
}

/** So many poor families are proposed in a month. */
const PROPOSED = 20
/** After so many families the site answers whoever waits for a page. */
const AT_ONCE = 50

/** Generates them, writes their files into `dir`, and adds their people to the file of the civil registry. */
export async function createOtherRegencies(
  home: PopulationOptions & { periode: string },
  dir: string,
  dukcapilFile: string,
): Promise<OtherRegency[]> {
  const { seed, periode } = home
  const made: OtherRegency[] = []
  for (const { kode_kabkota, size, habits } of OTHERS) {
    if (kode_kabkota === home.kode_kabkota) continue
    const keluarga = Math.ceil((home.keluarga * size) / 100)
    const terdaftar: SyntheticKeluarga[] = []
    for (const one of generatePopulation({ kode_kabkota, keluarga, seed, pada: `${periode}-01` }))
      if (terdaftar.push(one) % AT_ONCE === 0) await breathe()
    await appendFile(dukcapilFile, terdaftar.flatMap((one) => one.dukcapil.map(dukcapilLine)).join(''))
    const candidates = terdaftar.filter(isCandidate).slice(0, 2 * PROPOSED)
    const write = async (month: number) => {
      const path = join(dir, `usulan-${kode_kabkota}-${month + 1}.csv`)
      const families = candidates.filter((_, at) => at % 2 === month)
      await writeFile(path, createUsulanFile(families, { seed, galat: 0 }), { mode: 0o600 })
      return path
    }
    const kebenaran = new Map(terdaftar.flatMap(papersOf))
    made.push({ kode_kabkota, habits, terdaftar, kebenaran, files: [await write(0), await write(1)] })
  }
  return made
}
