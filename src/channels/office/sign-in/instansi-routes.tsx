import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { pageContext } from '../../../platform/http/page-context.ts'
import { readCookie, setCookie } from '../../../platform/http/cookie.ts'
import { takeRandom } from '../../../platform/keys/random.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { showAsChosen } from '../../../platform/http/office-language.ts'
import { BACK_PATH, type Instansi, linkAkun, signInWithAkun } from '../../../core/petugas/akun-instansi.ts'
import { getUndangan } from '../../../core/petugas/sign-in.ts'
import { undanganPath } from '../../../core/petugas/undangan-store.ts'
import { readDevice } from './device.ts'
import { OnwardPage } from './sign-in-pages.tsx'
import { enter, sendDoor, type SignInDeps } from './sign-in-routes.tsx'

const RANDOM_BYTES = 32
const COOKIE = 'instansi'
/** The agency sends the officer back with a link, within ten minutes. */
const FROM_THERE = { site: 'Lax', age_s: 600 } as const
const Params = Type.Object({ kode: Type.String() })

/**
 * POST /petugas/masuk/instansi leads to the sign-in page of the agency, POST /petugas/undangan/:kode/instansi too, for
 * an officer who was invited; from there they come back and are signed in. Only with a configured service.
 */
export function instansiRoutes(deps: SignInDeps): (app: FastifyInstance) => void {
  const { instansi } = deps
  return (app) => {
    if (!instansi) return
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.post('/petugas/masuk/instansi', (request, reply) => sendAway(request, reply, instansi, ''))
    routes.post(
      `${undanganPath(':kode')}/instansi`,
      { schema: { params: Params } },
      async (request, reply) => {
        await getUndangan(deps.db, request.params.kode)
        return sendAway(request, reply, instansi, request.params.kode)
      },
    )
    routes.get(BACK_PATH, async (request, reply) => {
      const kirim = readCookie(request, COOKIE)
      setCookie(request, reply, [COOKIE, ''], FROM_THERE)
      if (kirim === '') throw new Problem('petugas.akun_salah')
      const akun = await instansi.read(kirim, new URL(request.url, deps.asal.origin))
      const device = readDevice(request, reply)
      const [, kode = ''] = kirim.split('.')
      const begun = await (kode === ''
        ? signInWithAkun(deps, akun, device)
        : linkAkun(deps, kode, akun, device))
      return sendOnward(request, reply, 'masuk.sudah_masuk', await enter(deps.db, request, reply, begun))
    })
  }
}

/** `kode`: the invitation that is to be used when the officer comes back. */
async function sendAway(
  request: FastifyRequest,
  reply: FastifyReply,
  instansi: Instansi,
  kode: string,
): Promise<FastifyReply> {
  const kirim = [takeRandom(RANDOM_BYTES).toString('base64url'), kode].filter(Boolean).join('.')
  const address = await instansi.ask(kirim)
  setCookie(request, reply, [COOKIE, kirim], FROM_THERE)
  return sendOnward(request, reply, 'masuk.instansi', address, instansi.nama)
}

/**
 * A page that opens the next one by itself. After a redirect, browsers would still count the other site as the sender:
 * they would not follow our form there, and not send our session cookie on the way back.
 */
function sendOnward(
  request: FastifyRequest,
  reply: FastifyReply,
  key: string,
  href: string,
  nama = '',
): FastifyReply {
  const judul = showAsChosen(request, () => say(key, { nama }))
  reply.header('refresh', `0; url=${href}`)
  return sendDoor(reply, <OnwardPage context={pageContext(request)} {...{ judul, href }} />)
}
