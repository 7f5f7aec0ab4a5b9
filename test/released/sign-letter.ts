import { randomUUID } from 'node:crypto'
import sharp from 'sharp'
import { callAct, KABKOTA, lookUp, send, type Site } from './site.ts'

/** Freezes the month's list and prints its letter. */
export async function printLetter(site: Site, kegiatan: string): Promise<void> {
  const list = { kode_kabkota: KABKOTA, periode: site.hari.slice(0, 7), kegiatan }
  const { hasil } = await callAct(site, 'letter', 'kepala', 'pengesahan/freezeBatch', list)
  const [penandatangan_id] = await lookUp(site, 'select penandatangan_id from penandatangan')
  await callAct(site, 'letter', 'kepala', 'pengesahan/printSurat', {
    pengesahan_id: hasil?.['pengesahan_id'],
    nomor_surat: `460/${kegiatan}/${site.hari}`,
    tanggal_surat: site.hari,
    penandatangan_id,
  })
}

/** Two officers record each printed letter as signed on paper. */
export async function signLetters(site: Site): Promise<void> {
  const { rows } = await site.owner.query<{ pengesahan_id: string; kode_cek: string }>(
    `select pengesahan_id, kode_cek from pengesahan where status = 'beku' order by kegiatan`,
  )
  for (const batch of rows) {
    await send(site, 'kepala', `/petugas/pengesahan/${batch.pengesahan_id}/surat.pdf`)
    const { json } = await send(
      site,
      'verifikator_lain',
      '/api/v1/berkas',
      await createScan(batch.pengesahan_id),
    )
    const peristiwa_id = randomUUID()
    const signed = { ...batch, peristiwa_id, tanda_tangan: 'basah', berkas: json['sidik'] }
    await callAct(site, 'letter', 'verifikator_lain', 'pengesahan/recordPengesahan', signed)
    await callAct(site, 'letter', 'kepala', 'pengesahan/recordPengesahan', { peristiwa_id })
  }
}

/** A picture that differs from letter to letter. */
function createScan(pengesahan_id: string): Promise<Buffer> {
  const background = `#${pengesahan_id.slice(-6)}`
  return sharp({ create: { width: 600, height: 850, channels: 3, background } })
    .png()
    .toBuffer()
}
