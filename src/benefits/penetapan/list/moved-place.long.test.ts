import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createRecipients, individuOf, NOVEMBER } from '../../../../test/support/aid/kelayakan.ts'
import {
  decideMonth,
  playMonth,
  prepareMonth,
  send,
  writeLists,
} from '../../../../test/support/aid/ministry.ts'
import { act, actor, appointElsewhere, createCitizen, listCitizen } from '../../../../test/support/regency.ts'
import { joinKeluarga, leaveKeluarga } from '../../../records/individu/keluarga/change-keluarga.ts'
import { runDesil } from '../../../records/individu/ranking/copy-desil.ts'
import { recordPerceraian } from '../../../records/individu/events/family-events.ts'
import { answerPindah, sendPindah } from '../../../records/individu/pindah/move-regency.ts'
import { lookKelayakan } from '../../kelayakan/look-kelayakan.ts'
import { kelayakan } from '../../kelayakan/steps.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { tellKematian } from '../../../records/padan/kematian/settle-kematian.ts'
import { nomorSementara } from '../../../core/penduduk/individu.ts'
import { readPerkara } from '../../../core/perkara/perkara-store.ts'
import { runPindah } from '../../pbi/move-insured.ts'
import { createPengesahanTest } from '../../../../test/support/aid/pengesahan.ts'
import { findLines } from './find-lines.ts'
import { oweAlive } from '../owed/owe-alive.ts'
import { runLists } from '../penetapan-jobs.ts'
import { recordKuota } from '../record-kuota.ts'
import { referReviewed } from '../reviews/refer-reviewed.ts'
import { confirmNotes, confirmChanges } from '../../../../test/support/aid/catatan-bantuan.ts'
import { createPasangan, mergePasangan, unmergePasangan } from '../../../../test/support/records/pasangan.ts'
import { createFive } from '../../../../test/support/records/family-of-five.ts'

const { testDb, regency } = await createPengesahanTest()
await createRecipients(regency, ['Bu Lastri', 'Pak Karto', 'Pak Arif', 'Bu Elsa', 'Bu Tuti', 'Bu Sri'])
const tarno = await appointElsewhere(regency, 'tarno', '3301')

test('who receives keeps the place wherever they live: the next decision gives it in the new regency, also above its quota', async () => {
  await testDb.setJam('2026-12-01T09:00:00+07:00')
  const pindah_id = uuidFrom('pindah')
  const bukti = 'Surat pindah.'
  await sendOffice(regency, 'budi', sendPindah, {
    ...{ peristiwa_id: pindah_id, individu_id: individuOf('Bu Lastri'), kode_kabkota_tujuan: '3301' },
    ...{ sekeluarga: true, mulai: '2026-12-01', bukti },
  })
  await sendOffice(regency, tarno, answerPindah, {
    ...{ peristiwa_id: uuidFrom('jawab'), pindah_id, setuju: true, kode_desa: '3301012001', bukti },
  })
  await runPindah(regency.setara, actor('sistem'))
  const none = { program: 'BPNT', kode_kabkota: '3301', periode: '2026-12', jumlah: 0, dasar: 'SK 9/2026' }
  await send(regency, 'ratna', recordKuota, none)
  for (const [periode, benih] of [
    ['2026-12', 'jagung muda'],
    ['2027-01', 'singkong rebus'],
  ] as const) {
    const month = { ...NOVEMBER, periode, benih, kuota: null }
    await prepareMonth(regency, month)
    await decideMonth(regency, month)
    await runLists(regency.setara, actor('sistem'), { kode_kabkota: '3301' })
    const { rows } = await testDb.owner.query(
      "select nomor, sejak from penetapan_butir where kode_kabkota = '3301' and program = 'BPNT' and periode = $1",
      [periode],
    )
    assert.deepEqual(rows, [{ nomor: 1, sejak: '2026-11' }], periode)
  }
})

test('a decision took somebody out as dead who lives: the next one gives back listing and place, and the months between are owed', async () => {
  const individu_id = individuOf('Pak Karto')
  let words = 0
  const tell = async (arah: 'hidup' | 'meninggal') => {
    for (const who of arah === 'hidup' ? (['rina'] as const) : (['rina', 'asep'] as const))
      await sendOffice(regency, who, tellKematian, {
        ...{ peristiwa_id: uuidFrom('kabar', String((words += 1))), individu_id, arah },
        sumber: who === 'rina' ? 'keluarga' : 'desa',
        bukti: 'Disampaikan anaknya.',
      })
  }
  const follow = () => oweAlive(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  const linesIn = async (periode: string) => {
    await playMonth(regency, { ...NOVEMBER, periode, benih: `ubi ${periode}`, kuota: null })
    const { rows } = await testDb.owner.query<{ alasan: string }>(
      'select alasan from penetapan_butir where individu_id = $1 and periode = $2 order by program',
      [individu_id, periode],
    )
    return rows.map(({ alasan }) => alasan)
  }
  await writeLists(regency)
  await testDb.setJam('2027-02-01T09:00:00+07:00')
  await tell('meninggal')
  assert.deepEqual(await linesIn('2027-02'), ['dtks.dikeluarkan_meninggal'])
  await send(regency, 'ratna', recordKuota, {
    ...{ program: 'BPNT', kode_kabkota: '3201', periode: '2027-03', jumlah: 0, dasar: 'SK 10/2026' },
  })
  assert.deepEqual(await linesIn('2027-03'), [])
  await tell('hidup')
  await follow()
  assert.equal((await testDb.owner.query('select from kelayakan_utang')).rowCount, 0, 'not by one officer')
  await confirmNotes(regency)
  for (let times = 0; times < 2; times += 1) await follow()
  await tell('meninggal')
  assert.deepEqual(await linesIn('2027-04'), ['meninggal'], 'the same mistake again')
  await tell('hidup')
  await confirmNotes(regency)
  await follow()
  assert.deepEqual(
    await linesIn('2027-05'),
    ['program.masuk_kuota', 'dtks.ditetapkan'],
    'above the quota, too',
  )
  await follow()
  const owed = await testDb.owner.query(
    'select program, dari, sampai from kelayakan_utang order by program, dari',
  )
  const months = [
    { dari: '2027-02', sampai: '2027-03' },
    { dari: '2027-04', sampai: '2027-04' },
  ]
  assert.deepEqual(
    owed.rows,
    ['BPNT', 'DTKS'].flatMap((program) => months.map((one) => ({ program, ...one }))),
  )
})

/** The month's places of Sembako: whose family, the reason, and since when. */
async function placesIn(periode: string): Promise<Record<string, string>> {
  const { rows } = await testDb.owner.query<{ nama: string; alasan: string }>(
    `select i.nama_lengkap as nama, b.alasan || ' ' || b.sejak as alasan
     from penetapan_butir b join individu i using (individu_id, kode_kabkota)
     where b.program = 'BPNT' and b.periode = $1 and b.nomor is not null and b.kode_kabkota = '3201'`,
    [periode],
  )
  return Object.fromEntries(rows.map(({ nama, alasan }) => [nama, alasan]))
}

test('a family that receives splits: both go on receiving, an officer examines the new one, and neither reads the other’s aid', async () => {
  const bukti = 'Akta, dilihat di loket.'
  const join = (individu_id: string, head: string, hubungan_keluarga: number) =>
    sendOffice(regency, 'budi', joinKeluarga, {
      ...{ peristiwa_id: uuidFrom('ikut', individu_id), individu_id, hubungan_keluarga },
      ...{ nomor_anggota: nomorSementara(individuOf(head)), mulai: '2027-05-21', bukti },
    })
  await testDb.setJam('2027-05-28T09:00:00+07:00')
  await join(individuOf('Bu Elsa'), 'Pak Arif', 3)
  const { individu_id: rudi } = await createCitizen(regency, 'Rudi')
  await join(rudi, 'Bu Tuti', 4)
  await confirmChanges(regency)
  await playMonth(regency, { ...NOVEMBER, periode: '2027-06', benih: 'kopi tubruk', kuota: 10 })
  const kept = 'program.masuk_kuota 2026-11'
  const june = await placesIn('2027-06')
  assert.deepEqual(
    [june['Pak Arif'], june['Bu Elsa'], june['Bu Tuti'], june['Rudi']],
    [kept, undefined, kept, undefined],
  )

  await testDb.setJam('2027-06-28T09:00:00+07:00')
  const leave = (nama: string) => ({
    ...{ peristiwa_id: uuidFrom('pisah', nama), individu_id: individuOf(nama), mulai: '2027-06-25', bukti },
  })
  await sendOffice(regency, 'rina', recordPerceraian, leave('Bu Elsa'))
  await sendOffice(regency, 'rina', leaveKeluarga, leave('Bu Tuti'))
  const jobs = await testDb.owner.query(
    'select payload from graphile_worker._private_jobs where payload::jsonb ? $1',
    ['asal_id'],
  )
  for (const { payload } of jobs.rows) await runDesil(regency.setara, actor('sistem'), payload)
  await testDb.owner.query(
    'update individu set nik_bi = sha256(individu_id::text::bytea) where nik_bi is null',
  )
  await testDb.owner.query('delete from desil where keluarga_id = $1', [uuidFrom('keluarga', 'Bu Sri')])
  // her family is recorded anew, under another id
  const ids = [uuidFrom('keluarga', 'Bu Sri'), uuidFrom('keluarga baru', 'Bu Sri')]
  await testDb.owner.query(
    `insert into keluarga (keluarga_id, kode_desa, sumber, kode_kabkota)
     select $2, kode_desa, sumber, kode_kabkota from keluarga where keluarga_id = $1`,
    ids,
  )
  await testDb.owner.query('update anggota_keluarga set keluarga_id = $2 where keluarga_id = $1', ids)
  await confirmChanges(regency)
  await playMonth(regency, { ...NOVEMBER, periode: '2027-07', benih: 'teh melati', kuota: 10 })
  const asked = 'program.ditinjau 2026-11'
  const july = await placesIn('2027-07')
  const { 'Pak Arif': arif, 'Bu Elsa': elsa, 'Bu Tuti': tuti, Rudi, 'Bu Sri': sri } = july
  assert.deepEqual([arif, elsa, tuti], [kept, asked, asked])
  assert.equal(Rudi, kept, 'he was never listed himself, and the family keeps its place without her')
  assert.equal(
    sri,
    'program.menunggu_desil 2026-11',
    'neither a new id nor a missing fact takes anything away',
  )

  await referReviewed(regency.setara, actor('sistem'), { kode_kabkota: '3201', periode: '2027-07' })
  const cases = await testDb.owner.query<{ perkara_id: string; individu_id: string }>(
    `select perkara_id, individu_id from perkara where jenis = 'kelayakan' and periode >= '2027-07'`,
  )
  assert.deepEqual(
    cases.rows.map((row) => row.individu_id).toSorted(),
    [individuOf('Bu Elsa'), individuOf('Bu Tuti')].toSorted(),
    'and it opens no case',
  )
  const why = await act(regency, 'budi', async (a) => {
    const [perkara] = await readPerkara(a, kelayakan, [cases.rows[0]?.perkara_id ?? ''])
    assert.ok(perkara)
    return JSON.stringify((await lookKelayakan(a, perkara)).sections)
  })
  assert.match(why, /berpisah dari keluarga yang menerima.*memenuhi syarat/)

  await testDb.owner.query(
    "delete from penetapan_butir where program = 'BPNT' and periode = '2027-07' and individu_id = $1",
    [individuOf('Bu Elsa')],
  )
  const whose = { individu_ids: [individuOf('Bu Elsa')], kode_kabkota: '3201', since: '2027-01' }
  const lines = await act(regency, 'budi', (a) => findLines(a, whose))
  const own = lines.find(({ program }) => program === 'BPNT')
  assert.equal(own?.periode, '2027-06', 'what he receives since they parted is his')
})

test('an unmerge gives a place back from whom the merge gave it to, once', async () => {
  const { pasangan_id } = await mergeInto('Pak Kembar', individuOf('Pak Arif'))
  const decide = async (periode: string): Promise<string[]> => {
    await decideConfirmed(periode)
    return Object.keys(await placesIn(periode)).filter((nama) => /Arif|Kembar/.test(nama))
  }
  assert.deepEqual(await decide('2027-08'), ['Pak Kembar'])
  await unmergePasangan(regency, pasangan_id)
  for (const periode of ['2027-09', '2027-10']) assert.deepEqual(await decide(periode), ['Pak Arif'])
  const { rows } = await testDb.owner.query(
    `select sebab from hak where tempat_id = $1 and program = 'BPNT' order by urutan`,
    [uuidFrom('keluarga', 'Pak Arif')],
  )
  assert.deepEqual(
    rows.map(({ sebab }) => sebab),
    ['ditetapkan', 'beralih', 'kembali'],
  )
})

test('a merge is no split: the family of the remaining record gets no new place', async () => {
  const family = await createFive(regency, 'Ganda', { desil: 1 })
  await testDb.owner.query('update individu set nik_bi = uuid_send($1) where individu_id = $1', [
    family.of('Bapak'),
  ])
  await playMonth(regency, { ...NOVEMBER, periode: '2027-11', benih: 'ubi ungu', kuota: 20 })
  const before = Object.keys(await placesIn('2027-11')).toSorted()
  assert.ok(before.includes('Bapak Ganda'))
  await mergeInto('Mas Ganda', family.of('Sulung'))
  await decideConfirmed('2027-12')
  assert.deepEqual(Object.keys(await placesIn('2027-12')).toSorted(), before)
})

test('who moves away with another’s place, before the unmerge or after it, is examined once in the new regency', async () => {
  const early = await mergeInto('Pak Rantau', individuOf('Pak Arif'))
  const late = await mergeInto('Pak Kelana', individuOf('Pak Karto'))
  await decideConfirmed('2028-01')
  await unmergePasangan(regency, late.pasangan_id)
  await confirmChanges(regency)
  const bukti = 'Surat pindah.'
  for (const { individu_id } of [early, late]) {
    const pindah_id = uuidFrom('pindah', individu_id)
    const move = { individu_id, kode_kabkota_tujuan: '3301', sekeluarga: true, mulai: '2028-01-10', bukti }
    await sendOffice(regency, 'budi', sendPindah, { ...move, peristiwa_id: pindah_id })
    const welcome = { pindah_id, setuju: true, kode_desa: '3301012001', bukti }
    await sendOffice(regency, tarno, answerPindah, { ...welcome, peristiwa_id: uuidFrom(pindah_id) })
  }
  await runPindah(regency.setara, actor('sistem'))
  await unmergePasangan(regency, early.pasangan_id)
  await decideConfirmed('2028-02')
  assert.ok((await placesIn('2028-02'))['Pak Karto'])
  for (let times = 0; times < 2; times += 1)
    await referReviewed(regency.setara, actor('sistem'), { kode_kabkota: '3201', periode: '2028-02' })
  const { rows } = await testDb.owner.query(
    `select nama_lengkap, k.perkara_id from kelayakan k join individu using (individu_id, kode_kabkota)
     where kode_kabkota = '3301' and program = 'BPNT' order by 1`,
  )
  assert.deepEqual(
    rows.map((row) => row.nama_lengkap),
    ['Pak Kelana', 'Pak Rantau'],
  )
  const look = await act(regency, tarno, async (a) => {
    const [perkara] = await readPerkara(a, kelayakan, [rows[0].perkara_id])
    return lookKelayakan(a, perkara ?? assert.fail())
  })
  assert.match(JSON.stringify(look), /keliru digabung/)
})

/** Merges a record into that of a new citizen, which remains because it has the NIK. */
async function mergeInto(
  nama: string,
  merged: string,
): Promise<Record<'individu_id' | 'pasangan_id', string>> {
  const { individu_id } = await createCitizen(regency, nama)
  await listCitizen(regency, individu_id, '2026-10')
  await testDb.owner.query(
    'update individu set nik_bi = case when individu_id = $1 then uuid_send($1) end where individu_id in ($1, $2)',
    [individu_id, merged],
  )
  const pasangan_id = await createPasangan(regency, merged, individu_id)
  await mergePasangan(regency, pasangan_id)
  return { individu_id, pasangan_id }
}

async function decideConfirmed(periode: string): Promise<void> {
  await confirmChanges(regency)
  await playMonth(regency, { ...NOVEMBER, periode, benih: `ubi ${periode}`, kuota: null })
}
