import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import Provider from 'oidc-provider'

/** How somebody signs in at the agency. */
export interface AgencyLogin {
  akun: string
  /** RFC 8176: `mfa` for two factors. */
  amr?: readonly string[]
  acr?: string
}

/** A real OpenID Connect provider on this machine, whose people sign in without a page. */
export class Agency {
  readonly issuer: string
  readonly close: () => void
  /** Who signs in next. */
  login: AgencyLogin = { akun: '' }

  private constructor(issuer: string, close: () => void) {
    this.issuer = issuer
    this.close = close
  }

  /** `kembali`: where our program wants its officers back. `methods`: how clients may authenticate; ours is held to the first. */
  static async open(kembali: string, methods: readonly string[] = ['client_secret_post']): Promise<Agency> {
    const server = createServer()
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
    const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const agency = new Agency(issuer, () => server.close())
    const provider = agency.#provide(kembali, methods)
    const answer = provider.callback()
    server.on('request', (request, response) => {
      if (!request.url?.startsWith('/masuk/')) return answer(request, response)
      const { akun: accountId, ...how } = agency.login
      void provider.interactionFinished(request, response, { login: { accountId, ...how } })
    })
    return agency
  }

  #provide(kembali: string, methods: readonly string[]): Provider {
    const provider: Provider = new Provider(this.issuer, {
      clients: [
        {
          ...{ client_id: 'setara', client_secret: 'rahasia-uji', redirect_uris: [kembali] },
          token_endpoint_auth_method: methods[0],
        },
      ],
      clientAuthMethods: methods,
      acrValues: ['tinggi'],
      claims: { openid: ['sub', 'amr'] },
      cookies: { keys: ['uji'] },
      features: { devInteractions: { enabled: false } },
      findAccount: (_: unknown, sub: string) => ({ accountId: sub, claims: async () => ({ sub }) }),
      interactions: { url: (_: unknown, { uid }: { uid: string }) => `/masuk/${uid}` },
      // nobody is asked whether our program may know them
      loadExistingGrant: async () => {
        const grant = new provider.Grant({ clientId: 'setara', accountId: this.login.akun })
        grant.addOIDCScope('openid')
        await grant.save()
        return grant
      },
      pkce: { required: () => true },
    })
    return provider
  }

  /** Somebody opens this address and signs in. Returns the address to which they are sent back. */
  async signIn(address: string, login: AgencyLogin): Promise<URL> {
    this.login = login
    const cookies = new Map<string, string>()
    for (let url = new URL(address); ;) {
      const headers = { cookie: [...cookies].map((pair) => pair.join('=')).join('; ') }
      const answer = await fetch(url, { headers, redirect: 'manual' })
      for (const text of answer.headers.getSetCookie()) {
        const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(text) ?? []
        cookies.set(name, value)
      }
      const next = answer.headers.get('location')
      if (next === null) throw new Error(`the agency answered ${answer.status}: ${await answer.text()}`)
      url = new URL(next, url)
      if (url.origin !== this.issuer) return url
    }
  }
}
