import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sendOffice, verify, visit } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFamilies } from '../../../test/support/records/families.ts'
import { flatten } from '../../../test/support/acts/forms.ts'
import { createFive, payFive } from '../../../test/support/records/family-of-five.ts'
import { sealMember } from '../../../test/support/field/visited-family.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import {
  act,
  createCitizen,
  createRegency,
  DESA,
  DESA_LAIN,
  listCitizen,
  type OfficerName,
} from '../../../test/support/regency.ts'
import { readRequests } from '../../benefits/penyerahan/read-findings.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { readUsulan } from '../../intake/usulan/details.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { FamilyTickets } from '../../records/individu/keluarga/family-usulan.ts'
import { sealIndividu } from '../../records/individu/protection/seal-individu.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const { familyOf } = createFamilies(regency)

async function send(
  who: OfficerName,
  tindakan: string,
  sent: object,
): Promise<{ hasil: FamilyTickets; code?: string }> {
  return (
    await ask(who, 'POST', `/api/v1/individu/${tindakan}`, { peristiwa_id: randomUUID(), ...sent })
  ).json()
}
const askedIn = ({ hasil }: { hasil: FamilyTickets }) =>
  hasil.map(({ nama_lengkap, program }) => `${nama_lengkap} ${program}`)
const count = async (table: string) => (await testDb.owner.query(`select from ${table}`)).rowCount

function walkIn(nama: string, n: number) {
  return {
    peristiwa_id: randomUUID(),
    kode_desa: DESA,
    alamat: 'RT 1 RW 2',
    anggota_keluarga: [
      { nama_lengkap: `Bayi ${nama}`, tanggal_lahir: '2026-08-01', hubungan: 'anak' },
      { nama_lengkap: `Pak ${nama}`, tanggal_lahir: '1985-01-01', hubungan: 'kepala_keluarga' },
      {
        nama_lengkap: `Bu ${nama}`,
        tanggal_lahir: '1988-01-01',
        hubungan: 'istri',
        nik: `320101410188000${n}`,
      },
    ],
    program_keluarga: ['PKH', 'BPNT'],
  }
}

test('a walk-in family is one family, and each programme is asked once, for an adult with a NIK', async () => {
  const form = walkIn('Harja', 1)
  const [first, second] = await Promise.all([
    send('budi', 'startKeluarga', form),
    send('budi', 'startKeluarga', form),
  ])
  assert.deepEqual(askedIn(first), [
    'Bayi Harja DTKS',
    'Pak Harja DTKS',
    'Bu Harja DTKS',
    'Bu Harja PKH',
    'Bu Harja BPNT',
  ])
  assert.deepEqual(second, first, 'a double click')
  assert.deepEqual([await count('individu'), await count('keluarga'), await count('usulan')], [3, 1, 5])
  assert.equal(await familyOf(first.hasil[0]?.individu_id ?? ''), 'Pak Harja 1, Bu Harja 3, Bayi Harja 4')
  const programs = form.program_keluarga.map((program) => uuidFrom(form.peristiwa_id, program))
  const details = await act(regency, 'sri', (a) => readUsulan(a, programs))
  assert.deepEqual(
    [...details.values()].map(({ kembaran }) => kembaran),
    [null, null],
    'neither is a duplicate of the other',
  )
  const [pkh = ''] = programs
  await visit(regency, pkh, 'asep')
  // he only typed the form
  await verify(regency, pkh, 'layak', 'budi')
})

test('a family known by names alone is made once when its form is sent again', async () => {
  const form = { ...walkIn('Nama', 0), anggota_keluarga: [{ nama_lengkap: 'Mbah Nama' }] }
  const first = await send('budi', 'startKeluarga', form)
  assert.equal(first.hasil.length, 3)
  assert.deepEqual(await send('budi', 'startKeluarga', form), first)
})

test('two officers who type the same family make it once', async () => {
  const answers = await Promise.all([
    send('budi', 'startKeluarga', walkIn('Iman', 2)),
    send('sri', 'startKeluarga', walkIn('Iman', 2)),
  ])
  assert.deepEqual(new Set(answers.map(({ code }) => code)), new Set([undefined, 'keluarga.sudah_diusulkan']))
})

test('a wrong form names each fault, keeps what was typed, and stores nothing', async () => {
  const before = await count('individu')
  const form = walkIn('Jaya', 3)
  const again = {
    nama_lengkap: 'Adik Jaya',
    nik: '3201014101880003',
    tanggal_lahir: '2027-01-01',
    hubungan: 'kepala_keluarga',
  }
  const typed = new FormData()
  for (const [name, value] of flatten({ ...form, anggota_keluarga: [...form.anggota_keluarga, again] }))
    typed.append(name, value)
  const { statusCode, body } = await ask('budi', 'POST', '/petugas/individu/startKeluarga', typed)
  assert.equal(statusCode, 422)
  for (const text of [
    /ditulis di baris lain/,
    /Kepala keluarga hanya satu/,
    /value="Adik Jaya"/,
    /value="BPNT" checked/,
  ])
    assert.match(body, text)
  const infant = { ...form, anggota_keluarga: form.anggota_keluarga.slice(0, 1) }
  assert.equal((await send('budi', 'startKeluarga', infant)).code, 'keluarga.tanpa_dewasa')
  assert.ok((await send('rina', 'startKeluarga', { ...form, kode_desa: DESA_LAIN })).code)
  assert.equal(await count('individu'), before)
})

test('a form takes nobody out of another family; with all its members it adds a newcomer to a known one', async () => {
  const form = walkIn('Karya', 4)
  const [baby, father, mother] = form.anggota_keluarga
  await send('budi', 'startKeluarga', { ...form, anggota_keluarga: [father, mother] })
  const next = (anggota_keluarga: unknown[]) =>
    send('budi', 'startKeluarga', { ...walkIn('Karya', 4), anggota_keluarga })
  assert.equal((await next([mother, baby])).code, 'keluarga.sudah_tercatat')
  const added = await next([father, mother, baby])
  assert.deepEqual(askedIn(added), ['Bayi Karya DTKS'])
  assert.equal(await familyOf(added.hasil[0]?.individu_id ?? ''), 'Pak Karya 1, Bu Karya 3, Bayi Karya 4')
})

test('a verifier’s form with a sealed woman’s NIK and birthday is answered as for a stranger', async () => {
  const formOf = (nama: string, n: number): object => {
    const form = walkIn(nama, n)
    return { ...form, anggota_keluarga: form.anggota_keluarga.slice(2) }
  }
  const individu_id = (await send('budi', 'startKeluarga', formOf('Lindung', 5))).hasil[0]?.individu_id ?? ''
  await sealMember(regency, { individu_id, perkara_id: '' })
  for (const [nama, n] of [
    ['Lindung', 5],
    ['Asing', 6],
  ] as const) {
    const made = await send('sri', 'startKeluarga', formOf(nama, n))
    assert.equal(made.code, undefined, nama)
    assert.deepEqual(askedIn(made), [`Bu ${nama} DTKS`, `Bu ${nama} PKH`, `Bu ${nama} BPNT`])
    assert.notEqual(made.hasil[0]?.individu_id, individu_id)
  }
})

test('a known family is proposed in one go, without its sealed member and without what it has', async () => {
  const family = await createFive(regency, 'Lestari')
  await payFive(regency, family, 'BPNT', [])
  await sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: randomUUID(),
    individu_id: family.of('Bapak'),
    diminta_oleh: 'diri',
    anak_tidak_ikut: [family.of('Tengah'), family.of('Bayi')],
  })
  const individu_id = family.of('Bayi')
  const { body } = await ask('budi', 'GET', `/petugas/individu/proposeKeluarga?individu_id=${individu_id}`)
  assert.match(body, /Ibu Lestari.*value="PKH"/)
  assert.doesNotMatch(body, /Bapak Lestari|value="BPNT"/)
  const form = {
    peristiwa_id: randomUUID(),
    individu_id,
    anggota_usul: [family.of('Ibu'), individu_id],
    program_keluarga: ['PKH'],
  }
  for (const wrong of [{ anggota_usul: [individu_id, family.of('Bapak')] }, { program_keluarga: ['BPNT'] }])
    assert.equal((await send('budi', 'proposeKeluarga', { ...form, ...wrong })).code, 'keluarga.berubah')
  const made = await send('budi', 'proposeKeluarga', form)
  assert.deepEqual(askedIn(made), ['Ibu Lestari DTKS', 'Bayi Lestari DTKS', 'Ibu Lestari PKH'])
  assert.deepEqual(await send('budi', 'proposeKeluarga', form), made)
  assert.equal(
    (await send('sri', 'proposeKeluarga', { ...form, peristiwa_id: randomUUID() })).code,
    'keluarga.berubah',
  )
})

test('“poor and listed” insures several members at once, and only where it is true', async () => {
  const family = await createFive(regency, 'Mulia', { desil: 5 })
  const [individu_id, child] = [family.of('Ibu'), family.of('Tengah')]
  const form = {
    peristiwa_id: randomUUID(),
    individu_id,
    anggota_pbi: [individu_id, child],
    sumber_pbi: 'miskin_terdaftar',
  }
  await listCitizen(regency, child, null)
  assert.equal((await send('rina', 'proposePbi', form)).code, 'pbi.belum_terdaftar')
  assert.equal(await count('pbi'), 0)
  await listCitizen(regency, child, '2026-05')
  const made = await send('rina', 'proposePbi', form)
  assert.deepEqual(askedIn(made), ['Ibu Mulia PBI', 'Tengah Mulia PBI'])
  assert.deepEqual(await send('rina', 'proposePbi', form), made)
  const perkara_id = uuidFrom(form.peristiwa_id, child)
  assert.match(
    (await ask('sri', 'GET', `/petugas/kasus/${perkara_id}`)).body,
    /Miskin dan terdaftar.*Mei 2026.*Desil/,
  )
  const item = { perkara_id, individu_id: child, jenis: 'pbi', hasPlace: false }
  const cells = await act(regency, 'hendra', (a) => readRequests(a, '3201', [item]))
  assert.equal(cells.get(perkara_id)?.alasan, 'Miskin dan terdaftar', 'in the file for the ministry')
  await listCitizen(regency, child, null)
  const verified = await ask('sri', 'POST', `/api/v1/perkara/${perkara_id}/verifyPbi`, {
    peristiwa_id: randomUUID(),
    ke: 'diusulkan',
  })
  assert.equal(verified.json().code, 'pbi.belum_terdaftar')
  const rich = (await createFive(regency, 'Niaga', { desil: 6 })).of('Ibu')
  const other = { individu_id: rich, anggota_pbi: [rich], sumber_pbi: 'miskin_terdaftar' }
  assert.equal((await send('budi', 'proposePbi', other)).code, 'pbi.bukan_sasaran')
  const unranked = (await createFive(regency, 'Obor')).of('Ibu')
  await listCitizen(regency, unranked, '2026-05')
  const waiting = await send('budi', 'proposePbi', {
    ...other,
    individu_id: unranked,
    anggota_pbi: [unranked],
  })
  assert.deepEqual(askedIn(waiting), ['Ibu Obor PBI'], 'a missing decile refuses nobody')
})

test('the village learns nothing by that reason of whether a sealed person is listed', async () => {
  const { individu_id } = await createCitizen(regency, 'Wulan Tersembunyi')
  const nik = '3201016001020013'
  const source = { sumber: 'petugas', tanggal_sumber: '2026-11-10' } as const
  await act(regency, 'budi', (a) => changeIndividu(a, { individu_id, fakta: { nik }, ...source }))
  await sealMember(regency, { individu_id, perkara_id: '' })
  const url = `/api/v1/perkara/${randomUUID()}/startPbi`
  const answer = await ask('rina', 'POST', url, {
    peristiwa_id: randomUUID(),
    nik,
    sumber_pbi: 'miskin_terdaftar',
  })
  assert.equal(answer.json().code, 'pbi.belum_tercatat', 'as for a NIK that nobody has')
})
