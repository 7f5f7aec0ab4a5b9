import { randomUUID } from 'node:crypto'
import { type Release, RELEASES } from '../support/repository/release.ts'
import { callAlone } from './client-alone.ts'
import { runCommands } from './client-commands.ts'
import { callFormat1 } from './client-format1.ts'
import { importProposals, importRegister, importRemarked } from './client-imports.ts'
import { callAsPartner, reportUntidily, takeList } from './client-partner.ts'
import { payAfterInspection, typeCashLate } from './client-rupiah.ts'
import type { Kept } from './kept-file.ts'
import { IMPORTED, listPeople } from './people.ts'
import { playStories } from './play-stories.ts'
import { readStored } from './read-stored.ts'
import type { Recording } from './recording.ts'
import { signLetters } from './sign-letter.ts'
import { call, DESA, KABKOTA, type Site } from './site.ts'
import { readSnapshot } from './snapshot.ts'
import { bukti } from './take-move.ts'

/** /sehat gives the database less than a second, which a busy machine may miss. */
const HEALTH_TRIES = 60

/** Whether a release is that of `first`, or a later one. */
function isFrom(first: string, release: Release): boolean {
  const placeOf = (start: string) => RELEASES.findIndex(({ commit }) => commit.startsWith(start))
  return placeOf(release.commit) >= placeOf(first)
}

/** Does what programs that were written for a release do, and returns what they were answered and what they stored. */
export async function runClient(served: Site, release: Kept): Promise<Recording> {
  const recording: Recording = new Map()
  const site = { ...served, recording }
  for (let tries = 0; tries < HEALTH_TRIES; tries++) {
    recording.clear()
    if ((await call(site, 'health', '', '/sehat')).status === 200) break
  }
  await call(site, 'village', '', '/desa', { cari: 'Pondok Rajeg' })
  if (release.format === 1) await callFormat1(site)
  else if (release.isAlone) await callAlone(site)
  else {
    await readLists(site, release)
    await callAsPartner(site)
    await signLetters(site)
    await playStories(site, release.commit)
    await keepRecords(site)
    await makeMistakes(site)
    // before any job has run, because a release's worker also follows the real clock
    await readStored(site, 'acts', 0, BYSTANDER + 1)
    await takeList(site, 'after acts', '2026-11')
    await importRegister(site)
  }
  await importProposals(site)
  if (!release.isAlone) await runCommands(site, release)
  if (release.format === 2) await readStored(site, 'imports', IMPORTED, 10)
  // the recordings of earlier releases have only tidy files
  if (isFrom('3a4926d1', release)) {
    // without the ministry, 0.10.0+3a4926d1 knows none of a bank's payees
    if (!release.isAlone) await reportUntidily(site, '2026-11')
    await importRemarked(site)
  }
  if (isFrom('4fe2e914', release) && !release.isAlone) {
    await payAfterInspection(site)
    await typeCashLate(site, BYSTANDER + 1)
  }
  return recording
}

async function readLists(site: Site, { commit }: Release): Promise<void> {
  const readers: Readonly<Record<string, string>> = {
    pengaduan: 'pengawas',
    kejadian: 'pusdatin',
    rujukan: 'operator',
  }
  for (const line of readSnapshot(commit)) {
    const [, jenis] = /^route GET \/api\/v1\/(\w+)$/.exec(line) ?? []
    if (jenis) await call(site, 'list', readers[jenis] ?? 'verifikator', `/api/v1/${jenis}`)
  }
  for (const form of ['csv', 'json']) await call(site, 'figures', '', `/angka/2026-11/${KABKOTA}/${form}`)
}

/** After the stories' people. */
const BYSTANDER = 35

/** Acts that are about no case. */
async function keepRecords(site: Site): Promise<void> {
  const { individu_id, nik } = (await listPeople(site, BYSTANDER).next()).value
  const event = { individu_id, bukti, mulai: site.hari }
  const decree = { kode_kabkota: KABKOTA, dasar: 'SK Contoh 9/2026' }
  const acts: readonly [who: string, path: string, input: object][] = [
    [
      'verifikator',
      'individu/correctIndividu',
      { ...event, menurut: 'dokumen', nama_ibu_kandung: 'Sukaesi' },
    ],
    ['operator', 'individu/recordKehamilan', { individu_id, bukti, perkiraan_lahir: '2027-03-01' }],
    ['operator', 'individu/reportKelahiran', { ...event, jenis_kelamin: 'P' }],
    [
      'verifikator',
      'individu/recordKepesertaan',
      { ...event, program_bantuan: 'BPNT', status_kepesertaan: 'ikut' },
    ],
    ['operator', `perkara/${randomUUID()}/openAkses`, { individu_id, dikenal: bukti }],
    ['verifikator', 'individu/moveIndividu', { ...event, kode_desa: '3201011002', sekeluarga: true }],
    [
      'pusdatin',
      'desil/recordDesil',
      {
        kode_kabkota: KABKOTA,
        sumber_desil: 'DTSEN',
        versi: '2026.4',
        tanggal: site.hari,
        tabel: `no_kk,desil\n320101010120${nik.slice(-4)},2\n`,
      },
    ],
    ['operator', 'individu/tellKematian', { individu_id, bukti, arah: 'meninggal', sumber: 'desa' }],
    ['verifikator', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' }],
    [
      'verifikator',
      'kelompok/createKelompok',
      { jenis_kelompok: 'rumah_singgah', nama: 'Rumah Singgah Melati', kode_desa: DESA, kontak: 'Bu Ida' },
    ],
    ['pusdatin', 'kuota/recordKuota', { ...decree, program: 'BPNT', periode: '2027-01', jumlah: 400 }],
    [
      'admin',
      'petugas/appointPetugas',
      {
        nama: 'Euis Rohaeti',
        peran: 'camat',
        kode_wilayah: DESA.slice(0, 6),
        mulai: site.hari,
        dasar: decree.dasar,
      },
    ],
  ]
  for (const [who, path, input] of acts)
    await call(site, 'record', who, `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })
}

/** A program tells its errors apart by their status and code. */
async function makeMistakes(site: Site): Promise<void> {
  const path = '/api/v1/desa/startUsulan'
  const input = {
    peristiwa_id: randomUUID(),
    kode_desa: DESA,
    nama_lengkap: 'Wagiman',
    tanggal_lahir: '1944-02-03',
  }
  await call(site, 'no token', '', path, input)
  await call(site, 'wrong role', 'faskes', path, input)
  await call(site, 'wrong field', 'operator', path, { ...input, kode_desa: '32' })
  await call(site, 'other regency', 'operator', path, { ...input, kode_desa: '3301012001' })
  await call(site, 'first try', 'operator', path, input)
  await call(site, 'retry', 'operator', path, input)
  await call(site, 'reused id', 'operator', path, { ...input, nama_lengkap: 'Karto Wiryo' })
  const perkara_id = randomUUID()
  await call(site, 'unknown case', 'operator', `/api/v1/perkara/${perkara_id}`)
  await call(site, 'unknown case', 'operator', '/api/v1/usulan/listUsulan', {
    peristiwa_id: randomUUID(),
    perkara: [{ perkara_id }],
  })
}
