import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sendKabar } from '../../src/channels/citizen/sms/gateway/send-sms.ts'
import { CODE_JOB } from '../../src/administration/akses/code/code.ts'
import { sendCode } from '../../src/channels/citizen/way-in/send-code.ts'
import { findSurat } from '../../src/administration/surat/surat.ts'
import { createPublicParts } from '../../src/main/assembly/citizen.ts'
import { NEIGHBOURS } from '../../src/platform/db/protection.ts'
import { normalizeNama } from '../../src/platform/lib/text/name.ts'
import { tellChange } from '../../src/core/kabar/tell-change.ts'
import { openCase, Reader } from '../support/browser.ts'
import { act, actor, DESA } from '../support/regency.ts'
import { liveAndAsk, OLD_PHONE } from '../support/twin/asked.ts'
import { MOTHER, seal } from '../support/twin/people.ts'
import { askBySms, pathsOf } from '../support/twin/posts.ts'
import { findIds, listRoutes, namesIn, readAll, VALUES } from '../support/twin/reads.ts'
import type { Register } from '../support/twin/registers.ts'
import { Twins } from '../support/twin/twins.ts'
import { renewPin } from '../../src/administration/loket/give-pin.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { readText } from '../support/files/pdf-text.ts'
import { mainOf, textOf } from '../support/pages/visitor.ts'
import { askCode } from '../../src/administration/akses/code/ask-code.ts'

// In one register two women have asked for a safe house, reported and complained, and one has told of hunger. Nobody is
// sealed yet. Neither the village nor whoever holds her telephone can tell the registers apart.
const twins = await Twins.open({ live: liveAndAsk })
after(() => twins.both((register) => register.close()))

function assertSame(): void {
  const differences = twins.takeDifferences()
  assert.ok(differences.length === 0, differences.join('\n'))
}

test('only the social office sees a difference', async () => {
  for (const url of ['/api/v1/bnba?khawatir_makan=ya', '/petugas']) {
    await twins.ask('verifikator', { url })
    assert.equal(twins.takeDifferences().length, 1, url)
  }
})

test('her closed letters still go through the village, and are the same, inside too', async () => {
  const url = `/petugas/kabar/surat.pdf?untuk=desa&cetakan=${uuidFrom('cetakan')}`
  const { rawPayload } = await twins.ask('verifikator', { url })
  assert.match(
    readText(rawPayload).join('\n'),
    new RegExp(`untuk keluarga .*${MOTHER.nama_lengkap}.*Alasannya`),
  )
  assertSame()
  const letters = await act(twins.real, 'rina', findSurat)
  for (const her of twins.hidden)
    assert.ok(
      letters.some((one) => one.individu_id === her.individu_id),
      her.nama_lengkap,
    )
})

for (const role of NEIGHBOURS)
  test(`${role} reads the same in both registers`, async () => {
    const paths = pathsOf(role, listRoutes(twins.real, 'GET'))
    const ids = await findIds(twins, [...new Set(paths.flatMap(namesIn))])
    const cases = await twins.real.testDb.owner.query<{ perkara_id: string }>(
      'select perkara_id from perkara',
    )
    const params = new Map([...ids, ...VALUES])
    params.set(
      'individu_id',
      twins.hidden.map((one) => one.individu_id),
    )
    params.set(
      'perkara_id',
      cases.rows.map((one) => one.perkara_id),
    )
    params.set(
      'keluarga_id',
      twins.hidden.map((one) => one.keluarga_id),
    )
    // the database hides the same rows from the camat as from the village
    await readAll(twins, role, paths, params, role === 'camat' ? 0 : undefined)
    assertSame()
  })

test('a new PIN that the village takes for her case opens no secret appeal', async () => {
  const [real, twin] = await twins.both(async (register) => {
    const key = await act(register, 'rina', (a) => renewPin(a, uuidFrom('ditolak', MOTHER.individu_id)))
    return textOf(mainOf((await openCase(register.app, key)).body), ' ')
  })
  assert.match(real, /Belum memenuhi syarat/)
  // openings at the same moment have no order
  const sorted = (page: string): string => page.split(' ').toSorted().join(' ')
  twins.compare('her case', sorted(real), sorted(twin))
  assertSame()
})

/** Its notices, the answers to its questions, and the page that its code opens. */
async function useOldPhone(register: Register): Promise<string[]> {
  const { setara, whole, app, testDb } = register
  const got: string[] = []
  const sms = async () => ({
    send: async ({ text }: { text: string }) => String(got.push(text)),
    close: async () => {},
  })
  await act(register, 'sistem', (a) => tellChange(a, '3201', [MOTHER.individu_id], ['alamat']))
  await sendKabar({ ...setara, open: { sms } }, actor('sistem'))
  const { smsDesk } = createPublicParts(whole)
  for (const text of ['STATUS', 'bantuan saya belum cair'])
    got.push((await smsDesk.answer({ nomor: OLD_PHONE, text, pesan_id: null })) ?? '')
  const nama_norm = normalizeNama(MOTHER.nama_lengkap).norm
  const asked = await askCode(
    setara,
    { kode_desa: DESA, nama_norm, tanggal_lahir: MOTHER.tanggal_lahir },
    'id',
  )
  const jobs = 'select payload from graphile_worker._private_jobs where starts_with(key, $1)'
  await sendCode(setara, sms, (await testDb.owner.query(jobs, [CODE_JOB])).rows[0].payload)
  const [kode = ''] = got.pop()?.match(/\d{6}/) ?? []
  const { body } = await new Reader(app).post('/kasus/kode/buka', { ...asked, kode })
  return [...got, body.replaceAll(/name="sesi" value="[^"]*"/g, '')]
}

test('her old telephone reads the same in both registers, and gets nothing once she is sealed', async () => {
  const [real, twin] = await twins.both(useOldPhone)
  assert.match(real.join('\n'), /perubahan pada data[^]*<html[^]*Sembako/)
  twins.compare('her telephone', real.join('\n'), twin.join('\n'))
  await askBySms(twins, twins.hidden)
  assertSame()
  await seal(twins.real, MOTHER)
  assert.equal(
    (await twins.real.testDb.owner.query('select from sms_tujuan where berhenti is null')).rowCount,
    0,
  )
})
