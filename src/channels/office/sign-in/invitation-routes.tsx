import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import qrcode from 'qrcode'
import { Type } from 'typebox'
import { problemOfDatabase } from '../../../platform/db/constraint.ts'
import { jsonAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { addressForPasskeys, readPasskeyBody } from '../../../platform/keys/passkey.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { base32, totpAddress } from '../../../platform/lib/codes/totp.ts'
import {
  appSecret,
  finishPasskey,
  getUndangan,
  setPassword,
  startPasskey,
  type Typed,
} from '../../../core/petugas/sign-in.ts'
import { undanganPath } from '../../../core/petugas/undangan-store.ts'
import { readDevice } from './device.ts'
import { InvitationPage, NewPasswordPage } from './sign-in-pages.tsx'
import { enter, PasswordBody, readTyped, sendDoor, type SignInDeps } from './sign-in-routes.tsx'

const Params = Type.Object({ kode: Type.String() })

/**
 * /petugas/undangan/:kode: an invited officer sets a passkey, or a password with an authenticator app, and is signed
 * in. Opening the link does not use it up, because messengers open links to show a preview.
 */
export function invitationRoutes(deps: SignInDeps): (app: FastifyInstance) => void {
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    const path = undanganPath(':kode')
    routes.get(path, { schema: { params: Params } }, async (request, reply) => {
      const elsewhere = addressForPasskeys(request, deps.asal)
      if (elsewhere !== null) return sendAnswer(reply, redirectAnswer(elsewhere))
      const { kode } = request.params
      const { nama } = await getUndangan(deps.db, kode)
      const context = pageContext(request)
      const instansi = deps.instansi?.nama
      return sendDoor(reply, <InvitationPage {...{ context, nama, instansi }} path={undanganPath(kode)} />)
    })
    routes.post(`${path}/mulai`, { schema: { params: Params } }, async (request, reply) =>
      sendAnswer(reply, jsonAnswer(await startPasskey(deps, deps.asal, request.params.kode))),
    )
    routes.post(path, { schema: { params: Params } }, async (request, reply) => {
      const made = readPasskeyBody(request.body)
      // without scripts there are no passkeys
      if (made === null)
        return sendAnswer(reply, redirectAnswer(`${undanganPath(request.params.kode)}/sandi`))
      const begun = await finishPasskey(deps, deps.asal, made, readDevice(request, reply))
      return sendAnswer(reply, jsonAnswer({ ke: await enter(deps.db, request, reply, begun) }))
    })
    routes.get(`${path}/sandi`, { schema: { params: Params } }, (request, reply) =>
      sendNewPassword(request, reply, deps, request.params.kode),
    )
    const schema = { params: Params, body: PasswordBody }
    routes.post(`${path}/sandi`, { schema }, async (request, reply) => {
      const [{ kode }, typed] = [request.params, readTyped(request.body)]
      try {
        const begun = await setPassword(deps, kode, typed, readDevice(request, reply))
        return await sendAnswer(reply, redirectAnswer(await enter(deps.db, request, reply, begun)))
      } catch (error) {
        const problem = error instanceof Problem ? error : problemOfDatabase(error)
        if (!problem || problem.code === 'petugas.undangan_salah') throw error
        return sendNewPassword(request, reply, deps, kode, { problem, typed })
      }
    })
  }
}

async function sendNewPassword(
  request: FastifyRequest,
  reply: FastifyReply,
  { db, keystore }: SignInDeps,
  kode: string,
  again: { problem?: Problem; typed?: Typed } = {},
): Promise<FastifyReply> {
  const undangan = await getUndangan(db, kode)
  const secret = appSecret(keystore, undangan)
  const picture = await qrcode.toDataURL(totpAddress(secret, undangan.nama), { margin: 2 })
  const page = (
    <NewPasswordPage
      {...{ context: pageContext(request), path: undanganPath(kode), picture, kunci: base32(secret) }}
      {...again}
    />
  )
  return sendDoor(reply, page, again.problem?.status)
}
