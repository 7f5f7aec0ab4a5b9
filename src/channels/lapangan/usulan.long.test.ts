import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createFieldOffice } from '../../../test/support/field/field-office.ts'
import { createFieldClient } from '../../../test/support/field/lapangan.ts'
import { eraseAll, Markers } from '../../../test/support/records/markers.ts'
import { orang } from '../../../test/support/people.ts'
import { act, actor, DESA, type OfficerName } from '../../../test/support/regency.ts'
import { playSurvei } from '../../../test/support/measures/survei.ts'
import { createTiket } from '../../platform/lib/codes/crockford.ts'
import { sealIndividu } from '../../core/penduduk/change-individu.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { SECOND_HOLDER_JOB } from '../../core/penduduk/search/second-holder.ts'
import { pairSecondHolders } from '../../records/ganda/pair-second-holders.ts'
import { openModelIndividu as openModel } from '../../records/linkage/model-individu.ts'
import { INSTRUMEN, type Jawaban } from '../../fieldwork/kiriman/instrumen/instrumen.ts'
import type { Kiriman, Slip } from '../../fieldwork/kiriman/protocol.ts'

const office = await createFieldOffice()
after(() => office.close())
const { regency, count } = office
const { ask, openPhone } = createFieldClient(regency)
const query = async (text: string, ...values: unknown[]) =>
  (await office.testDb.owner.query(text, values)).rows

async function setOut(nama: OfficerName) {
  const phone = await openPhone(nama)
  const { daftar_id, hari, usulan } = await phone.download()
  const [tugas] = usulan?.tugas ?? []
  assert.ok(usulan && tugas)
  const unused = [...usulan.slip]
  const write = (anggota: Jawaban[], jawaban: Jawaban = {}): Kiriman & { slip: Slip } => ({
    kiriman_id: randomUUID(),
    nomor: 1,
    versi: INSTRUMEN.versi,
    daftar_id,
    sasaran: tugas.sasaran,
    tanggal: hari,
    jawaban: { kode_desa: DESA, alamat: `Gubuk ${unused.length} menurut ${nama}`, ...jawaban },
    anggota,
    foto: [],
    slip: unused.pop() ?? assert.fail('no slip is left'),
  })
  return { ...phone, write }
}
const [asep, dewi] = [await setOut('asep'), await setOut('dewi')]

function person(nama_lengkap: string, umur: number, hubungan_keluarga = 1, more: Jawaban = {}): Jawaban {
  return { nama_lengkap, umur, hubungan_keluarga, jenis_kelamin: 'P', ...more }
}

async function openSlip({ tiket, pin }: Slip): Promise<string> {
  const headers = { 'content-type': 'application/x-www-form-urlencoded' }
  const payload = new URLSearchParams({ tiket, pin }).toString()
  return (await office.app.inject({ method: 'POST', url: '/kasus', headers, payload })).body
}

const readFamily = (surname: string) =>
  query(
    `select count(distinct i.individu_id)::int as orang, count(distinct p.perkara_id)::int as usulan,
       count(distinct a.keluarga_id)::int as keluarga
     from individu i join anggota_keluarga a using (individu_id, kode_kabkota) left join perkara p
       on p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota and p.jenis = 'usulan' where i.nama_lengkap like $1`,
    `% ${surname}`,
  )
const OPENED = /Diusulkan petugas di lapangan/
const WAITING = /belum tercatat di kantor/
const WRONG = /tidak cocok/

test('a slip says that nothing is recorded yet, however often it is tried, and then opens the proposal', async () => {
  const titik = { lintang: -6.48231, bujur: 106.83117, akurasi_m: 9 }
  const sent = asep.write([person('Iyem Satu', 70), person('Cucu Satu', 9, 6)], { titik, setuju_titik: true })
  for (let n = 0; n < 6; n++) assert.match(await openSlip(sent.slip), WAITING)
  assert.match(await openSlip({ ...sent.slip, pin: '000000' }), WRONG)
  const [receipt] = await Promise.all([asep.send(sent), asep.send(sent)])
  assert.deepEqual(receipt.tiket[0], { nama_lengkap: 'Iyem Satu', ...sent.slip })
  assert.deepEqual(await readFamily('Satu'), [{ orang: 2, usulan: 2, keluarga: 1 }])
  assert.match(await openSlip(sent.slip), OPENED)
  const findTask = async (phone: typeof asep) =>
    (await phone.download()).tugas.find(({ judul }) => judul === 'Iyem Satu')
  assert.equal(await findTask(asep), undefined, 'who proposes does not visit')
  assert.deepEqual((await findTask(dewi))?.titik, titik)
  await ask('budi', 'POST', '/api/v1/tiket/givePin', { peristiwa_id: randomUUID(), tiket: sent.slip.tiket })
  assert.match(await openSlip(sent.slip), WRONG, 'a replaced PIN does not say that nothing has arrived')
})

test('one family from two phones at once is one, with the member whom only one has met, and both slips open it', async () => {
  const first = asep.write([person('Minah Dua', 40), person('Neng Dua', 12, 4)])
  const second = dewi.write([person('MINAH Dua', 42), person('Neng Dua', 11, 4), person('Bayi Dua', 0, 4)])
  const receipts = await Promise.all([asep.send(first), dewi.send(second)])
  assert.deepEqual(await readFamily('Dua'), [{ orang: 3, usulan: 3, keluarga: 1 }])
  assert.match(receipts.flatMap(({ pesan }) => pesan).join(), /Neng Dua sudah diusulkan/)
  for (const { slip } of [first, second]) assert.match(await openSlip(slip), OPENED)
})

test('a lone namesake is the same at the same address, and otherwise the verifier chooses', async () => {
  const widow = [person('Siti Tiga', 71)]
  await asep.send(asep.write(widow, { alamat: 'RT 03/RW 01' }))
  assert.equal((await dewi.send(dewi.write(widow, { alamat: 'rt 03 rw 01' }))).status, 'diterapkan')
  const other = dewi.write(widow)
  assert.match((await dewi.send(other)).pesan.join(), /baru saja diusulkan/)
  assert.deepEqual(await readFamily('Tiga'), [{ orang: 1, usulan: 1, keluarga: 1 }])
  assert.match(await openSlip(other.slip), WAITING)
  const [{ terima_id }] = await query('select terima_id from kiriman where kiriman_id = $1', other.kiriman_id)
  assert.match(
    (await ask('budi', 'GET', `/petugas/kiriman/lihat/${terima_id}`)).body,
    /Mungkin sudah diusulkan/,
  )
  const settled = {
    peristiwa_id: randomUUID(),
    terima_id,
    putusan_kiriman: 'diterapkan',
    kata: 'Orang lain.',
  }
  assert.equal((await ask('budi', 'POST', '/api/v1/kiriman/settleKiriman', settled)).statusCode, 200)
  assert.deepEqual(await readFamily('Tiga'), [{ orang: 2, usulan: 2, keluarga: 2 }])
  assert.match(await openSlip(other.slip), OPENED)
  const hands = 'select petugas_id from pelaku join tiket on perkara_id = akar_id where tiket = $1'
  assert.deepEqual(
    await query(hands, other.slip.tiket),
    [{ petugas_id: regency.petugas.dewi }],
    'she may not visit',
  )
})

test('twins are two people, and a baby in a second phone’s spelling is the same, or the verifier’s choice', async () => {
  const family = (...names: string[]) => [
    person('Ibu Eja', 30),
    ...names.map((nama) => ({
      nama_lengkap: nama,
      jenis_kelamin: 'P',
      hubungan_keluarga: 4,
      tanggal_lahir: '2026-10-20',
    })),
  ]
  await asep.send(asep.write(family('Aisyah Eja', 'Anisah Eja')))
  assert.equal((await dewi.send(dewi.write(family('Aisah Eja', 'Anisah Eja')))).status, 'diterapkan')
  assert.equal((await dewi.send(dewi.write(family('Nur Aisa Eja', 'Anisah Eja')))).status, 'ditahan')
  assert.deepEqual(await readFamily('Eja'), [{ orang: 3, usulan: 3, keluarga: 1 }])
})

test('people who proposed themselves are not proposed again, take no new member, and the slip shows a stranger’s view', async () => {
  const { cases, keluarga_id } = await office.createFamily('Karsih Empat', 2)
  const known = [person('Karsih Empat', 64), person('Anak B Karsih Empat', 66, 9)]
  const sent = asep.write([...known, person('Tamu Empat', 60, 9)])
  await asep.send(sent)
  assert.deepEqual(await readFamily('Empat'), [{ orang: 3, usulan: 3, keluarga: 2 }])
  assert.equal(await count('anggota_keluarga where keluarga_id = $1', keluarga_id), 2)
  assert.deepEqual(await query('select perkara_id, pengusul from tiket where tiket = $1', sent.slip.tiket), [
    { perkara_id: cases[0], pengusul: 'lain' },
  ])
})

test('who asks for secrecy is sealed, and neither the household’s slip, its address nor a position leads to her', async () => {
  const hidden = person('Rara Lima', 24, 3, { tersegel: 'sendiri' })
  const sent = asep.write([hidden, person('Ibu Lima', 60, 7)], { titik: { lintang: -6.48, bujur: 106.83 } })
  const { tiket } = await asep.send(sent)
  const cases = await query(
    `select p.jalur, i.protection_level from tiket t join perkara p using (perkara_id) join individu i using (individu_id)
     where t.tiket = any ($1) order by t.tiket = $2`,
    tiket.map((one) => one.tiket),
    sent.slip.tiket,
  )
  assert.deepEqual(cases, [
    { jalur: 'khusus', protection_level: 'tersegel' },
    { jalur: 'langsung', protection_level: 'biasa' },
  ])
  const task = (await dewi.download()).tugas.find(({ judul }) => judul === 'Ibu Lima')
  assert.deepEqual([task?.alamat, task?.titik, task?.anggota.length], [null, null, 1])
})

test('an invented slip chooses no ticket, and another regency’s village or the village office proposes nobody', async () => {
  const slip = { tiket: createTiket('3201'), pin: '824613' }
  const { tiket, pesan } = await asep.send({ ...asep.write([person('Onah Enam', 50)]), slip })
  assert.notEqual(tiket[0]?.tiket, slip.tiket)
  assert.match(pesan.join(), /Slipnya tidak membuka/)
  const stranger = [person('Asing Tujuh', 50)]
  const village = await openPhone('rina')
  assert.equal((await village.download()).usulan, undefined)
  const refused = [
    await asep.send(asep.write(stranger, { kode_desa: '3204092002' })),
    await asep.send(asep.write(stranger, { kode_desa: '3201999999' })),
    await asep.send(asep.write(stranger, { telepon: 'tidak punya' })),
    await village.send(asep.write(stranger)),
  ]
  assert.deepEqual(new Set(refused.map(({ status }) => status)), new Set(['ditahan']))
  assert.equal(await count(`individu where nama_lengkap = 'Asing Tujuh'`), 0)
})

test('erasure takes her out of held and returned proposals; her grandchild’s goes on, and so does a namesake’s', async () => {
  const markers = new Markers(regency)
  const [nama, nik] = [markers.word('nama'), markers.keep('nik', '3201015505560077')]
  const telepon = `0${markers.keep('telepon', '81277770001')}`
  const her = orang(nama, { kode_desa: DESA, nik, telepon, tanggal_lahir: '1956-05-15' })
  const other = orang('Tinah Senama', { kode_desa: DESA, nik: null, tanggal_lahir: '1956-05-15' })
  await act(regency, 'sistem', (a) => createIndividuBulk(a, [her, other]))
  const officer = await setOut('dewi')
  const hold = async (anggota: Jawaban[], jawaban: Jawaban = {}) => {
    const sent = { ...officer.write(anggota, jawaban), tanggal: '1970-01-01' }
    assert.equal((await officer.send(sent)).status, 'ditahan')
    return (await query('select terima_id from kiriman where kiriman_id = $1', sent.kiriman_id))[0].terima_id
  }
  const read = async (id: string) => (await ask('budi', 'GET', `/petugas/kiriman/lihat/${id}`)).body
  const alone = await hold([person(nama, 70, 1, { nik })], { telepon })
  const shared = await hold([person(nama, 68), person('Cucu Tinggal', 9, 6)], { telepon })
  const namesake = await hold([person('Tinah Senama', 20)])
  const terima_id = await hold([person('Salah Eja', 70, 1, { nik })])
  const returned = {
    peristiwa_id: randomUUID(),
    terima_id,
    putusan_kiriman: 'dikembalikan',
    kata: `Ini ${nama}?`,
  }
  assert.equal((await ask('budi', 'POST', '/api/v1/kiriman/settleKiriman', returned)).statusCode, 200)
  assert.equal(markers.in(await read(alone)).length, 3)
  await eraseAll(regency, [her.individu_id, other.individu_id])
  assert.deepEqual(await markers.find(), [])
  assert.match(await read(alone), /sudah dihapus/)
  assert.match(await read(shared), /Cucu Tinggal/)
  assert.match(await read(namesake), /Tinah Senama/)
})

test('a family that the village’s own visitor proposed is on a colleague’s list', async () => {
  const assign = async (kode_desa: string, nama: OfficerName) => {
    const given = {
      peristiwa_id: randomUUID(),
      desa_kunjungan: [kode_desa],
      pengunjung_id: regency.petugas[nama],
    }
    const { statusCode, body } = await ask('budi', 'POST', '/api/v1/kunjungan/assignVisits', given)
    assert.equal(statusCode, 200, body)
  }
  await assign(DESA, 'asep')
  await assign('3201022001', 'dewi')
  const names = (await dewi.download()).tugas.map(({ judul }) => judul)
  assert.ok(names.includes('Onah Enam') && !names.includes('Karsih Empat'), names.join())
})

test('a correction of a recorded proposal adds a member, but makes no second person of a renamed one', async () => {
  const first = asep.write([person('Karto Ralat', 74)])
  await asep.send(first)
  let last: Kiriman = first
  async function correct(anggota: Jawaban[]) {
    last = { ...first, kiriman_id: randomUUID(), mengganti: last.kiriman_id, anggota }
    assert.equal((await asep.send(last)).status, 'ditahan')
    const [{ terima_id }] = await query(
      'select terima_id from kiriman where kiriman_id = $1',
      last.kiriman_id,
    )
    const page = await ask('budi', 'GET', `/petugas/kiriman/lihat/${terima_id}`)
    assert.match(page.body, /Usulannya sudah tercatat/)
    const input = { peristiwa_id: randomUUID(), terima_id, putusan_kiriman: 'diterapkan', kata: 'Ya.' }
    return (await ask('budi', 'POST', '/api/v1/kiriman/settleKiriman', input)).json().code
  }
  for (const nama of ['Kartono Ralat', 'Sukartono Ralat'])
    assert.equal(await correct([person(nama, 74)]), 'kiriman.orang_berganti')
  assert.equal(await correct([person('Karto Ralat', 74), person('Cucu Ralat', 9, 6)]), undefined)
  assert.deepEqual(await readFamily('Ralat'), [{ orang: 2, usulan: 2, keluarga: 1 }])
})

test('a protected member who is proposed with her known family stays hidden, and no ticket tells of it', async () => {
  const family = [person('Ibu Tabir', 50), person('Anak Tabir', 20, 4)]
  const home = { alamat: 'Dekat pasar' }
  await asep.send(asep.write(family, home))
  const [{ individu_id }] = await query(`select individu_id from individu where nama_lengkap = 'Anak Tabir'`)
  const source = { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }
  await act(regency, 'sri', (own) => sealIndividu(own, source))
  const { status, tiket, pesan } = await dewi.send(dewi.write(family, home))
  assert.deepEqual([status, tiket.map((one) => one.nama_lengkap)], ['diterapkan', ['Ibu Tabir']])
  assert.doesNotMatch(pesan.join(), /Anak/)
  assert.equal(await count(`individu where nama_lengkap = 'Anak Tabir'`), 0)
  assert.equal(await countPairs(individu_id), 1)
})

async function countPairs(individu_id: string): Promise<number> {
  const jobs = await query(
    'delete from graphile_worker._private_jobs where starts_with(key, $1) returning payload',
    SECOND_HOLDER_JOB,
  )
  for (const { payload } of jobs)
    await pairSecondHolders({ ...regency.setara, openModel }, actor('sistem'), payload)
  return count('pasangan where $1 in (individu_id, individu_id_lain)', individu_id)
}

test('a protected person with her NIK gets what a public form gives her: a stranger’s record and a silent pair, or with a secret a sealed one', async () => {
  const born = { tanggal_lahir: '1990-01-01' }
  const [alone, hiding] = ['3201014101900011', '3201014101900012'].map((nik, n) =>
    orang(`Sunyi ${'AB'[n]}`, {
      ...born,
      nik,
      kode_desa: DESA,
      alamat: `Rumah aman ${n + 1}`,
      protection_level: 'tersegel',
    }),
  )
  assert.ok(alone && hiding)
  await act(regency, 'sistem', (own) => createIndividuBulk(own, [alone, hiding]))
  async function propose(nama_lengkap: string, nik: string | null, jawaban: Jawaban = {}) {
    const sent = asep.write(
      [{ ...born, nama_lengkap, nik: nik ?? '', jenis_kelamin: 'P', hubungan_keluarga: 1 }],
      jawaban,
    )
    const { status, pesan, tiket } = await asep.send(sent)
    const [seen] = await query(
      `select p.jalur, i.protection_level, (select count(*)::int from anomali a
         where a.perkara_id = p.perkara_id and a.kode_kabkota = p.kode_kabkota and a.segel < 2) as tanda
       from tiket join perkara p using (perkara_id, kode_kabkota) join individu i using (individu_id, kode_kabkota)
       where tiket = $1`,
      sent.slip.tiket,
    )
    return { status, pesan, tiket: tiket.length, ...seen }
  }
  const twin = await propose('Sunyi C', '3201014101900013')
  assert.deepEqual(await propose('Sunyi A', alone.nik), twin)
  const sealed = { ...twin, jalur: 'khusus', protection_level: 'tersegel' }
  assert.deepEqual(await propose('Sunyi B', hiding.nik, { alamat: 'rumah aman 2' }), sealed)
  assert.deepEqual([await countPairs(alone.individu_id), await countPairs(hiding.individu_id)], [1, 1])
  assert.equal(await count(`anomali where kode = 'NIK_DI_TEMPAT_LAIN' and segel = 2`), 2)
})

test('a survey’s offer is on the list without any id of the survey, ends with its answer, and leaves before its name must', async () => {
  const listOffers = async () =>
    (await asep.download()).tugas.filter(({ sasaran }) => sasaran.tujuan === 'tawaran')
  for (const periode of ['2026-09', '2026-10', '2026-11']) await playSurvei({ regency, periode }, 8)
  const [willing, unwilling, left] = await listOffers()
  assert.ok(willing && unwilling)
  assert.deepEqual(
    [left?.judul, left?.alamat, left?.anggota, left?.awal],
    ['Mbah Karto', 'Dekat sumur', [], {}],
  )
  const answer = ({ sasaran }: typeof willing, hasil_tawaran: string, anggota: Jawaban[]) => {
    const jawaban = { hasil_tawaran, ...(anggota.length > 0 && { alamat: 'Dekat sungai' }) }
    return { ...asep.write(anggota), sasaran, jawaban }
  }
  const sent = answer(willing, 'diusulkan', [person('Emak Delapan', 66)])
  await asep.send(sent)
  await asep.send(answer(unwilling, 'tidak_mau', []))
  assert.match(await openSlip(sent.slip), OPENED)
  assert.deepEqual(await query('select hasil from tawaran order by 1'), [
    { hasil: 'diusulkan' },
    { hasil: 'tidak_mau' },
    { hasil: null },
  ])
  assert.equal(
    await count(`kiriman k join survei_cacah c using (kode_kabkota) where c.cacah_id = any (k.tentang)`),
    0,
  )
  assert.deepEqual(await listOffers(), [left])
  // 173 days ago
  await query(`update tawaran set waktu = '2026-05-21T09:00:00+07:00'`)
  assert.deepEqual(await listOffers(), [])
  const [, path = ''] = /href="([^"]+mau=ya)"/.exec((await ask('budi', 'GET', '/petugas/tawaran')).body) ?? []
  assert.match(
    (await ask('budi', 'GET', path)).body,
    /name="alamat"[^<]*Dekat sumur[^]*name="anggota.0.nama_lengkap"[^<]*Mbah Karto/,
    'until then the office’s page opens a proposal that is filled in',
  )
})

test('the plain page proposes a family too, and shows its tickets', async () => {
  const route = (await ask('asep', 'GET', '/petugas/rute')).body
  const [, path = ''] = /href="([^"]+)">Usulkan keluarga yang belum/.exec(route) ?? []
  assert.match((await ask('asep', 'GET', path)).body, /name="anggota\.0\.nama_lengkap"/)
  const { kiriman_id, versi, sasaran, tanggal } = asep.write([])
  const member = Object.entries(person('Euis Sembilan', 33)).map(([nama, nilai]) => [
    `anggota.0.${nama}`,
    typeof nilai === 'string' ? nilai : JSON.stringify(nilai),
  ])
  const { headers } = await ask('asep', 'POST', path, {
    ...Object.fromEntries(member),
    kiriman_id,
    versi: String(versi),
    sasaran: JSON.stringify(sasaran),
    tanggal,
    kode_desa: DESA,
    alamat: 'Belakang pasar',
  })
  assert.match((await ask('asep', 'GET', String(headers.location))).body, /Euis Sembilan[^]{0,80}3201\w{8}/)
})
