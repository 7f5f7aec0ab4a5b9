import { hash } from 'node:crypto'
import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { createSign, type Sign } from '../../../platform/audit/ledger.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'

/** A decided list. `program` is '' for the ministry's month. */
export interface ListKey {
  kode_kabkota: string
  periode: string
  program: string
}

/** With what is stored about it: the root in hex, and the manifest. */
export interface ListHead extends ListKey {
  akar: string
  manifes: string
}

export interface ListDigest {
  /** Of every column of every line, the amounts and the counts. */
  sidik: string
  /** Of the places alone, by village: a reader of one village need not read the regency. */
  desa: Readonly<Record<string, string>>
}

/** What is signed of a list. One that is older than this check has no digest until it was first compared with the log. */
export interface SignedList extends Partial<ListDigest> {
  /** It was decided by a version whose lists the log does not have. */
  isUnlogged?: boolean
}

/** Signs the fingerprints of a list, in the transaction that wrote it. */
export async function signList(act: Pick<Act, 'tx' | 'keystore'>, head: ListHead): Promise<void> {
  const row = signedRowOf(createSign(act.keystore), head, await digestList(act, head))
  await insertRows(act.tx, 'log_daftar', [row])
}

export function signedRowOf(sign: Sign, head: ListHead, signed: SignedList) {
  const { kode_kabkota, periode, program } = head
  const isi = JSON.stringify(signed)
  return { periode, program, isi, tanda: signatureOf(sign, head, isi), kode_kabkota }
}

export function signatureOf(sign: Sign, head: ListHead, isi: string): string {
  return sign('daftar', head.kode_kabkota, head.periode, head.program, head.akar, head.manifes, isi)
}

/** The database hashes village by village, so memory does not grow with the list. */
export async function digestList(act: Pick<Act, 'tx'>, list: ListKey): Promise<ListDigest> {
  const own = await inListSql(act, list)
  const desa = await digestPlaces(act, own)
  const { rows: others } = await sql`
    select kode_desa, ${hashSql(sql`null`)} as sidik from penetapan_butir b where ${own} and nomor is null
    group by kode_desa, kode_kabkota order by kode_desa collate "C"`.execute(act.tx)
  const { rows: counts } = await sql`
    select program, penerima, periode_lalu from penetapan_program b where ${own}
    order by program collate "C"`.execute(act.tx)
  return { sidik: hash('sha256', JSON.stringify([desa, others, counts])), desa }
}

/** A condition on `b`. The ministry's month has every line of its `periode` that is in no list of the regency's own. */
export async function inListSql(
  { tx }: Pick<Act, 'tx'>,
  { kode_kabkota, periode, program }: ListKey,
): Promise<RawBuilder<unknown>> {
  const month = sql`b.kode_kabkota = ${kode_kabkota} and b.periode = ${periode}`
  if (program !== '') return sql`${month} and b.program = ${program}`
  const { rows } = await sql<{ program: string }>`select program from daftar_daerah b where ${month}`.execute(
    tx,
  )
  return sql`${month} and b.program <> all (${rows.map((row) => row.program)}::text[])`
}

export async function digestPlaces(
  { tx }: Pick<Act, 'tx'>,
  own: RawBuilder<unknown>,
): Promise<Record<string, string>> {
  const { rows } = await sql<{ kode_desa: string; sidik: string }>`
    select b.kode_desa, ${hashSql(sql`encode(n.nilai_enc, 'hex')`)} as sidik from penetapan_butir b
    left join penetapan_nilai n on n.kode_kabkota = b.kode_kabkota and n.program = b.program
      and n.keluarga_id = b.keluarga_id and n.individu_id = b.individu_id and n.periode = b.periode
    where ${own} and b.nomor is not null group by b.kode_desa, b.kode_kabkota order by b.kode_desa collate "C"`.execute(
    tx,
  )
  return Object.fromEntries(rows.map(({ kode_desa, sidik }) => [kode_desa, sidik]))
}

function hashSql(nilai: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`left(encode(sha256(convert_to(string_agg(
    concat_ws(',', b.keluarga_id, b.individu_id, b.program, b.alasan, b.nomor, b.baru, b.sejak, b.kelas_posisi, ${nilai}), E'\\n'
    order by b.keluarga_id, b.individu_id, b.program collate "C"), 'UTF8')), 'hex'), 32)`
}
