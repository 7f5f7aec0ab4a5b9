import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { actOn, readCase, type Who } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import {
  act,
  actor,
  WINDOW_OPEN,
  createRegency,
  createCitizen,
  DESA,
  WINDOW_CLOSED,
} from '../../../test/support/regency.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { NOT_ASKED } from '../../core/penduduk/individu.ts'
import { tickedKriteria } from '../../core/penduduk/keluarga/keluarga.ts'
import { proposeIndividu, type UsulIndividu } from './propose-individu.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

function usul(
  nama_lengkap: string,
  change: Partial<UsulIndividu> = {},
  nik: string | null = null,
): UsulIndividu {
  return {
    ...{
      perkara_id: uuidFrom('usul', nama_lengkap),
      kanal: 'web',
      jalur: 'langsung',
      jenis_usulan: 'masuk_dtks',
    },
    ...{ sumber_usulan: 'warga', no_kk: null, kriteria: tickedKriteria(['lantai_tanah']), tersegel: false },
    ...{ bukti: ['surat_lain'], kenal: 'semua', pernyataan: '{"formulir":"usul"}' },
    fakta: {
      ...{ ...NOT_ASKED, nama_lengkap, nik, nama_ibu_kandung: null, tanggal_lahir: '1961-08-17' },
      ...{ presisi_tanggal: 'hari', jenis_kelamin: 'P', telepon: null, alamat: null, kode_desa: DESA },
    },
    ...change,
  }
}
const propose = async (who: Who, ...list: UsulIndividu[]) => {
  const names = { ...actor('warga'), perkara: list.map(({ perkara_id }) => perkara_id) }
  return act(regency, who === 'warga' ? names : who, (a) => proposeIndividu(a, list))
}
const count = async (table: string) => (await testDb.owner.query(`select from ${table}`)).rowCount ?? 0
const personOf = async ({ perkara_id }: UsulIndividu) => {
  const { rows } = await testDb.owner.query<{ individu_id: string }>(
    'select individu_id from perkara where perkara_id = $1',
    [perkara_id],
  )
  return rows[0]?.individu_id
}

test('a new person is stored with the case, the statement, and a referral if there is no NIK', async () => {
  const siti = usul('Siti Aminah')
  const [receipt] = await propose('warga', siti)
  assert.match(receipt?.tiket ?? '', /^3201/)
  assert.match(receipt?.pin ?? '', /^\d{6}$/)
  assert.equal((await readCase(regency, siti.perkara_id)).status, 'diajukan')
  const { rows } = await testDb.owner.query('select tingkat_bukti from rujukan where akar_id = $1', [
    siti.perkara_id,
  ])
  assert.deepEqual(rows, [{ tingkat_bukti: 'L2' }])
  const notes = await testDb.owner.query(
    "select from catatan where jenis = 'pernyataan' and perkara_id = $1",
    [siti.perkara_id],
  )
  assert.equal(notes.rowCount, 1)
})

test('sent again it is the same case with the same receipt, and nothing else is written', async () => {
  const joko = usul('Joko Susilo')
  const first = await propose('warga', joko)
  const before = [await count('individu'), await count('peristiwa'), await count('audit')]
  assert.deepEqual(await propose('warga', joko), first)
  assert.deepEqual([await count('individu'), await count('peristiwa'), await count('audit')], before)
})

test('a retry also works when the village office typed a case that it may not see afterwards', async () => {
  const lina = usul('Lina Marlina', { jalur: 'khusus', kanal: 'kertas' })
  const first = await propose('rina', lina)
  assert.deepEqual(await propose('rina', lina), first)
  await assert.rejects(propose('mimin', lina), 'nobody else is handed the ticket')
})

test('a proposal after the close belongs to the next month, whatever the channel', async () => {
  await testDb.setJam(WINDOW_CLOSED)
  const channels = ['web', 'kertas', 'sms', 'loket', 'suara', 'pendamping'] as const
  for (const kanal of channels) {
    const one = usul(`Lewat ${kanal}`, { kanal })
    await propose(kanal === 'kertas' ? 'rina' : 'warga', one)
    assert.equal((await readCase(regency, one.perkara_id)).periode, '2026-12', kanal)
  }
  await testDb.setJam(WINDOW_OPEN)
})

test('a known person is found without telling the proposer; two proposals in one call can be about one new person', async () => {
  const { individu_id } = await createCitizen(regency, 'Ani Rahayu')
  const known = usul('Ani Rahayu')
  const [one, two] = [usul('Dua Kali'), usul('Dua Kali', { perkara_id: uuidFrom('lagi') })]
  const receipts = await propose('warga', one, known, two)
  assert.deepEqual(
    receipts.map(({ perkara_id }) => perkara_id),
    [one.perkara_id, known.perkara_id, two.perkara_id],
  )
  assert.equal(await personOf(known), individu_id)
  assert.equal(await personOf(one), await personOf(two))
})

test('a proposal by SMS never matches a person in the register: knowing a name must not give access to their case', async () => {
  const { individu_id } = await createCitizen(regency, 'Maria Goreti')
  const bySms = usul('Maria Goreti', { kanal: 'sms', kenal: 'tidak' })
  await propose('warga', bySms)
  assert.notEqual(await personOf(bySms), individu_id)
})

test('a NIK that belongs to somebody else marks the case for an officer to check', async () => {
  const nik = '3201015708610001'
  await propose('warga', usul('Pemilik NIK', {}, nik))
  const other = usul('Peminjam NIK', {}, nik)
  other.fakta.tanggal_lahir = '1999-01-01'
  await actOn(regency, other.perkara_id, 'warga', (a) => proposeIndividu(a, [other]))
  const { rows } = await testDb.owner.query('select kode, keras from anomali where perkara_id = $1', [
    other.perkara_id,
  ])
  assert.deepEqual(rows, [{ kode: 'NIK_DI_TEMPAT_LAIN', keras: false }])
})

const levelsOf = async ({ perkara_id }: UsulIndividu) => {
  const { rows } = await testDb.owner.query<{ level: string }>(
    `select i.protection_level as level from perkara p join anggota_keluarga a using (keluarga_id)
     join individu i on i.individu_id = a.individu_id where p.perkara_id = $1 order by i.tanggal_lahir`,
    [perkara_id],
  )
  return rows.map(({ level }) => level)
}

test('somebody new on the special path is sealed with the members named, unless she says otherwise', async () => {
  const anggota = [
    { nama_lengkap: 'Dewi', tanggal_lahir: '2019-01-01', presisi_tanggal: 'tahun', hubungan_keluarga: 4 },
  ] as const
  const doors = [
    ['warga', 'web', 'semua'],
    ['warga', 'sms', 'tidak'],
    ['rina', 'kertas', 'nik_nama'],
  ] as const
  for (const [who, kanal, kenal] of doors) {
    const sent = usul(`Wulan ${kanal}`, { jalur: 'khusus', kanal, kenal, anggota })
    await propose(who, sent)
    assert.deepEqual(await levelsOf(sent), ['tersegel', 'tersegel'], kanal)
  }
  const alone = usul('Wulan Sendiri', { jalur: 'khusus', tersegel: true, isAlone: true, anggota })
  await propose('warga', alone)
  assert.deepEqual(await levelsOf(alone), ['tersegel', 'biasa'])
})

test('a man who lists his wife heads the family, unless the form names another head', async () => {
  const forms = [
    ['Parman', 'L', [3, 4], 1],
    ['Parjo', 'L', [1, 3], null],
    ['Parmi', 'P', [2, 4], null],
  ] as const
  for (const [nama, jenis_kelamin, relations, expected] of forms) {
    const anggota = relations.map((hubungan_keluarga) => ({
      nama_lengkap: `Kerabat ${nama}`,
      tanggal_lahir: null,
      presisi_tanggal: 'hari' as const,
      hubungan_keluarga,
    }))
    const sent = usul(nama, { anggota })
    await propose('warga', { ...sent, fakta: { ...sent.fakta, jenis_kelamin } })
    const { rows } = await testDb.owner.query(
      'select hubungan_keluarga from anggota_keluarga join perkara using (individu_id) where perkara_id = $1',
      [sent.perkara_id],
    )
    assert.deepEqual(rows, [{ hubungan_keluarga: expected }], nama)
  }
})

test('a stranger who types a known person onto the special path does not hide her from her village', async () => {
  const known = usul('Tuminah', {}, '3201015708610077')
  await propose('warga', known)
  for (const tersegel of [false, true]) {
    const perkara_id = uuidFrom('asing', String(tersegel))
    await propose('warga', { ...known, perkara_id, jalur: 'khusus', tersegel })
    assert.deepEqual(await levelsOf(known), ['biasa'])
  }
})

test('an ordinary proposal, of somebody new or known, does not ask whose rows are to be hidden', async (t) => {
  const call = 'execute on function ikuti_segel(text, uuid[], uuid[], uuid[], uuid[])'
  await testDb.owner.query(`revoke ${call} from setara_petugas`)
  t.after(() => testDb.owner.query(`grant ${call} to setara_petugas`))
  const anggota = [
    { nama_lengkap: 'Anak Biasa', tanggal_lahir: null, presisi_tanggal: 'hari', hubungan_keluarga: 4 },
  ] as const
  await propose('warga', usul('Bu Biasa', { anggota, nomor: '6281200000009' }))
  await propose('warga', usul('Bu Biasa', { perkara_id: uuidFrom('sekali lagi') }))
  await propose('warga', usul('Pak Biasa', {}, '3201011708610077'))
  await assert.rejects(propose('warga', usul('Bu Rahasia', { jalur: 'khusus' })), { code: '42501' })
})
