import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { sql } from 'kysely'
import { type Static, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { Kata } from '../../core/perkara/fields.ts'
import { decideKeberatan, reviewKeberatan } from '../../oversight/keberatan/decide-keberatan.ts'
import { READERS } from '../../oversight/keberatan/look-keberatan.ts'
import { submitKeberatan } from '../../oversight/keberatan/submit-keberatan.ts'
import { readCase } from '../office/case/case-store.ts'
import type { OfficeDeps } from '../office/frame/office.ts'
import { ByNomor, type FormerCodes, Id, onlyFor, openOfKind, runAdapted, takeStep } from './adapt.ts'
import { CASE_CODES } from './sanggahan-routes.ts'

const NewKeberatan = Type.Object({
  keberatan_id: Id,
  usulan_id: Id,
  kanal: Type.Enum(['kertas', 'loket', 'suara']),
  isi: Kata,
})
export const KeberatanStep = Type.Union([
  Type.Object({
    tindakan: Type.Literal('reviewKeberatan'),
    peristiwa_id: Id,
    usul: Type.Enum(['kabul', 'tolak']),
  }),
  Type.Object({
    tindakan: Type.Literal('decideKeberatan'),
    peristiwa_id: Id,
    hasil: Type.Enum(['dikabulkan', 'ditolak']),
    kata: Kata,
  }),
])

/** For what is wrong with the case that an appeal is about. */
export const USULAN_CODES: FormerCodes = {
  'perkara.tidak_ada': 'usulan.tidak_ada',
  'perkara.langkah_salah': 'usulan.langkah_salah',
}

/** GET and POST /keberatan, GET /keberatan/:nomor (the person's words) and POST /keberatan/:nomor/langkah. */
export function addKeberatanRoutes(app: FastifyInstance, deps: OfficeDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const reading = onlyFor(READERS, { petugas_lapangan: 'sanggahan.bukan_pemeriksa' })
  routes.get('/keberatan', reading, (request) => runAdapted(deps, request, CASE_CODES, listOpen))
  routes.get('/keberatan/:nomor', { ...reading, schema: { params: ByNomor } }, (request) =>
    runAdapted(deps, request, CASE_CODES, (act) => readSaid(act, deps, request.params.nomor)),
  )
  const typing = { ...onlyFor(['operator_desa']), schema: { body: NewKeberatan } }
  routes.post('/keberatan', typing, async (request, reply) => {
    const { keberatan_id, usulan_id, kanal, isi } = request.body
    const peristiwa_id = uuidFrom(keberatan_id.toLowerCase(), 'submitKeberatan')
    const sent = { perkara_id: keberatan_id, peristiwa_id, akar_id: usulan_id.toLowerCase(), kanal, isi }
    await runAdapted(deps, request, USULAN_CODES, (act) => takeStep(act, submitKeberatan, sent))
    return reply.code(201).send({ keberatan_id })
  })
  const stepping = { ...reading, schema: { params: ByNomor, body: KeberatanStep } }
  routes.post('/keberatan/:nomor/langkah', stepping, async (request, reply) => {
    const { params, body } = request
    await runAdapted(deps, request, CASE_CODES, (act) => stepKeberatan(act, deps, params.nomor, body))
    return reply.code(204).send()
  })
}

/** The oldest 200 that wait for a review or a decision. */
async function listOpen(act: Act): Promise<object[]> {
  const { rows } = await sql<object>`
    select perkara_id as keberatan_id, akar_id as usulan_id, status, created_at from perkara
    where jenis = 'keberatan' and tenggat is not null and status in ('diajukan', 'ditelaah')
    order by created_at, perkara_id limit 200`.execute(act.tx)
  return rows
}

async function readSaid(act: Act, deps: OfficeDeps, nomor: string): Promise<object> {
  const { perkara_id } = await openOfKind(act, deps, 'keberatan', nomor)
  const { look } = await readCase(act, deps, perkara_id)
  const isi = look.sections.find(({ title }) => title === say('lihat_keberatan.disampaikan'))?.rows[0]?.[0]
  if (isi === undefined) throw new Problem('perkara.tidak_ada')
  return { isi }
}

export async function stepKeberatan(
  act: Act,
  deps: OfficeDeps,
  nomor: string,
  sent: Static<typeof KeberatanStep>,
): Promise<void> {
  const { perkara_id } = await openOfKind(act, deps, 'keberatan', nomor)
  const ids = { perkara_id, peristiwa_id: sent.peristiwa_id }
  await (sent.tindakan === 'reviewKeberatan'
    ? takeStep(act, reviewKeberatan, { ...ids, alasan: sent.usul })
    : takeStep(act, decideKeberatan, { ...ids, ke: sent.hasil, kata: sent.kata }))
}
