import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sendOffice, WELL_OFF } from '../../../../test/support/cases.ts'
import { confirmChanges } from '../../../../test/support/aid/catatan-bantuan.ts'
import {
  createRecipients,
  examine,
  handLetter,
  individuOf,
  NOVEMBER,
  propose,
  signLetter,
  take,
} from '../../../../test/support/aid/kelayakan.ts'
import { playMonth } from '../../../../test/support/aid/ministry.ts'
import { createPengesahanTest } from '../../../../test/support/aid/pengesahan.ts'
import { act, actor, appointElsewhere, createCitizen } from '../../../../test/support/regency.ts'
import { nomorSementara } from '../../../core/penduduk/individu.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { joinKeluarga, leaveKeluarga } from '../../../records/individu/keluarga/change-keluarga.ts'
import { runDesil } from '../../../records/individu/ranking/copy-desil.ts'
import { answerPindah, sendPindah } from '../../../records/individu/pindah/move-regency.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { assessKelayakan } from '../../kelayakan/assess-kelayakan.ts'
import { confirmKelayakan, restoreKelayakan } from '../../kelayakan/end-kelayakan.ts'
import { runPindah } from '../../pbi/move-insured.ts'
import { findFamily, findKnown } from '../../program/facts/known.ts'
import { findAid } from '../find-aid.ts'
import { referReviewed } from './refer-reviewed.ts'
import { runRepeat } from '../list/repeat-list.ts'

const { testDb, regency } = await createPengesahanTest()
const { owner } = testDb
const REMOVED = ['Pak Karto', 'Pak Arif', 'Pak Darto', 'Bu Sri']
await createRecipients(regency, [
  ...REMOVED,
  'Bu Lastri',
  'Bu Elsa',
  'Bu Tuti',
  'Bu Marni',
  'Pak Umar',
  'Pak Joko',
  'Bu Wati',
  'Rudi',
  'Pak Yanto',
  'Pak Hadi',
])
const tarno = await appointElsewhere(regency, 'tarno', '3301')
const sistem = actor('sistem')
// dated back to the first day, so that each change replaces the membership before it
const SAID = { mulai: '2020-01-01', bukti: 'Akta, dilihat di loket.' }
let events = 0
const about = (nama: string) => ({
  peristiwa_id: uuidFrom('peristiwa', String((events += 1))),
  individu_id: individuOf(nama),
  ...SAID,
})
const personOf = (individu_id: string, kode_kabkota = '3201') => ({
  individu_id,
  records: [individu_id],
  kode_kabkota,
})
const setDay = (day: string) => testDb.setJam(`${day}T09:00:00+07:00`)

const join = (nama: string, host: string) =>
  sendOffice(regency, 'rina', joinKeluarga, {
    ...about(nama),
    nomor_anggota: nomorSementara(individuOf(host)),
    hubungan_keluarga: 3,
  })

async function leave(nama: string): Promise<void> {
  await sendOffice(regency, 'rina', leaveKeluarga, about(nama))
  const jobs = await owner.query(
    `delete from graphile_worker._private_jobs where payload::jsonb ? 'asal_id' returning payload`,
  )
  for (const { payload } of jobs.rows) await runDesil(regency.setara, sistem, payload)
}

const rank = (nama: string, desil: number, day: string) =>
  owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
     select keluarga_id, 'DTSEN', $3::text, $3::text::date, $2, kode_kabkota from anggota_keluarga where individu_id = $1 and sampai is null`,
    [individuOf(nama), desil, day],
  )

async function decide(periode: string, kuota: number | null = null): Promise<void> {
  await confirmChanges(regency)
  await playMonth(regency, { ...NOVEMBER, periode, benih: `ubi ${periode}`, kuota })
  await referReviewed(regency.setara, sistem, { kode_kabkota: '3201', periode })
  await setDay(`${periode}-25`)
}

/** What each reads about Sembako. */
function read(...names: string[]): Promise<string[]> {
  return act(regency, 'budi', async (a) => {
    const told = []
    for (const nama of names) {
      const aid = await findAid(a, personOf(individuOf(nama)))
      told.push(
        aid?.list.find(({ program }) => program.program === 'BPNT')?.alasan.replace('program.', '') ?? '',
      )
    }
    return told
  })
}

function factOf(name: string, person: ReturnType<typeof personOf>, periode: string): Promise<unknown> {
  return runAct(
    regency.setara,
    sistem,
    async (a) => (await findKnown(a, await findFamily(a, person), periode))?.keluarga[name],
  )
}

/** Finds everybody under review eligible, and returns their names. */
async function clearReviews(): Promise<string[]> {
  const { rows } = await owner.query<{ perkara_id: string; nama: string }>(
    `select perkara_id, nama_lengkap as nama from perkara join individu using (individu_id, kode_kabkota)
     where status = 'diperiksa' order by nama`,
  )
  for (const { perkara_id } of rows) await take(regency, perkara_id, 'budi', assessKelayakan, { ke: 'layak' })
  return rows.map(({ nama }) => nama)
}

/** Up to the regent's letter. Bu Wati does not want the aid; the others are well off. */
async function remove(names: readonly string[], periode: string): Promise<void> {
  await setDay(`${periode}-01`)
  const caseOf = (nama: string) => uuidFrom('kelayakan', nama, 'BPNT')
  for (const nama of names) {
    await propose(regency, await examine(regency, nama))
    await handLetter(regency, caseOf(nama))
  }
  await setDay(`${periode}-17`)
  for (const nama of names) {
    const alasan = nama === 'Bu Wati' ? 'menolak' : 'mampu'
    await take(regency, caseOf(nama), 'hendra', confirmKelayakan, { ke: 'disetujui', ...WELL_OFF, alasan })
  }
  await signLetter(regency, periode, `${periode}-17`)
}

test('who passes through a poorer family keeps his own decile, or none, unless it was ranked with him', async () => {
  await setDay('2026-11-25')
  for (const nama of ['Bu Miskin', 'Pak Kaya', 'Pak Baru', 'Pak Setia']) await createCitizen(regency, nama)
  await rank('Bu Miskin', 2, '2026-10-01')
  await rank('Pak Kaya', 7, '2026-10-01')
  await rank('Pak Setia', 7, '2026-10-01')
  const desilOf = (nama: string) => factOf('desil', personOf(individuOf(nama)), '2026-11')
  for (const nama of ['Pak Kaya', 'Pak Baru', 'Pak Kaya']) {
    await join(nama, 'Bu Miskin')
    await leave(nama)
  }
  assert.deepEqual([await desilOf('Pak Kaya'), await desilOf('Pak Baru')], [7, null])
  await join('Pak Setia', 'Bu Miskin')
  await setDay('2026-11-27')
  await rank('Bu Miskin', 3, '2026-11-26')
  await leave('Pak Setia')
  assert.equal(await desilOf('Pak Setia'), 3)
})

test('a review that found her eligible is over: on her page at once, and in the next list', async () => {
  await join('Rudi', 'Pak Darto')
  await rank('Bu Tuti', 6, '2026-11-27')
  await rank('Bu Sri', 7, '2026-11-27')
  await rank('Pak Joko', 4, '2026-11-27')
  await remove(REMOVED, '2026-12')
  await decide('2026-12')
  assert.deepEqual(await read('Bu Tuti'), ['ditinjau'])
  assert.deepEqual(await clearReviews(), ['Bu Tuti'])
  assert.deepEqual(await read('Bu Tuti'), ['masuk_kuota'])
  await remove(['Pak Umar', 'Pak Joko', 'Bu Wati', 'Pak Yanto'], '2027-01')
  await decide('2027-01')
  assert.deepEqual(await read('Bu Tuti', 'Pak Karto'), ['masuk_kuota', 'dikecualikan'])
  assert.deepEqual(await clearReviews(), [])
})

test('she marries a man who was removed, in her home or in his, and keeps her place; a split sheds nothing', async () => {
  await join('Pak Karto', 'Bu Lastri')
  await join('Bu Elsa', 'Pak Arif')
  await join('Pak Umar', 'Bu Marni')
  await leave('Rudi')
  await take(regency, uuidFrom('kelayakan', 'Bu Sri', 'BPNT'), 'budi', restoreKelayakan, {})
  await decide('2027-02')
  assert.deepEqual(await read('Bu Lastri', 'Bu Elsa'), ['masuk_kuota', 'masuk_kuota'])
  assert.deepEqual(await factOf('menolak', personOf(individuOf('Bu Elsa')), '2027-02'), [])
  assert.deepEqual(await read('Pak Darto', 'Rudi', 'Pak Joko'), Array(3).fill('dikecualikan'))
  assert.deepEqual(await read('Bu Sri'), ['masuk_kuota'], 'restored in spite of her decile')
  assert.deepEqual(await clearReviews(), ['Bu Marni'], 'his letter was on its way when she married him')
})

test('a new decile opens the review again, and a poorer one ends an exclusion', async () => {
  await rank('Bu Tuti', 9, '2027-02-25')
  await rank('Pak Joko', 2, '2027-02-25')
  await createCitizen(regency, 'Bu Hadi')
  await join('Bu Hadi', 'Pak Hadi')
  await remove(['Pak Hadi'], '2027-03')
  await decide('2027-03')
  assert.deepEqual(await clearReviews(), ['Bu Tuti'])
  assert.deepEqual(await read('Pak Joko', 'Bu Marni', 'Bu Sri'), Array(3).fill('masuk_kuota'))
})

test('only the list that cuts a quota has those above it examined', async () => {
  await decide('2027-04', 5)
  assert.deepEqual(await clearReviews(), ['Bu Tuti'])
  await leave('Pak Umar')
  await decide('2027-05')
  assert.deepEqual(await clearReviews(), ['Pak Umar'], 'a split overfills it further')
  await runRepeat(regency.setara, sistem, { kode_kabkota: '3201', periode: '2027-05' })
  const { rows } = await owner.query(
    'select periode from penetapan_ulang join penetapan_kabkota using (periode, akar, kode_kabkota)',
  )
  assert.deepEqual(rows, [{ periode: '2027-05' }], 'and the list follows from its saved facts')
})

async function moveAway(nama: string, sekeluarga = true): Promise<ReturnType<typeof personOf>> {
  const move = { ...about(nama), mulai: '2027-05-25', kode_kabkota_tujuan: '3301', sekeluarga }
  const pindah_id = move.peristiwa_id
  await sendOffice(regency, 'budi', sendPindah, move)
  await sendOffice(regency, tarno, answerPindah, {
    peristiwa_id: uuidFrom('jawab', nama),
    pindah_id,
    setuju: true,
    kode_desa: '3301012001',
    bukti: SAID.bukti,
  })
  await runPindah(regency.setara, sistem)
  return personOf(arrivedIdOf(pindah_id, individuOf(nama)), '3301')
}

test('who is restored after a move is no longer excluded there, and the place follows', async () => {
  const yanto = await moveAway('Pak Yanto')
  await take(regency, uuidFrom('kelayakan', 'Pak Yanto', 'BPNT'), 'budi', restoreKelayakan, {})
  await runPindah(regency.setara, sistem)
  assert.deepEqual(await factOf('menolak', yanto, '2027-06'), ['BPNT'], 'not by one officer')
  await confirmChanges(regency)
  const jobs = await owner.query(
    `select payload from graphile_worker._private_jobs where payload::jsonb ? 'dipulihkan'`,
  )
  for (const { payload } of jobs.rows) await runPindah(regency.setara, sistem, payload)
  assert.deepEqual(await factOf('menolak', yanto, '2027-06'), [])
  const brought = await owner.query(`select individu_id, terakhir from pindah_program where program = 'BPNT'`)
  assert.deepEqual(brought.rows, [{ individu_id: yanto.individu_id, terakhir: '2027-05' }])
})

test('a household stays excluded when the member whom the letter names moves away alone', async () => {
  const hadi = await moveAway('Pak Hadi', false)
  for (const one of [hadi, personOf(individuOf('Bu Hadi'))])
    assert.deepEqual(await factOf('menolak', one, '2027-06'), ['BPNT'])
})

test('an exclusion goes along to another regency, and ends after twelve lists; a refusal does not end', async () => {
  const rudi = await moveAway('Rudi')
  assert.deepEqual(
    [await factOf('menolak', rudi, '2027-12'), await factOf('menolak', rudi, '2028-01')],
    [['BPNT'], []],
  )
  await decide('2028-02', 20)
  assert.deepEqual(await read('Pak Darto', 'Bu Wati'), ['masuk_kuota', 'dikecualikan'])
})
