import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sendOffice } from '../../../../test/support/cases.ts'
import type { ProblemCode } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { appendSignature } from '../../../demo/simulasi/append-signature.ts'
import {
  certificateOf,
  EXAMPLE_ROOT,
  type Party,
  revocationsOf,
  signBytes,
} from '../../../demo/simulasi/example-signer.ts'
import {
  createCases,
  createPengesahanTest,
  freeze,
  LILIS,
  print,
  sign,
  upload,
} from '../../../../test/support/aid/pengesahan.ts'
import { appendField, appendList } from '../../../../test/support/citizen/revisions.ts'
import { recordPenandatangan } from '../record-penandatangan.ts'
import { recordPengesahan } from '../record-pengesahan.ts'

const { regency, testDb } = await createPengesahanTest()
await createCases(regency, ['Bu Sariyem', 'Pak Karto'])
const { pengesahan_id, kode_cek } = await freeze(regency, 'November')

const recorded = new Set<string>()

/** Records a signatory, with or without a certificate, and prints the letter for them. */
async function printFor(nama: string, known: Party | null): Promise<Buffer> {
  const penandatangan_id = uuidFrom('penandatangan', nama)
  if (!recorded.has(nama))
    await sendOffice(regency, 'agus', recordPenandatangan, {
      peristiwa_id: penandatangan_id,
      kode_kabkota: '3201',
      nama,
      jabatan: 'wakil',
      dasar: 'Kepmendagri 2/2026',
      mulai: '2026-11-01',
      ...(known && { sertifikat: await upload(regency, certificateOf(known).raw) }),
    })
  recorded.add(nama)
  return print(regency, pengesahan_id, { penandatangan_id, nomor_surat: `460/${nama}` })
}

async function send(bytes: Buffer, at = regency): Promise<void> {
  const berkas = await upload(regency, bytes)
  await sendOffice(at, 'sri', recordPengesahan, {
    ...{ peristiwa_id: uuidFrom(berkas), pengesahan_id, tanda_tangan: 'elektronik', berkas, kode_cek },
  })
}

const assertRefused = (code: ProblemCode, sent: Promise<void>) => assert.rejects(sent, { code })

test('accepted: a letter signed by its signatory', async () => {
  await send(sign(await printFor('Lilis', LILIS)))
})

test('accepted with validation data and a seal; refused when they revoke the signatory or cover the text', async () => {
  const signed = sign(await printFor('Lilis', LILIS))
  const listed = (isRevoked: boolean) => appendList(signed, revocationsOf(LILIS.oleh ?? LILIS, isRevoked))
  const seal = (rect: string, oleh = EXAMPLE_ROOT) =>
    appendField(listed(false), (bytes) => signBytes({ nama: 'SETDA', oleh }, bytes), { rect })
  await send(seal('80 100 200 180'))
  await assertRefused('pengesahan.sertifikat_dicabut', send(listed(true)))
  await assertRefused('pengesahan.tulisan_tertutup', send(seal('180 500 260 600')))
  await assertRefused(
    'pengesahan.tambahan_asing',
    send(seal('80 100 200 180', { nama: 'Sendiri', oleh: null })),
  )
})

test('refused: signed by somebody else with a valid certificate', async () => {
  const letter = await printFor('Lilis', LILIS)
  await assertRefused('pengesahan.penandatangan_lain', send(sign(letter, { ...LILIS, nama: 'HENDRA' })))
})

test('refused: an invented signature that the signatory’s key did not make', async () => {
  const signed = sign(await printFor('Lilis', LILIS)).toString('latin1')
  const invented = signed.replace(/(<3082[0-9a-f]{1600})[0-9a-f]{8}/, '$10badcafe')
  assert.notEqual(invented, signed)
  await assertRefused('pengesahan.tanda_tangan_rusak', send(Buffer.from(invented, 'latin1')))
})

test('refused: a self-made certificate, and an expired one', async () => {
  const own: Party = { nama: 'WAKIL', oleh: { nama: 'Akar buatan sendiri', oleh: null, isAuthority: true } }
  await assertRefused('pengesahan.sertifikat_asing', send(sign(await printFor('Sendiri', own), own)))
  const old: Party = { ...LILIS, nama: 'WAKIL LAMA', tahun: [2021, 2026] }
  await assertRefused('pengesahan.sertifikat_kedaluwarsa', send(sign(await printFor('Lama', old), old)))
})

test('refused when there is nothing to verify against: no recorded certificate, or no trusted authority', async () => {
  await assertRefused('pengesahan.tanpa_sertifikat', send(sign(await printFor('Tanpa', null))))
  const { roots: _, ...setara } = regency.setara
  const signed = sign(await printFor('Lilis', LILIS))
  await assertRefused('pengesahan.akar_belum_ada', send(signed, { ...regency, setara }))
})

test('a certificate is recorded by the administrator, and nothing else is accepted as one', async () => {
  const record = (who: 'agus' | 'hendra', sertifikat: string) =>
    sendOffice(regency, who, recordPenandatangan, {
      ...{ peristiwa_id: uuidFrom('salah'), kode_kabkota: '3201', nama: 'Salah', jabatan: 'wakil' },
      ...{ dasar: 'Kepmendagri 2/2026', mulai: '2026-11-01', sertifikat },
    })
  const secret = await upload(regency, Buffer.from('kunci rahasia'))
  await assert.rejects(record('agus', secret), { code: 'pengesahan.sertifikat_salah' })
  const own = await upload(regency, certificateOf({ ...LILIS, nama: 'HENDRA' }).raw)
  await assert.rejects(record('hendra', own), { code: 'pengesahan.sertifikat_oleh_admin' })
})

const CLOCK: Party = { nama: 'Penyelenggara cap waktu', oleh: EXAMPLE_ROOT, isClock: true }

test('with a time stamp, the certificate must have been valid when the letter was signed, and not when it is uploaded', async () => {
  const short: Party = { ...LILIS, nama: 'WAKIL SAMPAI DESEMBER', tahun: [2021, 2027] }
  const letter = await printFor('Singkat', short)
  const stamped = (at: string) =>
    appendSignature(letter, (bytes) => signBytes(short, bytes, undefined, { oleh: CLOCK, at: new Date(at) }))
  await testDb.setJam('2027-01-04T09:00:00+07:00')
  await assertRefused('pengesahan.sertifikat_kedaluwarsa', send(sign(letter, short)))
  await assertRefused('pengesahan.cap_waktu_salah', send(stamped('2026-11-10T08:49:59+07:00')))
  await assertRefused('pengesahan.cap_waktu_salah', send(stamped('2027-01-04T09:10:01+07:00')))
  await send(stamped('2026-11-10T10:00:00+07:00'))
})
