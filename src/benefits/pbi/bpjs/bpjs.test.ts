import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { after, before, test } from 'node:test'
import { readCase, sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { askAgain, createByNik, createInsured, payFor, step } from '../../../../test/support/aid/pbi.ts'
import { act, actor, createCitizen, createRegency, type Regency } from '../../../../test/support/regency.ts'
import { reportKelahiran } from '../../../records/individu/events/family-events.ts'
import { undoPeristiwa } from '../../../records/individu/events/undo-peristiwa.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { readPerkara } from '../../../core/perkara/perkara-store.ts'
import { listBpjsFiles, openBpjsFile } from './bpjs-store.ts'
import { decideReaktivasi } from '../judge-pbi.ts'
import { lookPbi } from '../look-pbi.ts'
import { runKelahiran } from '../record-kelahiran.ts'
import { recordBerkasBpjs, runAnswers } from './record-jawaban.ts'
import { workbookOf } from '../../../../test/support/files/workbook.ts'
import { recordPeserta } from '../peserta/record-peserta.ts'
import { repairPbi } from '../repair-pbi.ts'
import { runBpjs } from './send-bpjs.ts'
import { pbi } from '../steps.ts'
import { findInsured, readLedger } from '../tempat.ts'
import { confirmNotes, storeEarlier } from '../../../../test/support/aid/catatan-bantuan.ts'

let testDb: TestDatabase
let regency: Regency
const NIK = { marni: '3201015708610001', paiman: '3201011203700002' }
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  await payFor(regency, 2)
})
after(() => testDb.close())

const sistem = actor('sistem')
const BOGOR = { kode_kabkota: '3201' }
const send = () => runBpjs(regency.setara, sistem, BOGOR)
const newest = async () => {
  // the clock stands still, and an answer's id is random
  const file = (await act(regency, 'hendra', listBpjsFiles)).find(({ arah }) => arah === 'kirim')
  return act(regency, 'hendra', (a) => openBpjsFile(a, file?.berkas_id ?? ''))
}
const upload = async (isi: string, sidik_bpjs?: string) => {
  const peristiwa_id = uuidFrom('unggah', isi)
  const sent = { ...BOGOR, peristiwa_id, jawaban_bpjs: isi, ...(sidik_bpjs && { sidik_bpjs }) }
  const hasil = await act(regency, 'budi', (a) => recordBerkasBpjs.run(a, sent, null))
  await runAnswers(regency.setara, sistem, { ...BOGOR, berkas_id: peristiwa_id }).catch(() => {})
  return hasil
}
const answer = (...rows: string[]) => ['acuan,nik,status,keterangan', ...rows].join('\n')

async function reactivate(nama: keyof typeof NIK): Promise<string> {
  const id = await askAgain(regency, { individu_id: await createByNik(regency, nama, NIK[nama]) })
  await act(regency, 'budi', (a) => decideReaktivasi.take(a, [{ ...step(id), ke: 'didaftarkan_bpjs' }]))
  return id
}

test('each decision goes to BPJS in one file, whose SHA-256 the page shows; a second run writes no second file', async () => {
  const id = await reactivate('marni')
  await send()
  await send()
  const files = await act(regency, 'hendra', listBpjsFiles)
  assert.deepEqual(
    files.map(({ arah, jumlah }) => [arah, jumlah]),
    [['kirim', 1]],
  )
  const { isi, sidik } = await newest()
  assert.equal(sidik, createHash('sha256').update(isi).digest('hex'))
  assert.match(isi, new RegExp(`^"acuan","perubahan","nik".*\n"${id}-2","AKTIFKAN","${NIK.marni}","marni"`))
})

test('wrong rows are named by row and column, and nothing is stored; a file changed on its way is refused', async () => {
  const id = uuidFrom('reaktivasi', uuidFrom('orang', 'marni'))
  const wrong = answer(`${id}-2,${NIK.paiman},AKTIF,`, `${uuidFrom('asing')}-2,,AKTIF,`)
  await assert.rejects(upload(wrong), {
    code: 'masukan.tidak_sah',
    fields: {
      jawaban_bpjs: 'galat.tabel',
      ...{ 'jawaban_bpjs.1.nik': 'galat.nik_lain', 'jawaban_bpjs.2.acuan': 'galat.acuan' },
    },
  })
  await assert.rejects(upload(answer('x,12,MUNGKIN,', `${id}-2,,GAGAL,`)), {
    fields: {
      jawaban_bpjs: 'galat.tabel',
      ...{ 'jawaban_bpjs.1.acuan': 'galat.acuan', 'jawaban_bpjs.1.nik': 'galat.enam_belas' },
      ...{ 'jawaban_bpjs.1.status': 'galat.status_bpjs', 'jawaban_bpjs.2.keterangan': 'galat.required' },
    },
  })
  await assert.rejects(upload('nik,status\n1,AKTIF'), { fields: { jawaban_bpjs: 'galat.kolom_bpjs' } })
  await assert.rejects(upload(answer(`${id}-2,${NIK.marni},AKTIF,`), 'a'.repeat(64)), {
    fields: { jawaban_bpjs: 'galat.tabel', sidik_bpjs: 'galat.sidik' },
  })
  assert.equal((await readCase(regency, id)).status, 'didaftarkan_bpjs')
})

test('what BPJS could not use is repaired and sent again; then the insurance is active, and the same answer changes nothing', async () => {
  const id = uuidFrom('reaktivasi', uuidFrom('orang', 'marni'))
  const failed = answer(`${id}-2,${NIK.marni},GAGAL,Tanggal lahir berbeda`)
  // as a workbook, which comes by the name of its stored file
  const workbook = workbookOf([{ nama: 'Jawaban', rows: failed.split('\n').map((line) => line.split(',')) }])
  await upload(
    await regency.setara.berkas.put(workbook, 'expires'),
    createHash('sha256').update(workbook).digest('hex'),
  )
  assert.equal((await readCase(regency, id)).status, 'perlu_perbaikan')
  const page = await act(regency, 'rina', async (a) => {
    const [perkara] = await readPerkara(a, pbi, [id])
    assert.ok(perkara)
    return JSON.stringify(await lookPbi(a, perkara))
  })
  assert.match(page, /Tanggal lahir berbeda.*correctIndividu/, 'the village reads what to mend, and where')
  await act(regency, 'rina', (a) => repairPbi.take(a, [{ ...step(id), ke: 'didaftarkan_bpjs' }]))
  await send()
  assert.deepEqual(
    await upload(`${failed}\n`),
    { jawaban_dicatat: 0, baris_dilewati: 1 },
    'the old file again',
  )
  const active = answer(`${id}-4,${NIK.marni},aktif,`)
  const sidik = createHash('sha256').update(active).digest('hex')
  assert.deepEqual(await upload(active, sidik), { jawaban_dicatat: 1, baris_dilewati: 0 })
  assert.equal((await readCase(regency, id)).status, 'aktif')
  assert.deepEqual(await upload(`${active}\n`), { jawaban_dicatat: 0, baris_dilewati: 1 })
  assert.equal((await act(regency, 'budi', readLedger))[0]?.aktif, 1)
})

test('BPJS’s own list fills the ledger and ends nobody’s insurance; people who are not in the register are counted', async () => {
  await createByNik(regency, 'paiman', NIK.paiman)
  const sent = {
    ...{ ...BOGOR, peristiwa_id: uuidFrom('daftar'), tanggal: '2026-11-01' },
    peserta_bpjs: `nama;nik\nPaiman;${NIK.paiman}\nOrang lain;3201010101010009`,
  }
  const hasil = await act(regency, 'budi', (a) => recordPeserta.run(a, sent, null))
  const counts = { peserta_dicatat: 1, peserta_belum_tercatat: 1, baris_dilewati: 0 }
  assert.deepEqual(hasil, { ...counts, keadaan_catatan: 'menunggu' })
  await confirmNotes(regency)
  assert.equal((await act(regency, 'budi', readLedger))[0]?.aktif, 2)
})

test('a birth was recorded by mistake: nobody is insured by it, and BPJS is told when it had the baby in a file', async () => {
  const { individu_id: ibu_id } = await createInsured(regency, 'Bu Yati')
  const about = { individu_id: ibu_id, bukti: 'Dicatat pada ibu yang salah.' }
  const bear = async (nama_lengkap: string) => {
    const peristiwa_id = uuidFrom('lahir', nama_lengkap)
    const birth = { ...about, peristiwa_id, nama_lengkap, jenis_kelamin: 'L', mulai: '2026-11-02' }
    await sendOffice(regency, 'rina', reportKelahiran, birth)
    const individu_id = uuidFrom('kelahiran', peristiwa_id)
    const follow = () => runKelahiran(regency.setara, sistem, { individu_id, ibu_id, ...BOGOR })
    const undo = async () => {
      const said = { peristiwa_id: uuidFrom('batal', nama_lengkap), peristiwa_penting_id: peristiwa_id }
      await sendOffice(regency, 'rina', undoPeristiwa, { ...about, ...said })
      for (let times = 0; times < 2; times += 1) await follow()
    }
    await follow()
    return { individu_id, undo, follow, perkara_id: uuidFrom('pbi', 'kelahiran', individu_id) }
  }
  const unsent = await bear('Bayi Satu')
  await unsent.undo()
  assert.equal((await readCase(regency, unsent.perkara_id)).status, 'ditarik')
  const sent = await bear('Bayi Dua')
  await send()
  assert.match((await newest()).isi, new RegExp(`"${sent.perkara_id}-1","BAYI"`))
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await sent.undo()
  await confirmNotes(regency)
  await sent.follow()
  await send()
  assert.match((await newest()).isi, new RegExp(`"${sent.perkara_id}-2","HAPUS"`))
  await upload(answer(`${sent.perkara_id}-2,,NONAKTIF,`))
  assert.equal((await readCase(regency, sent.perkara_id)).status, 'nonaktif')
  const { rows } = await testDb.owner.query(
    `select (select count(*)::int from pbi_tempat where individu_id = any ($1)) as insured,
       (select count(*)::int from kabar where individu_id = any ($1)) as letters`,
    [[unsent.individu_id, sent.individu_id]],
  )
  assert.deepEqual(rows, [{ insured: 0, letters: 0 }])
})

test('the baby is insured also when only the file of an imported register says that the mother is', async () => {
  const { individu_id: ibu_id } = await createCitizen(regency, 'Bu Rodiah')
  const birth = { individu_id: ibu_id, jenis_kelamin: 'P', mulai: '2026-11-02', bukti: 'Surat bidan.' }
  const bear = async (status: 'ikut' | 'berhenti', tanggal_sumber: string) => {
    const said = { ...BOGOR, program: 'PBI', status, individu_id: ibu_id, keluarga_id: null, tanggal_sumber }
    await storeEarlier(regency, [{ ...said, kepesertaan_id: uuidFrom('PBI', status), sumber: 'impor' }])
    const peristiwa_id = uuidFrom('lahir', status)
    await sendOffice(regency, 'rina', reportKelahiran, { ...birth, peristiwa_id, kembar: true })
    const individu_id = uuidFrom('kelahiran', peristiwa_id)
    await runKelahiran(regency.setara, sistem, { individu_id, ibu_id, ...BOGOR })
    return act(regency, 'sistem', async (a) => (await findInsured(a, '3201', [individu_id])).size)
  }
  assert.deepEqual([await bear('ikut', '2026-10-01'), await bear('berhenti', '2026-10-02')], [1, 0])
})
