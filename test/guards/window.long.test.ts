import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { noteDuty } from '../../src/platform/audit/duty.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { extendWindow } from '../../src/benefits/pengesahan/extend-window.ts'
import type { Step } from '../../src/core/perkara/steps.ts'
import { createTestDatabase } from '../support/database.ts'
import { createCase } from '../support/cases.ts'
import { act, actor, WINDOW_OPEN, createRegency, WINDOW_CLOSED } from '../support/regency.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  findBaris,
  forge,
  missingKey,
  type Palsu,
  policyPart,
  stepOf,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const hendra = actor('hendra')
const sistem = actor('sistem')
const siti = await createCase(regency, 'Siti Aminah', 'layak')
const joko = await createCase(regency, 'Joko Susilo', 'menunggu_pengesahan')
const gempa = await createCase(regency, 'Fatimah Zahra', 'layak', 'kemensos')

const freeze = stepOf({ tindakan: 'freezeBatch', peran: 'kepala_opd', jalur: 'desa' })
const freezeBySistem = stepOf({ tindakan: 'freezeBatch', peran: 'sistem', jalur: 'desa' })
const endorse = stepOf({ tindakan: 'recordPengesahan', jalur: 'desa' })
const freezeKemensos = stepOf({ tindakan: 'freezeBatch', peran: 'kepala_opd', jalur: 'kemensos' })
const CLOSED = missingKey('peristiwa_jendela')

/** Sets the clock and records that Hendra is on duty on that day. */
async function setJam(iso: string): Promise<void> {
  await testDb.setJam(iso)
  await noteDuty(testDb.db, hendra, { kode_kabkota: '3201', now: new Date(iso) })
}

/** Tries a step by direct SQL on a case of this month. */
async function attempt(perkara_id: string, step: Step, periode: string, forgedRow: Palsu = {}) {
  const baris = await findBaris(testDb, perkara_id)
  const who = step.peran === 'sistem' ? sistem : hendra
  return direct(testDb, who, forge({ ...baris, periode }, step, who, forgedRow))
}

/**
 * The first second of each window (WIB) and the first second after it, calculated by hand from the rules of
 * each period (today's: docs/panduan/usulan.md).
 */
const BOUNDARIES = [
  ['kemensos_2022_04', siti, freeze, '2022-05-01', '2022-05-27'],
  ['kemensos_2022_04', joko, endorse, '2022-05-01', '2022-05-31'],
  ['kepmensos_150_2022', siti, freeze, '2023-02-15', '2023-02-24'],
  ['kepmensos_150_2022', joko, endorse, '2023-02-15', '2023-02-28'],
  ['kepmensos_150_2022, leap year', siti, freeze, '2024-02-15', '2024-02-25'],
  ['kepmensos_150_2022, leap year', joko, endorse, '2024-02-15', '2024-02-29'],
  ['dtsen_2025_12', siti, freeze, '2026-11-01', '2026-11-18'],
  ['dtsen_2025_12', joko, endorse, '2026-11-01', '2026-11-18'],
] as const

/** Midnight (WIB) of a day plus a number of seconds. */
const wib = (day: string, seconds: number) =>
  new Date(Date.parse(`${day}T00:00:00+07:00`) + seconds * 1000).toISOString()

for (const [rezim, { perkara_id }, step, opens, closes] of BOUNDARIES) {
  test(`${rezim}: ${step.tindakan} by direct SQL at each boundary second, ${opens} to ${closes}`, async () => {
    const take = () => attempt(perkara_id, step, opens.slice(0, 7))
    const guard = await constraint(testDb, 'peristiwa', 'peristiwa_jendela')
    await setJam(wib(opens, -1))
    await assertGuard(testDb, take, CLOSED, guard)
    await setJam(wib(opens, 0))
    await take()
    await setJam(wib(closes, -1))
    await take()
    await setJam(wib(closes, 0))
    await assertGuard(testDb, take, CLOSED, guard)
  })
}

test('between the close of usulan and that of pengesahan only the system can freeze a batch, no officer', async () => {
  await setJam(wib('2023-02-25', 0))
  await assert.rejects(attempt(siti.perkara_id, freeze, '2023-02'), CLOSED)
  await attempt(siti.perkara_id, freezeBySistem, '2023-02')
  await setJam(wib('2023-02-28', 0))
  const guard = await constraint(testDb, 'peristiwa', 'peristiwa_jendela')
  await assertGuard(testDb, () => attempt(siti.perkara_id, freezeBySistem, '2023-02'), CLOSED, guard)
})

test('a letter opens its days only for the month and the regency that it names', async () => {
  await setJam(WINDOW_CLOSED)
  const extend = (kode_kabkota: string) =>
    act(regency, 'ratna', (a) =>
      extendWindow.call(a, {
        ...{
          peristiwa_id: uuidFrom('surat', kode_kabkota),
          nomor_surat: `S/${kode_kabkota}`,
          periode: '2026-11',
        },
        ...{ jendela: 'usulan', hari_pertama: '2026-11-20', hari_terakhir: '2026-11-20', kode_kabkota },
      }),
    )
  const take = (kode: string, periode = '2026-11') =>
    attempt(siti.perkara_id, freeze, periode, { jendela_wilayah: kode })
  await extend('3202')
  await assert.rejects(take('3201'), CLOSED)
  await assert.rejects(take('3202'), unfit('peristiwa_saat_buka'))
  await extend('3201')
  await take('3201')
  await assert.rejects(take('3201', '2026-12'), CLOSED)
  await setJam(wib('2026-11-21', 0))
  await assert.rejects(take('3201'), CLOSED)
})

test('jalur kemensos is always open', async () => {
  await setJam(WINDOW_CLOSED)
  await attempt(gempa.perkara_id, freezeKemensos, '2026-11')
})

test('a row that claims to need no window, or another one, is refused: the step table has no such step', async () => {
  await setJam(WINDOW_CLOSED)
  const guard = await constraint(testDb, 'peristiwa', 'peristiwa_alur')
  const lie = () => attempt(siti.perkara_id, freeze, '2026-11', { jendela: '', jendela_wilayah: null })
  await assertGuard(testDb, lie, missingKey('peristiwa_alur'), guard)
  await setJam(wib('2023-02-27', 0))
  const other = () => attempt(siti.perkara_id, freeze, '2023-02', { jendela: 'pengesahan' })
  await assertGuard(testDb, other, missingKey('peristiwa_alur'), guard)
})

test('refuses a row that claims the path of the ministry: the path is copied from the case', async () => {
  await setJam(WINDOW_CLOSED)
  const lie = () => attempt(siti.perkara_id, freezeKemensos, '2026-11')
  const guard = await constraint(testDb, 'peristiwa', 'peristiwa_perkara')
  await assertGuard(testDb, lie, missingKey('peristiwa_perkara'), guard)
  const move = [['update perkara set jalur = $1 where perkara_id = $2', 'kemensos', siti.perkara_id]] as const
  const moved = () => direct(testDb, hendra, move)
  await assert.rejects(moved, DENIED)
})

test('refuses a row with another time than now', async () => {
  await setJam(WINDOW_OPEN)
  const guard = await policyPart(testDb, 'peristiwa', 'buat', 'baru_saja(waktu)')
  for (const seconds of [-901, 61]) {
    const waktu = new Date(Date.parse(WINDOW_OPEN) + seconds * 1000)
    await assertGuard(testDb, () => attempt(siti.perkara_id, freeze, '2026-11', { waktu }), DENIED, guard)
  }
})

test('no role that serves requests can change the clock', async () => {
  for (const role of ['setara_petugas', 'setara_nasional', 'setara_pekerja', 'setara_publik'] as const) {
    const turn = `create or replace function jam() returns timestamptz language sql return timestamptz '${WINDOW_OPEN}'`
    const own = `create function jam(n int default 0) returns timestamptz language sql return timestamptz '${WINDOW_OPEN}'`
    for (const text of [turn, own])
      await assert.rejects(direct(testDb, hendra, [[text]], { role }), DENIED, `${role}: ${text}`)
  }
})
