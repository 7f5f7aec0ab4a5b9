import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { type Act, type ActDeps, getFileStore, runAct } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { requireActor } from '../../platform/http/session.ts'
import { sendDownload } from '../../platform/http/download.ts'
import { sidikOf } from '../../platform/keys/file-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { scanType } from '../../platform/lib/formats/scan.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { getPengesahan } from './pengesahan-store.ts'
import { getSurat } from './print-surat.ts'
import { findSentLetter } from './read-batch.ts'

/** The two officers who compare a letter with its batch, and who signs it. */
export const LETTER_READERS: readonly string[] = ['verifikator', 'kepala_opd', 'penandatangan']

/**
 * GET /petugas/pengesahan/:pengesahan_id/surat.pdf: the last printed letter, to be signed; .../bertanda-tangan: the
 * signed letter.
 */
export function pengesahanRoutes(deps: ActDeps): (app: FastifyInstance) => void {
  const send = async (
    request: FastifyRequest,
    reply: FastifyReply,
    name: string,
    read: (act: Act) => Promise<Buffer>,
  ) => {
    const actor = requireActor(request)
    if (!LETTER_READERS.includes(actor.peran)) throw new Problem('sesi.peran_salah')
    const bytes = await runAct(deps, actor, read)
    const type = scanType(bytes) ?? 'application/octet-stream'
    return sendDownload(reply, { name: `${name}.${type.split('/')[1]}`, type, body: bytes })
  }
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    const schema = { params: Type.Object({ pengesahan_id: Uuid }) }
    const path = '/petugas/pengesahan/:pengesahan_id'
    routes.get(`${path}/surat.pdf`, { schema }, (request, reply) =>
      send(request, reply, 'surat-pengesahan', (act) =>
        download(act, request.params.pengesahan_id, getSurat),
      ),
    )
    routes.get(`${path}/bertanda-tangan`, { schema }, (request, reply) =>
      send(request, reply, 'surat-bertanda-tangan', (act) =>
        download(act, request.params.pengesahan_id, getSigned),
      ),
    )
  }
}

/** Reads a letter and writes down who took it. */
export async function download(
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
