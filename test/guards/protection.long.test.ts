import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { runPindah } from '../../src/benefits/pbi/move-insured.ts'
import { PERAN_PETUGAS } from '../../src/core/petugas/petugas.ts'
import { INSIDE } from '../../src/platform/db/protection.ts'
import { splitSql } from '../../src/platform/db/statements/split-sql.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { correctIndividu } from '../../src/records/individu/correct-individu.ts'
import { leaveKeluarga } from '../../src/records/individu/keluarga/change-keluarga.ts'
import { reportKelahiran } from '../../src/records/individu/events/family-events.ts'
import { mendProtection } from '../../src/records/individu/protection/mend-protection.ts'
import { answerPindah, sendPindah } from '../../src/records/individu/pindah/move-regency.ts'
import { sealIndividu, unsealIndividu } from '../../src/records/individu/protection/seal-individu.ts'
import { runPassOn } from '../../src/records/perubahan/pass-on.ts'
import { formatPeople } from '../../src/intake/impor/register/export-register.ts'
import { readPeople } from '../../src/intake/impor/register/read-people.ts'
import { openCase } from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createPasangan, mergePasangan } from '../support/records/pasangan.ts'
import { createCase, readCase, sendOffice, visit } from '../support/cases.ts'
import { root } from '../support/cluster.ts'
import { createTestDatabase } from '../support/database.ts'
import { createFive, payFive } from '../support/records/family-of-five.ts'
import { createOfficeClient } from '../support/office-client.ts'
import {
  act,
  actor,
  appointElsewhere,
  createCitizen,
  createRegency,
  DESA,
  type OfficerName,
} from '../support/regency.ts'
import { direct, policyPart, type Sql } from './guard.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const web = createSampleApp({ cases: caseWeb(regency.setara) })
after(async () => {
  await web.close()
  await testDb.close()
})
const ask = createOfficeClient(regency)
const tarno = await appointElsewhere(regency, 'tarno', '3301')
const said = { mulai: '2026-11-02', bukti: 'Dilihat di loket.' }
let sent = 0
const newId = (): string => uuidFrom('perlindungan', String((sent += 1)))

const seal = (individu_id: string, more: object = {}) =>
  sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: newId(),
    individu_id,
    diminta_oleh: 'diri',
    ...more,
  })

async function unseal(individu_id: string): Promise<void> {
  const peristiwa_id = newId()
  await sendOffice(regency, 'budi', unsealIndividu, { peristiwa_id, individu_id, diminta_oleh: 'diri' })
  await sendOffice(regency, 'hendra', unsealIndividu, { peristiwa_id })
}

async function moveAway(individu_id: string): Promise<void> {
  const pindah_id = newId()
  const move = { ...said, individu_id, sekeluarga: false, kode_kabkota_tujuan: '3301' }
  await sendOffice(regency, 'budi', sendPindah, { ...move, peristiwa_id: pindah_id })
  const answer = { pindah_id, setuju: true, bukti: said.bukti, kode_desa: '3301012001' }
  await sendOffice(regency, tarno, answerPindah, { ...answer, peristiwa_id: newId() })
  await runPindah(regency.setara, actor('sistem'))
}

const { rows: keyed } = await testDb.owner.query<{ tabel: string; kolom: string[] }>(
  `select table_name::text as tabel, array_agg(column_name::text) filter (where column_name <> 'segel') as kolom
   from information_schema.columns
   where table_schema = 'public' and column_name in ('segel', 'individu_id', 'keluarga_id', 'perkara_id')
   group by table_name having bool_or(column_name = 'segel') or table_name = 'individu' order by 1`,
)

/** The tables in which this session reads a row with one of these ids. */
async function tablesShown(who: Actor, ids: readonly string[]): Promise<string[]> {
  const statements = keyed.map(({ tabel, kolom }): Sql => {
    const isHers = kolom.map((one) => `${one} = any ($1::uuid[])`).join(' or ')
    return [`select 1 from ${tabel} where ${isHers}`, ids]
  })
  const counts = await direct(testDb, who, statements, { role: 'setara_petugas' })
  return keyed.filter((_, at) => counts[at] !== 0).map(({ tabel }) => tabel)
}

async function sealedOf(ids: readonly string[]): Promise<boolean[]> {
  const { rows } = await testDb.owner.query<{ individu_id: string }>(
    `select individu_id from individu where protection_level = 'tersegel'`,
  )
  return ids.map((id) => rows.some(({ individu_id }) => individu_id === id))
}

const pageOf = async (who: OfficerName, id: string): Promise<string> => {
  const { statusCode, body } = await ask(who, 'GET', `/petugas/keluarga/${id}?keperluan=dilayani`)
  if (statusCode !== 200) return String(statusCode)
  return (body.split('<main')[1] ?? '').replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
}

/** The village hands somebody a ticket to their data. Returns whether its PIN still opens them. */
async function handTicket(individu_id: string): Promise<() => Promise<boolean>> {
  const asked = { peristiwa_id: newId(), ke: 'diserahkan', individu_id, dikenal: said.bukti }
  const answer = await ask('rina', 'POST', `/api/v1/perkara/${newId()}/openAkses`, asked)
  assert.equal(answer.statusCode, 200, answer.body)
  return async () => (await openCase(web, answer.json().hasil)).sesi !== ''
}

test('no outside role reads a row of hers, whether it was stored before or after she was sealed', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Bu Ratih', 'daftar_akhir')
  await payFive(regency, { keluarga_id: warga.keluarga_id }, 'PKH', ['dibayar'])
  const ids = [perkara_id, warga.individu_id, warga.keluarga_id]
  const before = await tablesShown(actor('rina'), ids)
  assert.ok(before.length >= 7, before.join())
  await seal(warga.individu_id)
  await visit(regency, perkara_id, 'asep')
  const facts = { individu_id: warga.individu_id, nik: '3201015708610009', menurut: 'dokumen', ...said }
  await sendOffice(regency, 'budi', correctIndividu, { ...facts, peristiwa_id: newId() })
  const inside = await tablesShown(actor('budi'), ids)
  for (const tabel of [...before, 'individu_versi', 'nik_indeks', 'perlindungan'])
    assert.ok(inside.includes(tabel), tabel)
  const outside = [...PERAN_PETUGAS, 'mitra', 'peran_baru'].filter((peran) => !INSIDE.includes(peran))
  for (const peran of outside)
    assert.deepEqual(await tablesShown({ ...actor('agus'), peran, program: ['PKH'] }, ids), [], peran)

  const { remove, restore } = await policyPart(testDb, 'perkara', 'baca', 'segel_tampak(segel)')
  for (const text of remove) await testDb.owner.query(text)
  assert.deepEqual(await tablesShown(actor('rina'), ids), ['perkara'], 'the policy is what hides it')
  for (const text of restore) await testDb.owner.query(text)

  await unseal(warga.individu_id)
  const shown = await tablesShown(actor('rina'), ids)
  assert.deepEqual(
    before.filter((tabel) => !shown.includes(tabel)),
    [],
  )
})

test('her children are covered unless she says otherwise, and are not found by the public check', async () => {
  const family = await createFive(regency, 'Lestari', { desil: 1 })
  const all = (['Bapak', 'Ibu', 'Sulung', 'Tengah', 'Bayi'] as const).map((one) => family.of(one))
  const isFound = async () =>
    (await testDb.db.publik.query(`select cek_status($1, 'bayi lestari', '2026-06-05') as ada`, [DESA]))
      .rows[0].ada
  assert.equal(await isFound(), true)
  const { body } = await ask('budi', 'GET', `/petugas/individu/sealIndividu?individu_id=${family.of('Ibu')}`)
  const offered = (name: string) => all.map((id) => body.includes(`name="${name}" value="${id}"`))
  assert.deepEqual(offered('anak_tidak_ikut'), [false, false, false, true, true])
  assert.deepEqual(offered('anggota_lain'), [true, false, true, false, false])
  await assert.rejects(seal(family.of('Ibu'), { anggota_lain: [newId()] }), {
    code: 'keluarga.bukan_anggota',
  })

  await seal(family.of('Ibu'), {
    anak_tidak_ikut: [family.of('Tengah')],
    anggota_lain: [family.of('Sulung')],
  })
  assert.deepEqual([await sealedOf(all), await isFound()], [[false, true, true, false, true], false])
  assert.match(
    await pageOf('rina', family.keluarga_id),
    /2 orang 2 dari 2 terdaftar Bapak Lestari kepala keluarga · 46 tahun · NIK belum ada Tengah Lestari anak · 11 tahun · NIK belum ada Tidak ada kasus/,
  )
  await seal(family.of('Tengah'))
  await unseal(family.of('Ibu'))
  assert.deepEqual(
    await sealedOf(all),
    [false, false, true, true, false],
    'only the child sealed with her follows',
  )
})

test('whoever leaves with her, or is born to her, is protected, and is open to her case team alone', async () => {
  const family = await createFive(regency, 'Mulia')
  const [ibu, sulung] = [family.of('Ibu'), family.of('Sulung')]
  await seal(ibu)
  const peristiwa_id = newId()
  await sendOffice(regency, 'budi', leaveKeluarga, {
    ...said,
    peristiwa_id,
    individu_id: ibu,
    anggota_ikut: [sulung],
  })
  const birth = { ...said, peristiwa_id: newId(), individu_id: ibu, jenis_kelamin: 'P', kembar: true }
  await sendOffice(regency, 'budi', reportKelahiran, birth)
  const baby = uuidFrom('kelahiran', birth.peristiwa_id)
  assert.deepEqual(await tablesShown(actor('rina'), [sulung, baby, uuidFrom('keluarga', peristiwa_id)]), [])
  assert.match(await pageOf('budi', baby), /Keluarga: 3 orang/)
  assert.equal(await pageOf('sri', baby), '404')
})

test('to the village, a sealed head of a family and one who has moved away look the same', async () => {
  const [hiding, moved] = [await createFive(regency, 'Nusa'), await createFive(regency, 'Nusax')]
  await seal(hiding.of('Bapak'), { anak_tidak_ikut: [hiding.of('Tengah'), hiding.of('Bayi')] })
  await moveAway(moved.of('Bapak'))
  const page = await pageOf('rina', hiding.keluarga_id)
  assert.match(page, /Ibu Nusa kepala keluarga/)
  assert.equal(page, (await pageOf('rina', moved.keluarga_id)).replaceAll('Nusax', 'Nusa'))
  const lines = (
    await act(regency, 'agus', async (a) => formatPeople(await readPeople(a, { kode_desa: DESA }), 'dtks'))
  ).split('\n')
  const exported = (nama: string) =>
    lines.filter((line) => line.includes(` ${nama}"`)).map((line) => line.replace(nama, ''))
  assert.match(exported('Nusa')[0] ?? '', /"Ibu ".*"kepala keluarga"/)
  assert.deepEqual(exported('Nusa').toSorted(), exported('Nusax').toSorted())
  for (const id of [hiding.of('Bapak'), moved.of('Bapak')])
    assert.deepEqual([await pageOf('rina', id), await tablesShown(actor('rina'), [id])], ['404', []])
  assert.ok(
    (await tablesShown(actor('agus'), [moved.of('Bapak')])).includes('individu'),
    'his last month is paid',
  )
})

test('her case does not wait for the village or the university', async () => {
  const cases = []
  for (const status of ['diajukan', 'daftar_awal', 'qa'])
    cases.push(await createCase(regency, `Bu ${status}`, status))
  for (const { warga } of cases) await seal(warga.individu_id)
  cases.push(await createCase(regency, 'Bu Terbuka', 'daftar_awal'))
  await runPassOn(regency.setara, actor('sistem'))
  const statuses = []
  for (const { perkara_id } of cases) statuses.push((await readCase(regency, perkara_id)).status)
  assert.deepEqual(statuses, ['daftar_akhir', 'daftar_akhir', 'lolos', 'daftar_awal'])

  const [passed = assert.fail()] = cases
  const hers = (await openCase(web, passed)).body
  assert.match(hers, /Menunggu kunjungan/)
  const office = (await ask('budi', 'GET', `/petugas/kasus/${passed.perkara_id}`)).body
  assert.match(office, /Siap dikunjungi/)
  for (const page of [hers, office, (await ask('asep', 'GET', '/petugas')).body])
    assert.doesNotMatch(page, /disepakati|(dibahas|lewat) musyawarah/i)
})

test('sealing ends the PINs that were handed to her and her children, but not that of her open case', async () => {
  const family = await createFive(regency, 'Pinang')
  const open = await createCase(regency, 'Bu Menunggu')
  const tickets = [async () => (await openCase(web, open)).sesi !== '']
  for (const one of ['Bapak', 'Ibu', 'Tengah'] as const) tickets.push(await handTicket(family.of(one)))
  const opening = () => Promise.all(tickets.map((opens) => opens()))
  assert.deepEqual(await opening(), [true, true, true, true])
  await seal(family.of('Ibu'))
  await seal(open.warga.individu_id)
  assert.deepEqual(await opening(), [true, true, false, false])
})

test('a merge with a sealed record seals the old one and its children, whom an officer can still open', async () => {
  const family = await createFive(regency, 'Gabung')
  const all = (['Bapak', 'Ibu', 'Sulung', 'Tengah', 'Bayi'] as const).map((one) => family.of(one))
  const opens = await handTicket(family.of('Ibu'))
  const secret = await createCitizen(regency, 'Ibu Gabung Lagi')
  await seal(secret.individu_id)
  await mergePasangan(regency, await createPasangan(regency, secret.individu_id, family.of('Ibu')))
  assert.deepEqual(await sealedOf(all), [false, true, false, true, true])
  assert.deepEqual(await tablesShown(actor('rina'), [family.of('Ibu'), family.of('Bayi')]), [])
  assert.match(await pageOf('sri', family.of('Bayi')), /Bayi Gabung/)
  assert.equal(await opens(), false)
})

/** As an earlier version left them: no row has a level. */
async function forgetLevels(): Promise<void> {
  for (const { tabel } of keyed)
    if (tabel !== 'individu') await testDb.owner.query(`update ${tabel} set segel = 0 where segel > 0`)
}

async function upgrade(): Promise<void> {
  await forgetLevels()
  for (const text of splitSql(readFileSync(join(root, 'migrations', '0101-segel-tersimpan.sql'), 'utf8')))
    await testDb.owner.query(text)
}

test('the upgrade covers the children of somebody who was sealed before, as sealing does today', async () => {
  const family = await createFive(regency, 'Lama', { desil: 1 })
  const all = (['Bapak', 'Ibu', 'Sulung', 'Tengah', 'Bayi'] as const).map((one) => family.of(one))
  await seal(family.of('Ibu'), { anak_tidak_ikut: all.slice(3) })
  const erased = await createFive(regency, 'Hapus')
  await seal(erased.of('Ibu'), { anak_tidak_ikut: [erased.of('Tengah'), erased.of('Bayi')] })
  await testDb.owner.query('delete from keys.subject_key where subject_id = $1', [erased.of('Ibu')])
  await upgrade()
  assert.deepEqual(await sealedOf([...all, erased.of('Bayi')]), [false, true, false, true, true, false])
  const { rows } = await testDb.db.publik.query(`select cek_status($1, 'bayi lama', '2026-06-05') as ada`, [
    DESA,
  ])
  assert.deepEqual([rows[0].ada, await tablesShown(actor('rina'), all.slice(3))], [false, []])
  assert.match(await pageOf('budi', family.of('Bayi')), /Bayi Lama/)
  await unseal(family.of('Ibu'))
  assert.deepEqual(await sealedOf(all), [false, false, false, false, false])
})

test('the upgrade seals whom the register first met on the special path, with her household, and nobody else', async () => {
  const first = await createCase(regency, 'Kak Dorce', 'diajukan', 'khusus')
  const known = await createCase(regency, 'Bu Dikenal', 'diajukan', 'khusus')
  const sealed = await createCase(regency, 'Bu Tersegel')
  const gone = await createCase(regency, 'Kak Merantau', 'tidak_layak', 'khusus')
  await seal(sealed.warga.individu_id)
  await moveAway(gone.warga.individu_id)
  await testDb.owner.query(`update individu set created_at = '2026-01-05' where individu_id = $1`, [
    known.warga.individu_id,
  ])
  const birth = { ...said, peristiwa_id: newId(), individu_id: first.warga.individu_id, jenis_kelamin: 'L' }
  await testDb.owner.query(`update individu set tanggal_lahir = '1995-01-05' where individu_id = $1`, [
    birth.individu_id,
  ])
  await sendOffice(regency, 'budi', reportKelahiran, birth)
  await upgrade()
  const child = uuidFrom('kelahiran', birth.peristiwa_id)
  const idsOf = ({ perkara_id, warga }: typeof first) => [perkara_id, warga.individu_id, warga.keluarga_id]
  assert.deepEqual(
    await tablesShown(actor('agus'), [...idsOf(first), child, ...idsOf(sealed), ...idsOf(gone)]),
    [],
  )
  assert.deepEqual(await sealedOf([known.warga.individu_id]), [false])
  const { rowCount } = await testDb.owner.query(`select 1 from individu where nama_lengkap = 'Kak Merantau'`)
  assert.equal(rowCount, 0, 'her record in the other regency too')
  assert.match((await ask('budi', 'GET', `/petugas/kasus/${first.perkara_id}`)).body, /Kak Dorce/)

  await forgetLevels()
  assert.notDeepEqual(await tablesShown(actor('agus'), idsOf(sealed)), [])
  await mendProtection(regency.setara, actor('sistem'))
  assert.deepEqual(
    await tablesShown(actor('agus'), idsOf(sealed)),
    [],
    'what a rollback has stored is mended',
  )
})
