import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { Reader } from '../../../test/support/browser.ts'
import { caseWeb } from '../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createRegency } from '../../../test/support/regency.ts'
import { fieldsOf, mainOf, textOf } from '../../../test/support/pages/visitor.ts'
import { sum } from '../../platform/lib/sum.ts'

const testDb = await createTestDatabase()
const { setara } = await createRegency(testDb)
const app = createSampleApp({ setara, cases: caseWeb(setara) })
after(async () => {
  await app.close()
  await testDb.close()
})

type Typed = Readonly<Record<string, string>>

const WHO: Typed = { cari: 'Pondok Rajeg', nama_lengkap: 'Sariyem', tahun: '1951' }
const USULAN: Typed = {
  ...WHO,
  untuk: 'diri',
  minta: 'masuk_dtks',
  alamat_jenis: 'tetap',
  kelamin: 'P',
  punya_nik: 'belum',
  keadaan: 'lantai_tanah',
}
const SANGGAHAN: Typed = { ...WHO, alasan: 'pindah', nama_pelapor: 'Wagimin' }

/** The words of a page's main part, folded or not, without those of a list of places and those only for screen readers. */
function countWords(html: string): number {
  const shown = mainOf(html).replace(/<select[^]*?<\/select>|<span class="govuk-visually-hidden">[^<]*/g, ' ')
  return textOf(shown, ' ').match(/\S*[\p{L}\d]\S*/gu)?.length ?? 0
}

/** Answers each page until the receipt. A step is a page with a button to press; the words include the receipt's. */
async function walk(path: string, typed: Typed) {
  const reader = new Reader(app)
  const pages = [(await reader.get(path)).body]
  while (!reader.path.endsWith('/tanda-terima')) {
    assert.ok(pages.length < 15, reader.path)
    const forms = mainOf(pages.at(-1) ?? '').match(/<form[^]*?<\/form>/g) ?? []
    const form = forms.find((one) => /type="radio"|name="cari"/.test(one)) ?? forms[0] ?? ''
    const sent = new Map<string, string[]>()
    for (const { name, type, value, isChosen } of fieldsOf(form)) {
      if (type === 'hidden' || isChosen) sent.set(name, [...(sent.get(name) ?? []), value])
      else if (typed[name] !== undefined) sent.set(name, [typed[name]])
    }
    const action = /action="([^"]+)"/.exec(form)?.[1] ?? ''
    const { body, statusCode } = await (form.includes('method="get"')
      ? reader.get(`${action}?wilayah=${sent.get('wilayah')?.join()}`)
      : reader.post(action, Object.fromEntries(sent)))
    assert.equal(statusCode, 200, textOf(mainOf(body), ' '))
    pages.push(body)
  }
  const choices = pages.map((html) => fieldsOf(mainOf(html)).filter(({ type }) => type === 'radio').length)
  return { steps: pages.length - 1, words: sum(pages.map(countWords)), choices: Math.max(...choices) }
}

test('proposing takes six steps and at most 616 words, with or without a NIK', async () => {
  for (const typed of [USULAN, { ...USULAN, punya_nik: 'ada', nik: '3201016104510003' }]) {
    const { steps, words } = await walk('/usul', typed)
    assert.equal(steps, 6)
    assert.ok(words <= 616, `${words} words`)
  }
})

test('objecting takes three steps, at most 244 words and seven choices', async () => {
  const { steps, words, choices } = await walk('/sanggah', SANGGAHAN)
  assert.deepEqual([steps, choices], [3, 7])
  assert.ok(words <= 244, `${words} words`)
})

test('a name that several villages have is asked about, and the former village is never taken from the start page', async () => {
  const reader = new Reader(app)
  const { body } = await reader.post('/usul/mulai', { ...USULAN, cari: 'Sukamaju' })
  assert.match(body, /Desa mana yang Anda maksud/)
  await reader.post('/usul/mulai', { ...USULAN, minta: 'perubahan' })
  const moved = await reader.post('/usul/keliru', { keliru: 'pindah' })
  assert.match(moved.body, /sebelum pindah/)
  assert.doesNotMatch(moved.body, /name="kode_desa"/)
})

test('the front page leads to four links for what is wrong', async () => {
  assert.match((await app.inject('/')).body, /href="\/keliru">Ada yang keliru/)
  const [, wrong = ''] = /Ada yang keliru<\/h1>(.*?)<\/ul>/s.exec((await app.inject('/keliru')).body) ?? []
  assert.equal(wrong.match(/<a /g)?.length, 4)
})

test('the front page leads to Bantuan saya by a main link', async () => {
  assert.match((await app.inject('/')).body, /class="pilihan__tautan" href="\/bantuan-saya"/)
})

test('each first reason of an objection has its drawing', async () => {
  const labels =
    mainOf((await app.inject('/sanggah')).body).match(/<label[^>]*radios__label.*?<\/label>/gs) ?? []
  assert.equal(labels.filter((label) => label.includes('<svg')).length, 7)
})
