import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { appendSignature } from '../append-signature.ts'
import { certificateOf, EXAMPLE_ROOT, type Party, signBytes } from '../example-signer.ts'
import { MonthBroken } from './client.ts'
import type { Stage } from './stage.ts'

interface Frozen {
  pengesahan_id: string
  kode_cek: string
}

/** The regent's signing certificate, which no real register accepts. */
const REGENT: Party = { nama: 'RAHMAT HIDAYAT (CONTOH)', oleh: EXAMPLE_ROOT }

/** Which list the letter endorses. */
export type Kegiatan = 'usulan' | 'usulan_kemensos' | 'kelayakan' | 'pbi'

/** Registers the regent with decree and certificate, freezes the month's list, and prints the letter. */
export async function printLetter(stage: Stage, kegiatan: Kegiatan): Promise<void> {
  const { team, kode_kabkota, hari, periode } = stage
  await recordRegent(stage)
  const { pengesahan_id } = await freeze(stage, kegiatan)
  await team.kepala.act('pengesahan', 'printSurat', pengesahan_id, {
    ...{ pengesahan_id, nomor_surat: `460/${kegiatan}/Dinsos/${periode}`, tanggal_surat: hari },
    penandatangan_id: uuidFrom('month', 'recordPenandatangan', kode_kabkota),
  })
}

async function recordRegent({ team, kode_kabkota }: Stage): Promise<void> {
  const regent = {
    kode_kabkota,
    nama: 'Rahmat Hidayat (contoh)',
    jabatan: 'kepala_daerah',
    dasar: 'Keputusan Pelantikan (contoh) 4/2021',
    mulai: '2021-02-26',
    sertifikat: await team.admin.upload(certificateOf(REGENT).raw),
  }
  await team.admin.act('penandatangan', 'recordPenandatangan', kode_kabkota, regent).catch(keepFirstSigned)
}

/** ECDSA signs differently each time. What was recorded for an earlier letter, or before an interruption, stays. */
function keepFirstSigned(error: unknown): void {
  if (!(error instanceof MonthBroken && error.message.includes('perkara.isi_lain'))) throw error
}

/** The signed letter comes back: one officer uploads it and types its check code, another one endorses. */
export async function endorse(stage: Stage, kegiatan: Kegiatan): Promise<void> {
  const { verifikator_lain, kepala } = stage.team
  const { pengesahan_id, kode_cek } = await freeze(stage, kegiatan)
  const letter = await kepala.download(`/petugas/pengesahan/${pengesahan_id}/surat.pdf`)
  const berkas = await verifikator_lain.upload(appendSignature(letter, (bytes) => signBytes(REGENT, bytes)))
  const signed = { pengesahan_id, tanda_tangan: 'elektronik', berkas, kode_cek }
  await verifikator_lain.act('pengesahan', 'recordPengesahan', pengesahan_id, signed).catch(keepFirstSigned)
  await kepala.act('pengesahan', 'recordPengesahan', pengesahan_id, {})
}

/** Freezes the list. Idempotent: a second call returns the same batch. */
function freeze({ team, kode_kabkota, periode }: Stage, kegiatan: Kegiatan): Promise<Frozen> {
  const list = { kode_kabkota, periode, kegiatan }
  return team.kepala.act('pengesahan', 'freezeBatch', `${kode_kabkota} ${periode} ${kegiatan}`, list)
}
