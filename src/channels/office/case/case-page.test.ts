import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, readCase, step, WORDS, WELL_OFF } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { createPasangan, mergePasangan } from '../../../../test/support/records/pasangan.ts'
import { act, createRegency, createCitizen, listCitizen } from '../../../../test/support/regency.ts'
import { findAuditBySubject, openAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { recordCatatan } from '../../../core/perkara/catatan.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { ALASAN_TIDAK_LAYAK } from '../../../core/aturan/alasan.ts'
import { addFoto } from '../../../intake/usulan/foto-store.ts'
import { usulan } from '../../../intake/usulan/steps.ts'
import { storeEarlier } from '../../../../test/support/aid/catatan-bantuan.ts'
import { recordHunian262 } from '../../../core/penduduk/hunian/record-hunian.ts'
import { tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

/** What this person can read about who opened their data. */
async function openingsOf(individu_id: string): Promise<string[]> {
  return act(regency, 'budi', async (a) => {
    const entries = await findAuditBySubject(a, individu_id)
    const opened = entries.filter(({ jenis }) => jenis === 'individu.open')
    return Promise.all(opened.map(async (entry) => (await openAudit(a, entry))?.payload ?? ''))
  })
}

/** A proposal with findings from everybody: the family, a field officer, the civil registry and the verifikator. */
async function createRichCase() {
  const { perkara_id, warga } = await createCase(regency, 'Bu Painem', 'usul_tidak_layak')
  await act(regency, 'sistem', async (a) => {
    const perkara = await getRow(a, perkara_id)
    const catatan_id = uuidFrom('catatan', perkara_id)
    await recordCatatan(a, usulan, [{ catatan_id, perkara, jenis: 'bukti', isi: 'Dinding sudah roboh.' }])
    await addFoto(a, perkara, { jpeg: Buffer.from('gambar'), kecil: Buffer.from('kecil') })
    const answer = { status: 'padan_sebagian', kolom_beda: ['tanggal_lahir'], sumber: 'dukcapil' }
    const { individu_id } = warga
    await insertRows(a.tx, 'pemadanan', [
      { ...answer, pemadanan_id: uuidFrom('jawaban'), individu_id, kode_kabkota: '3201' },
    ])
  })
  const other = await createCitizen(regency, 'Bu Paenem')
  await createPasangan(regency, warga.individu_id, other.individu_id)
  return { perkara_id, individu_id: warga.individu_id }
}

test('a case page has everything for a decision, and the person can read that it was opened', async () => {
  const { perkara_id, individu_id } = await createRichCase()
  const { statusCode, body, headers } = await ask('hendra', 'GET', `/petugas/kasus/${perkara_id}`)
  assert.equal(statusCode, 200)
  assert.equal(headers['cache-control'], 'no-store')
  const parts = {
    person: /<h1>Benarkah orang ini tidak layak\?<.*?>Bu Painem<[\s\S]*1961/,
    said: /Keterangan tambahan[\s\S]*Dinding sudah roboh\./,
    foto: /href="(\/petugas\/foto\/[0-9a-f-]{36})"><img src="\1\?kecil=ya" alt="Lihat"/,
    visit: /Datang ke rumah[\s\S]*Ditemui di rumah bersama ketua RT\./,
    evidence: new RegExp(WELL_OFF.bukti),
    registry: /Catatan sipil[\s\S]*Tanggal lahir/,
    history: new RegExp(`Riwayat: 5 langkah[\\s\\S]*${WORDS}`),
  }
  for (const [name, pattern] of Object.entries(parts)) assert.match(body, pattern, name)
  assert.match((await ask('ratna', 'GET', `/petugas/kasus/${perkara_id}`)).body, /Mungkin sudah tercatat/)
  const openings = await openingsOf(individu_id)
  assert.equal(openings.length, 2, 'two officers opened it')
  for (const words of openings) assert.match(words, /"keperluan":"usulan"/)
})

test('a case leads with its photograph and findings, and states each criterion as it was found', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Bu Warsih', 'terverifikasi_lapangan')
  await act(regency, 'sistem', async (a) => {
    await addFoto(a, await getRow(a, perkara_id), { jpeg: Buffer.from('rumah'), kecil: Buffer.from('kecil') })
    const seen = { ...tickedKriteria(['lantai_tanah']), tanpa_jamban: false, keluarga_id: warga.keluarga_id }
    await recordHunian262(a, [
      { ...seen, sumber: 'dtsen', tanggal_sumber: '2026-11-01', kode_kabkota: '3201' },
    ])
  })
  const { body } = await ask('budi', 'GET', `/petugas/kasus/${perkara_id}`)
  assert.match(
    body,
    /<img .*<h2>Kunjungan.*Lantai tanah.*Punya jamban sendiri.*class="fold".*Siapa orangnya/s,
  )
  assert.doesNotMatch(body, /Tidak punya|type="radio"[^>]* checked/)
  assert.match(body, /Belum ditanyakan<.*?>Tempat tinggal(, [^,<]+){5}, Listrik</)
  assert.match(body, /class="to-decision" href="#([\w-]+)".*<form id="\1"/s)
  await testDb.setJam('2026-11-10T12:00:00+07:00')
  const card = { fakta: { tanggal_lahir: '1950-02-03' }, sumber: 'dokumen', tanggal_sumber: '2026-11-10' }
  await act(regency, 'sistem', (a) => changeIndividu(a, { individu_id: warga.individu_id, ...card }))
  const differing = await ask('budi', 'GET', `/petugas/kasus/${perkara_id}`)
  assert.match(differing.body, /<h2>Siapa orangnya.*?<tbody><tr><td>Tanggal lahir.*<img /s)
  assert.ok(!listFolded(differing.body).includes('Siapa orangnya'))
})

function listFolded(body: string): string[] {
  return [...body.matchAll(/<details class="fold"><summary.*?<b>([^<:]+)/gs)].map(([, title = '']) => title)
}

test('a task opens on its question and folds what it does not need; who has no turn gets the name', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Atang', 'perlu_perbaikan')
  const read = async (who: Parameters<typeof ask>[0]) =>
    (await ask(who, 'GET', `/petugas/kasus/${perkara_id}`)).body
  const body = await read('budi')
  assert.match(body, /<h1>Apakah ini orang yang sama\?<.*?>Pak Atang<.*?Jatuh tempo/s)
  assert.deepEqual(listFolded(body).toSorted(), [
    'Keluarga',
    'Kunjungan',
    'Orangnya',
    'Riwayat',
    'Tambah foto',
    'Verifikasi',
  ])
  assert.match(body, /<b>Verifikasi<\/b> <span class="hint">layak · dicatat 10 Nov · /)
  assert.match(await read('rina'), /<h1>Data mana yang keliru\?</)
  assert.match(await read('hendra'), /<h1>Pak Atang</)
})

test('a form says "Bila keliru" only where its act can be undone, and warns where it is final', async () => {
  assert.match((await ask('hendra', 'GET', '/petugas/pengesahan/freezeBatch')).body, /Bila keliru/)
  const repeatable = await ask('hendra', 'GET', '/petugas/pengesahan/printSurat')
  const final = await ask('rina', 'GET', '/petugas/musyawarah/recordMusyawarah')
  assert.equal(repeatable.statusCode, 200)
  assert.match(final.body, /Catatan musyawarah tetap tersimpan/)
  assert.doesNotMatch(repeatable.body + final.body, /Bila keliru/)
})

test('the API returns the same data about a case as its page, and the possible steps', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Slamet', 'terverifikasi_lapangan')
  const answer = await ask('budi', 'GET', `/api/v1/perkara/${perkara_id}`)
  const { judul, bagian, langkah } = answer.json<{
    judul: string
    bagian: { title: string }[]
    langkah: { ke: string; masalah?: object }[]
  }>()
  assert.doesNotMatch(answer.body, /"lead"|"gist"/)
  assert.equal(judul, 'Pak Slamet')
  assert.deepEqual(
    bagian.map(({ title }) => title),
    ['Siapa orangnya', 'Orangnya', 'Kunjungan', 'Keluarga: 1 orang, belum tercatat menerima bantuan'],
  )
  assert.ok(langkah.some(({ ke, masalah }) => ke === 'layak' && !masalah))
})

test('aid that only an imported list knows is told too, with its source', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Bu Sumirah', 'terverifikasi_lapangan')
  const fact = { status: 'ikut', individu_id: null, sumber: 'SIKS-NG', tanggal_sumber: '2026-09-30' } as const
  const [pkh, bpnt] = ['PKH', 'BPNT'].map((program) => ({
    ...{ ...fact, program, kepesertaan_id: uuidFrom(perkara_id, program), keluarga_id: warga.keluarga_id },
    kode_kabkota: '3201',
  }))
  assert.ok(pkh && bpnt)
  await storeEarlier(regency, [pkh, { ...bpnt, status: 'berhenti' }])
  const { body } = await ask('budi', 'GET', `/petugas/kasus/${perkara_id}`)
  assert.match(body, /Keluarga: 1 orang, menerima PKH<[^]*Bantuan menurut catatan[^]*SIKS-NG/)
  assert.doesNotMatch(body, /belum tercatat menerima bantuan/)
})

test('who completes a proposal reads what is missing, and that a year is a year and no NIK is a NIK', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Mbah Tumini', 'daftar_awal')
  const fakta = { nik: '33070257', tanggal_lahir: '1948-01-01', presisi_tanggal: 'tahun' } as const
  const source = { sumber: 'impor', tanggal_sumber: '2026-11-01' }
  await act(regency, 'sistem', (a) => changeIndividu(a, { individu_id: warga.individu_id, fakta, ...source }))
  await step(regency, perkara_id, 'budi', 'requestCompletion', 'perlu_dilengkapi')
  const { body } = await ask('rina', 'GET', `/petugas/kasus/${perkara_id}`)
  const text = body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
  assert.match(text, new RegExp(`Yang diminta: ${WORDS}`))
  assert.match(text, /NIK belum ada; tertulis 33070257 Lahir 1948 /)
})

test('the village reads before its meeting that somebody is listed already, also under a record that was merged', async () => {
  const { perkara_id, warga } = await createCase(regency, 'UMI', 'daftar_awal')
  const listed = await createCitizen(regency, 'Umi Kalsum')
  await listCitizen(regency, listed.individu_id, '2025-12')
  const card = { fakta: { nik: '3201015708610088' }, sumber: 'dokumen', tanggal_sumber: '2026-11-01' }
  await act(regency, 'sistem', (a) => changeIndividu(a, { individu_id: listed.individu_id, ...card }))
  const read = async () => (await ask('rina', 'GET', `/petugas/kasus/${perkara_id}`)).body
  assert.doesNotMatch(await read(), /Sudah terdaftar/)
  await mergePasangan(regency, await createPasangan(regency, listed.individu_id, warga.individu_id))
  assert.match(await read(), /Sudah terdaftar[^]*?sejak Desember 2025[^]*?3201015708610088/)
})

test('somebody who is dead according to the registry: the village writes down what the family says, from the case', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Karto Dimejo', 'daftar_awal')
  const { individu_id } = warga
  const answer = { status: 'meninggal', kolom_beda: [], sumber: 'dukcapil', kode_kabkota: '3201' }
  await act(regency, 'sistem', (a) =>
    insertRows(a.tx, 'pemadanan', [{ ...answer, pemadanan_id: uuidFrom('wafat'), individu_id }]),
  )
  const { body } = await ask('rina', 'GET', `/petugas/kasus/${perkara_id}`)
  const [, url = ''] = /Tanya keluarganya[^]*?href="([^"]+)"/.exec(body) ?? []
  assert.ok(!listFolded(body).includes('Catatan sipil'))
  assert.match((await ask('rina', 'GET', url)).body, /Orangnya masih hidup/)
})

test('a case that is due when a window closes names the last open day, on its page and in the list', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Tepat', 'layak')
  assert.match((await ask('hendra', 'GET', `/petugas/kasus/${perkara_id}`)).body, /Jatuh tempo 17 Nov/)
  assert.match((await ask('hendra', 'GET', '/petugas/tugas?jenis=usulan&bagian=semua')).body, /7 hari lagi/)
})

test('without scripts, the text for a chosen reason appears when the form comes back, before it is saved', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Tarni', 'terverifikasi_lapangan')
  const url = `/petugas/kasus/${perkara_id}`
  const { urutan } = await readCase(regency, perkara_id)
  const typed = (kata: string) => ({
    peristiwa_id: uuidFrom(perkara_id, 'tanpa skrip'),
    [`${perkara_id}.langkah`]: 'verifyUsulan.usul_tidak_layak',
    [`${perkara_id}.urutan`]: String(urutan),
    [`${perkara_id}.alasan`]: 'mampu',
    [`${perkara_id}.bukti`]: 'Rumah dua lantai.',
    [`${perkara_id}.kata`]: kata,
  })
  const back = await ask('budi', 'POST', url, typed(''))
  const { kata } = ALASAN_TIDAK_LAYAK.mampu
  assert.match(back.body, new RegExp(`Kata ini disiapkan[\\s\\S]*<textarea[^>]*>${kata}`))
  assert.equal((await readCase(regency, perkara_id)).status, 'terverifikasi_lapangan')
  assert.equal((await ask('budi', 'POST', url, typed(kata))).statusCode, 303)
  assert.equal((await readCase(regency, perkara_id)).status, 'usul_tidak_layak')
})

test('no data and no log entry for a case that does not exist, is in another regency, or does not concern the role', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Pak Jauh')
  const statusOf = async (who: Parameters<typeof ask>[0], id = perkara_id) =>
    (await ask(who, 'GET', `/petugas/kasus/${id}`)).statusCode
  assert.equal(await statusOf(''), 401)
  assert.equal(await statusOf('tuti'), 403, 'an inspector has no part in proposals')
  assert.equal(await statusOf('mimin'), 404, 'of another village')
  assert.equal(await statusOf('wayan'), 404, 'not drawn for an interview')
  assert.equal(await statusOf('budi', uuidFrom('tidak ada')), 404)
  assert.equal(await statusOf('budi', 'x'), 404)
  assert.deepEqual(await openingsOf(warga.individu_id), [])
})
