import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import sharp from 'sharp'
import { createCase, holderOf, sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient, doorsOf } from '../../../../test/support/office-client.ts'
import { act, createCitizen, createRegency, type OfficerName } from '../../../../test/support/regency.ts'
import { findAuditBySubject, openAudit } from '../../../platform/audit/audit-store.ts'
import { joinKeluarga } from '../../../records/individu/keluarga/change-keluarga.ts'
import { recordPerkawinan } from '../../../records/individu/events/family-events.ts'
import { openFotoHunian } from '../../../records/individu/hunian/foto-hunian.ts'
import { recordKepergian } from '../../../records/individu/events/life-events.ts'
import { undoPeristiwa } from '../../../records/individu/events/undo-peristiwa.ts'
import { recordKepesertaan } from '../../../records/individu/aid/record-kepesertaan.ts'
import { shareHunian } from '../../../records/individu/hunian/share-hunian.ts'
import { sealIndividu, unsealIndividu } from '../../../records/individu/protection/seal-individu.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { tellKematian } from '../../../records/padan/kematian/settle-kematian.ts'
import { nomorSementara } from '../../../core/penduduk/individu.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { fotoRoutes } from '../../../intake/usulan/foto-routes.ts'
import { addFoto } from '../../../intake/usulan/foto-store.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { confirmNotes } from '../../../../test/support/aid/catatan-bantuan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(
  regency,
  doorsOf(regency),
  fotoRoutes(regency.setara, '/petugas/foto-hunian', openFotoHunian),
)

const openFamily = (who: OfficerName, individu_id: string) => open(who, individu_id, undefined, 'keluarga')
const open = async (
  who: OfficerName,
  individu_id: string,
  query = 'keperluan=diperiksa',
  page = 'individu',
) => {
  const { statusCode, body } = await ask(who, 'GET', `/petugas/${page}/${individu_id}?${query}`)
  return { statusCode, body: body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ') }
}

/** The logged purposes for which this person's data were opened, oldest first. */
async function openingsOf(individu_id: string): Promise<string[]> {
  return act(regency, 'budi', async (a) => {
    const entries = (await findAuditBySubject(a, individu_id)).filter(
      ({ jenis }) => jenis === 'individu.open',
    )
    const said = await Promise.all(entries.map((entry) => openAudit(a, entry)))
    return said.map((one) => /"keperluan":"(\w+)"/.exec(one?.payload ?? '')?.[1] ?? '')
  })
}

test('no data are shown before the officer has given a purpose; then the person and their cases, with a log entry', async () => {
  const { warga, perkara_id } = await createCase(regency, 'Bu Painem', 'terverifikasi_lapangan')
  const before = (await openingsOf(warga.individu_id)).length
  const asked = await open('budi', warga.individu_id, '')
  assert.match(asked.body, /Untuk apa data orang ini dibuka\?/)
  assert.doesNotMatch(asked.body, /Painem/)
  assert.equal((await openingsOf(warga.individu_id)).length, before)
  const { body } = await open('budi', warga.individu_id, 'keperluan=dilayani')
  assert.match(body, /Nama Bu Painem orangnya atau keluarganya 1 November 2026/)
  assert.match(body, /Yang masih berjalan .* Sudah dikunjungi/)
  assert.equal((await openingsOf(warga.individu_id)).at(-1), 'dilayani')
  const page = await ask('budi', 'GET', `/petugas/individu/${warga.individu_id}?keperluan=dilayani`)
  assert.ok(page.body.includes(`/petugas/kasus/${perkara_id}`))
})

test('each value shows the source that gave it first; for an earlier day the value of that day is shown', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Slamet')
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await act(regency, 'budi', (a) =>
    changeIndividu(a, {
      ...{ individu_id, fakta: { alamat: 'RT 2 RW 5' } },
      ...{ sumber: 'dukcapil', tanggal_sumber: '2026-11-11' },
    }),
  )
  const now = await open('budi', individu_id)
  assert.match(now.body, /Alamat RT 2 RW 5 catatan sipil 11 November 2026/)
  assert.match(now.body, /Nama Pak Slamet orangnya atau keluarganya 1 November 2026/)
  const then = await open('budi', individu_id, 'keperluan=diperiksa&hari=2026-11-11')
  assert.match(then.body, /Belum diketahui NIK, .* alamat.*Keluarga: 1 orang/)
  assert.match(
    (await open('budi', individu_id, 'keperluan=diperiksa&hari=2026-11-09')).body,
    /belum tercatat/,
  )
  const odd = await open('budi', individu_id, 'keperluan=diperiksa&hari=2026-02-31')
  assert.equal(odd.statusCode, 422)
})

test('the village office sees no dwelling and no programme decisions; another village sees nothing', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Tumini')
  assert.equal((await open('rina', individu_id)).statusCode, 200)
  assert.equal((await open('mimin', individu_id)).statusCode, 404)
  assert.equal((await open('darma', individu_id)).statusCode, 403)
  const elsewhere = await createCitizen(regency, 'Pak Cilacap', '3301012001')
  assert.equal((await open('budi', elsewhere.individu_id)).statusCode, 404)
  assert.equal((await open('budi', uuidFrom('nobody'))).statusCode, 404)
})

test('“home again” is offered only for somebody who is away; the village always reads it, and so learns nothing', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Darsono')
  const offers = async (who: OfficerName) =>
    /Pulang sesudah pergi lama/.test((await open(who, individu_id)).body)
  assert.deepEqual([await offers('budi'), await offers('rina')], [false, true])
  await sendOffice(regency, 'budi', recordKepergian, {
    ...{ peristiwa_id: uuidFrom('pergi'), individu_id, kepergian: 'tahanan' },
    ...{ mulai: '2026-11-02', bukti: 'Surat dari lapas.' },
  })
  assert.deepEqual([await offers('budi'), await offers('rina')], [true, true])
  const undo = { individu_id, peristiwa_penting_id: uuidFrom('pergi'), bukti: 'Keliru.' }
  const form = async (who: OfficerName) =>
    (await ask(who, 'GET', `/petugas/individu/undoPeristiwa?individu_id=${individu_id}`)).body
  assert.match(await form('budi'), /Pergi lama, 2 November 2026/)
  assert.doesNotMatch(await form('rina'), /Pergi lama/, 'nor in the list of what can be undone')
  await assert.rejects(
    sendOffice(regency, 'rina', undoPeristiwa, { ...undo, peristiwa_id: uuidFrom('batal') }),
    { code: 'peristiwa.tidak_ada' },
  )
  assert.doesNotMatch((await open('asep', individu_id)).body, /Batalkan/, 'only who may undo is offered it')
})

test('a man’s page offers no pregnancy, and the page of somebody who has died no health insurance', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Imam')
  const offered = async () => {
    const { body } = await ask('budi', 'GET', `/petugas/individu/${individu_id}?keperluan=diperiksa`)
    return ['recordKehamilan', 'reportKelahiran', 'startPbi', 'tellKematian'].filter((name) =>
      body.includes(name),
    )
  }
  await testDb.owner.query("update individu set tanggal_lahir = '1990-08-17' where individu_id = $1", [
    individu_id,
  ])
  const all = await offered()
  assert.equal(all.length, 4)
  await testDb.owner.query("update individu set jenis_kelamin = 'L' where individu_id = $1", [individu_id])
  assert.deepEqual(await offered(), all.slice(2))
  for (const who of ['rina', 'asep'] as const)
    await sendOffice(regency, who, tellKematian, {
      ...{
        peristiwa_id: uuidFrom('duka Imam', who),
        individu_id,
        arah: 'meninggal',
        sumber: who === 'rina' ? 'keluarga' : 'desa',
      },
      bukti: 'Surat kematian.',
    })
  assert.deepEqual(await offered(), ['tellKematian'])
})

test('the family’s page shows the latest fact of each programme, and its history the source', async () => {
  const { individu_id, keluarga_id } = await createCitizen(regency, 'Bu Warsinah')
  const record = (program_bantuan: string, status_kepesertaan: string, mulai: string) =>
    sendOffice(regency, 'budi', recordKepesertaan, {
      peristiwa_id: uuidFrom(program_bantuan, mulai),
      ...{ individu_id, program_bantuan, status_kepesertaan, mulai, bukti: 'Buku tabungannya.' },
    })
  await record('PKH', 'berhenti', '2026-10-05')
  await record('PKH', 'ikut', '2025-01-10')
  await record('PBI', 'ikut', '2024-03-01')
  await record('PBI', 'ikut', '2024-03-01')
  await confirmNotes(regency)
  const { body } = await openFamily('budi', individu_id)
  assert.match(
    body,
    /PBI-JKN\) Bu Warsinah menerima .*PBI-JKN\): menerima \(1 orang\) 1 Maret 2024 · Bantuan · petugas/,
  )
  assert.match(body, /PKH\) keluarganya berhenti .*PKH\): berhenti 5 Oktober 2026 · Bantuan · petugas/)
  const { body: ofVillage } = await open('rina', individu_id)
  assert.match(ofVillage, /Bantuan keluarganya .*PKH\) berhenti/)
  assert.doesNotMatch(ofVillage, /5 Oktober 2026|· petugas/)
  const { rows } = await testDb.owner.query(
    'select program, keluarga_id from kepesertaan order by program, keluarga_id',
  )
  assert.deepEqual(rows, [
    { program: 'PBI', keluarga_id: null },
    ...[1, 2].map(() => ({ program: 'PKH', keluarga_id })),
  ])
  await assert.rejects(record('PKH', 'ikut', '2026-12-01'), { code: 'masukan.tidak_sah' })
  await assert.rejects(record('BANTUAN_LAIN', 'ikut', '2026-01-01'), { code: 'masukan.tidak_sah' })
})

test('only the officers of their case can open a sealed person; unsealing needs two officers', async () => {
  const { warga } = await createCase(regency, 'Bu Kartini', 'terverifikasi_lapangan')
  const { individu_id } = warga
  const sealed = { peristiwa_id: uuidFrom('segel'), individu_id, diminta_oleh: 'diri' }
  await sendOffice(regency, 'budi', sealIndividu, sealed)
  const seen = async (...names: OfficerName[]) =>
    Promise.all(names.map(async (nama) => (await open(nama, individu_id)).statusCode))
  // budi sealed the person and asep visited; rina only wrote the proposal down and is a neighbour
  assert.deepEqual(
    await seen('budi', 'asep', 'sri', 'hendra', 'rina', 'ratna'),
    [200, 200, 404, 404, 404, 404],
  )
  const peristiwa_id = uuidFrom('buka segel')
  const wish = { peristiwa_id, individu_id, diminta_oleh: 'diri' }
  await assert.rejects(sendOffice(regency, 'sri', unsealIndividu, wish), { code: 'individu.tidak_ada' })
  await assert.rejects(sendOffice(regency, 'hendra', unsealIndividu, wish), { code: 'perkara.tanpa_paraf' })
  await sendOffice(regency, 'budi', unsealIndividu, wish)
  assert.deepEqual(await seen('hendra', 'sri'), [200, 404], 'the second human reads whom it is about')
  assert.match(
    (await ask('hendra', 'GET', '/petugas/individu')).body,
    new RegExp(`/petugas/individu/${individu_id}`),
  )
  await sendOffice(regency, 'hendra', unsealIndividu, { peristiwa_id })
  await sendOffice(regency, 'hendra', unsealIndividu, { peristiwa_id })
  assert.deepEqual(await seen('sri', 'rina'), [200, 200])
})

test('the page has the aid of the other members, and the photos of the home, which neighbours don’t see', async () => {
  const { warga, perkara_id } = await createCase(regency, 'Bu Ngatini', 'diajukan', 'langsung')
  const { individu_id } = await createCitizen(regency, 'Ngatno')
  const member = {
    peristiwa_id: uuidFrom('gabung'),
    individu_id,
    nomor_anggota: nomorSementara(warga.individu_id),
  }
  const since = { mulai: '2026-11-05', bukti: 'Kartu keluarga.' }
  await sendOffice(regency, 'budi', joinKeluarga, { ...member, ...since, hubungan_keluarga: 4 })
  const pip = { program_bantuan: 'PIP', status_kepesertaan: 'ikut' }
  const aid = { peristiwa_id: uuidFrom('pip'), individu_id, ...pip, ...since }
  await sendOffice(regency, 'budi', recordKepesertaan, aid)
  await confirmNotes(regency)
  await act(regency, holderOf(perkara_id), async (a) =>
    addFoto(a, await getRow(a, perkara_id), { jpeg: Buffer.from('gambar rumah'), kecil: null }),
  )
  const { body } = await open('budi', warga.individu_id)
  assert.match((await openFamily('budi', warga.individu_id)).body, /Program Indonesia Pintar \(PIP\) Ngatno/)
  assert.match(body, /Foto dari pengusul 1/)
  const neighbour = await createCitizen(regency, 'Bu Rodiah')
  const home = { individu_id: neighbour.individu_id, nomor_anggota: nomorSementara(individu_id) }
  const share = (serumah: string) =>
    sendOffice(regency, 'rina', shareHunian, { peristiwa_id: uuidFrom(serumah), ...home, serumah })
  await share('ya')
  assert.match(
    (await openFamily('budi', neighbour.individu_id)).body,
    /Indonesia Pintar \(PIP\) keluarga lain/,
  )
  await share('tidak')
  assert.doesNotMatch((await openFamily('budi', neighbour.individu_id)).body, /keluarga lain di rumahnya/)
  assert.doesNotMatch((await open('rina', warga.individu_id)).body, /Foto (kunjungan|dari)|\(PIP\) Ngatno/)
})

test('the village office does not read who has a disability or is pregnant, about the person or the family', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Sumarni')
  const fakta = { disabilitas: ['berjalan'], hamil_sampai: '2027-03-01' }
  await act(regency, 'budi', (a) =>
    changeIndividu(a, { individu_id, fakta, sumber: 'warga', tanggal_sumber: '2026-11-02' }),
  )
  assert.match(
    (await open('budi', individu_id)).body,
    /Disabilitas berjalan .*Kehamilan anaknya kira-kira lahir 31 Desember 2026/,
  )
  assert.doesNotMatch((await open('rina', individu_id)).body, /Disabilitas berjalan|kira-kira lahir/)
})

test('whoever visits a family without a case adds photos of its home; neighbours see none, and the person reads who did', async () => {
  const { individu_id } = await createCitizen(regency, 'Mbah Wiryo')
  const path = `/petugas/individu/${individu_id}`
  const jpeg = await sharp({ create: { width: 40, height: 30, channels: 3, background: '#963' } })
    .jpeg()
    .toBuffer()
  const form = new FormData()
  form.set('foto', new Blob([new Uint8Array(jpeg)]), 'rumah.jpg')
  const send = (who: OfficerName) => ask(who, 'POST', `${path}/foto`, form)
  const sent = await send('asep')
  assert.equal(sent.headers.location, `${path}?keperluan=diperiksa&foto=ada`)
  const { body } = await ask('budi', 'GET', `${path}?keperluan=diperiksa`)
  const [picture = ''] = /\/petugas\/foto-hunian\/[0-9a-f-]+/.exec(body) ?? []
  assert.equal((await ask('budi', 'GET', picture)).headers['content-type'], 'image/jpeg')
  assert.equal((await ask('rina', 'GET', picture)).statusCode, 403)
  assert.equal((await send('rina')).statusCode, 403)
  assert.doesNotMatch((await ask('rina', 'GET', `${path}?keperluan=diperiksa`)).body, /foto-hunian/)
})

test('a page tells what others recorded about the family, a word of death that waits for a second one, and the family of who has died', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Sastro')
  const bride = (await createCitizen(regency, 'Bu Surti')).individu_id
  await sendOffice(regency, 'budi', recordPerkawinan, {
    ...{ peristiwa_id: uuidFrom('nikah'), individu_id: bride, nomor_pasangan: nomorSementara(individu_id) },
    ...{ mulai: '2026-11-05', bukti: 'Buku nikah.', tinggal: 'keluarga_baru' },
  })
  assert.match((await open('budi', individu_id)).body, /Riwayat .*Perkawinan 5 November 2026 · Buku nikah/)
  const tell = (who: OfficerName) =>
    sendOffice(regency, who, tellKematian, {
      ...{
        peristiwa_id: uuidFrom('duka', who),
        individu_id,
        arah: 'meninggal',
        sumber: who === 'rina' ? 'keluarga' : 'desa',
      },
      bukti: 'Kata anaknya.',
    })
  await tell('rina')
  assert.match(
    (await open('budi', individu_id)).body,
    /Kabar meninggal [\w ]+ · keluarganya · menunggu sumber kedua/,
  )
  await tell('budi')
  const { body } = await open('budi', individu_id)
  assert.match(
    (await openFamily('budi', individu_id)).body,
    /Pak Sastro Meninggal .*Keluarga: 1 orang .*Bu Surti/,
  )
  assert.doesNotMatch(body, /menunggu sumber kedua|belum tercatat dalam keluarga/)
})
