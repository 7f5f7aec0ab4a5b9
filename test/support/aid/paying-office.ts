import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { type TestContext } from 'node:test'
import { parse } from 'csv-parse/sync'
import { confirmChanges } from './catatan-bantuan.ts'
import { createFamily, type Family } from './jawaban.ts'
import { NOVEMBER } from './kelayakan.ts'
import { playMonth, send, writeLists } from './ministry.ts'
import { createMitra, createMitraApp } from './mitra.ts'
import { sendOffice } from '../cases.ts'
import { createTestDatabase } from '../database.ts'
import { createOfficeClient } from '../office-client.ts'
import { act, actor, appointElsewhere, createRegency, DESA, listCitizen, runWithout } from '../regency.ts'
import { answerPindah } from '../../../src/records/individu/pindah/move-regency.ts'
import { runPindah } from '../../../src/benefits/pbi/move-insured.ts'
import { runRecount } from '../../../src/benefits/pembayaran/reconcile/recount.ts'
import { findBalances } from '../../../src/benefits/pembayaran/susulan/balance.ts'
import { correctMonth } from '../../../src/benefits/penetapan/month/correct-month.ts'
import { recordKuota } from '../../../src/benefits/penetapan/record-kuota.ts'

type Row = Record<string, string>

export const bukti = 'Suratnya dilihat.'
export const ELDER = { tanggal_lahir: '1945-05-01' }

export function listAmounts(rows: readonly Row[]): string[] {
  return rows.map((row) => `${row['nama_lengkap']} ${row['jumlah_tahap'] || row['jumlah']}`).toSorted()
}

/** A regency that lists and pays one programme, beside another to which people move. */
export async function createOffice(t: TestContext, program: 'PKH' | 'BPNT', isAlone = false) {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const regency = await createRegency(testDb)
  const ask = createOfficeClient(regency)
  const key = await createMitra(regency, {
    program_mitra: [program],
    wilayah_mitra: '3301',
    hari_terakhir: '2027-10-31',
  })
  if (isAlone) await runWithout(regency)
  for (const kode_kabkota of isAlone ? [] : program === 'PKH' ? ['3201', '3301'] : ['3301'])
    await send(regency, 'ratna', recordKuota, {
      program,
      kode_kabkota,
      periode: '2026-12',
      jumlah: 20,
      dasar: 'SK 9/2026',
    })
  let [periode, minute] = ['2026-12', 10]
  const tick = () => testDb.setJam(`${periode.slice(0, 7)}-28T09:${(minute += 1)}:00+07:00`)
  const post = async (who: Parameters<typeof ask>[0], path: string, fields: object): Promise<string> => {
    await tick()
    const peristiwa_id = randomUUID()
    const answer = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id, ...fields })
    assert.equal(answer.statusCode, 200, answer.body)
    return peristiwa_id
  }
  const take = async (isi_daftar = 'semua'): Promise<Row[]> => {
    const id = await post('hendra', 'penerima/takePenerima', { program, periode, isi_daftar, bentuk: 'csv' })
    const { body } = await ask('hendra', 'GET', `/petugas/penerima/${id}/daftar.csv`)
    return parse<Row>(body, { bom: true, columns: true }).filter((row) => row['perubahan'] !== 'berakhir')
  }
  const record = (name: string, individu_id: string, fields: object): Promise<string> =>
    post('budi', `individu/${name}`, { individu_id, bukti, mulai: `${periode}-20`, ...fields })
  let tarno: Awaited<ReturnType<typeof appointElsewhere>> | undefined
  return {
    post,
    /** Two officers withdraw the first hand-over. */
    async withdraw(): Promise<void> {
      const { rows } = await testDb.owner.query('select berkas_id from perintah_serah order by waktu')
      const unsent = { penerima_id: rows[0].berkas_id, sebab_perintah: 'Berkasnya tidak sampai ke bank.' }
      const peristiwa_id = await post('hendra', 'penerima/withdrawPerintah', unsent)
      await post('budi', 'penerima/withdrawPerintah', { ...unsent, peristiwa_id })
    },
    async move(individu_id: string, sekeluarga: boolean): Promise<void> {
      tarno ??= await appointElsewhere(regency, 'tarno', '3301')
      await confirmChanges(regency)
      const pindah_id = await record('sendPindah', individu_id, { sekeluarga, kode_kabkota_tujuan: '3301' })
      const answer = { peristiwa_id: randomUUID(), pindah_id, setuju: true, kode_desa: '3301012001', bukti }
      await sendOffice(regency, tarno, answerPindah, answer)
      await runPindah(regency.setara, actor('sistem'))
    },
    /** As the other regency's bank. */
    async readElsewhere(month: string, isi_daftar = 'semua'): Promise<string[]> {
      const { body } = await createMitraApp(regency).inject({
        url: `/mitra/penerima/daftar.csv?program=${program}&periode=${month}&wilayah=3301&isi_daftar=${isi_daftar}`,
        headers: { authorization: `Bearer ${key}` },
      })
      assert.match(body, /acuan/)
      return listAmounts(parse<Row>(body, { bom: true, columns: true }))
    },
    regency,
    ask,
    take,
    record,
    marry: (bride: Family, groom: Family) =>
      record('recordPerkawinan', bride.individu_id, {
        nomor_pasangan: groom.nik,
        tinggal: 'keluarga_pasangan',
      }),
    undo: ({ individu_id }: Family, peristiwa_penting_id: string) =>
      post('budi', 'individu/undoPeristiwa', { individu_id, peristiwa_penting_id, bukti }),
    async add(nama: string, wanted: Parameters<typeof createFamily>[3] = {}): Promise<Family> {
      const family = await createFamily(regency, nama, DESA, isAlone ? { ...wanted, program } : wanted)
      if (isAlone) return family
      for (const one of [family, ...family.others]) await listCitizen(regency, one.individu_id, '2026-10')
      await testDb.owner.query(
        `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
        [family.keluarga_id],
      )
      return family
    },
    async decide(month: string, unconfirmed?: () => Promise<void>): Promise<void> {
      await confirmChanges(regency)
      await unconfirmed?.()
      await testDb.owner.query(
        'update individu set nik_bi = sha256(individu_id::text::bytea) where nik_bi is null and terdaftar_sejak is not null',
      )
      periode = month
      if (!isAlone) await playMonth(regency, { ...NOVEMBER, periode, benih: `padi ${periode}`, kuota: 20 })
      if (!isAlone) await writeLists(regency, '3301')
      await tick()
    },
    async correct(): Promise<void> {
      await confirmChanges(regency)
      const input = {
        peristiwa_id: randomUUID(),
        periode,
        kabkota_daftar: '3201',
        sebab_perbaikan: 'Datanya keliru.',
        dasar: 'SK 1/2027',
      }
      for (const who of ['ratna', 'lestari'] as const) await send(regency, who, correctMonth, input)
      await writeLists(regency)
      periode = `${periode}.1`
    },
    /** Hands a list over, and reports all of it as paid. */
    async pay(isi_daftar = 'semua'): Promise<string[]> {
      const rows = await take(isi_daftar)
      const lines = rows.map((row) =>
        [
          row['acuan'],
          program,
          row['periode'],
          'dibayar',
          `${periode.slice(0, 7)}-28`,
          row['jumlah_tahap'] || row['jumlah'],
        ].join(';'),
      )
      const table = ['nik;program;periode;keadaan;tanggal;jumlah', ...lines].join('\n')
      const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
      await post('agus', 'pembayaran/recordPembayaran', {
        berkas_pembayaran,
        bacaan: { 'kolom.5': 'jumlah', 'semua.ralat': 'tidak' },
      })
      return listAmounts(rows)
    },
    /** Owed, outstanding and excess after the night's job. */
    async account({ keluarga_id }: Pick<Family, 'keluarga_id'>, month: string): Promise<unknown[]> {
      await runRecount(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
      const asked = { kode_kabkota: '3201', program, ids: [keluarga_id], months: [month] }
      const balances = await act(regency, 'hendra', (own) => findBalances(own, asked))
      return balances
        .filter(({ months }) => months.includes(month))
        .flatMap((one) => [one.owed, one.outstanding, one.excess])
    },
  }
}
