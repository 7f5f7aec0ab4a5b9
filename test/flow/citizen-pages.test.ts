import assert from 'node:assert/strict'
import { test } from 'node:test'
import { wordsOfAct } from '../../src/channels/citizen/case/words/act-words.ts'
import { countSeptets, SMS_SEPTETS } from '../../src/channels/citizen/sms/gateway/gsm7.ts'
import { sayStatus } from '../../src/channels/citizen/sms/sms.ts'
import { audienceOf } from '../../src/core/perkara/citizen/audience.ts'
import { wordsOfStatus, wordsOfStep } from '../../src/core/perkara/citizen/citizen-texts.ts'
import { listCitizenKinds } from '../../src/core/perkara/steps.ts'
import { KINDS } from '../../src/main/assembly/features.ts'
import { BAHASA, listWordKeys, wordsIn } from '../../src/platform/lib/words/words.ts'

/** The texts that exist in all four languages. */
const PUBLIC: readonly string[] = listWordKeys()

for (const { kind, acts } of KINDS) {
  const { jenis, citizen, steps } = kind
  if (!citizen) continue
  const audiences = Object.values(citizen.audiences)
  const statuses = new Set(audiences.flatMap(({ status }) => steps.map(({ ke }) => status(ke, kind))))

  test(`every status and step of ${jenis} that a ticket shows has its texts in four languages`, () => {
    assert.ok(audiences.length > 0)
    const groups = [...citizen.statusTexts, citizen.historyTexts, citizen.smsTexts ?? []].flat()
    const unknown = groups.filter((group) => !PUBLIC.some((key) => key.startsWith(`${group}.`)))
    assert.deepEqual(unknown, [], 'groups without a public text')
    const heard = steps.filter((step) => audiences.some(({ hears }) => hears(step)))
    for (const bahasa of BAHASA) {
      for (const status of statuses) assert.ok(wordsOfStatus(bahasa, { jenis, status }).nama)
      for (const { tindakan } of heard) assert.ok(wordsOfStep(bahasa, jenis, tindakan))
    }
  })

  test(`every form on the page of ${jenis} has its texts, and a label for each of several fields`, () => {
    const own = steps.filter(
      ({ dari, peran }) => dari !== 'belum_ada' && ['pembuat', 'subjek'].includes(peran),
    )
    const forms = [
      ...own.map(({ tindakan, ke }) => {
        const declared = acts.find((one) => one.tindakan === tindakan)
        return [tindakan, { ...declared?.fields, ...declared?.ke[ke] }] as const
      }),
      ...Object.values(citizen.askAgain ?? {}).flatMap((again) => Object.entries(again)),
    ]
    for (const [tindakan, fields] of forms) {
      const { judul, petunjuk, label, tombol, galat, selesai } = wordsOfAct('id', tindakan)
      assert.ok([judul, petunjuk, label, tombol, galat, selesai].every(Boolean), tindakan)
      const names = Object.keys(fields)
      const unlabelled = names.filter((name) => !(name in wordsIn('id').kasus.perkara.isian))
      if (names.length > 1) assert.deepEqual(unlabelled, [], `${tindakan}: kasus.perkara.isian`)
    }
  })

  // an SMS about such a ticket says whether the person is listed, and no status
  if (audiences.every(({ shows }) => shows.includes('recorded'))) continue
  test(`every status of ${jenis} fits in one SMS, in each language`, () => {
    const texts = BAHASA.flatMap((bahasa) =>
      [...statuses].map((status) => sayStatus(bahasa, { jenis, status })),
    )
    assert.deepEqual(
      texts.filter((text) => (countSeptets(text) ?? Infinity) > SMS_SEPTETS),
      [],
    )
  })
}

test('a ticket opens nothing when its kind declares no audience for the holder', () => {
  const maker = { sebagai: 'pembuat', pengusul: 'diri' } as const
  assert.ok(audienceOf('pengaduan', maker).isPerson)
  const refused = { code: 'perkara.tidak_ada' }
  assert.throws(() => audienceOf('pengaduan', { ...maker, pengusul: 'lain' }), refused)
  assert.throws(() => audienceOf('pengaduan', { sebagai: 'subjek', pengusul: null }), refused)
  assert.throws(() => audienceOf('kejadian', maker), refused)
})

test('the counter gives no PIN for an objection, an appeal or a complaint', () => {
  const closed = listCitizenKinds(({ hasCounterPin }) => !hasCounterPin)
  for (const jenis of ['sanggahan', 'keberatan', 'pengaduan']) assert.ok(closed.includes(jenis), jenis)
})
