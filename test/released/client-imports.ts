import { randomUUID } from 'node:crypto'
import { OFFICERS } from '../../src/demo/simulasi/month/officers.ts'
import { searchNik } from './client-partner.ts'
import {
  addColumn,
  createPerson,
  formatPeople,
  formatRemarked,
  getPerson,
  IMPORTED,
  writePeople,
} from './people.ts'
import { call, callCommand, DESA, lookUp, type Site } from './site.ts'
import { type Move, takeMove } from './take-move.ts'

/** A short NIK, no name, and no such village. */
const WRONG_ROWS = `32010112,,Wagirah,1955-01-02,P,,,,${DESA}\n,,,1955-01-03,P,,,,${DESA}\n,,Tukinem,1955-01-04,P,,,,3201999999\n`

/** Reads the results of the imports that the release stored, then sends a sound, a faulty and a useless file. */
export async function importProposals(site: Site): Promise<void> {
  for (const id of await lookUp(
    site,
    `select impor_id from impor where nama_berkas like 'usulan-%' and jumlah > 0`,
  ))
    await readResult(site, 'earlier import', 'operator', id)
  const files = {
    sound: formatPeople(IMPORTED, 2),
    faulty: formatPeople(IMPORTED + 2, 2) + WRONG_ROWS,
    useless: 'warna,rasa\nmerah,manis\n',
  }
  const begun = new Map<string, unknown>()
  for (const [name, file] of Object.entries(files)) {
    const { json } = await call(
      site,
      `${name} file`,
      'operator',
      `/impor/usulan?nama_berkas=${name}.csv&kamus=siak`,
      file,
    )
    if (json['impor_id']) begun.set(name, json['impor_id'])
  }
  await site.settle()
  for (const [name, id] of begun) await readResult(site, `${name} file`, 'operator', String(id))
  await call(site, 'same file', 'operator', '/impor/usulan?nama_berkas=sound.csv&kamus=siak', files.sound)
  await call(site, 'unknown import', 'operator', `/impor/${randomUUID()}`)
}

/** Returns the import's id. */
export async function importRegister(
  site: Site,
  file = formatPeople(IMPORTED + 4, 2),
  label = 'register',
): Promise<string> {
  const path = `/impor/usulan?nama_berkas=dtks.csv&tujuan=register&asal=DTKS&tanggal=${site.hari}`
  const { json } = await call(site, label, 'admin', path, file)
  const impor_id = String(json['impor_id'])
  await site.settle()
  await call(site, `checked ${label}`, 'admin', `/impor/${impor_id}`)
  await call(site, label, 'admin', '/api/v1/impor/approveImpor', {
    peristiwa_id: randomUUID(),
    impor_id,
  })
  await site.settle()
  await readResult(site, label, 'admin', impor_id)
  return impor_id
}

/** The first of the people in files with remarks, and how many of them are proposed. */
export const [REMARKED, REMARKED_PROPOSALS] = [IMPORTED + 12, 4]
const TO_LETTER: readonly Move[] = [
  'operator listUsulan',
  'operator decideMusyawarah daftar_akhir',
  'lapangan recordVerifikasiLapangan',
  'verifikator verifyUsulan layak',
]

/** Sends proposals with a village's usual remarks, by command and by API, and makes them ready for the letter. */
export async function proposeRemarked(site: Site): Promise<void> {
  const path = writePeople(site, REMARKED, ['janda', 'rumah bilik'])
  await callCommand(site, 'impor', 'usulan', path, '--petugas', OFFICERS.operator.nama)
  const file = formatRemarked(REMARKED + 2, ['suami meninggal', 'belum pernah dapat bantuan'])
  await call(site, 'remarks', 'operator', '/impor/usulan?nama_berkas=keterangan.csv', file)
  await site.settle()
  for (let n = REMARKED; n < REMARKED + REMARKED_PROPOSALS; n++) {
    const { individu_id } = await getPerson(site, n)
    const query = `select perkara_id from perkara where individu_id = $1 and jenis = 'usulan'`
    const [perkara_id = ''] = await lookUp(site, query, individu_id)
    for (const move of TO_LETTER) await takeMove(site, 'remarks', perkara_id, move)
  }
}

/** A register of recipients with remarks. The head confirms its aid, and the bank looks for it. */
export async function importRemarked(site: Site): Promise<void> {
  const first = REMARKED + REMARKED_PROPOSALS
  const file = addColumn(formatRemarked(first, ['lansia tunggal', 'sakit menahun']), ['bpnt', 'ya', 'ya'])
  const impor_id = await importRegister(site, file, 'remarked register')
  await call(site, 'remarked register', 'kepala', '/api/v1/catatan_bantuan/confirmCatatan', {
    peristiwa_id: randomUUID(),
    catatan_dipilih: [impor_id],
  })
  await site.settle()
  await searchNik(site, 'remarked register', createPerson(first).nik)
}

async function readResult(site: Site, label: string, who: string, impor_id: string): Promise<void> {
  for (const part of ['', '/hasil.csv', '/hasil.xlsx'])
    await call(site, label, who, `/impor/${impor_id}${part}`)
}
