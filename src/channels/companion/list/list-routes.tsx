import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { type Static, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { readTiket } from '../../../platform/lib/codes/crockford.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { splitWords } from '../../../platform/lib/text/everyday.ts'
import { addressOf, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { plainRows } from '../../../core/export/write-file.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import {
  countOrganisationCases,
  nameClients,
  type TypedClient,
} from '../../../fieldwork/pendamping/client/client-store.ts'
import { nameColleagues, recordCoordinatorReading } from '../../../fieldwork/pendamping/client/coordinate.ts'
import type { Pendamping } from '../../../fieldwork/pendamping/pendamping.ts'
import { runPendamping } from '../../../fieldwork/pendamping/run-pendamping.ts'
import { readFormCookie } from '../../citizen/form/cookie.ts'
import { sendPendampingPage } from '../frame.tsx'
import { type PaperTable, sendWorkbook } from '../papers/send-paper.ts'
import { type PendampingDeps, requirePendamping } from '../request-session.ts'
import {
  CLIENT_FILTERS,
  type ClientFilter,
  keepClients,
  type ListedClient,
  readClientList,
} from './filters.ts'
import { ClientListPage, CLIENTS_A_PAGE, type ListChoice } from './list-page.tsx'
import { formatNextStep, formatRefusal, formatClientStanding } from './standing-words.ts'

const Query = Type.Object({
  saring: Type.Optional(Type.Enum(Object.keys(CLIENT_FILTERS) as ClientFilter[])),
  oleh: Type.Optional(Type.String({ maxLength: 36 })),
  dari: Type.Optional(Type.Integer({ minimum: 0, maximum: 1_000_000 })),
})
const Search = Type.Object({ cari: Type.String({ maxLength: 100 }) })

/** GET /pendamping: her clients. POST searches them, so that no name is in an address. GET /pendamping/warga.xlsx: the same rows. */
export function addListRoutes(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const to = (path: string): string => addressOf(bahasa, `/pendamping${path}`)
  const schema = { querystring: Query }
  for (const path of ['', '/kasus'])
    routes.get(to(path), { schema }, (request, reply) =>
      sendList(deps, request, reply, choose(request.query), ''),
    )
  routes.post(to(''), { schema: { body: Search } }, (request, reply) =>
    sendList(deps, request, reply, choose({}), request.body.cari.trim()),
  )
  routes.get(to('/warga.xlsx'), { schema }, async (request, reply) => {
    const pendamping = requirePendamping(request)
    const table = await runPendamping(deps, pendamping, (act) =>
      readTable(act, deps, pendamping, choose(request.query), bahasa),
    )
    return sendWorkbook(reply, 'warga-dampingan', [table])
  })
}

function choose({ saring = 'semua', oleh = '', dari = 0 }: Static<typeof Query>): ListChoice {
  return { saring, oleh, dari }
}

function keepHolder(list: readonly ListedClient[], oleh: string): ListedClient[] {
  return list.filter(({ pemegang_id }) => oleh === '' || pemegang_id === oleh)
}

async function sendList(
  deps: PendampingDeps,
  request: FastifyRequest,
  reply: FastifyReply,
  choice: ListChoice,
  cari: string,
): Promise<FastifyReply> {
  const pendamping = requirePendamping(request)
  const { bahasa } = pageContext(request)
  const read = await runPendamping(deps, pendamping, async (act) => {
    const today = dateOf(act.now)
    const readable = await readClientList(act, pendamping)
    const all = keepHolder(readable, choice.oleh)
    const found =
      cari === '' ? keepClients(all, choice.saring, today) : search(deps, await nameClients(act, all), cari)
    const rows = await nameClients(act, found.slice(choice.dari, choice.dari + CLIENTS_A_PAGE))
    await recordCoordinatorReading(act, pendamping, rows)
    const colleagues = pendamping.koordinator
      ? await nameColleagues(act, pendamping)
      : new Map<string, string>()
    const closed = pendamping.koordinator
      ? (await countOrganisationCases(act, pendamping)) - readable.length
      : 0
    return { today, all, rows, colleagues, closed, found: found.length }
  })
  const hasDraft = readFormCookie(request, 'dampingan') !== null
  const body = (
    <ClientListPage
      {...read}
      bahasa={bahasa}
      choice={choice}
      cari={cari}
      hasDraft={hasDraft}
      wilayah={deps.wilayah}
    />
  )
  return sendPendampingPage(request, reply, {
    title: wordsIn(bahasa).pendamping.kasus.judul,
    body,
    path: '/pendamping',
  })
}

function search<T extends ListedClient & TypedClient>(
  { wilayah }: PendampingDeps,
  list: readonly T[],
  cari: string,
): T[] {
  const [tiket, words] = [readTiket(cari), splitWords(cari)]
  const isNamed = ({ nama, kode_desa }: T): boolean => {
    const own = splitWords(`${nama} ${wilayah.nama(kode_desa)}`).join(' ')
    return words.length > 0 && words.every((word) => own.includes(word))
  }
  return list.filter((one) => one.tiket === tiket || isNamed(one))
}

async function readTable(
  act: Act,
  { wilayah }: PendampingDeps,
  pendamping: Pendamping,
  choice: ListChoice,
  bahasa: Bahasa,
): Promise<PaperTable> {
  const { kasus, pendamping: kata } = wordsIn(bahasa)
  const { kolom } = kata.warga
  const chosen = keepClients(
    keepHolder(await readClientList(act, pendamping), choice.oleh),
    choice.saring,
    dateOf(act.now),
  )
  const list = await nameClients(act, chosen)
  await recordCoordinatorReading(act, pendamping, list)
  const colleagues = await nameColleagues(act, pendamping)
  const columns: [string, number, (one: (typeof list)[number]) => string][] = [
    [kolom.warga, 28, ({ nama }) => nama],
    [kasus.tiket, 16, ({ tiket }) => tiket],
    [kolom.desa, 20, ({ kode_desa }) => wilayah.nama(kode_desa)],
    [kata.terima.pendamping, 20, ({ pemegang_id }) => colleagues.get(pemegang_id) ?? ''],
    [kasus.perkara.keberatanDikirim, 12, ({ created_at }) => dateOf(created_at)],
    [kolom.tahap, 34, (one) => formatClientStanding(bahasa, one)],
    [kolom.berikutnya, 40, (one) => formatNextStep(bahasa, one)],
    [kolom.batas, 12, ({ turn }) => turn?.until ?? ''],
    [kasus.alasan, 50, (one) => formatRefusal(bahasa, one)],
    [kata.kasus.sampai, 18, ({ sampai }) => addDays(sampai, -1)],
  ]
  return {
    name: kata.menu.warga,
    columns: columns.map(([heading, width]) => [heading, width]),
    rows: plainRows(list.map((one) => columns.map(([, , cellOf]) => cellOf(one)))),
  }
}
