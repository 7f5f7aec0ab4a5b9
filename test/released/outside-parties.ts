import { randomUUID } from 'node:crypto'
import type { Person } from './people.ts'
import { printLetter, signLetters } from './sign-letter.ts'
import { callAct, KABKOTA, send, type Site } from './site.ts'

/** A verifier enters an absent party's document, and the head confirms it. */
export async function recordOutside(site: Site, label: string, path: string, input: object): Promise<void> {
  const peristiwa_id = randomUUID()
  const dokumen = { nomor_dokumen: `12/HUK/${peristiwa_id.slice(-8)}`, tanggal_dokumen: site.hari }
  await callAct(site, label, 'verifikator', path, { peristiwa_id, ...dokumen, ...input })
  await callAct(site, label, 'kepala', path, { peristiwa_id })
  await site.settle()
}

/** The verified proposals are endorsed, and handed to the ministry. */
export async function handOver(site: Site): Promise<void> {
  await printLetter(site, 'usulan')
  await signLetters(site)
  await site.settle()
  const list = { kode_kabkota: KABKOTA, kegiatan: 'usulan' }
  const { hasil = {} } = await callAct(site, 'hand-over', 'kepala', 'penyerahan/preparePenyerahan', list)
  await recordOutside(site, 'hand-over', 'penyerahan/recordPenyerahan', hasil)
}

/** The ministry's file says that these people are in a programme. */
export async function answerByFile(site: Site, program: string, people: readonly Person[]): Promise<void> {
  const [label, jawaban_id] = [`answer ${program}`, randomUUID()]
  const file = `NIK,Nama,Status\n${people.map(({ nik, nama_lengkap }) => `${nik},${nama_lengkap},DITERIMA\n`).join('')}`
  const { json } = await send(site, 'verifikator', '/api/v1/berkas', Buffer.from(file))
  await callAct(site, label, 'verifikator', 'jawaban/checkJawaban', {
    peristiwa_id: jawaban_id,
    cakupan: 'sebagian',
    program_jawaban: program,
    wilayah: KABKOTA,
    tanggal_jawaban: site.hari,
    berkas_jawaban: json['sidik'],
  })
  await recordOutside(site, label, 'jawaban/recordJawaban', { jawaban_id })
}

/** The ministry's answer about one person, typed from its screen. */
export async function answerByHand(
  site: Site,
  program: string,
  individu_id: string,
  isi_jawaban: 'menerima' | 'ditolak' | 'berhenti',
): Promise<void> {
  const [label, jawaban_id] = [`answer ${program} ${isi_jawaban}`, randomUUID()]
  await callAct(site, label, 'verifikator', 'jawaban/typeJawaban', {
    peristiwa_id: jawaban_id,
    individu_id,
    program_jawaban: program,
    isi_jawaban,
    tanggal_jawaban: site.hari,
  })
  await recordOutside(site, label, 'jawaban/recordJawaban', { jawaban_id })
}
