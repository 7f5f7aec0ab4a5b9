import { recordAudit } from '../../platform/audit/audit-store.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { readChunks } from '../../platform/lib/formats/csv/csv-file.ts'
import { checkLimit } from '../../platform/lib/limits.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { Act } from '../../platform/audit/act.ts'
import type { TableChoice } from '../../platform/lib/formats/table/table-question.ts'
import { type Anggaran, listAnggaran } from '../../core/kepesertaan/anggaran.ts'
import { type ImporRun, openKept } from './store/impor-run.ts'
import { type Impor, lockImpor, markTakenBack } from './store/impor-store.ts'
import type { Settled } from './susunan/settle-susunan.ts'
import { saveSusunan } from './susunan/susunan-store.ts'
import { villageOf } from './read/layout/susunan.ts'
import { enqueueImpor } from './impor-jobs.ts'
import { doorOf } from './list-kinds.ts'
import { type ImporInput, mayImport, receiveImpor } from './run-impor.ts'
import { replaceHeld } from './store/held-files.ts'

/** The source of a file whose sender named none. */
export const NO_SOURCE = 'berkas kiriman'
export const PAYMENTS_FORM = '/petugas/pembayaran/recordPembayaran?berkas_pembayaran='
/** A new file can't be in these stages yet: the officer has sent it before. */
const CHECKED: readonly string[] = ['ditinjau', 'disimpan', 'selesai']

/** Who may bring a register in may record payments too. */
export function mayTake(actor: Actor, kind: string): boolean {
  return mayImport(actor, doorOf(kind) === 'usulan' ? 'usulan' : 'register')
}

/** What a waiting file is, if its sender has said that it belongs to another door. */
export function findAstray({ tahap, tujuan, susunan }: Impor): string | null {
  return tahap === 'disusun' && susunan?.jenis && doorOf(susunan.jenis) !== tujuan ? susunan.jenis : null
}

/** Stores the encrypted file, and enqueues its job. */
export async function takeFile(
  run: ImporRun,
  actor: Actor,
  input: ImporInput,
  canAsk = false,
): Promise<Settled> {
  const nama_berkas = input.nama_berkas.replace(/[^\p{L}\p{N} ._()-]/gu, '_').slice(0, 200)
  const { impor, asked } = await receiveImpor(run, actor, { ...input, nama_berkas, lewat_halaman: canAsk })
  if (impor.tahap !== 'selesai' && impor.tahap !== 'disusun') await run.act((act) => enqueueImpor(act, impor))
  return { impor, asked }
}

/** Brings a page's file to the door of its kind, or lets it wait for an officer who has that door. Returns the next page. */
export async function leadFile(
  run: ImporRun,
  actor: Actor,
  kind: string,
  input: ImporInput,
): Promise<string> {
  const tujuan = mayTake(actor, kind) ? (doorOf(kind) ?? 'usulan') : 'usulan'
  if (tujuan === 'pembayaran') return PAYMENTS_FORM + (await keepForForm(run, actor, input.chunks))
  const isOpen = doorOf(kind) !== tujuan || kind === 'penerima' || kind === 'pergi'
  const said = { ...input.said, ...(isOpen && { jenis: kind }) }
  const { impor } = await takeFile(run, actor, { ...input, tujuan, said }, true)
  const isAsked = impor.tahap === 'disusun' && !findAstray(impor)
  return `/petugas/impor/${impor.impor_id}${isAsked ? '/kolom' : CHECKED.includes(impor.tahap) ? '?lagi=ya' : ''}`
}

/** The same for a file that came in at a wrong door. Its import there is withdrawn, unless it has stored something. */
export async function leadImpor(run: ImporRun, actor: Actor, impor: Impor, kind: string): Promise<string> {
  const { impor_id, nama_berkas, tanggal, kamus, susunan, kode_kabkota } = impor
  if (!mayTake(actor, kind) && impor.tahap === 'disusun' && susunan) {
    await run.act((act) =>
      saveSusunan(act, impor, { susunan: { ...susunan, jenis: kind }, kamus }, 'disusun'),
    )
    return `/petugas/impor/${impor_id}`
  }
  const kode_desa = villageOf(impor.kode_wilayah)
  const next = await leadFile(run, actor, kind, {
    nama_berkas,
    tanggal,
    asal: impor.asal ?? NO_SOURCE,
    chunks: readChunks(await openKept(run, impor)),
    said: kode_desa ? { kode_desa } : {},
  })
  await run.act(async (act) => {
    if (['disusun', 'ditinjau'].includes((await lockImpor(act, impor)).tahap)) await markTakenBack(act, impor)
    await replaceHeld(act, impor, { berbeda: true })
    await recordAudit(act, {
      jenis: 'impor.arrange',
      kode_kabkota,
      subject_id: null,
      isi: { impor_id, daftar: kind },
    })
  })
  return next
}

/** The programmes made by form whose names this officer keeps, as kinds of lists. */
export async function listLocalKinds(act: Act): Promise<TableChoice[]> {
  const { peran, kabkota, tugas } = act.actor
  const isOwn = ({ kode_desa, mendadak }: Anggaran): boolean =>
    !mendadak &&
    peran === (kode_desa ? 'operator_desa' : 'verifikator') &&
    tugas.some((kode) => (kode_desa ?? kabkota).startsWith(kode))
  return (await listAnggaran(act, kabkota)).filter(isOwn).map(({ anggaran_id, nama, mulai }) => ({
    nilai: anggaran_id,
    label: `Penerima ${nama} (${mulai.slice(0, 4)})`,
  }))
}

/** Returns the form of such a programme, with the file. Problem masukan.tidak_sah. */
export async function leadLocal(
  run: ImporRun,
  actor: Actor,
  kind: string,
  chunks: AsyncIterable<Buffer>,
): Promise<string> {
  if (!(await run.act(listLocalKinds)).some(({ nilai }) => nilai === kind))
    throw new Problem('masukan.tidak_sah', { isian: 'isi' })
  return `/petugas/anggaran/uploadPenerima?anggaran_id=${kind}&tabel=${await keepForForm(run, actor, chunks)}`
}

/** Returns the name of the stored file. */
async function keepForForm(
  { berkas }: ImporRun,
  actor: Actor,
  chunks: AsyncIterable<Buffer>,
): Promise<string> {
  if (!berkas) throw new Problem('masukan.tidak_sah', { isian: 'isi' })
  const pieces: Buffer[] = []
  let bytes = 0
  for await (const chunk of chunks) {
    bytes += chunk.length
    checkLimit('fileBytes', bytes)
    pieces.push(chunk)
  }
  return berkas.within(actor.kabkota).receive(Buffer.concat(pieces), 'expires')
}
