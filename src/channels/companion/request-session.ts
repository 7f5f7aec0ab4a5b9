import type { FastifyReply, FastifyRequest } from 'fastify'
import type { ActDeps } from '../../platform/audit/act.ts'
import { setCookie } from '../../platform/http/cookie.ts'
import type { SharedCounts } from '../../platform/http/shared-count.ts'
import type { FileStore } from '../../platform/keys/file-store.ts'
import type { PasskeyOrigin } from '../../platform/keys/passkey.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { CaseAct } from '../../core/perkara/act.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import type { Pendamping } from '../../fieldwork/pendamping/pendamping.ts'
import { PENDAMPING_COOKIE } from '../../fieldwork/pendamping/session/session-store.ts'

export interface PendampingDeps extends ActDeps {
  asal: PasskeyOrigin
  berkas: FileStore
  wilayah: WilayahList
  sharedCounts: SharedCounts
  /** The acts of all kinds of case, by which a citizen's page is made. */
  caseActs: readonly CaseAct[]
}

declare module 'fastify' {
  interface FastifyRequest {
    pendamping: Pendamping | null
  }
}

export function requirePendamping(request: FastifyRequest): Pendamping {
  if (request.pendamping === null) throw new Problem('pendamping.belum_masuk')
  return request.pendamping
}

/** The cookie of a session; '' deletes it. */
export function setPendampingCookie(request: FastifyRequest, reply: FastifyReply, token: string): void {
  setCookie(request, reply, [PENDAMPING_COOKIE, token], { site: 'Strict', age_s: DAY_MS / 1000 })
}
