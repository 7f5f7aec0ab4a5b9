import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { readCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFindingsDesk } from '../../../test/support/aid/findings.ts'
import { createWaitingFamily, MET } from '../../../test/support/field/lapangan.ts'
import { orang } from '../../../test/support/people.ts'
import { act, actor, createRegency, DESA, DESA_LAIN, runWithout } from '../../../test/support/regency.ts'
import { changeIndividu, sealIndividu } from '../../core/penduduk/change-individu.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { eraseIndividu } from '../../records/individu/erasure/erase-individu.ts'
import { readFindings } from '../../benefits/penyerahan/read-findings.ts'
import { recordVerifikasiLapangan } from '../../benefits/verifikasi/record-verifikasi-lapangan.ts'
import { countWaiting, findTurns, readQueue } from '../../core/perkara/queue/queue-store.ts'
import { catchUpFindings } from '../../fieldwork/kiriman/findings/catch-up-findings.ts'
import type { Jawaban } from '../../fieldwork/kiriman/instrumen/instrumen.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const { ask, phone, openPhone, query, read, openForm, begin, heldOf } = await createFindingsDesk(regency)
const BABY = { nama_lengkap: 'Aisyah', jenis_kelamin: 'P', tanggal_lahir: '2026-10-20', hubungan_keluarga: 4 }
const GRANDMA = { nama_lengkap: 'Mbah Karti', jenis_kelamin: 'P', umur: 71, hubungan_keluarga: 7 }
const namesIn = async (keluarga_id: string) =>
  (
    await query(
      `select nama_lengkap from anggota_keluarga join individu using (individu_id)
       where keluarga_id = $1 and sampai is null order by 1`,
      keluarga_id,
    )
  ).map((row) => row.nama_lengkap)
const listed = async (keluarga_id: string) =>
  (await phone.download()).tugas
    .find(({ tugas_id }) => tugas_id === keluarga_id)
    ?.anggota.map(({ nama }) => nama)

test('a baby and a grandmother reach the register from the family’s page, with their answers', async () => {
  const { keluarga_id, home, links, make, url } = await begin('Bu Lahir')
  const nenek = { ...GRANDMA, pekerjaan: 9, sulit_berjalan: 'tidak_bisa' }
  const sent = make({
    versi: 3,
    jawaban: { ...MET, kesehatan: ['berjalan'] },
    anggota: [...home, BABY, nenek],
  })
  const { status, pesan } = await phone.send(sent)
  assert.deepEqual(
    [status, pesan],
    ['diterapkan', ['Perubahan anggota keluarga diteruskan kepada verifikator.']],
  )
  assert.match(await read('/petugas/kiriman'), /Temuan yang menunggu[^]*Anggota baru[^]*17 November 2026/)
  assert.doesNotMatch(await read(url, 'rina'), /Aisyah|Temuan/)
  const forms = []
  for (const href of await links()) forms.push(await openForm(href))
  const [birth, added] = forms.toSorted((a, b) =>
    String(b.filled['cara']).localeCompare(String(a.filled['cara'])),
  )
  assert.deepEqual([birth?.filled['cara'], birth?.filled['mulai']], ['reportKelahiran', '2026-10-20'])
  assert.match((await birth?.send())?.body ?? '', /PIN/, 'she is proposed too')
  assert.match((await added?.send())?.body ?? '', /PIN/)
  assert.equal((await added?.send())?.statusCode, 409)
  assert.deepEqual(await namesIn(keluarga_id), ['Aisyah', 'Bu Lahir', 'Mbah Karti'])
  const [{ individu_id }] = await query(
    `select individu_id from perkara join individu using (individu_id) where nama_lengkap = 'Mbah Karti' and jenis = 'usulan'`,
  )
  const { tanggal_lahir, pekerjaan, disabilitas } = await act(regency, 'budi', (own) =>
    findFakta(own, individu_id),
  )
  assert.deepEqual([tanggal_lahir, pekerjaan, disabilitas], ['1955-01-01', 9, ['berjalan']])
  assert.deepEqual(await links(), [])
  assert.match(await read(url), /Temuan kunjungan[^]*Aisyah[^]*dilaksanakan/)
})

for (const putusan of ['dilampirkan', 'dikembalikan', 'disisihkan'])
  test(`findings of the first version outlive a submission that is ${putusan}, until one is refused with a reason`, async () => {
    const { home, links, make, url } = await begin(`Bu ${putusan}`)
    const sent = make({
      tanggal: '1970-01-01',
      anggota: [...home, { nama_lengkap: 'Dedek', umur: 0, keberadaan: 'tinggal' }],
    })
    await phone.send(sent)
    assert.equal((await (await heldOf(sent)).settle(putusan)).statusCode, 303)
    const [href = ''] = await links()
    const { filled } = await openForm(href)
    assert.deepEqual(
      [filled['cara'], filled['nama_lengkap'], filled['mulai']],
      ['reportKelahiran', 'Dedek', ''],
    )
    const { send } = await openForm(`${href}&cara=settleTindakLanjut`)
    assert.equal((await send({ putusan_temuan: 'ditolak' })).statusCode, 422)
    assert.equal((await send({ putusan_temuan: 'ditolak', kata: 'Anak <tetangga>.' })).statusCode, 303)
    assert.match(await read(url), /Anak &lt;tetangga>[^]*ditolak/)
    assert.doesNotMatch(JSON.stringify(await phone.report()), /tetangga/)
  })

test('who is found dead is not advised as eligible, leaves the list, and dies only by a second source', async () => {
  const { keluarga_id, members, home, ids, links, make } = await begin('Bu Duka', 'Pak Duka')
  const dead = { individu_id: ids[1] ?? '', keberadaan: 'meninggal', sejak: '2026-09-01' }
  const again = await (await openPhone('dewi')).begin(keluarga_id)
  assert.equal((await phone.send(make({ versi: 3, anggota: [home[0] ?? {}, dead] }))).status, 'diterapkan')
  const [hers, his] = [
    await read(`/petugas/kasus/${members[0]?.perkara_id}`),
    await read(`/petugas/kasus/${members[1]?.perkara_id}`),
  ]
  assert.match(hers, /tag good">layak/)
  assert.doesNotMatch(his, /tag good">layak/)
  assert.match(his, /Meninggal, menurut keluarganya/)
  assert.equal(await listed(keluarga_id), undefined)
  const [href = ''] = await links()
  const first = await openForm(href)
  assert.deepEqual([first.filled['sumber'], first.filled['tanggal_meninggal']], ['', '2026-09-01'])
  await first.send({ sumber: 'keluarga', bukti: 'Kata anaknya.' })
  assert.deepEqual(await links(), [href])
  await (await openForm(href)).send({ sumber: 'desa', bukti: 'Surat kematian.' })
  assert.deepEqual(await query('select status_hidup from individu where individu_id = $1', ids[1]), [
    { status_hidup: 'meninggal' },
  ])
  await phone.send(again({ versi: 3, anggota: [home[0] ?? {}, dead] }))
  assert.equal(
    (await query('select from tindak_lanjut where individu_id = $1', ids[1])).length,
    1,
    'known already',
  )
})

test('a case that was visited earlier is not found eligible while its person is said to be dead', async () => {
  const { members, ids, make } = await begin('Pak Sudah Dikunjungi')
  const perkara_id = members[0]?.perkara_id ?? ''
  await phone.send(make())
  await phone.send(make({ anggota: [{ individu_id: ids[0] ?? '', keberadaan: 'meninggal' }] }))
  const verified = { peristiwa_id: randomUUID(), ke: 'layak' }
  const answer = await ask('budi', 'POST', `/api/v1/perkara/${perkara_id}/verifyUsulan`, verified)
  assert.equal(answer.json().code, 'usulan.ditemukan_meninggal')
  assert.doesNotMatch(await read(`/petugas/kasus/${perkara_id}`), /tag good">layak/)
})

test('somebody who lived alone and is said to be alive after all returns to the list', async () => {
  const { keluarga_id, members, ids, make, url } = await begin('Pak Sebatang')
  const perkara_id = members[0]?.perkara_id ?? ''
  const countQueued = () =>
    act(regency, 'dewi', async (own) => {
      const turns = findTurns(own, [recordVerifikasiLapangan])
      const queued = (await readQueue(own, turns, {}, 100)).filter((one) => one.perkara_id === perkara_id)
      return { queued: queued.length, orang: (await countWaiting(own, turns))[0]?.orang ?? 0 }
    })
  const before = await countQueued()
  await phone.send(make({ anggota: [{ individu_id: ids[0] ?? '', keberadaan: 'meninggal' }] }))
  assert.deepEqual(await countQueued(), { queued: 0, orang: before.orang - 1 })
  const resting = await read(`/petugas/kasus/${perkara_id}`, 'dewi')
  assert.match(resting, /Meninggal, menurut keluarganya/)
  assert.doesNotMatch(resting, /missVisit|recordVerifikasiLapangan/)
  assert.match(await read(url), /giliran: verifikator, karena temuan/)
  assert.match(await read(url, 'rina'), /giliran: dinas sosial</)
  assert.match(await read('/petugas/kematian'), /Pak Sebatang/)
  assert.equal(await listed(keluarga_id), undefined)
  const said = { individu_id: ids[0], arah: 'hidup', sumber: 'desa', bukti: 'Datang ke kantor.' }
  await ask('rina', 'POST', '/api/v1/individu/tellKematian', { ...said, peristiwa_id: randomUUID() })
  assert.deepEqual(await listed(keluarga_id), ['Pak Sebatang'])
  assert.match(await read(url), /giliran: petugas lapangan</)
  assert.deepEqual(await countQueued(), { ...before, queued: 1 })
  await catchUpFindings(regency.setara, actor('sistem'))
  assert.deepEqual(await query('select status from tindak_lanjut where individu_id = $1', ids[0]), [
    { status: 'tercatat' },
  ])
})

test('a move, a stay abroad and a stranger each start their act; afterwards a visit counts for the absent', async () => {
  const { keluarga_id, members, home, ids, links, make } = await begin(
    'Bu Sepi',
    'Mas Pindah',
    'Mbak Jauh',
    'Om Asing',
  )
  const away = ['pindah', 'luar_negeri', 'tidak_dikenal'].map((keberadaan, n) => ({
    individu_id: ids[n + 1] ?? '',
    keberadaan,
  }))
  await phone.send(make({ anggota: [home[0] ?? {}, ...away] }))
  const typed: Record<string, object> = {
    moveIndividu: { kode_desa: DESA_LAIN, tersegel: 'tidak' },
    recordKepergian: { kepergian: 'pekerja_migran' },
    leaveKeluarga: {},
  }
  for (const href of await links()) {
    const { filled, send } = await openForm(href)
    const answer = await send(typed[String(filled['cara'])] ?? assert.fail(String(filled['cara'])))
    assert.equal(answer.statusCode, 303, answer.body)
  }
  assert.deepEqual([await namesIn(keluarga_id), await links()], [['Bu Sepi', 'Mbak Jauh'], []])
  await phone.send((await phone.begin(keluarga_id))({ anggota: [home[0] ?? {}, ...away] }))
  const perkara_id = members[2]?.perkara_id ?? ''
  assert.equal((await readCase(regency, perkara_id)).status, 'terverifikasi_lapangan')
  assert.doesNotMatch(await read(`/petugas/kasus/${perkara_id}`), /tag good">layak/)
  const item = { perkara_id, individu_id: ids[2] ?? '', jenis: 'usulan', hasPlace: false }
  const handed = await act(regency, 'budi', (own) => readFindings(own, '3201', [item]))
  assert.equal(handed.get(perkara_id)?.rekomendasi, 'ragu', 'the hand-over says the same')
})

test('the same baby from two phones is one finding; under another name it is a choice, and never a second child', async () => {
  const { keluarga_id, home, links, make } = await begin('Bu Dua Ponsel')
  const colleague = await openPhone('dewi')
  const other = await colleague.begin(keluarga_id)
  await phone.send(make({ versi: 3, anggota: [...home, { ...BABY, nama_lengkap: 'Nur Laila' }] }))
  await colleague.send(other({ versi: 3, anggota: [...home, { ...BABY, nama_lengkap: 'NUR  LAILA' }] }))
  const [one = '', ...more] = await links()
  assert.deepEqual(more, [])
  await colleague.send(
    other({ versi: 2, anggota: [...home, { nama_lengkap: 'Bayi', umur: 0, keberadaan: 'tinggal' }] }),
  )
  assert.equal((await (await openForm(one)).send()).statusCode, 200)
  const [second = '', ...none] = await links()
  const choice = await openForm(second)
  assert.match(choice.page, /Mungkin orang yang sama[^]*laila[^]*Keluarga ini/i)
  assert.deepEqual([choice.filled['cara'], none], ['settleTindakLanjut', []])
  const born = await openForm(`${second}&cara=reportKelahiran`)
  assert.equal((await born.send({ mulai: '2026-10-21', jenis_kelamin: 'P' })).statusCode, 409)
  assert.equal(
    (await (await openForm(`${second}&cara=addAnggota`)).send({ hubungan_keluarga: '4' })).statusCode,
    409,
  )
  await choice.send({ putusan_temuan: 'tercatat', kata: 'Bayi yang sama.' })
  assert.deepEqual([(await namesIn(keluarga_id)).length, await links()], [2, []])
})

test('twins of one visit are both entered, and a grandmother in another spelling is a choice', async () => {
  const { keluarga_id, home, links, make } = await begin('Bu Ramai')
  const twins = ['Rina', 'Rini'].map((nama_lengkap) => ({ ...BABY, nama_lengkap }))
  await phone.send(
    make({ versi: 3, anggota: [...home, ...twins, { ...GRANDMA, nama_lengkap: 'Mbah Darti' }] }),
  )
  for (const href of await links()) assert.equal((await (await openForm(href)).send()).statusCode, 200)
  assert.deepEqual(await namesIn(keluarga_id), ['Bu Ramai', 'Mbah Darti', 'Rina', 'Rini'])
  await phone.send(
    make({ versi: 3, anggota: [...home, { ...GRANDMA, nama_lengkap: 'Mbah Dharty', umur: 73 }] }),
  )
  const [href = ''] = await links()
  assert.equal((await openForm(href)).filled['cara'], 'settleTindakLanjut')
  assert.equal((await (await openForm(`${href}&cara=addAnggota`)).send()).statusCode, 409)
})

test('a death before the birth is reported without its day, and the first version’s dead stranger is not entered', async () => {
  const { home, ids, links, make } = await begin('Bu Keliru', 'Pak Keliru')
  const dead = { individu_id: ids[1] ?? '', keberadaan: 'meninggal', sejak: '1926-09-01' }
  const born = {
    individu_id: dead.individu_id,
    sumber: 'petugas',
    tanggal_sumber: '2026-11-10',
    bukti: 'Akta.',
  }
  await act(regency, 'sri', (own) => changeIndividu(own, { ...born, fakta: { tanggal_lahir: '1961-08-17' } }))
  await phone.send(make({ versi: 3, anggota: [home[0] ?? {}, dead] }))
  const days = await query('select tanggal_meninggal from kematian_keterangan where individu_id = $1', ids[1])
  assert.deepEqual(days, [{ tanggal_meninggal: null }])
  const { filled, send } = await openForm((await links())[0] ?? '')
  assert.equal(filled['tanggal_meninggal'], '')
  const letter = { sumber: 'desa', bukti: 'Surat kematian.' }
  assert.match((await send({ ...letter, tanggal_meninggal: dead.sejak })).body, /sebelum ia lahir/)
  await send(letter)
  await phone.send(make({ anggota: [home[0] ?? {}, { nama_lengkap: 'Almarhum', keberadaan: 'meninggal' }] }))
  assert.doesNotMatch((await openForm((await links())[0] ?? '')).page, /addAnggota|reportKelahiran/)
})

test('a move within the village needs the new address, and then makes a family of its own', async () => {
  const { keluarga_id, home, ids, links, make } = await begin('Bu Sedesa', 'Mas Sedesa')
  const moved = { individu_id: ids[1] ?? '', keberadaan: 'pindah', pindah_ke: 'RT 05/RW 01' }
  await phone.send(make({ versi: 3, anggota: [home[0] ?? {}, moved] }))
  const { send } = await openForm((await links())[0] ?? '')
  assert.match((await send({ kode_desa: DESA, alamat: '' })).body, /Tulis alamat barunya/)
  assert.equal((await send({ kode_desa: DESA })).statusCode, 303)
  const { alamat } = await act(regency, 'budi', (own) => findFakta(own, moved.individu_id))
  assert.deepEqual([alamat, await namesIn(keluarga_id), await links()], ['RT 05/RW 01', ['Bu Sedesa'], []])
})

test('a member of another family is moved in; about a protected one the field hears the same, and nobody is entered twice', async () => {
  const people = [
    orang('Mbah Dikenal', { nik: '3201014101550001', kode_desa: DESA }),
    orang('Mbak Sembunyi', { nik: '3201014101900002', kode_desa: DESA }),
  ]
  await act(regency, 'sistem', (own) => createIndividuBulk(own, people))
  const source = {
    individu_id: people[1]?.individu_id ?? '',
    sumber: 'petugas',
    tanggal_sumber: '2026-11-10',
  }
  await act(regency, 'sri', (own) => sealIndividu(own, source))
  const receipts = []
  const found = []
  for (const [n, { nik }] of people.entries()) {
    const family = await begin(`Bu Menampung ${'AB'[n]}`)
    const anggota = [...family.home, { ...GRANDMA, nama_lengkap: 'Mbah Tamu', nik: nik ?? '' }]
    const { status, pesan } = await phone.send(family.make({ versi: 3, anggota }))
    receipts.push([status, pesan])
    found.push({ ...family, form: await openForm((await family.links())[0] ?? '') })
  }
  const [known, hidden] = found
  assert.deepEqual(receipts[0], receipts[1])
  assert.equal((await known?.form.send())?.statusCode, 200)
  assert.deepEqual(await namesIn(known?.keluarga_id ?? ''), ['Bu Menampung A', 'Mbah Dikenal'])
  assert.doesNotMatch(hidden?.form.page ?? '', /Sembunyi|dilindungi/i)
  assert.equal((await hidden?.form.send({ orang_lain: 'true' }))?.statusCode, 409)
})

async function beginWithSealed(nama: string, sealed: string, tanggal_lahir: string) {
  const { keluarga_id, members } = await createWaitingFamily(regency, [nama, sealed])
  const [head = '', individu_id = ''] = members.map((one) => one.individu_id)
  const source = { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }
  await act(regency, 'sri', async (own) => {
    await changeIndividu(own, { ...source, fakta: { tanggal_lahir }, bukti: 'Akta.' })
    await sealIndividu(own, source)
  })
  const make = await phone.begin(keluarga_id)
  async function find(orang: Jawaban) {
    const sent = make({ versi: 3, anggota: [{ individu_id: head, keberadaan: 'tinggal' }, orang] })
    const { pesan } = await phone.send(sent)
    assert.deepEqual(pesan, ['Perubahan anggota keluarga diteruskan kepada verifikator.'])
    const page = await read((await heldOf(sent)).url)
    return openForm(/href="(\/petugas\/kiriman\/temuan[^"]+)"/.exec(page)?.[1] ?? '')
  }
  return { keluarga_id, head, find }
}

test('a protected member whom her family names as missing from the list gets no second record', async () => {
  const { keluarga_id, head, find } = await beginWithSealed('Bu Lima', 'Siti Djuwita', '2008-05-06')
  const typed = { nama_lengkap: 'Siti Juwita', jenis_kelamin: 'P', umur: 19, hubungan_keluarga: 4 }
  const { page, filled } = await find(typed)
  assert.equal(filled['cara'], 'settleTindakLanjut')
  assert.doesNotMatch(page, /addAnggota|Djuwita/)
  const input = {
    ...typed,
    peristiwa_id: randomUUID(),
    individu_id: head,
    orang_lain: true,
    bukti: 'Kata ibunya.',
  }
  const answer = await ask('budi', 'POST', '/api/v1/individu/addAnggota', input)
  assert.equal(answer.json().code, 'keluarga.tidak_tampil')
  assert.deepEqual(await namesIn(keluarga_id), ['Bu Lima', null])
})

test('under a nickname she is a choice for the verifikator, and a twin can still be entered', async () => {
  const { keluarga_id, find } = await beginWithSealed('Bu Kembar', 'Ratih Kembar', '2008-05-06')
  const { page, send } = await find({ ...BABY, nama_lengkap: 'Neneng', tanggal_lahir: '2008-05-06' })
  assert.match(page, /Tanyakan dahulu kepada tim kasusnya/)
  assert.equal((await send()).statusCode, 409)
  assert.equal((await send({ orang_lain: 'true' })).statusCode, 200)
  assert.deepEqual(await namesIn(keluarga_id), ['Bu Kembar', 'Neneng', null])
  const other = await beginWithSealed('Bu Adik', 'Rina Adik', '2008-05-06')
  const sister = await other.find({ ...BABY, nama_lengkap: 'Rini Adik', tanggal_lahir: '2011-01-02' })
  assert.equal((await sister.send({ orang_lain: 'true' })).statusCode, 200, 'a name with the same consonants')
})

test('a grandchild is not born to the head, and the verifikator hears that its mother may be protected', async () => {
  const { find } = await beginWithSealed('Bu Nenek', 'Ibu Muda', '2004-05-06')
  const { page } = await find({ ...BABY, hubungan_keluarga: 6 })
  assert.match(page, /Mungkin ibunya/)
  assert.doesNotMatch(page, /reportKelahiran/)
})

test('a new member who asks for secrecy is entered sealed', async () => {
  const { keluarga_id, home, links, make } = await begin('Bu Pelindung')
  const asking = { nama_lengkap: 'Kak Rahasia', umur: 25, keberadaan: 'tinggal', tersegel: 'sendiri' }
  await phone.send(make({ versi: 2, anggota: [...home, asking] }))
  assert.equal(
    (await (await openForm((await links())[0] ?? '')).send({ hubungan_keluarga: '9' })).statusCode,
    200,
  )
  assert.deepEqual(await namesIn(keluarga_id), ['Bu Pelindung', null])
})

test('after an upgrade, work that waits or was attached has its findings; erasure ends them', async () => {
  const [waiting, attached] = [await begin('Bu Lama'), await begin('Bu Lampiran', 'Pak Lampiran')]
  const baby = { nama_lengkap: 'Bayi Lama', keberadaan: 'tinggal' }
  const dead = { individu_id: attached.ids[1] ?? '', keberadaan: 'meninggal' }
  await phone.send(waiting.make({ tanggal: '1970-01-01', anggota: [...waiting.home, baby] }))
  const sent = attached.make({ tanggal: '1970-01-01', anggota: [attached.home[0] ?? {}, dead, baby] })
  await phone.send(sent)
  const { settle, terima_id } = await heldOf(sent)
  await settle('dilampirkan')
  // as the earlier release left them
  const families = [waiting.keluarga_id, attached.keluarga_id]
  const gone = await query(
    'delete from tindak_lanjut where keluarga_id = any ($1) returning tindak_lanjut_id',
    families,
  )
  await query(
    'delete from keys.subject_key where subject_id = any ($1)',
    gone.map((row) => row.tindak_lanjut_id),
  )
  const parts = JSON.stringify([{ kunci: 'anggota/2', sebab: 'anggota' }])
  await query('update kiriman set balasan_enc = null, bagian = $2 where terima_id = $1', terima_id, parts)
  for (const _ of [1, 2]) await catchUpFindings(regency.setara, actor('sistem'))
  assert.match(await read(waiting.url), /Anggota baru[^]*Bayi Lama/)
  const pages = []
  for (const href of await attached.links()) pages.push(await read(href))
  assert.deepEqual(
    pages.map((page) => /Meninggal, menurut|tidak tersimpan/.exec(page)?.[0] ?? '').toSorted(),
    ['Meninggal, menurut', 'tidak tersimpan'],
  )
  await query('update perkara set tenggat = null where individu_id = any ($1)', attached.ids)
  await act(regency, 'sistem', (own) => eraseIndividu(own, dead.individu_id))
  assert.equal((await attached.links()).length, 1)
})
