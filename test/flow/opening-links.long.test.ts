import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { rolesOf } from '../../src/core/perkara/act-roles.ts'
import { kindsOf } from '../../src/core/perkara/office/declared.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { ACTS } from '../../src/main/assembly/features.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { actor, createCitizen, createRegency, type OfficerName } from '../support/regency.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const { individu_id } = await createCitizen(regency, 'Bu Sariyem')

/** The first officer of each role. */
const OFFICERS = (Object.keys(regency.petugas) as OfficerName[]).filter(
  (nama, n, all) => all.findIndex((one) => actor(one).peran === actor(nama).peran) === n,
)

/** Opening acts without a link for Bu Sariyem, for all roles or for one, and why. */
const UNLINKED: Readonly<Record<string, string>> = {
  submitUsulan: 'startUsulan and proposePerson take it',
  openKelayakan: 'only for somebody who receives aid',
  proposePenghapusan: 'only for somebody who is insured',
  'openRujukan pusdatin': 'her page refuses this national officer',
  submitKeberatan: 'it needs a decided case',
}

for (const { kind, acts } of kindsOf(ACTS))
  for (const declared of acts.filter(({ begin, tindakan }) => begin && !(tindakan in UNLINKED)))
    test(`the person’s page or the inbox links to ${declared.tindakan}, for each role that takes it`, async () => {
      const pages = [
        `/petugas/individu/${individu_id}?keperluan=dilayani`,
        `/petugas/tugas?jenis=${kind.jenis}`,
      ]
      const link = `href="/petugas/${kind.jenis}/${declared.tindakan}`
      for (const nama of OFFICERS.filter((one) => rolesOf(declared, []).includes(actor(one).peran))) {
        if (`${declared.tindakan} ${actor(nama).peran}` in UNLINKED) continue
        const answers = await Promise.all(pages.map((url) => ask(nama, 'GET', url)))
        assert.ok(
          answers.some(({ body }) => body.includes(link)),
          `no link for ${actor(nama).peran}: an id must have choices, or be individu_id for a role of PERAN_CARI`,
        )
      }
    })

test('a name typed in place of an id comes back editable, and a valid id as the person’s name', async () => {
  const path = '/petugas/akses/openAkses'
  const sent = { peristiwa_id: uuidFrom('nama'), individu_id: 'Sariyem', dikenal: 'Tetangga.' }
  const { statusCode, body } = await ask('rina', 'POST', path, sent)
  assert.equal(statusCode, 422)
  assert.match(body, /<input name="individu_id"[^>]* type="text" value="Sariyem"/)
  const chosen = await ask('rina', 'GET', `${path}?individu_id=${individu_id}`)
  assert.match(chosen.body, /<output id="individu_id">Bu Sariyem/)
})
