import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Role } from '../../src/platform/db/schema/roles.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { changeIndividu } from '../../src/core/penduduk/change-individu.ts'
import { recordKematian } from '../../src/core/penduduk/kematian/record-kematian.ts'
import { createTestDatabase } from '../support/database.ts'
import { createCase, paraf } from '../support/cases.ts'
import { act, actor, createRegency } from '../support/regency.ts'
import {
  assertGuard,
  CITUS_RIGHTS,
  DENIED,
  direct,
  functionPart,
  grant,
  type Removal,
  type Sql,
  together,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { perkara_id, warga } = await createCase(regency, 'Siti Aminah', 'menunggu_nik')
const { individu_id } = warga
await paraf(regency, perkara_id, 'sri', 'acceptWithoutNik', 'lolos')
await act(regency, 'sistem', async (sistem) => {
  const said = { individu_id, sumber: 'dukcapil', tanggal_sumber: '2026-11-05' }
  await changeIndividu(sistem, { ...said, fakta: { alamat: 'Jl. Melati', nik: '3201015505900001' } })
  const kabar = {
    keterangan_id: uuidFrom('kabar'),
    individu_id,
    arah: 'meninggal',
    sumber: 'dukcapil',
  } as const
  await recordKematian(sistem, kabar)
})
await testDb.owner.query(
  `insert into kepesertaan (kepesertaan_id, program, status, individu_id, sumber, tanggal_sumber, kode_kabkota)
   values ($1, 'PBI', 'ikut', $1, 'impor', '2026-11-01', '3201')`,
  [individu_id],
)
await testDb.owner.query(
  `insert into penetapan_butir (keluarga_id, individu_id, baru, periode, sejak, program, alasan, kode_desa, kode_kabkota)
   values ($1, $1, true, '2026-11', '2026-11', 'DTKS', 'dtks.ditetapkan', '3201011001', '3201')`,
  [individu_id],
)

/** Each role that serves requests, in a session with its widest possible scope. */
const SESSIONS: readonly (readonly [Role, Actor])[] = [
  ['setara_petugas', actor('hendra')],
  ['setara_nasional', actor('ratna')],
  ['setara_pekerja', actor('sistem')],
]

/** Tables whose rows are never changed, each with a column for the test. */
const WRITTEN_ONCE = {
  audit: 'jenis',
  peristiwa: 'alasan',
  pelaku: 'kelas',
  verifikasi: 'hasil',
  musyawarah: 'kuorum_inklusi',
  musyawarah_kelompok: 'hadir',
  kematian_keterangan: 'arah',
  individu_versi: 'sumber',
  penetapan_butir: 'alasan',
  penugasan_hari: 'hari',
  kepesertaan: 'status',
} as const

/** In all other tables rows can only be inserted. Each new line here is a decision that needs a reason. */
const CHANGEABLE = [
  'delete anggaran_keluar', // a line whose order two officers have withdrawn
  'delete anggaran_nama', // a name of a draft that is not frozen
  'delete angka_berjalan', // counted again every few minutes
  'delete berkas', // the file of an import that was not begun; by erasure or expiry
  'delete berkas_aturan', // an upload that no act took
  'delete bukaan', // hours that are over and raised no alarm, by setara_pekerja
  'delete desa_lama', // nothing is left under a split village's code
  'delete diberitahu', // a delivery that was recorded by mistake, until a consent rests on it
  'delete fakta_butir', // temporary results of a count
  'delete fakta_keluarga', // facts for one month's decision, replaced for the next one
  'delete fakta_orang',
  'delete fakta_pecah',
  'delete fakta_program',
  'delete gangguan', // a fault of the machine is over
  'delete impor_beda', // a file is compared again
  'delete impor_tarik', // a first officer's word that was withdrawn or refused
  'delete indikator_daftar', // after a year, or when a count that broke off is repeated
  'delete isian', // forms that were never sent, by setara_pekerja after 180 days
  'delete jumlah_daftar', // counted again, by setara_pekerja
  'delete jumlah_keluarga', // counted again, by setara_pekerja
  'delete kelayakan_pindah', // the copy of an exclusion whose case was restored
  'delete kode_masuk', // when no limit counts it any more, by setara_pekerja
  'delete menunggu_desil', // a person who has a decile now or is no longer listed, by setara_pekerja
  'delete mitra_pesan', // messages of partners, by setara_pekerja when nobody can ask for them any more
  'delete padan_individu', // its only answer was taken back, by setara_pekerja
  'delete paraf', // one's own initials that no step has used; the audit trail keeps them
  'delete pbi_tempat', // free places that no decree pays for; a place beside the quota that is no longer needed
  'delete penanggung', // she is no longer sealed here
  'delete pengasuhan', // an adult is at home again
  'delete pertolongan', // ninety days after its outcome, or by an erasure
  'delete pesan_dijawab', // ids of messages that can't come again
  'delete pesan_laporan', // failures that no reply has claimed
  'delete petugas_perangkat', // browsers of an officer who lost all keys
  'delete petugas_sesi', // signed out
  'delete pratinjau', // the expected result of a decision, counted again
  'delete ramalan', // a fall that has happened or no longer threatens; its notice stays
  'delete rekonsiliasi', // derived totals, counted again
  'delete rekonsiliasi_orang', // derived with them
  'delete ringkas_basi', // once the rows are filled again, by setara_pekerja
  'delete ringkas_keluarga', // derived again
  'delete ringkas_orang', // likewise
  'delete senyap', // its owner has told an officer that the number is safe again
  'delete sms_dialog', // expired conversations, by setara_pekerja
  'delete subject_key', // erasure, by setara_pekerja
  'delete susunan', // an office's layout
  'delete tantangan', // used once
  'delete temuan_pindah', // the copy of a complaint that is withdrawn or erased
  'delete terhalang', // the backlog is small again, by setara_pekerja
  'delete ubahan_catatan', // confirmed or obsolete, by setara_pekerja
  'delete unduhan', // a day after the file was ready, by setara_pekerja
  'delete usul_daerah', // withdrawn or refused before it was decided
  'delete video_isyarat', // replaced or taken off its page
  'update anggaran', // its terms before the first decree; then the rate and budget of each decree
  'update anggaran_foto', // withdrawn, once
  'update anggaran_keluar', // when it was last copied
  'update anggaran_nama', // the decree into which it is frozen, once
  'update anggaran_sk', // confirmed or made void, once; its number, when somebody is erased
  'update anggota_kelompok', // the day on which a person left; another group on the same day
  'update anggota_keluarga', // the day on which a person left; the relation to the head
  'update anomali', // explained or corrected
  'update anomali_individu', // the findings that are left, their due date and the person's village
  'update audit', // a text about somebody who is erased, by setara_pekerja
  'update batas_wilayah', // a newer file replaces a region's shape
  'update benih', // published, once
  'update berkas_aturan', // its expiry; what an erasure did to it
  'update bpjs_berkas', // written again by an erasure
  'update bukaan', // the number of people whom an officer opened within the hour
  'update catatan', // a text about somebody who is erased, by setara_pekerja
  'update daftar_daerah', // the programme's last month, when its file gets one
  'update desa_lama', // its successors
  'update fakta_keluarga',
  'update fakta_orang',
  'update foto', // erased ninety days after the end of its case, by setara_pekerja
  'update foto_hunian', // erased when newer ones have replaced it, by setara_pekerja
  'update gangguan', // when a fault of the machine was last seen
  'update impor', // its cursor
  'update impor_baris', // the case that was created from a row
  'update impor_beda', // its answer or decision
  'update impor_tarik', // that the file is taken back, by setara_pekerja
  'update indikator_daftar', // erasure takes an id out
  'update individu', // the current facts; each version stays in individu_versi
  'update isian', // the answers so far
  'update jadwal_bayar', // taken back or replaced
  'update jam_laptop', // the last moment that a laptop's clock showed
  'update jawaban_butir', // who closed its task, once
  'update jawaban_kementerian', // its stage and cursor; the records that carry it out and take it back
  'update kabar', // sent, printed, delivered
  'update kartu_akses', // replaced, once
  'update keberatan', // withdrawn
  'update kebutuhan', // counted again
  'update kejadian', // prolonged by a decree; open or closed
  'update kelayakan', // whose wish it is; why the person leaves; that the case has ended
  'update kelayakan_batas', // a text about somebody who is erased, by setara_pekerja
  'update kelayakan_utang', // the last month that is owed; whether its months became arrears
  'update kelompok', // a text about somebody who is erased, by setara_pekerja
  'update keluarga', // the number of its card
  'update kemajuan', // counted again every few minutes
  'update kiriman', // what came of it; its copy, erased when nothing waits
  'update kiriman_foto', // erased, by setara_pekerja
  'update kode_masuk', // to whom it went; the wrong codes
  'update kotak_dibaca', // how far the job has read
  'update kunjungan_keluarga', // its result, once
  'update lembaga', // its last day, daily limit and districts; suspended
  'update log_baris', // the block that holds it, once
  'update log_checkpoint', // the newest one; each earlier one is a beginning of it
  'update log_daftar', // a list of an earlier version, once its lines were compared
  'update log_keadaan', // how many rows the blocks hold, by setara_pekerja
  'update log_selisih', // the rows were restored or changed again; two officers accepted them
  'update log_sequencer', // its cursor and keys
  'update log_tile', // the last one of a level grows
  'update mitra', // the day it was stopped
  'update mitra_kunci', // its last day
  'update mitra_langganan', // until when it lasts, and what was told already
  'update mitra_pesan', // its answer
  'update musyawarah', // a text about somebody who is erased, by setara_pekerja
  'update musyawarah_izin', // a text about somebody who is erased, by setara_pekerja
  'update musyawarah_kelompok', // a text about somebody who is erased, by setara_pekerja
  'update padan_berkas', // how many of its answers have taken effect; its name, when it is taken back
  'update padan_individu', // the current result; each answer stays in pemadanan
  'update panggilan_balik', // the client's answer
  'update pasangan', // a new score; the judgement
  'update pbi', // which addition replaces which removal, once
  'update pbi_tempat', // who has the place
  'update pelayanan', // whom it is about, once
  'update pemadanan_putaran', // its cursor
  'update pembayaran', // a text about somebody who is erased; the head's decision on a failure, once; whether it counts; its meaning
  'update pembayaran_batal', // a text about somebody who is erased
  'update pembayaran_lepas', // why it no longer counts
  'update pembayaran_putusan', // a text about somebody who is erased, by setara_pekerja
  'update penandatangan', // the last day in office
  'update penanggung', // another officer; their acceptance
  'update pencatatan', // a text about somebody who is erased, by setara_pekerja
  'update pendamping', // suspended
  'update pendamping_daftar', // replaced by a newer one
  'update pendamping_kunci', // its counter; revoked
  'update pendamping_sesi', // the last use; ended
  'update penerima_berkas', // how many rows were sent, their fingerprint, and its withdrawal
  'update penetapan', // a text about somebody who is erased, by setara_pekerja
  'update pengaduan', // a text about somebody who is erased, by setara_pekerja
  'update pengasuhan', // the visit's result
  'update pengesahan', // its letter
  'update pengesahan_dilihat', // when an officer last looked at a batch
  'update penggabungan', // undone, and by whom
  'update penugasan', // its last day
  'update penyerahan', // the record of its delivery, once
  'update penyerahan_butir', // the tick of who types it
  'update penyerahan_mutasi', // likewise
  'update perintah', // the change that ended it, once
  'update peristiwa_penting', // a text about somebody who is erased, by setara_pekerja
  'update perkara', // the status that results from its steps; that it no longer hides its person
  'update permintaan', // a text about somebody who is erased, by setara_pekerja
  'update permintaan_jawaban', // a text about somebody who is erased, by setara_pekerja
  'update persetujuan', // withdrawn
  'update pertolongan', // further messages, another regency, the outcome
  'update perubahan', // what was written into the register for it
  'update pesan_laporan', // a reply claims its carrier's id
  'update petugas', // their own address for reminders
  'update petugas_kunci', // counters; revoked
  'update petugas_perangkat', // confirmed by the officer
  'update petugas_sesi', // another role; the last use
  'update petugas_token', // revoked
  'update petugas_undangan', // replaced by a newer one
  'update pindah', // carried out, by setara_pekerja
  'update pindah_program', // likewise
  'update ponsel', // when it was last heard from
  'update rekonsiliasi_temuan', // whether the last count still met it
  'update ringkas_kabkota', // filled again, by setara_pekerja
  'update ringkas_keluarga', // only to lock a row: the policy allows no change
  'update ringkas_orang', // likewise
  'update sambungan', // how a service outside answered last
  'update sampel_tunai', // the recipient's answer, until it is a complaint
  'update sanggahan', // the person it is about; its numbers for the limits; the time to answer
  'update segel_kotak', // her answer; the end of her protection; that her months were looked at
  'update senyap', // its own messages are answered again
  'update sms_dialog', // the state of the conversation
  'update sms_kirim', // the next attempt, and that the operator accepted the message
  'update sms_tujuan', // another number, or STOP
  'update subject_key', // encrypted again, by setara_pekerja
  'update susulan_keluar', // the first download that carried it, until two officers withdraw that
  'update susunan', // renamed
  'update tanggapan', // a text about somebody who is erased, by setara_pekerja
  'update tawaran', // its result, once
  'update telaah', // a text about somebody who is erased, by setara_pekerja
  'update temuan_bukaan', // closed, once
  'update terhalang', // searched again, by setara_pekerja
  'update tiket', // another PIN; when it was opened
  'update tindak_lanjut', // how a finding ended, once
  'update tugas_lintas', // the judgement of a pair across two regencies
  'update ubahan', // its note; its second officer, until a take-back
  'update unggahan', // who took it back, once
  'update usul_daerah', // its preview, counted again
  'update usul_tindakan', // that the second officer completed it
  'update usulan', // the maker's message
  'update verifikasi', // a text about somebody who is erased, by setara_pekerja
]

/** Removes both protections for the role: the missing grant, and the policies if there are any. */
function open(privilege: string, table: string, role: Role): Removal {
  const policy = (command: string) => ({
    remove: [`create policy bocor_${command} on ${table} for ${command} using (true)`],
    restore: [`drop policy bocor_${command} on ${table}`],
  })
  const walls = ['update', 'delete'].includes(privilege) ? [policy(privilege)] : []
  return together(grant(privilege, table, role), ...walls)
}

// First: taking back a grant on a table, as the next tests do, also takes those on its columns.
test('roles that serve requests can update, delete or truncate only what is in this list', async () => {
  const { rows } = await testDb.owner.query<{ hak: string }>(
    `select distinct lower(privilege_type) || ' ' || table_name as hak from (
       select privilege_type, table_name, grantee, table_schema from information_schema.table_privileges
       union select privilege_type, table_name, grantee, table_schema from information_schema.column_privileges
       -- a cluster lets the caller of ikuti_segel() write the level
       where column_name <> 'segel' or ${CITUS_RIGHTS.length === 0}) as h
     where grantee in ('setara_petugas', 'setara_nasional', 'setara_pekerja', 'setara_publik', 'PUBLIC')
       and privilege_type in ('UPDATE', 'DELETE', 'TRUNCATE') and table_schema in ('public', 'keys')
     order by 1`,
  )
  assert.deepEqual(
    rows.map((row) => row.hak).filter((hak) => !CITUS_RIGHTS.includes(hak)),
    CHANGEABLE,
  )
})

for (const [table, column] of Object.entries(WRITTEN_ONCE)) {
  test(`${table} is written once: no role that serves requests can update, delete or truncate it`, async () => {
    for (const [role, who] of SESSIONS) {
      const run = (text: string) => async () => {
        const statement: Sql = [text]
        const [count] = await direct(testDb, who, [statement], { role })
        assert.notEqual(count, 0, 'no row was reached: the test proves nothing')
      }
      const change = run(`update ${table} set ${column} = ${column}`)
      await assertGuard(testDb, change, DENIED, open('update', table, role))
      await assert.rejects(run(`delete from ${table}`), DENIED)
      await assert.rejects(run(`truncate ${table} cascade`), DENIED)
    }
  })
}

test('a claim to a NIK stays as long as the person has the NIK, so nobody can empty the table', async () => {
  const release = async () => {
    const from = 'select nik_bi, individu_id from nik_indeks'
    const all = `select lepas_nik(array_agg(nik_bi), array_agg(individu_id)) from (${from}) as n`
    const [before, , after] = await direct(testDb, actor('hendra'), [[from], [all], [from]])
    assert.ok(before)
    if (after !== before) throw new Error('claims are gone')
  }
  await release()
  const open = await functionPart(testDb, 'lepas_nik(bytea[], uuid[])', '<> all (milik)', 'is not null')
  for (const text of open.remove) await testDb.owner.query(text)
  await assert.rejects(release, /claims are gone/)
  for (const text of open.restore) await testDb.owner.query(text)
  if (CITUS_RIGHTS.length === 0)
    await assert.rejects(direct(testDb, actor('hendra'), [['delete from nik_indeks']]), DENIED)
})

test('deleting needs a grant, and only the missing grant prevents it', async () => {
  const remove = () => direct(testDb, actor('hendra'), [['delete from audit']])
  await assertGuard(testDb, remove, DENIED, open('delete', 'audit', 'setara_petugas'))
})

test('a partition can be used only through its parent table', async () => {
  for (const partition of ['audit_2026', 'penetapan_butir_2026'])
    for (const text of [
      `select from ${partition}`,
      `delete from ${partition}`,
      `insert into ${partition} default values`,
    ])
      for (const [role, who] of SESSIONS)
        await assert.rejects(direct(testDb, who, [[text]], { role }), DENIED)
})

test('roles that serve requests can neither change tables nor pass on their rights', async () => {
  const statements = [
    'alter table audit disable row level security',
    'drop table audit',
    'create table milik_saya (n int)',
    'drop policy buat on audit',
    'alter table peristiwa drop constraint peristiwa_alur',
    'set role setara_migrasi',
    'set session_replication_role = replica',
    'create or replace function dalam_lingkup(kabkota text, desa text) returns boolean language sql return true',
  ]
  for (const text of statements)
    for (const [role, who] of SESSIONS)
      await assert.rejects(direct(testDb, who, [[text]], { role }), DENIED, text)
})
