import { sql } from 'kysely'
import { formatAngka, formatMoment } from '../../platform/lib/words/format.ts'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { bahasaShown, noteEnglish, say } from '../../platform/lib/language.ts'
import { zoneOfReader } from '../../platform/lib/local-time.ts'
import { findOfficerNames } from '../../core/petugas/officer-names.ts'
import { regencyOfCode } from '../../core/kepesertaan/anggaran.ts'
import type { Cell, Link, Look, Section } from '../../core/perkara/look.ts'
import { tellPlaces } from '../../core/perkara/tell-table.ts'
import { ownKabkota } from '../../core/perkara/approval/usul-store.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { CODES, tellKeadaan } from './keadaan.ts'
import { type Batal, findStanding } from '../../core/kepesertaan/laporan-batal.ts'
import { COLUMNS } from './laporan/read/payment-table.ts'
import type { StoredReport } from './laporan/stored-reports.ts'
import { findMitraCodes } from '../mitra/permitted.ts'
import { lookStatusWords } from './meaning/ask-meaning.ts'

const MOST = 24
/** Who may begin a reversal. */
const REVERSERS: readonly string[] = ['admin_kabkota', 'verifikator', 'kepala_opd', 'operator_desa']

interface SentFile {
  /** Each time that it was sent. */
  ids: string[]
  waktu: Date
  pengirim_id: string
  peran: string
  jumlah: number
  dicatat: number
  tanpa_orang: number[]
}

export async function lookPembayaran(act: Act): Promise<Look> {
  return { sections: [...(await lookStatusWords(act)), ...(await lookFiles(act))] }
}

/** The files that were sent, with the rows that still wait for a person, and what is reversed. `program`: only about that one. */
export async function lookFiles(act: Act, program?: string): Promise<Section[]> {
  // an earlier release did not note a file's programmes, and knew none that a form made
  const isAbout = program
    ? sql`coalesce(${program} = any (program), ${regencyOfCode(program) === null})`
    : sql`true`
  const { rows } = await sql<SentFile>`
    select ids, waktu, pengirim_id, peran, jumlah, dicatat, tanpa_orang from (
      select distinct on (nama_berkas) waktu, pengirim_id, peran, jumlah, tanpa_orang,
        array_agg(berkas_id::text) over (partition by nama_berkas) as ids,
        (sum(dicatat) over (partition by nama_berkas))::int as dicatat
      from pembayaran_berkas where ${isAbout} order by nama_berkas, waktu desc) f
    order by waktu desc limit ${MOST}`.execute(act.tx)
  const mayReverse = REVERSERS.includes(act.actor.peran)
  const reversals = mayReverse ? await findReversals(act, program) : []
  const formatState = ({ ids }: SentFile): Cell => {
    const own = reversals.filter(({ berkas_id }) => berkas_id !== null && ids.includes(berkas_id))
    if (own.some((one) => one.program === null || one.program === program))
      return say('lihat_laporan.dibatalkan')
    const href = reverseHref({ ...(program && { program }), berkas_laporan_id: ids.toSorted()[0] ?? '' })
    return { text: say('lihat_laporan.batalkan_berkas'), href }
  }
  const senders = await findSenders(act, rows)
  const files: Section = {
    title: say('lihat_laporan.dibaca'),
    columns: [
      say('lpj.kolom.dibaca'),
      say('lpj.kolom.pengirim'),
      say('lihat_laporan.baris'),
      say('lihat_laporan.dicatat'),
      say('lihat_laporan.belum_dikenal'),
      ...(mayReverse ? [say('lihat_laporan.pembatalan')] : []),
    ],
    rows: rows.map((file): Cell[] => [
      formatSent(file.waktu),
      senders.get(file.pengirim_id) ?? say(file.peran === 'mitra' ? 'lpj.mitra' : [`peran.${file.peran}`]),
      ...[file.jumlah, file.dicatat].map((count) => formatAngka(bahasaShown(), count)),
      file.tanpa_orang.length > 0
        ? say('lihat_laporan.di_baris', {
            baris: tellPlaces(file.tanpa_orang.map((baris) => ({ baris, lembar: '' }))),
          })
        : say('lihat_laporan.semua_dikenal'),
      ...(mayReverse ? [formatState(file)] : []),
    ]),
  }
  // a village sends no files
  const sent = act.actor.peran === 'operator_desa' ? [] : [files]
  return reversals.length > 0 ? [...sent, formatReversals(reversals)] : sent
}

/** The names of officers and partners, as far as the reader may know them. */
async function findSenders(act: Act, files: readonly SentFile[]): Promise<Map<string, string>> {
  const ids = files.map(({ pengirim_id }) => pengirim_id)
  const rows = await findMitraCodes(act, ids)
  const partners = rows.map(({ mitra_id, nama }) => [mitra_id, nama] as const)
  return new Map([...partners, ...(await findOfficerNames(act, ids))])
}

/** "17 Des 2026, 09.15 WIB". */
function formatSent(waktu: Date): string {
  const { timeZone, label } = zoneOfReader()
  const moment = formatMoment(bahasaShown(), waktu, { dateStyle: 'medium', timeStyle: 'short', timeZone })
  return noteEnglish(`${moment} ${label}`)
}

/** That of a single report is shown only to who sees the report. A village reads only those about its own programme. */
async function findReversals(act: Act, program: string | undefined): Promise<Batal[]> {
  const kode_kabkota = ownKabkota(act)
  const isVillage = act.actor.peran === 'operator_desa'
  if (isVillage && !act.actor.tugas.some((kode) => program?.startsWith(`D${kode}_`))) return []
  const isOwn = sql`kode_kabkota = ${kode_kabkota} and batal_id is not null and ${program ? sql`program = ${program}` : sql`true`}`
  const { rows } = await withScope(act, SCOPE.reversedReports, () =>
    sql<{ batal_id: string }>`select batal_id from pembayaran where ${isOwn} and not berlaku
      union select batal_id from pembayaran_lepas where ${isOwn}`.execute(act.tx),
  )
  const seen = new Set(rows.map(({ batal_id }) => batal_id))
  const all = await findStanding(act, kode_kabkota, sql`b.jenis = 'batal'`)
  return all.filter((one) => {
    const isMeant = program === undefined || one.program === program
    return (seen.has(one.batal_id) && (isMeant || !isVillage)) || (one.berkas_id !== null && isMeant)
  })
}

function formatReversals(reversals: readonly Batal[]): Section {
  return {
    title: say('lihat_laporan.yang_batal'),
    columns: [
      say('label.pada'),
      say('lihat_laporan.pembatalan'),
      say('sebab_batal_laporan'),
      say('lihat_laporan.keliru'),
    ],
    rows: reversals.slice(0, MOST).map(({ batal_id, berkas_id, program, keterangan, waktu }) => [
      dateOf(waktu),
      say(berkas_id ? 'lihat_laporan.satu_berkas' : 'lihat_laporan.satu_baris'),
      keterangan ?? '',
      {
        text: say('restoreLaporan'),
        href: `/petugas/pembayaran/restoreLaporan?${new URLSearchParams({ ...(program && { program }), batal_id })}`,
      },
    ]),
  }
}

function reverseHref(asked: Record<string, string>): string {
  return `/petugas/pembayaran/reverseLaporan?${new URLSearchParams(asked)}`
}

/** The link that reverses one report. Null for who may not begin that, and for a failure that the head has decided. */
export function linkReversal(
  { actor }: Pick<Act, 'actor'>,
  program: string,
  { ids: [laporan_id], putusan }: Pick<StoredReport, 'ids' | 'putusan'>,
): Link | null {
  if (!laporan_id || !REVERSERS.includes(actor.peran) || (putusan ?? 'menunggu') !== 'menunggu') return null
  return { text: say('reverseLaporan'), href: reverseHref({ program, laporan_id }) }
}

/** What each column holds, beside the form that asks for the file. */
export const PAYMENT_COLUMNS: Section = {
  title: 'Isi berkasnya',
  isFolded: true,
  columns: ['Kolom', 'Isi'],
  rows: [
    [COLUMNS[0], 'NIK penerima, 16 angka; atau acuan dari Daftar penerima'],
    [COLUMNS[1], 'Kode atau nama program, misalnya PKH atau BPNT'],
    [COLUMNS[2], 'Bulan bantuannya, misalnya 2026-10, Okt-Des 2026, atau Triwulan IV'],
    [COLUMNS[3], `Salah satu: ${CODES.map(tellKeadaan).join(', ')}. Keadaan lain disimpan seperti tertulis`],
    [COLUMNS[4], 'Hari kejadiannya, misalnya 21/10/2026 atau 2026-10-21'],
    [COLUMNS[5], 'Rupiah; wajib untuk "dibayar"'],
    [COLUMNS[6], 'bank, pos, desa, atau bpjs; boleh kosong'],
    [COLUMNS[7], 'Hari terakhir yang masih tepat waktu; bila kosong, ketepatan waktunya tidak diketahui'],
    [COLUMNS[8], 'Untuk berapa bulan, 1 sampai 12; bila kosong, tidak diketahui apakah dibayar penuh'],
    ['nama, pengganti, pengambil', 'Boleh tidak ada; bila ada, dicocokkan dengan register'],
  ],
}
