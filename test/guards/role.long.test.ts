import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import type { Step } from '../../src/core/perkara/steps.ts'
import { allowMusyawarah } from '../../src/benefits/verifikasi/musyawarah/allow-musyawarah.ts'
import { recordMusyawarah } from '../../src/benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { createCase, meeting, sendOffice } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { actor, WINDOW_OPEN, createRegency, DESA } from '../support/regency.ts'
import {
  assertGuard,
  attemptStep,
  constraint,
  DENIED,
  direct,
  findBaris,
  forge,
  grant,
  missingKey,
  type Palsu,
  policyPart,
  stepOf,
  together,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const [rina, hendra, sistem] = [actor('rina'), actor('hendra'), actor('sistem')]
const siti = (await createCase(regency, 'Siti Aminah', 'layak')).perkara_id
const made = (await createCase(regency, 'I Made Sudana', 'terverifikasi_lapangan')).perkara_id
const ani = (await createCase(regency, 'Ani Rahayu', 'disahkan')).perkara_id

const freeze = stepOf({ tindakan: 'freezeBatch', peran: 'kepala_opd', jalur: 'desa' })
const verify = stepOf({ tindakan: 'verifyUsulan', ke: 'layak', jalur: 'desa' })
const send = stepOf({ tindakan: 'sendBatch', jalur: 'desa' })
const OFF_DUTY = missingKey('peristiwa_bertugas')
const duty = await constraint(testDb, 'peristiwa', 'peristiwa_bertugas')

/**
 * Tries a step by direct SQL in the role that the session claims, without checking first whether the officer has it.
 */
function attempt(perkara_id: string, row: Step, who: Actor, forgedRow: Palsu = {}) {
  return async () => {
    if (who.petugas_id) await direct(testDb, who, [["select bertugas('3201')"]], { keep: true })
    return direct(testDb, who, forge(await findBaris(testDb, perkara_id), row, who, forgedRow))
  }
}

test('an officer cannot act in a role that they do not have, whatever the session claims', async () => {
  const asKepala = (who: Actor) => attempt(siti, freeze, { ...who, peran: 'kepala_opd' })
  await assertGuard(testDb, asKepala(actor('sri')), OFF_DUTY, duty)
  await assert.rejects(asKepala(actor('dewi')), OFF_DUTY)
  await assert.rejects(asKepala({ ...hendra, petugas_id: uuidFrom('petugas', 'nobody') }), { code: '23503' })
  await attempt(siti, freeze, hendra)()
})

test('only the function that checks an officer’s role can record it', async () => {
  const note = `insert into penugasan_hari values ($1, 'kepala_opd', '3201', '2026-11-10', '3201')`
  await assert.rejects(direct(testDb, rina, [[note, rina.petugas_id]]), DENIED)
})

test('only officers of the ministry are appointed for the whole nation', async () => {
  const appoint = `insert into penugasan (penugasan_id, petugas_id, peran, kode_wilayah, mulai, dasar)
    values ($1, $2, 'perguruan_tinggi', '', '2026-11-01', 'SK 1')`
  await assertGuard(
    testDb,
    () => direct(testDb, sistem, [[appoint, uuidFrom('nasional'), hendra.petugas_id]]),
    unfit('penugasan_nasional'),
    await constraint(testDb, 'penugasan', 'penugasan_nasional'),
  )
})

test('an assignment that has ended or not started gives no rights; its last day still does', async () => {
  const during = (mulai: string, sampai: string | null) =>
    testDb.owner.query('update penugasan set mulai = $1, sampai = $2 where petugas_id = $3', [
      ...[mulai, sampai, hendra.petugas_id],
    ])
  const freezeIt = attempt(siti, freeze, hendra)
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await during('2022-01-01', '2026-11-12')
  await assertGuard(testDb, freezeIt, OFF_DUTY, duty)
  await during('2026-11-13', null)
  await assertGuard(testDb, freezeIt, OFF_DUTY, duty)
  await during('2022-01-01', '2026-11-13')
  await freezeIt()
  await testDb.setJam('2026-11-12T17:00:00Z') // midnight in Jakarta
  await assert.rejects(freezeIt, OFF_DUTY)
  await during('2022-01-01', null)
  await testDb.setJam(WINDOW_OPEN)
})

test('refuses a row with a role other than the session’s, or in another officer’s name', async () => {
  const part = (text: string | RegExp) => policyPart(testDb, 'peristiwa', 'buat', text)
  const yanto = actor('yanto', 'kepala_opd')
  await attempt(siti, freeze, yanto)()
  const asKepala = attempt(siti, freeze, actor('yanto', 'verifikator'))
  await assertGuard(testDb, asKepala, DENIED, await part('(peran = peran_sesi())'))
  const inHisName = attempt(siti, freeze, yanto, { petugas_id: hendra.petugas_id })
  const name = await part(/\(NOT \(petugas_id IS DISTINCT FROM petugas_sesi\(\)\)\)/)
  // Hendra's class must exist first, so his own session records it.
  await attemptStep(regency, siti, freeze, hendra)()
  await assertGuard(
    testDb,
    inHisName,
    DENIED,
    together(name, await constraint(testDb, 'peristiwa', 'peristiwa_pelaku')),
  )
  const anonymous = attempt(siti, freeze, { ...hendra, petugas_id: null })
  await assertGuard(
    testDb,
    anonymous,
    unfit('peristiwa_orang'),
    await constraint(testDb, 'peristiwa', 'peristiwa_orang'),
  )
})

test('a role can take only the steps that the table gives it', async () => {
  const guard = await constraint(testDb, 'peristiwa', 'peristiwa_alur')
  const byOperator = attempt(made, { ...verify, peran: 'operator_desa' }, actor('yanto', 'operator_desa'))
  await assertGuard(testDb, byOperator, missingKey('peristiwa_alur'), guard)
  // It also can't choose its class.
  const asLapangan = attempt(made, { ...verify, kelas: 'pusdatin' }, actor('sri'))
  await assertGuard(testDb, asLapangan, missingKey('peristiwa_alur'), guard)
})

test('nobody can add a row to the step table', async () => {
  const step = `insert into alur values ('usulan', 'desa', 'layak', 'determine', 'ditetapkan', 'kepala_opd', '', '', '', '', '', '')`
  const removal = grant('insert', 'alur', 'setara_petugas')
  await assertGuard(testDb, () => direct(testDb, hendra, [[step]]), DENIED, removal)
})

test('only setara_pekerja can act as sistem, under a decree, and not in a person’s name', async () => {
  const byServer = async () =>
    direct(testDb, { ...sistem, kabkota: '3201' }, forge(await findBaris(testDb, ani), send, sistem), {
      role: 'setara_petugas',
    })
  const part = /\(\(peran <> 'sistem'::text\) OR \(CURRENT_USER = 'setara_pekerja'::name\)\)/
  await assertGuard(testDb, byServer, DENIED, await policyPart(testDb, 'peristiwa', 'buat', part))
  await attempt(ani, send, sistem)()
  const decree = await constraint(testDb, 'peristiwa', 'peristiwa_sistem')
  await assertGuard(testDb, attempt(ani, send, sistem, { dasar: null }), unfit('peristiwa_sistem'), decree)
  const asDeputy = async () =>
    direct(testDb, { ...sistem, petugas_id: regency.petugas.ratna }, [
      ...forge(await findBaris(testDb, ani), send, sistem, { petugas_id: regency.petugas.ratna, tugas: '' }),
    ])
  await assert.rejects(asDeputy, unfit('peristiwa_sistem'))
})

test('a meeting is recorded by an operator of that village', async () => {
  const record = (who: Actor, tugas: string) => () =>
    direct(testDb, who, [
      [
        `insert into musyawarah (musyawarah_id, kode_desa, dasar, nomor, tanggal, hadir_perempuan, hadir_laki_laki,
           kuorum_inklusi, petugas_id, tugas, kode_kabkota)
         values (gen_random_uuid(), $1, 'sptjm', 'BA/9', '2026-11-05', 0, 0, false, $2, $3, '3201')`,
        ...[DESA, who.petugas_id, tugas],
      ],
    ])
  await record(rina, DESA)()
  await assert.rejects(record(actor('budi'), '3201'), DENIED)
  const held = await constraint(testDb, 'musyawarah', 'musyawarah_bertugas')
  const claims = record({ ...actor('sri'), peran: 'operator_desa' }, DESA)
  await assertGuard(testDb, claims, missingKey('musyawarah_bertugas'), held)
  const place = await constraint(testDb, 'musyawarah', 'musyawarah_wilayah')
  const elsewhere = record({ ...actor('mimin'), desa: '' }, '3201011002')
  await direct(testDb, actor('mimin'), [["select bertugas('3201')"]], { keep: true })
  await assertGuard(testDb, elsewhere, unfit('musyawarah_wilayah'), place)
})

test('the signed paper of a meeting is stored by an operator of that village', async () => {
  const said = meeting('bertanda tangan')
  await sendOffice(regency, 'rina', recordMusyawarah, said)
  const keep = (who: Actor, desa: string, tugas: string) => () =>
    direct(testDb, who, [
      [
        `insert into musyawarah_berkas (musyawarah_id, berkas, petugas_id, tugas, kode_desa, perekam_id, kode_kabkota)
         values ($1, repeat('a', 64), $2, $3, $4, $5, '3201')`,
        ...[said.peristiwa_id, who.petugas_id, tugas, desa, regency.petugas.rina],
      ],
    ])
  await keep(rina, DESA, DESA)()
  await assert.rejects(keep(actor('budi'), DESA, '3201'), DENIED)
  const copied = await constraint(testDb, 'musyawarah_berkas', 'musyawarah_berkas_musyawarah')
  const elsewhere = keep(actor('mimin'), '3201011002', '3201011002')
  await assertGuard(testDb, elsewhere, missingKey('musyawarah_berkas_musyawarah'), copied)
})

test('the camat can allow a list without quorum, but the officer who recorded the meeting cannot', async () => {
  const said = { ...meeting('sepi'), hadir_perempuan: 1 }
  await sendOffice(regency, 'rina', recordMusyawarah, said)
  const allow = (who: Actor, perekam: string) => () =>
    direct(testDb, who, [
      [
        `insert into musyawarah_izin (musyawarah_id, keterangan, petugas_id, tugas, kode_desa, perekam_id, kode_kabkota)
         values ($1, 'Hujan', $2, '320101', $3, $4, '3201')`,
        ...[said.peristiwa_id, who.petugas_id, DESA, perekam],
      ],
    ])
  const darma = actor('darma')
  await direct(testDb, darma, [["select bertugas('3201')"]], { keep: true })
  await allow(darma, regency.petugas.rina)()
  await assert.rejects(allow(rina, regency.petugas.rina), DENIED)
  const copied = await constraint(testDb, 'musyawarah_izin', 'musyawarah_izin_musyawarah')
  await assertGuard(
    testDb,
    allow(darma, regency.petugas.budi),
    missingKey('musyawarah_izin_musyawarah'),
    copied,
  )
  const alone = await constraint(testDb, 'musyawarah_izin', 'musyawarah_izin_dua_orang')
  const himself = allow(darma, regency.petugas.darma)
  await assertGuard(testDb, himself, unfit('musyawarah_izin_dua_orang'), together(alone, copied))
  await sendOffice(regency, 'darma', allowMusyawarah, {
    ...{ peristiwa_id: uuidFrom('izin'), musyawarah_id: said.peristiwa_id, keterangan: 'Hujan lebat.' },
  })
})

test('a letter that the case team brings can’t be found by the village office', async () => {
  const { perkara_id } = await createCase(regency, 'Sri Wahyuni', 'tidak_layak', 'khusus')
  const find = async (who: Actor) => {
    const counts = await direct(testDb, who, [['select from kabar where perkara_id = $1', perkara_id]])
    if (counts[0] === 0) throw Object.assign(new Error('not found'), { code: '02000' })
  }
  await find(hendra)
  const open = await policyPart(testDb, 'kabar', 'baca', /\(\(pembawa = 'desa'::text\) OR .*?\]\)\)\)/)
  await assertGuard(testDb, () => find(rina), { code: '02000' }, open)
})
