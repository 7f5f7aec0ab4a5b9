import { type Static, type TObject, type TProperties, Type } from 'typebox'
import type { Act, ActDeps } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import type { WilayahList } from '../wilayah/wilayah.ts'
import type { Named } from './record-named.ts'
import type { Content, Format } from './write-file.ts'

/** A file that officers download (docs/manual/adding-a-feature.md). Its routes and its OpenAPI entry are derived. */
interface ExportSpec<P extends TProperties, Q extends TProperties, F extends Format> {
  /** Under /petugas. With several `formats` it ends in `.:bentuk`. */
  path: string
  roles: readonly string[]
  /**
   * `purpose`: the officer signs for the file, and everybody in it can read that it was taken, and why. `takenBy`: that act has
   * done both, and `open` finds only what this officer took with it.
   */
  people: 'none' | { purpose: Keperluan } | { takenBy: { tindakan: string } }
  /** Absent when `open` returns finished bytes, or says the format itself. */
  formats?: readonly F[]
  params?: P
  query?: Q
  /** Runs before `open`, outside its transaction, and may refuse: the comparison with the public log. */
  before?(deps: ActDeps, actor: Actor, input: Input<P, Q, never>): Promise<void>
  /** Refuses with a `Problem`, or describes the file. It may run several times: what it writes stays only with the file (`makeExport`). */
  open(act: Act, input: Input<P, Q, F>, wilayah: WilayahList): Promise<ExportFile>
}

type Input<P extends TProperties, Q extends TProperties, F> = Static<TObject<P>> &
  Static<TObject<Q>> &
  ([F] extends [never] ? unknown : { bentuk: F })

interface About {
  /** A `Content` gets the ending of its format. */
  name: string
  kode_kabkota: string
  /** The page with its link. */
  from: string
  /** In place of the declared one. */
  purpose?: Keperluan
}

/** A file that is stored, or has a writer of its own. The officer signs its hash, so it must stay the same all day. */
interface Finished {
  bytes: string | Buffer
  people: readonly Named[]
}

/** A file with a writer of its own, made while it is sent. Only for `takenBy`, because nobody knows whom it names. */
interface Streamed {
  stream(run: Run): AsyncIterable<string | Buffer>
}

export type ExportFile = About & ((Content & { bentuk?: Format }) | Finished | Streamed)

/** Runs a step in a new transaction of the officer. */
export type Run = <T>(step: (act: Act) => Promise<T>) => Promise<T>

export interface Export
  extends Pick<ExportSpec<TProperties, TProperties, Format>, 'path' | 'roles' | 'people'> {
  name: string
  formats: readonly Format[]
  params: TObject
  query: TObject
  /** `input` has passed `params` and `query`. */
  before(deps: ActDeps, actor: Actor, input: object): Promise<void>
  open(act: Act, input: object, wilayah: WilayahList): Promise<ExportFile>
}

/** List the result in the feature's `exports`. */
export function defineExport<P extends TProperties, Q extends TProperties, F extends Format = never>(
  name: string,
  spec: ExportSpec<P, Q, F>,
): Export {
  const { path, roles, people, formats = [] } = spec
  const isChosen = path.endsWith('.:bentuk')
  if (formats.length > 1 && !isChosen)
    throw new Error(`The export "${name}" has several formats. End its path with ".:bentuk".`)
  return {
    name,
    path,
    roles,
    people,
    formats,
    params: Type.Object({ ...spec.params, ...(isChosen && { bentuk: Type.Enum<Format[]>([...formats]) }) }),
    query: Type.Object({ ...spec.query }),
    before: async (deps, actor, input) => spec.before?.(deps, actor, input as Input<P, Q, never>),
    async open(act, input, wilayah) {
      const asked = isChosen ? input : { ...input, ...(formats[0] && { bentuk: formats[0] }) }
      const file = await spec.open(act, asked as Input<P, Q, F>, wilayah)
      const bentuk = formats.find((one) => 'bentuk' in asked && one === asked.bentuk)
      return bentuk && 'tables' in file ? { ...file, bentuk } : file
    },
  }
}
