import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createCase, sendOffice } from '../../../../test/support/cases.ts'
import { act, actor, createRegency, type Regency } from '../../../../test/support/regency.ts'
import { correctIndividu } from '../../../records/individu/correct-individu.ts'
import { listPertolongan } from '../../../intake/pertolongan/pertolongan-store.ts'
import { followPhone } from '../../../core/kabar/follow-phone.ts'
import { senderIndex } from '../../../core/kabar/sms-target.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createSharedCountsForTest } from '../../../../test/support/citizen/shared-counts.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { SmsDesk } from './answer-sms.ts'
import { CariDesa } from '../../../core/wilayah/village-search.ts'
import { CheckLimits, type CheckLimitOptions } from '../check/check-limits.ts'
import { StatusCheck } from '../check/check-store.ts'
import { deleteOldDialogs, findDialog } from './sms-store.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { NOWHERE } from '../form/form.ts'
import { formatMenu } from './menu-sms.ts'

const { sms } = wordsIn('id')
const DESA = '3201011001'
/** Numbers that belong to no real telephone. */
const BU_SARIYEM = '62800000001'
const PAK_MADE = '62800000002'

let testDb: TestDatabase
let regency: Regency
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
})
after(() => testDb.close())

const LOOSE: CheckLimitOptions = {
  perNetworkAnHour: 1e9,
  perVillageADay: 1e9,
  perPersonADay: 1e9,
  perNameADay: 1e9,
  perFirstNameADay: 1e9,
}

function createDesk(batas = LOOSE, errors: unknown[] = []): SmsDesk {
  const { db, keystore } = regency.setara
  const sharedCounts = createSharedCountsForTest()
  return new SmsDesk({
    db,
    desa: new CariDesa(loadWilayah()),
    status: new StatusCheck(db.publik, keystore),
    batas: new CheckLimits(batas, sharedCounts),
    ...caseWeb(regency.setara),
    sharedCounts,
    onError: (error) => errors.push(error),
  })
}

let count = 0
const send = (meja: SmsDesk, nomor: string, text: string, pesan_id: string | null = `m${++count}`) =>
  meja.answer({ nomor, text, pesan_id })

async function countUsulan(): Promise<number> {
  const { rows } = await testDb.owner.query<{ n: number }>(
    "select count(*)::int as n from perkara where jenis = 'usulan'",
  )
  return rows[0]?.n ?? 0
}

test('Bu Sariyem is proposed by SMS and follows her case with ticket and PIN: the same statuses as on the web page', async () => {
  const meja = createDesk()
  assert.equal(await send(meja, BU_SARIYEM, 'usul'), sms.mulaiUsul)
  assert.match((await send(meja, BU_SARIYEM, DESA)) ?? '', /Siapa nama/)
  assert.match((await send(meja, BU_SARIYEM, 'Sariyem')) ?? '', /Kapan tanggal lahir.*Punya NIK/)
  assert.match((await send(meja, BU_SARIYEM, '7-3-1961')) ?? '', /Sariyem, 7 Maret 1961, .*Punya NIK.*PIN/)
  const before = await countUsulan()
  const done = (await send(meja, BU_SARIYEM, '602914', 'pin')) ?? ''
  const tiket = /Tiket: ([0-9A-Z]{12})\./.exec(done)?.[1] ?? ''
  assert.equal(done, fill(sms.usulJadi, { tiket }))
  assert.doesNotMatch(done, /602914|Sariyem/, 'neither PIN nor name comes back')
  assert.equal(await send(meja, BU_SARIYEM, '602914', 'pin'), done, 'delivered twice: the same answer')
  assert.equal(await countUsulan(), before + 1, 'and one case')
  const status = await send(meja, PAK_MADE, `STATUS ${tiket} 602914`)
  assert.match(status ?? '', /^Sudah sampai di petugas\. /, 'from any telephone')
  const row = await testDb.owner.query(
    `select p.status, p.jalur, p.kanal, u.sumber_usulan, i.nama_lengkap, i.tanggal_lahir::text, i.nik_bi
     from tiket join perkara p using (perkara_id) join usulan u using (perkara_id)
     join individu i on i.individu_id = p.individu_id where tiket = $1`,
    [tiket],
  )
  assert.deepEqual(row.rows, [
    {
      status: 'diajukan',
      jalur: 'langsung',
      kanal: 'sms',
      sumber_usulan: 'warga',
      nama_lengkap: 'Sariyem',
      tanggal_lahir: '1961-03-07',
      nik_bi: null,
    },
  ])
})

test('one message delivered twice in parallel to two processes gives one case', async () => {
  const [one, other] = [createDesk(), createDesk()]
  await send(one, PAK_MADE, `usul ${DESA}#Made Sudarsana#31-1-1980`)
  const before = await countUsulan()
  const answers = await Promise.all([
    send(one, PAK_MADE, '602914', 'dua'),
    send(other, PAK_MADE, '602914', 'dua'),
  ])
  assert.equal(answers[0], answers[1])
  assert.match(answers[0] ?? '', /Tiket: /)
  assert.equal(await countUsulan(), before + 1)
})

test('without message ids, the same text within ten minutes is the same message; later it is a new one', async () => {
  const meja = createDesk()
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const nomor = '62800000003'
  await send(meja, nomor, 'usul', null)
  const desa = 'Pondok Rajeg Cibinong'
  await send(meja, nomor, desa, null)
  assert.match((await send(meja, nomor, desa, null)) ?? '', /Siapa nama/, 'not taken for the name')
  await testDb.setJam('2026-11-10T09:10:30+07:00')
  assert.match((await send(meja, nomor, desa, null)) ?? '', /Kapan tanggal/, 'ten minutes later it is')
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('the check by SMS uses the same query and the same limits, for all telephones together', async () => {
  await testDb.owner.query(`update individu set terdaftar_sejak = '2026-10' where nama_norm = 'sariyem'`)
  const meja = createDesk({
    perNetworkAnHour: 20,
    perVillageADay: 200,
    perPersonADay: 2,
    perNameADay: 10,
    perFirstNameADay: 0,
  })
  const ask = (nomor: string, nama: string) => send(meja, nomor, `cek ${DESA}#${nama}#7-3-1961`)
  assert.equal(await ask('62800000011', 'Sariyem'), sms.cek.terdaftar)
  assert.equal(await ask('62800000012', 'SARIYEM'), sms.cek.terdaftar)
  assert.equal(await ask('62800000013', 'Sariyem'), sms.cek.coba_lagi)
  assert.equal(await ask('62800000011', 'Sariyati'), sms.cek.tidak_ditemukan)
})

test('five wrong PINs lock a ticket for SMS and web, and a locked ticket gets the same answer as a wrong PIN', async () => {
  const meja = createDesk()
  const { tiket, pin } = await createCase(regency, 'Ni Luh Sari', 'diajukan', 'langsung')
  const wrong = pin === '111222' ? '222111' : '111222'
  for (let i = 0; i < 6; i++)
    assert.equal(await send(meja, `6280000002${i}`, `status ${tiket} ${wrong}`), sms.tidakCocok)
  assert.equal(await send(meja, '62800000030', `status ${tiket} ${pin}`), sms.tidakCocok)
})

test('three proposals a day from one number; a number that sends too many messages gets no more answers', async () => {
  const meja = createDesk()
  const nomor = '62800000040'
  const propose = async (nama: string) => {
    await send(meja, nomor, `usul ${DESA}#${nama}#1-2-1990`)
    return send(meja, nomor, '602914')
  }
  for (const nama of ['Satu', 'Dua', 'Tiga']) assert.match((await propose(nama)) ?? '', /Tiket/)
  assert.equal(await propose('Empat'), sms.usulBatas)
  for (let i = 0; i < 52; i++) await send(meja, nomor, 'info')
  assert.equal(await send(meja, nomor, 'bantuan'), null)
})

test('a conversation is deleted after a day, and is encrypted until then', async () => {
  const meja = createDesk()
  const nomor = '62800000050'
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  await send(meja, nomor, `usul ${DESA}#Mama Yohana#1-2-1990`)
  const pengirim = senderIndex(regency.setara.keystore, nomor)
  const { rows } = await testDb.owner.query<{ isi: string }>(
    `select encode(isi_enc, 'escape') || encode(pengirim_bi, 'escape') as isi from sms_dialog where pengirim_bi = $1`,
    [pengirim],
  )
  assert.doesNotMatch(rows[0]?.isi ?? '', /Yohana|1990|62800000050/)
  await testDb.setJam('2026-11-11T08:59:00+07:00')
  await act(regency, 'sistem', deleteOldDialogs)
  const left = await testDb.owner.query('select 1 from sms_dialog where pengirim_bi = $1', [pengirim])
  assert.equal(left.rowCount, 1, 'a minute before its day is over it stays')
  await testDb.setJam('2026-11-11T09:01:00+07:00')
  assert.equal(await send(meja, nomor, '602914'), formatMenu('id'), 'the conversation is over')
  await testDb.setJam('2026-11-12T09:02:00+07:00')
  assert.ok((await act(regency, 'sistem', deleteOldDialogs)) > 0)
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

test('a form that has ended leaves no name behind, and its late duplicate begins nothing', async () => {
  const meja = createDesk()
  const nomor = '62800000051'
  const first = `usul ${DESA}#Mama Yosina#1-2-1991`
  const readBack = await send(meja, nomor, first, 'awal')
  assert.match(readBack ?? '', /Yosina/)
  assert.equal(await send(meja, nomor, first, 'awal'), readBack)
  const done = await send(meja, nomor, '602914')
  assert.match(done ?? '', /Tiket/)
  assert.equal(await send(meja, nomor, first, 'awal'), done)
  const pengirim_bi = senderIndex(regency.setara.keystore, nomor)
  const kept = await runAct(regency.setara, NOWHERE, (a) => findDialog(a, pengirim_bi))
  assert.equal(kept?.urutan, 2)
  assert.doesNotMatch(JSON.stringify(kept), /Yosina|Februari/)
})

test('no officer can read a conversation, and the system may only delete expired ones', async () => {
  await send(createDesk(), '62800000060', 'cek')
  const see = (nama: 'rina' | 'warga') =>
    act(
      regency,
      nama,
      async ({ tx }) => (await tx.selectFrom('sms_dialog').select('urutan').execute()).length,
    )
  assert.equal(await see('rina'), 0)
  assert.ok((await see('warga')) > 0)
  await assert.rejects(
    act(regency, 'sistem', ({ tx }) => tx.selectFrom('sms_dialog').select('isi_enc').execute()),
    { code: '42501' },
  )
  await assert.rejects(testDb.db.publik.query('select 1 from sms_dialog'), { code: '42501' })
})

test('LUPA: who lost the ticket chooses a new PIN from the telephone of the proposal, and gets the ticket', async () => {
  const meja = createDesk()
  const nomor = '62800000080'
  await send(meja, nomor, `usul ${DESA}#Bu Wartini#1-2-1960`)
  const [, tiket = ''] = /Tiket: (\w+)/.exec((await send(meja, nomor, '602914')) ?? '') ?? []
  assert.equal(await send(meja, nomor, 'lupa'), sms.mulaiLupa)
  assert.equal(await send(meja, nomor, '123456'), sms.pinGalat)
  assert.match((await send(meja, nomor, '730518')) ?? '', new RegExp(`Tiket Anda: ${tiket}`))
  assert.equal(await send(meja, nomor, `status ${tiket} 602914`), sms.tidakCocok, 'the old PIN')
  assert.notEqual(await send(meja, nomor, `status ${tiket} 730518`), sms.tidakCocok)
  await send(meja, '62800000081', 'hilang')
  assert.equal(await send(meja, '62800000081', '730518'), sms.lupaKosong, 'a number of nobody')
})

test('LUPA gives no ticket after STOP, nor that of a sealed person: somebody else may have the telephone', async () => {
  const meja = createDesk()
  const lose = async (nomor: string, before: () => Promise<unknown>) => {
    await send(meja, nomor, `usul ${DESA}#Bu Sumiati#1-2-1960`)
    await send(meja, nomor, '602914')
    await before()
    await send(meja, nomor, 'lupa')
    return send(meja, nomor, '730518')
  }
  const sealed = `update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null,
    kunci_cari = null, lahir_nama_bi = null
    where individu_id = (select individu_id from sms_tujuan where pengirim_bi = $1)`
  const of = (nomor: string) => [senderIndex(regency.setara.keystore, nomor)]
  assert.match((await lose('62800000082', async () => {})) ?? '', /Tiket Anda/)
  assert.equal(await lose('62800000083', () => send(meja, '62800000083', 'STOP')), sms.lupaKosong)
  assert.equal(await lose('62800000084', () => testDb.owner.query(sealed, of('62800000084'))), sms.lupaKosong)
})

test('LUPA gives no ticket to a telephone that somebody had written into the register later', async () => {
  const meja = createDesk()
  const [own, other] = ['62800000085', '62800000086']
  await send(meja, own, `usul ${DESA}#Bu Lastini#1-2-1960`)
  await send(meja, own, '602914')
  const { rows } = await testDb.owner.query<{ individu_id: string }>(
    'select individu_id from sms_tujuan where pengirim_bi = $1',
    [senderIndex(regency.setara.keystore, own)],
  )
  await sendOffice(regency, 'rina', correctIndividu, {
    ...{
      peristiwa_id: uuidFrom(own),
      individu_id: rows[0]?.individu_id,
      telepon: other,
      mulai: '2026-11-02',
    },
    ...{ menurut: 'warga', bukti: 'Diminta lewat situs.' },
  })
  await followPhone(regency.setara, actor('sistem'), rows[0])
  await send(meja, other, 'lupa')
  assert.equal(await send(meja, other, '730518'), sms.lupaKosong)
})

test('STOP: the number gets no more notices; the case continues', async () => {
  const meja = createDesk()
  const open = async () =>
    (
      await testDb.owner.query<{ n: number }>(
        'select count(*)::int as n from sms_tujuan where pengirim_bi = $1 and berhenti is null',
        [senderIndex(regency.setara.keystore, BU_SARIYEM)],
      )
    ).rows[0]?.n
  await send(meja, BU_SARIYEM, 'CEK')
  assert.equal(await send(meja, BU_SARIYEM, 'STOP'), sms.batal, 'only the question is cancelled')
  assert.equal(await open(), 1)
  assert.equal(await send(meja, BU_SARIYEM, 'STOP'), sms.selesai)
  assert.equal(await open(), 0)
})

test('when the database is down, the sender is asked to try again, and nothing is lost or half saved', async () => {
  const errors: unknown[] = []
  const meja = createDesk(LOOSE, errors)
  const nomor = '62800000070'
  await send(meja, nomor, `usul ${DESA}#Pak Karto#1-2-1950`)
  await testDb.owner.query('revoke insert on individu from setara_petugas')
  assert.equal(await send(meja, nomor, '602914', 'g'), sms.cek.gangguan)
  assert.equal(errors.length, 1)
  await testDb.owner.query('grant insert on individu to setara_petugas')
  assert.match((await send(meja, nomor, '602914', 'g')) ?? '', /Tiket/, 'delivered again it succeeds')
})

test('a proposal that began as a sentence is stored with an age, or without a birthday', async () => {
  const meja = createDesk()
  for (const [nama, lahir] of [
    ['Aki Sarmad', '65 thn'],
    ['Nini Iyah', 'lupa'],
  ] as const)
    for (const text of ['pak sy mau daftar pkh gmn caranya', DESA, 'maksudnya gmn?', nama, lahir, '602914'])
      await send(meja, '62800000077', text)
  const { rows } = await testDb.owner.query(
    `select extract(year from age(jam(), tanggal_lahir))::int as umur, presisi_tanggal from individu
     where nama_lengkap in ('Aki Sarmad', 'Nini Iyah') order by nama_lengkap`,
  )
  assert.deepEqual(rows, [
    { umur: 65, presisi_tanggal: 'perkiraan' },
    { umur: null, presisi_tanggal: 'perkiraan' },
  ])
})

test('a proposal with a NIK opens no referral, and one without does', async () => {
  const meja = createDesk()
  const propose = async (nomor: string, ...texts: string[]) => {
    let said: string | null = null
    for (const text of [...texts, '602914']) said = await send(meja, nomor, text)
    const { rows } = await testDb.owner.query(
      `select i.nik_bi is not null as has_nik, (select count(*)::int from rujukan r where r.akar_id = p.perkara_id) as referrals
       from tiket join perkara p using (perkara_id) join individu i using (individu_id) where tiket = $1`,
      [/Tiket: (\w+)/.exec(said ?? '')?.[1]],
    )
    return rows
  }
  const asked = `usul ${DESA}#Karsiti#7-3-1961`
  const withNik = [{ has_nik: true, referrals: 0 }]
  assert.deepEqual(await propose('62800000090', asked, '3201014703610007'), withNik)
  assert.deepEqual(
    await propose('62800000091', `${asked}#3201014703610007`),
    withNik,
    'a NIK that is taken tells nothing',
  )
  assert.deepEqual(await propose('62800000092', asked, 'ga punya'), [{ has_nik: false, referrals: 1 }])
})

test('asking for a person puts the words in an officer’s queue; a call is promised only then', async () => {
  const meja = createDesk()
  const wordsOf = (nomor: string) =>
    act(regency, 'budi', async (one) =>
      (await listPertolongan(one, sql`selesai is null`))
        .flatMap(({ content }) => content.pesan)
        .filter(({ telepon }) => telepon === nomor)
        .map(({ sebab, awaits, kata }) => `${sebab ?? awaits}: ${kata}`),
    )
  const promise = fill(sms.petugas.janji, { hari: 2 })
  await send(meja, '62800000094', 'pkh blm cair')
  assert.equal(await send(meja, '62800000094', 'PETUGAS'), promise)
  assert.deepEqual(await wordsOf('62800000094'), [
    'reading: pkh blm cair',
    'minta_petugas: pkh blm cair\nPETUGAS',
  ])
  await send(meja, '62800000095', 'cek 9171011001')
  assert.equal(await send(meja, '62800000095', 'PETUGAS'), sms.petugas.kosong, 'a regency without officers')
  assert.deepEqual(await wordsOf('62800000095'), [])
  for (const text of ['SANGGAH', DESA, 'Juragan Oding', '2 mobil', '3 sawah'])
    await send(meja, '62800000097', text)
  assert.deepEqual(
    await wordsOf('62800000097'),
    ['tidak_dipahami: ...'],
    'no officer reads who objects to what',
  )
})

test('an objection is read back with its reason in words, and can be begun again', async () => {
  const meja = createDesk()
  const say = async (text: string) => (await send(meja, '62800000096', text)) ?? ''
  for (const text of ['SANGGAH', DESA, 'Juragan Oding']) await say(text)
  assert.equal(await say('2 mobil'), sms.sanggah.alasan)
  assert.equal(await say('orangnya udh meninggal'), sms.sanggah.cerita)
  assert.match(
    await say('Bulan Mei'),
    /^Sanggahan: Juragan Oding, Pondok Rajeg Cibinong, meninggal, Bulan Mei\./,
  )
  assert.equal(await say('UBAH'), sms.sanggah.desa)
  assert.match(await say('bukan'), /Petugas membalas paling lambat/)
})

test('an appeal is read back, can be corrected, and is filed once and only after YA', async () => {
  const { tiket, pin } = await createCase(regency, 'Bu Ratmi', 'tidak_layak', 'langsung')
  const meja = createDesk()
  const say = async (text: string) => (await send(meja, '62800000077', text)) ?? ''
  const countAppeals = async () =>
    (await testDb.owner.query("select from perkara where jenis = 'keberatan'")).rows.length
  assert.equal(await say(`keberatan ${tiket} ${pin}`), sms.keberatan.isi)
  assert.equal(await say('ya'), sms.keberatan.isi, 'there is nothing to confirm yet')
  assert.match(await say('motor itu punya tetangga'), /^Keberatan: motor itu punya tetangga\..*Balas YA/)
  assert.equal(await say('ubah'), sms.keberatan.isi)
  assert.match(await say('mobil itu punya majikan'), /^Keberatan: mobil itu punya majikan\./)
  assert.equal(await countAppeals(), 0)
  assert.equal(await say('iya kirim pak'), sms.keberatan.jadi)
  await say('YA')
  assert.equal(await countAppeals(), 1)
  assert.match(await say(`STATUS ${tiket} ${pin}`), /Keberatan.*Sudah sampai di petugas/)
})

test('a question about an objection begins none', async () => {
  const answer = await send(createDesk(), '62800000078', 'sanggahan sy udh diproses blm')
  assert.equal(answer, `${sms.statusCara} ${sms.bukanItu}`)
})
