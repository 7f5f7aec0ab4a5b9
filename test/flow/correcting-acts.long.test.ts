import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { officeActsOf } from '../../src/core/perkara/office/declared.ts'
import { findFakta } from '../../src/core/penduduk/open-individu.ts'
import { ACTS } from '../../src/main/assembly/features.ts'
import { createCase } from '../support/cases.ts'
import { compareFacts, readFacts } from '../support/acts/facts.ts'
import { sampleOf } from '../support/acts/forms.ts'
import { clientOf, createOfficeApp, doorsOf } from '../support/office-client.ts'
import { OFFICE_INPUTS } from '../support/acts/office-inputs.ts'
import { createPengesahanTest, dissolve, freeze } from '../support/aid/pengesahan.ts'
import { act } from '../support/regency.ts'
import { playerOf } from '../support/acts/walk.ts'

// Acts that are corrected by another act. take-back.property.long.test.ts takes back the steps of cases.
const { regency } = await createPengesahanTest()
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)

test('dissolving a list restores every fact that freezing it changed', async () => {
  await createCase(regency, 'Bu Dibekukan', 'layak')
  // the list itself stays on record, as dissolved
  const lists = ['pengesahan', 'pengesahan_butir']
  const before = await readFacts(regency, lists)
  const { pengesahan_id } = await freeze(regency, 'keliru')
  assert.notDeepEqual(compareFacts(before, await readFacts(regency, lists)), [])
  await dissolve(regency, pengesahan_id)
  assert.deepEqual(compareFacts(before, await readFacts(regency, lists)), [])
})

/** A person's facts are kept in encrypted versions, each with its source and event; the test compares them opened. */
const VERSIONS = [
  'individu_versi',
  'peristiwa_penting',
  'perlindungan',
  'individu.versi',
  'individu.fakta_enc',
  'individu.rentan_enc',
  'individu.sumber',
  'individu.tanggal_sumber',
]

async function takeOffice(name: string, sent: object): Promise<string> {
  const declared = officeActsOf(ACTS).find(({ tindakan }) => tindakan === name)
  assert.ok(declared)
  const { noun, kedua, oleh } = declared
  const peristiwa_id = randomUUID()
  const roles = kedua ? [kedua, oleh[0]] : [oleh.includes('verifikator') ? 'verifikator' : oleh[0]]
  for (const [n, peran] of roles.entries()) {
    const body = { peristiwa_id, ...(n === 0 && sent) }
    const answer = await ask(playerOf(peran), 'POST', `/api/v1/${noun}/${name}`, body)
    assert.equal(answer.statusCode, 200, answer.body)
  }
  return peristiwa_id
}

/** Acts on a person's own facts. Those that change a family are in src/records/individu/events/undo.property.long.test.ts. */
const ON_FACTS = ['correctIndividu', 'recordSekolah', 'recordKehamilan', 'recordDisabilitas', 'sealIndividu']

for (const [n, { tindakan, fields, correction }] of officeActsOf(ACTS).entries())
  if (ON_FACTS.includes(tindakan))
    test(`the act that corrects ${tindakan} restores every fact that it changed`, async () => {
      assert.ok(typeof correction === 'object' && 'by' in correction)
      const occasion = { regency, periode: `2026-11 ${n}`, hari: '2026-11-10', isStandIn: false }
      const sent = sampleOf(fields, (await OFFICE_INPUTS[tindakan]?.(occasion)) ?? {})
      const individu_id = String(sent['individu_id'])
      const read = async () => {
        const fakta = await act(regency, 'sistem', (own) => findFakta(own, individu_id))
        const known = Object.entries(fakta).filter(([name]) => !VERSIONS.includes(`individu.${name}`))
        return [...(await readFacts(regency, VERSIONS)), ...known.map((fact) => JSON.stringify(fact))]
      }
      const before = await read()
      const peristiwa_penting_id = await takeOffice(tindakan, sent)
      assert.notDeepEqual(compareFacts(before, await read()), [])
      const undo =
        correction.by === 'undoPeristiwa'
          ? { peristiwa_penting_id, bukti: 'Salah orang.' }
          : { diminta_oleh: 'diri' }
      await takeOffice(correction.by, { individu_id, ...undo })
      assert.deepEqual(compareFacts(before, await read()), [])
    })
