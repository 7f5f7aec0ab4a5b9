import assert from 'node:assert/strict'
import { test } from 'node:test'
import { confirmChanges } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createFamily, type Family } from '../../../../test/support/aid/jawaban.ts'
import { send } from '../../../../test/support/aid/ministry.ts'
import { textOf } from '../../../../test/support/pages/visitor.ts'
import { createFive } from '../../../../test/support/records/family-of-five.ts'
import { reportAlive, reportDeath } from '../../../../test/support/records/kematian.ts'
import { act, DESA, listCitizen } from '../../../../test/support/regency.ts'
import { compareLedger } from '../../log/compare/compare-ledger.ts'
import { publishProgram } from '../../program/publish/publish-program.ts'
import { bukti, createOffice, ELDER, listAmounts } from '../../../../test/support/aid/paying-office.ts'
import { listInTurn } from '../../../../test/support/turns.ts'

for (const isAlone of listInTurn(0, [false, true]))
  test(`food aid follows a late death and an undone marriage, ${isAlone ? 'without' : 'with'} the ministry`, async (t) => {
    const { regency, post, add, decide, pay, take, marry, undo, account } = await createOffice(
      t,
      'BPNT',
      isAlone,
    )
    const [bride, groom, lone] = [await add('Ani'), await add('Bejo'), await add('Cecep')]
    const [husband, later] = [await add('Dadang', { others: ['Dedeh'] }), await add('Eman')]
    const undated = await add('Fajar')
    await decide('2027-01')
    await pay()
    const died = { individu_id: undated.individu_id, arah: 'meninggal', bukti }
    await post('rina', 'individu/tellKematian', { ...died, sumber: 'desa', tanggal_meninggal: '2026-12-01' })
    await post('asep', 'individu/tellKematian', { ...died, sumber: 'kunjungan' })
    assert.deepEqual(await account(undated, '2027-01'), [200_000, 0, 0], 'one officer’s date')
    for (const one of [lone, husband]) await reportDeath(regency, one.individu_id, '2026-12-31')
    await reportDeath(regency, later.individu_id, '2027-01-01')
    assert.deepEqual(await account(lone, '2027-01'), [0, 0, 200_000])
    for (const one of [husband, later]) assert.deepEqual(await account(one, '2027-01'), [200_000, 0, 0])
    await reportAlive(regency, lone.individu_id)
    assert.deepEqual(await account(lone, '2027-01'), [0, 0, 200_000], 'one officer’s word')

    const wedding = await marry(bride, groom)
    for (const month of ['2027-02', '2027-03']) {
      await decide(month)
      assert.ok(!listAmounts(await take()).includes('Ani 200000'))
    }
    assert.deepEqual(await account(lone, '2027-01'), [200_000, 0, 0])
    await undo(bride, wedding)
    assert.deepEqual(await take('susulan'), [])
    await decide('2027-04')
    assert.ok(listAmounts(await take()).includes('Ani 200000'))
    assert.deepEqual(await pay('susulan'), ['Ani 200000', 'Ani 200000'])
    assert.deepEqual(await account(bride, '2027-03'), [200_000, 0, 0])
  })

test('a member counts once in a quarter, after a divorce, a move and an undone marriage', async (t) => {
  const { regency, ask, add, decide, pay, take, record, marry, undo, account, move, readElsewhere } =
    await createOffice(t, 'PKH')
  const [near, far] = [
    await createFive(regency, 'Dekat', { desil: 1 }),
    await createFive(regency, 'Jauh', { desil: 1 }),
  ]
  const [bride, groom] = [
    await add('Nenek', { head: ELDER }),
    await add('Oman', { head: { disabilitas: ['melihat'], disabilitas_berat: true } }),
  ]
  await decide('2027-02')
  const fathers = ['Bapak Dekat 750000', 'Bapak Jauh 750000']
  assert.deepEqual(await pay(), [...fathers, 'Nenek 600000', 'Oman 600000'])
  for (const { of } of [near, far])
    await record('recordPerceraian', of('Ibu'), { anggota_ikut: [of('Bayi'), of('Tengah')] })
  await record('recordSekolah', near.of('Tengah'), { kelas_sekolah: 5 })
  const wedding = await marry(bride, groom)
  await move(far.of('Ibu'), true)
  await decide('2027-03')
  assert.deepEqual(
    listAmounts(await take()),
    [...fathers, 'Ibu Dekat 225000', 'Oman 600000'],
    'only the pupil is new',
  )
  assert.deepEqual(await readElsewhere('2027-03'), ['Ibu Jauh 0'])
  assert.deepEqual(await account(near, '2027-02'), [750_000, 0, 0])

  await decide('2027-04')
  assert.ok(listAmounts(await take('perubahan')).includes('Ibu Dekat 975000'))
  assert.deepEqual((await pay()).slice(2), ['Ibu Dekat 975000', 'Oman 1200000'])
  assert.deepEqual(await readElsewhere('2027-04'), ['Ibu Jauh 750000'])
  await undo(bride, wedding)
  await decide('2027-05')
  assert.ok(listAmounts(await take()).includes('Nenek 600000'))
  assert.deepEqual(await take('susulan'), [])
  assert.deepEqual(await account(groom, '2027-04'), [600_000, 0, 600_000])
  const page = await ask('hendra', 'GET', `/petugas/keluarga/${groom.keluarga_id}?keperluan=dilayani`)
  assert.match(textOf(page.body), /anggota dibatalkan\s*April 2027 · [^·]+ · dikurangi Rp600\.000/)
})

test('a fall after payment is an excess, and a rise after the order is an arrear of the difference', async (t) => {
  const { regency, add, decide, correct, pay, take, record, undo, account } = await createOffice(t, 'PKH')
  const [bereaved, rising] = [
    await createFive(regency, 'Duka', { desil: 1 }),
    await createFive(regency, 'Naik', { desil: 1 }),
  ]
  await decide('2027-01')
  await reportDeath(regency, bereaved.of('Bayi'), '2026-12-15')
  // without the baby, the family has the cheapest component
  const sent = ['Bapak Duka 225000', 'Bapak Naik 750000']
  assert.deepEqual(await pay(), sent)
  await reportAlive(regency, bereaved.of('Bayi'))
  await record('recordSekolah', rising.of('Tengah'), { kelas_sekolah: 5 })
  await correct()
  assert.deepEqual(listAmounts(await take()), sent)
  assert.deepEqual(await account(rising, '2027-01'), [975_000, 225_000, 0])
  assert.deepEqual(await pay('susulan'), ['Bapak Duka 525000', 'Bapak Naik 225000'])
  assert.deepEqual(await account(bereaved, '2027-01'), [750_000, 0, 0])
  assert.deepEqual(await account(rising, '2027-01'), [975_000, 0, 0])

  const head = { jenis_kelamin: 'P' as const, disabilitas: ['melihat'], disabilitas_berat: true }
  const [listed, waiting] = [await add('Wulan', { head }), await add('Yuni', { head })]
  const births = new Map<Family, string>()
  const bear = async (mother: Family): Promise<void> => {
    births.set(mother, await record('reportKelahiran', mother.individu_id, { jenis_kelamin: 'L' }))
  }
  await decide('2027-03')
  await bear(listed)
  await decide('2027-04', () => bear(waiting))
  assert.deepEqual((await pay()).slice(2), ['Wulan 1350000', 'Yuni 600000'])
  await confirmChanges(regency)
  assert.deepEqual(await pay('susulan'), ['Yuni 750000'])
  for (const [mother, birth] of births) {
    await undo(mother, birth)
    assert.deepEqual(await account(mother, '2027-04'), [1_350_000, 0, 0], 'one officer’s word')
    await confirmChanges(regency)
    assert.deepEqual(await account(mother, '2027-04'), [600_000, 0, 750_000])
  }

  await regency.testDb.owner.query(`update hak_ralat set nilai_enc = null where sebab = 'meninggal'`)
  assert.match(
    (await act(regency, 'sistem', (own) => compareLedger(own, '3201'))).join(),
    /^ralat PKH [^,]*$/,
  )
})

test('a quarter without an order follows the children, and keeps its price through a move', async (t) => {
  const { regency, post, decide, take, record, move, readElsewhere, account } = await createOffice(t, 'PKH')
  const create = (nama: string) => createFive(regency, nama, { desil: 1 })
  const [fled, far, rising, bereaved] = [
    await create('Lari'),
    await create('Jauh'),
    await create('Naik'),
    await create('Duka'),
  ]
  await decide('2026-12')
  await record('recordSekolah', fled.of('Tengah'), { kelas_sekolah: 5 })
  await decide('2027-01')
  assert.deepEqual(await account(fled, '2027-01'), [975_000, 975_000, 0])
  for (const { of } of [fled, far])
    await record('recordPerceraian', of('Ibu'), { anggota_ikut: [of('Bayi')] })
  await post('budi', 'individu/sealIndividu', { individu_id: fled.of('Ibu'), diminta_oleh: 'diri' })
  await record('recordSekolah', rising.of('Tengah'), { kelas_sekolah: 5 })
  await reportDeath(regency, bereaved.of('Bayi'), '2026-12-15')
  for (const id of [far.of('Ibu'), rising.of('Bapak'), bereaved.of('Bapak')]) await move(id, true)
  await decide('2027-02')
  assert.deepEqual(await readElsewhere('2027-02'), ['Bapak Duka 225000', 'Bapak Naik 750000', 'Ibu Jauh 0'])
  assert.deepEqual(listAmounts(await take()), ['Bapak Jauh 0', 'Bapak Lari 225000'])
  assert.deepEqual(listAmounts(await take('dilindungi')), ['Ibu Lari 750000'])
  assert.deepEqual(await account(fled, '2027-01'), [225_000, 225_000, 0])
  assert.deepEqual(await take('susulan'), [])
  assert.deepEqual(await readElsewhere('2027-02', 'susulan'), ['Ibu Jauh 750000'])
})

test('an order keeps its members through a corrected list, and its period through its payee’s move', async (t) => {
  const { regency, post, decide, correct, pay, take, record, move, account } = await createOffice(t, 'PKH')
  const [split, left] = [
    await createFive(regency, 'Pisah', { desil: 1 }),
    await createFive(regency, 'Pergi', { desil: 1 }),
  ]
  await decide('2027-01')
  const sent = await pay()
  await record('recordPerceraian', split.of('Ibu'), { anggota_ikut: [split.of('Bayi')] })
  await correct()
  assert.deepEqual(listAmounts(await take()), [...sent, 'Ibu Pisah 0'])
  assert.deepEqual(await account(split, '2027-01'), [750_000, 0, 0])

  await decide('2027-02')
  await move(left.of('Bapak'), false)
  await decide('2027-03')
  const row = (await take()).find((one) => one['nama_lengkap'] === 'Ibu Pergi')
  assert.equal(row?.['jumlah_tahap'], '0')
  const table = `nik;program;periode;keadaan;tanggal;jumlah\n${row['acuan']};PKH;2027-01;dikembalikan;2027-03-28;750000`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await post('agus', 'pembayaran/recordPembayaran', { berkas_pembayaran })
  const returned = {
    individu_id: left.of('Bapak'),
    program: 'PKH',
    periode: '2027-01',
    putusan_susulan: 'terutang',
  }
  await post('budi', 'penerima/decideSusulan', {
    peristiwa_id: await post('hendra', 'penerima/decideSusulan', returned),
  })
  assert.deepEqual(listAmounts(await take('susulan')), Array(3).fill('Ibu Pergi 250000'))
  await decide('2027-04')
  assert.ok(listAmounts(await take('perubahan')).includes('Ibu Pergi 750000'))
})

test('a flat rate that is corrected after the order is owed its difference once', async (t) => {
  const { regency, add, decide, correct, pay, take, account } = await createOffice(t, 'BPNT')
  const family = await add('Ani')
  await decide('2027-01')
  await pay()
  const right = { kode_program: 'BPNT', angka_baru: 'jumlah: 250000', periode: '2027-01', dasar: 'SK 2/2027' }
  for (const who of ['ratna', 'lestari'] as const) await send(regency, who, publishProgram, right)
  await correct()
  assert.deepEqual(listAmounts(await take()), ['Ani 200000'])
  assert.deepEqual(await pay('susulan'), ['Ani 50000'])
  assert.deepEqual(await account(family, '2027-01'), [250_000, 0, 0])
  await decide('2027-02')
  assert.deepEqual(listAmounts(await take('perubahan')), ['Ani 250000'])
})

for (const isAlone of listInTurn(1, [false, true]))
  test(`a bride gets back what a groom collected, and a sealed mover has a place, ${isAlone ? 'without' : 'with'} the ministry`, async (t) => {
    const { regency, post, add, decide, take, marry, undo, move, readElsewhere } = await createOffice(
      t,
      'BPNT',
      isAlone,
    )
    const [bride, dewi] = [await add('Ani'), await add('Dewi', { others: ['Eko'] })]
    const groom = await createFamily(regency, 'Bejo', DESA, {})
    await listCitizen(regency, groom.individu_id, '2026-10')
    await decide('2027-01')
    assert.deepEqual(listAmounts(await take()), ['Ani 200000', 'Dewi 200000'])
    const wedding = await marry(bride, groom)
    await post('budi', 'individu/sealIndividu', { individu_id: dewi.individu_id, diminta_oleh: 'diri' })
    await move(dewi.individu_id, false)
    const locals = isAlone ? ['Tuan 200000'] : []
    if (isAlone) {
      await createFamily(regency, 'Tuan', '3301012001', { program: 'BPNT' })
      assert.deepEqual(await readElsewhere('2027-01'), locals)
    }
    await decide('2027-02')
    assert.deepEqual(listAmounts(await take()), ['Bejo 200000', 'Eko 200000'])
    assert.deepEqual(await readElsewhere('2027-02'), locals)
    const { rows } = await regency.testDb.owner.query(
      `select periode, (select periode from perintah o where o.tempat_id = h.tempat_id) as ordered
       from hak h where kode_kabkota = '3301' and program = 'BPNT' and individu_id in (select individu_id from penanggung)`,
    )
    assert.deepEqual(rows, [
      isAlone ? { periode: '2027-01', ordered: '2027-01' } : { periode: '2027-02', ordered: null },
    ])
    await undo(bride, wedding)
    await decide('2027-03')
    assert.deepEqual(listAmounts(await take()), ['Ani 200000', 'Eko 200000'])
    assert.deepEqual(listAmounts(await take('susulan')), ['Ani 200000'])
  })

test('a recorded quarter that has gone out reads 0 for who splits off', async (t) => {
  const { add, decide, take, record } = await createOffice(t, 'PKH', true)
  const { others } = await add('Dadang', { others: ['Dedeh'] })
  await decide('2027-01')
  await take()
  await record('leaveKeluarga', others[0]?.individu_id ?? '', {})
  for (const month of ['2027-02', '2027-03']) {
    await decide(month)
    assert.deepEqual(listAmounts(await take()), ['Dadang ', 'Dedeh 0'])
  }
  await decide('2027-04')
  assert.deepEqual(listAmounts(await take('perubahan')), ['Dedeh '])
})

test('a recorded month that is taken again after its payee split off reaches each part once', async (t) => {
  const { add, decide, take, record } = await createOffice(t, 'BPNT', true)
  const { individu_id } = await add('Dewi', { others: ['Eko'] })
  await decide('2027-01')
  const sent = await take()
  assert.deepEqual(listAmounts(sent), ['Dewi 200000'])
  await record('leaveKeluarga', individu_id, {})
  await decide('2027-01')
  assert.deepEqual(
    (await take()).map((row) => row['acuan']),
    [sent[0]?.['acuan']],
  )
  await decide('2027-02')
  assert.deepEqual(listAmounts(await take()), ['Dewi 200000', 'Eko 200000'])
  assert.deepEqual(listAmounts(await take('susulan')), ['Eko 200000'])
})

for (const isPaid of [false, true])
  test(`a corrected list loses no child who split off and moved, ${isPaid ? 'after' : 'before'} the order`, async (t) => {
    const { regency, post, add, decide, correct, pay, take, record, move, readElsewhere, account } =
      await createOffice(t, 'PKH')
    const hiding = await add('Nenek', { head: ELDER })
    const far = await createFive(regency, 'Jauh', { desil: 1 })
    await decide('2026-12')
    await record('recordSekolah', far.of('Tengah'), { kelas_sekolah: 5 })
    await decide('2027-01')
    if (isPaid) assert.deepEqual(await pay(), ['Bapak Jauh 975000', 'Nenek 600000'])
    await post('budi', 'individu/sealIndividu', { individu_id: hiding.individu_id, diminta_oleh: 'diri' })
    await move(hiding.individu_id, true)
    await record('recordPerceraian', far.of('Ibu'), { anggota_ikut: [far.of('Bayi')] })
    await move(far.of('Ibu'), true)
    await correct()
    await decide('2027-02')
    assert.deepEqual(await account(far, '2027-01'), isPaid ? [975_000, 0, 0] : [225_000, 225_000, 0])
    assert.deepEqual(await take('susulan'), [])
    assert.deepEqual(await readElsewhere('2027-02'), ['Ibu Jauh 0'])
    assert.deepEqual(await readElsewhere('2027-02', 'susulan'), isPaid ? [] : ['Ibu Jauh 750000'])
    const { rows } = await regency.testDb.owner.query(
      'select from susulan where individu_id = $1 and tambahan',
      [hiding.individu_id],
    )
    assert.deepEqual(rows, [], 'a whole family takes its quarter along')
  })

test('a recorded quarter reads 0 for a split in another regency, until its order is withdrawn', async (t) => {
  const { add, decide, take, record, move, readElsewhere, withdraw } = await createOffice(t, 'PKH', true)
  const { others } = await add('Dadang', { others: ['Dedeh'] })
  const dedeh = others[0]?.individu_id ?? ''
  await decide('2027-01')
  await take()
  await record('leaveKeluarga', dedeh, {})
  await move(dedeh, true)
  await decide('2027-02')
  assert.deepEqual(await readElsewhere('2027-02'), ['Dedeh 0'])
  await withdraw()
  assert.deepEqual(await readElsewhere('2027-02'), ['Dedeh '])
})
