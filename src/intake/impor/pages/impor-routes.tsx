import { Readable } from 'node:stream'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { runBulkAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, jsonAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { acceptFiles, isFileForm, readUpload } from '../../../platform/http/upload.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { addFeaturePage } from '../../../platform/http/officer-route.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { XLSX_TYPE } from '../../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { Periode, Tanggal, Uuid } from '../../../core/perkara/fields.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { readCell } from '../../../core/penduduk/cells/cell.ts'
import { tellRow } from '../account/account.ts'
import { findAccount, openAccount } from '../account/account-store.ts'
import { previewFamilies } from '../account/preview-families.ts'
import { lookMissing } from '../check/check-whole.ts'
import { groupFindings, readRow, refuseSecret } from '../findings.ts'
import { type Column, COLUMNS } from '../../../core/table/vocabulary/header.ts'
import {
  findAstray,
  leadFile,
  leadImpor,
  mayTake,
  NO_SOURCE,
  takeFile,
  leadLocal,
  listLocalKinds,
} from '../lead-impor.ts'
import { doorOf, KINDS } from '../list-kinds.ts'
import { DaftarImporPage, IMPOR, ImporPage, mayRead } from './impor-pages.tsx'
import { type ImporDeps, type ImporRun, withSharedFiles } from '../store/impor-run.ts'
import { findImpor, findLeftImpor, type Impor, isOpen, listImpor, mayReread } from '../store/impor-store.ts'
import { tellRalat } from '../mend/tell-ralat.ts'
import { mendRow, readMore, requireMendable } from '../mend-row.ts'
import { RegisterPage } from './register-page.tsx'
import { type ResultInput, resultCsv } from '../result.ts'
import { openResult, requireHandedOver } from '../result-store.ts'
import { HiddenRowPage, RowPage } from './row-page.tsx'
import { type ImporInput, mayImport, refusalOf } from '../run-impor.ts'
import { listKept } from '../take-back/list-kept.ts'
import { findTarik, listOwnTarik } from '../take-back/tarik-store.ts'
import type { TakeBack } from './take-back-section.tsx'
import { addSusunanPage } from './susunan-routes.tsx'
import { describeAsked, findAsked, findAssumed } from '../susunan/answer-program.ts'
import { readSentAnswers } from './sent-answers.ts'
import { templateXlsx } from '../read/template.ts'
import { villagesOf } from './village-field.tsx'
import { ImporQuery } from '../describe-impor.ts'
import { resultXlsx } from '../write-result.ts'
import { findRefusedUsul } from '../../../core/perkara/approval/usul-store.ts'
import { openDifferences } from '../compare/open-differences.ts'
import { addBedaRoutes } from './beda-routes.tsx'
import { isReplaced, isUnconfirmed } from '../store/held-files.ts'
import type { TableQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { mayHandOver } from '../hand-over-impor.ts'
import { findPending } from '../store/find-pending.ts'
import { isUnsigned } from '../../../core/export/sign-export.ts'
import { typeOf } from '../../../core/export/write-file.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

const UPLOAD_BYTES_MAX = LIMITS.importBytes
const CSV = 'text/csv'
const UPLOAD_TYPES = [CSV, XLSX_TYPE, 'application/octet-stream']
const LISTED = 20

const Params = Type.Object({ impor_id: Uuid })
const Sent = Type.Object({ lagi: Type.Optional(Type.Literal('ya')), sesudah: Type.Optional(Uuid) })
/** The signature for a file that somebody else sent. */
const Signed = Type.Object({ tanda: Type.Optional(Uuid) })
const RowParams = Type.Object({ impor_id: Uuid, baris: Type.Integer({ minimum: 1 }) })
const Cell = Type.Optional(Type.String({ maxLength: 8_000 }))
const Purpose = Type.Object({
  asal: Type.String({ minLength: 2, maxLength: 40 }),
  tanggal: Tanggal,
  terdaftar_sejak: Type.Union([Periode, Type.Null()]),
})
const RowBody = Type.Object({
  kali: Type.String({ pattern: '^[0-9]{1,6}$' }),
  ...(Object.fromEntries(COLUMNS.map((kolom) => [kolom, Cell])) as Record<Column, typeof Cell>),
})

/**
 * For programs: POST /impor/usulan takes a CSV or XLSX as the request body and answers 202 once the file is stored
 * and its job is enqueued (impor-jobs.ts); GET /impor/:impor_id returns the progress. For people: the same with a
 * form and pages under /petugas/impor. Both offer the result for download, to the uploader and to the regency's
 * administrator.
 */
export function imporRoutes(deps: ImporDeps): (app: FastifyInstance) => void {
  return (app) => {
    app.register(async (scope) => {
      scope.addContentTypeParser(UPLOAD_TYPES, (_, payload, done) => done(null, payload))
      acceptFiles(scope)
      addUpload(scope, deps)
      addPages(scope, deps)
      addImporPage(scope, deps)
      addBedaRoutes(scope, deps)
      addRowPage(scope, deps)
      addSusunanPage(scope, IMPOR, (request, impor_id) => openRun(deps, request, impor_id))
      addDownloads(scope, deps, '/impor')
      addDownloads(scope, deps, IMPOR)
    })
  }
}

function addUpload(app: FastifyInstance, deps: ImporDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const schema = { querystring: ImporQuery }
  routes.post('/impor/usulan', { bodyLimit: UPLOAD_BYTES_MAX, schema }, async (request, reply) => {
    const { nama_berkas = 'usulan', tanggal, kamus, kolom_benar } = request.query
    const purpose = readPurpose(new Map(Object.entries(request.query)))
    const said = { jawaban: readSentAnswers(request.query, request.headers) }
    const input = { nama_berkas, tanggal, kamus, said, ...purpose, chunks: bodyOf(request) }
    const run = runOf(deps, request)
    const { impor, asked } = await takeFile(run, requireActor(request), {
      ...input,
      acceptsColumns: kolom_benar === 'ya',
    })
    reply.header('location', `/impor/${impor.impor_id}`)
    const open = asked && impor.tahap === 'disusun' ? describeAsked(asked) : await describeAssumed(run, impor)
    return sendAnswer(reply, jsonAnswer({ ...answerOf(impor), ...open, peringatan: asked?.warnings }, 202))
  })
  routes.post(IMPOR, { bodyLimit: UPLOAD_BYTES_MAX }, async (request, reply) => {
    const { fields, name, chunks } = await readUpload(request, new Problem('impor.berkas_terlalu_besar'))
    const actor = requireActor(request)
    const kind = fields.get('isi')
    if (kind === undefined) throw new Problem('masukan.tidak_sah', { isian: 'isi' })
    if (!doorOf(kind))
      return sendAnswer(reply, redirectAnswer(await leadLocal(runOf(deps, request), actor, kind, chunks)))
    const asal = fields.get('asal')?.trim() || NO_SOURCE
    const purpose = mayTake(actor, kind)
      ? readPurpose(new Map([...fields, ['tujuan', doorOf(kind) ?? ''], ['asal', asal]]))
      : {}
    const input = { nama_berkas: name, chunks, ...purpose }
    return sendAnswer(reply, redirectAnswer(await leadFile(runOf(deps, request), actor, kind, input)))
  })
  routes.post(`${IMPOR}/:impor_id/teruskan`, { schema: { params: Params } }, async (request, reply) => {
    const { run, impor, actor } = await openRun(deps, request, request.params.impor_id)
    const kind = findAstray(impor)
    if (!kind || !mayTake(actor, kind)) throw new Problem('impor.tidak_ada')
    return sendAnswer(reply, redirectAnswer(await leadImpor(run, actor, impor, kind)))
  })
}

/** What a file is for, when it is none of proposals. Problem masukan.tidak_sah. */
function readPurpose(fields: ReadonlyMap<string, string>): Partial<ImporInput> {
  const tujuan = (['register', 'desil'] as const).find((one) => one === fields.get('tujuan'))
  if (!tujuan) return {}
  const text = (name: string) => fields.get(name)?.trim() || null
  const purpose = { asal: text('asal'), tanggal: text('tanggal'), terdaftar_sejak: text('terdaftar_sejak') }
  if (!Value.Check(Purpose, purpose)) {
    const [fault] = Value.Errors(Purpose, purpose)
    throw new Problem('masukan.tidak_sah', { isian: fault?.instancePath.slice(1) ?? 'asal' })
  }
  return { ...purpose, tujuan }
}

function bodyOf(request: FastifyRequest): AsyncIterable<Buffer> {
  const body = isFileForm(request) ? request.raw : request.body
  if (!(body instanceof Readable)) throw new Problem('masukan.tidak_sah', { isian: 'berkas' })
  if (Number(request.headers['content-length']) > UPLOAD_BYTES_MAX)
    throw new Problem('impor.berkas_terlalu_besar')
  return limitBytes(body)
}

async function* limitBytes(body: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let bytes = 0
  for await (const chunk of body) {
    bytes += chunk.length
    if (bytes > UPLOAD_BYTES_MAX) throw new Problem('impor.berkas_terlalu_besar')
    yield chunk
  }
}

function runOf(deps: ImporDeps, request: FastifyRequest): ImporRun {
  const actor = requireActor(request)
  return { ...deps, act: (fn) => runBulkAct(deps, actor, fn) }
}

function addPages(app: FastifyInstance, deps: ImporDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const schema = { params: Params }
  routes.get('/impor/:impor_id', { schema }, async (request, reply) => {
    const { run, impor, actor } = await openRun(deps, request, request.params.impor_id)
    const { told: rincian } = await openAccount(run, impor)
    const isOwn = impor.petugas_id === actor.petugas_id
    const isAsked = impor.tahap === 'disusun' && isOwn
    const asked = isAsked ? describeAsked(await findAsked(run, impor)) : {}
    // not while the program polls: it opens the file
    const assumed = isOwn && !isOpen(impor) ? await describeAssumed(run, impor) : {}
    return sendAnswer(reply, jsonAnswer({ ...answerOf(impor), ...asked, ...assumed, rincian }))
  })
  addFeaturePage(app, deps, {
    path: IMPOR,
    peran: ({ actor }) => mayRead(actor),
    isIndonesian: true,
    async show(act, { context, query }) {
      const baris = await listImpor(act, LISTED)
      return (
        <DaftarImporPage
          local={await listLocalKinds(act)}
          chosen={KINDS.find(({ nilai }) => nilai === query['isi'])?.nilai}
          context={context}
          baris={baris}
          pending={await findPending(act, baris)}
          left={await findLeftImpor(act)}
          tarikList={await listOwnTarik(act)}
          actor={act.actor}
          hari={dateOf(act.now)}
        />
      )
    },
  })
  routes.get(`${IMPOR}/contoh.xlsx`, async (request, reply) => {
    requireActor(request)
    return sendDownload(reply, { name: 'usulan.xlsx', type: XLSX_TYPE, body: Readable.from(templateXlsx()) })
  })
  addFeaturePage(app, deps, {
    path: `${IMPOR}/register`,
    peran: ({ actor }) => mayImport(actor, 'register'),
    isIndonesian: true,
    async show({ actor, now }, { context }) {
      const villages = villagesOf(deps.wilayah, actor)
      return (
        <RegisterPage context={context} at={IMPOR} hari={dateOf(now)} actor={actor} villages={villages} />
      )
    },
  })
}

function addImporPage(app: FastifyInstance, deps: ImporDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const schema = { params: Params, querystring: Sent }
  routes.get(`${IMPOR}/:impor_id`, { schema }, async (request, reply) => {
    const { run: opened, impor, actor } = await openRun(deps, request, request.params.impor_id)
    const run = withSharedFiles(opened)
    const groups = ['ditinjau', 'selesai'].includes(impor.tahap) ? await groupFindings(run, impor) : null
    const kind = findAstray(impor)
    const may = {
      astray: kind ? { kind, mayGoOn: mayTake(actor, kind) } : null,
      mayMend: mayImport(actor) && impor.tujuan === 'usulan' && impor.tahap === 'selesai',
      mayDecide: mayImport(actor, impor.tujuan) && impor.tahap === 'selesai',
      mayTakeBack:
        impor.tahap === 'selesai' &&
        (actor.peran === 'operator_desa' || (actor.peran === 'verifikator' && isReplaced(impor))),
      isLeft: (await run.act(findLeftImpor)).includes(impor.impor_id),
      ralat: impor.tahap === 'selesai' ? await run.act((act) => tellRalat(act, impor)) : [],
      mayReread: mayReread(impor) && impor.petugas_id === actor.petugas_id,
      mayHandOver: mayHandOver(actor, impor) && impor.petugas_id !== actor.petugas_id,
      mayOpenPeople: mayImport(actor),
      isAgain: request.query.lagi !== undefined,
      isVillage: await run.act(async (act) => isVillageRegister(act)),
      isWithoutMinistry: await run.act(async ({ luar }) => luar.includes('kementerian')),
      isForOther: impor.terdaftar_sejak !== null && impor.petugas_id === actor.petugas_id,
    }
    const props = {
      context: pageContext(request),
      impor,
      penolakan: refusalOf(impor),
      groups,
      ...may,
      ...(await readShown(run, impor)),
      pending: (await run.act((act) => findPending(act, [impor]))).get(impor.impor_id) ?? [],
      differences: await openDifferences(run, impor),
      takeBack: await readTakeBack(run, impor, request.query.sesudah),
    }
    return sendAnswer(reply, htmlAnswer(renderPage(<ImporPage {...props} />)))
  })
}

/** The account; and while a register of new people waits to be stored, its first families. */
async function readShown(run: ImporRun, impor: Impor) {
  // they are shown as the file has them, which is not how known people would be stored
  const { baru: _new, bantuan: _aid, tak_ada: _absent, ...known } = impor.ringkasan?.counts ?? {}
  const waits =
    impor.tahap === 'ditinjau' && impor.tujuan === 'register' && !Object.values(known).some(Boolean)
  const families = waits
    ? await previewFamilies({
        ...impor,
        records: (await openResult(run, impor)).records,
        wilayah: run.wilayah,
      })
    : []
  const { account, told } = await openAccount(run, impor, { isPage: true })
  return { account, told, families, missing: await lookMissing(run, impor, account) }
}

async function readTakeBack(run: ImporRun, impor: Impor, after?: string): Promise<TakeBack | null> {
  if (impor.tujuan === 'usulan' || !['selesai', 'ditarik'].includes(impor.tahap)) return null
  return run.act(async (act) => {
    const tarik = await findTarik(act, impor)
    // replaced by another reading before anything was stored
    if (!tarik && impor.tahap === 'ditarik') return null
    const kept = impor.tahap === 'ditarik' ? await listKept(act, impor, after) : null
    const villageOf = (kode_desa: string) => run.wilayah.path(kode_desa).at(-1) ?? kode_desa
    const ended = (await findRefusedUsul(act)).find(
      ({ isi }) => 'impor_id' in isi && isi.impor_id === impor.impor_id,
    )
    return { tarik, refusal: ended?.sebab_penolakan ?? null, kept, villageOf }
  })
}

async function placeOf(run: ImporRun, impor: Impor, baris: number): Promise<string> {
  return tellRow(await run.act((act) => findAccount(act, impor)), baris)
}

/** The page of one row in a finished import, and the form to correct it. */
function addRowPage(app: FastifyInstance, deps: ImporDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const schema = { params: RowParams }
  routes.get(`${IMPOR}/:impor_id/baris/:baris`, { schema }, async (request, reply) => {
    const { impor_id, baris } = request.params
    const { run, impor } = await openRun(deps, request, impor_id)
    if (!mayImport(requireActor(request), impor.tujuan)) throw new Problem('sesi.peran_salah')
    requireFinished(impor)
    const row = await readRow(run, impor, baris)
    if (!row) throw new Problem(impor.dihapus_pada ? 'impor.baris_dihapus' : 'impor.tidak_ada')
    requireMendable(requireActor(request), impor, row)
    const cells = Object.fromEntries(
      COLUMNS.map((kolom) => [kolom, readCell(row.cells[row.header[kolom]] ?? '')]),
    )
    const place = await placeOf(run, impor, baris)
    const props = { context: pageContext(request), at: `${IMPOR}/${impor_id}`, baris, place, penolakan: null }
    const form = <RowPage {...row} {...props} cells={cells} tujuan={impor.tujuan} />
    return sendAnswer(
      reply,
      htmlAnswer(renderPage(row.cells.length > 0 ? form : <HiddenRowPage {...props} />)),
    )
  })
  routes.post(
    `${IMPOR}/:impor_id/baris/:baris`,
    { schema: { ...schema, body: RowBody } },
    async (request, reply) => {
      const { impor_id, baris } = request.params
      const { run, impor } = await openRun(deps, request, impor_id)
      if (!mayImport(requireActor(request), impor.tujuan)) throw new Problem('sesi.peran_salah')
      requireFinished(impor)
      const { kali: before, ...cells } = request.body
      const kali = Number(before)
      const at = `${IMPOR}/${impor_id}`
      const row = await readRow(run, impor, baris)
      requireMendable(requireActor(request), impor, row)
      const more = row && impor.tujuan === 'register' ? readMore(row) : {}
      const mended = { baris, kali, cells, wish: row?.wish ?? {}, more }
      const secret = row ? refuseSecret(row) : null
      const made = secret ? null : await mendRow(deps, requireActor(request), impor, mended)
      const penolakan = made ? refusalOf(made) : secret
      if (!penolakan)
        return sendAnswer(
          reply,
          redirectAnswer(made?.tahap === 'ditinjau' ? `${IMPOR}/${made.impor_id}` : at),
        )
      const place = await placeOf(run, impor, baris)
      const props = { context: pageContext(request), at, baris, place, kali, cells, galat: [], penolakan }
      return sendAnswer(reply, htmlAnswer(renderPage(<RowPage {...props} tujuan={impor.tujuan} />), 422))
    },
  )
}

/** Problems: impor.ditarik, impor.belum_diperiksa. */
function requireFinished({ tahap }: Impor): void {
  if (tahap !== 'selesai') throw new Problem(tahap === 'ditarik' ? 'impor.ditarik' : 'impor.belum_diperiksa')
}

const RESULT_FILES = {
  'hasil.csv': (result: ResultInput) => withMark(resultCsv(result)),
  'hasil.xlsx': resultXlsx,
}

function addDownloads(app: FastifyInstance, deps: ImporDeps, at: string): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const schema = { params: Params, querystring: Signed }
  for (const [name, write] of Object.entries(RESULT_FILES))
    routes.get(`${at}/:impor_id/${name}`, { schema }, async (request, reply) => {
      const { impor_id } = request.params
      const { run, impor } = await openRun(deps, request, impor_id)
      try {
        await run.act((act) => requireHandedOver(act, impor, request.query.tanda ?? uuid7(act.now)))
      } catch (problem) {
        // people sign on a page
        if (at !== IMPOR || !isUnsigned(problem)) throw problem
        return sendAnswer(reply, redirectAnswer(`${IMPOR}/${impor_id}/tanda/${name}`))
      }
      const body = Readable.from(write(await openResult(run, impor)))
      return sendDownload(reply, { name, type: typeOf(name), body })
    })
}

/** Problem impor.tidak_ada when it does not exist, or this session may not see it. */
async function openRun(
  deps: ImporDeps,
  request: FastifyRequest,
  impor_id: string,
): Promise<{ run: ImporRun; impor: Impor; actor: ReturnType<typeof requireActor> }> {
  const actor = requireActor(request)
  const run = runOf(deps, request)
  const impor = await run.act((act) => findImpor(act, impor_id))
  if (!impor) throw new Problem('impor.tidak_ada')
  return { run, impor, actor }
}

function answerOf(impor: Impor) {
  const { impor_id, nama_berkas, tahap, tanggal, kamus, kursor } = impor
  const { jumlah, jumlah_tersimpan, jumlah_diperbarui, jumlah_ditolak } = impor
  return {
    ...{ impor_id, nama_berkas, tahap, tanggal, kamus, kursor },
    ...{ jumlah, jumlah_tersimpan, jumlah_diperbarui, jumlah_ditolak },
    ...(impor.ringkasan && { ringkasan: impor.ringkasan.counts }),
    ...(isUnconfirmed(impor) && { bantuan_ditahan: true }),
    ...refusalOf(impor),
  }
}

async function describeAssumed(run: ImporRun, impor: Impor): Promise<{ belum_dipastikan?: TableQuestion[] }> {
  return isUnconfirmed(impor) ? { belum_dipastikan: await findAssumed(run, impor) } : {}
}

/** Spreadsheets recognise a CSV as UTF-8 only when it begins with a byte order mark. */
async function* withMark(pieces: AsyncIterable<string>): AsyncGenerator<string> {
  yield '\ufeff'
  yield* pieces
}
