import assert from 'node:assert/strict'
import type { FastifyInstance } from 'fastify'
import { buttonsOf, CONFIRM_VALUES, findButton } from './impor.ts'
import { tokenOf } from '../office-client.ts'

type Fields = Readonly<Record<string, string | Buffer>>

/** The page that answers a form with a file. */
interface TablePage {
  statusCode: number
  html: string
  words: string
  /** Sends the page's form again with these answers, and returns the next page. */
  answer(answers: Fields): Promise<TablePage>
  /** Presses the button of a check that has these words. */
  press(label: RegExp): Promise<TablePage>
  /** Stores what the page shows. Returns the words of the result. */
  confirm: () => Promise<string>
}

/** Sends a form with a file as a browser does. Unread values are confirmed whenever a page asks, unless the clerk `waits`. */
export async function sendTable(
  app: FastifyInstance,
  who: Parameters<typeof tokenOf>[0],
  url: string,
  fields: Fields,
  { waits = false } = {},
): Promise<TablePage> {
  const headers = { cookie: `petugas=${tokenOf(who)}`, accept: 'text/html', origin: 'http://localhost:80' }
  const send = (page: string, more: Fields) => {
    const form = new FormData()
    for (const [name, value] of Object.entries({ ...fieldsOf(page), ...more }))
      form.set(name, typeof value === 'string' ? value : new File([new Uint8Array(value)], 'berkas.xls'))
    return app.inject({ method: 'POST', url, headers, payload: form })
  }
  const answerWith = async (page: string, answers: Fields): Promise<TablePage> => {
    const next = await send(page, answers)
    const isAsked = !waits && Object.values(buttonsOf(next.body)).includes(CONFIRM_VALUES)
    return pageOf(isAsked ? await send(next.body, { jawab: CONFIRM_VALUES }) : next)
  }
  const pageOf = ({ statusCode, body }: { statusCode: number; body: string }): TablePage => ({
    statusCode,
    html: body,
    words: wordsOf(body),
    answer: (answers) => answerWith(body, answers),
    press: (label) => answerWith(body, { jawab: findButton(body, label) }),
    async confirm() {
      assert.ok(body.includes('name="dilihat"'), wordsOf(body))
      const done = await send(body, {})
      assert.ok([200, 303].includes(done.statusCode), wordsOf(done.body))
      assert.ok(!done.body.includes('name="dijawab"'), wordsOf(done.body))
      return wordsOf(done.body)
    },
  })
  return answerWith((await app.inject({ url, headers })).body, fields)
}

/** The hidden fields of a page, and what its chooser has marked. */
function fieldsOf(page: string): Record<string, string> {
  const hidden = [...page.matchAll(/<input type="hidden" name="([^"]+)" value="([^"]*)"/g)]
  const attribute = (tag: string, name: string) => new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1] ?? ''
  const chooser = page.includes('name="dijawab"') ? page.slice(page.indexOf('<main')) : ''
  const lists = [...chooser.matchAll(/(<select[^>]*>)(.*?)<\/select>/g)].map(([, tag = '', options = '']) => {
    const [chosen = ''] = /<option[^>]* selected[^>]*>/.exec(options) ?? /<option[^>]*>/.exec(options) ?? []
    return [attribute(tag, 'name'), attribute(chosen, 'value')]
  })
  const inputs = [...chooser.matchAll(/<input[^>]*>/g)]
    .filter(([tag]) => tag.includes(' checked') || attribute(tag, 'type') === 'text')
    .map(([tag]) => [attribute(tag, 'name'), attribute(tag, 'value')])
  return Object.fromEntries([...hidden.map(([, name, value]) => [name, value]), ...lists, ...inputs])
}

function wordsOf(page: string): string {
  const main = page.slice(page.indexOf('<main'))
  return main
    .replaceAll(/<[^>]+>/g, ' ')
    .replaceAll('&quot;', '"')
    .replaceAll(/\s+/g, ' ')
}
