import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { type Act, requireDuty } from '../../src/platform/audit/act.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { recordMitra } from '../../src/benefits/mitra/record-mitra.ts'
import { confirmPencatatan } from '../../src/core/perkara/recorded/pencatatan.ts'
import { takeOne } from '../../src/core/perkara/recorded/record-step.ts'
import { returnRujukan, sendRujukan } from '../../src/intake/rujukan/acts.ts'
import { rujukan } from '../../src/intake/rujukan/steps.ts'
import { recordMusyawarah } from '../../src/benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { meeting, sendOffice } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { beginCase } from '../support/acts/first-case.ts'
import { send } from '../support/aid/ministry.ts'
import { IZIN } from '../support/aid/mitra.ts'
import { act, actor, createRegency, runWithout } from '../support/regency.ts'
import { DOKUMEN_SAMPLE, recordBare, walkWithout } from '../support/acts/without.ts'
import { assertGuard, constraint, DENIED, direct, missingKey, policyPart, type Sql, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { budi, hendra, dewi } = regency.petugas
await act(regency, 'hendra', async (own) => requireDuty(own, '3201'))

const back = (perkara_id: string, peristiwa_id: string) =>
  ({ perkara_id, peristiwa_id, ke: 'dibuka', kata: 'Akta lahir belum ada.' }) as const

/** A referral at its second step, for which Budi has prepared a record with the id of the case. */
async function prepared(nama: string): Promise<string> {
  await runWithout(regency, [])
  const [goal] = rujukan.find('returnRujukan', 'umum', 'diproses')
  assert.ok(goal)
  const id = await beginCase(regency, rujukan, goal, nama)
  await walkWithout(regency, rujukan, id, goal)
  await act(regency, 'budi', (own) => takeOne(own, returnRujukan, { ...back(id, id), ...DOKUMEN_SAMPLE }))
  return id
}

const UNDONE = new Error('rolled back')

/** The head confirms the record and takes the step past the rule. Nothing is kept. */
function confirm(id: string, untuk: string): () => Promise<void> {
  const attempt = async (own: Act) => {
    const record = { ...DOKUMEN_SAMPLE, pencatatan_id: id, pihak: 'dukcapil', untuk } as const
    await returnRujukan.take(await confirmPencatatan(own, record, { petugas_id: budi, tugas: '3201' }), [
      back(id, id),
    ])
    throw UNDONE
  }
  return () =>
    act(regency, 'hendra', attempt).catch((error: unknown) => {
      if (error !== UNDONE) throw error
    })
}

test('a record of one case makes the step that it was prepared for, and no later one', async () => {
  const id = await prepared('Bu Sariyem')
  const other = uuidFrom('lain', id)
  await recordBare(regency, 'dukcapil', other, (own) => returnRujukan.take(own, [back(id, other)]))
  await act(regency, 'rina', (own) =>
    sendRujukan.take(own, [{ perkara_id: id, peristiwa_id: randomUUID(), ke: 'diproses' }]),
  )
  const stale = await constraint(testDb, 'peristiwa', 'peristiwa_disiapkan')
  await assertGuard(testDb, confirm(id, `${id}/3`), unfit('peristiwa_disiapkan'), stale)
  const key = await constraint(testDb, 'pencatatan', 'pencatatan_untuk')
  for (const untuk of ['', `${id}/5`])
    await assertGuard(testDb, confirm(id, untuk), missingKey('pencatatan_untuk'), key)
})

test('a refused record is confirmed by nobody', async () => {
  const id = await prepared('Pak Karta')
  await confirm(id, `${id}/3`)()
  await act(regency, 'hendra', ({ tx }) =>
    sql`update usul_tindakan set diambil_pada = jam(), sebab_penolakan = 'Keliru' where usul_id = ${id}`.execute(
      tx,
    ),
  )
  const key = await constraint(testDb, 'pencatatan', 'pencatatan_untuk')
  await assertGuard(testDb, confirm(id, `${id}/3`), missingKey('pencatatan_untuk'), key)
})

test('the village does not see that a case has a record', async () => {
  const read: Sql = ['select from usul_tindakan where perkara_id = $1', await prepared('Bu Euis')]
  assert.deepEqual(
    [await direct(testDb, actor('rina'), [read]), await direct(testDb, actor('sri'), [read])],
    [[0], [1]],
  )
})

test("a head lets a meeting's list go on only by a record of the camat's note", async () => {
  const held = { ...meeting('tanpa kuorum'), hadir_perempuan: 1 }
  await sendOffice(regency, 'rina', recordMusyawarah, held)
  const allow: Sql = [
    `insert into musyawarah_izin (musyawarah_id, keterangan, petugas_id, peran, tugas, kode_desa, perekam_id, kode_kabkota)
     values ($1, 'Banjir', $2, 'kepala_opd', '3201', $3, $4, '3201')`,
    held.peristiwa_id,
    hendra,
    held.kode_desa,
    regency.petugas.rina,
  ]
  const name = 'musyawarah_izin_peran_check'
  const removal = await constraint(testDb, 'musyawarah_izin', name)
  await assertGuard(testDb, () => direct(testDb, actor('hendra'), [allow]), unfit(name), removal)
})

const OWN = [uuidFrom('penugasan', 'hendra', 'kepala_opd'), hendra]

/** What a head writes in the ministry's place, by table. `$1` is the value of `pihak_luar`. */
const IN_PLACE: Readonly<Record<string, readonly [key: string, ...Sql]>> = {
  penugasan: [
    'penugasan_luar',
    `insert into penugasan (pihak_luar, penugasan_id, petugas_id, peran, kode_wilayah, mulai, dasar, oleh_penugasan_id,
       oleh_petugas_id, oleh_peran, oleh_wilayah, saksi_petugas_id)
     values ($1, $2, $3, 'admin_kabkota', '3201', '2026-11-10', 'SK 3', $4, $5, 'kepala_opd', '3201', $6)`,
    randomUUID(),
    dewi,
    ...OWN,
    budi,
  ],
  mitra: [
    'mitra_luar',
    "insert into mitra (pihak_luar, mitra_id, kode, daerah) values ($1, $2, 'bank-lain', '3201')",
    randomUUID(),
  ],
  daftar_kebijakan: [
    'kebijakan_luar',
    `insert into daftar_kebijakan (pihak_luar, kebijakan_id, urutan, terbuka, dasar, penugasan_id, petugas_id, peran, tugas,
       penugasan_kedua_id, petugas_kedua_id, peran_kedua, tugas_kedua, kode_kabkota)
     values ($1, $2, 1, true, 'Perda 4', $3, $4, 'kepala_opd', '3201', $5, $6, 'verifikator', '3201', '3201')`,
    randomUUID(),
    ...OWN,
    uuidFrom('penugasan', 'budi', 'verifikator'),
    budi,
  ],
  kejadian: [
    'kejadian_luar',
    `insert into kejadian (pihak_luar, perkara_id, nomor_kejadian, jenis_kejadian, nama, dasar, berlaku_sampai, kode_kabkota)
     values ($1, $2, 'B-2', 'bencana', 'Banjir', 'SK 1', '2027-12-31', '3201')`,
    uuidFrom('rujukan', 'Bu Imas'),
  ],
  pindah: [
    'pindah_luar',
    `insert into pindah (pihak_luar, pindah_id, sisi, setuju, individu_id, sekeluarga, mulai, kode_kabkota_asal,
       kode_kabkota_tujuan, petugas_id, peran, tugas, petugas_kedua_id, peran_kedua, kode_kabkota)
     values ($1, $2, 'asal', true, $2, false, '2026-11-02', '3201', '3471', $3, 'kepala_opd', '3201', $4, 'verifikator', '3201')`,
    uuidFrom('rujukan', 'Bu Imas'),
    hendra,
    budi,
  ],
}

test("a head acts in the ministry's place only while it is not on the installation", async () => {
  await prepared('Bu Imas')
  await runWithout(regency, [])
  for (const [table, [name, text, ...values]] of Object.entries(IN_PLACE)) {
    const write = (pihak: string | null) => () => direct(testDb, actor('hendra'), [[text, pihak, ...values]])
    await assertGuard(testDb, write('kementerian'), missingKey(name), await constraint(testDb, table, name))
    const policy = table === 'kejadian' ? 'buat_dinas' : 'buat'
    const named = await policyPart(testDb, table, policy, "(pihak_luar = 'kementerian'::text)")
    await assertGuard(testDb, write(null), DENIED, named)
  }
})

test('no role that serves requests can declare a party absent', async () => {
  await runWithout(regency, [])
  for (const who of ['hendra', 'ratna', 'sistem'] as const)
    await assert.rejects(
      direct(testDb, actor(who), [["insert into pihak_luar values ('kementerian')"]]),
      DENIED,
    )
})

test('a head makes no administrator without a third human', async () => {
  await runWithout(regency)
  const [, text = '', ...values] = IN_PLACE['penugasan'] ?? []
  const removal = await constraint(testDb, 'penugasan', 'penugasan_sah')
  for (const saksi of [null, hendra, dewi]) {
    const write = () =>
      direct(testDb, actor('hendra'), [[text, 'kementerian', ...values.slice(0, -1), saksi]])
    await assertGuard(testDb, write, unfit('penugasan_sah'), removal)
  }
})

test("a regency's permission for a partner ends at its border", async () => {
  await runWithout(regency)
  for (const who of ['budi', 'hendra'] as const) await send(regency, who, recordMitra, IZIN)
  const removal = await constraint(testDb, 'mitra_izin', 'mitra_izin_wilayah')
  for (const wilayah of [[''], ['32'], ['3201', '3271']]) {
    const copy: Sql = [
      `insert into mitra_izin select (jsonb_populate_record(i, $1::jsonb)).* from mitra_izin i`,
      JSON.stringify({ izin_id: randomUUID(), wilayah }),
    ]
    await assertGuard(
      testDb,
      () => direct(testDb, actor('hendra'), [copy]),
      unfit('mitra_izin_wilayah'),
      removal,
    )
  }
})
