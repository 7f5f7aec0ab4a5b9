import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { runAct } from '../../../platform/audit/act.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireRole } from '../../../platform/http/session.ts'
import { addFotoHunian, findPerson } from '../../../records/individu/public.ts'
import { limitToFile } from '../../../platform/http/upload.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { FOTO_MASUK_BYTES, type FotoGalat } from '../../../core/foto/foto.ts'
import { addFoto } from '../../../intake/usulan/public.ts'
import { type NewFoto, readFoto } from '../../../core/foto/read-foto.ts'
import { openCase } from './case-store.ts'
import type { FormRequest } from '../forms/form-page.tsx'
import type { OfficeDeps } from '../frame/office.ts'
import type { SentBody } from '../forms/take-form.ts'

/** Roles that visit or check a case, and may add photos. */
export const PHOTOGRAPHERS: readonly string[] = ['petugas_lapangan', 'verifikator']

/** What happened to a sent picture: stored, one too many, or what is wrong with it. */
type Result = 'ada' | 'cukup' | 'selesai' | FotoGalat

/**
 * POST /petugas/kasus/:perkara_id/foto and /petugas/individu/:individu_id/foto: a foto from a visit, encoded again to remove
 * the camera's metadata.
 */
export function addFotoRoutes(scope: FastifyInstance, deps: OfficeDeps): void {
  const options = limitToFile(FOTO_MASUK_BYTES)
  scope.post('/petugas/kasus/:perkara_id/foto', options, async (request: FormRequest, reply) => {
    const { perkara_id } = request.params
    const result = await addCaseFoto(deps, request)
    if (result === 'selesai') throw new Problem('perkara.langkah_salah')
    return sendAnswer(reply, redirectAnswer(`/petugas/kasus/${perkara_id}?foto=${result}`))
  })
  const schema = { params: Type.Object({ individu_id: Uuid }) }
  scope
    .withTypeProvider<TypeBoxTypeProvider>()
    .post('/petugas/individu/:individu_id/foto', { ...options, schema }, async (request, reply) => {
      const actor = requireRole(request, PHOTOGRAPHERS)
      const { individu_id } = request.params
      await runAct(deps, actor, (act) => findPerson(act, individu_id))
      const result = await take(request, (read) =>
        runAct(deps, actor, (act) => addFotoHunian(act, individu_id, read)),
      )
      const seen = `keperluan=diperiksa&foto=${result}`
      return sendAnswer(reply, redirectAnswer(`/petugas/individu/${individu_id}?${seen}`))
    })
}

/** Stores the photo of a form with its case. When the case has ended meanwhile, the page says so beside what was typed. */
export async function addCaseFoto(deps: OfficeDeps, request: FormRequest): Promise<Result> {
  const actor = requireRole(request, PHOTOGRAPHERS)
  const { perkara } = await runAct(deps, actor, (act) => openCase(act, deps, request.params.perkara_id))
  if (perkara.jenis !== 'usulan') throw new Problem('perkara.langkah_salah')
  if (perkara.tenggat === null) return 'selesai'
  return take(request, (read) => runAct(deps, actor, (act) => addFoto(act, perkara, read)))
}

async function take(
  { body }: Pick<FastifyRequest, 'body'>,
  store: (read: NewFoto) => Promise<Result>,
): Promise<Result> {
  const { foto } = body as SentBody
  const read = await readFoto(Buffer.isBuffer(foto) ? foto : new Uint8Array())
  return 'galat' in read ? read.galat : store(read)
}
