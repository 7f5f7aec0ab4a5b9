import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ALASAN, ALASAN_PENETAPAN, ALASAN_TIDAK_LAYAK } from '../../core/aturan/alasan.ts'
import { usulan } from './steps.ts'

const { jalur: BRANCHES, tempo } = usulan
/** After a wrong death a case only returns to where it stood; that step decides nothing. */
const steps = usulan.steps.filter(({ tindakan }) => tindakan !== 'reopenDeceased')
const STATUS = [...new Set(steps.map(({ ke }) => ke))]
/** Final statuses: nothing is due, but an appeal is possible. */
const ENDED = STATUS.filter((status) => !(status in tempo))
const actsFrom = (dari: string, jalur: string, peran?: string) => [
  ...new Set(
    steps
      .filter((step) => step.dari === dari && step.jalur === jalur && (!peran || step.peran === peran))
      .map(({ tindakan }) => tindakan),
  ),
]

test('final statuses: decided, withdrawn, merged, and the refusals that can be contested', () => {
  assert.deepEqual(ENDED.toSorted(), [
    'diketik',
    'ditarik',
    'ditetapkan',
    'ditetapkan_daerah',
    'duplikat',
    'tidak_disepakati',
    'tidak_ditetapkan',
    'tidak_ditetapkan_daerah',
    'tidak_layak',
  ])
  for (const status of ENDED) {
    const remedy = status.startsWith('tidak_') ? ['grantKeberatan'] : []
    const daerah = status === 'tidak_ditetapkan_daerah' ? ['determineDaerah'] : []
    const correction = status === 'tidak_ditetapkan' ? ['determine'] : daerah
    const recorded = ['ditetapkan', 'tidak_ditetapkan'].includes(status) ? ['takeBackDecision'] : []
    const expected = [...correction, ...remedy, ...recorded]
    assert.deepEqual(actsFrom(status, 'desa').toSorted(), expected.toSorted(), status)
  }
})

test('from every status a final one can be reached, on each path', () => {
  for (const jalur of BRANCHES) {
    const own = steps.filter((step) => step.jalur === jalur)
    const reachable = new Set(['belum_ada'])
    for (const _ of STATUS) for (const s of own) if (reachable.has(s.dari)) reachable.add(s.ke)
    const ends = new Set(ENDED)
    for (const _ of STATUS) for (const s of own) if (ends.has(s.ke)) ends.add(s.dari)
    for (const status of reachable) assert.ok(ends.has(status), `${jalur}: ${status} leads nowhere`)
  }
})

test('every other status has an act for a person, or for the system where there is nothing to judge', () => {
  const waiting = STATUS.filter((status) => !ENDED.includes(status))
  const withoutHuman = waiting.filter(
    (status) =>
      !steps.some(
        (step) =>
          step.dari === status &&
          !['sistem', 'luar'].includes(step.peran) &&
          step.tindakan !== 'withdrawUsulan',
      ),
  )
  // a regency's own list, which the regent decides, ends `lolos_daerah`
  assert.deepEqual(withoutHuman.toSorted(), ['dikirim', 'disahkan', 'lolos_daerah', 'padan'])
})

test('a refusal needs a reason, and a text for the person where an officer refuses', () => {
  const due = (ke: string) => new Set(steps.filter((step) => step.ke === ke).map((step) => step.beralasan))
  for (const ke of ['tidak_disepakati', 'usul_tidak_layak', 'tidak_layak'])
    assert.deepEqual(due(ke), new Set(['alasan+kata']), ke)
  assert.deepEqual(due('tidak_ditetapkan'), new Set(['alasan']))
  assert.deepEqual(due('perlu_dilengkapi'), new Set(['kata']))
})

test('tidak_layak needs a proposal by an officer of another class first', () => {
  for (const step of steps.filter(({ ke }) => ke === 'tidak_layak'))
    assert.deepEqual([step.dari, step.kelas], ['usul_tidak_layak', 'kepala_opd'])
  for (const step of steps.filter(({ ke }) => ke === 'usul_tidak_layak'))
    assert.equal(step.kelas, 'verifikator')
})

test('windows apply to the batch and its letter, and never to jalur kemensos', () => {
  const bound = steps.filter(({ jendela }) => jendela !== '')
  assert.deepEqual([...new Set(bound.map(({ tindakan }) => tindakan))], ['freezeBatch', 'recordPengesahan'])
  assert.ok(bound.every(({ jalur }) => jalur !== 'kemensos'))
})

test('a village case is listed, a direct one is visited; only the ministry can use the path without windows', () => {
  assert.ok(actsFrom('diajukan', 'desa', 'operator_desa').includes('listUsulan'))
  for (const jalur of ['langsung', 'khusus', 'kemensos']) {
    assert.ok(!actsFrom('diajukan', jalur).includes('listUsulan'), jalur)
    const visits = [...(jalur === 'kemensos' ? ['skipVisit'] : []), 'recordVerifikasiLapangan', 'missVisit']
    assert.deepEqual(actsFrom('diajukan', jalur, 'petugas_lapangan'), visits)
  }
  // an office only adds people to the list of an event that the ministry has opened
  const makers = steps.filter((step) => step.tindakan === 'submitUsulan' && step.jalur === 'kemensos')
  assert.deepEqual(
    makers.map(({ peran }) => peran),
    ['pusdatin'],
  )
})

test('the list of reasons is fixed, and each has a law, evidence, a text and a way back', () => {
  assert.deepEqual(Object.keys(ALASAN_TIDAK_LAYAK).sort(), [
    'asn_tni_polri',
    'data_tidak_benar',
    'ganda',
    'mampu',
    'meninggal',
    'menolak',
    'pensiunan_berpenghasilan',
    'pindah_luar_wilayah',
    'tidak_ditemukan',
    'upah_di_atas_ump',
  ])
  // the ten twice, also as reasons for leaving the register, the one of health insurance, four of a recorded answer,
  // and the one of a stop that the regency recorded
  assert.equal(Object.keys(ALASAN).length, 10 + Object.keys(ALASAN_PENETAPAN).length + 10 + 1 + 4 + 1)
  for (const { dasar, bukti, kata, ubah } of Object.values(ALASAN))
    for (const text of [dasar, bukti, kata, ubah]) assert.ok(text.length > 10)
})
