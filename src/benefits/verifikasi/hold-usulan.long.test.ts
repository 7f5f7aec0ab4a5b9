import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { Readable } from 'node:stream'
import { test } from 'node:test'
import { sql } from 'kysely'
import {
  advanceCase,
  paraf,
  readCase,
  sendOffice,
  step,
  verify,
  WELL_OFF,
} from '../../../test/support/cases.ts'
import { createVisitedFamily, type Member, sealMember } from '../../../test/support/field/visited-family.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { createPengesahanTest, dissolve, freeze } from '../../../test/support/aid/pengesahan.ts'
import { act, actor, DESA, DESA_LAIN } from '../../../test/support/regency.ts'
import { wordsOf } from '../../../test/support/pages/small-office.ts'
import { runDaerah } from '../penetapan/daerah/daerah-jobs.ts'
import { runFreeze } from '../pengesahan/pengesahan-jobs.ts'
import { runHolds } from './hold-usulan.ts'
import { findFamilyRefusals } from './family-refusals.ts'
import { confirmTidakLayak, verifyUsulan } from './verify-usulan.ts'
import { assertGuard, DENIED, direct, grant } from '../../../test/guards/guard.ts'
import { decreeFor } from '../../../test/support/aid/anggaran.ts'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { createPasangan, judge as judgeAs, mergePasangan } from '../../../test/support/records/pasangan.ts'
import { findAkar } from '../../core/penduduk/merged-store.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { holdRows, holdWhole } from '../../../test/support/files/earlier-import.ts'
import { runImpor } from '../../intake/impor/run-impor.ts'
import { createImporFiles } from '../../intake/impor/store/impor-files.ts'
import { idsOf } from '../../intake/impor/store/row-ids.ts'
import { judgePasangan } from '../../records/ganda/judge-pasangan.ts'
import { pairSecondHolders } from '../../records/ganda/pair-second-holders.ts'
import { openModelIndividu } from '../../records/linkage/model-individu.ts'
import { hashWord } from '../../core/table/table-words.ts'
import { changeIndividuBulk } from '../../core/penduduk/change-individu.ts'

const { testDb, regency } = await createPengesahanTest()
const ask = clientOf(createOfficeApp(doorsOf(regency)))
const HERE = { kode_kabkota: '3201' }
const runJob = () => runHolds(regency.setara, actor('sistem'), HERE)

async function statusesOf(...members: Member[]): Promise<string[]> {
  const statuses: string[] = []
  for (const { perkara_id } of members) statuses.push((await readCase(regency, perkara_id)).status)
  return statuses
}

/** As a program does it, person by person. Returns the code of the problem, if there is one. */
async function decide({ perkara_id }: Member, input: object): Promise<string | undefined> {
  const sent = { peristiwa_id: randomUUID(), perkara: [{ perkara_id, ...input }] }
  const [verdict] = await act(regency, 'budi', (a) => verifyUsulan.call(a, sent))
  return verdict?.masalah?.code
}
const pass = (member: Member, more = {}) => decide(member, { ke: 'layak', ...more })
const refuse = (member: Member, alasan = 'mampu') =>
  decide(member, { ke: 'usul_tidak_layak', ...WELL_OFF, alasan })

/** The statuses of these members in a list that is frozen now, and dissolved again. */
async function tryFreeze(...members: Member[]): Promise<string[]> {
  const { pengesahan_id } = await freeze(regency, randomUUID())
  const statuses = await statusesOf(...members)
  await dissolve(regency, pengesahan_id)
  return statuses
}

const [karto, sari, bayu] = await createVisitedFamily(regency, ['Pak Karto', 'Bu Sari', 'Bayu'])
const FROZEN = 'menunggu_pengesahan'
const HELD = 'terverifikasi_lapangan'

test('wife and child of a head with a truck are in no list, whether they passed before or after him', async () => {
  await pass(sari)
  await refuse(karto)
  await pass(bayu)
  await assert.rejects(freeze(regency, 'ditahan'), { code: 'pengesahan.semua_ditahan' })
  const [other] = await createVisitedFamily(regency, ['Bu Lain'])
  await pass(other)
  assert.deepEqual(await tryFreeze(sari, bayu, other), ['layak', 'layak', FROZEN])
})

test('they return to the verifikator with a due date, and their page says why', async () => {
  await runJob()
  assert.deepEqual(await statusesOf(sari, bayu), [HELD, HELD])
  const { rows } = await testDb.owner.query('select from perkara where status = $1 and tenggat > jam()', [
    HELD,
  ])
  assert.equal(rows.length, 2)
  const page = wordsOf(await ask('budi', 'GET', `/petugas/kasus/${sari.perkara_id}`))
  assert.match(page, /menyangkut seluruh keluarga Siapa Pak Karto.*belum memenuhi kriteria miskin/)
  const seen = await act(regency, 'rina', (a) => findFamilyRefusals(a, [sari.perkara_id]))
  assert.equal(seen.size, 0, 'the village learns no reason')
})

test('only a written reason releases one, and confirming the refusal does not hold her again', async () => {
  assert.equal(await pass(sari), 'usulan.keluarga_ditolak')
  assert.equal(await pass(sari, { bukti: 'Sudah pisah rumah; truknya dibawa suaminya.' }), undefined)
  await testDb.setJam('2026-11-10T11:00:00+07:00')
  await verify(regency, karto.perkara_id, 'tidak_layak')
  await runJob()
  assert.deepEqual(await tryFreeze(sari, bayu), [FROZEN, HELD])
})

test('a granted appeal holds nobody', async () => {
  await paraf(regency, karto.perkara_id, 'sri', 'grantKeberatan', 'layak')
  await step(regency, karto.perkara_id, actor('yanto', 'kepala_opd'), 'grantKeberatan', 'layak')
  await runJob()
  assert.deepEqual(await statusesOf(karto, bayu), ['layak', 'layak'])
})

test('a refusal that the head does not confirm holds nobody', async () => {
  const [head, wife] = await createVisitedFamily(regency, ['Pak Ragu', 'Bu Ragu'])
  await pass(wife)
  await refuse(head)
  await runJob()
  const again = {
    perkara_id: head.perkara_id,
    peristiwa_id: randomUUID(),
    ke: 'perlu_verifikasi_ulang',
  } as const
  await act(regency, 'hendra', (a) => confirmTidakLayak.take(a, [again]))
  await runJob()
  assert.deepEqual(await statusesOf(wife), ['layak'])
})

test('a reason about one person, and any reason of a sealed member, holds nobody', async () => {
  const [head, twin, hiding] = await createVisitedFamily(regency, ['Pak Tenang', 'Kembar', 'Bu Sembunyi'])
  await sealMember(regency, hiding)
  await pass(head)
  await refuse(twin, 'ganda')
  await refuse(hiding)
  await runJob()
  assert.deepEqual(await tryFreeze(head), [FROZEN])
})

test('a proposal that waits for a local programme is held before its list is written', async () => {
  const [head, wife] = await createVisitedFamily(regency, ['Pak Daerah', 'Bu Daerah'])
  await pass(wife)
  await step(regency, wife.perkara_id, 'sistem', 'referDaerah', 'lolos_daerah')
  await refuse(head)
  await runDaerah(regency.setara, actor('sistem'), HERE)
  assert.deepEqual(await statusesOf(wife), [HELD])
})

const DOUBTED = {
  beda: ['Tuminah Harja', '3201014107507767', 'Mbok Nem', '3201014107507767'],
  sama: ['Warsiti Kusuma', '3201014208517123', 'Warsiti Kusuma', '3201014208517124'],
}

async function runPairJobs(): Promise<void> {
  const { rows } = await testDb.owner.query(
    "select payload from graphile_worker._private_jobs where payload::jsonb ? 'diragukan'",
  )
  for (const { payload } of rows)
    await pairSecondHolders({ ...regency.setara, openModel: openModelIndividu }, actor('sistem'), payload)
}

/** A program's file with one proposal, while no worker runs. */
async function importRow(nama = '', nik = '', lahir = ''): Promise<Member> {
  const deps = { ...regency.setara, wilayah: loadWilayah(), files: createImporFiles(regency.setara.db) }
  const chunks = Readable.from([
    Buffer.from(`nama_lengkap,nik,tanggal_lahir,kode_desa\n${nama},${nik},${lahir},${DESA}\n`),
  ])
  const impor = await runImpor(deps, actor('rina'), {
    chunks,
    nama_berkas: 'usulan.csv',
    said: { jawaban: { 'periksa.nik': 'lewati' } },
  })
  assert.deepEqual([impor.tahap, impor.jumlah_tersimpan], ['selesai', 1])
  const ids = idsOf(impor.sidik_bi, 2)
  await advanceCase(regency, ids.perkara_id, 'layak')
  return ids
}

for (const [putusan, [nama, nik, ...written]] of Object.entries(DOUBTED))
  test(`a file’s proposal for somebody who may be known enters no list until the pair is judged: ${putusan}`, async () => {
    const known = await importRow(nama, nik)
    const twin = await importRow(...written)
    assert.deepEqual(await tryFreeze(known, twin), [FROZEN, 'layak'])
    await step(regency, twin.perkara_id, 'sistem', 'referDaerah', 'lolos_daerah')
    await runDaerah(regency.setara, actor('sistem'), HERE)
    assert.deepEqual(await statusesOf(twin), [HELD])
    const decree = (): Promise<unknown> =>
      decreeFor(regency, 'rina', [twin], { nama_program: `Bantuan ${putusan}` })
    await assert.rejects(decree, (error) => JSON.stringify(error).includes('calon_ganda'))
    await runPairJobs()
    const page = await ask('budi', 'GET', `/petugas/kasus/${twin.perkara_id}`)
    assert.match(wordsOf(page), /Usulan ini tidak bisa disahkan sebelum diputuskan/)
    const [, pasangan_id] = /telaah\/([\da-f-]{36})/.exec(page.body) ?? []
    const judge = async (who: 'budi' | 'sri', said: string): Promise<string[]> => {
      await sendOffice(regency, who, judgePasangan, {
        peristiwa_id: randomUUID(),
        pasangan_id,
        putusan: said,
      })
      await runJob()
      return statusesOf(twin)
    }
    assert.deepEqual(await judge('budi', putusan === 'sama' ? 'sama' : 'ragu'), [HELD])
    assert.deepEqual(await judge('sri', putusan), ['lolos_daerah'])
    await decree()
  })

test('such a proposal stays held when the known record is merged into a third', async () => {
  const third = await importRow('Painem Lestari', '3201014309527231')
  await testDb.owner.query("update individu set created_at = '2020-01-01' where individu_id = $1", [
    third.individu_id,
  ])
  const known = await importRow('Ngatiyem Sastro', '3201015110607345')
  const twin = await importRow('Yu Tum', '3201015110607345')
  await mergePasangan(regency, await createPasangan(regency, third.individu_id, known.individu_id))
  assert.equal(await act(regency, 'budi', (own) => findAkar(own, known.individu_id)), third.individu_id)
  assert.deepEqual(await tryFreeze(twin), ['layak'])
  await runPairJobs()
  assert.deepEqual(await tryFreeze(twin), ['layak'])
})

/** The name, NIK and birth date that a village writes for these. */
const WRITTEN: Record<string, (nama: string, nik: string, lahir: string) => string[]> = {
  'her NIK and name': (nama, nik) => [nama, nik, ''],
  'a wrong digit and a wrong letter': (nama, nik) => [`${nama.slice(0, -1)}m`, `${nik.slice(0, -1)}8`, ''],
  'a wrong first letter and year in the NIK': (nama, nik, lahir) => [
    `B${nama.slice(1)}`,
    nik.replace('581101', '851101'),
    lahir,
  ],
  'a masked NIK': (nama, nik, lahir) => [nama, `${nik.slice(0, 12)}****`, lahir],
  'no NIK': (nama, _, lahir) => [nama, '', lahir],
}
const NAMES = ['Rukmini', 'Kasminah', 'Juwariyah', 'Nurlela', 'Oneng']

for (const isSealed of [false, true])
  for (const [at, [how, write]] of Object.entries(WRITTEN).entries())
    test(`a village proposes a ${isSealed ? 'sealed woman' : 'woman of another village'} with ${how}: no list takes her twice`, async () => {
      const [month, surname] = isSealed ? ['09', 'Adiwangsa'] : ['05', 'Damanik']
      const [nama, nik, tanggal_lahir] = [
        `${NAMES[at]} ${surname}`,
        `3201015${at}${month}581101`,
        `1958-${month}-1${at}`,
      ]
      const known = await createFamily(regency, nama, DESA_LAIN, {
        head: { nik, jenis_kelamin: 'P', tanggal_lahir },
      })
      if (isSealed) await sealMember(regency, { ...known, perkara_id: '' })
      const twin = await importRow(...write(nama, nik, tanggal_lahir))
      assert.deepEqual(await tryFreeze(twin), ['layak'])
      const decree = (owner: 'budi' | 'rina'): Promise<unknown> =>
        decreeFor(regency, owner, [twin], { nama_program: nama })
      await assert.rejects(decree('budi'), (error) => JSON.stringify(error).includes('calon_ganda'))
      // the village gets the answers of a register without her
      await decree('rina')
      const doubts = sql`select from pasangan_ragu where dikenal_id = ${known.individu_id}`
      assert.deepEqual((await act(regency, 'rina', ({ tx }) => doubts.execute(tx))).rows, [])
    })

test('a namesake of another village, born on the same day under another NIK, is not held', async () => {
  const head = { nik: '3201014406610001', jenis_kelamin: 'P', tanggal_lahir: '1961-06-04' } as const
  await createFamily(regency, 'Siti Aminah', DESA_LAIN, { head })
  assert.deepEqual(await tryFreeze(await importRow('Siti Aminah', '3201074406610004', '1961-06-04')), [
    FROZEN,
  ])
})

test('an open pair holds the newer of two proposals that came by form', async () => {
  const [older] = await createVisitedFamily(regency, ['Bu Dahulu'])
  await testDb.setJam('2026-11-10T12:00:00+07:00')
  const [newer] = await createVisitedFamily(regency, ['Bu Dahoeloe'])
  for (const member of [older, newer]) await pass(member)
  const pasangan_id = await createPasangan(regency, older.individu_id, newer.individu_id)
  assert.deepEqual(await tryFreeze(older, newer), [FROZEN, 'layak'])
  assert.doesNotMatch(
    (await ask('budi', 'GET', `/petugas/kasus/${older.perkara_id}`)).body,
    /tidak bisa disahkan/,
  )
  assert.match((await ask('budi', 'GET', `/petugas/kasus/${newer.perkara_id}`)).body, /tidak bisa disahkan/)
  await judgeAs(regency, 'budi', pasangan_id, 'beda')
  assert.deepEqual(await tryFreeze(older, newer), [FROZEN, FROZEN])
})

test('a proposal that an earlier version held for its row enters no list until its program answers, and the others go on', async () => {
  const deps = { ...regency.setara, wilayah: loadWilayah(), files: createImporFiles(regency.setara.db) }
  const text = `nama_lengkap,nik,kode_desa,Ket\nTuminah,3201014107550007,${DESA},janda\nKasdi,3201010208560008,${DESA},ditolak musdes\n`
  const send = (jawaban = {}): ReturnType<typeof runImpor> =>
    runImpor(deps, actor('rina'), {
      chunks: Readable.from([Buffer.from(text)]),
      nama_berkas: 'usulan.csv',
      said: { jawaban },
    })
  const { impor_id, sidik_bi } = await send()
  await holdWhole(testDb.owner, impor_id)
  await send()
  await holdRows(testDb.owner, impor_id, [3])
  const [stays, left] = [idsOf(sidik_bi, 2), idsOf(sidik_bi, 3)]
  for (const { perkara_id } of [stays, left]) await advanceCase(regency, perkara_id, 'layak')
  const readPage = async (): Promise<string> =>
    wordsOf(await ask('budi', 'GET', `/petugas/kasus/${left.perkara_id}`))
  assert.deepEqual(await tryFreeze(stays, left), [FROZEN, 'layak'])
  assert.match(await readPage(), /Pengirim berkasnya perlu menjawab/)
  await send({ 'saring.3': `tanpa.${hashWord('ditolak musdes')}` })
  assert.deepEqual(await tryFreeze(stays, left), [FROZEN, 'layak'])
  assert.match(await readPage(), /Tarik atau tolak usulannya/)
})

test('a second record from a form is held before the nightly search has run', async () => {
  const fakta = { tanggal_lahir: '1958-02-17', jenis_kelamin: 'P', nama_ibu_kandung: 'Karsinem' } as const
  await createFamily(regency, 'Rasmiyati Kusnadi', DESA, { head: fakta })
  await testDb.setJam('2026-11-10T13:00:00+07:00')
  const [twin] = await createVisitedFamily(regency, ['Rasmiati Kusnadi'])
  const change = {
    individu_id: twin.individu_id,
    fakta,
    sumber: 'petugas',
    tanggal_sumber: '2026-11-10',
  } as const
  await act(regency, 'sistem', (own) => changeIndividuBulk(own, [change]))
  await pass(twin)
  assert.deepEqual(await tryFreeze(twin), ['layak'])
  await runPairJobs()
  assert.match((await ask('budi', 'GET', `/petugas/kasus/${twin.perkara_id}`)).body, /tidak bisa disahkan/)
})

test('an officer cannot lift a hold in SQL', async () => {
  const lift = (): Promise<unknown> => direct(testDb, actor('budi'), [['delete from pasangan_ragu']])
  await assertGuard(testDb, lift, DENIED, grant('delete', 'pasangan_ragu', 'setara_petugas'))
})

test('the automatic freeze leaves a held family out too', async () => {
  const [head, wife] = await createVisitedFamily(regency, ['Pak Truk', 'Bu Truk'])
  await refuse(head, 'upah_di_atas_ump')
  await pass(wife)
  await testDb.setJam('2026-11-16T00:02:00+07:00')
  await runFreeze(regency.setara, actor('sistem'), { ...HERE, periode: '2026-11', kegiatan: 'usulan' })
  assert.deepEqual(await statusesOf(wife, sari), ['layak', FROZEN])
})
