import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import * as fc from 'fast-check'
import type { Perpanjangan, Place } from '../../core/periode/periode.ts'
import {
  akarOf,
  type Butir,
  hashButir,
  isClosedFor,
  isFreezeDue,
  isInOffice,
  isTanggalSurat,
  qrOf,
} from './pengesahan.ts'
import { fitsKodeCek, kodeCekOf } from '../../platform/lib/codes/kode-cek.ts'

const layak = (usulan: number, individu: number, versi: number): Butir => ({
  perkara_id: `018f3a5c-0000-7000-8000-${usulan.toString(16).padStart(12, '0')}`,
  individu_id: `11111111-1111-8111-8111-${individu.toString(16).padStart(12, '0')}`,
  keputusan: 'layak',
  versi,
})
const THREE = [layak(1, 9, 6), layak(2, 8, 7), layak(255, 7, 12)]
const GOLDEN_LEAVES = [
  '77a698ab627f2fcc9320901aa5976909ee2464014c762f7e84b7b671c8af9027',
  '3028ecb352cd9cdd2b847815b470445b4106bca11e10d9e182e2f217dd443543',
  '57cff498cd863291f015849725b0ee40fd141d0a8963ed82587a161de950b1aa',
]
const GOLDEN_ROOT = '37f98d1e1fb4d4b98a9977968a6d0048b99a3b775f582e595a53fc729f1066b2'
const GOLDEN_CODE = '6ZWRT7GZF'

// Expected values computed by another program in another language.
test('leaf, root and check code of three items never change', () => {
  assert.deepEqual(
    THREE.map((butir) => hashButir(butir).toString('hex')),
    GOLDEN_LEAVES,
  )
  assert.equal(akarOf(THREE).toString('hex'), GOLDEN_ROOT)
  assert.equal(kodeCekOf(akarOf(THREE)), GOLDEN_CODE)
})

const RUNS = { seed: 2026, numRuns: 100 }
const butirList = fc
  .uniqueArray(fc.tuple(fc.uuid(), fc.uuid(), fc.nat(40)), {
    selector: ([id]) => id,
    minLength: 1,
    maxLength: 40,
  })
  .map((rows) =>
    rows.map(
      ([perkara_id, individu_id, versi]): Butir => ({ perkara_id, individu_id, keputusan: 'layak', versi }),
    ),
  )

test('the root does not depend on the order of the input', async () => {
  await fc.assert(
    fc.property(butirList, fc.iterator(fc.nat()), (list, numbers) => {
      const keys = new Map(list.map((butir) => [butir, numbers.next().value ?? 0]))
      const mixed = list.toSorted((one, other) => (keys.get(one) ?? 0) - (keys.get(other) ?? 0))
      assert.ok(akarOf(mixed).equals(akarOf(list)))
    }),
    RUNS,
  )
})

test('changing, adding or removing one item changes the root', async () => {
  await fc.assert(
    fc.property(butirList, fc.nat(), (list, pick) => {
      const at = pick % list.length
      const chosen = list[at]
      assert.ok(chosen)
      const root = akarOf(list)
      assert.ok(!akarOf(list.with(at, { ...chosen, versi: chosen.versi + 1 })).equals(root))
      assert.ok(!akarOf([...list, { ...chosen, perkara_id: chosen.individu_id }]).equals(root))
      assert.ok(!akarOf(list.toSpliced(at, 1)).equals(root))
    }),
    RUNS,
  )
})

test('each item is in the tree: its path, built by the recursive definition of RFC 9162, leads to the root', async () => {
  await fc.assert(
    fc.property(butirList, (list) => {
      const leaves = list
        .toSorted((one, other) => (one.perkara_id < other.perkara_id ? -1 : 1))
        .map(hashButir)
      const root = akarOf(list)
      for (const [at, leaf] of leaves.entries()) assert.ok(follow(leaf, at, leaves).equals(root))
    }),
    RUNS,
  )
})

/** Computes the root from one leaf and the neighbouring subtrees on its path. */
function follow(leaf: Buffer, at: number, leaves: readonly Buffer[]): Buffer {
  if (leaves.length === 1) return leaf
  let split = 1
  while (split * 2 < leaves.length) split *= 2
  const [left, right] = [leaves.slice(0, split), leaves.slice(split)]
  return at < split
    ? node(follow(leaf, at, left), rootOf(right))
    : node(rootOf(left), follow(leaf, at - split, right))
}

function rootOf(leaves: readonly Buffer[]): Buffer {
  const [first] = leaves
  assert.ok(first)
  return follow(first, 0, leaves)
}

function node(left: Buffer, right: Buffer): Buffer {
  return createHash('sha256')
    .update(Buffer.concat([Buffer.of(1), left, right]))
    .digest()
}

test('a check code may be typed in different ways, and one wrong character or a swap is detected', () => {
  assert.ok(fitsKodeCek(` ${GOLDEN_CODE.toLowerCase().slice(0, 4)}-${GOLDEN_CODE.slice(4)} `, GOLDEN_CODE))
  assert.ok(!fitsKodeCek(GOLDEN_CODE.slice(0, 8), GOLDEN_CODE))
  assert.ok(!fitsKodeCek('', GOLDEN_CODE))
  const [a = '', b = ''] = GOLDEN_CODE
  assert.notEqual(a, b)
  assert.ok(!fitsKodeCek(`${b}${a}${GOLDEN_CODE.slice(2)}`, GOLDEN_CODE))
})

test('a signatory is in office from the first day, and not on the day after the last', () => {
  const bupati = {
    penandatangan_id: '',
    nama: 'Lilis Nurjanah',
    jabatan: 'kepala_daerah' as const,
    dasar: 'Kepmendagri 1/2026',
    mulai: '2026-11-01',
    sampai: '2026-12-01',
  }
  const days = ['2026-10-31', '2026-11-01', '2026-11-30', '2026-12-01']
  assert.deepEqual(
    days.map((day) => isInOffice(bupati, day)),
    [false, true, true, false],
  )
  assert.ok(isInOffice({ ...bupati, sampai: null }, '2030-01-01'))
})

test('a letter’s date is between the freeze of its list and the upload, in Jakarta time', () => {
  const frozen = new Date('2026-11-09T17:00:00Z') // the 10th begins in Jakarta
  const uploaded = new Date('2026-11-12T16:59:59Z') // the last second of the 12th
  const days = ['2026-11-09', '2026-11-10', '2026-11-12', '2026-11-13']
  assert.deepEqual(
    days.map((day) => isTanggalSurat(day, frozen, uploaded)),
    [false, true, true, false],
  )
})

const DECREE = {
  ...{ nomor_surat: 'S-1/2026', periode: '2026-11', kegiatan: 'pengesahan' },
  ...{ dari: '2026-12-01', sampai: '2026-12-03', kode_kabkota: '3201' },
} as const satisfies Perpanjangan
const BOGOR = { kode_kabkota: '3201', perpanjangan: [] }
const PROLONGED = { ...BOGOR, perpanjangan: [DECREE] }

test('a month is finally closed when neither its window nor an extension for this regency is open', () => {
  const december = new Date('2026-12-02T03:00:00Z')
  assert.ok(isClosedFor('pengesahan', '2026-11', december, BOGOR))
  assert.ok(!isClosedFor('pengesahan', '2026-11', december, PROLONGED))
  assert.ok(isClosedFor('pengesahan', '2026-11', december, { ...PROLONGED, kode_kabkota: '3202' }))
  assert.ok(isClosedFor('pengesahan', '2026-11', new Date('2026-12-02T17:00:00Z'), PROLONGED))
})

test('the system freezes from three days before the close until the close, also after an extension', () => {
  const due = (at: string, tempat = BOGOR as Place) =>
    isFreezeDue('pengesahan', '2026-11', new Date(at), tempat)
  // November closes at the end of the 17th
  assert.deepEqual(
    ['2026-11-14T23:59:59+07:00', '2026-11-15T00:00:00+07:00', '2026-11-17T23:59:59+07:00'].map((at) =>
      due(at),
    ),
    [false, true, true],
  )
  assert.ok(!due('2026-11-18T00:00:00+07:00'))
  assert.ok(!due('2026-11-15T00:00:00+07:00', PROLONGED))
  assert.ok(due('2026-12-02T23:59:59+07:00', PROLONGED))
})

test('the QR code has the same facts as the letter, one per line', () => {
  const akar = akarOf(THREE)
  const surat = { kode_kabkota: '3201', periode: '2026-11', kegiatan: 'usulan', jumlah: 3 } as const
  const lines = qrOf({ ...surat, nomor_surat: '460/1', akar, kode_cek: GOLDEN_CODE }).split('\n')
  assert.deepEqual(lines, [
    'SETARA pengesahan 1',
    'nomor 460/1',
    'wilayah 3201',
    'periode 2026-11',
    'kegiatan usulan',
    'jumlah 3',
    `akar ${GOLDEN_ROOT}`,
    `kode ${GOLDEN_CODE}`,
  ])
})
