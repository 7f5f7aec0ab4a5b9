import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createSampleApp, NOWHERE } from '../../../../test/support/citizen/citizen-app.ts'
import { readOpusPackets } from './ogg-opus.ts'
import { readOutVisit } from '../visit/read-out-visit.ts'
import { AUDIO_LANGUAGES, listAudio, readSidik, readAudio } from './audio.ts'
import { listSentences } from './list-sentences.ts'
import { readSentences, speechOf } from './sentences.ts'

const MAX_BYTES = 200_000

test('each recording was made from the current text; otherwise run: npm run setara -- suara', () => {
  assert.deepEqual(readSidik(), Object.fromEntries(listAudio().map(({ nama, sidik }) => [nama, sidik])))
})

test('a recording is in Opus, small, and loaded only when it is played', async () => {
  const app = createSampleApp()
  for (const suara of listAudio()) {
    const bytes = readAudio(suara)
    assert.ok(bytes && bytes.subarray(0, 4).toString() === 'OggS' && bytes.length <= MAX_BYTES, suara.nama)
    const answer = await app.inject(`/suara/${suara.nama}`)
    assert.equal(answer.headers['content-type'], 'audio/ogg')
  }
  await app.close()
})

test('each page has a recording in its language, or else in Indonesian, and the page says which', async () => {
  const app = createSampleApp()
  for (const [path, nama, says] of [
    ['/bantuan/mudah/hak', 'id-mudah-hak', '>Dengarkan<'],
    ['/bantuan/hak', 'id-lengkap-hak', '>Dengarkan<'],
    ['/en/bantuan/mudah/hak', 'en-mudah-hak', '>Listen<'],
    ['/en/bantuan/hak', 'en-lengkap-hak', '>Listen<'],
    ['/jv/bantuan/hak', 'id-lengkap-hak', 'ing basa Indonesia'],
    ['/su/bantuan/mudah/hak', 'id-mudah-hak', 'dina basa Indonésia'],
  ] as const) {
    const { body } = await app.inject(path)
    assert.match(body, new RegExp(`<audio controls preload="none" src="/suara/${nama}"`))
    assert.ok(body.includes(says), path)
    assert.doesNotMatch(body, /autoplay/)
  }
  await app.close()
})

test('each sentence of the questions has a voice, and no other; otherwise run: npm run setara -- suara', () => {
  for (const bahasa of AUDIO_LANGUAGES)
    assert.deepEqual(Object.keys(readSentences()[bahasa]).toSorted(), listSentences(bahasa).toSorted())
})

test('a question is read aloud as one recording, in English too; Javanese and Sundanese pages say that the voice is Indonesian', async () => {
  const app = createSampleApp({ setara: NOWHERE })
  const src = (body: string) => /<audio[^>]* src="(\/suara\/kalimat[^"]+)"/.exec(body)?.[1] ?? ''
  const page = await app.inject('/kunjungi')
  assert.match(page.body, />Dengarkan<\/summary><audio/)
  const whole = await app.inject(src(page.body))
  assert.equal(whole.headers['content-type'], 'audio/ogg')
  for (const [range, status, sent] of [
    ['bytes=0-9', 206, whole.rawPayload.subarray(0, 10)],
    ['bytes=-9', 206, whole.rawPayload.subarray(-9)],
    ['bytes=9-', 206, whole.rawPayload.subarray(9)],
    ['bytes=9999999-', 416, Buffer.alloc(0)],
  ] as const) {
    const part = await app.inject({ url: src(page.body), headers: { range } })
    assert.deepEqual([part.statusCode, part.rawPayload], [status, sent], range)
  }
  const parts = await Promise.all(readOutVisit('id').map((text) => app.inject(speechOf('id', [text]) ?? '')))
  assert.deepEqual(
    readOpusPackets(whole.rawPayload),
    parts.flatMap(({ rawPayload }) => readOpusPackets(rawPayload)),
  )
  const { body: english } = await app.inject('/en/kunjungi')
  assert.match(english, />Listen<\/summary><audio/)
  assert.equal(src(english).replaceAll('&amp;', '&'), speechOf('en', readOutVisit('en')))
  for (const [path, says] of [
    ['/jv/kunjungi', 'ing basa Indonesia'],
    ['/su/kunjungi', 'dina basa Indonésia'],
  ] as const) {
    const { body } = await app.inject(path)
    assert.match(body, new RegExp(`${says}[^<]*</summary><audio`))
    assert.equal(src(body), src(page.body))
  }
  assert.equal((await app.inject('/suara/kalimat?kode=x')).statusCode, 404)
  await app.close()
})
