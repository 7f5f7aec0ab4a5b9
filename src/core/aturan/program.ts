import type { Component } from './rules/amount.ts'
import { ALASAN, getAlasan } from './alasan.ts'
import { FACTS } from './rules/facts.ts'
import { askedIn } from './rules/facts-in.ts'
import type { Fault, ProgramFile, ReadFile } from './file/program-file.ts'
import { type Parameter, readOrder, readRule, RuleFault } from './file/read-rule.ts'
import type { OrderKey, Tree } from './file/tree.ts'

/** The register's file keeps its old name, because decided lists hold the file's hash. */
const REGISTER_NAME = 'Data Tunggal Sosial dan Ekonomi Nasional'

/** What a refused person reads. */
export interface Refusal {
  alasan: string
  kata: string
  ubah: string
  /** The file has these words; they are only in Indonesian. */
  isOwn?: true
}

/** A condition; all of them must hold. `dasar`: the short name of its source. */
export interface Condition {
  kode: string
  /** What is asked: what was written, or what is enough by itself (`otomatis`). */
  tree: Tree
  written: Tree
  dasar: string | null
  /** null: it is never "no". */
  tidak: Refusal | null
  /** Every programme has it, so nobody wrote it. */
  isBuiltIn?: true
}

/** A programme's file, checked and ready to be asked. */
export interface Program extends Pick<ProgramFile, 'program' | 'nama' | 'kata' | 'unit' | 'berlaku'> {
  /** Everything that was written, with the numbers that are in force. */
  file: ProgramFile
  /** Asked about a person, not about a whole family. */
  isPersonal: boolean
  syarat: readonly Condition[]
  /** Who gets it whatever the conditions say. */
  otomatis: Tree | null
  pertanyaan: readonly { kode: string; kata: string; tree: Tree }[]
  komponen: readonly (Component & { kode: string; nama: string; tree: Tree })[]
  urutan: readonly { kode: string; key: OrderKey; arah: 'naik' | 'turun'; belum: number | boolean | null }[]
}

/** Checks every rule of a file. Returns the programme, or everything that is wrong with it. */
export function buildProgram({ isi: file, placeOf }: ReadFile): Program | readonly Fault[] {
  const faults: Fault[] = [...findOddSources(file, placeOf), ...findOddNumbers(file, placeOf)]
  const unit = file.unit === 'keluarga' ? 'keluarga' : 'individu'
  const parameters: Readonly<Record<string, Parameter>> = file.parameter ?? {}
  const read = <T>(
    path: readonly (string | number)[],
    one: (options: { parameters: typeof parameters; unit: typeof unit }) => T,
  ) => {
    try {
      return [one({ parameters, unit })]
    } catch (error) {
      if (!(error instanceof RuleFault)) throw error
      faults.push({ ...placeOf(path, error), kata: error.message })
      return []
    }
  }
  const komponen = (file.komponen ?? []).flatMap((one, n) =>
    // a component is asked of each member by itself
    read(['komponen', n, 'cel'], (options) => readRule(one.cel, { ...options, unit: 'individu' })).map(
      (tree) => ({
        ...one,
        tree,
      }),
    ),
  )
  const automatic = file.otomatis
    ? read(['otomatis', 'cel'], (options) => readRule(file.otomatis?.cel ?? '', options))
    : []
  const syarat = file.syarat.flatMap((one, n): Condition[] =>
    read(['syarat', n, 'cel'], (options) => readRule(one.cel, options)).map((tree) => {
      const tidak = readRefusal(one.tidak)
      for (const kata of findOdd(tree, one.tidak)) faults.push({ ...placeOf(['syarat', n]), kata })
      // part of each condition, not a case before them: a missing birth date must not refuse a baby
      const whole: Tree = automatic.length > 0 ? { kind: 'or', parts: [tree, ...automatic] } : tree
      return { kode: one.kode, dasar: one.dasar, tidak, tree: whole, written: tree }
    }),
  )
  if (komponen.length > 0 && !readRefusal(file.tanpa_komponen))
    faults.push({
      ...placeOf(['komponen']),
      kata: '"tanpa_komponen" belum ditulis: apa yang dibaca orang tanpa komponen',
    })
  const program: Program = {
    program: file.program,
    nama: file.program === 'DTKS' ? REGISTER_NAME : file.nama,
    kata: file.kata,
    unit: file.unit,
    berlaku: file.berlaku,
    ...{ file, isPersonal: unit === 'individu', komponen, otomatis: automatic[0] ?? null },
    syarat: [...builtIn(file), ...syarat, ...oneCounts(file, komponen)],
    pertanyaan: (file.pertanyaan ?? []).flatMap(({ kode, kata, cel }, n) =>
      read(['pertanyaan', n, 'cel'], (options) => ({ kode, kata, tree: readRule(cel, options) })),
    ),
    urutan: (file.urutan ?? []).flatMap(({ kode, cel, arah, belum = null }, n) =>
      read(['urutan', n, 'cel'], (options) => ({ kode, arah, belum, key: readOrder(cel, options) })),
    ),
  }
  return faults.length > 0 ? faults : program
}

type Written = ProgramFile['tanpa_komponen']

/** With the words of the catalogue where the file has none. Null when neither has them. */
function readRefusal(written: Written): Refusal | null {
  if (!written) return null
  const { alasan, kata, ubah } = written
  if (kata !== undefined && ubah !== undefined) return { alasan, kata, ubah, isOwn: true }
  const kode = `program.${alasan}`
  return Object.hasOwn(ALASAN, kode) ? { ...getAlasan(kode), alasan } : null
}

/** A source that is named and not listed is none. */
function findOddSources(file: ProgramFile, placeOf: ReadFile['placeOf']): Fault[] {
  const walk = (value: unknown, path: readonly (string | number)[]): Fault[] => {
    if (typeof value !== 'object' || value === null) return []
    return Object.entries(value).flatMap(([key, one]): Fault[] => {
      const at = [...path, Array.isArray(value) ? Number(key) : key]
      if (key !== 'dasar' || typeof one !== 'string') return walk(one, at)
      return one in file.dasar ? [] : [{ ...placeOf(at), kata: `dasar "${one}" tidak ada di daftar dasar` }]
    })
  }
  return walk(file, [])
}

/** A last month before the first, or a number outside of its own limits. */
function findOddNumbers({ berlaku, parameter = {} }: ProgramFile, placeOf: ReadFile['placeOf']): Fault[] {
  const { dari, sampai } = berlaku
  return [
    ...(sampai !== null && sampai < dari
      ? [{ ...placeOf(['berlaku', 'sampai']), kata: 'bulan terakhir ini sebelum bulan pertamanya' }]
      : []),
    ...Object.entries(parameter).flatMap(
      ([nama, { nilai, batas: [least = -Infinity, most = Infinity] = [] }]) =>
        [nilai].flat().every((one) => least <= one && one <= most)
          ? []
          : [
              {
                ...placeOf(['parameter', nama, 'nilai']),
                kata: `nilai ini di luar batasnya, ${least} sampai ${most}`,
              },
            ],
    ),
  ]
}

/** What is wrong with a condition that can be read. */
function findOdd(tree: Tree, tidak: Written): string[] {
  return [
    ...(tidak && !readRefusal(tidak)
      ? [`alasan "${tidak.alasan}" baru, jadi "kata" dan "ubah" harus ditulis`]
      : []),
    ...(!tidak && mayRefuse(tree) ? ['syarat ini dapat menolak orang, jadi "tidak" harus ditulis'] : []),
    ...(askedIn(tree).some(({ name }) => name === 'menolak')
      ? ['siapa yang menolak program ini selalu tidak ikut; itu tidak perlu ditulis']
      : []),
  ]
}

/** Can this condition be "no" at all? */
function mayRefuse(tree: Tree): boolean {
  return !(
    tree.kind === 'compare' &&
    tree.ref.fact.type === 'bool' &&
    tree.ref.fact.isNeverNo &&
    tree.value === true
  )
}

/** Who refused a programme stays out, and so does who gets one that can't be had together with it. */
function builtIn({ program, nama, unit, bersama }: ProgramFile): Condition[] {
  const subject = unit === 'keluarga' ? 'keluarga' : 'individu'
  const without = (name: 'menolak' | 'program', value: string): Tree => {
    const fact = FACTS[subject][name]
    if (!fact) throw new Error(`no such fact: ${name}`)
    return { kind: 'not', part: { kind: 'has', ref: { subject, name, fact }, value } }
  }
  const condition = (kode: string, tree: Tree, kata: string, ubah: string): Condition => ({
    ...{ kode, tree, written: tree, dasar: null, tidak: { alasan: kode, kata, ubah }, isBuiltIn: true },
  })
  return [
    condition(
      'dikecualikan',
      without('menolak', program),
      `Anda menolak ${nama}, atau sudah dikeluarkan darinya.`,
      'Anda boleh berubah pikiran kapan saja. Ajukan usulan baru.',
    ),
    ...(bersama?.tidak ?? []).map((other) =>
      condition(
        'sudah_menerima',
        without('program', other),
        `Anda sudah menerima ${other.replaceAll('_', ' ')}, dan keduanya tidak dapat diterima bersama.`,
        'Tidak perlu berbuat apa-apa. Bantuan yang sekarang tetap berjalan.',
      ),
    ),
  ]
}

/** Aid by components needs somebody who counts for one. */
function oneCounts({ unit, tanpa_komponen }: ProgramFile, komponen: Program['komponen']): Condition[] {
  const tidak = readRefusal(tanpa_komponen)
  if (komponen.length === 0 || !tidak) return []
  const counts: Tree = { kind: 'or', parts: komponen.map(({ tree }) => tree) }
  const tree: Tree = unit === 'keluarga' ? { kind: 'exists', part: counts } : counts
  return [{ kode: 'komponen', tree, written: tree, dasar: null, tidak, isBuiltIn: true }]
}
