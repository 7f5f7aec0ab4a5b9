import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { sql } from 'kysely'
import { Value } from 'typebox/value'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { type Act, type ActDeps, getFileStore, runAct, type RunAct } from '../../../platform/audit/act.ts'
import { jsonAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { FOR_MITRA } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7, uuidFrom } from '../../../platform/lib/uuid.ts'
import { Bacaan, TABLE_PARAMETER } from '../../../core/perkara/fields.ts'
import type { FindMitra } from '../../mitra/find-mitra.ts'
import { type KolomMitra, maySee, type Mitra, mitraActor } from '../../mitra/mitra.ts'
import { ASK, ONE, SINCE } from './describe-mitra-lists.ts'
import { ALL_COLUMNS, type Column } from './list-file.ts'
import { openMark } from './mark.ts'
import { findWritten } from '../payees/find-written.ts'
import { readNews } from '../laporan/record-pembayaran.ts'
import { listFile, sidikFile } from './send-list.ts'
import { noteTaken, openTaken } from './take-penerima.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { keepToReach } from '../../../platform/db/reach.ts'
import { SISTEM } from '../../log/require-logged.ts'
import { requireSettled } from './unsettled-payers.ts'

const FILE_BYTES = LIMITS.fileBytes
/** Lists in one answer. */
const AT_ONCE = 1000
/** Transactions that are still running have an earlier time. */
const LATE_MS = 5 * 60_000

/** What a partner must be allowed to see for these columns; the others are in each list. */
const NEEDS: Readonly<Record<string, readonly KolomMitra[]>> = {
  nik: ['nik'],
  no_kk: ['no_kk'],
  nama_lengkap: ['nama_lengkap'],
  alamat: ['alamat'],
  kode_desa: ['kode_desa'],
  jumlah: ['bantuan'],
  per: ['bantuan'],
  cara_terima: ['bantuan'],
  jumlah_tahap: ['bantuan'],
  nik_wakil: ['bantuan', 'nik'],
  nama_wakil: ['bantuan', 'nama_lengkap'],
}

/**
 * Lists of recipients and news of payments, for other systems with a key.
 * GET /mitra/penerima?sejak= which lists were written since a time.
 * GET /mitra/penerima/daftar.:bentuk?program=&periode=&wilayah=&isi_daftar= one of them, as a file; /mitra/penerima/:berkas_id/sidik its fingerprint.
 * POST /mitra/pembayaran: a CSV or .xlsx with what happened to the money.
 */
export function addMitraListRoutes(app: FastifyInstance, deps: ActDeps & { findMitra: FindMitra }): void {
  const enter = async ({ headers }: FastifyRequest) => {
    const mitra = await deps.findMitra(headers.authorization)
    return { mitra, run: <T>(fn: (act: Act) => Promise<T>) => runAct(deps, mitraActor(mitra), fn) }
  }
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  routes.get('/mitra/penerima', { ...FOR_MITRA, schema: SINCE }, async (request, reply) => {
    const { mitra, run } = await enter(request)
    return sendAnswer(
      reply,
      jsonAnswer(await run((act) => findLists(act, mitra, new Date(request.query.sejak)))),
    )
  })
  routes.get('/mitra/penerima/daftar.:bentuk', { ...FOR_MITRA, schema: ASK }, async (request, reply) => {
    const { mitra, run } = await enter(request)
    const { mitra_id: pengambil_id, izin_id, nama, tujuan } = mitra
    const { program, periode, wilayah = '', isi_daftar = 'semua' } = request.query
    if (!maySee(mitra, { program, kode_wilayah: wilayah })) throw new Problem('mitra.di_luar_izin')
    const { bentuk } = request.params
    const asked = { program, periode, wilayah, isi_daftar, bentuk }
    const taken = { berkas_id: uuid7(new Date()), ...asked, guna: 'serahkan' as const }
    const written = await run((act) => findWritten(act, taken))
    if (written.length === 0) throw new Problem('halaman.tidak_ada')
    const regencies = written.map(({ kode_kabkota }) => kode_kabkota)
    await runAct(deps, SISTEM, (act) => requireSettled(act, { mitra_id: pengambil_id, program }, regencies))
    await run(async (act) => {
      keepToReach(act.tx)
      await noteTaken(act, taken, written, { pengambil_id, izin_id, mitra: nama, tujuan })
    })
    const mark = openMark(deps.keystore, pengambil_id)
    const sending = { deps, run: seeingMovers(run), written, mark, columns: listPermitted(mitra) }
    reply.header('link', `</mitra/penerima/${taken.berkas_id}/sidik>; rel="describedby"`)
    return sendDownload(reply, await listFile(taken, sending))
  })
  routes.get('/mitra/penerima/:berkas_id/sidik', { ...FOR_MITRA, schema: ONE }, async (request, reply) => {
    const { mitra, run } = await enter(request)
    return sendDownload(
      reply,
      sidikFile(await run((act) => openTaken(act, request.params.berkas_id, mitra.mitra_id))),
    )
  })
  app.register(async (scope) => {
    scope.addContentTypeParser('*', { parseAs: 'buffer' }, async (_request: unknown, body: Buffer) => body)
    scope.post('/mitra/pembayaran', { ...FOR_MITRA, bodyLimit: FILE_BYTES }, async (request, reply) => {
      const { mitra, run } = await enter(request)
      if (!Buffer.isBuffer(request.body)) throw new Problem('masukan.tidak_sah')
      const nama_berkas = await getFileStore(deps).receive(request.body, 'rewritten')
      const file = describeFile(mitra, nama_berkas, request.query)
      return sendAnswer(reply, jsonAnswer(await run((act) => readNews(act, file))))
    })
  })
}

function seeingMovers(run: RunAct): RunAct {
  return (fn) => run((act) => withScope(act, SCOPE.listedPayees, () => fn(act)))
}

function listPermitted(mitra: Mitra): Column[] {
  return ALL_COLUMNS.filter((name) => (NEEDS[name] ?? []).every((kolom) => maySee(mitra, { kolom })))
}

/** A file with the parameters of its query that say how it is read. With other answers the same bytes are other news. */
function describeFile({ mitra_id }: Mitra, nama_berkas: string, query: unknown) {
  const said = Object.entries(query ?? {}).filter(([name]) => TABLE_PARAMETER.test(name))
  const bacaan: unknown = Object.fromEntries(said)
  if (!Value.Check(Bacaan, bacaan)) throw new Problem('masukan.tidak_sah')
  const parts = said.map((one) => one.join('=')).toSorted()
  return { berkas_id: uuidFrom('pembayaran', mitra_id, nama_berkas, ...parts), nama_berkas, bacaan }
}

/** Lists of the partner's programmes and regions that were written since, oldest first. One that is new may come twice. */
async function findLists({ tx, now }: Act, { program, wilayah }: Mitra, since: Date) {
  const { rows } = await sql<{ program: string; periode: string; kode_kabkota: string; waktu: Date }>`
    select p.program, p.periode, p.kode_kabkota, coalesce(d.waktu, k.waktu) as waktu from penetapan_program p
    left join penetapan_kabkota k on k.kode_kabkota = p.kode_kabkota and k.periode = p.periode
    left join daftar_daerah d on d.kode_kabkota = p.kode_kabkota and d.periode = p.periode and d.program = p.program
    where coalesce(d.waktu, k.waktu) > ${since} and p.program = any (${program}::text[])
    order by 4 fetch first ${sql.lit(AT_ONCE)} rows with ties`.execute(tx)
  const late = now.getTime() - LATE_MS
  const until = rows.length < AT_ONCE ? late : Math.min(late, rows.at(-1)?.waktu.getTime() ?? late)
  return {
    daftar: rows.flatMap(({ kode_kabkota, waktu, ...list }) =>
      wilayah
        .filter((kode) => kode.startsWith(kode_kabkota) || kode_kabkota.startsWith(kode))
        .map((kode) => ({
          ...list,
          wilayah: kode.length > 4 ? kode : kode_kabkota,
          ditulis: waktu.toISOString(),
        })),
    ),
    /** Ask with this time the next time. */
    sejak_berikutnya: new Date(Math.max(until, since.getTime())).toISOString(),
  }
}
