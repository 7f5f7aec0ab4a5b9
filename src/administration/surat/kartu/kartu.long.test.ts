import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { direct } from '../../../../test/guards/guard.ts'
import { openCase, Reader } from '../../../../test/support/browser.ts'
import { storeEarlier } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFive, type Five, payFive } from '../../../../test/support/records/family-of-five.ts'
import { findHtmlFaults } from '../../../../test/support/pages/html.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { readBoldText } from '../../../../test/support/files/pdf-text.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  DESA_LAIN,
  type OfficerName,
  runWithout,
} from '../../../../test/support/regency.ts'
import { mainOf, textOf } from '../../../../test/support/pages/visitor.ts'
import { createPaid } from '../../../../test/support/citizen/way-in.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { listCardFamilies } from './card-families.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
const { app } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})
const ask = createOfficeClient(regency)

interface Card {
  tiket: string
  pin: string
}

async function call(who: OfficerName, path: string, input: object) {
  const answer = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
  assert.equal(answer.statusCode, 200, answer.body)
  return answer.json().hasil
}

const issue = (individu_id: string, who: OfficerName = 'rina'): Promise<Card> =>
  call(who, `perkara/${randomUUID()}/issueKartu`, { individu_id })
const opens = async (card: Card): Promise<boolean> => (await openCase(app, card)).statusCode === 200

/** Presses a button of the page, and reads the cards from the paper. */
async function print(page: string, untuk: string): Promise<Card[]> {
  const form = page.split('<form').find((part) => part.includes(`name="untuk" value="${untuk}"`)) ?? ''
  const fields = [...form.matchAll(/name="(\w+)" value="([^"]*)"/g)].map(([, name, value]) => [name, value])
  const pdf = await ask('rina', 'POST', '/petugas/kartu/kartu.pdf', Object.fromEntries(fields))
  assert.equal(pdf.statusCode, 200, pdf.body.slice(0, 300))
  const codes = readBoldText(pdf.rawPayload)
    .join()
    .matchAll(/(3201-\w{4}-\w{4})\s*(\d{6})/g)
  return [...codes].map(([, tiket = '', pin = '']) => ({ tiket, pin }))
}

const readPage = async (query = ''): Promise<string> =>
  (await ask('rina', 'GET', `/petugas/kartu?kode_desa=${DESA}${query}`)).body

test('the village prints a hamlet’s cards at once, one for each listed family, and a lost one is replaced', async () => {
  const family = await createPaid(regency, 'Amin')
  await createPaid(regency, 'Budi')
  await createFive(regency, 'Belum Terdaftar')
  const page = await readPage()
  assert.deepEqual(findHtmlFaults(page), [])
  assert.match(page, /Cetak 2 kartu/)
  const cards = await print(page, 'baru')
  const [amin = assert.fail('no card'), budi = assert.fail('one card'), third] = cards
  assert.equal(third, undefined)
  assert.deepEqual(await print(page, 'baru'), cards, 'a download that broke off')
  assert.match(await readPage(), /Semua sudah dicetak/)

  const scanned = await new Reader(app).get(`/bantuan-saya?kartu=${amin.tiket}`)
  assert.ok(scanned.body.includes(`value="${amin.tiket.replaceAll('-', '')}"`))
  const { body } = await openCase(app, amin)
  assert.match(body, /Sembako.*Ada pembayaran untuk November 2026/)
  assert.doesNotMatch(body, /Kampung Sawah|Ibu Amin|kasus\/surat/, 'nobody’s own data')

  const tempat = /href="\/petugas\/kartu\?[^"]*(&amp;tempat=[^"]*)"/.exec(page)?.[1]?.replace('&amp;', '&')
  const [newer = assert.fail('not replaced')] = await print(await readPage(tempat), family.keluarga_id)
  assert.deepEqual([await opens(amin), await opens(newer), await opens(budi)], [false, true, true])
  assert.equal((await print(await readPage(tempat), 'semua')).length, 2)
  assert.equal(await opens(budi), false)
  const { rows } = await testDb.owner.query(
    `select distinct petugas_id from audit where subject_id = $1 and jenis = 'akses.issue_kartu'`,
    [family.of('Bapak')],
  )
  assert.deepEqual(rows, [{ petugas_id: actor('rina').petugas_id }])
})

test('a card tells that money is held, but no reason, amount or house: the village has seen its PIN', async () => {
  const pageOf = async (nama: string, keadaan: string) => {
    const family = await createFive(regency, nama, { desil: 1 })
    await payFive(regency, family, 'PKH', ['dibayar', keadaan])
    const card = await issue(family.of('Bapak'))
    await (await openCase(app, card)).press('changePin', { pin: '730158' })
    return { ...(await openCase(app, { ...card, pin: '730158' })), family }
  }
  const { body, family } = await pageOf('Pensiun', 'exclude_pekerjaan')
  const text = textOf(mainOf(body), ' ')
  assert.match(text, /PKH Ada kendala.*Oktober 2026.*Giliran Anda: tanyakan sebabnya/)
  assert.doesNotMatch(body, /ASN|Rp600|id="desil"|id="nilai"|contestAid/)
  assert.equal(textOf(mainOf((await pageOf('Lupa', 'tidak_transaksi')).body), ' '), text)
  const own = { individu_id: family.of('Ibu'), dikenal: 'KTP.' }
  const hers = await openCase(app, await call('budi', `perkara/${randomUUID()}/openAkses`, own))
  assert.match(hers.body, /ada ASN.*Rp600\.000/s)
})

test('aid that was recorded as stopped, with no case that tells of it, is not told as never received', async () => {
  const { keluarga_id, of } = await createPaid(regency, 'Henti')
  const fact = { program: 'BPNT', status: 'berhenti', sumber: 'siks', tanggal_sumber: '2026-11-06' } as const
  const whose = { individu_id: null, keluarga_id, kode_kabkota: '3201' }
  await storeEarlier(regency, [{ ...fact, ...whose, kepesertaan_id: randomUUID() }])
  const own = await call('budi', `perkara/${randomUUID()}/openAkses`, {
    individu_id: of('Ibu'),
    dikenal: 'KTP.',
  })
  assert.match((await openCase(app, own)).body, /Sembako <[^>]+>Berhenti<.*tidak lagi menerima/)
  assert.match((await openCase(app, await issue(of('Bapak')))).body, /Sembako <[^>]+>Berhenti</)
})

const die = (individu_id: string) => reportDeath(regency, individu_id)
const seal = (individu_id: string) =>
  call('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
const WHY = { mulai: '2026-11-09', bukti: 'Kata ketua RT.' }

const EVENTS: Readonly<Record<string, readonly [(family: Five) => Promise<unknown>, stays: boolean]>> = {
  'the mother is sealed': [({ of }) => seal(of('Ibu')), false],
  'its addressee is sealed': [({ of }) => seal(of('Bapak')), false],
  'the mother moves': [
    ({ of }) =>
      call('budi', 'individu/moveIndividu', {
        individu_id: of('Ibu'),
        kode_desa: DESA_LAIN,
        sekeluarga: false,
        ...WHY,
      }),
    false,
  ],
  'the family splits': [
    ({ of }) => call('budi', 'individu/leaveKeluarga', { individu_id: of('Sulung'), ...WHY }),
    false,
  ],
  'its addressee dies': [({ of }) => die(of('Bapak')), false],
  'another member dies': [({ of }) => die(of('Ibu')), true],
}

for (const [event, [happen, stays]] of Object.entries(EVENTS))
  test(`when ${event}, the card ${stays ? 'stays' : 'answers like a wrong PIN'}, and the village’s page agrees`, async () => {
    const family = await createPaid(regency, event)
    const card = await issue(family.of('Bapak'))
    const wrong = await openCase(app, { ...card, pin: card.pin === '482913' ? '482914' : '482913' })
    assert.match(wrong.body, /Minta yang baru di kantor desa/)
    await happen(family)
    assert.equal((await openCase(app, card)).body === wrong.body, !stays)
    const cardFamilies = await act(regency, 'rina', (a) => listCardFamilies(a, DESA))
    const home = cardFamilies.find((one) => one.family === family.keluarga_id)
    assert.equal(Boolean(home?.kartu), stays)
    if (home) assert.ok(await opens(await issue(home.individu_id)), 'a new card')
  })

test('a protected member makes no difference to a card that her case team prints, and gets none herself', async () => {
  const family = await createPaid(regency, 'Rahasia')
  await seal(family.of('Sulung'))
  assert.ok(await opens(await issue(family.of('Bapak'), 'budi')))
  const codeOf = async (who: OfficerName) => {
    const input = { peristiwa_id: randomUUID(), individu_id: family.of('Sulung') }
    return (await ask(who, 'POST', `/api/v1/perkara/${randomUUID()}/issueKartu`, input)).body
  }
  assert.match(await codeOf('budi'), /kartu\.tanpa_kartu/)
  assert.match(await codeOf('rina'), /individu\.tidak_ada/)
})

test('no officer prints for another village, revives a card, or gives a family two', async () => {
  const order = { peristiwa_id: randomUUID(), kode_desa: DESA_LAIN, tempat: '', untuk: 'semua' }
  assert.match((await ask('rina', 'POST', '/petugas/kartu/kartu.pdf', order)).body, /kartu\.kosong/)
  const rina = actor('rina')
  const revive = 'update kartu_akses set diganti_pada = null where diganti_pada is not null'
  assert.deepEqual(await direct(testDb, rina, [[revive]]), [0])
  const individu_id = (await createPaid(regency, 'Dua')).of('Bapak')
  await issue(individu_id)
  const perkara_id = randomUUID()
  await call('rina', `perkara/${perkara_id}/openAkses`, { individu_id, dikenal: 'KTP.' })
  const second = `insert into kartu_akses (perkara_id, keluarga_id, anggota, kode_kabkota)
    select perkara_id, keluarga_id, '{}', kode_kabkota from perkara where perkara_id = $1`
  await assert.rejects(direct(testDb, rina, [[second, perkara_id]]), /kartu_satu/)
})
