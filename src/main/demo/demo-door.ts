import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { keepBahasa } from '../../platform/http/office-language.ts'
import { setSessionCookie } from '../../platform/http/session.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { addressOf, type Bahasa } from '../../platform/lib/words/words.ts'
import type { OfficeBahasa } from '../../platform/lib/language.ts'
import type { PadanDeps } from '../../records/padan/public.ts'
import { PERAN_PETUGAS, type PeranPetugas } from '../../core/petugas/petugas.ts'
import { tokenPetugas } from '../../core/petugas/petugas-command.ts'
import { startSession } from '../../core/petugas/session-store.ts'
import { setPendampingCookie } from '../../channels/companion/request-session.ts'
import { COLLEAGUES, LOCAL_OFFICERS, OFFICERS } from '../../demo/simulasi/month/officers.ts'
import type { Saga, TryOut } from '../../demo/simulasi/month/stage.ts'
import type { Setara } from '../assembly/setara.ts'
import { openPendamping } from './demo-pendamping.ts'
import type { Day } from '../../demo/simulasi/month/month.ts'
import type { TourGuests } from './tour-guests.ts'
import type { TourHelpers } from './pass-month.ts'
import { findPetugas } from '../../core/petugas/petugas-store.ts'

/** The demo's own words are in the two languages of the workbench. */
export const DEMO_BAHASA: readonly OfficeBahasa[] = ['id', 'en']

export const demoBahasaOf = (bahasa: Bahasa): OfficeBahasa => (bahasa === 'en' ? 'en' : 'id')

/** The progress of the demo. */
export interface DemoState {
  /** The day that is being played; null before and after. The tour opens with the first. */
  day(): Day | null
  /** The months are not finished. */
  isPlaying?(): boolean
  /** Resolves when they are, or have broken off. */
  ended?: Promise<unknown>
  guests?(): TourGuests | undefined
  /** Citizens with a case, with their tickets; empty until the month is finished. */
  tryOuts(): readonly TryOut[]
  /** What has happened to some people; empty until the months are finished. */
  stories?(): Saga['stories']
  /** The fake civil registry, once it runs. */
  registry?(): PadanDeps | null
  helpers?(): TourHelpers | undefined
}

/** The people and the officers are still being made, so the tour is not open. */
export function isPreparing(demo: DemoState): boolean {
  return demo.isPlaying?.() === true && demo.day() === null
}

/** The path that signs in as the demo's officer with this role, or as a colleague (`nama`), and opens an officers' page (`ke`). */
export function doorOf(peran: string, ke = '', nama = ''): string {
  return `/coba/${peran}${ke && `?${new URLSearchParams({ ke, ...(nama && { nama }) })}`}`
}
export const tourDoorOf = (step: string) => doorOf(`tur/${step}`)

const schema = {
  params: Type.Object({ peran: Type.Enum([...PERAN_PETUGAS]) }),
  querystring: Type.Object({
    ke: Type.Optional(Type.String({ pattern: '^/petugas/[a-z0-9/?=#_-]+$' })),
    nama: Type.Optional(Type.Enum(COLLEAGUES.map(({ nama }) => nama))),
  }),
}
/** Long, because the demo clock jumps by weeks. */
const TOKEN_DAYS = 366

/** The doors would let everybody into a real register. */
export function refuseReal({ purpose }: Setara): void {
  if (purpose !== 'contoh') throw new Error('only a demo lets people in without a token')
}

/**
 * GET /coba/:peran signs in as the demo's officer with this role, without a token; /coba/pendamping as its companion.
 * Below /en they lead to English pages. Throws unless the register was created as `contoh`. Problem contoh.disiapkan:
 * the demo has not come so far.
 */
export function demoDoorRoutes(setara: Setara): (app: FastifyInstance) => void {
  refuseReal(setara)
  const startPendampingSession = openPendamping(setara)
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    for (const bahasa of DEMO_BAHASA) {
      routes.get(addressOf(bahasa, doorOf(':peran')), { schema }, async (request, reply) => {
        await signInAs(setara, request, reply, {
          peran: request.params.peran,
          bahasa,
          nama: request.query.nama,
        })
        return sendAnswer(reply, redirectAnswer(request.query.ke ?? '/petugas'))
      })
      routes.get(addressOf(bahasa, doorOf('pendamping')), async (request, reply) => {
        setPendampingCookie(request, reply, await startPendampingSession())
        return sendAnswer(reply, redirectAnswer(addressOf(bahasa, '/pendamping')))
      })
    }
  }
}

export async function signInAs(
  setara: Setara,
  request: FastifyRequest,
  reply: FastifyReply,
  { peran, bahasa, nama }: { peran: PeranPetugas; bahasa: OfficeBahasa; nama?: string | undefined },
): Promise<void> {
  const local = LOCAL_OFFICERS.find((one) => one.peran === peran)
  // a demo that an earlier version played has none
  const isAppointed = local && (await findPetugas(setara.db, local.nama)).length > 0
  const officer = isAppointed ? local : Object.values(OFFICERS).find((one) => one.peran === peran)
  const token = await tokenPetugas(setara, nama ?? officer?.nama ?? '', TOKEN_DAYS).catch(refuseEarly)
  const begun = await startSession(setara.db, token)
  if (!begun) throw new Problem('contoh.disiapkan')
  setSessionCookie(request, reply, begun.session)
  keepBahasa(request, reply, bahasa)
}

function refuseEarly(error: unknown): never {
  throw error instanceof Problem && error.code === 'petugas.tidak_ada'
    ? new Problem('contoh.disiapkan')
    : error
}
