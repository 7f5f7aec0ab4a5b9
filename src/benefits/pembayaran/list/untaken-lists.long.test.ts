import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFamily, type Relative } from '../../../../test/support/aid/jawaban.ts'
import { playMonth } from '../../../../test/support/aid/ministry.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { readPaymentList } from '../../../../test/support/aid/payment-list.ts'
import {
  createRegency,
  DESA,
  listCitizen,
  type OfficerName,
  type Regency,
  runWithout,
} from '../../../../test/support/regency.ts'

const NOTICE = /Daftar orang yang dilindungi belum diambil|Ambil daftar penerima yang dilindungi/
const PAGE = '/petugas/penerima'

/** Three people who live alone and receive BPNT in November. */
async function createRecipients(regency: Regency, isAlone: boolean): Promise<Relative[]> {
  if (isAlone) await runWithout(regency)
  const people: Relative[] = []
  for (const nama of ['Bu Sariyem', 'Kak Sinta', 'Bu Ratih']) {
    const family = await createFamily(regency, nama, DESA, isAlone ? { program: 'BPNT' } : {})
    people.push(family)
    if (isAlone) continue
    await listCitizen(regency, family.individu_id, '2026-10')
    await regency.testDb.owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
      [family.keluarga_id],
    )
  }
  if (!isAlone)
    await playMonth(regency, { periode: '2026-11', benih: 'padi menguning', dasar: 'SK 1/2026', kuota: 3 })
  return people
}

for (const [way, isAlone] of [
  ['with the ministry', false],
  ['in a regency on its own', true],
] as const)
  test(`${way}, the head is told until every protected recipient is on a downloaded list, and reports their payments`, async (t) => {
    const testDb = await createTestDatabase()
    t.after(() => testDb.close())
    const regency = await createRegency(testDb)
    const ask = createOfficeClient(regency)
    const [, sinta = assert.fail(), ratih = assert.fail()] = await createRecipients(regency, isAlone)
    const post = async (who: OfficerName, path: string, input: object) => {
      const answer = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
      assert.equal(answer.statusCode, 200, answer.body)
      return answer.json().hasil
    }
    const seal = ({ individu_id }: Relative) =>
      post('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
    const told = (who: OfficerName) =>
      Promise.all(['/petugas', PAGE].map(async (url) => NOTICE.test((await ask(who, 'GET', url)).body)))
    /** Follows each link of the notice, and returns the BPNT file. */
    const download = async () => {
      const links = (await ask('hendra', 'GET', PAGE)).body.matchAll(/takePenerima\?([^"]+dilindungi)"/g)
      const files: string[] = []
      for (const [, query = ''] of links) {
        const peristiwa_id = randomUUID()
        const asked = Object.fromEntries(new URLSearchParams(query.replaceAll('&amp;', '&')))
        await post('hendra', 'penerima/takePenerima', { ...asked, peristiwa_id, bentuk: 'csv' })
        assert.deepEqual(await told('hendra'), [true, true], 'taken, but not downloaded')
        files.push((await ask('hendra', 'GET', `${PAGE}/${peristiwa_id}/daftar.csv`)).body)
      }
      assert.deepEqual(await told('hendra'), [false, false])
      return files.find((file) => file.includes('"BPNT"')) ?? ''
    }

    assert.deepEqual(await told('hendra'), [false, false])
    await seal(sinta)
    assert.equal((await readPaymentList(ask, 'BPNT')).length, 2)
    assert.deepEqual(
      [await told('hendra'), await told('agus')],
      [
        [true, true],
        [false, false],
      ],
    )
    assert.match(await download(), /Kak Sinta/)
    await seal(ratih)
    assert.deepEqual(await told('hendra'), [true, true], 'she is on neither list')
    const acuan = /^"([^"]+)".*Bu Ratih/m.exec(await download())?.[1]

    const rows = [sinta.nik, acuan].map((who) => `${who};BPNT;2026-11;dibayar;2026-11-02;200000`)
    const table = ['nik;program;periode;keadaan;tanggal;jumlah', ...rows].join('\n')
    const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
    const answer = await post('hendra', 'pembayaran/recordPembayaran', { berkas_pembayaran })
    assert.deepEqual([answer.pembayaran_dicatat, answer.tanpa_orang], [2, undefined])
    const { rowCount } = await testDb.owner.query('select 1 from pembayaran where segel = 2')
    assert.equal(rowCount, 2)
  })
