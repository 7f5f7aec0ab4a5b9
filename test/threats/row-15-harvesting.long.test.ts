import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { SharedCounts } from '../../src/platform/http/shared-count.ts'
import { createSharedCountsForTest } from '../support/citizen/shared-counts.ts'
import { createCountExchange } from '../../src/platform/http/shared-count-store.ts'
import { CHECK_LIMITS, CheckLimits } from '../../src/channels/citizen/check/check-limits.ts'
import { phoneticTokens, sortedNama } from '../../src/platform/lib/text/name.ts'
import { Random } from '../../src/demo/simulasi/random.ts'
import { createTestDatabase } from '../support/database.ts'

// Somebody collects data of a village for a day, with a thousand networks and all
// its names.

const JAM_MS = 3_600_000
const DESA = '3201011001'
const CITIZEN = 3_000
const NETWORK = 1_000
const NAMA = [
  'siti',
  'aminah',
  'budi',
  'asep',
  'yanti',
  'rahmat',
  'dewi',
  'agus',
  'sri',
  'eko',
  'wati',
  'joko',
]

/** A random birth date within 80 years. */
function drawLahir(random: Random): string {
  return new Date(Date.UTC(1945, 0, 1 + random.int(80 * 365))).toISOString().slice(0, 10)
}

function createDesa(random: Random) {
  return Array.from({ length: CITIZEN }, () => ({
    kode_desa: DESA,
    nama_norm: `${random.pick(NAMA)} ${random.pick(NAMA)} ${random.pick(NAMA)}`,
    tanggal_lahir: drawLahir(random),
  }))
}

/** The check answers about everybody whose name sounds like the typed one. */
const soundOf = (nama: string) => sortedNama(phoneticTokens(nama).join(' '))

/** How many people of the village a question names, if it is answered. */
function createFinder(warga: ReturnType<typeof createDesa>) {
  const whole = new Set(warga.map((one) => `${soundOf(one.nama_norm)}/${one.tanggal_lahir}`))
  const first = new Set(warga.map((one) => `${one.nama_norm.split(' ')[0]}/${one.tanggal_lahir}`))
  return {
    finds: (nama: string, lahir: string) => whole.has(`${soundOf(nama)}/${lahir}`),
    findsFirst: (nama: string, lahir: string) => first.has(`${nama}/${lahir}`),
  }
}

test('a thousand networks that do all the proof of work learn at most 0.1 % of a village in a day, and raise an alarm at once', () => {
  const random = new Random(15, 'pengumpul')
  const warga = createDesa(random)
  const known = createFinder(warga)
  // whole names, and first names alone
  const names = [...new Set(warga.map(({ nama_norm }) => nama_norm)), ...NAMA]
  let now = 0
  const batas = new CheckLimits(
    CHECK_LIMITS,
    createSharedCountsForTest(() => now),
  )
  let [asked, learned, alarm] = [0, 0, Number.POSITIVE_INFINITY]
  for (let hour = 0; hour < 24; hour += 1)
    for (let at = 0; at < CHECK_LIMITS.perNetworkAnHour * NETWORK; at += 1) {
      now = hour * JAM_MS + (at / (CHECK_LIMITS.perNetworkAnHour * NETWORK)) * JAM_MS
      const tanya = { kode_desa: DESA, nama_norm: random.pick(names), tanggal_lahir: drawLahir(random) }
      const asal = `10.${Math.floor((at % NETWORK) / 250)}.${at % 250}`
      const first = batas.weigh(asal, tanya, false)
      if (typeof first === 'object' && batas.isFirstAlarm(DESA)) alarm = Math.min(alarm, now)
      const answer = typeof first === 'object' ? batas.weigh(asal, tanya, true) : first
      asked += 1
      if (answer !== 'boleh') continue
      const { nama_norm, tanggal_lahir } = tanya
      if (known.finds(nama_norm, tanggal_lahir)) learned += 1
      else if (batas.takeFirstName(tanya) && known.findsFirst(nama_norm, tanggal_lahir)) learned += 1
    }
  assert.equal(asked, 24 * 20 * NETWORK)
  assert.ok(learned <= CITIZEN / 1_000, `${learned} of ${CITIZEN}`)
  assert.ok(alarm <= 10 * 60_000, `the alarm came after ${alarm / 1000} s`)
})

/**
 * Asks about each name forty times, using the processes in turn. With `isShared`, the processes exchange their counts
 * after every hundred questions.
 */
async function collectFrom(countsList: readonly SharedCounts[], isShared: boolean) {
  const random = new Random(15, 'pengumpul')
  const warga = createDesa(random)
  const known = createFinder(warga)
  const names = [...new Map(warga.map(({ nama_norm }) => [soundOf(nama_norm), nama_norm])).values()]
  const limitList = countsList.map((sharedCounts) => new CheckLimits(CHECK_LIMITS, sharedCounts))
  let [answered, learned] = [0, 0]
  for (let at = 0; at < 40 * names.length; at += 1) {
    const nama_norm = names[at % names.length] ?? ''
    const tanya = { kode_desa: DESA, nama_norm, tanggal_lahir: drawLahir(random) }
    // shift by one process each round, so that each name is asked at each process
    const batas = limitList[(at + Math.floor(at / names.length)) % limitList.length]
    if (batas?.weigh(`10.${at % NETWORK}`, tanya, true) === 'boleh') {
      answered += 1
      if (known.finds(nama_norm, tanya.tanggal_lahir)) learned += 1
    }
    if (isShared && at % 100 === 0) for (const sharedCounts of countsList) await sharedCounts.exchange()
  }
  return { learned, answered: answered / names.length }
}

test('with four processes an attacker learns no more than with one', async () => {
  const testDb = await createTestDatabase()
  after(() => testDb.close())
  const exchange = createCountExchange(testDb.db.publik)
  const shared = Array.from(
    { length: 4 },
    () => new SharedCounts({ secret: 'sama', exchange, onEvent: assert.fail }),
  )
  const held = await collectFrom(shared, true)
  assert.equal(held.answered, CHECK_LIMITS.perNameADay)
  assert.ok(held.learned <= CITIZEN / 1_000, `${held.learned} of ${CITIZEN}`)
  const alone = await collectFrom(
    Array.from({ length: 4 }, () => createSharedCountsForTest()),
    false,
  )
  assert.equal(alone.answered, 4 * CHECK_LIMITS.perNameADay, 'without the exchange each would answer five')
})

test('without the limit per name the same attacker learns more, so this test can fail', () => {
  const random = new Random(15, 'pengumpul')
  const [one] = createDesa(random)
  assert.ok(one)
  const free = new CheckLimits(
    { ...CHECK_LIMITS, perNameADay: Number.POSITIVE_INFINITY },
    createSharedCountsForTest(),
  )
  const held = new CheckLimits(CHECK_LIMITS, createSharedCountsForTest())
  let [open, answered] = [0, 0]
  for (let day = 0; day < 365; day += 1) {
    const tanya = { ...one, tanggal_lahir: new Date(Date.UTC(1961, 0, 1 + day)).toISOString().slice(0, 10) }
    if (free.weigh('10.0.0', tanya, true) === 'boleh') open += 1
    if (held.weigh('10.0.0', tanya, true) === 'boleh') answered += 1
  }
  assert.deepEqual([open, answered], [365, 5])
})

test('other spellings of a name are no new name: nobody finds a birth date by varying the letters', () => {
  const batas = new CheckLimits(CHECK_LIMITS, createSharedCountsForTest())
  const spellings = [
    'siti aminah',
    'sitti aminah',
    'siti amina',
    'sity aminah',
    'aminah siti',
    'siti aminaah',
  ]
  const answers = Array.from({ length: 60 }, (_, day) => {
    const tanggal_lahir = new Date(Date.UTC(1961, 0, 1 + day)).toISOString().slice(0, 10)
    const nama_norm = spellings[day % spellings.length] ?? ''
    return batas.weigh('10.0.0', { kode_desa: DESA, nama_norm, tanggal_lahir }, true)
  })
  assert.equal(answers.filter((answer) => answer === 'boleh').length, CHECK_LIMITS.perNameADay)
})

test('a village office that asks about forty neighbours within an hour gets every answer, the last ones after proof of work', () => {
  const batas = new CheckLimits(CHECK_LIMITS, createSharedCountsForTest())
  const weighed = Array.from({ length: 40 }, (_, at) => {
    const tanya = { kode_desa: DESA, nama_norm: `tetangga ${at}`, tanggal_lahir: '1961-08-17' }
    const first = batas.weigh('10.0.0', tanya, false)
    return typeof first === 'object' ? ['kerja', batas.weigh('10.0.0', tanya, true)] : [first]
  })
  assert.ok(weighed.every((list) => list.at(-1) === 'boleh'))
  assert.equal(weighed.filter(([first]) => first === 'kerja').length, 20)
})

test('somebody who asks endlessly about a village does not lock others out of it', () => {
  const batas = new CheckLimits(CHECK_LIMITS, createSharedCountsForTest())
  for (let at = 0; at < 5_000; at += 1)
    batas.weigh('10.0.0', { kode_desa: DESA, nama_norm: `siapa ${at}`, tanggal_lahir: '1961-08-17' }, true)
  const sariyem = { kode_desa: DESA, nama_norm: 'sariyem', tanggal_lahir: '1961-08-17' }
  assert.equal(typeof batas.weigh('10.9.9', sariyem, false), 'object', 'asked to work, not refused')
  assert.equal(batas.weigh('10.9.9', sariyem, true), 'boleh')
})
