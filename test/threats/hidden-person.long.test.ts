import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { joinKeluarga } from '../../src/records/individu/keluarga/change-keluarga.ts'
import { lookPindah } from '../../src/records/individu/pindah/look-pindah.ts'
import { askPindah } from '../../src/records/individu/pindah/move-regency.ts'
import { sealIndividu } from '../../src/records/individu/protection/seal-individu.ts'
import { takePhone, OFFER_JOB } from '../../src/core/kabar/offer-phone.ts'
import { senderIndex } from '../../src/core/kabar/sms-target.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { nomorSementara } from '../../src/core/penduduk/individu.ts'
import { requestPerubahan } from '../../src/records/perubahan/submit-perubahan.ts'
import { submitUsulan } from '../../src/intake/usulan/submit-usulan.ts'
import { openCase } from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { createCase, holderOf, sendOffice } from '../support/cases.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { createByNik } from '../support/aid/pbi.ts'
import { orang } from '../support/people.ts'
import {
  act,
  actor,
  appointElsewhere,
  createCitizen,
  createRegency,
  DESA,
  DESA_LAIN,
} from '../support/regency.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const site = createSampleApp({ cases: caseWeb(regency.setara) })
after(() => site.close())

/** Somebody in the register, with a case on the special path that the village office can't see. */
async function hide(nama: string, nik: string): Promise<string> {
  const individu_id = await createByNik(regency, nama, nik)
  const perkara_id = uuidFrom('khusus', nama)
  await act(regency, holderOf(perkara_id), (a) =>
    submitUsulan.take(a, [
      {
        ...{ individu_id, perkara_id, peristiwa_id: uuidFrom(perkara_id), ke: 'diajukan', kode_desa: DESA },
        ...{ jalur: 'khusus', kanal: 'web', jenis_usulan: 'masuk_dtks', sumber_usulan: 'warga' },
      },
    ]),
  )
  return individu_id
}

/** The number that gets notices about somebody. */
async function targetOf(individu_id: string): Promise<Buffer | undefined> {
  const jobs = await testDb.owner.query<{ payload: unknown }>(
    'delete from graphile_worker._private_jobs where starts_with(key, $1) returning payload',
    [OFFER_JOB],
  )
  assert.equal(jobs.rows.length, 1)
  await takePhone(regency.setara, actor('sistem'), jobs.rows[0]?.payload)
  const { rows } = await testDb.owner.query<{ pengirim_bi: Buffer }>(
    'select pengirim_bi from sms_tujuan where individu_id = $1 and berhenti is null',
    [individu_id],
  )
  return rows[0]?.pengirim_bi
}

test('the village can’t hear of a case that is hidden from it by its own number in another proposal', async () => {
  const propose = async (nama_lengkap: string, nik: string, telepon: string) => {
    const said = { peristiwa_id: uuidFrom(nik, telepon), kode_desa: DESA, nama_lengkap, nik, telepon }
    const { statusCode, body } = await ask('rina', 'POST', '/api/v1/desa/startUsulan', said)
    assert.equal(statusCode, 200, body)
  }
  const wartini = await hide('Bu Wartini', '3201015708610002')
  await propose('Bu Wartini', '3201015708610002', '081211112222')
  assert.equal(await targetOf(wartini), undefined, 'her case team brings letters')
  const lastri = await createByNik(regency, 'Bu Lastri', '3201015708610003')
  for (const telepon of ['081211112222', '081233334444']) {
    await propose('Bu Lastri', '3201015708610003', telepon)
    const nomor = telepon.replace('0', '62')
    assert.deepEqual(await targetOf(lastri), senderIndex(regency.setara.keystore, nomor), 'who does not hide')
  }
})

test('who asks for somebody by NIK does not learn in which regency they are', async () => {
  const nik = '3201015708610005'
  await createByNik(regency, 'Bu Yanti', nik)
  const tarno = await appointElsewhere(regency, 'tarno', '3301')
  const asked = { peristiwa_id: uuidFrom('pindah'), nik, kode_desa: '3301012001', sekeluarga: false }
  await sendOffice(regency, tarno, askPindah, { ...asked, mulai: '2026-11-02', bukti: 'Datang sendiri.' })
  const look = async (who: Actor) => JSON.stringify(await act(regency, who, lookPindah))
  assert.match(await look(tarno), /Cilacap/i)
  assert.doesNotMatch(await look(tarno), /Bogor|3201/i)
  assert.match(await look(actor('budi')), /Bogor/i)
  await regency.testDb.setJam('2026-11-28T09:00:00+07:00')
  assert.doesNotMatch(await look(tarno), /Bogor|3201/i, 'nor when the answer is late')
})

test('the page of a husband tells nobody that his wife is protected', async () => {
  const husband = await createCitizen(regency, 'Pak Jaya')
  const { individu_id } = await createCitizen(regency, 'Bu Jaya')
  await sendOffice(regency, 'budi', joinKeluarga, {
    ...{ peristiwa_id: uuidFrom('gabung'), individu_id, hubungan_keluarga: 3, mulai: '2026-11-02' },
    ...{ nomor_anggota: nomorSementara(husband.individu_id), bukti: 'Buku nikah.' },
  })
  const look = async (who: 'rina' | 'budi') =>
    (await ask(who, 'GET', `/petugas/keluarga/${husband.individu_id}?keperluan=dilayani`)).body
  assert.match(await look('rina'), /Bu Jaya/)
  await sendOffice(regency, 'budi', sealIndividu, {
    ...{ peristiwa_id: uuidFrom('istri'), individu_id, diminta_oleh: 'diri' },
  })
  for (const who of ['rina', 'budi'] as const) {
    assert.doesNotMatch(await look(who), /Bu Jaya|istri/)
    assert.match(await look(who), /Keluarga: 1 orang/)
  }
})

test('a ticket that the village hands out does not tell it of a case that is hidden from it', async () => {
  const kasus = await createCase(regency, 'Sri Wahyuni', 'diajukan', 'khusus')
  assert.equal((await ask('budi', 'GET', `/petugas/kasus/${kasus.perkara_id}`)).statusCode, 200)
  const id = uuidFrom('akses')
  const { individu_id } = kasus.warga
  const said = { peristiwa_id: uuidFrom(id), ke: 'diserahkan', individu_id, dikenal: 'KTP-nya dilihat.' }
  const { hasil } = (await ask('rina', 'POST', `/api/v1/perkara/${id}/openAkses`, said)).json()
  const read = async (ticket: { tiket: string; pin: string }) => (await openCase(site, ticket)).body
  assert.doesNotMatch(await read(hasil), /Membaca usulan Anda/)
  assert.match(await read(hasil), /Siapa yang membuka data Anda/)
  await ask('budi', 'GET', `/petugas/individu/${individu_id}?keperluan=dilayani`)
  assert.doesNotMatch(await read(hasil), /Melayani Anda/, 'a card names no opening')
})

test('a verifikator can’t enter somebody’s case team with their NIK alone: that takes two officers, and is told', async () => {
  const nik = '3201015708610006'
  const individu_id = await createByNik(regency, 'Bu Sekar', nik)
  await sendOffice(regency, 'budi', sealIndividu, {
    ...{ peristiwa_id: uuidFrom('sekar'), individu_id, diminta_oleh: 'diri' },
  })
  const propose = async (who: 'sri' | 'budi', own: string) => {
    const id = uuidFrom('pbi', who)
    const said = { peristiwa_id: uuidFrom(id), ke: 'calon', nik: own, sumber_pbi: 'phk' }
    const { statusCode, body } = await ask(who, 'POST', `/api/v1/perkara/${id}/startPbi`, said)
    return statusCode === 200 ? 'calon' : JSON.parse(body).code
  }
  const nobody = await propose('sri', '3201015708610007')
  assert.equal(await propose('sri', nik), nobody, 'as for a NIK that nobody has')
  assert.equal(
    (await ask('sri', 'GET', `/petugas/individu/${individu_id}?keperluan=dilayani`)).statusCode,
    404,
  )
  assert.equal(await propose('budi', nik), 'calon', 'who works with her')
})

test('an id in a request brings nobody a ticket or a case of somebody who is protected, or lives in another village', async () => {
  const far = await createCitizen(regency, 'Bu Jauh', DESA_LAIN)
  const hidden = await createCitizen(regency, 'Bu Segel')
  await sendOffice(regency, 'budi', sealIndividu, {
    ...{ peristiwa_id: uuidFrom('bu segel'), individu_id: hidden.individu_id, diminta_oleh: 'diri' },
  })
  const send = async (who: 'rina' | 'sri', id: string, tindakan: string, said: object) =>
    (
      await ask(who, 'POST', `/api/v1/perkara/${id}/${tindakan}`, { peristiwa_id: uuidFrom(id), ...said })
    ).json().code
  const usulan = { kode_desa: DESA, kanal: 'loket', jenis_usulan: 'masuk_dtks', sumber_usulan: 'musdes' }
  for (const { individu_id } of [far, hidden]) {
    const id = uuidFrom('usul', individu_id)
    const said = { ...usulan, jalur: 'desa', ke: 'diajukan', individu_id }
    assert.equal(await send('rina', id, 'submitUsulan', said), 'individu.tidak_ada')
    assert.equal(await send('rina', id, 'openRujukan', { ke: 'dibuka', individu_id }), 'individu.tidak_ada')
  }
  // a correction about somebody whom nobody has found: the officer says who it is
  const fakta = { ...orang('Bu Tidak Ada'), kode_desa: DESA }
  const id = uuidFrom('perubahan')
  const wish = { kolom: 'alamat', benar: 'Jalan Melati 5', salah: '', bukti: '', kanal: 'web' } as const
  await act(regency, holderOf(id), (a) =>
    requestPerubahan(a, [{ ...wish, perkara_id: id, fakta, pengusul: 'diri' }]),
  )
  const { individu_id } = hidden
  const said = { ke: 'diubah', individu_id, menurut: 'warga', bukti: 'Datang sendiri.' }
  assert.equal(await send('sri', id, 'checkPerubahan', said), 'individu.tidak_ada')
})
