import { hash } from 'node:crypto'
import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { recordAudit, recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { addFoto } from '../../intake/usulan/public.ts'
import { type NewFoto, readFoto } from '../../core/foto/read-foto.ts'
import { sealFoto, unsealFoto } from '../../core/foto/seal-foto.ts'
import { attempt } from '../../core/perkara/attempt.ts'
import { appliedCases } from './bagian.ts'
import { INSTRUMEN } from './instrumen/instrumen.ts'
import { type KirimanRow, listKiriman, lockKiriman } from './kiriman-store.ts'
import type { TandaTerimaFoto } from './protocol.ts'
import { MOST_FOTO } from './read-kiriman.ts'
import { findPictured } from '../../benefits/verifikasi/public.ts'

export const FOTO_SOAL = INSTRUMEN.blok.flatMap(({ soal }) => soal).filter(({ jenis }) => jenis === 'foto')

/**
 * Stores a photo of a phone's submission, without the camera's metadata. What has happened to the case since does not
 * matter. Problems: kiriman.tidak_ada, kiriman.foto_cukup, masukan.ramai.
 */
export async function receiveFoto(
  deps: ActDeps,
  actor: Actor,
  { ponsel_id, kiriman_id, bytes }: { ponsel_id: string; kiriman_id: string; bytes: Buffer },
): Promise<TandaTerimaFoto> {
  const sidik = hash('sha256', bytes)
  const where = sql`k.kiriman_id = ${kiriman_id} and k.ponsel_id = ${ponsel_id}`
  const rows = await runAct(deps, actor, (act) => listKiriman(act, where))
  const announcedIn = ({ foto }: KirimanRow) => foto.find((one) => one.sidik === sidik)
  const row = rows.toSorted((a, b) => Number(a.kembar) - Number(b.kembar)).find(announcedIn) ?? rows[0]
  if (!row) throw new Problem('kiriman.tidak_ada')
  const read = await readFoto(bytes)
  if ('galat' in read && read.galat === 'ramai') throw new Problem('masukan.ramai')
  const foto = { label: announcedIn(row)?.label ?? '', sidik, picture: 'galat' in read ? null : read }
  await runAct(deps, actor, (act) => storeFoto(act, row.terima_id, foto))
  return { kiriman_id, sidik, status: foto.picture ? 'diterima' : 'rusak' }
}

/** The same bytes again are the same photo. `picture` is null when they are no picture. */
export async function storeFoto(
  act: Act,
  terima_id: string,
  { label, sidik, picture }: { label: string; sidik: string; picture: NewFoto | null },
): Promise<void> {
  const row = await lockKiriman(act, terima_id)
  const { kode_kabkota, penelitian } = row
  const foto_id = uuidFrom(terima_id, sidik)
  const stored = await listFoto(act, row)
  if (stored.some((one) => one.foto_id === foto_id)) return
  if (stored.length >= MOST_FOTO) throw new Problem('kiriman.foto_cukup')
  // after a person was erased, a late picture of their home is not kept
  const hasKey = (await openSubjectKeys(act, [terima_id])).has(terima_id)
  const sealed = picture && hasKey ? await sealFoto(act, placeOf(terima_id, foto_id), picture) : null
  await insertRows(act.tx, 'kiriman_foto', [
    {
      foto_id,
      terima_id,
      keterangan: FOTO_SOAL.find(({ nama }) => nama === label)?.teks ?? 'Foto lain',
      sidik,
      rusak: picture === null,
      isi_enc: sealed?.isi_enc ?? null,
      kecil_enc: sealed?.kecil_enc ?? null,
      penelitian,
      kode_kabkota,
    },
  ])
  await recordAudit(act, {
    jenis: 'kiriman.add_foto',
    kode_kabkota,
    subject_id: null,
    isi: { terima_id, foto_id },
  })
  await copyFoto(act, row, foto_id)
}

/** A correction gets the photos of what it replaces: those that it names, or from the plain page all. */
export async function inheritFoto(act: Act, row: KirimanRow): Promise<void> {
  const { mengganti, petugas_id, terima_id } = row
  if (mengganti === null) return
  const where = sql`k.kiriman_id = ${mengganti} and k.petugas_id = ${petugas_id} and k.terima_id <> ${terima_id}`
  for (const earlier of await listKiriman(act, where)) {
    if (!(await openSubjectKeys(act, [earlier.terima_id])).has(earlier.terima_id)) continue
    for (const { foto_id, sidik, keterangan, isi_enc, kecil_enc } of await listFoto(act, earlier)) {
      if (isi_enc === null || (row.ponsel_id !== null && !row.foto.some((one) => one.sidik === sidik)))
        continue
      const place = placeOf(earlier.terima_id, foto_id)
      const jpeg = await unsealFoto(act, place, isi_enc, 'besar')
      const kecil = kecil_enc && (await unsealFoto(act, place, kecil_enc, 'kecil'))
      const label = FOTO_SOAL.find(({ teks }) => teks === keterangan)?.nama ?? ''
      await attempt(act, () => storeFoto(act, terima_id, { label, sidik, picture: { jpeg, kecil } }))
    }
  }
}

/**
 * Gives a visit's photos to the cases that took it, from where they go to the ministry. A case that has ended or has
 * enough does without: who decides sees them all in the findings.
 */
export async function copyFoto(act: Act, row: KirimanRow, only?: string): Promise<void> {
  const ids = appliedCases(row.bagian)
  if (row.tujuan !== 'kunjungan' || row.petugas_id !== act.actor.petugas_id || ids.length === 0) return
  const { rows: cases } = await sql<PerkaraRow>`
    select * from perkara where perkara_id = any (${ids}::uuid[]) and tenggat is not null`.execute(act.tx)
  for (const { foto_id, isi_enc, kecil_enc } of await listFoto(act, row)) {
    if (isi_enc === null || (only ?? foto_id) !== foto_id) continue
    const place = placeOf(row.terima_id, foto_id)
    const jpeg = await unsealFoto(act, place, isi_enc, 'besar')
    const kecil = kecil_enc && (await unsealFoto(act, place, kecil_enc, 'kecil'))
    for (const perkara of cases) await attempt(act, () => addFoto(act, perkara, { jpeg, kecil }))
  }
}

/** A picture. The people of its cases can read that it was opened. Problem foto.tidak_ada. */
export async function openFotoKiriman(
  act: Act,
  foto_id: string,
  keperluan: Keperluan,
  isSmall: boolean,
): Promise<Buffer> {
  const { rows } = await sql<StoredFoto & { terima_id: string; kode_kabkota: string }>`
    select foto_id, terima_id, isi_enc, kecil_enc, kode_kabkota from kiriman_foto where foto_id = ${foto_id}`.execute(
    act.tx,
  )
  const [row] = rows
  if (!row?.isi_enc || !(await openSubjectKeys(act, [row.terima_id])).has(row.terima_id))
    throw new Problem('foto.tidak_ada')
  const { terima_id, isi_enc, kecil_enc, kode_kabkota } = row
  const people = await findPictured(act, terima_id, kode_kabkota)
  await recordAuditBulk(
    act,
    (people.length > 0 ? people : [null]).map((subject_id) => {
      return { jenis: 'individu.open_foto', kode_kabkota, subject_id, isi: { foto_id, keperluan } }
    }),
  )
  const place = placeOf(terima_id, foto_id)
  return isSmall && kecil_enc
    ? unsealFoto(act, place, kecil_enc, 'kecil')
    : unsealFoto(act, place, isi_enc, 'besar')
}

interface StoredFoto {
  foto_id: string
  isi_enc: Buffer | null
  kecil_enc: Buffer | null
}

type ListedFoto = StoredFoto & { sidik: string; keterangan: string }

export async function listFoto({ tx }: Act, { terima_id, kode_kabkota }: KirimanRow): Promise<ListedFoto[]> {
  const { rows } = await sql<ListedFoto>`
    select foto_id, sidik, keterangan, isi_enc, kecil_enc from kiriman_foto
    where terima_id = ${terima_id} and kode_kabkota = ${kode_kabkota} order by waktu, keterangan`.execute(tx)
  return rows
}

function placeOf(terima_id: string, foto_id: string) {
  return { table: 'kiriman_foto', foto_id, subject_id: terima_id } as const
}
