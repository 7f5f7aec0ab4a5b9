import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { createSign } from '../../platform/audit/ledger.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { type Anggaran, findTahap, listAnggaran, type Tahap } from './anggaran.ts'
import { holderOf } from './hak/entries.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'

/** A row of `anggaran_nama`. Rounds are counted from 1. */
export interface Nama {
  nama_id: string
  anggaran_id: string
  sk_id: string | null
  keluarga_id: string
  individu_id: string
  /** The holder whose place it changes or ends. Null: a new place. */
  ganti_id: string | null
  petugas_id: string
  versi: number
  nilai: number | null
  mulai_tahap: number
  sampai_tahap: number
  berjalan: boolean
  rekening_enc: Buffer | null
  kriteria_enc: Buffer | null
  kode_desa: string
  kode_kabkota: string
}

/** What a decree says. `nilai` is the rate from the round `mulai_tahap` on. */
export interface Ruling {
  nilai: number
  pagu: number
  mulai_tahap: number
  keperluan: string | null
  names: readonly Nama[]
}

/** A row of `anggaran_sk`, with its names. Number, dates and officers are null until it is confirmed. */
export interface Keputusan extends Ruling {
  sk_id: string
  urutan: number
  sidik: string
  penyusun_id: string
  terikat: number
  waktu: Date
  sah: boolean
  nomor: string | null
  tanggal: string | null
  tanggal_musyawarah: string | null
  usul_id: string | null
  petugas_pertama: string | null
  petugas_id: string | null
  disahkan: Date | null
  tanda: string | null
}

/** All of a programme's names, protected people's too: show only what `openPayees` gives. */
export interface Decrees {
  /** Oldest first. */
  signed: readonly Keputusan[]
  frozen: Keputusan | null
  draft: readonly Nama[]
}

/** A place in one round: the row that names its payee and account, and its rupiah. */
export interface SignedLine extends Nama {
  jumlah: number
}

/** Problem log.selisih: a decree is not as its two officers left it. */
export async function getDecrees(act: Act, anggaran: Anggaran): Promise<Decrees> {
  const decrees = await readDecrees(act, anggaran)
  requireUnaltered(act, anggaran, decrees)
  return decrees
}

export function requireUnaltered(act: Act, anggaran: Anggaran, decrees: Decrees): void {
  if (listAltered(act, anggaran, decrees).length > 0) throw new Problem('log.selisih')
}

function readDecrees(act: Act, anggaran: Anggaran): Promise<Decrees> {
  return withScope(act, SCOPE.decrees, async () => {
    const rulings = await readKeputusan(act, anggaran)
    const { rows } = await sql<Nama>`select * from anggaran_nama
      where kode_kabkota = ${anggaran.kode_kabkota} and anggaran_id = ${anggaran.anggaran_id} order by nama_id`.execute(
      act.tx,
    )
    return groupDecrees(rulings, rows)
  })
}

/** Oldest first, and not verified. In `SCOPE.decrees`. */
export async function readKeputusan(
  { tx }: Act,
  { anggaran_id, kode_kabkota }: Anggaran,
): Promise<Omit<Keputusan, 'names'>[]> {
  const { rows } = await sql<Omit<Keputusan, 'names'>>`
    select *, pagu::float8 as pagu, terikat::float8 as terikat from anggaran_sk
    where kode_kabkota = ${kode_kabkota} and anggaran_id = ${anggaran_id} and not batal order by urutan`.execute(
    tx,
  )
  return rows
}

export function groupDecrees(rulings: readonly Omit<Keputusan, 'names'>[], names: readonly Nama[]): Decrees {
  const namesOf = Map.groupBy(names, ({ sk_id }) => sk_id)
  const all = rulings.map((row) => ({ ...row, names: namesOf.get(row.sk_id) ?? [] }))
  return {
    signed: all.filter(({ sah }) => sah),
    frozen: all.find(({ sah }) => !sah) ?? null,
    draft: namesOf.get(null) ?? [],
  }
}

export function holderOfNama({ unit }: Anggaran, nama: Pick<Nama, 'keluarga_id' | 'individu_id'>): string {
  return holderOf(unit === 'individu', nama)
}

/** The lines of a round under these decrees, by holder. Unplanned aid to one person in one month is one line. */
export function listLines(
  anggaran: Anggaran,
  rulings: readonly Ruling[],
  tahap: number,
): Map<string, SignedLine> {
  const rate = rateOf(anggaran, rulings, tahap)
  const lines = new Map<string, SignedLine>()
  for (const { names } of rulings) {
    const held = names.filter(({ mulai_tahap, sampai_tahap, ganti_id }) => {
      return mulai_tahap <= tahap && tahap <= sampai_tahap && (ganti_id === null || lines.has(ganti_id))
    })
    for (const { ganti_id } of held) if (ganti_id) lines.delete(ganti_id)
    for (const nama of held.filter(({ berjalan }) => berjalan)) {
      const holder = holderOfNama(anggaran, nama)
      const earlier = anggaran.mendadak ? (lines.get(holder)?.jumlah ?? 0) : 0
      lines.set(holder, { ...nama, jumlah: earlier + (nama.nilai ?? rate) })
    }
  }
  return lines
}

/** The lines of every planned round, in order. Rounds between which no row or rate begins or ends share one map. */
export function listAllLines(
  anggaran: Anggaran,
  rulings: readonly Ruling[],
): ReadonlyMap<string, SignedLine>[] {
  const changes = listTurns(rulings)
  const all: ReadonlyMap<string, SignedLine>[] = []
  for (let tahap = 1; tahap <= anggaran.jumlah_tahap; tahap += 1) {
    const before = changes.has(tahap) ? undefined : all.at(-1)
    all.push(before ?? listLines(anggaran, rulings, tahap))
  }
  return all
}

/** The rounds whose lines may differ from those of the round before. */
export function listTurns(rulings: readonly Ruling[]): Set<number> {
  const turns = new Set(rulings.map(({ mulai_tahap }) => mulai_tahap))
  for (const { names } of rulings)
    for (const one of names) turns.add(one.mulai_tahap).add(one.sampai_tahap + 1)
  return turns
}

/** The number of the last round in which the decrees pay anybody, or 0. */
export function findLastRound(anggaran: Anggaran, rulings: readonly Ruling[]): number {
  let tahap = anggaran.jumlah_tahap
  // nearly always some place runs to the end untouched, and no line need be listed
  const changed = new Set<string>()
  for (const { names } of rulings) for (const { ganti_id } of names) if (ganti_id) changed.add(ganti_id)
  const isLasting = (one: Nama): boolean =>
    one.berjalan &&
    one.ganti_id === null &&
    one.sampai_tahap === tahap &&
    !changed.has(holderOfNama(anggaran, one))
  if (rulings.some(({ names }) => names.some(isLasting))) return tahap
  while (tahap > 0 && listLines(anggaran, rulings, tahap).size === 0) tahap -= 1
  return tahap
}

export function sumLines(lines: ReadonlyMap<string, SignedLine>): number {
  return sumBy([...lines.values()], ({ jumlah }) => jumlah)
}

/** Covers the programme's terms, each name with identity version, amount, account and criterion, and the decree before it. */
export function digestRuling(act: Act, anggaran: Anggaran, ruling: Ruling, before?: Keputusan): string {
  const { program, nama, unit, mulai, bulan_tahap, jumlah_tahap, mendadak, barang, lewat, kode_desa } =
    anggaran
  const terms = [nama, unit, mulai, bulan_tahap, jumlah_tahap, mendadak, barang, lewat, kode_desa]
  const own = [ruling.nilai, ruling.pagu, ruling.mulai_tahap, ruling.keperluan, anggaran.sumber_dana]
  const names = ruling.names.map((one) => {
    const who = [one.nama_id, one.keluarga_id, one.individu_id, one.ganti_id, one.versi, one.kode_desa]
    const what = [
      one.nilai,
      one.mulai_tahap,
      one.sampai_tahap,
      one.berjalan,
      one.rekening_enc?.toString('hex'),
    ]
    // a row without a criterion has the digest that it had before criteria were recorded
    const why = one.kriteria_enc ? [one.kriteria_enc.toString('hex')] : []
    return [...who, ...what, one.petugas_id, ...why].join()
  })
  const said = JSON.stringify([terms, own, names.toSorted()])
  return createSign(act.keystore)('draf', program, before?.sidik ?? '', said)
}

/** The key is not in the database, so its owner can't confirm a decree. Its number is left out, because erasure may rewrite it. */
export function signKeputusan({ keystore }: Act, sk: Keputusan): string {
  const paper = [sk.tanggal, sk.tanggal_musyawarah, sk.petugas_pertama, sk.petugas_id]
  return createSign(keystore)('keputusan', sk.sk_id, sk.urutan, sk.sidik, JSON.stringify(paper))
}

/** For the public log: each decree of a regency's programmes that is not as it was frozen and signed. */
export async function findAlteredDecrees(act: Act, kode_kabkota: string): Promise<string[]> {
  const found: string[] = []
  for (const anggaran of await listAnggaran(act, kode_kabkota)) {
    const decrees = await readDecrees(act, anggaran)
    const next = decrees.signed.length + 1
    const { rows } = await sql`select audit_id from audit
      where audit_id = ${entryIdOf(anggaran, next)} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    found.push(...listAltered(act, anggaran, decrees))
    if (rows.length > 0) found.push(`keputusan ${next} ${anggaran.program} dihapus`)
    for (const tahap of await findTahap(act, anggaran))
      if (tahap.tanda !== signTahap(act, anggaran, tahap))
        found.push(`tahap ${tahap.periode} ${anggaran.program} tidak sama dengan yang ditandai`)
  }
  return found
}

/** No later digest covers the last decree, so its audit entry has an id by which it is found without it. */
export async function recordSigned(
  act: Act,
  anggaran: Anggaran,
  { sk_id, sidik, urutan }: Keputusan,
): Promise<void> {
  const { program, kode_kabkota } = anggaran
  const entry = { jenis: 'anggaran.record_keputusan', kode_kabkota, subject_id: null }
  await recordAuditBulk(act, [
    { ...entry, audit_id: entryIdOf(anggaran, urutan), isi: { sk_id, sidik, urutan, program } },
  ])
}

function entryIdOf({ anggaran_id }: Anggaran, urutan: number): string {
  return uuidFrom('keputusan', anggaran_id, String(urutan))
}

export function signTahap(
  { keystore }: Act,
  { program }: Anggaran,
  tahap: Pick<Tahap, 'periode' | 'jatuh_tempo'>,
): string {
  return createSign(keystore)('tahap', program, tahap.periode, tahap.jatuh_tempo)
}

function listAltered(act: Act, anggaran: Anggaran, { signed, frozen }: Decrees): string[] {
  const found = [...signed, ...(frozen ? [frozen] : [])].flatMap((sk, at) => {
    const sidik = digestRuling(act, anggaran, sk, signed[at - 1])
    const isSound = sidik === sk.sidik && (!sk.sah || sk.tanda === signKeputusan(act, sk))
    return isSound
      ? []
      : `keputusan ${sk.urutan} ${anggaran.program} tidak sama dengan yang ditandai, sidik sekarang ${sidik}`
  })
  const last = signed.at(-1)
  const isInForce = last ? last.nilai === anggaran.nilai && last.pagu === anggaran.pagu : !anggaran.ditetapkan
  return isInForce ? found : [...found, `anggaran ${anggaran.program} tidak sama dengan keputusannya`]
}

/** What a round pays to whom no row gives an amount of their own. */
export function rateOf(anggaran: Anggaran, rulings: readonly Ruling[], tahap: number): number {
  return rulings.findLast((one, at) => at === 0 || one.mulai_tahap <= tahap)?.nilai ?? anggaran.nilai
}

interface UnplannedGrant extends Pick<Nama, 'nama_id' | 'individu_id'> {
  tahap: number
  owed: number
  granted: Date
}

/** These people's rows in the confirmed decrees of unplanned aid, oldest first. */
export async function findUnplannedGrants(
  { tx }: Pick<Act, 'tx'>,
  { anggaran_id, kode_kabkota }: Anggaran,
  individuIds: readonly string[],
): Promise<UnplannedGrant[]> {
  const { rows } = await sql<UnplannedGrant>`
    select n.nama_id, n.individu_id, n.mulai_tahap as tahap, coalesce(n.nilai, s.nilai) as owed, s.disahkan as granted
    from anggaran_nama n join anggaran_sk s on s.sk_id = n.sk_id and s.kode_kabkota = n.kode_kabkota
    where n.kode_kabkota = ${kode_kabkota} and n.anggaran_id = ${anggaran_id} and n.berjalan and s.sah
      and n.individu_id = any (${individuIds}::uuid[]) order by s.urutan`.execute(tx)
  return rows
}
