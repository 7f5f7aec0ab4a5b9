import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { isOffered } from '../../src/core/perkara/act-roles.ts'
import { officeActsOf } from '../../src/core/perkara/office/declared.ts'
import { loadCalendar } from '../../src/core/periode/load-calendar.ts'
import { takersOf } from '../../src/core/perkara/act.ts'
import { ACTS } from '../../src/main/assembly/features.ts'
import { PIHAK } from '../../src/platform/db/installation/pihak.ts'
import { createTestDatabase } from '../support/database.ts'
import { sampleOf } from '../support/acts/forms.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { OFFICE_INPUTS, usualInputs } from '../support/acts/office-inputs.ts'
import { readPaymentList } from '../support/aid/payment-list.ts'
import { act, actor, createCitizen, createRegency, runWithout } from '../support/regency.ts'
import { playerOf } from '../support/acts/walk.ts'
import { noteKepesertaan } from '../../src/core/kepesertaan/note-kepesertaan.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { analyzeChanged } from '../support/analyze.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { reportDeath } from '../support/records/kematian.ts'

// In a regency on its own, one officer takes each act about people who all receive aid. The payment list stays as it is.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
await loadCalendar(testDb.owner, '2060-12')
await createCitizen(regency, 'Bu Sariyem')

/** Acts of one officer that change the list, each with the reason why it may. */
const EXEMPT: Readonly<Record<string, string>> = {
  confirmCatatan: 'this officer is the second human',
  sealIndividu:
    'safety does not wait: her line leaves the list that others read, and that is reviewed afterwards',
}

/**
 * They need another region, or a local programme's file, which this installation lacks. The sample of a copy
 * forges a month, which holds every list.
 */
const isOutOfReach = ({ noun, tindakan }: { noun: string; tindakan: string }): boolean =>
  ['daerah', 'program', 'salinan'].includes(noun) || ['sendPindah', 'takeLaporan'].includes(tindakan)

const ALONE = officeActsOf(ACTS).flatMap((declared) => {
  const { oleh, kedua } = takersOf(declared, PIHAK)
  const peran = oleh.find((one) =>
    isOffered(declared, { actor: { ...actor('budi'), peran: one }, luar: PIHAK }),
  )
  return peran && !kedua && !(declared.tindakan in EXEMPT) && !isOutOfReach(declared)
    ? { declared, peran }
    : []
})

/** Every family without a word about PKH gets it, by a confirmed note. */
async function giveAll(periode: string): Promise<void> {
  const { rows } = await testDb.owner.query<{ keluarga_id: string }>(`
    select keluarga_id from keluarga k where kode_kabkota = '3201'
      and not exists (select from kepesertaan b where b.kepesertaan_id = k.keluarga_id)`)
  if (rows.length === 0) return
  const bundel_id = uuidFrom('semua', periode)
  const said = { program: 'PKH', status: 'ikut', sumber: 'impor', tanggal_sumber: '2020-01-01' } as const
  const facts = rows.map(({ keluarga_id }) => {
    return { ...said, kepesertaan_id: keluarga_id, keluarga_id, individu_id: null, kode_kabkota: '3201' }
  })
  await act(regency, 'budi', (own) => noteKepesertaan(own, { jenis: 'impor', bundel_id }, facts))
  const sent = { peristiwa_id: bundel_id, catatan_dipilih: [bundel_id] }
  const answer = await ask('hendra', 'POST', '/api/v1/catatan_bantuan/confirmCatatan', sent)
  assert.equal(answer.statusCode, 200, answer.body)
}

/** The input that would change the list, where the act's sample would not. */
const HARMFUL: Readonly<Record<string, (individu_id: string) => Promise<object> | object>> = {
  recordKepesertaan: () => ({ status_kepesertaan: 'berhenti' }),
  async tellKematian(individu_id) {
    await reportDeath(regency, individu_id)
    return { arah: 'hidup' }
  },
}

/** Their acts are about officers, the office, its figures and its partners. */
const OF_THE_OFFICE =
  `petugas pengakuan penelaah penandatangan bukaan temuan_bukaan kantor kerja sambungan hari_libur
  batas_wilayah jumlah_penduduk penjangkauan rencana papan tawaran penyedia lembaga susunan pertolongan`.split(
    /\s+/,
  )

type Alone = (typeof ALONE)[number]

function namesNobody({ declared: { noun, fields } }: Alone): boolean {
  return OF_THE_OFFICE.includes(noun) && !/"(individu_id|keluarga_id|nik)":/.test(JSON.stringify(fields))
}

/** Acts that name nobody follow each other between two lists. Any other has two lists of its own. */
const TURNS: Alone[][] = []
for (const one of ALONE) {
  const last = TURNS.at(-1)
  if (!IS_FULL && namesNobody(one) && last?.every(namesNobody)) last.push(one)
  else TURNS.push([one])
}

const FIRST_MONTH = 2026 * 12 + 10

async function prepareAlone(one: Alone) {
  const { declared } = one
  const month = FIRST_MONTH + ALONE.indexOf(one)
  const periode = `${Math.floor(month / 12)}-${String((month % 12) + 1).padStart(2, '0')}`
  await testDb.setJam(`${periode}-10T09:00:00+07:00`)
  await runWithout(regency, [])
  const prepare = OFFICE_INPUTS[declared.tindakan] ?? usualInputs
  const own = await prepare({ regency, periode, hari: `${periode}-10`, isStandIn: 'instead' in declared })
  await runWithout(regency)
  return { periode, own }
}

for (const turn of TURNS) {
  const names = turn.map(({ declared, peran }) => `${declared.tindakan} by one ${peran}`)
  test(`${names.join(', then ')} changes no line of a payment list`, async () => {
    await analyzeChanged(testDb.owner)
    let before: string[] = []
    for (const one of turn) {
      const { declared, peran } = one
      const { periode, own } = await prepareAlone(one)
      if (one === turn[0]) await giveAll(periode)
      const harmful = await HARMFUL[declared.tindakan]?.(String(own['individu_id']))
      if (one === turn[0]) before = await readPaymentList(ask, 'PKH', periode)
      assert.ok(before.length > 0)
      const sent = {
        ...sampleOf(declared.fields, { dasar: 'SK 9/2026', ...own, ...harmful }),
        peristiwa_id: randomUUID(),
      }
      const answer = await ask(playerOf(peran), 'POST', `/api/v1/${declared.noun}/${declared.tindakan}`, sent)
      assert.equal(answer.statusCode, 200, answer.body)
      if (one === turn.at(-1)) assert.deepEqual(await readPaymentList(ask, 'PKH', periode), before)
    }
  })
}
