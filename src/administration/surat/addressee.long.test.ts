import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, afterEach, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { readLetterTexts, readText } from '../../../test/support/files/pdf-text.ts'
import { createRegisterDesk } from '../../../test/support/files/register-files.ts'
import { clientOf } from '../../../test/support/office-client.ts'
import { createFive, payFive } from '../../../test/support/records/family-of-five.ts'
import { act, createRegency, DESA, type OfficerName } from '../../../test/support/regency.ts'
import type { Need } from '../../core/form/need-question.ts'
import type { KodeKabar } from '../../core/kabar/kabar.ts'
import { insertKabar } from '../../core/kabar/kabar-store.ts'
import { recordNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { sealIndividu } from '../../core/penduduk/change-individu.ts'
import { RANAH } from '../../core/penduduk/disabilitas.ts'

// Who gets a letter at all, and whose name stands on it.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app, close, send } = await createRegisterDesk(regency)
const ask = clientOf(app)
const { owner } = testDb
after(async () => {
  await close()
  await testDb.close()
})
afterEach(() => owner.query("update kabar set status = 'batal', sampai_pada = null"))

async function post(who: OfficerName, path: string, input: object): Promise<string> {
  const sent = { peristiwa_id: randomUUID(), ...input }
  const { statusCode, body } = await ask(who, 'POST', `/api/v1/${path}`, sent)
  assert.equal(statusCode, 200, body)
  return sent.peristiwa_id
}

function record(tindakan: string, individu_id: string, said: object): Promise<string> {
  return post('budi', `individu/${tindakan}`, {
    individu_id,
    mulai: '2026-11-01',
    bukti: 'Kunjungan',
    ...said,
  })
}

async function print(who: OfficerName, query = '') {
  const cetakan_id = randomUUID()
  const answer = await ask(who, 'GET', `/petugas/kabar/surat.pdf?cetakan=${cetakan_id}${query}`)
  assert.equal(answer.statusCode, 200, answer.body)
  const { rawPayload } = answer
  return { cetakan_id, all: readText(rawPayload).join('\n'), text: readLetterTexts(rawPayload).join('\n') }
}

async function listWaiting(): Promise<string[]> {
  const { rows } = await owner.query(`select nama_lengkap || ' ' || kode as one
    from kabar join individu using (individu_id) where status = 'antre' order by 1`)
  return rows.map(({ one }) => one)
}

function notify(individu_id: string, kode: KodeKabar): Promise<void> {
  const about = { kode, pembawa: 'desa', periode: '2026-11', kode_desa: DESA, kode_kabkota: '3201' } as const
  return act(regency, 'sistem', (a) => insertKabar(a, [{ ...about, individu_id }]))
}

function need(individu_id: string, needs: Need[]): Promise<void> {
  const entry = { akomodasi_id: randomUUID(), individu_id, kode_kabkota: '3201', perkara_id: null }
  return act(regency, 'sistem', (a) => recordNeeds(a, [{ ...entry, taraf: 'tetap', needs }]))
}

const NONE = {
  kesulitan: Object.fromEntries(RANAH.map((one) => [one, 'tidak_sulit'])),
  sakit_menahun: 'tidak',
}

test('from unknown to none, and back, nobody is written to', async () => {
  const { of } = await createFive(regency, 'Sehat')
  await record('recordDisabilitas', of('Ibu'), NONE)
  await record('correctIndividu', of('Bapak'), { menurut: 'dokumen', pekerjaan: 1, pendidikan: 1 })
  const peristiwa_penting_id = await record('recordSekolah', of('Tengah'), { kelas_sekolah: 0 })
  await record('undoPeristiwa', of('Tengah'), { peristiwa_penting_id, mulai: undefined })
  assert.deepEqual(await listWaiting(), [])
  await record('recordSekolah', of('Tengah'), { kelas_sekolah: 5 })
  assert.deepEqual(await listWaiting(), ['Tengah Sehat individu.berubah'])
})

test('what is first copied from her papers is no change, but its correction is', async () => {
  const { of } = await createFive(regency, 'Salin')
  const copied = { menurut: 'dokumen', nama_ibu_kandung: 'Aminah', tempat_lahir: 'Bogor' }
  await record('correctIndividu', of('Bapak'), copied)
  assert.deepEqual(await listWaiting(), [])
  await record('correctIndividu', of('Bapak'), { menurut: 'dokumen', tempat_lahir: 'Depok' })
  assert.deepEqual(await listWaiting(), ['Bapak Salin individu.berubah'])
})

test('only the closed letter says what was recorded, and it leaves out the same day’s "none"', async () => {
  const { of } = await createFive(regency, 'Catat')
  await record('recordDisabilitas', of('Bapak'), {
    kesulitan: { melihat: 'tidak_bisa' },
    sakit_menahun: 'ya',
  })
  await record('recordDisabilitas', of('Ibu'), NONE)
  await record('recordKehamilan', of('Ibu'), { mulai: undefined, perkiraan_lahir: '2027-03-01' })
  const { text } = await print('budi', '&untuk=desa')
  assert.match(text, /^Kabar untuk Bapak Catat .*sangat sulit bagi Anda: melihat.*ada sakit menahun/m)
  assert.match(text, /^Kabar untuk Ibu Catat (?!.*disabilitas).*Perkiraan lahir: 1 Maret 2027/m)
  assert.doesNotMatch((await print('rina')).all, /sulit|sakit|hamil/)
})

test('an import that is undone is told only to those who had a letter about it', async () => {
  const rows = ['Tahu', 'Tunggu', 'Lelap'].map((nama, at) => ({
    nik: `32010150018000${at + 1}1`,
    no_kk: `32010101011000${at + 1}1`,
    nama_lengkap: `Ni ${nama}`,
    tanggal_lahir: '1980-01-10',
  }))
  const impor_id = await send(rows, { tujuan: 'usulan' }, 'rina')
  const tell = async (nama: string): Promise<void> => {
    const found = await owner.query(
      `select p.* from perkara p join individu using (individu_id) where jenis = 'usulan' and nama_lengkap = $1`,
      [nama],
    )
    const notice = { ...found.rows[0], kode: 'usulan.belum_ditemui', pembawa: 'desa' }
    await act(regency, 'sistem', (a) => insertKabar(a, [notice]))
  }
  await tell('Ni Tahu')
  await post('rina', 'kabar/handCetakan', { cetakan_id: (await print('rina')).cetakan_id })
  await tell('Ni Tunggu')
  await post('rina', 'impor/takeBackImpor', { impor_id })
  assert.match((await print('rina')).text, /^Kabar untuk Ni Tahu .*sudah dibatalkan[^\n]*$/)
})

test('a child’s letter goes to his mother in the form that either has asked, and arrives as his', async () => {
  for (const asker of ['Ibu', 'Bayi'] as const) {
    const { of } = await createFive(regency, `Asuh${asker}`, { without: 'Bapak' })
    await need(of(asker), ['mudah'])
    await notify(of('Bayi'), 'usulan.perlu_dilengkapi')
    await notify(of('Ibu'), 'usulan.perlu_dilengkapi')
    assert.doesNotMatch((await print('rina')).all, /Asuh/, 'the village would see the form')
    const { text, cetakan_id } = await print('budi')
    assert.match(text, /^Kabar untuk Ibu Asuh\w+, tentang Bayi Asuh.*Kami perlu sesuatu dari Anda/m)
    assert.match(text, /^Kabar untuk Ibu Asuh\w+ .*Kami perlu sesuatu dari Anda/m)
    await post('budi', 'kabar/handCetakan', { cetakan_id })
    assert.deepEqual(await listWaiting(), [])
  }
})

test('a child’s result joins his mother’s letter, which states the amount once', async () => {
  const family = await createFive(regency, 'Satu', { without: 'Bapak', desil: 1 })
  const { of } = family
  await payFive(regency, family, 'BPNT', [])
  await need(of('Ibu'), ['mudah'])
  for (const one of ['Bayi', 'Ibu', 'Sulung'] as const) await notify(of(one), 'penetapan.hasil')
  await notify(of('Bayi'), 'usulan.perlu_dilengkapi')
  const { text } = await print('budi', '&untuk=desa')
  const all = [text, (await print('budi')).text].join('\n')
  const [own = '', ...more] = all.match(/^Kabar untuk Ibu Satu.*/gm) ?? []
  assert.deepEqual(more, [])
  assert.match(own, /^Kabar untuk Ibu Satu (?!,).*Rp200\.000.*tentang Bayi Satu\. Kami perlu sesuatu/)
  assert.doesNotMatch(own, /Sulung/)
  assert.equal(own.match(/Program Sembako \(BPNT\): /g)?.length, 1)
})

test('a child whose guardian is of another family keeps the letter with his family’s aid', async () => {
  const [family, aunt] = [await createFive(regency, 'Jauh', { desil: 1 }), await createFive(regency, 'Bibi')]
  await payFive(regency, family, 'BPNT', [])
  await record('correctIndividu', aunt.of('Ibu'), { menurut: 'dokumen', nik: '3201014205840002' })
  await need(aunt.of('Ibu'), ['mudah'])
  const named = { individu_id: family.of('Bayi'), cara_terima: 'wali', wakil_id: aunt.of('Ibu') }
  await post('hendra', 'individu/recordKuasa', {
    peristiwa_id: await post('budi', 'individu/recordKuasa', named),
  })
  await owner.query("update kabar set status = 'batal'")
  for (const one of [family.of('Bayi'), aunt.of('Ibu')]) await notify(one, 'penetapan.hasil')
  const all = [(await print('budi', '&untuk=desa')).text, (await print('budi')).text].join('\n')
  assert.match(all, /^Kabar untuk Ibu Bibi, tentang Bayi Jauh.*Rp200\.000/m)
  assert.doesNotMatch(all, /^Kabar untuk Ibu Bibi (?!,).*Rp200\.000/m)
})

test('a named guardian comes before the family’s adult, also on the delivery sheet', async () => {
  const [{ of }, aunt] = [await createFive(regency, 'Titip'), await createFive(regency, 'Wali')]
  await record('correctIndividu', aunt.of('Ibu'), { menurut: 'dokumen', nik: '3201014205840001' })
  await owner.query("update kabar set status = 'batal'")
  const named = { individu_id: of('Tengah'), cara_terima: 'wali', wakil_id: aunt.of('Ibu') }
  await post('hendra', 'individu/recordKuasa', {
    peristiwa_id: await post('budi', 'individu/recordKuasa', named),
  })
  await notify(of('Tengah'), 'pbi.aktif')
  const { all, text } = await print('budi', '&untuk=desa')
  assert.match(text, /^Kabar untuk Ibu Wali, tentang Tengah Titip/)
  assert.match(all.split('Kabar untuk')[0] ?? '', /Ibu Wali/)
})

test('no guardian is named for a complaint, an older child’s health, a child to be seen alone, or if she is sealed', async () => {
  const [own, alone, left] = [
    await createFive(regency, 'Sendiri'),
    await createFive(regency, 'Sepi'),
    await createFive(regency, 'Tinggal', { without: 'Bapak' }),
  ]
  await notify(own.of('Bayi'), 'individu.darurat')
  await notify(alone.of('Bayi'), 'usulan.janji')
  await record('recordDisabilitas', own.of('Tengah'), { kesulitan: { melihat: 'tidak_bisa' } })
  await need(alone.of('Tengah'), ['sendirian'])
  await notify(alone.of('Tengah'), 'pbi.aktif')
  for (const adult of ['Ibu', 'Sulung'] as const)
    await act(regency, 'sistem', (a) =>
      sealIndividu(a, { individu_id: left.of(adult), sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
    )
  await notify(left.of('Bayi'), 'pbi.aktif')
  const prints = [await print('budi', '&untuk=desa'), await print('budi'), await print('rina')]
  const all = prints.map((one) => one.all).join('\n')
  for (const nama of ['Bayi Sendiri', 'Tengah Sendiri', 'Tengah Sepi', 'Bayi Sepi', 'Bayi Tinggal'])
    assert.ok(all.includes(`Kabar untuk ${nama} `), nama)
  assert.doesNotMatch(all, /Ibu|Bapak|Sulung/)
})
