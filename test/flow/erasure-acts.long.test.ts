import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { officeActsOf } from '../../src/core/perkara/office/declared.ts'
import { loadCalendar } from '../../src/core/periode/load-calendar.ts'
import type { CaseAct, OfficeAct } from '../../src/core/perkara/act.ts'
import { type Step, tanpaOf } from '../../src/core/perkara/steps.ts'
import { ACTS, KINDS } from '../../src/main/assembly/features.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { readCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { beginCase, samplesFor } from '../support/acts/first-case.ts'
import { createFamily } from '../support/aid/jawaban.ts'
import type { Prepare } from '../support/acts/occasion.ts'
import { sampleOf } from '../support/acts/forms.ts'
import { eraseAll, Markers, markFields, readPages } from '../support/records/markers.ts'
import { clientOf, createOfficeApp, doorsOf } from '../support/office-client.ts'
import { OFFICE_INPUTS, usualInputs } from '../support/acts/office-inputs.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { createCitizen, createRegency, DESA, listAbsentWith, runWithout } from '../support/regency.ts'
import { isOfficer, officerFor, playerOf, walk, wayTo } from '../support/acts/walk.ts'
import { DOKUMEN_SAMPLE, findFree, walkWithout } from '../support/acts/without.ts'

// Enters a unique word into each text field of each officers' act about a person, as the declarations list them. Then
// everybody is erased. erasure.long.test.ts has the other doors, and the people who stay.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
const markers = new Markers(regency)
const query = async (text: string) => (await testDb.owner.query(text)).rows

/** Texts that must be a code or a number, or that name an officer, a decree or a source. */
const NOT_FREE =
  /^(nomor_(anggota|pasangan|penerusan|wakil)|telepon(_pendukung)?|nik|no_kk|kode_desa|nilai|alasan|program_dihentikan|dasar|sumber_desil)$/
const NO_PERSON = ['pengaduan', 'kejadian']

function hasText(fields: CaseAct['fields'], isKept = (name: string) => NOT_FREE.test(name)): boolean {
  const names: string[] = []
  markFields(fields, sampleOf(fields, {}), (name) => String(names.push(name)), isKept)
  return names.length > 0
}

async function post(who: Parameters<typeof ask>[0], url: string, input: object): Promise<void> {
  const answer = await ask(who, 'POST', `/api/v1/${url}`, input)
  assert.equal(answer.statusCode, 200, `${url}: ${answer.body}`)
}

const refuse = (usul_id: string, label: string) =>
  post('hendra', 'usul_tindakan/refuseUsul', {
    peristiwa_id: uuidFrom('tolak', usul_id),
    usul_id,
    sebab_penolakan: markers.word(`${label} sebab_penolakan`),
  })

for (const { kind, acts } of KINDS.filter((one) => !NO_PERSON.includes(one.kind.jenis))) {
  const goals = acts.flatMap((declared) => {
    const own = kind.steps.filter(
      ({ tindakan, peran, ke }) =>
        tindakan === declared.tindakan &&
        (isOfficer(peran) || peran === 'luar') &&
        hasText({ ...declared.fields, ...declared.ke[ke] }),
    )
    return own[0] && !declared.through ? [{ declared, goal: own[0] }] : []
  })
  for (const { declared, goal } of goals)
    test(`${kind.jenis} ${declared.tindakan} takes markers`, () => takeStep(declared, goal))
}

async function takeStep(declared: CaseAct, goal: Step, isRefused = false): Promise<void> {
  const { kind, tindakan } = declared
  const label = `${kind.jenis} ${tindakan}${isRefused ? ' refused' : ''}`
  const nama = markers.word(`${label} person`)
  const [isNew, isStandIn] = [goal.dari === 'belum_ada', tanpaOf(goal) !== null]
  await runWithout(regency, [])
  const perkara_id = isNew ? uuidFrom('baru', nama) : await beginCase(regency, kind, goal, nama)
  if (isStandIn) await (isNew ? runWithout(regency) : walkWithout(regency, kind, perkara_id, goal))
  else if (!isNew)
    await walk(regency, kind, perkara_id, wayTo(kind, (await readCase(regency, perkara_id)).status, goal))
  const fields = { ...declared.fields, ...declared.ke[goal.ke] }
  // a sample meeting is numbered after this name
  const samples = await samplesFor(regency, declared, tindakan === 'decideMusyawarah' ? label : nama)
  // whom a request names by typing is in the register
  if (isNew && JSON.stringify(fields).includes('nama_lengkap')) await createCitizen(regency, nama)
  const mark = (name: string) =>
    /^(sasaran\.|siapa\.)?nama_lengkap$/.test(name) ? nama : markers.word(`${label} ${name}`)
  const sent = markFields(fields, sampleOf(fields, samples), mark, (name) => NOT_FREE.test(name))
  const url = `perkara/${perkara_id}/${tindakan}`
  const send = async (peran: string, kelas: string, input: object) => {
    assert.ok(isOfficer(peran))
    const free = isStandIn ? await findFree(regency, perkara_id, peran, kelas) : null
    const peristiwa_id = uuidFrom(nama, peran)
    await post(`${free ?? officerFor(kind, peran, kelas)}.${peran}`, url, {
      peristiwa_id,
      ke: goal.ke,
      ...input,
    })
    return peristiwa_id
  }
  if (goal.peran_kedua !== '') await send(goal.peran_kedua, goal.kelas_kedua, {})
  if (goal.peran !== 'luar') return void (await send(goal.peran, goal.kelas, sent))
  const nomor_dokumen = markers.word(`${label} nomor_dokumen`)
  const peristiwa_id = await send('verifikator', '', { ...sent, ...DOKUMEN_SAMPLE, nomor_dokumen })
  await (isRefused ? refuse(peristiwa_id, label) : post('hendra', url, { peristiwa_id }))
}

test('a head refuses the record of an outside party’s step', async () => {
  const [declared, goal] =
    KINDS.flatMap(({ kind, acts }) =>
      kind.steps
        .filter(({ peran, dari }) => peran === 'luar' && dari !== 'belum_ada')
        .flatMap((step) =>
          acts
            .filter((one) => one.tindakan === step.tindakan && !one.through)
            .map((one) => [one, step] as const),
        ),
    )[0] ?? assert.fail('no step is recorded for one case')
  await takeStep(declared, goal, true)
})

/** Fields by which an act says whom it is about. */
const ABOUT_SOMEBODY =
  /"(individu_id|nik|nama_lengkap|perkara_id|pindah_id|kunjungan_id|pasangan_id|salah_catat|tugas_id)":/
/** Its name is that of the reviewer. Surveys have a test of their own, and expire. */
const ELSEWHERE = ['penelaah', 'survei']
/** The usual input of these acts names nobody. */
const NAMING_INPUTS: Readonly<Record<string, Prepare>> = {
  async resolveTemuan({ periode }) {
    await runWithout(regency)
    const { individu_id } = await createFamily(regency, `Diralat ${periode}`, DESA, { program: 'BPNT' })
    const answer = { jenis_temuan: 'hak_keliru', jawaban_temuan: 'diralat', rupiah_hak: 150_000 }
    return { program: 'BPNT', periode, individu_id, ...answer }
  },
}
let months = 2026 * 12 + 11

for (const declared of officeActsOf(ACTS)) {
  const { noun, tindakan, fields, kedua } = declared
  if (!ABOUT_SOMEBODY.test(JSON.stringify(fields)) || ELSEWHERE.includes(noun)) continue
  const endings = kedua ? (['confirmed', 'refused', 'waiting'] as const) : (['confirmed'] as const)
  for (const ending of endings.filter((one) => one === 'refused' || hasText(fields)))
    test(`${noun} ${tindakan} takes markers: ${ending}`, () => takeOffice(declared, ending))
}

/** Their letters, lists and files are about many people, and must still open when these are erased. */
const LISTS = [
  'pengesahan',
  'penyerahan',
  'penetapan',
  'daerah',
  'peserta',
  'jawaban',
  'pembayaran',
  'kabar',
  'kelompok',
  'salinan',
]

for (const declared of officeActsOf(ACTS).filter(({ noun }) => LISTS.includes(noun)))
  test(`${declared.noun} ${declared.tindakan} makes a list`, () => takeOffice(declared, 'unmarked'))

async function takeOffice(
  declared: OfficeAct,
  ending: 'confirmed' | 'refused' | 'waiting' | 'unmarked',
): Promise<void> {
  const { noun, tindakan, fields, kedua, oleh, pihak } = declared
  const label = `${tindakan} ${ending}`
  const periode = `${Math.floor(months / 12)}-${String((months % 12) + 1).padStart(2, '0')}`
  if (months++ === 2026 * 12 + 11) await loadCalendar(testDb.owner, '2040-12')
  await testDb.setJam(`${periode}-10T09:00:00+07:00`)
  await runWithout(regency, [])
  const occasion = { regency, periode, hari: `${periode}-10`, isStandIn: pihak !== undefined }
  const own = await (NAMING_INPUTS[tindakan] ?? OFFICE_INPUTS[tindakan] ?? usualInputs)(occasion)
  await runWithout(regency, listAbsentWith(pihak))
  const input = sampleOf(fields, { dasar: 'SK 9/2026', ...DOKUMEN_SAMPLE, ...own })
  const sent = markFields(
    fields,
    input,
    (name) => markers.word(`${label} ${name}`),
    (name) => ending === 'unmarked' || NOT_FREE.test(name),
  )
  // whom a message names by typing is in the register
  if (noun === 'pertolongan') await createCitizen(regency, String(Reflect.get(sent, 'nama_lengkap')))
  const peristiwa_id = uuidFrom(label)
  const first = kedua ?? (tindakan === 'correctIndividu' ? 'verifikator' : oleh[0])
  await post(playerOf(first), `${noun}/${tindakan}`, { ...sent, peristiwa_id })
  if (kedua && ['confirmed', 'unmarked'].includes(ending))
    await post(playerOf(oleh[0]), `${noun}/${tindakan}`, { peristiwa_id })
  if (ending === 'refused') await refuse(peristiwa_id, label)
}

test('each marker is found before the erasure, and none after it, in the database or on a page', async () => {
  assert.deepEqual(await markers.findMissing(), [])
  const cases = await query('select distinct on (jenis, status) perkara_id from perkara')
  const people = await query(
    'select individu_id from individu where digabung_ke is null order by individu_id',
  )
  const pages = [
    '/petugas',
    ...cases.map(({ perkara_id }) => `/petugas/kasus/${perkara_id}`),
    ...people.slice(0, 5).map(({ individu_id }) => `/petugas/individu/${individu_id}?keperluan=dilayani`),
  ]
  const [shown] = cases.map(({ perkara_id }) => `/petugas/kasus/${perkara_id}`)
  assert.notDeepEqual(markers.in((await ask('budi', 'GET', shown ?? '')).body), [])
  // in place of the months in which these cases, listings and aid would end
  await query(`update perkara set tenggat = null; update individu set terdaftar_sejak = null;
    delete from pbi_tempat; update kepesertaan set status = 'berhenti'; update penetapan_butir set nomor = null`)
  await eraseAll(
    regency,
    people.map(({ individu_id }) => individu_id),
  )
  assert.deepEqual(await markers.find(), [])
  const lists = await query(`select '/petugas/pengesahan/' || pengesahan_id as url from pengesahan
    union all select '/petugas/penyerahan/' || penyerahan_id from penyerahan`)
  pages.push(...lists.map(({ url }) => url))
  for (const nama of ['ratna', 'agus', 'galih'] as const)
    assert.deepEqual(await readPages(app, markers, nama, ['/petugas']), [])
  for (const [turn, nama] of (['budi', 'hendra'] as const).entries()) {
    const own = pages.filter((url, at) => IS_FULL || !url.includes('/kasus/') || at % 2 === turn)
    assert.deepEqual(await readPages(app, markers, nama, own), [])
  }
})
