import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { berkas, createDesk } from '../../../test/support/files/berkas.ts'
import { tellHubungan } from '../../core/penduduk/keluarga/keluarga.ts'
import { hashWord } from '../../core/table/table-words.ts'
import { runAct } from '../../platform/audit/act.ts'
import { decideBeda } from '../../records/individu/beda/decide-beda.ts'

const BANYUMAS = '3302'

interface Case {
  door?: 'usulan'
  isi?: 'penerima'
  /** Its folder, if not berkas-3. */
  set?: string
  /** What the sender changes unasked. */
  said?: Record<string, string>
  kode_desa?: string
  /** A verifier applies its change. */
  isWork?: true
  /** The questions that must hold the file, with their answers. */
  asked?: Record<string, string>
}

/** The files of data/berkas-3 and some of berkas-4. Each has villages of its own, so they share one register. */
const CASES: Record<string, Case> = {
  '00-kendali.csv': {},
  '01-kk-baru.csv': { isWork: true },
  '02-ejaan-nama.csv': {},
  '03-nik-disamarkan.csv': {},
  '13-anak-sendirian.csv': {},
  '04-kolom-orang-lain.xlsx': {},
  '05-disabilitas-judul-lain.csv': {},
  '06-tidak-memenuhi-syarat.csv': { door: 'usulan' },
  '12-judul-nama-lain.csv': {},
  '16-bantuan-judul-lain.csv': {},
  '07-bagian-meninggal.xlsx': { door: 'usulan' },
  '08-bagian-per-desa.xlsx': {},
  '09-dua-lajur.xlsx': { kode_desa: '3302162002' },
  '10-program-di-judul.xlsx': { isi: 'penerima' },
  '11-urutan-tanggal-campur.csv': {},
  '14-kk-pengisi.csv': {},
  '15-nama-dan-nik-satu-sel.xlsx': {},
  '24-kk-di-baris-sendiri.xlsx': { kode_desa: '3302172006' },
  '00-kendali.xlsx': { set: 'berkas-4', isi: 'penerima' },
  '01-ditolak-pengawas.xlsx': {
    set: 'berkas-4',
    door: 'usulan',
    said: { [`saring.12.${hashWord('Not Approved')}`]: 'tidak' },
  },
  '05-nomor-di-kolom-program.xlsx': { set: 'berkas-4', isi: 'penerima' },
  '07-daftar-kepala-keluarga.xlsx': { set: 'berkas-4' },
  '10-kk-di-atas-keluarga.xlsx': { set: 'berkas-4' },
}

const desk = await createDesk()
after(() => desk.close())

for (const [
  name,
  { door = 'register', asked = {}, isWork, set = 'berkas-3', isi = '', said = {}, ...village },
] of Object.entries(CASES))
  test(`${name} gives the stored values of its clean twin`, async () => {
    const pathOf = (file: string): string => berkas(`../${set}/${file}`)
    const twin = `${name.slice(0, 2)}.csv`
    if (existsSync(pathOf(`awal/${twin}`)))
      await desk.send('register', pathOf(`awal/${twin}`), { wilayah: BANYUMAS, tanggal: '2026-10-01' })
    const sending = {
      wilayah: BANYUMAS,
      tanggal: '2026-11-21',
      isi,
      jawaban: { ...asked, ...said, ...village },
    }
    const sent = await desk.sendPage(door, pathOf(name), sending)
    assert.equal(sent.tahap, 'selesai', sent.text)
    assert.deepEqual(sent.asked.toSorted(), Object.keys(asked).toSorted())
    assert.ok(Object.keys(said).every((parameter) => parameter in sent.fields))
    const { rows: work } = await desk.testDb.owner.query(
      'select distinct beda_id from impor_beda where impor_id = $1 and tenggat is not null',
      [sent.impor_id],
    )
    const decision = {
      peristiwa_id: sent.impor_id,
      putusan_beda: 'diterapkan',
      bukti: 'Sesuai KK baru',
    } as const
    if (isWork)
      await runAct(desk.deps, await desk.officer('verifikator', BANYUMAS), (act) =>
        decideBeda.run(act, { ...decision, beda_dipilih: work.map(({ beda_id }) => beda_id) }, null),
      )
    const right: Record<string, string>[] = parse(readFileSync(pathOf(`bersih/${twin}`)), { columns: true })
    const columns = Object.keys(right[0] ?? {})
    const lines = (rows: readonly Record<string, unknown>[]): string[] =>
      rows.map((row) => columns.map((column) => row[column]).join()).toSorted()
    const stored = (await desk.stored(BANYUMAS))
      .filter((one) => right.some(({ kode_desa }) => kode_desa === one.kode_desa))
      .map((one) => ({
        ...one,
        hubungan_keluarga: tellHubungan(one.hubungan).toLowerCase(),
        pkh: one.bantuan.includes('PKH') ? 'ya' : '',
      }))
    assert.deepEqual(lines(stored), lines(right))
  })
