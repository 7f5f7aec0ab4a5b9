import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createCase, meeting, sendOffice, step } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createWaitingFamily } from '../../../../test/support/field/lapangan.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { orang } from '../../../../test/support/people.ts'
import {
  act,
  actor,
  appointElsewhere,
  createCitizen,
  createRegency,
  DESA,
  listCitizen,
  runWithout,
} from '../../../../test/support/regency.ts'
import { DOKUMEN_SAMPLE } from '../../../../test/support/acts/without.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { findRedacted, type PlainEntry } from '../../../platform/audit/redact.ts'
import { eraseSubject } from '../../../platform/keys/keys-store.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { recordMusyawarah } from '../../../benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { withdrawPengaduan } from '../../../oversight/pengaduan/acts.ts'
import { openComplaints } from '../../../oversight/pengaduan/open-complaints.ts'
import { submitPengaduan } from '../../../oversight/pengaduan/submit-pengaduan.ts'
import { carryOutPindah } from '../pindah/carry-out-pindah.ts'
import { eraseIndividu, finishErasures } from './erase-individu.ts'
import { arrivedIdOf } from '../../../core/penduduk/leavers.ts'
import { answerPindah, findPindah, sendPindah } from '../pindah/move-regency.ts'
import { recordPindahKeluar } from '../pindah/record-pindah.ts'
import { encryptStored } from '../encrypt-stored.ts'
import { findUsul } from '../../../core/perkara/approval/usul-store.ts'
import { requestPelayanan } from '../../../benefits/pelayanan/ask-pelayanan.ts'
import { Markers } from '../../../../test/support/records/markers.ts'
import { formatErased } from './format-erased.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const tarno = await appointElsewhere(regency, 'tarno', '3301')
const query = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows
const erase = (individu_id: string) => act(regency, 'sistem', (a) => eraseIndividu(a, individu_id))
const finish = () => finishErasures(regency.setara, actor('sistem'))
const carryOut = () => carryOutPindah(regency.setara, actor('sistem'), async () => {})
const hasKey = async (id: string) =>
  (await query('select from keys.subject_key where subject_id = $1', id)).length > 0
const MOVE = { mulai: '2026-11-02', bukti: 'Surat pindah.' }

async function propose(individu_id: string, sekeluarga: boolean): Promise<string> {
  const peristiwa_id = randomUUID()
  await sendOffice(regency, 'budi', sendPindah, {
    ...MOVE,
    peristiwa_id,
    individu_id,
    sekeluarga,
    kode_kabkota_tujuan: '3301',
  })
  return peristiwa_id
}

async function agree(pindah_id: string): Promise<void> {
  const answer = {
    peristiwa_id: randomUUID(),
    pindah_id,
    setuju: true,
    bukti: MOVE.bukti,
    kode_desa: '3301012001',
  }
  await sendOffice(regency, tarno, answerPindah, answer)
  await carryOut()
}

async function move(nama: string): Promise<[before: string, after: string]> {
  const { individu_id } = await createCitizen(regency, nama)
  const pindah_id = await propose(individu_id, false)
  await agree(pindah_id)
  return [individu_id, arrivedIdOf(pindah_id, individu_id)]
}

/** As earlier versions stored a move to Yogyakarta, and its refusal. */
async function storePlain(individu_id: string, sebab: string): Promise<void> {
  await query(
    `update usul_tindakan set isi = isi || '{"kode_kabkota_tujuan": "3471"}', rahasia_enc = null, sebab_enc = null,
      sebab_penolakan = case when sebab_penolakan is not null then $2 end where tentang_id = $1`,
    individu_id,
    sebab,
  )
  await query(
    `update pindah set kode_kabkota_tujuan = '3471', daerah_enc = null where individu_id = $1`,
    individu_id,
  )
}

test('erasure follows a move in both directions, but not to a regency that still serves her', async () => {
  for (const from of [0, 1] as const) {
    const records = await move(`Bu Lastri ${from}`)
    assert.deepEqual((await erase(records[from])).elsewhere, { erased: 1, served: 0 })
    assert.deepEqual(await Promise.all(records.map(hasKey)), [false, false])
  }
  const [old, listed] = await move('Bu Darmi')
  await listCitizen(regency, listed, '2026-10')
  assert.match(
    formatErased(await erase(old)).join('\n'),
    /di kabupaten lain, karena di sana ia masih terdaftar/,
  )
  assert.deepEqual([await hasKey(old), await hasKey(listed)], [false, true])
})

test('her family keeps its key, gets another head, and its move goes on without her', async () => {
  const { keluarga_id, members } = await createWaitingFamily(regency, ['Bu Tumini', 'Anak Tumini'])
  for (const { perkara_id } of members) await step(regency, perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  const [mother = '', child = ''] = members.map((one) => one.individu_id)
  const pindah_id = await propose(mother, true)
  await erase(mother)
  assert.ok(await hasKey(keluarga_id))
  assert.deepEqual(
    await query(
      'select individu_id, hubungan_keluarga from anggota_keluarga where keluarga_id = $1 and sampai is null',
      keluarga_id,
    ),
    [{ individu_id: child, hubungan_keluarga: 1 }],
  )
  await agree(pindah_id)
  assert.deepEqual(
    [await hasKey(arrivedIdOf(pindah_id, mother)), await hasKey(arrivedIdOf(pindah_id, child))],
    [false, true],
  )
})

test('in a text about something else a namesake keeps the name, unless her number stands beside it', async () => {
  const her = orang('Siti Aminah', { kode_desa: DESA, nik: '3201015505900001' })
  await act(regency, 'sistem', (a) => createIndividuBulk(a, [her]))
  await createCitizen(regency, 'Hajah Siti Aminah')
  const minutes = meeting('senama')
  const texts = ['Siti Aminah', 'Siti Aminah, 3201 0155 0590 0001', 'Nomor 93201015505900001', 'PKK']
  const kehadiran = minutes.kehadiran.map((one, n) => ({ ...one, keterangan: texts[n] }))
  await sendOffice(regency, 'rina', recordMusyawarah, { ...minutes, kehadiran })
  assert.match(formatErased(await erase(her.individu_id)).join('\n'), /bernama sama/)
  const rows = await query(
    'select keterangan from musyawarah_kelompok where musyawarah_id = $1',
    minutes.peristiwa_id,
  )
  assert.deepEqual(
    rows.map((row) => row.keterangan).toSorted(),
    texts.with(1, '[dihapus], [dihapus]').toSorted(),
  )
})

test('an open complaint about her case keeps its key until it has ended', async () => {
  const { perkara_id: akar_id, warga } = await createCase(regency, 'Bu Warsih', 'diajukan', 'langsung')
  const perkara_id = randomUUID()
  const said = { kanal: 'web', kode_desa: DESA, jenis_pengaduan: 'suap', isi: 'Diminta uang.' } as const
  await act(regency, { ...actor('warga'), perkara: [akar_id, perkara_id] }, (a) =>
    submitPengaduan.take(a, [{ ...said, perkara_id, peristiwa_id: perkara_id, akar_id, ke: 'diterima' }]),
  )
  await step(regency, akar_id, 'warga', 'withdrawUsulan', 'ditarik')
  assert.equal((await erase(warga.individu_id)).isWaiting, true)
  await finish()
  assert.ok(await hasKey(perkara_id))
  await query('update perkara set tenggat = null where perkara_id = $1', perkara_id)
  await finish()
  assert.equal(await hasKey(perkara_id), false)
})

test('an open complaint keeps the name of whom it accuses; an ended one does not', async () => {
  const markers = new Markers(regency)
  for (const state of ['open', 'ended']) {
    const [nama, perkara_id] = [markers.word(state), randomUUID()]
    const { individu_id } = await createCitizen(regency, nama)
    const said = {
      kanal: 'web',
      kode_desa: DESA,
      jenis_pengaduan: 'suap',
      isi: `${nama} meminta uang.`,
    } as const
    await act(regency, { ...actor('warga'), perkara: [perkara_id] }, (a) =>
      submitPengaduan.take(a, [{ ...said, perkara_id, peristiwa_id: perkara_id, ke: 'diterima' }]),
    )
    if (state === 'ended') await query('update perkara set tenggat = null where perkara_id = $1', perkara_id)
    await erase(individu_id)
  }
  assert.deepEqual(await markers.findMissing(), ['ended'])
})

test('a complaint that was open at erasures loses those names when it has ended, and nothing else', async () => {
  const markers = new Markers(regency)
  const names = [markers.word('first'), markers.word('second')]
  const perkara_id = randomUUID()
  const isi = `${names.join(' dan ')} meminta ${markers.word('the rest')}.`
  const said = { kanal: 'web', kode_desa: DESA, jenis_pengaduan: 'suap', isi } as const
  const complainant = { ...actor('warga'), perkara: [perkara_id] }
  await act(regency, complainant, (a) =>
    submitPengaduan.take(a, [{ ...said, perkara_id, peristiwa_id: perkara_id, ke: 'diterima' }]),
  )
  for (const nama of names) await erase((await createCitizen(regency, nama)).individu_id)
  const readText = async () =>
    (await act(regency, 'sistem', (a) => openComplaints(a, [{ perkara_id }]))).get(perkara_id)
  await finish()
  assert.equal(await readText(), isi)
  await act(regency, complainant, (a) =>
    withdrawPengaduan.take(a, [{ perkara_id, peristiwa_id: randomUUID(), ke: 'ditarik' }]),
  )
  await finish()
  assert.match((await readText()) ?? '', /^\[dihapus\] dan \[dihapus\] meminta/)
  assert.deepEqual(await markers.findMissing(), ['first', 'second'])
})

test('an ended request that no record was found for goes with its own person, not with one whom it mentions', async () => {
  const markers = new Markers(regency)
  const nama = markers.word('his name')
  const { individu_id } = await createCitizen(regency, nama)
  const asked = {
    jenis_pelayanan: 'tempat_aman',
    cara_setuju: 'sendiri',
    boleh_dibagi: [],
    kode_desa: DESA,
  } as const
  for (const said of [
    { nama_lengkap: nama, kebutuhan: markers.word('his words') },
    { nama_lengkap: 'Wartini', kebutuhan: `${nama} ${markers.word('her words')}` },
  ]) {
    const { perkara_id } = await requestPelayanan(regency.setara, randomUUID(), { ...asked, ...said })
    await query('update perkara set tenggat = null where perkara_id = $1', perkara_id)
  }
  await erase(individu_id)
  assert.deepEqual(await markers.findMissing(), ['his name', 'his words'])
})

test('whom an earlier version erased is erased whole at the next start; the rewrite differs from tampering', async () => {
  await runWithout(regency)
  const { individu_id, keluarga_id } = await createCitizen(regency, 'Bu Sariyem')
  const [refused, taken] = [randomUUID(), randomUUID()]
  const said = {
    ...DOKUMEN_SAMPLE,
    mulai: MOVE.mulai,
    individu_id,
    sekeluarga: false,
    kode_kabkota_tujuan: '3471',
  }
  for (const peristiwa_id of [refused, taken])
    await sendOffice(regency, 'budi', recordPindahKeluar, { ...said, peristiwa_id })
  await sendOffice(regency, 'hendra', recordPindahKeluar, { peristiwa_id: taken })
  await carryOut()
  const sebab = 'Ia bersembunyi dari suaminya.'
  await ask('hendra', 'POST', '/api/v1/usul_tindakan/refuseUsul', {
    peristiwa_id: randomUUID(),
    usul_id: refused,
    sebab_penolakan: sebab,
  })
  // as that version wrote the refusal, and erased
  await storePlain(individu_id, sebab)
  const entry = {
    jenis: 'usul_tindakan.refuse_usul',
    kode_kabkota: '3201',
    subject_id: null,
    isi: { sebab, usul_id: refused },
  }
  const audit_id = await act(regency, 'hendra', (a) => recordAudit(a, entry))
  await act(regency, 'sistem', async (a) => {
    await sql`update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null,
      tanggal_lahir = null, lahir_nama_bi = null where individu_id = ${individu_id}`.execute(a.tx)
    await eraseSubject(a, individu_id)
  })
  const read = async () =>
    JSON.stringify([
      await query('select isi, sebab_penolakan from usul_tindakan'),
      await query('select kode_kabkota_tujuan from pindah'),
      await query(`select isi::jsonb -> 'isi' ->> 'sebab' from audit`),
    ]).match(/bersembunyi|"3471"|470\/12/g)
  const readEntry = async () =>
    (await query('select audit_id, isi, komitmen, kode_kabkota from audit where audit_id = $1', audit_id))[0]
  const isLawful = async (row: PlainEntry) =>
    (await act(regency, 'sistem', (a) => findRedacted(a, [row]))).has(audit_id)
  const before = await readEntry()
  assert.equal((await read())?.length, 7)
  await finish()
  assert.equal(await read(), null)
  assert.equal(await hasKey(keluarga_id), false)
  const now = await readEntry()
  assert.deepEqual(now.komitmen, before.komitmen)
  assert.deepEqual(
    [await isLawful(now), await isLawful({ ...now, isi: now.isi.replace('kepala_opd', 'verifikator') })],
    [true, false],
  )
  assert.match(formatErased(await erase(individu_id)).join('\n'), /0 kunci.*\nNamanya sudah tidak diketahui/)
})

test('a refusal’s reason and a move’s destination are encrypted, also those of an earlier version', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Lari')
  const [refused, taken] = [randomUUID(), randomUUID()]
  const said = {
    ...DOKUMEN_SAMPLE,
    mulai: MOVE.mulai,
    individu_id,
    sekeluarga: false,
    kode_kabkota_tujuan: '3471',
  }
  for (const peristiwa_id of [refused, taken])
    await sendOffice(regency, 'budi', recordPindahKeluar, { ...said, peristiwa_id })
  const sebab_penolakan = 'Suaminya mencarinya.'
  await ask('hendra', 'POST', '/api/v1/usul_tindakan/refuseUsul', {
    peristiwa_id: randomUUID(),
    usul_id: refused,
    sebab_penolakan,
  })
  const find = (rows: unknown) => JSON.stringify(rows).match(/mencarinya|"3471"/g)?.length ?? 0
  const countPlain = async () =>
    find([await query('select * from usul_tindakan'), await query('select * from pindah')])
  const countRead = () =>
    act(regency, 'sistem', async (a) =>
      find([await findUsul(a, refused), await findUsul(a, taken), await findPindah(a, taken)]),
    )
  const upgrade = async () => {
    await storePlain(individu_id, sebab_penolakan)
    await encryptStored(regency.setara, actor('sistem'))
  }
  assert.deepEqual([await countPlain(), await countRead()], [0, 3])
  await upgrade()
  assert.equal(await countPlain(), 0, 'also what still waits')
  await sendOffice(regency, 'hendra', recordPindahKeluar, { peristiwa_id: taken })
  assert.equal(await countPlain(), 0)
  await upgrade()
  assert.deepEqual([await countPlain(), await countRead()], [0, 4])
  await carryOut()
  await erase(individu_id)
  assert.equal(await countRead(), 0)
})
