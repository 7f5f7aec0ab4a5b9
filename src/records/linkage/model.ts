import type { Prior } from './training/threshold.ts'
import type { WeightTable } from './training/em.ts'
import { createBobot, type Parameter } from './training/em.ts'
import type { Frequencies } from './columns/frequency.ts'
import { JENIS, type Jenis, type Column } from './columns/field-kinds.ts'
import type { Pasangan } from './compare/comparators.ts'
import { TARAF, tarafName } from './compare/levels.ts'

export const VERSI_MODEL = 2

/** What was learned about one column: for each level, by name, its shares m, h, u, c and d (em.ts). */
export interface BidangModel extends Column {
  taraf: Record<string, { m: number; h: number; u: number; c: number; d: number }>
  frekuensi: Frequencies
  /** Pairs of values, or of words in a name, with the same meaning. */
  sebutan: (readonly [string, string])[]
}

/** A model as stored in its file: everything that scoring needs, and its origin. */
export interface ModelPadan {
  versi: typeof VERSI_MODEL
  nama: string
  /** SHA-256 of the training data. */
  sidik_data: string
  bidang: BidangModel[]
  /** Indexes of columns that are parts of one thing. */
  pasangan: Pasangan[]
  /** Shares of all pairs: one person; two people of one household; strangers of one region. */
  prior: Prior
  /** A pair with at least this score counts as one person. In bits: log2 of the odds. */
  ambang: number
  /** Names of the features in each blocking rule. */
  aturan: string[][]
}

/** Converts parameters to the format of the model file. */
export function toBidang(
  kolom: Column,
  at: number,
  parameter: Parameter,
  frekuensi: Frequencies,
  sebutan: BidangModel['sebutan'],
): BidangModel {
  const taraf: BidangModel['taraf'] = {}
  for (let level = 1; level < TARAF; level += 1) {
    const name = tarafName(kolom.jenis, level)
    if (name.startsWith('taraf_')) continue
    const read = (columns: readonly Float64Array[]) => round(columns[at]?.[level] ?? 0)
    taraf[name] = {
      m: read(parameter.m),
      h: read(parameter.h),
      u: read(parameter.u),
      c: read(parameter.c),
      d: read(parameter.d),
    }
  }
  return { kolom: kolom.kolom, jenis: kolom.jenis, taraf, frekuensi, sebutan }
}

function round(share: number): number {
  return Number(share.toPrecision(6))
}

/** Weights for each column of a model, by code. */
export function bobotOf(model: ModelPadan): WeightTable[] {
  const pick = (key: 'm' | 'h' | 'u' | 'c' | 'd') =>
    model.bidang.map(({ jenis, taraf }) => {
      const out = new Float64Array(TARAF)
      for (let level = 1; level < TARAF; level += 1) out[level] = taraf[tarafName(jenis, level)]?.[key] ?? 1
      return out
    })
  const parameter: Parameter = {
    m: pick('m'),
    h: pick('h'),
    u: pick('u'),
    c: pick('c'),
    d: pick('d'),
    pi: [],
  }
  return createBobot(
    model.bidang.map(({ jenis }) => jenis),
    parameter,
  )
}

/** A model file that can't be used. */
export class ModelFault extends Error {}

/** The text of a model file. */
export function writeModel(model: ModelPadan): string {
  return `${JSON.stringify(model)}\n`
}

/** Reads a model file. Throws ModelFault when it is not a model or has another version. */
export function readModel(text: string): ModelPadan {
  const model = JSON.parse(text) as Partial<ModelPadan>
  if (model.versi !== VERSI_MODEL) throw new ModelFault(`a model of version ${String(model.versi)}`)
  const isKnown = (jenis: Jenis) => JENIS.includes(jenis)
  if (!Array.isArray(model.bidang) || !model.bidang.every(({ jenis }) => isKnown(jenis)) || !model.prior) {
    throw new ModelFault('not a model')
  }
  return model as ModelPadan
}
