import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import type { ComponentChildren, VNode } from 'preact'
import { Type } from 'typebox'
import { redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { setSessionCookie } from '../../platform/http/session.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { say } from '../../channels/office/frame/words.ts'
import type { PadanDeps } from '../../records/padan/match-usulan.ts'
import { PERAN_PETUGAS } from '../../core/petugas/petugas.ts'
import { tokenPetugas } from '../../core/petugas/petugas-command.ts'
import { startSession } from '../../core/petugas/session-store.ts'
import { OFFICERS } from '../../demo/simulasi/month/officers.ts'
import {
  type Saga,
  STORIES,
  type Story,
  type StoryName,
  type TryOut,
} from '../../demo/simulasi/month/stage.ts'
import type { Receipt } from '../../demo/simulasi/month/visitor.ts'
import type { Setara } from '../assembly/setara.ts'
import { SMS_PATH } from './sms-simulator.tsx'

/** The progress of the demo. */
export interface DemoState {
  /** The day that is being played; null before and after. */
  day(): string | null
  /** Citizens with a case, with their tickets; empty until the month is finished. */
  tryOuts(): readonly TryOut[]
  /** What has happened to some people; empty until the months are finished. */
  stories?(): Saga['stories']
  /** The fake civil registry, once it runs. */
  registry?(): PadanDeps | null
}

/** The path that signs in as the demo's officer with this role, and opens a page of the officers (`ke`). */
export const doorOf = (peran: string, ke = '') => `/coba/${peran}${ke && `?${new URLSearchParams({ ke })}`}`

const schema = {
  params: Type.Object({ peran: Type.Enum([...PERAN_PETUGAS]) }),
  querystring: Type.Object({ ke: Type.Optional(Type.String({ pattern: '^/petugas/[a-z0-9/?=-]+$' })) }),
}
/** Long, because the demo clock jumps by weeks. */
const TOKEN_DAYS = 366

/**
 * GET /coba/:peran signs in as the demo's officer with this role, without a token. Throws unless the register was
 * created as `contoh`, because this route would let everybody into a real one. Problem contoh.disiapkan: the officers
 * don't exist yet.
 */
export function demoDoorRoutes(setara: Setara): (app: FastifyInstance) => void {
  if (setara.purpose !== 'contoh') throw new Error('only a demo lets people in without a token')
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(doorOf(':peran'), { schema }, async (request, reply) => {
      const officer = Object.values(OFFICERS).find(({ peran }) => peran === request.params.peran)
      const token = await tokenPetugas(setara, officer?.nama ?? '', TOKEN_DAYS).catch(refuseEarly)
      const begun = await startSession(setara.db, token)
      if (!begun) throw new Problem('contoh.disiapkan')
      setSessionCookie(request, reply, begun.session)
      return sendAnswer(reply, redirectAnswer(request.query.ke ?? '/petugas'))
    })
  }
}

function refuseEarly(error: unknown): never {
  throw error instanceof Problem && error.code === 'petugas.tidak_ada'
    ? new Problem('contoh.disiapkan')
    : error
}

/** On the demo's front page: links to try the program as anybody, and what has happened to some people. */
export function TryAs({ tryOuts, stories = () => ({}) }: DemoState): VNode {
  return (
    <section lang="id">
      <h2 class="govuk-heading-m">Coba sebagai</h2>
      <ul class="govuk-list">
        <li>
          <a class="govuk-link tautan-besar" href="/usul">
            warga yang mengusulkan
          </a>
        </li>
        <li>
          <a class="govuk-link tautan-besar" href={SMS_PATH}>
            warga tanpa internet, lewat SMS
          </a>
        </li>
        {PERAN_PETUGAS.map((peran) => (
          <li>
            <a class="govuk-link tautan-besar" href={doorOf(peran)}>
              {say(`peran.${peran}`)}
            </a>
          </li>
        ))}
      </ul>
      <Stories stories={stories()} />
      {tryOuts().length > 0 && (
        <details class="tindakan">
          <summary>Warga lain, satu untuk setiap keadaan usulan</summary>
          {tryOuts().map(({ nama_lengkap, status, ...ticket }) => (
            <CaseForm {...ticket} kata={`${nama_lengkap}: ${status}`} />
          ))}
        </details>
      )}
    </section>
  )
}

function Stories({ stories }: { stories: Saga['stories'] }) {
  const told = Object.entries(stories) as [StoryName, Story][]
  if (told.length === 0) return null
  return (
    <>
      <h2 class="govuk-heading-m">Yang terjadi dalam tiga bulan</h2>
      {told.map(([name, { nama, halaman, tiket, pin }]) => (
        <details class="tindakan">
          <summary>{`${nama}: ${STORIES[name]}`}</summary>
          <CaseForm tiket={tiket} pin={pin} kata={`Buka sebagai ${nama}`}>
            <p class="govuk-body">{`Tiket ${tiket}, PIN ${pin}`}</p>
            <p class="govuk-body">
              <a class="govuk-link tautan-besar" href={doorOf('verifikator', halaman)}>
                Buka sebagai petugas
              </a>
            </p>
          </CaseForm>
        </details>
      ))}
    </>
  )
}

/** Opens a case as the person who has its ticket. */
function CaseForm({ tiket, pin, kata, children }: Receipt & { kata: string; children?: ComponentChildren }) {
  return (
    <form method="post" action="/kasus">
      <input type="hidden" name="tiket" value={tiket} />
      <input type="hidden" name="pin" value={pin} />
      {children}
      <button class="govuk-button tombol-kedua">{kata}</button>
    </form>
  )
}
