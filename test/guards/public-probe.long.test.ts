import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { changeIndividu } from '../../src/core/penduduk/change-individu.ts'
import { type FormAnswers, fillQuestions, Reader, receiptOf } from '../support/browser.ts'
import { createKeystoreForTest } from '../support/keystore.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../support/citizen/pendamping.ts'
import { act, DESA, DESA_LAIN } from '../support/regency.ts'
import { enterFamily, seal, type Sought, woman } from '../support/twin/people.ts'
import { openRegister } from '../support/twin/registers.ts'

// A village operator can fill in a public form himself and then look for its case. She can forget to ask for secrecy.
const register = await openRegister(createKeystoreForTest())
after(() => register.close())
const { owner } = register.testDb

const OLD = { telepon: '081200000001', nama_pilihan: 'Bu Tini' }
const NEW = { telepon: '081200000002', nama_pilihan: 'Kak Melur', alamat: 'Jalan Sunyi 1, RT 03' }

let ticks = 0
function tick(): Promise<unknown> {
  ticks += 1
  return register.testDb.setJam(
    new Date(Date.parse('2026-11-10T10:00:00+07:00') + ticks * 1000).toISOString(),
  )
}

/** The village knew her with OLD. Since she is sealed, her team has stored NEW. */
async function hide(her: Sought): Promise<Sought> {
  const store = async (fakta: object) => {
    await tick()
    const change = { individu_id: her.individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10', fakta }
    await act(register, 'sistem', (a) => changeIndividu(a, change))
    await tick()
  }
  await enterFamily(register, [her])
  await store(OLD)
  await seal(register, her)
  await store(NEW)
  return her
}

const at = (alamat: string, kode_desa = DESA) => ({ tempat: { kode_desa, alamat_jenis: 'tetap', alamat } })
const byPhone = (telepon: string) => ({ kabar: { telepon } })
const SECRET = { cara: { tersegel: 'ya' } }

/** Sends the form, runs its jobs, and returns its case. */
async function send(her: Sought, more: FormAnswers = {}) {
  await tick()
  const { body } = await fillQuestions(new Reader(register.app, `10.0.${ticks}.1`), '/usul', {
    untuk: { untuk: 'diri' },
    minta: { minta: 'masuk_dtks' },
    ...at('RT 02 RW 05'),
    nama: { nama_lengkap: her.nama_lengkap },
    lahir: { hari: '12', bulan: '6', tahun: '1990', umur: '' },
    kelamin: { kelamin: 'P' },
    punya_nik: { punya_nik: 'ada' },
    nik: { nik: her.nik },
    ibu: {},
    kk: { no_kk: her.no_kk },
    keadaan: {},
    kesulitan: {},
    cara: {},
    kabar: {},
    ...more,
  })
  await register.work()
  const { rows } = await owner.query<{ perkara_id: string; individu_id: string }>(
    'select perkara_id, individu_id from tiket join perkara using (perkara_id) where tiket = $1',
    [receiptOf(body).tiket],
  )
  return rows[0] ?? assert.fail('the form gave no case')
}

/** What the village can read of a case and its person; nothing when it is hidden. */
function readAsVillage(perkara_id: string): Promise<unknown[]> {
  return act(register, 'rina', async ({ tx }) => {
    const { rows } =
      await sql`select p.jalur, p.status, i.nik_bi is not null as nik, k.no_kk_bi is not null as card,
        array(select kode from anomali a where a.perkara_id = p.perkara_id and a.kode_kabkota = p.kode_kabkota) as marks,
        (select count(*) from perkara q where q.individu_id = p.individu_id and q.kode_kabkota = p.kode_kabkota) as cases
      from perkara p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
      left join keluarga k on k.keluarga_id = p.keluarga_id and k.kode_kabkota = p.kode_kabkota
      where p.perkara_id = ${perkara_id} and p.kode_kabkota = '3201'`.execute(tx)
    return rows
  })
}

const CORRECTION = {
  minta: { minta: 'perubahan' },
  keliru: { keliru: 'pekerjaan' },
  benar: { benar: 'petani' },
  tunjuk: {},
}
const HIS = byPhone('081200000003')
const PROBES: Readonly<Record<string, readonly FormAnswers[]>> = {
  'her old telephone and name, then another name, then a correction': [
    { ...byPhone(OLD.telepon), cara: { nama_pilihan: OLD.nama_pilihan } },
    { nama: { nama_lengkap: 'Nama Lain' } },
    CORRECTION,
  ],
  'a wrong birth date': [{ lahir: { hari: '1', bulan: '1', tahun: '1971', umur: '' } }],
  'a request for insurance': [{ minta: { minta: 'jaminan' }, jaminan: { jaminan: 'kronis' } }],
  'a secret of his own': [{ ...SECRET, ...HIS, ...at('Gang 9') }, HIS, {}, HIS],
  'a secret of his own after an open form': [{}, { ...SECRET, ...HIS }, HIS],
}

for (const [n, [title, forms]] of Object.entries(PROBES).entries())
  test(`the village reads the same of her as of a stranger: ${title}`, async () => {
    const letter = 'ABCDE'[n]
    const her = await hide(woman(`Wartini ${letter}`, 20 + n))
    const stranger = woman(`Sukesih ${letter}`, 40 + n)
    const seen = []
    for (const form of forms) {
      const [hers, other] = [await send(her, form), await send(stranger, form)]
      const read = await readAsVillage(hers.perkara_id)
      assert.deepEqual(read, await readAsVillage(other.perkara_id))
      seen.push(...read)
    }
    assert.ok(seen.length > 0)
    const { rows } = await owner.query('select from pasangan where $1 in (individu_id, individu_id_lain)', [
      her.individu_id,
    ])
    assert.ok(rows.length > 0, 'her team gets the pair')
  })

test('a form that shows one of her secrets joins her record and is hidden, also after a stranger’s form', async () => {
  const her = await hide(woman('Lestari Lupa', 60))
  const elsewhere = await send(her, at(NEW.alamat, DESA_LAIN))
  assert.notEqual(elsewhere.individu_id, her.individu_id, 'an address counts only with its village')
  const shown = [
    { ...byPhone('+62 812-0000-0002'), ...at('Tempat baru') },
    at('jalan sunyi 1 rt.3'),
    { cara: { nama_pilihan: 'kak melur' } },
  ]
  for (const form of shown) {
    const { perkara_id, individu_id } = await send(her, form)
    assert.deepEqual([individu_id, await readAsVillage(perkara_id)], [her.individu_id, []])
  }
})

test('a correction reaches her case team without a secret, and the village sees none', async () => {
  const her = await hide(woman('Kusuma Keliru', 61))
  const { perkara_id, individu_id } = await send(her, CORRECTION)
  assert.deepEqual([individu_id, await readAsVillage(perkara_id)], [her.individu_id, []])
})

test('a companion’s client who gives her secret telephone gets a sealed record', async () => {
  const { nama_lengkap, nik, tanggal_lahir } = await hide(woman('Puspita Dampingan', 62))
  const pendamping = await createPendampingForTest(register, 'Bu Ningsih')
  const said = dampinganOf(nama_lengkap, { jalur: 'langsung' })
  const accompany = async (id: string, telepon: string) => {
    const klien = { ...said.klien, nik, tanggal_lahir, telepon, kode_desa: DESA }
    const { perkara_id } = await dampingi(register, register.setara.berkas, pendamping, {
      ...said,
      id,
      klien,
    })
    return (await readAsVillage(perkara_id)).length
  }
  assert.deepEqual([await accompany('baru', NEW.telepon), await accompany('lama', OLD.telepon)], [0, 1])
})
