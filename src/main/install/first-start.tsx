import { timingSafeEqual } from 'node:crypto'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { RateLimit, takeOrRefuse } from '../../platform/http/rate-limit.ts'
import { createCode, readCode } from '../../platform/lib/codes/crockford.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { writeCommand } from '../commands/write-command.ts'
import { DoorPage } from '../../channels/office/sign-in/sign-in-pages.tsx'
import { Button } from '../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../platform/web/components/input/input.tsx'
import { Radios } from '../../platform/web/components/radios/radios.tsx'
import { type PageContext, renderPage } from '../../platform/web/page.tsx'
import { type Reach, readParties, recordReach, tellReach } from './install-parties.ts'
import {
  ANSWERS,
  appointAdmin,
  readInstallation,
  recordInstallation,
  storeAddress,
} from './install-register.ts'
import type { Setara } from '../assembly/setara.ts'

export const FIRST_START = '/pasang'

/** The code is long; this only keeps the log quiet. */
const TRIES = { most: 20, window_ms: 60_000 }
const Text = Type.String({ maxLength: 200, default: '' })
const FIELDS = [
  ['kode', 'Kode dari terminal', 'Tertulis saat program menyala.'],
  ['wilayah', 'Kabupaten atau kota', 'Misalnya: Kabupaten Bogor'],
  ['pengelola', 'Siapa yang mengelola mesin ini?', 'Nama orang atau bagiannya. Petugas melihatnya.'],
  ['kontak', 'Telepon atau surelnya', ''],
  ['alamat', 'Alamat situs', 'Seperti yang nanti diketik warga.'],
  ['nama', 'Nama administrator pertama', ''],
  ['dasar', 'Nomor surat keputusan yang mengangkatnya', 'Misalnya: SK 821/1/2026'],
] as const
const PARTIES = [
  ['sendiri', 'Dinas Sosial sendiri, hanya untuk kabupaten atau kota ini'],
  ['semua', 'Juga kementerian dan semua pihak lain, dengan akunnya sendiri'],
] as const
type Field = (typeof FIELDS)[number][0] | 'pihak'
type Typed = Partial<Readonly<Record<Field, string>>>
const Body = Type.Object({
  ...{ kode: Text, wilayah: Text, pengelola: Text, kontak: Text, alamat: Text, nama: Text, dasar: Text },
  pihak: Type.Optional(Text),
})

/**
 * A register for real people that was never set up asks its questions on a page, like `setara pasang`. Returns the code
 * that only whoever sees the terminal can type; null when there is nothing to set up. The page ends with its success.
 */
export async function openFirstStart(setara: Setara, app: FastifyInstance): Promise<string | null> {
  if (setara.purpose !== 'nyata' || (await readInstallation(setara)).kode_wilayah !== null) return null
  const code = createCode()
  const limit = new RateLimit(TRIES)
  let isOpen = true
  const requireOpen = () => {
    if (!isOpen) throw new Problem('halaman.tidak_ada')
  }
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(FIRST_START, (request, reply) => {
    requireOpen()
    const page = (
      <QuestionsPage
        context={pageContext(request)}
        typed={{ alamat: setara.config.alamat, pihak: 'sendiri' }}
      />
    )
    return sendAnswer(reply, htmlAnswer(renderPage(page)))
  })
  routes.post(FIRST_START, { schema: { body: Body } }, async (request, reply) => {
    requireOpen()
    takeOrRefuse(limit, 'pasang')
    const context = pageContext(request)
    const answers = await readAnswers(setara, { pihak: '', ...request.body }, code)
    if (answers.problem) {
      const page = <QuestionsPage {...{ context, typed: request.body, ...answers }} />
      return sendAnswer(reply, htmlAnswer(renderPage(page), 422))
    }
    const { wilayah, pengelola, kontak, address, nama, dasar, reach } = answers
    storeAddress(setara.config, address)
    const link = await appointAdmin(setara, { nama, dasar, wilayah, alamat: address.alamat })
    await recordInstallation(setara, { kode_wilayah: wilayah, pengelola, kontak })
    isOpen = false
    return sendAnswer(
      reply,
      htmlAnswer(
        renderPage(<DonePage {...{ context, link, ...address }} reach={reach} home={setara.config.data} />),
      ),
    )
  })
  return code
}

/** Reads each answer for real; the first one that does not fit is asked again. */
async function readAnswers(setara: Setara, typed: Required<Typed>, code: string) {
  let field: Field = 'kode'
  const read = async <T,>(name: Field, reader: (text: string) => T | Promise<T>): Promise<T> => {
    field = name
    return reader(typed[name].trim())
  }
  try {
    await read('kode', (text) => requireCode(text, code))
    const answers = {
      problem: null,
      wilayah: await read('wilayah', ANSWERS.wilayah),
      pengelola: await read('pengelola', ANSWERS.pengelola),
      kontak: await read('kontak', ANSWERS.kontak),
      address: await read('alamat', ANSWERS.alamat),
      nama: await read('nama', ANSWERS.nama),
      dasar: await read('dasar', ANSWERS.dasar),
    }
    // last, because it is stored at once: only storing shows whether it fits the register
    const reach = await read('pihak', (text) =>
      recordReach(setara, answers.wilayah, { luar: text === '' ? undefined : readParties(text) }),
    )
    return { ...answers, reach }
  } catch (problem) {
    if (problem instanceof LaunchProblem) return { problem, field }
    throw problem
  }
}

function requireCode(typed: string, code: string): void {
  const read = readCode(typed)
  if (read === null || !timingSafeEqual(Buffer.from(read), Buffer.from(code)))
    throw new LaunchProblem('Kode itu salah.', 'Salin dari terminal, atau dari journalctl -u setara.')
}

function QuestionsPage(props: {
  context: PageContext
  typed: Typed
  problem?: LaunchProblem | null
  field?: Field
}) {
  const { context, typed, problem, field } = props
  return (
    <DoorPage context={context} judul="Memasang register" kembali="/">
      {problem && (
        <ErrorSummary title={problem.message} list={[{ text: problem.langkah, href: `#${field}` }]} />
      )}
      <p class="govuk-body">Register ini untuk orang sungguhan. Jawaban yang belum cocok ditanyakan lagi.</p>
      <form method="post" action={FIRST_START} novalidate>
        {FIELDS.map(([name, label, hint]) => (
          <Input
            name={name}
            label={{ children: label, classes: 'govuk-label--s' }}
            {...(hint && { hint: { text: hint } })}
            value={typed[name] ?? ''}
            autocomplete="off"
            error={problem && field === name ? { text: problem.message, prefix: 'Kesalahan' } : undefined}
          />
        ))}
        <Radios
          name="pihak"
          fieldset={{ legend: { text: 'Siapa yang bekerja di sini?', classes: 'govuk-fieldset__legend--s' } }}
          items={PARTIES.map(([value, text]) => ({ value, text, isChecked: typed.pihak === value }))}
        />
        <Button>Pasang</Button>
      </form>
    </DoorPage>
  )
}

function DonePage(props: {
  context: PageContext
  link: string
  alamat: string
  kurang: string
  reach: Reach
  home: string
}) {
  const { context, link, alamat, kurang, home } = props
  return (
    <DoorPage context={context} judul="Terpasang" kembali="/">
      {kurang && <p class="govuk-body">{`Masih kurang: ${kurang}`}</p>}
      {tellReach(props.reach).map((line) => (
        <p class="govuk-body">{line}</p>
      ))}
      <ol class="govuk-list govuk-list--number">
        <li>{`Mulai ulang programnya, supaya alamat ${alamat} berlaku: systemctl restart setara.`}</li>
        <li>
          {'Kirim tautan ini kepada administrator. Sekali pakai, berlaku 7 hari: '}
          <a class="govuk-link" href={link}>
            {link}
          </a>
        </li>
        <li>
          {`Sesudah kepala dinas diundang dan masuk, akui akunnya: ${writeCommand('petugas akui "NAMA"', home)}`}
        </li>
        <li>Buat cadangan pertama di terminal: {writeCommand('cadangkan', home)}</li>
        <li>Sambungkan Dukcapil, surel, dan SMS kapan saja: {writeCommand('pasang', home)}</li>
      </ol>
    </DoorPage>
  )
}
