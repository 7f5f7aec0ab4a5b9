import { type AddressInfo, createServer } from 'node:net'
import { createInterface } from 'node:readline'

/** A mail server that takes every message, or refuses everybody while `isDown`. */
export interface MailServer {
  url: string
  /** Messages as they were sent, with their head. */
  taken: string[]
  isDown: boolean
  /** Refuses a sender outside this domain. */
  domain?: string
  close(): void
}

export async function createMailServer(): Promise<MailServer> {
  const server = createServer((socket) => {
    const say = (line: string) => socket.write(`${line}\r\n`)
    let message: string[] | null = null
    socket.on('error', () => {})
    say(mail.isDown ? '421 later' : '220 ready')
    createInterface({ input: socket }).on('line', (line) => {
      if (mail.domain && line.startsWith('MAIL FROM') && !line.includes(`@${mail.domain}>`))
        say('553 not ours')
      else if (message === null) {
        if (line === 'DATA') message = []
        say(line === 'DATA' ? '354 go on' : '250 ok')
      } else if (line === '.') {
        mail.taken.push(message.join('\n'))
        message = null
        say('250 taken')
      } else message.push(line)
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  const mail: MailServer = {
    ...{ url: `smtp://127.0.0.1:${port}`, taken: [], isDown: false },
    close: () => server.close(),
  }
  return mail
}
