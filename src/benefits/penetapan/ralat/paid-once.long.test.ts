import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createFamily, type Family } from '../../../../test/support/aid/jawaban.ts'
import { createFive } from '../../../../test/support/records/family-of-five.ts'
import { act, DESA, listCitizen, type Regency } from '../../../../test/support/regency.ts'
import { compareLedger } from '../../log/compare/compare-ledger.ts'
import { createOffice, ELDER, listAmounts } from '../../../../test/support/aid/paying-office.ts'
import { createPasangan, mergePasangan, unmergePasangan } from '../../../../test/support/records/pasangan.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { isInTurn } from '../../../../test/support/turns.ts'

async function merge(regency: Regency, a = '', b = ''): Promise<string> {
  const pasangan_id = await createPasangan(regency, a, b)
  await mergePasangan(regency, pasangan_id)
  return pasangan_id
}

/** Owed, outstanding and excess of several families together. */
async function sumAccounts(
  { account }: Awaited<ReturnType<typeof createOffice>>,
  families: readonly Pick<Family, 'keluarga_id'>[],
  month: string,
) {
  const sums = [0, 0, 0]
  for (const family of families)
    for (const [at, rupiah] of (await account(family, month)).entries())
      sums[at % 3] = Number(sums[at % 3]) + Number(rupiah)
  return sums
}

for (const isAlone of [false, true]) {
  const how = `${isAlone ? 'without' : 'with'} the ministry`

  if (isInTurn(0, Number(isAlone)))
    test(`one family with two records is owed a month once, until the merge is undone, ${how}`, async (t) => {
      const office = await createOffice(t, 'BPNT', isAlone)
      const { regency, add, decide, pay, take } = office
      const lone = [await add('Ani'), await add('Anie')]
      const parents = [await add('Bejo', { others: ['Cici'] }), await add('Dadang', { others: ['Cicih'] })]
      const later = [await add('Eman'), await add('Emman')]
      await decide('2027-01')
      await pay()
      const pair = await merge(regency, ...lone.map((one) => one.individu_id))
      await merge(regency, ...parents.map((one) => one.others[0]?.individu_id))
      assert.deepEqual(await sumAccounts(office, lone, '2027-01'), [200_000, 0, 200_000])
      assert.deepEqual(
        await sumAccounts(office, parents, '2027-01'),
        [400_000, 0, 0],
        'one member on two cards',
      )
      await unmergePasangan(regency, pair)
      assert.deepEqual(
        await sumAccounts(office, lone, '2027-01'),
        [200_000, 0, 200_000],
        'one officer’s word',
      )
      await decide('2027-02')
      assert.deepEqual(await sumAccounts(office, lone, '2027-01'), [400_000, 0, 0])

      await merge(regency, ...later.map((one) => one.individu_id))
      assert.equal(listAmounts(await take()).filter((row) => /^E.* 200000/.test(row)).length, 1)
      assert.deepEqual(await sumAccounts(office, later, '2027-02'), [200_000, 200_000, 0])
    })

  if (isInTurn(1, Number(isAlone)))
    test(`a bride is owed the quarter that a groom without aid got, and he keeps no place, ${how}`, async (t) => {
      const { regency, add, decide, take, pay, marry, undo } = await createOffice(t, 'PKH', isAlone)
      const bride = await add('Nenek', { head: ELDER })
      const groom = await createFamily(regency, 'Bejo', DESA, {})
      await listCitizen(regency, groom.individu_id, '2026-10')
      const [quarter, month] = isAlone ? ['', ''] : [600_000, 200_000]
      await decide('2026-12')
      await take()
      const wedding = await marry(bride, groom)
      await decide('2027-01')
      assert.deepEqual(listAmounts(await take()), [`Bejo ${quarter}`])
      await undo(bride, wedding)
      await decide('2027-02')
      assert.deepEqual(listAmounts(await take()), ['Nenek 0'])
      const arrears = isAlone ? listAmounts(await take('susulan')) : await pay('susulan')
      assert.deepEqual(arrears, Array(3).fill(`Nenek ${month}`))
      await decide('2027-03')
      assert.deepEqual(listAmounts(await take()), ['Nenek 0'])
      await decide('2027-04')
      assert.deepEqual(listAmounts(await take('perubahan')), [`Nenek ${quarter}`])
    })
}

test('a member with two records has one component', async (t) => {
  const office = await createOffice(t, 'PKH')
  const { regency, add, decide, pay, record } = office
  const elders = [await add('Nenek', { head: ELDER }), await add('Nenk', { head: ELDER })]
  const parents = [
    await createFive(regency, 'Satu', { desil: 1 }),
    await createFive(regency, 'Dua', { desil: 1 }),
  ]
  await decide('2026-12')
  for (const { of } of parents) await record('recordSekolah', of('Tengah'), { kelas_sekolah: 5 })
  await decide('2027-01')
  await pay()
  await merge(regency, ...elders.map((one) => one.individu_id))
  await merge(regency, ...parents.map(({ of }) => of('Bayi')))
  assert.deepEqual(await sumAccounts(office, elders, '2027-01'), [600_000, 0, 600_000])
  assert.deepEqual(await sumAccounts(office, parents, '2027-01'), [1_200_000, 0, 750_000])
  assert.deepEqual(await act(regency, 'sistem', (own) => compareLedger(own, '3201')), [])
})

for (const isCorrected of [false, true])
  test(`a withdrawn quarter follows the toddler after a divorce, on ${isCorrected ? 'a corrected' : 'the next'} list`, async (t) => {
    const { regency, decide, correct, take, record, withdraw, account } = await createOffice(t, 'PKH')
    const family = await createFive(regency, 'Pisah', { desil: 1 })
    await decide('2026-12')
    await record('recordSekolah', family.of('Tengah'), { kelas_sekolah: 5 })
    await decide('2027-01')
    await take()
    await record('recordPerceraian', family.of('Ibu'), { anggota_ikut: [family.of('Bayi')] })
    await (isCorrected ? correct() : decide('2027-02'))
    assert.deepEqual(await account(family, '2027-01'), [975_000, 975_000, 0])
    await withdraw()
    assert.deepEqual(await account(family, '2027-01'), [225_000, 225_000, 0])
    assert.deepEqual(listAmounts(await take()), ['Bapak Pisah 225000', 'Ibu Pisah 750000'])
    assert.deepEqual(await take('susulan'), [])
  })

test('a recorded payee who splits off and changes regency gets an ordered month once, and so do those who stay', async (t) => {
  const { regency, add, decide, take, record, move, readElsewhere } = await createOffice(t, 'BPNT', true)
  const { individu_id } = await add('Dewi', { others: ['Eko'] })
  await createFamily(regency, 'Tuan', '3301012001', { program: 'BPNT' })
  await decide('2027-01')
  assert.deepEqual(listAmounts(await take()), ['Dewi 200000'])
  await record('leaveKeluarga', individu_id, {})
  await move(individu_id, true)
  assert.deepEqual(await readElsewhere('2027-01'), ['Dewi 0', 'Tuan 200000'])
  await decide('2027-02')
  assert.deepEqual(await readElsewhere('2027-02'), ['Dewi 200000', 'Tuan 200000'])
  assert.deepEqual(listAmounts(await take()), ['Eko 200000'])
  assert.deepEqual(listAmounts(await take('susulan')), ['Eko 200000'])
  assert.deepEqual(await readElsewhere('2027-02', 'susulan'), [])
})

test('an arrear that has followed a mover falls with the old regency’s correction', async (t) => {
  const { regency, post, decide, take, record, move, readElsewhere, account } = await createOffice(t, 'PKH')
  const { of, keluarga_id } = await createFive(regency, 'Jauh', { desil: 1 })
  await decide('2026-12')
  await record('recordSekolah', of('Tengah'), { kelas_sekolah: 5 })
  await decide('2027-01')
  const [row] = await take()
  const table = `nik;program;periode;keadaan;tanggal;jumlah\n${row?.['acuan']};PKH;2027-01;dikembalikan;2027-01-28;975000`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await post('agus', 'pembayaran/recordPembayaran', { berkas_pembayaran })
  const returned = {
    individu_id: of('Bapak'),
    program: 'PKH',
    periode: '2027-01',
    putusan_susulan: 'terutang',
  }
  const peristiwa_id = await post('hendra', 'penerima/decideSusulan', returned)
  await post('budi', 'penerima/decideSusulan', { peristiwa_id })
  await record('recordPerceraian', of('Ibu'), { anggota_ikut: [of('Bayi')] })
  await move(of('Bapak'), true)
  await decide('2027-02')
  assert.deepEqual(await take('susulan'), [])
  await reportDeath(regency, of('Bayi'), '2026-12-15')
  await account({ keluarga_id }, '2027-01')
  assert.deepEqual(await readElsewhere('2027-02', 'susulan'), Array(3).fill('Bapak Jauh 75000'))
})
