import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { requireDuty } from '../../src/platform/audit/act.ts'
import { openDarurat } from '../../src/records/individu/protection/open-darurat.ts'
import { openPerson } from '../../src/records/individu/open-person.ts'
import { sealIndividu } from '../../src/records/individu/protection/seal-individu.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { sendOffice } from '../support/cases.ts'
import { changeIndividu } from '../../src/core/penduduk/change-individu.ts'
import { createTestDatabase } from '../support/database.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA,
  listCitizen,
  type OfficerName,
} from '../support/regency.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  missingKey,
  policyPart,
  type Sql,
  taken,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { petugas } = regency
const { individu_id } = await createCitizen(regency, 'Bu Kartini')
const USUL = uuidFrom('usul')

function protect(who: OfficerName, change: Record<string, unknown>): Sql {
  const { petugas_id, peran } = actor(who)
  const row = {
    ...{ perlindungan_id: USUL, individu_id, arah: 'biasa', diminta_oleh: 'diri', petugas_id, peran },
    ...{ tugas: '3201', kode_kabkota: DESA.slice(0, 4), ...change },
  }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [`insert into perlindungan (${Object.keys(row)}) values (${marks})`, ...Object.values(row)]
}

/** Tries by direct SQL to complete the unsealing that Budi has proposed. */
function attempt(who: OfficerName, change: Record<string, unknown>) {
  return async () => {
    for (const one of ['budi', who] as const) await act(regency, one, async (a) => requireDuty(a, '3201'))
    const isi = JSON.stringify({ peristiwa_id: USUL, individu_id })
    const usul: Sql = [
      `insert into usul_tindakan (usul_id, noun, tindakan, isi, petugas_id, peran, tugas, kode_kabkota)
       values ($1, 'individu', 'unsealIndividu', $2, $3, 'verifikator', '3201', '3201') on conflict do nothing`,
      ...[USUL, isi, petugas.budi],
    ]
    await direct(testDb, actor('budi'), [usul], { keep: true })
    await direct(testDb, actor(who), [protect(who, change)])
  }
}

test('unsealing needs two officers: it fails without a first one, with the same one twice, and with a proposal about another person', async () => {
  const two = await constraint(testDb, 'perlindungan', 'perlindungan_dua_orang')
  await assertGuard(testDb, attempt('hendra', {}), unfit('perlindungan_dua_orang'), two)
  await assertGuard(
    testDb,
    attempt('budi', { petugas_pertama: petugas.budi }),
    unfit('perlindungan_dua_orang'),
    two,
  )
  const proposed = await constraint(testDb, 'perlindungan', 'perlindungan_diusulkan')
  const missing = missingKey('perlindungan_diusulkan')
  await assertGuard(testDb, attempt('hendra', { petugas_pertama: petugas.sri }), missing, proposed)
  const other = await createCitizen(regency, 'Bu Lain')
  const stranger = { petugas_pertama: petugas.budi, individu_id: other.individu_id }
  await assertGuard(testDb, attempt('hendra', stranger), missing, proposed)
  await attempt('hendra', { petugas_pertama: petugas.budi })()
})

test('nobody can seal in the name of another officer', async () => {
  const forged = { arah: 'tersegel', petugas_id: petugas.sri }
  await act(regency, 'sri', async (a) => requireDuty(a, '3201'))
  const own = await policyPart(testDb, 'perlindungan', 'buat', '(petugas_id = petugas_sesi())')
  await assertGuard(testDb, attempt('budi', forged), DENIED, own)
})

test('nobody is moved away unless their own regency has agreed', async () => {
  const pindah_id = uuidFrom('pindah', 'Bu Kartini')
  await act(regency, 'budi', async (a) => requireDuty(a, '3201'))
  const say = (setuju: boolean): Sql => [
    `insert into pindah (pindah_id, sisi, setuju, individu_id, sekeluarga, mulai, kode_kabkota_asal, kode_kabkota_tujuan,
       petugas_id, peran, tugas, kode_kabkota)
     values ($1, 'asal', $2, $3, false, '2026-11-02', '3201', '3301', $4, 'verifikator', '3201', '3201')`,
    ...[pindah_id, setuju, individu_id, petugas.budi],
  ]
  const move: Sql = ['update individu set pindah_id = $1 where individu_id = $2', pindah_id, individu_id]
  const attemptMove = () => direct(testDb, actor('sistem'), [move])
  const agreed = await constraint(testDb, 'individu', 'individu_pindah')
  await assertGuard(testDb, attemptMove, missingKey('individu_pindah'), agreed)
  await direct(testDb, actor('budi'), [say(false)], { keep: true })
  await assertGuard(testDb, attemptMove, missingKey('individu_pindah'), agreed)
  await assert.rejects(direct(testDb, actor('budi'), [move]), DENIED, 'an officer moves nobody')
})

test('a letter is made in one’s own case, and is valid for ninety days at most', async () => {
  const own = uuidFrom('perkara', 'Bu Kartini')
  const warga = { ...actor('warga'), perkara: [own] }
  const letter = (perkara_id: string, days: number) => () =>
    direct(testDb, warga, [
      [
        `insert into surat_terdaftar (surat_id, individu_id, sampai, perkara_id, peran, kode_kabkota)
         values ($1, $2, (jam() at time zone 'Asia/Jakarta')::date + $3::int, $4, 'pembuat', '3201')`,
        ...[uuidFrom('surat'), individu_id, days, perkara_id],
      ],
    ])
  await letter(own, 90)()
  const scope = await policyPart(testDb, 'surat_terdaftar', 'buat', '(perkara_id = ANY (perkara_sesi()))')
  await assertGuard(testDb, letter(uuidFrom('perkara', 'Bu Lain'), 90), DENIED, scope)
  const short = await constraint(testDb, 'surat_terdaftar', 'surat_terdaftar_lama')
  await assertGuard(testDb, letter(own, 91), unfit('surat_terdaftar_lama'), short)
})

test('aid belongs either to a person or to a family, and is recorded in one’s own name', async () => {
  const note = (change: Record<string, unknown>) => () => {
    const row = {
      ...{
        kepesertaan_id: uuidFrom('bantuan'),
        program: 'PBI',
        status: 'ikut',
        individu_id,
        sumber: 'petugas',
      },
      ...{ tanggal_sumber: '2026-11-01', petugas_id: petugas.budi, kode_kabkota: '3201', ...change },
    }
    const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
    const text = `insert into kepesertaan (${Object.keys(row)}) values (${marks})`
    return direct(testDb, actor('budi'), [[text, ...Object.values(row)]])
  }
  const one = await constraint(testDb, 'kepesertaan', 'kepesertaan_siapa')
  await assertGuard(testDb, note({ individu_id: null }), unfit('kepesertaan_siapa'), one)
  const own = await policyPart(
    testDb,
    'kepesertaan',
    'buat',
    '(NOT (petugas_id IS DISTINCT FROM petugas_sesi()))',
  )
  await assertGuard(testDb, note({ petugas_id: petugas.sri }), DENIED, own)
})

test('the province sees counts, and no persons', async () => {
  const said = { individu_id, sumber: 'desa', tanggal_sumber: '2026-11-05', fakta: { alamat: 'Jl. Melati' } }
  await act(regency, 'sistem', (a) => changeIndividu(a, said))
  const province = { ...actor('gita'), kabkota: '3201' }
  for (const table of ['individu', 'individu_versi']) {
    const attempt = async () =>
      assert.notDeepEqual(await direct(testDb, province, [[`select from ${table}`]]), [0])
    const condition = await policyPart(
      testDb,
      table,
      'lingkup',
      /\(peran_sesi\(\) <> ALL \(ARRAY\['provinsi'[^)]+\)\)/,
    )
    await assertGuard(testDb, attempt, { code: 'ERR_ASSERTION' }, condition)
  }
})

test('nobody records an event or a visit in the name of another officer, and an event is undone once', async () => {
  await act(regency, 'rina', async (a) => requireDuty(a, '3201'))
  await act(regency, 'mimin', async (a) => requireDuty(a, '3201'))
  const event = (who: OfficerName, id: string, undoes: string | null = null): Sql => [
    `insert into peristiwa_penting (peristiwa_penting_id, individu_id, mulai, isi_enc, membatalkan_id, petugas_id, peran, tugas,
       kode_kabkota) values ($1, $2, '2026-11-02', 'x', $3, $4, 'operator_desa', $5, '3201')`,
    ...[uuidFrom(id), individu_id, undoes && uuidFrom(undoes), petugas[who], actor(who).tugas[0]],
  ]
  const forge = () => direct(testDb, actor('rina'), [event('mimin', 'palsu')])
  const own = await policyPart(
    testDb,
    'peristiwa_penting',
    'buat',
    '(NOT (petugas_id IS DISTINCT FROM petugas_sesi()))',
  )
  await assertGuard(testDb, forge, DENIED, own)
  await direct(testDb, actor('rina'), [event('rina', 'nikah'), event('rina', 'batal', 'nikah')], {
    keep: true,
  })
  const twice = () => direct(testDb, actor('rina'), [event('rina', 'batal lagi', 'nikah')])
  const once = await constraint(testDb, 'peristiwa_penting', 'peristiwa_penting_sekali_batal')
  await assertGuard(testDb, twice, taken('peristiwa_penting_sekali_batal'), once)
  const change: Sql = ["update peristiwa_penting set mulai = '2026-11-03'"]
  await assert.rejects(direct(testDb, actor('rina'), [change]), DENIED, 'nothing is changed afterwards')
  await listCitizen(regency, individu_id, '2026-10')
  const gone: Sql = ['update individu set batal_id = $1, nama_norm = null', uuidFrom('nikah')]
  const real = await constraint(testDb, 'individu', 'individu_batal')
  const deny = () => direct(testDb, actor('budi'), [gone])
  await assertGuard(testDb, deny, unfit('individu_batal'), real)
})

test('an emergency opens a sealed person for an hour, with two humans: the database ends it, and refuses one human', async () => {
  const { individu_id: kartini } = await createCitizen(regency, 'Bu Dilindungi')
  const darurat_id = uuidFrom('darurat')
  const isi = { peristiwa_id: darurat_id, individu_id: kartini }
  await sendOffice(regency, 'budi', sealIndividu, {
    ...{ peristiwa_id: uuidFrom('segel'), individu_id: kartini, diminta_oleh: 'diri' },
  })
  const open = (who: OfficerName) => act(regency, who, (a) => openPerson(a, kartini, 'diperiksa'))
  await assert.rejects(open('sri'), { code: 'individu.tidak_ada' })
  await sendOffice(regency, 'sri', openDarurat, { ...isi, sebab_darurat: 'nyawa' })
  await assert.rejects(open('sri'), { code: 'individu.tidak_ada' }, 'nobody has agreed yet')
  const row = (petugas_pertama: string | undefined): Sql => [
    `insert into bukaan_darurat (darurat_id, individu_id, petugas_pertama, petugas_id, peran, tugas, sebab, kode_kabkota)
     values ($1, $2, $3, $4, 'kepala_opd', '3201', 'nyawa', '3201')`,
    ...[darurat_id, kartini, petugas_pertama, petugas.hendra],
  ]
  await act(regency, 'hendra', async (a) => requireDuty(a, '3201'))
  const two = await constraint(testDb, 'bukaan_darurat', 'darurat_dua_orang')
  const proposed = await constraint(testDb, 'bukaan_darurat', 'darurat_diusulkan')
  const both = { remove: [...proposed.remove, ...two.remove], restore: [...two.restore, ...proposed.restore] }
  const alone = () => direct(testDb, actor('hendra'), [row(petugas.hendra)])
  await assertGuard(testDb, alone, unfit('darurat_dua_orang'), both)
  const unasked = () => direct(testDb, actor('hendra'), [row(petugas.budi)])
  await assertGuard(testDb, unasked, missingKey('darurat_diusulkan'), proposed)
  await sendOffice(regency, 'hendra', openDarurat, { peristiwa_id: darurat_id })
  await open('sri')
  await assert.rejects(open('hendra'), { code: 'individu.tidak_ada' }, 'only who asked')
  const { rows } = await testDb.owner.query('select kode, pembawa from kabar where individu_id = $1', [
    kartini,
  ])
  assert.deepEqual(rows, [{ kode: 'individu.darurat', pembawa: 'tim' }])
  await testDb.setJam('2026-11-10T09:59:59+07:00')
  await open('sri')
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  const late = await policyPart(testDb, 'bukaan_darurat', 'baca', /\(waktu > \(jam\(\) - [^)]+\)\)/)
  await assertGuard(testDb, () => open('sri'), { code: 'individu.tidak_ada' }, late)
})
