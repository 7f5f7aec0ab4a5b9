import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { sendOffice } from '../../../../test/support/cases.ts'
import { confirmChanges } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createFive } from '../../../../test/support/records/family-of-five.ts'
import { NOVEMBER } from '../../../../test/support/aid/kelayakan.ts'
import { playMonth, send, writeLists } from '../../../../test/support/aid/ministry.ts'
import { createPengesahanTest } from '../../../../test/support/aid/pengesahan.ts'
import { act, actor, appointElsewhere } from '../../../../test/support/regency.ts'
import { nomorSementara } from '../../../core/penduduk/individu.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { compareRegister } from '../../log/compare/compare-register.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { joinKeluarga, leaveKeluarga } from '../../../records/individu/keluarga/change-keluarga.ts'
import { recordPerceraian } from '../../../records/individu/events/family-events.ts'
import { answerPindah, sendPindah } from '../../../records/individu/pindah/move-regency.ts'
import { tellKematian } from '../../../records/padan/kematian/settle-kematian.ts'
import { runPindah } from '../../pbi/move-insured.ts'
import { recordKuota } from '../record-kuota.ts'
import { runComparison } from '../ubahan/note-differences.ts'

const { testDb, regency } = await createPengesahanTest()
const tarno = await appointElsewhere(regency, 'tarno', '3301')
const query = async (text: string, values: unknown[] = []) => (await testDb.owner.query(text, values)).rows
const bukti = 'Surat, dilihat di loket.'

const tetap = await createFive(regency, 'Tetap', { desil: 1 })
const janda = await createFive(regency, 'Janda', { desil: 1 })
const cerai = await createFive(regency, 'Cerai', { desil: 1 })
const tiba = await createFive(regency, 'Tiba', { desil: 1 })
const nikah = await createFive(regency, 'Nikah', { desil: 1 })
const duda = await createFive(regency, 'Duda', { without: 'Ibu' })
await query('update individu set nik_bi = sha256(individu_id::text::bytea)')
await playMonth(regency, { ...NOVEMBER, kuota: 5 })

async function die(individu_id: string, officers: Parameters<typeof sendOffice>[1][] = ['rina', 'asep']) {
  for (const [n, who] of officers.entries()) {
    const sumber = n === 0 ? 'keluarga' : 'desa'
    await sendOffice(regency, who, tellKematian, {
      peristiwa_id: randomUUID(),
      individu_id,
      arah: 'meninggal',
      sumber,
      bukti,
    })
  }
}

async function move(individu_id: string, receiver = tarno, kode = '3301') {
  const pindah_id = randomUUID()
  const asked = { individu_id, kode_kabkota_tujuan: kode, sekeluarga: true, mulai: '2026-12-01', bukti }
  await sendOffice(regency, 'budi', sendPindah, { peristiwa_id: pindah_id, ...asked })
  const answer = { pindah_id, setuju: true, kode_desa: `${kode}012001`, bukti }
  await sendOffice(regency, receiver, answerPindah, { peristiwa_id: randomUUID(), ...answer })
  await runPindah(regency.setara, actor('sistem'))
  return arrivedIdOf(pindah_id, individu_id)
}

async function readStory(tempat_id: string) {
  const rows = await query(
    `select concat_ws(' ', periode, kode_kabkota, sebab, nama_lengkap) as line
     from hak join individu using (individu_id, kode_kabkota) where tempat_id = $1 and program = 'BPNT' order by 1`,
    [tempat_id],
  )
  return rows.map(({ line }) => line)
}

const monthOf = (periode: string) => ({ ...NOVEMBER, periode, benih: `ubi ${periode}`, kuota: null })

test('a place outlasts two life events in one month, under one id and with a cause for each change', async () => {
  await testDb.setJam('2026-12-01T09:00:00+07:00')
  const event = () => ({ peristiwa_id: randomUUID(), mulai: '2026-12-01', bukti })
  await die(janda.of('Bapak'))
  await move(janda.of('Ibu'))
  await sendOffice(regency, 'rina', recordPerceraian, { ...event(), individu_id: cerai.of('Ibu') })
  await die(nikah.of('Bapak'))
  for (const relative of ['Bayi', 'Tengah', 'Sulung', 'Ibu'] as const)
    await sendOffice(regency, 'budi', joinKeluarga, {
      ...event(),
      individu_id: nikah.of(relative),
      nomor_anggota: nomorSementara(duda.of('Bapak')),
      hubungan_keluarga: relative === 'Ibu' ? 3 : 4,
    })
  await confirmChanges(regency)
  await move(cerai.of('Ibu'))
  await die(await move(tiba.of('Bapak')), [tarno, await appointElsewhere(regency, 'warno', '3301')])
  const full = { program: 'BPNT', kode_kabkota: '3301', periode: '2026-12', jumlah: 0, dasar: 'SK 9/2026' }
  await send(regency, 'ratna', recordKuota, full)
  await playMonth(regency, monthOf('2026-12'))
  await writeLists(regency, '3301')

  assert.deepEqual(await readStory(tetap.keluarga_id), ['2026-11 3201 ditetapkan Bapak Tetap'])
  for (const [nama, family] of Object.entries({ Janda: janda, Tiba: tiba }))
    assert.deepEqual(await readStory(family.keluarga_id), [
      `2026-11 3201 ditetapkan Bapak ${nama}`,
      `2026-12 3201 pindah Bapak ${nama}`,
      `2026-12 3301 datang Ibu ${nama}`,
    ])
  assert.match((await readStory(nikah.keluarga_id))[1], /^2026-12 3201 beralih/)
  assert.equal((await readStory(cerai.keluarga_id)).length, 1, 'who stays keeps the old place')
  const arrived =
    await query(`select nama_lengkap from penetapan_butir join individu using (individu_id, kode_kabkota)
    where kode_kabkota = '3301' and program = 'BPNT' and nomor is not null order by 1`)
  assert.deepEqual(
    arrived.map((row) => row.nama_lengkap),
    ['Ibu Cerai', 'Ibu Janda', 'Ibu Tiba'],
  )
})

test('a crash inside a round leaves nothing, and two workers then write it once', async () => {
  await testDb.setJam('2027-01-02T09:00:00+07:00')
  await die(tetap.of('Bapak'))
  await query(`alter table putaran add constraint crash check (periode <> '2027-01')`)
  await assert.rejects(playMonth(regency, monthOf('2027-01')), /crash/)
  for (const table of ['hak', 'penetapan_butir'])
    assert.deepEqual(await query(`select program from ${table} where periode = '2027-01'`), [])
  await query('alter table putaran drop constraint crash')
  await Promise.all([writeLists(regency), writeLists(regency)])
  assert.deepEqual((await readStory(tetap.keluarga_id)).slice(1), ['2027-01 3201 penerima Ibu Tetap'])
})

test('after a rollback, the ledger catches up with the list that the earlier release wrote', async () => {
  for (const table of ['hak', 'putaran']) await query(`delete from ${table} where periode = '2027-01'`)
  await playMonth(regency, monthOf('2027-02'))
  assert.deepEqual((await readStory(tetap.keluarga_id)).slice(1), ['2027-01 3201 penerima Ibu Tetap'])
})

test('a move waits for the second officer of a change, and a place for the new regency’s first list', async () => {
  await testDb.setJam('2027-03-02T09:00:00+07:00')
  const individu_id = tetap.of('Sulung')
  await sendOffice(regency, 'rina', leaveKeluarga, {
    peristiwa_id: randomUUID(),
    individu_id,
    mulai: '2027-03-01',
    bukti,
  })
  await runComparison(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  const arrived = await move(individu_id, await appointElsewhere(regency, 'parno', '3302'), '3302')
  const findBrought = () =>
    query(`select dipakai from pindah_program where individu_id = $1 and program = 'BPNT'`, [arrived])
  assert.deepEqual(await findBrought(), [])
  await confirmChanges(regency)
  await runPindah(regency.setara, actor('sistem'))
  const other = { program: 'PIP', kode_kabkota: '3302', periode: '2027-03', jumlah: 0, dasar: 'SK 9/2026' }
  await send(regency, 'ratna', recordKuota, other)
  await playMonth(regency, monthOf('2027-03'))
  await writeLists(regency, '3302')
  assert.equal((await query(`select periode from penetapan_kabkota where kode_kabkota = '3302'`)).length, 1)
  assert.deepEqual(await findBrought(), [{ dipakai: null }])
})

test('no officer writes the ledger, and the night finds what the database’s owner changed', async () => {
  const [entry] = await query(`select * from hak where kode_kabkota = '3201' limit 1`)
  for (const who of ['hendra', 'ratna', 'lestari'] as const)
    await assert.rejects(
      act(regency, who, ({ tx }) => insertRows(tx, 'hak', [{ ...entry, urutan: 99 }])),
      { code: '42501' },
    )
  const night = async () =>
    (await compareRegister(regency.setara)).filter(({ isUsable }) => !isUsable).map(({ bagian }) => bagian)
  for (const [change, undo] of [
    [`hak set kode_desa = kode_desa || 'x'`, `hak set kode_desa = left(kode_desa, 10)`],
    ['hak set urutan = urutan + 50', 'hak set urutan = urutan - 50'],
    ['putaran set tercatat = true', 'putaran set tercatat = false'],
  ]) {
    await query(`update ${change} where kode_kabkota = '3201'`)
    assert.deepEqual(await night(), ['hak'], change)
    await query(`update ${undo} where kode_kabkota = '3201'`)
    assert.deepEqual(await night(), [])
  }
})
