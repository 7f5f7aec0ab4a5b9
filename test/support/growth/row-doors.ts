import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { createAnggaran } from '../../../src/benefits/anggaran/create-anggaran.ts'
import { MOST_ON_PAGE } from '../../../src/channels/office/bnba/match/match-pages.tsx'
import { LIMITS } from '../../../src/platform/lib/limits.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { termsOf } from '../aid/anggaran.ts'
import { confirmNotes } from '../aid/catatan-bantuan.ts'
import { messageOf } from '../aid/mitra.ts'
import { sendOffice } from '../cases.ts'
import { playSurvei } from '../measures/survei.ts'
import { clientOf, type Signed, tokenOf } from '../office-client.ts'
import { runWithout } from '../regency.ts'
import type { Row } from './crowd.ts'
import type { Office } from './office.ts'

/** One sending of rows about a village of its own. */
export interface Sending extends Office {
  rows: readonly Row[]
  kode_desa: string
  /** The same rows were sent before. */
  isAgain: boolean
}

export interface Door {
  /** Sends the rows, does what follows from them, and opens the result. Returns the status of the upload. */
  send(sending: Sending): Promise<number>
  /** Its people are not in the register before. */
  isImport?: true
  /** It refuses the sweep's rows. */
  refuses?: true
  /** It matches each row with the rows of an earlier file. */
  readsEarlier?: true
  /** Another door shares most of its code. */
  isFullOnly?: true
}

const BOGOR = { kode_kabkota: '3201' }
const TODAY = '2026-11-10'
const LETTER = { nomor_dokumen: '470/12/2026', tanggal_dokumen: TODAY }

/** The second file has the same rows in other bytes, so that it is read anew. */
function csvOf({ rows, isAgain }: Sending, head: string, line: (row: Row, n: number) => string): Buffer {
  return Buffer.from([head, ...rows.map(line), ''].join(isAgain ? '\r\n' : '\n'))
}

function upload(sending: Sending, head: string, line: (row: Row, n: number) => string): Promise<string> {
  return sending.regency.setara.berkas.put(csvOf(sending, head, line), 'expires')
}

/** Each officer sends the act, unless it was refused. Then the jobs run. */
async function call({ app, work }: Office, officers: readonly Signed[], path: string, sent: object) {
  const input = { peristiwa_id: randomUUID(), ...sent }
  let status = 200
  for (const who of officers) {
    const answer = await clientOf(app)(who, 'POST', `/api/v1/${path}`, input)
    status = answer.statusCode
    if (status !== 200) break
  }
  await work()
  return status
}

/** Sends a form with a file, whose page shows what would be done. */
async function preview({ app }: Office, who: Signed, path: string, sent: object) {
  const payload = new FormData()
  for (const [name, value] of Object.entries<unknown>({ peristiwa_id: randomUUID(), ...sent }))
    payload.set(
      name,
      Buffer.isBuffer(value) ? new File([new Uint8Array(value)], 'berkas.csv') : String(value),
    )
  const headers = { cookie: `petugas=${tokenOf(who)}`, accept: 'text/html', origin: 'http://localhost:80' }
  const { statusCode } = await app.inject({ method: 'POST', url: `/petugas/${path}`, headers, payload })
  assert.ok(statusCode < 500, path)
  return statusCode
}

interface Table extends Omit<Door, 'send'> {
  oleh: readonly [Signed, ...Signed[]]
  field: string
  head: string
  line: (row: Row, n: number, sending: Sending) => string
  more?: (sending: Sending) => object | Promise<object>
  after?: (sending: Sending, peristiwa_id: string) => Promise<unknown>
}

/** An act with a table: its page shows the file the second time, and the API stores it. */
function tableDoor(path: string, { oleh, field, head, line, more, after, ...traits }: Table): Door {
  return {
    ...traits,
    async send(sending) {
      const peristiwa_id = randomUUID()
      const others = await more?.(sending)
      const bytes = csvOf(sending, head, (row, n) => line(row, n, sending))
      if (sending.isAgain) await preview(sending, oleh[0], path, { ...others, [field]: bytes })
      const file = await sending.regency.setara.berkas.put(bytes, 'expires')
      const bacaan = {
        keliru: 'lewati',
        ...(field === 'berkas_pembayaran' && { 'semua.ralat': 'tidak', 'kolom.6': 'jumlah' }),
      }
      const sent = { ...others, peristiwa_id, [field]: file, bacaan }
      const status = await call(sending, oleh, path, sent)
      if (status === 200) await after?.(sending, peristiwa_id)
      return status
    },
  }
}

async function showPerson({ rows, show }: Sending): Promise<void> {
  for (const nik of new Set([rows[0]?.nik, rows.at(-1)?.nik]))
    if (nik) await show('budi', `/petugas/individu/${uuidFrom(nik)}`)
}

async function confirmAll(sending: Sending): Promise<void> {
  await sending.show('hendra', '/petugas/catatan_bantuan')
  await confirmNotes(sending.regency)
  await sending.work()
  await showPerson(sending)
}

const REPORT = 'nik,nama,program,periode,keadaan,tanggal,jumlah'

/** Each fourth row says that the money came back. */
function reportLine({ nik, nama }: Row, n: number): string {
  return `${nik},${nama},BPNT,2026-10,${n % 4 === 3 ? 'dikembalikan' : 'dibayar'},2026-10-21,200000`
}

function importDoor(who: 'yanto' | 'agus', tujuan: string): Door {
  return {
    ...(tujuan === 'desil' ? { isFullOnly: true } : { isImport: true, readsEarlier: true }),
    async send(sending) {
      const { imporApp, kode_desa, regency, show, work } = sending
      const last = tujuan === 'desil' ? 'desil' : 'hubungan_keluarga'
      const payload = csvOf(sending, `nik,no_kk,nama_lengkap,tanggal_lahir,kode_desa,${last}`, (row) =>
        [row.nik, row.no_kk, row.nama, row.lahir, kode_desa, tujuan === 'desil' ? 2 : 'anak'].join(),
      )
      const purpose = tujuan === 'usulan' ? {} : { tujuan, asal: 'SIKS-NG', tanggal: TODAY }
      const answer = await imporApp.inject({
        method: 'POST',
        url: `/impor/usulan?${new URLSearchParams(purpose)}`,
        headers: { authorization: `Bearer ${tokenOf(who)}`, 'content-type': 'text/csv' },
        payload,
      })
      if (answer.statusCode !== 202) return answer.statusCode
      const { impor_id } = answer.json()
      const stage = async () =>
        (await regency.testDb.owner.query('select tahap from impor where impor_id = $1', [impor_id])).rows[0]
          .tahap
      await work()
      if ((await stage()) === 'ditinjau') {
        await show(who, `/petugas/impor/${impor_id}`, imporApp)
        await call(sending, [who], `impor/${tujuan === 'usulan' ? 'confirm' : 'approve'}Impor`, { impor_id })
      }
      await show(who, `/petugas/impor/${impor_id}`, imporApp)
      return (await stage()) === 'selesai' ? 200 : 422
    },
  }
}

/** A survey that has taken so many steps. */
function surveyDoor(path: string, steps: number, input: (sending: Sending) => object): Door {
  return {
    async send(sending) {
      const periode = `${path} ${sending.kode_desa}`
      if (!sending.isAgain) await playSurvei({ regency: sending.regency, periode }, steps)
      return call(sending, ['ayu'], path, { survei_id: uuidFrom('survei', periode), ...input(sending) })
    },
  }
}

/** Equal rows have one number. */
function numberRows(rows: readonly Row[]): (row: Row) => number {
  const numbers = new Map([...new Set(rows)].map((row, n) => [row, n + 1]))
  return (row) => numbers.get(row) ?? 0
}

function base64Of(sending: Sending, head: string, line: (row: Row, nomor: number) => string): string {
  const numberOf = numberRows(sending.rows)
  return csvOf(sending, head, (row) => line(row, numberOf(row))).toString('base64')
}

const BPJS_ANSWER = {
  head: 'acuan,nik,status,nama',
  line: ({ nik, nama }: Row) => `${uuidFrom(nik)}-2,${nik},AKTIF,${nama}`,
}

const TABLES: Readonly<Record<string, Table>> = {
  'pembayaran/recordPembayaran': {
    oleh: ['hendra'],
    field: 'berkas_pembayaran',
    head: REPORT,
    line: reportLine,
    after: showPerson,
    readsEarlier: true,
  },
  'jawaban/checkJawaban': {
    oleh: ['budi'],
    field: 'berkas_jawaban',
    head: 'NIK,No KK,Nama,Tanggal Lahir',
    line: ({ nik, no_kk, nama, lahir }) => [nik, no_kk, nama, lahir].join(),
    more: ({ kode_desa }) => ({
      wilayah: kode_desa,
      cakupan: 'lengkap',
      program_jawaban: 'PKH',
      tanggal_jawaban: TODAY,
    }),
    async after(sending, jawaban_id) {
      await sending.show('budi', `/petugas/jawaban/${jawaban_id}`)
      await call(sending, ['budi', 'hendra'], 'jawaban/recordJawaban', { jawaban_id, ...LETTER })
    },
  },
  'peserta/recordPeserta': {
    oleh: ['budi'],
    field: 'peserta_bpjs',
    head: 'NIK,Nama Peserta',
    line: ({ nik, nama }) => `${nik},${nama}`,
    more: () => ({ ...BOGOR, tanggal: TODAY }),
    after: confirmAll,
  },
  'peserta/recordDaftarBpjs': {
    refuses: true,
    oleh: ['budi', 'hendra'],
    field: 'berkas_jawaban_bpjs',
    ...BPJS_ANSWER,
    more: () => ({ ...BOGOR, ...LETTER }),
  },
  'peserta/recordBerkasBpjs': {
    refuses: true,
    isFullOnly: true,
    oleh: ['budi'],
    field: 'jawaban_bpjs',
    ...BPJS_ANSWER,
    async more({ regency }) {
      await runWithout(regency, [])
      return BOGOR
    },
  },
  'pemadanan/recordBerkasPadan': {
    oleh: ['budi', 'hendra'],
    field: 'berkas_padan',
    head: 'NIK,Nama,Hasil',
    line: ({ nik, nama }) => `${nik},${nama},Sesuai`,
    async more(sending) {
      await call(sending, ['budi'], 'pemadanan/takeDaftarPadan', { isi_padan: 'semua' })
      return LETTER
    },
  },
  'desil/recordDesil': {
    oleh: ['agus'],
    field: 'tabel',
    head: 'no_kk,nama,desil',
    line: ({ no_kk, nama }) => `${no_kk},${nama},2`,
    more: ({ kode_desa, isAgain }) => ({
      ...BOGOR,
      sumber_desil: 'DTSEN',
      versi: `${kode_desa.slice(4)}${isAgain ? 'b' : 'a'}`,
      tanggal: TODAY,
    }),
    after: confirmAll,
  },
  'pendataan/uploadPeople': {
    oleh: ['budi'],
    field: 'tabel_pengungsi',
    head: 'nik,nama',
    line: ({ nik, nama }) => `${nik},${nama}`,
    async more(sending) {
      const { regency, kode_desa, isAgain } = sending
      const kejadian_id = uuidFrom('banjir', kode_desa)
      const flood = {
        jenis_kejadian: 'bencana',
        nama: 'Banjir',
        nomor_kejadian: kode_desa,
        dasar: 'SK 9/2026',
      }
      await runWithout(regency)
      if (!isAgain)
        await call(sending, ['hendra'], `perkara/${kejadian_id}/openKejadian`, {
          ...BOGOR,
          ...flood,
          berlaku_sampai: '2026-12-31',
        })
      return { kejadian_id, kode_desa }
    },
  },
  'anggaran/uploadPenerima': {
    oleh: ['budi'],
    field: 'tabel',
    head: 'nik,nama',
    line: ({ nik, nama }) => `${nik},${nama}`,
    async more({ regency, kode_desa, isAgain }) {
      const anggaran_id = uuidFrom('anggaran', kode_desa)
      if (!isAgain)
        await sendOffice(regency, 'budi', createAnggaran, { ...termsOf(2026), peristiwa_id: anggaran_id })
      return { anggaran_id }
    },
  },
  'petugas/invitePetugasBulk': {
    refuses: true,
    oleh: ['agus'],
    field: 'berkas_petugas',
    head: 'nama,desa',
    line: ({ nama }, _, { kode_desa }) => `${nama},${kode_desa}`,
    more: () => ({ mulai: TODAY, dasar: 'SK 9/2026' }),
  },
  'jumlah_penduduk/recordPenduduk': {
    refuses: true,
    oleh: ['agus'],
    field: 'tabel_penduduk',
    head: 'kode_wilayah,jumlah',
    line: (_, __, { kode_desa }) => `${kode_desa},3800`,
    more: () => ({ ...BOGOR, tahun: 2025, jumlah_penduduk: 5_000_000, sumber_penduduk: 'Dinas Dukcapil' }),
  },
  'rencana/uploadMedan': {
    oleh: ['hendra'],
    field: 'tabel_medan',
    head: 'kode_wilayah,medan',
    line: (_, __, { kode_desa }) => `${kode_desa},bukit`,
  },
}

/** By the address of the act, or by a name. */
export const DOORS: Readonly<Record<string, Door>> = {
  ...Object.fromEntries(Object.entries(TABLES).map(([path, table]) => [path, tableDoor(path, table)])),
  'impor usulan': { ...importDoor('yanto', 'usulan'), isFullOnly: true },
  'impor register': importDoor('agus', 'register'),
  'impor desil': importDoor('agus', 'desil'),
  'mitra/pembayaran': {
    readsEarlier: true,
    isFullOnly: true,
    async send(sending) {
      const { statusCode } = await sending.mitraApp.inject({
        method: 'POST',
        url: '/mitra/pembayaran?keliru=lewati',
        headers: { authorization: `Bearer ${sending.bankKey}`, 'content-type': 'text/csv' },
        payload: csvOf(sending, REPORT, reportLine),
      })
      await sending.work()
      return statusCode
    },
  },
  'registry/sync/search': {
    refuses: true,
    isFullOnly: true,
    async send({ mitraApp, bankKey, rows }) {
      const search_request = rows.map(({ nik }, n) => ({
        reference_id: String(n),
        timestamp: `${TODAY}T00:00:00Z`,
        search_criteria: { query_type: 'idtype-value', query: { type: 'NIK', value: nik } },
      }))
      const { statusCode } = await mitraApp.inject({
        method: 'POST',
        url: '/registry/sync/search',
        headers: { authorization: `Bearer ${bankKey}` },
        payload: messageOf('search', { search_request }, { total_count: rows.length }),
      })
      return statusCode
    },
  },
  'bnba/cocokkan': {
    // a longer list is checked only for a signed file
    send: ({ rows, ...sending }) =>
      preview(sending, 'budi', 'bnba/cocokkan', {
        asal_daftar: 'sekolah',
        berkas: csvOf(
          {
            ...sending,
            rows:
              rows.length > LIMITS.matchRows
                ? rows
                : rows.filter((_, n) => n % 2 === 0).slice(0, MOST_ON_PAGE),
          },
          'nik,no_kk,nama,tanggal_lahir,kode_desa',
          (row) => [row.nik, row.no_kk, row.nama, row.lahir, sending.kode_desa].join(),
        ),
      }),
  },
  'penyerahan/uploadTemplat': {
    send: async (sending) =>
      call(sending, ['hendra'], 'penyerahan/uploadTemplat', {
        ...BOGOR,
        kegiatan: 'usulan',
        berkas_templat: await upload(sending, 'NIK,NAMA', ({ nik, nama }) => `${nik},${nama}`),
      }),
  },
  'survei/recordKerangka': {
    refuses: true,
    ...surveyDoor('survei/recordKerangka', 0, (sending) => ({
      berkas_kerangka: base64Of(sending, 'strata,psu,kode_desa,jumlah_keluarga', (_, nomor) =>
        ['desa', `RT ${nomor}`, sending.kode_desa, 40].join(),
      ),
    })),
  },
  'survei/uploadCacah': surveyDoor('survei/uploadCacah', 2, (sending) => ({
    berkas_cacah: base64Of(
      sending,
      'blok,nomor,nama_kepala,alamat',
      ({ nama }, nomor) => `1,${nomor},${nama},RT 1`,
    ),
  })),
  'survei/addCacah': {
    isFullOnly: true,
    ...surveyDoor('survei/addCacah', 2, ({ rows }) => {
      const numberOf = numberRows(rows)
      return {
        blok: 1,
        cacah: rows.map((row) => ({ nama_kepala: row.nama, nomor: numberOf(row), alamat: 'RT 1' })),
      }
    }),
  },
  'survei/uploadWawancara': {
    refuses: true,
    ...surveyDoor('survei/uploadWawancara', 4, (sending) => ({
      berkas_wawancara: base64Of(
        sending,
        'blok,nomor,hasil,miskin,setuju,no_kk,nama,nik,tanggal_lahir',
        (row) => ['1,1,selesai,ya,ya', row.no_kk, row.nama, row.nik, row.lahir].join(),
      ),
    })),
  },
}
