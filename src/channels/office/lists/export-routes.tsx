import { buffer } from 'node:stream/consumers'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { type Static, Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { IMPOR } from '../../../intake/impor/pages/impor-pages.tsx'
import { findImpor } from '../../../intake/impor/store/impor-store.ts'
import { exportVillage, openVillage } from '../../../intake/impor/register/export-register.ts'
import { writeOpensid } from '../../../intake/impor/register/opensid.ts'
import { requireHandedOver } from '../../../intake/impor/result-store.ts'
import { REGISTER_ROLES } from '../../../intake/impor/run-impor.ts'
import { sidikOf } from '../../../platform/keys/file-store.ts'
import { XLSX_TYPE } from '../../../platform/lib/formats/xlsx-write.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { openBpjsFile } from '../../../benefits/pbi/bpjs-store.ts'
import { KodeDesa, Uuid } from '../../../core/perkara/fields.ts'
import { findOwnName } from '../../../core/petugas/petugas-store.ts'
import { askTanda, recordTanda, requireTanda } from '../../../core/petugas/tanda-kunci.ts'
import { sendPage } from '../frame/add-page.tsx'
import type { OfficeDeps } from '../frame/office.ts'
import { showSign } from '../forms/sign-page.tsx'

/** A file with the data of many people, which leaves the program. */
interface ExportFile {
  nama: string
  isi: string | Buffer
  /** Without it, a CSV. */
  type?: string
  kode_kabkota: string
  /** The page with its link. */
  from: string
}

export const Signature = Type.Object({
  peristiwa_id: Uuid,
  isi_tanda: Type.String({ maxLength: 200 }),
  tanda: Type.String({ maxLength: 5000 }),
})
const REGISTER = `${IMPOR}/register`
const PESERTA = '/petugas/peserta'
const Result = Type.Object({ impor_id: Uuid, nama: Type.Enum(['hasil.csv', 'hasil.xlsx']) })
const Village = Type.Object({
  kode_desa: KodeDesa,
  bentuk: Type.Enum(['siks', 'opensid', 'opensid_xlsx', 'dtks']),
})

/**
 * GET /petugas/impor/register/ekspor.csv: the people of a village, as SIKS-NG, OpenSID, older lists of the DTKS and this
 * program can read them. OpenSID takes only the workbook, `opensid_xlsx`.
 * GET /petugas/peserta/:berkas_id.csv: a file for BPJS, or BPJS's answer, byte for byte as its SHA-256 says. Officers
 * sign the file's hash with their passkey before they get it.
 * GET /petugas/impor/:impor_id/tanda/:nama: the same for the result of an import that another officer sent.
 */
export function addExportPages(scope: FastifyInstance, deps: OfficeDeps): void {
  const routes = scope.withTypeProvider<TypeBoxTypeProvider>()
  const village = { path: `${REGISTER}/ekspor.csv`, schema: { querystring: Village } }
  const readVillage =
    ({ kode_desa, bentuk }: Static<typeof Village>) =>
    async (act: Act) => {
      if (!REGISTER_ROLES.includes(act.actor.peran)) throw new Problem('sesi.peran_salah')
      return {
        ...(await copyVillage(act, kode_desa, bentuk)),
        kode_kabkota: kode_desa.slice(0, 4),
        from: REGISTER,
      }
    }
  routes.get(village.path, { schema: village.schema }, (request, reply) =>
    sendExport(request, reply, deps, readVillage(request.query)),
  )
  routes.post(village.path, { schema: { ...village.schema, body: Signature } }, (request, reply) =>
    sendExport(request, reply, deps, readVillage(request.query), request.body),
  )
  const bpjs = {
    path: `${PESERTA}/:berkas_id.csv`,
    schema: { params: Type.Object({ berkas_id: Uuid }) },
  }
  const readBpjs = (berkas_id: string) => async (act: Act) => {
    const { isi, waktu, kode_kabkota } = await openBpjsFile(act, berkas_id)
    return { nama: `bpjs-${waktu.toISOString().slice(0, 10)}.csv`, isi, kode_kabkota, from: PESERTA }
  }
  routes.get(bpjs.path, { schema: bpjs.schema }, (request, reply) =>
    sendExport(request, reply, deps, readBpjs(request.params.berkas_id)),
  )
  routes.post(bpjs.path, { schema: { ...bpjs.schema, body: Signature } }, (request, reply) =>
    sendExport(request, reply, deps, readBpjs(request.params.berkas_id), request.body),
  )
  const result = { path: `${IMPOR}/:impor_id/tanda/:nama`, schema: { params: Result } }
  routes.get(result.path, { schema: result.schema }, (request, reply) =>
    signResult(request, reply, deps, request.params),
  )
  routes.post(result.path, { schema: { ...result.schema, body: Signature } }, (request, reply) =>
    signResult(request, reply, deps, request.params, request.body),
  )
}

async function copyVillage(
  act: Act,
  kode_desa: string,
  bentuk: Static<typeof Village>['bentuk'],
): Promise<Pick<ExportFile, 'nama' | 'isi' | 'type'>> {
  if (bentuk !== 'opensid_xlsx')
    return { nama: `${bentuk}-${kode_desa}.csv`, isi: await exportVillage(act, kode_desa, bentuk) }
  const nama = await findOwnName(act)
  // the day and not the hour: the file must stay the same until it is signed
  const about = [[say('unduhan.diambil'), `${nama}, ${formatTanggalOf('id', act.now)}`]] as const
  const isi = await buffer(writeOpensid([await openVillage(act, kode_desa)], about))
  return { nama: `opensid-${kode_desa}.xlsx`, isi, type: XLSX_TYPE }
}

/** Sends the file, or asks for a signature over it. Without one nothing is sent, and nothing stays recorded. */
export async function sendExport(
  request: FastifyRequest,
  reply: FastifyReply,
  deps: OfficeDeps,
  read: (act: Act) => Promise<ExportFile>,
  signed?: Static<typeof Signature>,
): Promise<FastifyReply> {
  const actor = requireActor(request)
  const peristiwa_id = signed?.peristiwa_id ?? uuid7(new Date())
  // a signature that was used already, because the button was pressed twice, is asked for again
  if (signed) await recordTanda(deps, actor, signed).catch(ignoreRefused)
  const file = await runAct(deps, actor, (act) => takeExport(act, peristiwa_id, read)).catch(keepUnsigned)
  if (!(file instanceof Problem)) {
    const type = file.type ?? 'text/csv; charset=utf-8'
    return sendDownload(reply, { name: file.nama, type, body: file.isi })
  }
  return askFor(reply, deps, { peristiwa_id, problem: file })
}

/** The page where an officer signs for a file, which the problem names. */
async function askFor(
  reply: FastifyReply,
  deps: OfficeDeps,
  { peristiwa_id, problem: { data } }: { peristiwa_id: string; problem: Problem },
): Promise<FastifyReply> {
  const asked = await askTanda(deps, requireActor(reply.request), String(data['sidik']))
  const rows = [[say('ekspor.berkas'), String(data['nama'])]] as const
  const from = String(data['from'])
  return sendPage(reply, deps, {
    isIndonesian: true,
    show: (_, { frame }) => showSign({ frame, body: { peristiwa_id }, rows, asked, file: { from } }),
  })
}

/** Asks for a signature over the result of an import that somebody else sent, and leads to it. */
async function signResult(
  request: FastifyRequest,
  reply: FastifyReply,
  deps: OfficeDeps,
  { impor_id, nama }: Static<typeof Result>,
  signed?: Static<typeof Signature>,
): Promise<FastifyReply> {
  const actor = requireActor(request)
  const peristiwa_id = signed?.peristiwa_id ?? uuid7(new Date())
  if (signed) await recordTanda(deps, actor, signed).catch(ignoreRefused)
  const from = `${IMPOR}/${impor_id}`
  const problem = await runAct(deps, actor, async (act) => {
    const impor = await findImpor(act, impor_id)
    if (!impor) throw new Problem('impor.tidak_ada')
    await requireHandedOver(act, impor, peristiwa_id)
  }).catch(keepUnsigned)
  if (!problem) return sendAnswer(reply, redirectAnswer(`${from}/${nama}?tanda=${peristiwa_id}`))
  const named = new Problem(problem.code, { ...problem.data, nama, from })
  return askFor(reply, deps, { peristiwa_id, problem: named })
}

function keepUnsigned(problem: unknown): Problem {
  if (problem instanceof Problem && problem.code === 'petugas.perlu_tanda') return problem
  throw problem
}

async function takeExport(
  act: Act,
  peristiwa_id: string,
  read: (act: Act) => Promise<ExportFile>,
): Promise<ExportFile> {
  const file = await read(act)
  const { nama, isi, kode_kabkota, from } = file
  const content = { peristiwa_id, tindakan: 'export', nama, sidik: sidikOf(Buffer.from(isi)) }
  await requireTanda(act, content).catch((problem) => {
    throw problem instanceof Problem ? new Problem(problem.code, { ...problem.data, nama, from }) : problem
  })
  await recordAudit(act, { jenis: 'berkas.export', kode_kabkota, subject_id: null, isi: content })
  return file
}

export function ignoreRefused(error: unknown): void {
  if (!(error instanceof Problem)) throw error
}
