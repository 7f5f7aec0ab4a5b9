import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, type ActDeps, getFileStore } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { addOfficerRoute } from '../../platform/http/officer-route.ts'
import { scanDownload } from '../../platform/http/download.ts'
import { sidikOf } from '../../platform/keys/file-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { getPengesahan } from './pengesahan-store.ts'
import { getSurat } from './surat/print-surat.ts'
import { findSentLetter } from './batch/read-batch.ts'
import { LETTER_READERS } from './pengesahan.ts'

/**
 * GET /petugas/pengesahan/:pengesahan_id/surat.pdf: the last printed letter, to be signed; .../bertanda-tangan: the
 * signed letter.
 */
export function pengesahanRoutes(deps: ActDeps): (app: FastifyInstance) => void {
  return (app) => {
    for (const [file, name, read] of [
      ['surat.pdf', 'surat-pengesahan', getSurat],
      ['bertanda-tangan', 'surat-bertanda-tangan', getSigned],
    ] as const)
      addOfficerRoute(app, deps, {
        path: `/petugas/pengesahan/:pengesahan_id/${file}`,
        peran: LETTER_READERS,
        params: Type.Object({ pengesahan_id: Uuid }),
        answer: async (act, { params }) =>
          scanDownload(name, await download(act, params.pengesahan_id, read)),
      })
  }
}

/** Reads a letter and writes down who took it. */
async function download(
  act: Act,
  pengesahan_id: string,
  read: (act: Act, pengesahan_id: string) => Promise<Buffer>,
): Promise<Buffer> {
  const { kode_kabkota } = await getPengesahan(act, pengesahan_id)
  const bytes = await read(act, pengesahan_id)
  const isi = { pengesahan_id, sidik: sidikOf(bytes) }
  await recordAudit(act, { jenis: 'pengesahan.open_surat', kode_kabkota, subject_id: null, isi })
  return bytes
}

/**
 * The signed file of an endorsed batch, or the one that waits for the second officer. Problem
 * pengesahan.belum_diunggah.
 */
async function getSigned(act: Act, pengesahan_id: string): Promise<Buffer> {
  const batch = await getPengesahan(act, pengesahan_id)
  const berkas = batch.berkas ?? (await findSentLetter(act, batch))?.berkas
  if (!berkas) throw new Problem('pengesahan.belum_diunggah')
  const bytes = await getFileStore(act).get(berkas)
  if (!bytes) throw new Error('a signed letter is missing from the file store: restore it')
  return bytes
}
