import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test, type TestContext } from 'node:test'
import { openTicket } from '../../src/administration/akses/ticket/holder.ts'
import { printKabar } from '../../src/administration/surat/print-kabar.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { JADWAL_JOB } from '../../src/benefits/pembayaran/jadwal/tell-jadwal.ts'
import { recordKuota } from '../../src/benefits/penetapan/record-kuota.ts'
import { sayAid } from '../../src/channels/citizen/case/aid/aid-sms.ts'
import { sendKabar } from '../../src/channels/citizen/sms/gateway/send-sms.ts'
import { sayStatus } from '../../src/channels/citizen/sms/sms.ts'
import { saveTarget } from '../../src/core/kabar/sms-target.ts'
import { openAkses } from '../../src/records/individu/akses.ts'
import { decreeFor } from '../support/aid/anggaran.ts'
import { confirmChanges } from '../support/aid/catatan-bantuan.ts'
import { createFamily } from '../support/aid/jawaban.ts'
import { NOVEMBER } from '../support/aid/kelayakan.ts'
import { playMonth, send } from '../support/aid/ministry.ts'
import { readPaymentList } from '../support/aid/payment-list.ts'
import { openCase } from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { sendDecisions } from '../support/citizen/office-letters.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { textOf } from '../support/pages/visitor.ts'
import { runQueued } from '../support/queued-jobs.ts'
import { moveToCilacap } from '../support/records/move-away.ts'
import {
  act,
  actor,
  appointElsewhere,
  createRegency,
  DESA,
  DESA_LAIN,
  listCitizen,
  type OfficerName,
  runWithout,
} from '../support/regency.ts'
import { readLetterTexts } from '../support/files/pdf-text.ts'
import { IS_FULL } from '../support/pairwise.ts'

const JANUARY = { program: 'BPNT', periode: '2027-01' }

async function createOffice(t: TestContext, isAlone: boolean) {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const regency = await createRegency(testDb)
  const ask = createOfficeClient(regency)
  const cases = caseWeb(regency.setara)
  const site = createSampleApp({ cases })
  if (isAlone) await runWithout(regency)
  else
    await send(regency, 'ratna', recordKuota, {
      ...JANUARY,
      kode_kabkota: '3201',
      jumlah: 20,
      dasar: 'SK 9/2026',
    })
  const phones = new Map<string, string>()
  const post = async (who: OfficerName, path: string, input: object, status = 200) => {
    const answer = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
    assert.equal(answer.statusCode, status, answer.body)
  }
  return {
    testDb,
    regency,
    ask,
    post,
    async add(nama: string, desa = DESA, more: Parameters<typeof createFamily>[3] = {}) {
      const family = await createFamily(regency, nama, desa, { ...more, ...(isAlone && { program: 'BPNT' }) })
      for (const one of [family, ...family.others]) await listCitizen(regency, one.individu_id, '2026-10')
      await testDb.owner.query(
        `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
        [family.keluarga_id],
      )
      const nomor = `628123456700${phones.size}`
      phones.set(nomor, nama)
      await act(regency, 'budi', (a) =>
        saveTarget(a, [{ individu_id: family.individu_id, kode_kabkota: '3201', nomor }]),
      )
      return family
    },
    async decide(periode: string) {
      if (!isAlone) await playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}` })
      await testDb.setJam(`${periode}-28T18:00:00+07:00`)
      await readPaymentList(ask, 'BPNT', periode)
    },
    async pay({ nik }: { nik: string }, periode: string) {
      const table = `nik;program;periode;keadaan;tanggal;jumlah\n${nik};BPNT;${periode};dibayar;${periode}-28;200000`
      const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
      await post('agus', 'pembayaran/recordPembayaran', { berkas_pembayaran })
    },
    async read({ individu_id }: { individu_id: string }, officer = actor('budi')) {
      const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), individu_id }
      const [made] = await act(regency, officer, (a) =>
        openAkses.take(a, [{ ...ids, ke: 'diserahkan', dikenal: 'KTP-nya dilihat.' }]),
      )
      const ticket = { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
      const { body } = await openCase(site, ticket)
      const own = await cases.desk.read(
        (await openTicket(regency.setara, ticket.tiket, ticket.pin)) ?? assert.fail(),
      )
      return { page: textOf(body, ' ').replaceAll(/\s+/g, ' '), sms: sayAid('id', own, sayStatus('id', own)) }
    },
    /** The messages about a day that go out now. */
    async sendSms() {
      await runQueued(regency, JADWAL_JOB)
      const sent: string[] = []
      const sms = async () => ({
        send: async ({ nomor, text }: { nomor: string; text: string }) =>
          String(sent.push(`${phones.get(nomor)}: ${text}`)),
        close: async () => {},
      })
      await sendKabar({ ...regency.setara, purpose: 'nyata', open: { sms } }, actor('sistem'))
      return sent.filter((text) => /dibagikan|Jadwal/.test(text)).toSorted()
    },
  }
}

for (const isAlone of IS_FULL ? [false, true] : [true])
  test(`a round’s day and her book, ${isAlone ? 'without' : 'with'} the ministry`, async (t) => {
    const { testDb, regency, ask, post, add, decide, pay, read, sendSms } = await createOffice(t, isAlone)
    const ani = await add('Ani')
    const bela = await add('Bela', DESA_LAIN)
    const paid = await add('Parto', DESA, { others: ['Wati'] })
    const sealed = await add('Sinta')
    await add('Dini', DESA, { head: { tanggal_lahir: '2020-04-01' } })
    await decide('2027-01')
    await pay(paid, '2027-01')
    const wide = { ...JANUARY, wilayah: '3201', hari_salur: '2027-02-06', tempat_salur: 'Kantor Pos' }
    const near = {
      ...JANUARY,
      wilayah: DESA,
      hari_salur: '2027-02-03',
      tempat_salur: 'Balai Desa, pukul 09.00',
    }
    const announce = (who: OfficerName, input: object, status?: number) =>
      post(who, 'pembayaran/announceJadwal', input, status)

    await t.test('only who collects is told, and the village’s word stands', async () => {
      await announce('budi', wide)
      await runQueued(regency, JADWAL_JOB)
      await post('budi', 'individu/sealIndividu', { individu_id: sealed.individu_id, diminta_oleh: 'diri' })
      const first = 'Bantuan dibagikan 6 Februari 2027 di Kantor Pos. Yang mengambil membawa KTP. Gratis.'
      assert.deepEqual(await sendSms(), [`Ani: ${first}`, `Bela: ${first}`])
      await testDb.setJam('2027-02-01T09:00:00+07:00')
      await announce('rina', near)
      assert.match(
        (await sendSms()).join(),
        /^Ani: Jadwal berubah\. [^:]*3 Februari 2027 di Balai Desa[^:]*$/,
      )
      const { page, sms } = await read(ani)
      assert.match(page, /3 Februari 2027 Pembagian bantuan Januari 2027 Balai Desa, pukul 09\.00 Bawa KTP/)
      assert.match(sms, /Sembako: dibagikan 3 Februari 2027 di Balai Desa/)
      assert.doesNotMatch((await read(paid)).page, /Pembagian bantuan/)
      for (const who of ['rina', 'budi'] as const)
        assert.match(
          (await ask(who, 'GET', '/petugas/program/BPNT')).body,
          /Kantor Pos.*Balai Desa.*Tarik jadwal/s,
        )
    })

    await t.test('a past day, a link and another office’s region are refused', async () => {
      await announce('rina', wide, 403)
      for (const wrong of [
        { hari_salur: '2027-01-02' },
        { tempat_salur: 'Buka bansos.id' },
        { program: 'PBI' },
      ])
        await announce('rina', { ...near, ...wrong }, 422)
    })

    await t.test('a day that is past or taken back is not announced', async () => {
      await testDb.setJam('2027-02-04T09:00:00+07:00')
      assert.doesNotMatch((await read(ani)).page, /Pembagian bantuan/)
      await post('budi', 'pembayaran/withdrawJadwal', { ...JANUARY, wilayah: '3201' })
      assert.match((await sendSms()).join(), /^Bela: Jadwal [^:]*batal[^:]*$/)
      assert.doesNotMatch((await read(bela)).page, /Pembagian bantuan/)
    })

    await t.test(
      'a regency’s own programme has its day in the decree’s letter, and a letter corrects it',
      async () => {
        const terms = { tahun_anggaran: 2027, bulan_pertama: 2, jumlah_tahap: 1 }
        const { program } = await decreeFor(regency, 'budi', [ani], terms)
        await announce('budi', { ...near, program, periode: '2027-02', hari_salur: '2027-02-20' })
        const day = /Februari 2027 dibagikan 20 Februari 2027\. Tempatnya: Balai Desa/
        assert.match((await read(ani)).page, /20 Februari 2027 Pembagian bantuan Februari 2027 Balai Desa/)
        assert.match(readLetterTexts(await sendDecisions(regency)).join(), day)
        const round = { program, periode: '2027-02', wilayah: DESA }
        const printNew = async () => {
          await runQueued(regency, JADWAL_JOB)
          const pdf = await act(regency, 'rina', (a) => printKabar(a, loadWilayah(), randomUUID()))
          return readLetterTexts(pdf)
            .filter((text) => text.includes('tidak berlaku lagi'))
            .join()
        }
        for (const hari_salur of ['2027-02-21', '2027-02-22']) {
          await announce('budi', { ...round, hari_salur, tempat_salur: 'Pasar' })
          await runQueued(regency, JADWAL_JOB)
        }
        assert.match(await printNew(), /Ani.*dibagikan 22 Februari 2027\. Tempatnya: Pasar/s)
        await post('budi', 'pembayaran/withdrawJadwal', round)
        assert.match(await printNew(), /^(?!.*Tempatnya).*Ani/s)
        const { rows } = await testDb.owner.query(`select from kabar where kode = 'jadwal.ralat'`)
        assert.equal(rows.length, 2)
      },
    )

    const kept = /Januari 2027 Rp200\.000 Rp200\.000 Sebelum pindah\. 28 Januari 2027/
    await t.test('she keeps her former family’s January, and does not read its February', async () => {
      const wati = paid.others[0] ?? assert.fail()
      const move = { kode_desa: DESA_LAIN, sekeluarga: false, mulai: '2027-02-04', bukti: 'Suratnya.' }
      await post('budi', 'individu/moveIndividu', { ...move, individu_id: wati.individu_id })
      await confirmChanges(regency)
      await decide('2027-02')
      await pay(paid, '2027-02')
      const { page } = await read(wati)
      assert.match(page, kept)
      assert.equal(page.split('Semua pembayaran')[1]?.match(/Sebelum pindah/g)?.length, 1)
      await post('budi', 'individu/sealIndividu', { individu_id: paid.individu_id, diminta_oleh: 'diri' })
      assert.doesNotMatch((await read(wati)).page, /Sebelum pindah/)
    })

    if (!isAlone)
      await t.test('she keeps the months of her former regency', async () => {
        await pay(bela, '2027-01')
        const individu_id = await moveToCilacap(regency, bela.individu_id)
        assert.match(
          (await read({ individu_id }, await appointElsewhere(regency, 'tarmi', '3301'))).page,
          kept,
        )
      })
  })
