import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { SmsDesk } from '../../channels/citizen/sms/answer-sms.ts'
import { readPhoneNumber } from '../../platform/lib/fields/phone-number.ts'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { Button } from '../../platform/web/components/button/button.tsx'
import { Input } from '../../platform/web/components/input/input.tsx'
import { Page, type PageContext, renderPage } from '../../platform/web/page.tsx'
import { DEMO_PAGE } from '../../platform/web/tour-bar.tsx'
import { addressOf, formatText, textOf } from '../../platform/lib/words/words.ts'
import { DEMO_BAHASA, demoBahasaOf } from './demo-door.ts'

export const SMS_PATH = '/coba/sms'
/** In a demo nobody reads this number: messages to it are tried on the page. */
export const DEMO_SMS = '081100000000'

/** What the page keeps of the conversation, and how much of it. */
const MOST_KEPT = 12
/** The first word chooses the language of the answers. */
const WORDS = { id: ['INFO', 'CEK', 'USUL', 'STATUS'], en: ['HELP', 'CHECK', 'APPLY', 'STATUS'] } as const

interface Message {
  text: string
  isOurs: boolean
}

const Body = Type.Object({
  nomor: Type.String({ maxLength: 20 }),
  kata: Type.Optional(Type.String({ maxLength: 20 })),
  pesan: Type.Optional(Type.String({ maxLength: 500 })),
  dari: Type.Optional(
    Type.Union([Type.String({ maxLength: 1000 }), Type.Array(Type.String({ maxLength: 1000 }))]),
  ),
})

/**
 * GET and POST /coba/sms: a telephone on a page, so that the conversation by SMS can be tried without an operator. Real messages get
 * the same answers, with the same limits. The conversation so far is in the page itself.
 */
export function smsSimulatorRoutes(desk: SmsDesk): (app: FastifyInstance) => void {
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    for (const path of DEMO_BAHASA.map((bahasa) => addressOf(bahasa, SMS_PATH))) {
      routes.get(path, async (request, reply) =>
        sendAnswer(
          reply,
          htmlAnswer(
            renderPage(<SmsPage context={pageContext(request)} nomor={newNumber()} messages={[]} />),
          ),
        ),
      )
      routes.post(path, { schema: { body: Body } }, async (request, reply) => {
        const { nomor, kata, pesan = '', dari = [] } = request.body
        const before = [dari].flat().map((text, at): Message => ({ text, isOurs: at % 2 === 1 }))
        const text = kata ?? pesan
        const sender = readPhoneNumber(nomor) ?? nomor
        const answer =
          text === '' ? null : await desk.answer({ nomor: sender, text, pesan_id: uuid7(new Date()) })
        const said =
          text === ''
            ? []
            : [
                { text, isOurs: false },
                { text: answer ?? textOf(pageContext(request).bahasa, 'contoh.sms.diam'), isOurs: true },
              ]
        const messages = [...before, ...said].slice(-MOST_KEPT)
        const page = <SmsPage context={pageContext(request)} nomor={nomor} messages={messages} />
        return sendAnswer(reply, htmlAnswer(renderPage(page)))
      })
    }
  }
}

/** Each visitor has a telephone of their own, because a conversation belongs to its number. */
function newNumber(): string {
  return `0899${String(Math.floor(Math.random() * 1e8)).padStart(8, '0')}`
}

function SmsPage({
  context,
  nomor,
  messages,
}: {
  context: PageContext
  nomor: string
  messages: readonly Message[]
}) {
  const bahasa = demoBahasaOf(context.bahasa)
  return (
    <Page
      context={{ ...context, path: '/' }}
      judul={textOf(bahasa, 'contoh.sms.judul')}
      kembali={addressOf(bahasa, DEMO_PAGE)}
    >
      <h1 class="govuk-heading-l">{textOf(bahasa, 'contoh.sms.judul')}</h1>
      <p class="govuk-body">{textOf(bahasa, 'contoh.sms.kata')}</p>
      <ol class="govuk-list" aria-live="polite">
        {messages.map(({ text, isOurs }) => (
          <li>
            <strong>{isOurs ? 'Setara' : textOf(bahasa, 'contoh.sms.anda')}:</strong>{' '}
            {text.split('\n').flatMap((line, at) => (at === 0 ? [line] : [<br />, line]))}
            {isOurs && (
              <small>{` (${formatText(bahasa, 'contoh.sms.huruf', { jumlah: text.length })})`}</small>
            )}
          </li>
        ))}
      </ol>
      <form method="post" action={addressOf(bahasa, SMS_PATH)} novalidate>
        {messages.map(({ text }) => (
          <input type="hidden" name="dari" value={text} />
        ))}
        <Input
          id="pesan"
          name="pesan"
          label={{ children: textOf(bahasa, 'contoh.sms.pesan'), classes: 'govuk-label--s' }}
          autocomplete="off"
        />
        <Button>{textOf(bahasa, 'contoh.sms.kirim')}</Button>
        <p class="govuk-body">{textOf(bahasa, 'contoh.sms.mulai')}</p>
        <p class="govuk-body">
          {WORDS[bahasa].map((kata) => (
            <>
              <button class="govuk-button tombol-kedua" name="kata" value={kata}>
                {kata}
              </button>{' '}
            </>
          ))}
        </p>
        <Input
          id="nomor"
          name="nomor"
          label={{ children: textOf(bahasa, 'contoh.sms.nomor') }}
          value={nomor}
          classes="govuk-input--width-20"
        />
      </form>
    </Page>
  )
}
