import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sum } from '../../platform/lib/sum.ts'
import { type Ciri, NOT_ASKED } from './ciri.ts'
import { drawAreas, drawFamilies, type FrameRow } from './draw.ts'
import { designOf, estimate, PROPORTIONS } from './estimate.ts'
import { type Outcome, publishResults, type Visited, weigh } from './results.ts'
import { IS_FULL } from '../../../test/support/pairwise.ts'

/** Park and Miller's generator. */
function randomOf(seed: number): () => number {
  let state = seed
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647
}

const family = (miskin: boolean, penerima: boolean): Outcome => ({
  hasil: 'selesai',
  miskin,
  penerima,
  terdaftar: penerima,
})
const REFUSED: Outcome = { hasil: 'menolak', miskin: null, penerima: null, terdaftar: null }

/** A regency whose areas differ in size, poverty, reach and response. The frame's sizes are only roughly right. */
function generateRegency() {
  const random = randomOf(7)
  return Array.from({ length: 400 }, (_, n) => {
    const isRemote = n < 40
    const [poverty, reach] = [
      0.1 + 0.4 * random() + (isRemote ? 0.3 : 0),
      0.3 + 0.5 * random() - (isRemote ? 0.25 : 0),
    ]
    const families = Array.from({ length: 20 + Math.floor(25 * random()) }, () => {
      const miskin = random() < poverty
      return family(miskin, random() < (miskin ? reach : 0.2))
    })
    const row: FrameRow = {
      strata: isRemote ? 'terpencil' : `bagian ${n % 2}`,
      psu: String(n),
      kode_desa: '3201011001',
      jumlah_keluarga: Math.round(families.length * (0.8 + 0.4 * random())),
      jatah: isRemote ? 8 : null,
    }
    return { ...row, families, response: 0.8 + 0.2 * random() }
  })
}

const SAMPLES = IS_FULL ? 1_000 : 300

test('93 to 98 % of the intervals of seeded samples contain the truth of a generated regency', () => {
  const regency = generateRegency()
  const all = regency.flatMap(({ families }) => families)
  const wrong = (own: readonly Outcome[]) =>
    own.filter((one) => one.miskin !== one.penerima).length / own.length
  const truth = {
    eksklusi: wrong(all.filter((one) => one.miskin)),
    inklusi: wrong(all.filter((one) => one.penerima)),
  }
  const covered = { eksklusi: 0, inklusi: 0 }
  const random = randomOf(11)
  for (let sample = 0; sample < SAMPLES; sample += 1) {
    const benih = `benih ${sample}`
    const visited = drawAreas(regency, 40, benih).map((area): Visited => {
      const { families = [], response = 0 } = regency[Number(area.psu)] ?? {}
      const drawn = drawFamilies([...families.keys()], area.blok, benih).flatMap(
        (nomor) => families[nomor] ?? [],
      )
      return {
        ...area,
        tercacah: families.length,
        families: drawn.map((one) => (random() < response ? one : REFUSED)),
      }
    })
    assert.equal(visited.length, 40)
    const rows = weigh(visited)
    for (const name of ['eksklusi', 'inklusi'] as const) {
      const { bawah, atas } = estimate(designOf(rows), rows, PROPORTIONS[name])
      if (bawah !== null && atas !== null && bawah <= truth[name] && truth[name] <= atas) covered[name] += 1
    }
  }
  for (const count of Object.values(covered))
    assert.ok(count >= 0.93 * SAMPLES && count <= 0.98 * SAMPLES, JSON.stringify(covered))
})

test('each area is drawn as often as its stated chance says, and a very large one always', () => {
  const sizes = [900, 10, 20, 30, 40, 100]
  const frame = sizes.map((jumlah_keluarga, n) => ({
    strata: 'a',
    psu: String(n),
    kode_desa: '',
    jumlah_keluarga,
    jatah: null,
  }))
  const drawn = Array.from({ length: 2000 }, (_, n) => drawAreas(frame, 3, String(n))).flat()
  for (const [n, chance] of [1, 0.1, 0.2, 0.3, 0.4, 1].entries()) {
    const own = drawn.filter(({ psu }) => psu === String(n))
    assert.equal(own[0]?.peluang, chance)
    assert.ok(Math.abs(own.length / 2000 - chance) < 0.03, `${n}: ${own.length}`)
  }
})

/** A stratum of 20 areas with so many poor families, of which so many receive nothing. */
function stratumOf(strata: string, poor: number, missed: number, more: readonly Outcome[] = []): Visited[] {
  const families = [...Array.from({ length: poor }, (_, n) => family(true, n >= missed)), ...more]
  return Array.from({ length: 20 }, (_, blok) => {
    const own = families.filter((_one, n) => n % 20 === blok)
    return { blok, strata, peluang: 0.1, tercacah: own.length, families: own }
  })
}

test('an estimate needs 100 families, and ten on each side', () => {
  const shown = (poor: number, missed: number) =>
    publishResults(stratumOf('a', poor, missed)).semua.eksklusi?.persen
  assert.deepEqual([shown(100, 10), shown(100, 90)], [10, 90])
  assert.deepEqual([shown(99, 50), shown(100, 9), shown(100, 91)], [undefined, undefined, undefined])
})

test('when one stratum is withheld, the next smallest is too', () => {
  const areas = [...stratumOf('a', 200, 50), ...stratumOf('b', 120, 50), ...stratumOf('c', 40, 5)]
  const { semua, strata } = publishResults(areas)
  assert.equal(semua.eksklusi?.persen, 29)
  assert.deepEqual(
    strata.map(({ eksklusi }) => eksklusi?.persen),
    [25, undefined, undefined],
  )
})

test('those who gave no answer lower the response rate and widen the bounds; a wrong listing does neither', () => {
  const others = Array.from(
    { length: 60 },
    (_, n): Outcome => (n < 40 ? REFUSED : { ...REFUSED, hasil: 'bukan_keluarga' }),
  )
  const areas = stratumOf('a', 160, 50, others)
  assert.equal(Math.round(sum(weigh(areas).map(({ bobot }) => bobot))), 2000)
  const { terpilih, respons_persen, eksklusi } = publishResults(areas).semua
  assert.deepEqual([terpilih, respons_persen], [200, 80])
  assert.deepEqual([eksklusi?.persen, eksklusi?.batas_bawah, eksklusi?.batas_atas], [31, 25, 45])
})

/** So many poor families that answered alike, of which so many receive nothing. */
const answering = (ciri: Partial<Ciri>, poor: number, missed: number) =>
  Array.from({ length: poor }, (_, n) => ({ ...family(true, n >= missed), ciri: { ...NOT_ASKED, ...ciri } }))
const groupsOf = (...parts: Outcome[][]) =>
  (publishResults(stratumOf('a', 0, 0, parts.flat())).golongan ?? []).map(
    ({ keadaan, eksklusi }) => eksklusi?.persen ?? keadaan,
  )
const [WOMAN, MAN] = [{ kelamin_kepala: 'P' }, { kelamin_kepala: 'L' }] as const

test('a group needs 100 poor families and ten on each side, in it and outside it', () => {
  const pair = (poor: number, missed: number) =>
    groupsOf(answering(WOMAN, poor, missed), answering(MAN, 200, 50)).slice(0, 3)
  assert.deepEqual(pair(100, 10), [10, 25, 'tidak_ditanya'])
  assert.deepEqual(pair(99, 10), ['sedikit', 25, 'tidak_ditanya'])
  assert.deepEqual(pair(100, 9), ['sedikit', 'ditahan', 'tidak_ditanya'])
  assert.deepEqual(pair(100, 91), ['sedikit', 'ditahan', 'tidak_ditanya'])
})

test('no two figures differ by fewer than ten families', () => {
  const withSilent = (silent: number) =>
    groupsOf(answering(WOMAN, 100, 30), answering(MAN, 200, 50), answering({}, silent, 1)).slice(0, 2)
  assert.deepEqual(
    [withSilent(9), withSilent(10)],
    [
      [30, 'ditahan'],
      [30, 25],
    ],
  )
  const elders = (men: number) =>
    groupsOf(
      answering({ ...WOMAN, umur_kepala: 60 }, 110, 33),
      answering({ ...MAN, umur_kepala: 70 }, men, 3),
      answering({ ...MAN, umur_kepala: 59 }, 200, 50),
    )[2]
  assert.deepEqual([elders(9), elders(10)], ['ditahan', 30])
})

test('a group is marked when more than a tenth of the poor did not answer its question', () => {
  const isMarked = (silent: number) => {
    const families = [...answering(WOMAN, 270, 90), ...answering({}, silent, 15)]
    return publishResults(stratumOf('a', 0, 0, families)).golongan?.[0]?.sebagian
  }
  assert.deepEqual([isMarked(30), isMarked(31)], [false, true])
})

test('the two bases of inclusion error count the same families', () => {
  const notPoor = Array.from({ length: 400 }, (_, n) => family(false, n < 50))
  const { inklusi, inklusi_tidak_miskin } = publishResults(stratumOf('a', 200, 50, notPoor)).semua
  assert.deepEqual([inklusi?.persen, inklusi?.n], [25, 200])
  assert.deepEqual([inklusi_tidak_miskin?.persen, inklusi_tidak_miskin?.n], [13, 400])
})
