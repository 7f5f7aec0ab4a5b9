import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, sendOffice, step } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { send } from '../../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import {
  act,
  actor,
  appointElsewhere,
  createCitizen,
  createRegency,
  listCitizen,
  runWithout,
} from '../../../../test/support/regency.ts'
import { scan, upload } from '../../../../test/support/aid/pengesahan.ts'
import { seal } from '../../../../test/support/aid/penyerahan.ts'
import { DOKUMEN_SAMPLE } from '../../../../test/support/acts/without.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { runPindah } from '../../../benefits/pbi/move-insured.ts'
import { insureBeside } from '../../../benefits/pbi/tempat.ts'
import { nomorSementara } from '../../../core/penduduk/individu.ts'
import { joinKeluarga } from '../keluarga/change-keluarga.ts'
import { answerPindah, sendPindah, withdrawPindah } from './move-regency.ts'
import { readLembarWords } from './print-pindah.ts'
import { recordKepesertaan } from '../aid/record-kepesertaan.ts'
import { recordPindahKeluar, recordPindahMasuk } from './record-pindah.ts'
import { confirmNotes } from '../../../../test/support/aid/catatan-bantuan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const tarno = await appointElsewhere(regency, 'tarno', '3301')
await runWithout(regency)

const since = { mulai: '2026-11-02', bukti: 'Dilihat di loket.' }
const letter = { ...DOKUMEN_SAMPLE, mulai: since.mulai }
const carryOut = (isi = {}) => runPindah(regency.setara, actor('sistem'), isi)
const sheetOf = (individu_id: string) => act(regency, 'budi', (own) => readLembarWords(own, individu_id))
const pageOf = async (id: string) =>
  (await ask('budi', 'GET', `/petugas/individu/${id}?keperluan=diperiksa`)).body

async function leave(individu_id: string, sekeluarga: boolean): Promise<string> {
  const move = { ...letter, individu_id, sekeluarga, kode_kabkota_tujuan: '3471' }
  for (const who of ['budi', 'hendra', 'hendra'] as const) await send(regency, who, recordPindahKeluar, move)
  return uuidFrom('recordPindahKeluar', JSON.stringify(move))
}

/** A mother who receives PKH for the family and is insured, and her child. */
async function createFamily(nama: string): Promise<[ibu: string, anak: string]> {
  const { individu_id: ibu } = await createCitizen(regency, `Bu ${nama}`)
  const { individu_id: anak } = await createCitizen(regency, `Anak ${nama}`)
  const member = { individu_id: anak, nomor_anggota: nomorSementara(ibu), hubungan_keluarga: 4 }
  await send(regency, 'budi', joinKeluarga, { ...since, ...member })
  const aid = { individu_id: ibu, program_bantuan: 'PKH', status_kepesertaan: 'ikut' }
  await send(regency, 'budi', recordKepesertaan, { ...since, ...aid })
  await confirmNotes(regency)
  await listCitizen(regency, ibu, '2026-05')
  const insured = [{ individu_id: ibu, perkara_id: null, aktif_sejak: '2024-05-01' }]
  await act(regency, 'sistem', (own) => insureBeside(own, '3201', 'di_luar', insured))
  return [ibu, anak]
}

async function statesOf(ids: readonly string[]): Promise<string[]> {
  const { rows } = await testDb.owner.query<{ status_hidup: string }>(
    'select status_hidup from individu where individu_id = any ($1) order by array_position($1, individu_id)',
    [ids],
  )
  return rows.map((row) => row.status_hidup)
}

test('a family moves away by its letter, is counted nowhere here, and takes a sheet with what it received', async () => {
  const [ibu, anak] = await createFamily('Lastri')
  await leave(ibu, true)
  await carryOut()
  assert.deepEqual(await statesOf([ibu, anak]), ['pindah', 'pindah'])
  const elsewhere = "select 1 from individu where kode_kabkota = '3471' union all select 1 from pbi_tempat"
  assert.equal((await testDb.owner.query(elsewhere)).rowCount, 0)
  const { orang, keluarga, pembuka } = await sheetOf(ibu)
  assert.deepEqual(orang, [
    ['Bu Lastri', 'belum ada', 'Mei 2026', 'Jaminan kesehatan dibayar negara (PBI-JKN)'],
    ['Anak Lastri', 'belum ada', 'tidak tercatat', 'tidak ada yang tercatat'],
  ])
  assert.match(keluarga, /PKH/)
  assert.match(pembuka, /ke Kota Yogyakarta .* nomor 470\/12\/2026/)
  const href = `/petugas/individu/${ibu}/pindah.pdf`
  assert.ok((await pageOf(ibu)).includes(href))
  assert.match(await pageOf(anak), /Pindah ke Kota Yogyakarta.*dicatat oleh budi dan hendra/s)
  assert.equal((await ask('budi', 'GET', href)).headers['content-type'], 'application/pdf')
  assert.equal((await ask('rina', 'GET', href)).statusCode, 403)
})

test("somebody who moves alone leaves the family's aid behind, also a place that it has yet to get", async () => {
  for (const nama of ['Sendiri', 'Ke Cilacap']) {
    const [ibu, anak] = await createFamily(nama)
    await testDb.owner.query(
      `insert into pindah_program (individu_id, program, sejak, terakhir, kode_kabkota)
       values ($1, 'BPNT', '2026-01', '2026-10', '3201')`,
      [ibu],
    )
    if (nama === 'Sendiri') await leave(ibu, false)
    else {
      const pindah_id = uuidFrom(nama)
      const move = { ...since, individu_id: ibu, sekeluarga: false, kode_kabkota_tujuan: '3301' }
      await sendOffice(regency, 'budi', sendPindah, { ...move, peristiwa_id: pindah_id })
      const answer = { pindah_id, setuju: true, bukti: since.bukti, kode_desa: '3301012001' }
      await sendOffice(regency, tarno, answerPindah, { ...answer, peristiwa_id: uuidFrom('jawab') })
    }
    await carryOut()
    assert.deepEqual(await statesOf([ibu, anak]), ['pindah', 'hidup'])
    const { rows } = await testDb.owner.query(
      `select program, kode_kabkota from pindah_program where individu_id = $1 or kode_kabkota <> '3201'
       union all select program, kode_kabkota from kepesertaan where kode_kabkota <> '3201'`,
      [anak],
    )
    assert.deepEqual(rows, [{ program: 'BPNT', kode_kabkota: '3201' }], nama)
  }
  assert.doesNotMatch((await sheetOf(uuidFrom('individu', 'Bu Sendiri'))).keluarga, /PKH/)
})

test('a recorded move waits for an open case, and can be taken back meanwhile', async () => {
  const [stays, goes] = [await createCase(regency, 'Bu Darmi'), await createCase(regency, 'Pak Darmo')]
  const ids = [stays.warga.individu_id, goes.warga.individu_id] as const
  const pindah_id = await leave(ids[0], false)
  await leave(ids[1], false)
  await assert.rejects(leave(ids[1], true), { code: 'pindah.sudah_dicatat' })
  await carryOut()
  assert.deepEqual(await statesOf(ids), ['hidup', 'hidup'])
  await send(regency, 'sri', withdrawPindah, { pindah_id, bukti: 'Salah orang.' })
  for (const { perkara_id } of [stays, goes])
    await step(regency, perkara_id, 'rina', 'withdrawUsulan', 'ditarik')
  await carryOut({ ditarik: pindah_id })
  assert.deepEqual(await statesOf(ids), ['hidup', 'pindah'])
  await assert.rejects(sheetOf(ids[0]), { code: 'pindah.tidak_ada' })
})

test('a move is recorded only where nobody can answer it, and proposed only where somebody can', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Wiryo')
  const move = { individu_id, sekeluarga: false }
  await assert.rejects(
    send(regency, 'budi', sendPindah, { ...move, ...since, kode_kabkota_tujuan: '3471' }),
    {
      code: 'pindah.daerah_luar',
    },
  )
  await assert.rejects(
    send(regency, 'budi', recordPindahKeluar, { ...move, ...letter, kode_kabkota_tujuan: '3301' }),
    {
      code: 'pindah.daerah_hadir',
    },
  )
  const arrival = { ...move, ...letter, kode_kabkota_asal: '3471' }
  await send(regency, 'budi', recordPindahMasuk, arrival)
  assert.match((await ask('hendra', 'GET', '/petugas/usul_tindakan')).body, /Pak Wiryo.*Kota Yogyakarta/s)
  await send(regency, 'hendra', recordPindahMasuk, arrival)
  await carryOut()
  assert.deepEqual(await statesOf([individu_id]), ['hidup'])
  assert.match(await pageOf(individu_id), /Datang dari Kota Yogyakarta/)
})

test('where a sealed person moves to, and their letter, are shown to the two officers only', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Pergi')
  await seal(regency, individu_id)
  const peristiwa_id = uuidFrom('pergi')
  await sendOffice(regency, 'budi', recordPindahKeluar, {
    ...letter,
    peristiwa_id,
    individu_id,
    sekeluarga: false,
    kode_kabkota_tujuan: '3276',
    berkas_dokumen: await upload(regency, scan('pindah')),
  })
  const seen = []
  for (const who of ['budi', 'hendra', 'sri'] as const)
    seen.push([
      (await ask(who, 'GET', '/petugas/usul_tindakan')).body.includes('Kota Depok'),
      (await ask(who, 'GET', `/petugas/dokumen/${peristiwa_id}`)).statusCode,
    ])
  assert.deepEqual(seen, [
    [true, 200],
    [true, 200],
    [false, 404],
  ])
})
