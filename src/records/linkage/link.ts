import { availableParallelism } from 'node:os'
import { sum, sumBy } from '../../platform/lib/sum.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { type Bukti, chooseAmbang, findPrior, type Prior, scoreAll } from './training/threshold.ts'
import { countAllPairs, type DataPadan } from './columns/records.ts'
import { kelompokOf, type NumberColumn } from './columns/encode.ts'
import { assignLinks, clusterDuplicates, type Links } from './clusters.ts'
import { WorkerPool } from './workers/worker-pool.ts'
import { concat, preparedOf, trainModel } from './training/train-model.ts'
import { ModelFault, type ModelPadan } from './model.ts'
import type { SetPadan } from './data-set.ts'
import type { Prepared } from './workers/task.ts'

/** The result of a run. If the true persons were read, they are included unchanged. */
export interface LinkResult extends Links {
  data: DataPadan
  model: ModelPadan
  /**
   * Number of compared pairs, and the processor time for blocking and comparing, in seconds, summed over all threads.
   */
  jumlah: number
  detik_banding: number
  /** Group of each record: the index of the group's first record. */
  gugus: Int32Array
  kebenaran: Int32Array | null
}

export interface LinkOptions {
  /**
   * Number of threads; default two, or one on a machine with one processor. 0: runs everything in the main thread.
   */
  threads?: number
  /** A model for scoring. Without it, a new one is trained. */
  model?: ModelPadan
  withTruth?: boolean
  /** Receives progress messages. */
  tell?(text: string): void
}

const CHUNK = 8_192
/** Pairs that are this many bits below even odds are dropped. */
const HOPELESS_BITS = 10
/** Upper limit for the average number of true pairs per record, from which the highest possible prior follows. */
const MOST_PARTNERS = 20

/** Reads a set, trains a model, then blocks, compares and groups the records, in threads that share memory. */
export async function padankan(set: SetPadan, pilihan: LinkOptions = {}): Promise<LinkResult> {
  if (pilihan.model) requireSameColumns(set, pilihan.model)
  const kerja = new WorkerPool(pilihan.threads ?? Math.min(2, availableParallelism()))
  try {
    const tell = pilihan.tell ?? (() => {})
    const { data, kolom, kebenaran } = await read(set, kerja, pilihan)
    tell(`${formatAngka('id', data.n)} baris dibaca`)
    const model = pilihan.model ?? (await trainModel(set.nama, data, kolom, kerja, tell))
    const siapan = preparedOf(
      data,
      kolom,
      model.pasangan,
      model.bidang.map(({ sebutan }) => sebutan),
    )
    const before = process.cpuUsage()
    const bukti = await compare(siapan, model, kerja, tell)
    const { user, system } = process.cpuUsage(before)
    const all = countAllPairs(data)
    const start: Prior = { ...model.prior, m: data.n / all, h: model.prior.h > 0 ? data.n / all : 0 }
    const prior = pilihan.model ? model.prior : findPrior(bukti, all, start)
    const score = scoreAll(bukti, prior)
    const done = pilihan.model ? model : { ...model, prior, ambang: chooseAmbang(score) }
    const tautan: Links = { a: bukti.a, b: bukti.b, score }
    const group = data.jenis === 'tautan' ? assignLinks : clusterDuplicates
    return {
      ...tautan,
      data,
      model: done,
      jumlah: bukti.jumlah,
      detik_banding: (user + system) / 1e6,
      gugus: group(tautan, data.n, done.ambang),
      kebenaran,
    }
  } finally {
    await kerja.close()
  }
}

function requireSameColumns({ kolom }: SetPadan, { bidang }: ModelPadan): void {
  const isSame = bidang.length === kolom.length && bidang.every(({ jenis }, at) => jenis === kolom[at]?.jenis)
  if (!isSame) throw new ModelFault('the model was made for other columns')
}

/** Reads the name columns in one thread and all others in a second one, because both take about the same time. */
async function read(
  set: SetPadan,
  kerja: WorkerPool,
  { model, withTruth = false }: LinkOptions,
): Promise<{ data: DataPadan; kolom: NumberColumn[]; kebenaran: Int32Array | null }> {
  const all = set.kolom.map((_, at) => at)
  const isNama = (at: number) => set.kolom[at]?.jenis === 'nama'
  const parts = [all.filter(isNama), all.filter((at) => !isNama(at))].filter(({ length }) => length > 0)
  const frekuensi = model ? model.bidang.map((bidang) => bidang.frekuensi) : null
  const done = await kerja.runAll<'encode'>(
    parts.map((which, i) => ({
      kerja: 'encode',
      set,
      which,
      withTruth: withTruth && i === parts.length - 1,
      frekuensi,
    })),
  )
  const kolom = done.flatMap((part) => part.kolom).toSorted((a, b) => a.at - b.at)
  const jumlah = done[0]?.jumlah ?? []
  const n = sum(jumlah)
  const rows = new Int32Array(new SharedArrayBuffer(n * kolom.length * 4))
  for (const { at, ids } of kolom) for (let r = 0; r < n; r += 1) rows[r * kolom.length + at] = ids[r] ?? 0
  const data: DataPadan = {
    jenis: set.jenis,
    n,
    batas: jumlah[0] ?? 0,
    kolom: set.kolom.map((one, at) => ({ ...one, kelompok: kelompokOf(one.jenis, at) })),
    rows,
    kamus: Object.assign({}, ...done.map((part) => part.kamus)),
  }
  return { data, kolom, kebenaran: done.find((part) => part.kebenaran)?.kebenaran ?? null }
}

interface Comparison extends Omit<Links, 'score'>, Bukti {
  jumlah: number
}

async function compare(
  siapan: Prepared,
  model: ModelPadan,
  kerja: WorkerPool,
  tell: (text: string) => void,
): Promise<Comparison> {
  const { data } = siapan
  await kerja.runEach<'siapan'>({ kerja: 'siapan', siapan })
  const blok = await kerja.runAll<'blok'>(model.aturan.map((aturan) => ({ kerja: 'blok', aturan })))
  await kerja.runEach<'penilai'>({ kerja: 'penilai', model, blok })
  const floor = Math.log2(countAllPairs(data) / (MOST_PARTNERS * data.n)) - HOPELESS_BITS
  const ranges = Array.from({ length: Math.ceil(data.n / CHUNK) }, (_, i) => i * CHUNK)
  const parts = await kerja.runAll<'nilai'>(
    ranges.map((from) => ({ kerja: 'nilai', from, to: Math.min(data.n, from + CHUNK), floor })),
  )
  const jumlah = sumBy(parts, (part) => part.jumlah)
  tell(`${formatAngka('id', jumlah)} pasangan dibandingkan`)
  const floats = (key: keyof Bukti) =>
    concat(
      parts.map((part) => part[key]),
      (length) => new Float32Array(length),
    )
  const records = (key: 'a' | 'b') =>
    concat(
      parts.map((part) => part[key]),
      (length) => new Int32Array(length),
    )
  return { a: records('a'), b: records('b'), m: floats('m'), h: floats('h'), d: floats('d'), jumlah }
}
