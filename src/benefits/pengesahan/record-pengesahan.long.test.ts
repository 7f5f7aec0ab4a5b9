import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isInInbox } from '../../../test/support/acts/offered.ts'
import { createCase, readCase, sendOffice, step, verify, type Who } from '../../../test/support/cases.ts'
import { act, actor, WINDOW_OPEN } from '../../../test/support/regency.ts'
import { getFileStore } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { certificateOf } from '../../demo/simulasi/example-signer.ts'
import {
  FORMER_BUPATI,
  createCases,
  createPengesahanTest,
  dissolve,
  freeze,
  LILIS,
  print,
  readStatusList,
  readSurat,
  scan,
  sign,
  upload,
} from '../../../test/support/aid/pengesahan.ts'
import { getPengesahan } from './pengesahan-store.ts'
import { recordPengesahan } from './record-pengesahan.ts'
import { sendBatch } from './batch/send-batch.ts'
import { keyHashOf } from './signature/signature-fault.ts'

const { testDb, regency } = await createPengesahanTest()

interface Letter {
  pengesahan_id: string
  kode_cek: string
  bytes: Buffer
  tanda_tangan?: 'elektronik' | 'basah'
}

/** Sends a signed letter: first as the verifikator, then as the head of the office with the same id. */
async function send({ pengesahan_id, kode_cek, bytes, tanda_tangan = 'elektronik' }: Letter, who: Who) {
  const berkas = await upload(regency, bytes)
  const peristiwa_id = uuidFrom(pengesahan_id, berkas)
  const sent = { peristiwa_id, pengesahan_id, tanda_tangan, berkas, kode_cek }
  return sendOffice(regency, who, recordPengesahan, sent)
}
async function endorse(letter: Letter, head: Who = 'hendra') {
  await send(letter, 'sri')
  return send(letter, head)
}
const sendOn = (pengesahan_id: string) => act(regency, 'sistem', (a) => sendBatch(a, { pengesahan_id }))
const read = (pengesahan_id: string) => act(regency, 'hendra', (a) => getPengesahan(a, pengesahan_id))

const november = await createCases(regency, ['Bu Sariyem', 'Pak Karto', 'Bu Wati'])
const gempa = await createCases(regency, ['Pak Lambok Sihombing'], 'layak', 'kemensos')
const batch = await freeze(regency, 'November')
const kemensos = await freeze(regency, 'gempa', { kegiatan: 'usulan_kemensos' })
const { pengesahan_id } = batch
const signed = async () => ({ ...batch, bytes: sign(await readSurat(regency, pengesahan_id)) })

test('nothing can be endorsed before the letter is printed', async () => {
  const none = { code: 'pengesahan.belum_dicetak' }
  await assert.rejects(send({ ...batch, bytes: Buffer.from('%PDF-1.7') }, 'sri'), none)
  await assert.rejects(readSurat(regency, pengesahan_id), none)
})

test('the signatory must be in office on the letter’s date, and a letter can’t be older than its list', async () => {
  const ask = (change: object) => print(regency, pengesahan_id, change)
  const unknown = { code: 'pengesahan.penandatangan_salah' }
  await assert.rejects(ask({ penandatangan_id: FORMER_BUPATI }), unknown)
  await assert.rejects(ask({ penandatangan_id: uuidFrom('nobody') }), unknown)
  await assert.rejects(ask({ tanggal_surat: '2026-11-09' }), { code: 'pengesahan.tanggal_salah' })
  await assert.rejects(ask({ nomor_surat: '  ' }), { code: 'masukan.tidak_sah' })
  for (const tanggal_surat of ['10-11-2026', '2026-11-31', ''])
    await assert.rejects(ask({ tanggal_surat }), { code: 'masukan.tidak_sah' })
})

test('a letter is stored under its hash, printing it again gives the same file, and its number is unique', async () => {
  const first = await print(regency, pengesahan_id)
  const again = await print(regency, pengesahan_id)
  assert.ok(first.equals(again))
  const { nomor_surat } = await read(pengesahan_id)
  await assert.rejects(print(regency, kemensos.pengesahan_id, { nomor_surat }), {
    constraint: 'pengesahan_nomor',
  })
})

test('a file that is not this letter with a signature is refused', async () => {
  const letter = await readSurat(regency, pengesahan_id)
  const other = await print(regency, kemensos.pengesahan_id)
  const edited = sign(letter)
  edited[1000] = (edited[1000] ?? 0) ^ 1
  const tries: [Buffer, string][] = [
    [letter, 'bukan_awalan'],
    [sign(other), 'bukan_awalan'],
    [edited, 'bukan_awalan'],
    [sign(letter).subarray(0, -1), 'byterange'],
    [scan('foto'), 'bukan_pdf'],
  ]
  for (const [bytes, sebab] of tries)
    await assert.rejects(send({ ...batch, bytes }, 'sri'), {
      code: 'pengesahan.bukan_surat_asli',
      data: { sebab, isian: 'berkas' },
    })
  assert.deepEqual(await readStatusList(testDb, november), Array(3).fill('menunggu_pengesahan'))
})

test('after printing with another number, a signed copy of the earlier letter is invalid', async () => {
  const before = await signed()
  await send(before, 'sri')
  await print(regency, pengesahan_id, { nomor_surat: '460/77/XI/2026', tanggal_surat: '2026-11-12' })
  await assert.rejects(send(before, 'hendra'), { code: 'pengesahan.tanggal_salah' })
  await testDb.setJam('2026-11-12T00:00:00+07:00')
  await assert.rejects(send(before, 'hendra'), { code: 'pengesahan.bukan_surat_asli' })
  await testDb.setJam(WINDOW_OPEN)
})

test('no officer can endorse alone, for both kinds of signature: one uploads and compares, another endorses', async () => {
  const letter = { ...(await signed()), bytes: sign(await readSurat(regency, pengesahan_id)) }
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  const alone = { code: 'perkara.tanpa_paraf' }
  await assert.rejects(send(letter, 'hendra'), alone)
  await assert.rejects(send({ ...letter, tanda_tangan: 'basah' }, 'hendra'), alone)
  await assert.rejects(send(letter, 'rina'), { code: 'perkara.peran_lain' })
  await assert.rejects(send({ ...letter, kode_cek: kemensos.kode_cek }, 'sri'), {
    code: 'pengesahan.kode_cek_salah',
  })
  await send(letter, actor('yanto', 'verifikator'))
  await assert.rejects(send(letter, actor('yanto', 'kepala_opd')), { code: 'perkara.orang_sama' })
  await assert.rejects(send(letter, 'budi'), { code: 'perkara.peran_lain' })
  assert.deepEqual(await readStatusList(testDb, november), Array(3).fill('menunggu_pengesahan'))
  await testDb.setJam(WINDOW_OPEN)
})

test('only in the month’s own window, exact to the second', async () => {
  const letter = await signed()
  await testDb.setJam('2026-11-17T23:59:59+07:00')
  await send(letter, 'sri')
  for (const at of ['2026-11-18T00:00:00+07:00', '2026-12-01T00:00:00+07:00']) {
    await testDb.setJam(at)
    await assert.rejects(send(letter, 'hendra'), { code: 'perkara.jendela_tutup' })
  }
  await testDb.setJam(WINDOW_OPEN)
})

test('cases that left in the meantime are not endorsed but counted; the others are endorsed and people are told, until the last second', async () => {
  const [sariyem, karto, wati] = november
  assert.ok(sariyem && karto && wati)
  await step(regency, karto.perkara_id, 'rina', 'withdrawUsulan', 'ditarik')
  await testDb.setJam('2026-11-17T23:59:59+07:00')
  const letter = await signed()
  await send(letter, 'sri')
  const twice = await Promise.all([send(letter, 'hendra'), send(letter, 'hendra')])
  const hasil = { disahkan: 2, keluar: 1 }
  assert.deepEqual([...twice, await send(letter, 'hendra')], [hasil, hasil, hasil])
  assert.deepEqual(await readStatusList(testDb, november), ['disahkan', 'ditarik', 'disahkan'])
  const { rows } = await testDb.owner.query<{ individu_id: string }>(
    "select individu_id from kabar where kode = 'usulan.disahkan'",
  )
  assert.deepEqual(
    rows.map((row) => row.individu_id).toSorted(),
    [sariyem, wati].map((kasus) => kasus.warga.individu_id).toSorted(),
  )
  const row = await read(pengesahan_id)
  assert.equal(row.sidik_kunci, keyHashOf(certificateOf(LILIS)), 'whose signature was verified')
  assert.deepEqual([row.disahkan_oleh, row.pembanding_id], [regency.petugas.hendra, regency.petugas.sri])
  assert.ok((await getFileStore(regency.setara).get(row.berkas ?? ''))?.equals(letter.bytes))
  await testDb.setJam(WINDOW_OPEN)
})

test('after the endorsement: no other file, no other letter, no dissolving', async () => {
  const other = { ...batch, bytes: sign(await readSurat(regency, pengesahan_id)) }
  const tries = [
    () => send(other, 'sri'),
    () => print(regency, pengesahan_id),
    () => dissolve(regency, pengesahan_id),
  ]
  for (const refused of tries) await assert.rejects(refused, { code: 'pengesahan.tidak_beku' })
})

test('the batch is sent once, with the cases that are still in it', async () => {
  await assert.rejects(
    act(regency, 'hendra', (a) => sendBatch(a, { pengesahan_id })),
    { code: 'perkara.peran_lain' },
  )
  assert.equal(await sendOn(pengesahan_id), 2)
  assert.equal(await sendOn(pengesahan_id), 0)
  assert.deepEqual(await readStatusList(testDb, november), ['dikirim', 'ditarik', 'dikirim'])
  assert.equal((await read(pengesahan_id)).status, 'dikirim')
  await assert.rejects(sendOn(kemensos.pengesahan_id), { code: 'pengesahan.tidak_beku' })
})

test('a signature on paper: a scan, and the check code as people type it', async () => {
  const paper = { ...kemensos, bytes: scan('surat bertanda tangan basah'), tanda_tangan: 'basah' as const }
  await assert.rejects(send({ ...paper, bytes: Buffer.from('teks') }, 'sri'), {
    code: 'pengesahan.pindaian_salah',
  })
  await testDb.setJam('2026-11-28T09:00:00+07:00') // jalur kemensos: at any time
  const typed = {
    ...paper,
    kode_cek: ` ${paper.kode_cek.toLowerCase().slice(0, 4)}-${paper.kode_cek.slice(4)}`,
  }
  assert.deepEqual(await endorse(typed), { disahkan: 1, keluar: 0 })
  assert.equal((await read(kemensos.pengesahan_id)).sidik_kunci, null)
  assert.deepEqual(await readStatusList(testDb, gempa), ['disahkan'])
  await testDb.setJam(WINDOW_OPEN)
})

test('a file that endorsed one batch can’t endorse another', async () => {
  await testDb.setJam('2026-12-05T09:00:00+07:00')
  await createCases(regency, ['Bu Ngatinem'])
  const december = await freeze(regency, 'Desember', { periode: '2026-12' })
  await print(regency, december.pengesahan_id, { tanggal_surat: '2026-12-05' })
  const paper = { ...december, bytes: scan('surat bertanda tangan basah'), tanda_tangan: 'basah' as const }
  await assert.rejects(endorse(paper), { constraint: 'pengesahan_berkas' })
  assert.equal((await read(december.pengesahan_id)).status, 'beku')
  await dissolve(regency, december.pengesahan_id)
})

test('an officer who verified one of the cases can’t endorse the batch', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Tukiman', 'terverifikasi_lapangan')
  await verify(regency, perkara_id, 'layak', actor('yanto', 'verifikator'))
  const frozen = await freeze(regency, 'Tukiman', { periode: '2026-12' })
  const bytes = sign(await print(regency, frozen.pengesahan_id, { tanggal_surat: '2026-12-05' }))
  const yanto = actor('yanto', 'kepala_opd')
  await assert.rejects(endorse({ ...frozen, bytes }, yanto), { code: 'perkara.orang_sama' })
  const { rows } = await testDb.owner.query(
    `select usul_id from usul_tindakan where isi ->> 'pengesahan_id' = $1`,
    [frozen.pengesahan_id],
  )
  assert.equal(await isInInbox(regency, yanto, rows[0].usul_id), false)
  assert.equal(await isInInbox(regency, 'hendra', rows[0].usul_id), true)
  assert.equal((await readCase(regency, perkara_id)).status, 'menunggu_pengesahan')
  assert.equal((await endorse({ ...frozen, bytes })).keluar, 0)
})

test('a batch whose items no longer match the root can’t be endorsed', async () => {
  await testDb.setJam('2027-01-05T09:00:00+07:00')
  await createCases(regency, ['Bu Marni', 'Pak Slamet'])
  const january = await freeze(regency, 'Januari', { periode: '2027-01' })
  const bytes = sign(await print(regency, january.pengesahan_id, { tanggal_surat: '2027-01-05' }))
  const { rows } = await testDb.owner.query(
    'select perkara_id from pengesahan_butir where pengesahan_id = $1 limit 1',
    [january.pengesahan_id],
  )
  await testDb.owner.query('delete from pengesahan_butir where perkara_id = $1', [rows[0].perkara_id])
  await assert.rejects(endorse({ ...january, bytes }), /no longer add up/)
})
