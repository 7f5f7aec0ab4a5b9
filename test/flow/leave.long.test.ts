import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { findActor } from '../../src/core/petugas/petugas-store.ts'
import { createCase, readCase, submitCase, verify, visit } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { createFindingsDesk } from '../support/aid/findings.ts'
import { MET } from '../support/field/lapangan.ts'
import type { Signed } from '../support/office-client.ts'
import { actor, createRegency, DESA, DESA_LAIN, runWithout } from '../support/regency.ts'
import { KODE_SANGGAHAN } from '../../src/oversight/sanggahan/alasan.ts'
import { say } from '../../src/platform/lib/language.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const { ask, begin, heldOf, openForm, openPhone, phone, query, read } = await createFindingsDesk(regency)
const { petugas } = regency
// three who all visit and verify, the head Hendra, and his deputy Yanto
await query(
  `insert into penugasan (penugasan_id, petugas_id, peran, kode_wilayah, mulai, dasar)
   select gen_random_uuid(), unnest($1::uuid[]), unnest($2::text[]), '3201', '2022-01-01', 'SK 1'`,
  [petugas.asep, petugas.dewi, petugas.budi],
  ['verifikator', 'verifikator', 'petugas_lapangan'],
)
const BABY = { nama_lengkap: 'Aisyah', jenis_kelamin: 'P', tanggal_lahir: '2026-10-20', hubungan_keluarga: 4 }
const DAYS = { mulai: '2026-11-10', hari_terakhir: '2026-11-13' }
const SAME = 'perkara.orang_sama'

/** The code of the refusal, if any. */
async function tell(who: Signed, path: string, said: object): Promise<string | undefined> {
  const answer = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...said })
  return answer.statusCode < 300 ? undefined : answer.json().code
}

async function send(who: Signed, path: string, said: object): Promise<void> {
  assert.equal(await tell(who, path, said), undefined, path)
}

async function caseOf(nama: string): Promise<{ perkara_id: string; keluarga_id: string; status: string }> {
  const text = `select perkara_id, keluarga_id, status from perkara join individu using (individu_id)
    where nama_lengkap = $1 and jenis = 'usulan'`
  return (await query(text, nama))[0]
}

async function typeKeberatan(who: Signed, akar_id: string): Promise<string> {
  const perkara_id = randomUUID()
  await send(who, `perkara/${perkara_id}/submitKeberatan`, {
    akar_id,
    kanal: 'loket',
    isi: 'Itu rumah kakak.',
  })
  return perkara_id
}

const isQueued = async (who: Signed, jenis: string, perkara_id: string): Promise<boolean> =>
  (await read(`/petugas/tugas?jenis=${jenis}`, who)).includes(perkara_id)

for (const [away, clerk, visitor, nama, baby] of [
  ['asep', 'budi', 'dewi', 'Sumarni', 'Aisyah'],
  ['dewi', 'asep', 'budi', 'Wagiyem', 'Kirana'],
  ['budi', 'dewi', 'asep', 'Tuminah', 'Zahra'],
] as const)
  test(`without ${away}, the other two end a walk-in family, a newborn and an appeal on one day`, async () => {
    const [desk, other] = [`${clerk}.verifikator`, `${visitor}.verifikator`] as const
    const { perkara_id: refused } = await submitCase(regency, `Pak ${nama}`, 'langsung', 'warga')
    await visit(regency, refused, visitor)
    await verify(regency, refused, 'usul_tidak_layak', actor(away, 'verifikator'))
    await verify(regency, refused, 'tidak_layak')
    await query('delete from pembagian_kunjungan')
    await send(desk, 'kunjungan/assignVisits', { pengunjung_id: petugas[away], desa_kunjungan: [DESA] })
    await send(desk, 'kunjungan/assignVisits', {
      pengunjung_id: petugas[visitor],
      desa_kunjungan: [DESA_LAIN],
    })
    // the stand-in types the form, so the visit must reach the third
    await send('hendra', 'petugas/recordAbsence', {
      ...DAYS,
      petugas_id: petugas[away],
      penerus_id: petugas[clerk],
    })

    const anggota_keluarga = [{ nama_lengkap: nama, jenis_kelamin: 'P', tanggal_lahir: '1995-03-04' }]
    await send(desk, 'individu/startKeluarga', { kode_desa: DESA, anggota_keluarga, program_keluarga: [] })
    const mother = await caseOf(nama)
    await assert.rejects(visit(regency, mother.perkara_id, clerk), { code: SAME })
    const own = await openPhone(`${visitor}.petugas_lapangan`)
    const seen = (await own.begin(mother.keluarga_id))({ versi: 3 })
    await own.send({ ...seen, anggota: [...seen.anggota, { ...BABY, nama_lengkap: baby }] })
    const [finding = ''] = /\/petugas\/kiriman\/temuan[^"]+/.exec(await read('/petugas/kiriman', desk)) ?? []
    await (await openForm(finding, desk)).send()
    for (const { perkara_id } of [mother, await caseOf(baby)]) {
      assert.ok(await isQueued(desk, 'usulan', perkara_id))
      assert.equal(await tell(other, `perkara/${perkara_id}/verifyUsulan`, { ke: 'layak' }), SAME)
      await send(desk, `perkara/${perkara_id}/verifyUsulan`, { ke: 'layak' })
    }

    const keberatan = await typeKeberatan(desk, refused)
    assert.ok(await isQueued(desk, 'keberatan', keberatan))
    await send(desk, `perkara/${keberatan}/reviewKeberatan`, { alasan: 'kabul' })
    await send('yanto.kepala_opd', `perkara/${keberatan}/decideKeberatan`, {
      ke: 'dikabulkan',
      kata: 'Anda benar.',
    })
    assert.equal((await readCase(regency, refused)).status, 'layak')
    await send('hendra', 'petugas/endAbsence', { petugas_id: petugas[away] })
  })

test('who typed an objection may screen it, and who typed a correction may check it', async () => {
  const { warga } = await createCase(regency, 'Haji Sulaeman', 'layak', 'langsung')
  const path = `perkara/${randomUUID()}`
  await send('budi', `${path}/submitSanggahan`, {
    kanal: 'kertas',
    alasan_sanggahan: KODE_SANGGAHAN[0],
    sasaran: { nama_lengkap: 'Haji Sulaeman', kode_desa: DESA },
    pembuat: { nama_lengkap: 'Tetangga' },
  })
  await send('budi', `${path}/screenSanggahan`, {})
  const wish = { individu_id: warga.individu_id, kanal: 'loket', kolom: 'pembayaran', benar: 'Belum cair.' }
  await send('yanto.operator_desa', 'individu/startPerubahan', wish)
  const [{ perkara_id }] = await query('select perkara_id from perubahan')
  await send('yanto.verifikator', `perkara/${perkara_id}/tracePerubahan`, {
    ke: 'ditelusuri',
    kata: 'Kami tanyakan.',
  })
})

test('when the only officer who had no part is away, the head may invite a reviewer at once', async () => {
  const { perkara_id: refused } = await createCase(regency, 'Bu Menunggu', 'tidak_layak', 'langsung')
  const invited = {
    perkara_id: await typeKeberatan('dewi.verifikator', refused),
    nama: 'Bu Hakim',
    dasar: 'SP 1',
  }
  const free = [petugas.sri, petugas.yanto, petugas.dewi]
  for (const petugas_id of free) {
    assert.equal(await tell('hendra', 'penelaah/invitePenelaah', invited), 'penelaah.tidak_perlu')
    await send('hendra', 'petugas/recordAbsence', { ...DAYS, petugas_id })
  }
  await send('hendra', 'penelaah/invitePenelaah', invited)
  for (const petugas_id of free) await send('hendra', 'petugas/endAbsence', { petugas_id })
})

test('who typed and refused, or recorded the meeting that refused, does not review the appeal', async () => {
  const typed = await submitCase(regency, 'Pak Ditolak', 'langsung', actor('yanto', 'verifikator'))
  await visit(regency, typed.perkara_id, 'asep')
  await verify(regency, typed.perkara_id, 'usul_tidak_layak', actor('yanto', 'verifikator'))
  await verify(regency, typed.perkara_id, 'tidak_layak')
  const met = await createCase(regency, 'Pak Dimusyawarahkan', 'tidak_disepakati')
  const term = { peran: 'verifikator', kode_wilayah: DESA, mulai: '2026-11-01', dasar: 'SK 2' }
  await send('agus', 'petugas/appointPetugas', { ...term, petugas_id: petugas.rina })
  for (const [who, { perkara_id }] of [
    ['yanto.verifikator', typed],
    ['rina.verifikator', met],
  ] as const) {
    const keberatan = await typeKeberatan(who, perkara_id)
    assert.equal(await isQueued(who, 'keberatan', keberatan), false)
    assert.equal(await tell(who, `perkara/${keberatan}/reviewKeberatan`, { alasan: 'kabul' }), SAME)
  }
})

test('a visit counts only for the baby whom it saw, only if it was taken, and with its advice', async () => {
  await query('delete from pembagian_kunjungan')
  const enter = async (nama: string, said: object, typed: object = {}): Promise<string> => {
    const { home, links, make } = await begin(`Bu ${nama}`)
    const sent = make({ versi: 3, anggota: [...home, { ...BABY, nama_lengkap: nama }], ...said })
    if ((await phone.send(sent)).status === 'ditahan') await (await heldOf(sent)).settle('dilampirkan')
    await (await openForm(`${(await links())[0]}&cara=addAnggota`)).send({
      orang_lain: 'true',
      tersegel: 'tidak',
      ...typed,
    })
    return (await caseOf(nama)).status
  }
  assert.equal(await enter('Ditukar', {}, { tanggal_lahir: '1990-01-01' }), 'diajukan')
  assert.equal(await enter('Lampiran', { tanggal: '2027-06-01' }), 'diajukan')
  const jawaban = { ...MET, rekomendasi: 'ragu', alasan: 'Ada truk' }
  assert.equal(await enter('Juragan', { jawaban }), 'terverifikasi_lapangan')
  await verify(regency, (await caseOf('Bu Juragan')).perkara_id, 'layak')
  assert.match(await read('/petugas/usulan/verifyUsulan'), /Ada truk/)
  const readKept = async (nama: string): Promise<unknown[]> =>
    query(
      'select kriteria, hunian_id is not null as has_home from verifikasi where perkara_id = $1 and jenis = $2',
      (await caseOf(nama)).perkara_id,
      'lapangan',
    )
  assert.deepEqual(await readKept('Bu Juragan'), [
    { kriteria: { tanpa_tempat_tinggal: false }, has_home: true },
  ])
  assert.deepEqual(await readKept('Juragan'), [{ kriteria: null, has_home: true }], 'a copy is no finding')
})

test('visits move on the first day of an absence and return after the last, and none is given meanwhile', async () => {
  const { keluarga_id } = await caseOf('Sumarni')
  const given = {
    kode_desa: DESA,
    pengunjung_id: petugas.asep,
    jumlah_kunjungan: 1,
    keluarga_dipilih: [keluarga_id],
  }
  const phones = [await openPhone('dewi'), await openPhone('budi.petugas_lapangan')]
  const findHolders = (): Promise<boolean[]> =>
    Promise.all(phones.map(async (one) => (await one.download()).urutan.includes(keluarga_id)))
  const later = { ...DAYS, mulai: '2026-11-11', petugas_id: petugas.asep, penerus_id: petugas.dewi }
  await send('hendra', 'petugas/recordAbsence', later)
  await send('budi', 'kunjungan/assignFamilies', given)
  assert.deepEqual(await findHolders(), [false, false])
  await testDb.setJam('2026-11-11T00:30:00+07:00')
  assert.deepEqual(await findHolders(), [true, false])
  assert.match(await read('/petugas', 'dewi'), new RegExp(say('tugas.dibagikan')))
  assert.equal(await tell('budi', 'kunjungan/assignFamilies', given), 'petugas.sedang_cuti')
  assert.doesNotMatch(await read('/petugas/kunjungan/assignVisits'), new RegExp(petugas.asep))
  await send('hendra', 'petugas/recordAbsence', { ...DAYS, petugas_id: petugas.dewi })
  assert.deepEqual(await findHolders(), [true, true], 'the stand-in is away too')
  await testDb.setJam('2026-11-14T00:30:00+07:00')
  assert.deepEqual(await findHolders(), [false, false])
  await send('agus', 'petugas/handOverWork', { petugas_id: petugas.asep, penerus_id: petugas.budi })
  assert.deepEqual(await findHolders(), [false, true])
})

test('an administrator lends the head’s role for an absence, and the stand-in is not both of two officers', async () => {
  const away = {
    petugas_id: petugas.hendra,
    penerus_id: petugas.sri,
    mulai: '2026-11-14',
    hari_terakhir: '2026-11-16',
  }
  const lent = { ...away, dasar_pengganti: 'SP 7/2026', peristiwa_id: randomUUID() }
  const asHead = () => findActor(testDb.db, petugas.sri, 'kepala_opd')
  assert.equal(await tell('agus', 'petugas/recordAbsence', away), 'petugas.pengganti_tanpa_peran')
  assert.equal(await tell('hendra', 'petugas/recordAbsence', lent), 'petugas.pengganti_tanpa_peran')
  assert.equal(
    await tell('agus', 'petugas/recordAbsence', { ...away, mulai: '2026-11-17' }),
    'masukan.tidak_sah',
  )
  await send('agus', 'petugas/recordAbsence', lent)
  await send('agus', 'petugas/recordAbsence', { ...away, hari_terakhir: '2026-11-18' })
  await send('agus', 'petugas/recordAbsence', lent)
  await testDb.setJam('2026-11-18T09:00:00+07:00')
  const page = await read('/petugas/petugas', 'hendra')
  assert.match(page, /Sedang atau akan cuti[^]*hendra[^]*sri[^]*Akhiri cuti/)
  assert.doesNotMatch(page, /endPenugasan|renewUndangan/)
  const [hers, his] = [await caseOf('Bu Ditukar'), await caseOf('Juragan')]
  await verify(regency, hers.perkara_id, 'usul_tidak_layak', 'sri')
  await assert.rejects(verify(regency, hers.perkara_id, 'tidak_layak', await asHead()), { code: SAME })
  await verify(regency, his.perkara_id, 'usul_tidak_layak')
  await verify(regency, his.perkara_id, 'tidak_layak', await asHead())
  await send('hendra', 'petugas/endAbsence', { petugas_id: petugas.hendra })
  await assert.rejects(asHead(), { code: 'sesi.peran_salah' })
})
