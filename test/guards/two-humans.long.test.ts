import { after, test } from 'node:test'
import type { Step } from '../../src/core/perkara/steps.ts'
import { createCase, paraf, readCase, step, submitCase, verify as check, visit } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { actor, createRegency, type OfficerName } from '../support/regency.ts'
import {
  assertGuard,
  attemptStep,
  constraint,
  DENIED,
  direct,
  findBaris,
  missingKey,
  type Palsu,
  pelaku,
  policyPart,
  type Sql,
  stepOf,
  taken,
  together,
  unfit,
  uniqueIndex,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { petugas } = regency
const ONE_CLASS = missingKey('peristiwa_pelaku')
const guardOf = (name: string) => constraint(testDb, 'peristiwa', name)

const on = { jalur: 'desa' }
const freeze = stepOf({ tindakan: 'freezeBatch', peran: 'kepala_opd', ...on })
const endorse = stepOf({ tindakan: 'recordPengesahan', ...on })
const verify = stepOf({ tindakan: 'verifyUsulan', ke: 'layak', ...on })
const confirm = stepOf({ tindakan: 'confirmTidakLayak', ke: 'tidak_layak', ...on })
const acceptWithoutNik = stepOf({ tindakan: 'acceptWithoutNik', ...on })
const grantKeberatan = stepOf({ tindakan: 'grantKeberatan', dari: 'tidak_layak', ...on })
const visitAgain = stepOf({ tindakan: 'recordVerifikasiLapangan', dari: 'perlu_verifikasi_ulang', ...on })
const withdrawLate = stepOf({ tindakan: 'withdrawUsulan', dari: 'disahkan', peran: 'operator_desa', ...on })

/** Tries a step by direct SQL in an officer's name. */
function attempt(perkara_id: string, row: Step, nama: OfficerName, forgedRow: Palsu = {}) {
  return attemptStep(regency, perkara_id, row, actor(nama, row.peran as never), forgedRow)
}
/** Yanto has every role of the office. */
const yanto = actor('yanto', 'verifikator')

test('the officer who verified a case cannot endorse it: neither freeze the batch nor record the letter', async () => {
  const { perkara_id } = await createCase(regency, 'Siti Aminah', 'terverifikasi_lapangan')
  await check(regency, perkara_id, 'layak', yanto)
  const guard = await guardOf('peristiwa_pelaku')
  await assertGuard(testDb, attempt(perkara_id, freeze, 'yanto'), ONE_CLASS, guard)
  await attempt(perkara_id, freeze, 'hendra')()
  await step(regency, perkara_id, 'hendra', 'freezeBatch', 'menunggu_pengesahan')
  await assertGuard(testDb, attempt(perkara_id, endorse, 'yanto'), ONE_CLASS, guard)
})

test('the officer who proposed a refusal cannot confirm it', async () => {
  const { perkara_id } = await createCase(regency, 'Joko Susilo', 'terverifikasi_lapangan')
  await check(regency, perkara_id, 'usul_tidak_layak', yanto)
  await assertGuard(
    testDb,
    attempt(perkara_id, confirm, 'yanto'),
    ONE_CLASS,
    await guardOf('peristiwa_pelaku'),
  )
  await attempt(perkara_id, confirm, 'hendra')()
})

test('the officer who visited cannot verify', async () => {
  const { perkara_id } = await createCase(regency, 'I Made Sudana', 'daftar_akhir')
  await visit(regency, perkara_id, 'yanto')
  await assertGuard(
    testDb,
    attempt(perkara_id, verify, 'yanto'),
    ONE_CLASS,
    await guardOf('peristiwa_pelaku'),
  )
  await attempt(perkara_id, verify, 'budi')()
})

test('the officer who typed a case cannot visit, verify or endorse it in that class', async () => {
  const { perkara_id } = await submitCase(regency, 'Ani Rahayu', 'langsung', actor('yanto', 'operator_desa'))
  const guard = await guardOf('peristiwa_pelaku')
  const direct = { jalur: 'langsung' }
  const first = stepOf({ tindakan: 'recordVerifikasiLapangan', dari: 'diajukan', ...direct })
  await assertGuard(testDb, attempt(perkara_id, first, 'yanto'), ONE_CLASS, guard)
  await visit(regency, perkara_id, 'asep')
  await assertGuard(testDb, attempt(perkara_id, { ...verify, ...direct }, 'yanto'), ONE_CLASS, guard)
  await check(regency, perkara_id, 'layak')
  await assertGuard(testDb, attempt(perkara_id, { ...freeze, ...direct }, 'yanto'), ONE_CLASS, guard)
})

test('one person has one class per case: a second class is refused', async () => {
  const { perkara_id } = await createCase(regency, 'Maria Goreti', 'terverifikasi_lapangan')
  const [text, ...values] = pelaku(await findBaris(testDb, perkara_id), petugas.asep, 'verifikator')
  const second: Sql = [text.replace('on conflict do nothing', ''), ...values]
  const guard = await constraint(testDb, 'pelaku', 'pelaku_pkey')
  await assertGuard(testDb, () => direct(testDb, actor('asep'), [second]), taken('pelaku_pkey'), guard)
})

test('only who typed takes a second class, and never that of the visit', async () => {
  const { perkara_id } = await createCase(regency, 'Siti Mengetik', 'terverifikasi_lapangan')
  const text = `insert into pelaku values ($1, $2, $3, '3201', true, 'pengisi')`
  const second = (nama: OfficerName, kelas: string) => () =>
    direct(testDb, actor(nama), [[text, perkara_id, petugas[nama], kelas]])
  const typed = await constraint(testDb, 'pelaku', 'pelaku_pengetik')
  await assertGuard(testDb, second('asep', 'verifikator'), missingKey('pelaku_pengetik'), typed)
  const desk = await constraint(testDb, 'pelaku', 'pelaku_meja')
  await assertGuard(testDb, second('rina', 'lapangan'), unfit('pelaku_meja'), desk)
})

test('the second officer must be another person', async () => {
  const { perkara_id } = await createCase(regency, 'Slamet Riyadi', 'menunggu_nik')
  await paraf(regency, perkara_id, yanto, 'acceptWithoutNik', 'lolos')
  // Their classes are different, so one person would also need two classes on the case.
  const alone = attempt(perkara_id, acceptWithoutNik, 'yanto', { petugas_kedua_id: petugas.yanto })
  const both = together(await guardOf('peristiwa_dua_orang'), await guardOf('peristiwa_pelaku'))
  await assertGuard(testDb, alone, unfit('peristiwa_dua_orang'), both)
})

test('a decision cannot be reviewed by the officers who made it', async () => {
  const { perkara_id } = await createCase(regency, 'Dewi Sartika', 'tidak_layak')
  await paraf(regency, perkara_id, 'sri', 'grantKeberatan', 'layak')
  const review = attempt(perkara_id, grantKeberatan, 'hendra', { petugas_kedua_id: petugas.sri })
  await assertGuard(testDb, review, ONE_CLASS, await guardOf('peristiwa_pelaku'))
  await attempt(perkara_id, grantKeberatan, 'yanto', { petugas_kedua_id: petugas.sri })()
})

test('an act that needs two officers must name the second', async () => {
  const { perkara_id } = await createCase(regency, 'Rahmat Hidayat', 'disahkan')
  const guard = await guardOf('peristiwa_dua_orang')
  await assertGuard(testDb, attempt(perkara_id, withdrawLate, 'rina'), unfit('peristiwa_dua_orang'), guard)
})

test('the first officer must have initialled the current state of the case', async () => {
  const { perkara_id } = await createCase(regency, 'Yohanes Bria', 'menunggu_nik')
  const refusal = missingKey('peristiwa_paraf')
  const guard = await guardOf('peristiwa_paraf')
  const accept = attempt(perkara_id, acceptWithoutNik, 'hendra', { petugas_kedua_id: petugas.sri })
  await assertGuard(testDb, accept, refusal, guard)
  await paraf(regency, perkara_id, 'sri', 'acceptWithoutNik', 'lolos')
  await accept()
  // The case goes to the registry and comes back. It has changed since Sri initialled it, so her initials no longer
  // count.
  await step(regency, perkara_id, 'rina', 'recordNik', 'dikirim')
  const peristiwa_id = 'ffffffff-0000-4000-8000-000000000001'
  await step(regency, perkara_id, 'sistem', 'recordPemadanan', 'menunggu_nik', { peristiwa_id })
  await assertGuard(testDb, accept, refusal, guard)
})

test('an officer can initial only in their own name, with a role that they have today', async () => {
  const { perkara_id } = await createCase(regency, 'Nur Hasanah', 'menunggu_nik')
  const { urutan } = await readCase(regency, perkara_id)
  const initial = (nama: OfficerName, change: { oleh?: string; tugas?: string } = {}) => {
    const who = actor(nama, 'verifikator')
    const { oleh = petugas[nama], tugas = '3201' } = change
    const text = `insert into paraf (perkara_id, akar_id, urutan, tindakan, petugas_id, peran, kelas, tugas, kode_desa, kode_kabkota)
      values ($1, $1, $2, 'acceptWithoutNik', $3, 'verifikator', 'verifikator', $4, '3201011001', '3201')`
    const own = pelaku({ akar_id: perkara_id, kode_kabkota: '3201' }, petugas[nama], 'verifikator')
    return () => direct(testDb, who, [own, [text, perkara_id, urutan, oleh, tugas]])
  }
  await initial('sri')()
  const own = await policyPart(testDb, 'paraf', 'buat', '(petugas_id = petugas_sesi())')
  const known = pelaku({ akar_id: perkara_id, kode_kabkota: '3201' }, petugas.sri, 'verifikator')
  await direct(testDb, actor('sri'), [known], { keep: true })
  await assertGuard(testDb, initial('budi', { oleh: petugas.sri }), DENIED, own)
  const duty = await constraint(testDb, 'paraf', 'paraf_bertugas')
  await assertGuard(testDb, initial('sri', { tugas: '3201011001' }), missingKey('paraf_bertugas'), duty)
})

test('a second visit must be made by another field officer', async () => {
  const { perkara_id } = await createCase(regency, 'Agus Salim', 'perlu_verifikasi_ulang')
  const name = 'peristiwa_sekali'
  await assertGuard(
    testDb,
    attempt(perkara_id, visitAgain, 'asep'),
    taken(name),
    await uniqueIndex(testDb, name),
  )
  await attempt(perkara_id, visitAgain, 'dewi')()
})

test('an officer’s findings must belong to a step that was taken', async () => {
  const { perkara_id } = await createCase(regency, 'Endang Lestari', 'daftar_akhir')
  const record: Sql = [
    `insert into verifikasi (verifikasi_id, perkara_id, jenis, petugas_id, hasil, kode_kabkota)
     values (gen_random_uuid(), $1, 'lapangan', $2, 'ditemui', '3201')`,
    ...[perkara_id, petugas.asep],
  ]
  const guard = await constraint(testDb, 'verifikasi', 'verifikasi_langkah')
  const invented = () => direct(testDb, actor('asep'), [record])
  await assertGuard(testDb, invented, missingKey('verifikasi_langkah'), guard)
})
