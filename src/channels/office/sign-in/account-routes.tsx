import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import qrcode from 'qrcode'
import { type Static, Type } from 'typebox'
import { runAct } from '../../../platform/audit/act.ts'
import type { Database } from '../../../platform/db/pool.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { readCredential, readSessionCookie, requireActor } from '../../../platform/http/session.ts'
import { takeRandom } from '../../../platform/keys/random.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { addPage, sendPage } from '../../../platform/http/add-page.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import {
  confirmDevices,
  endSessions,
  listKunci,
  listNewDevices,
  listSessions,
} from '../../../core/petugas/akun-store.ts'
import { confirmOwn, isOwnersAlone } from '../../../core/petugas/confirm-own.ts'
import { findOwnWaiting } from '../../../core/petugas/pengakuan-store.ts'
import { revokeOwnKunci } from '../../../core/petugas/kunci-store.ts'
import { changeSurel, findSurel, SurelField } from '../../../core/petugas/surel.ts'
import { askTanda, recordTanda } from '../../../core/petugas/tanda-kunci.ts'
import { inviteOwnDevice, undanganPath } from '../../../core/petugas/undangan-store.ts'
import { PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'
import { showAccount, showAddDevice } from './account-page.tsx'
import type { OfficeDeps } from '../frame/office.ts'
import { showWaiting } from '../home/waiting-page.tsx'
import { showSign } from '../forms/sign-page.tsx'

const PATH = '/petugas/akun'
const Hex = Type.Optional(Type.String({ pattern: '^([0-9a-f]{2}){16,1023}$' }))
const Body = Type.Object({
  aksi: Type.Optional(Type.Enum(['kenali', 'akhiri_lain', 'tambah', 'surel'])),
  surel: Type.Optional(Type.Union([SurelField, Type.Literal('')])),
  sesi: Hex,
  kunci: Hex,
  akui: Hex,
  peristiwa_id: Type.Optional(Uuid),
  isi_tanda: Type.Optional(Type.String({ maxLength: 200 })),
  tanda: Type.Optional(Type.String({ maxLength: 5000 })),
})

/** /petugas/akun: where the officer is signed in and with which keys; they can end both, and add a device. */
export function addAccountPage(scope: FastifyInstance, deps: OfficeDeps): void {
  const { db } = deps
  const routes = scope.withTypeProvider<TypeBoxTypeProvider>()
  const ownOf = (request: FastifyRequest) => ({
    petugas_id: requireActor(request).petugas_id ?? '',
    cookie: readSessionCookie(request) ?? '',
  })
  addPage(scope, deps, {
    path: PATH,
    peran: PERAN_PETUGAS,
    async prepare({ request }) {
      const { petugas_id, cookie } = ownOf(request)
      const devices = await listNewDevices(db, petugas_id)
      const sessions = await listSessions(db, petugas_id, cookie)
      return { devices, sessions, keys: await listKunci(db, petugas_id, cookie) }
    },
    async show(act, { prepared, request }) {
      if (act.actor.isWaiting) return showWaiting()
      const waiting = await findOwnWaiting(act)
      const mayConfirm = waiting.length > 0 && (await isOwnersAlone(act, readCredential(request)))
      const surel = await findSurel(act, act.actor.petugas_id ?? '')
      return showAccount({ ...prepared, surel, waiting, mayConfirm, isDemo: request.server.isDemo })
    },
  })
  routes.post(PATH, { schema: { body: Body } }, async (request, reply) => {
    const { petugas_id, cookie } = ownOf(request)
    const { aksi, sesi, kunci, surel, akui } = request.body
    if (akui !== undefined)
      await runAct(deps, requireActor(request), (act) => confirmOwn(act, readCredential(request), akui))
    if (aksi === 'surel') await runAct(deps, requireActor(request), (act) => changeSurel(act, surel || null))
    if (aksi === 'kenali') await confirmDevices(db, petugas_id, cookie)
    if (aksi === 'akhiri_lain') await endSessions(db, petugas_id, { except: cookie })
    if (sesi !== undefined) await endSessions(db, petugas_id, { sesi })
    if (kunci !== undefined) {
      if (!(await isFreshSession(db, petugas_id, cookie))) throw new Problem('sesi.masuk_lagi')
      await runAct(deps, requireActor(request), (act) => revokeOwnKunci(act, Buffer.from(kunci, 'hex')))
    }
    return aksi === 'tambah' ? sendNewDevice(request, reply, deps) : sendAnswer(reply, redirectAnswer(PATH))
  })
}

async function isFreshSession(db: Database, petugas_id: string, cookie: string): Promise<boolean> {
  const sessions = await listSessions(db, petugas_id, cookie)
  return sessions.some(({ isOwn, isFresh }) => isOwn && isFresh)
}

/** Shows the link for another device, after the officer has signed it with their passkey or has just signed in. */
async function sendNewDevice(
  request: FastifyRequest<{ Body: Static<typeof Body> }>,
  reply: FastifyReply,
  deps: OfficeDeps,
): Promise<FastifyReply> {
  const actor = requireActor(request)
  const { peristiwa_id = uuidFrom(takeRandom(16).toString('hex')), tanda, isi_tanda } = request.body
  if (tanda && isi_tanda) await recordTanda(deps, actor, { peristiwa_id, tanda, isi_tanda })
  const own = [actor.petugas_id ?? '', readSessionCookie(request) ?? ''] as const
  const keys = await listKunci(deps.db, ...own)
  const isFresh = await isFreshSession(deps.db, ...own)
  const lewat_kunci = Buffer.from(keys.find(({ isOwn }) => isOwn)?.kunci ?? '', 'hex')
  const kode = await runAct(deps, actor, (act) =>
    inviteOwnDevice(act, { lewat_kunci, peristiwa_id, isFresh }),
  ).catch((problem) => {
    if (problem instanceof Problem && problem.code === 'petugas.perlu_tanda') return problem
    throw problem
  })
  if (kode instanceof Problem) {
    // only a passkey adds a device
    const asked = { ...(await askTanda(deps, actor, String(kode.data['sidik']))), takesPassword: false }
    const body = { aksi: 'tambah', peristiwa_id }
    return sendPage(reply, deps, {
      show: (_, { frame }) => showSign({ frame, body, rows: [[say('akun'), say('akun.tambah')]], asked }),
    })
  }
  const link = `${deps.asal?.origin ?? ''}${undanganPath(kode)}`
  const picture = await qrcode.toDataURL(link, { margin: 2 })
  return sendPage(reply, deps, { show: () => showAddDevice(link, picture) })
}
