import assert from 'node:assert/strict'
import { imporRoutes } from '../../../src/intake/impor/pages/impor-routes.tsx'
import { fillForm } from '../acts/forms.ts'
import { createImporClient } from './impor.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../office-client.ts'
import { DESA, type OfficerName, type Regency, WINDOW_OPEN } from '../regency.ts'

const COLUMNS = [
  'no_kk',
  'nik',
  'nama_lengkap',
  'tanggal_lahir',
  'jenis_kelamin',
  'nama_ibu_kandung',
  'hubungan_keluarga',
  'kode_desa',
  'pkh',
  'pbi',
  'lantai',
  'dinding',
  'desil',
  'status_dasar',
] as const

/** A file has these only if a row does. */
const OPTIONAL = ['alamat', 'rt', 'rw', 'tempat_lahir', 'pekerjaan', 'disabilitas', 'hamil', 'bpnt'] as const

export type RegisterRow = Partial<Record<(typeof COLUMNS | typeof OPTIONAL)[number], string>>

const USUAL: RegisterRow = {
  tanggal_lahir: '1980-07-02',
  jenis_kelamin: 'P',
  nama_ibu_kandung: 'Karsih',
  hubungan_keluarga: 'kepala keluarga',
  kode_desa: DESA,
}

/** Registers that a program sends, and that are stored and taken back through the officers' pages, a minute apart. */
export async function createRegisterDesk(regency: Regency) {
  const client = await createImporClient(regency)
  const app = createOfficeApp(doorsOf(regency), imporRoutes(client.deps))
  const wait = async () => {
    const { rows } = await regency.testDb.owner.query<{ now: Date }>(
      `select jam() + interval '1 minute' as now`,
    )
    await regency.testDb.setJam(rows[0]?.now.toISOString() ?? WINDOW_OPEN)
  }
  const get = (nama: OfficerName, url: string) =>
    app.inject({ url, headers: { cookie: `petugas=${tokenOf(nama)}`, accept: 'text/html' } })

  /** Returns the id of the checked file. */
  async function send(
    rows: readonly RegisterRow[],
    fields: Record<string, string> = {},
    nama: OfficerName = 'agus',
  ) {
    await wait()
    const head = [...COLUMNS, ...OPTIONAL.filter((name) => rows.some((row) => name in row))]
    const lines = [head, ...rows.map((row) => head.map((name) => row[name] ?? USUAL[name] ?? ''))]
    const purpose = { tujuan: 'register', asal: 'SIKS-NG', tanggal: '2026-10-01', ...fields }
    const query = purpose.tujuan === 'usulan' ? { tanggal: purpose.tanggal } : purpose
    const sent = await client.app.inject({
      method: 'POST',
      url: `/impor/usulan?${new URLSearchParams(query)}`,
      headers: { ...client.as(nama), 'content-type': 'text/csv' },
      payload: lines.map((line) => `${line.join()}\n`).join(''),
    })
    assert.equal(sent.statusCode, 202, sent.body)
    await client.drain()
    return sent.json<{ impor_id: string }>().impor_id
  }

  /** With `terdaftar_sejak`, two officers of the ministry store it. */
  async function store(rows: readonly RegisterRow[], fields: Record<string, string> = {}): Promise<string> {
    const [sender, approver] = fields['terdaftar_sejak']
      ? (['ratna', 'joko'] as const)
      : (['agus', 'agus'] as const)
    const impor_id = await send(rows, fields, sender)
    await fillForm(app, approver, `/petugas/impor/approveImpor?impor_id=${impor_id}`, [
      ['impor_id', impor_id],
    ])
    await client.drain()
    await wait()
    return impor_id
  }

  /** Returns what the officer read before confirming. The job is still to run. */
  async function askBack(impor_id: string, nama: OfficerName = 'agus'): Promise<string> {
    await wait()
    const url = `/petugas/impor/takeBackRegister?impor_id=${impor_id}`
    const preview = await fillForm(app, nama, url, [
      ['impor_id', impor_id],
      ['sebab_ditarik', 'Berkas kabupaten tetangga.'],
    ])
    const hidden = preview.body.matchAll(/<input type="hidden" name="([^"]+)" value="([^"]*)"/g)
    const payload = Object.fromEntries([...hidden].map(([, name = '', value = '']) => [name, value]))
    const headers = { cookie: `petugas=${tokenOf(nama)}`, accept: 'text/html', origin: 'http://localhost:80' }
    for (const click of ['first', 'second'])
      assert.equal((await app.inject({ method: 'POST', url, headers, payload })).statusCode, 303, click)
    return preview.body
  }

  return {
    app,
    send,
    store,
    askBack,
    wait,
    drain: client.drain,
    open: async (nama: OfficerName, url: string) => (await get(nama, url)).body,
    async takeBack(impor_id: string, ...officers: OfficerName[]): Promise<string> {
      let preview = ''
      for (const nama of officers.length > 0 ? officers : (['agus'] as const))
        preview = await askBack(impor_id, nama)
      await client.drain()
      return preview
    },
    close: () => Promise.all([app.close(), client.close()]),
  }
}
