import type { FastifyInstance, FastifyReply } from 'fastify'
import { type Act, getFileStore, runAct } from '../audit/act.ts'
import { recordAudit } from '../audit/audit-store.ts'
import { requireActor } from '../http/session.ts'
import { Problem } from '../lib/problem.ts'
import { RECORDERS } from '../perkara/steps.ts'
import { findUsul } from '../perkara/usul-store.ts'
import { subjectOf } from '../perkara/write-steps.ts'
import { readCase } from './case-store.ts'
import type { OfficeDeps } from './office.ts'

interface Asked {
  Params: { perkara_id: string; pencatatan_id: string }
}

/** The document behind a record: from the page of a case, and for the two officers of a record that is about no single case. */
export function addDokumenRoutes(scope: FastifyInstance, deps: OfficeDeps): void {
  scope.get<Asked>('/petugas/kasus/:perkara_id/dokumen/:pencatatan_id', async (request, reply) => {
    const nama = await runAct(deps, requireActor(request), (act) => openOfCase(act, deps, request.params))
    return sendDokumen(reply, deps, nama)
  })
  scope.get<Asked>('/petugas/dokumen/:pencatatan_id', async (request, reply) => {
    const nama = await runAct(deps, requireActor(request), (act) => openOfAct(act, request.params))
    return sendDokumen(reply, deps, nama)
  })
}

/** Exactly the files that the page of the case offers to this officer. */
async function openOfCase(
  act: Act,
  deps: OfficeDeps,
  { perkara_id, pencatatan_id }: Asked['Params'],
): Promise<string> {
  const { kind, perkara, steps, prepared } = await readCase(act, deps, perkara_id)
  const nama =
    prepared?.usul_id === pencatatan_id
      ? prepared.input.berkas_dokumen
      : steps.find((step) => step.pencatatan?.pencatatan_id === pencatatan_id)?.pencatatan?.berkas
  if (!nama) throw new Problem('perkara.tidak_ada')
  await recordAudit(act, {
    jenis: 'pencatatan.download',
    kode_kabkota: perkara.kode_kabkota,
    perkara_id,
    subject_id: subjectOf(kind, perkara),
    isi: { pencatatan_id },
  })
  return nama
}

async function openOfAct(act: Act, { pencatatan_id }: Asked['Params']): Promise<string> {
  if (!RECORDERS.includes(act.actor.peran)) throw new Problem('sesi.peran_salah')
  const usul = await findUsul(act, pencatatan_id)
  if (!usul || !('berkas_dokumen' in usul.isi)) throw new Problem('perkara.tidak_ada')
  const { kode_kabkota } = usul
  await recordAudit(act, {
    jenis: 'pencatatan.download',
    kode_kabkota,
    subject_id: null,
    isi: { pencatatan_id },
  })
  return String(usul.isi.berkas_dokumen)
}

/** By the first bytes, because what was uploaded may be anything. */
const TYPES = [
  { start: '25504446', media: 'application/pdf', ending: 'pdf' },
  { start: 'ffd8ff', media: 'image/jpeg', ending: 'jpg' },
  { start: '89504e47', media: 'image/png', ending: 'png' },
] as const

async function sendDokumen(reply: FastifyReply, deps: OfficeDeps, nama: string): Promise<FastifyReply> {
  const bytes = await getFileStore(deps).get(nama)
  if (!bytes) throw new Problem('perkara.tidak_ada')
  const type = TYPES.find(({ start }) => bytes.toString('hex', 0, 4).startsWith(start))
  return reply
    .type(type?.media ?? 'application/octet-stream')
    .header('content-disposition', `attachment; filename="dokumen.${type?.ending ?? 'bin'}"`)
    .header('cache-control', 'no-store')
    .send(bytes)
}
