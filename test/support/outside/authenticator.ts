import { createServer } from 'node:net'
import type { CDPSession, Page } from 'playwright-core'

/** A free port. Passkeys belong to an origin, so the program must know its port before it starts. */
export function findPort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer().once('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const address = server.address()
      server.close(() => resolve(typeof address === 'object' && address !== null ? address.port : 0))
    })
  })
}

/** A device with passkeys that always agrees, for this page. */
export async function addAuthenticator(on: Page): Promise<CDPSession> {
  const session = await on.context().newCDPSession(on)
  await session.send('WebAuthn.enable')
  await session.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      automaticPresenceSimulation: true,
    },
  })
  return session
}
