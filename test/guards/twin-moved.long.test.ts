import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { NEIGHBOURS } from '../../src/platform/db/protection.ts'
import { confirmChanges } from '../support/aid/catatan-bantuan.ts'
import { NOVEMBER } from '../support/aid/kelayakan.ts'
import { playMonth } from '../support/aid/ministry.ts'
import { createMitra, IZIN } from '../support/aid/mitra.ts'
import { appointElsewhere } from '../support/regency.ts'
import { rank } from '../support/twin/history.ts'
import { askAs } from '../support/twin/orders.ts'
import { DOORS, sendAll } from '../support/twin/acts.ts'
import { enterFamily, MOTHER, moveAway, NEIGHBOUR, seal } from '../support/twin/people.ts'
import { usePhone } from '../support/twin/phone.ts'
import { askBySms, fillForms, listPosts, pathsOf, postAll } from '../support/twin/posts.ts'
import {
  findIds,
  listRoutes,
  namesIn,
  type Params,
  readAgain,
  readAll,
  VALUES,
} from '../support/twin/reads.ts'
import { PUBLIC, Twins } from '../support/twin/twins.ts'

// The village knew a mother and her daughters. In one register they are sealed, in the other they have moved to another
// regency. Neither the village nor the public can tell which. twin.long.test.ts checks that every route can be filled.
const twins = await Twins.open({ haveMoved: true })
after(() => twins.both((register) => register.close()))
// The process counts its answers, also those to the officers who sealed or moved them.
twins.excepted = [{ label: /^publik GET \/metrics/, text: /^setara_.*\n?/gm }]

const [GETS, POSTS] = [listRoutes(twins.real, 'GET'), listPosts(twins)]

async function readParams(names: readonly string[]): Promise<Params> {
  return new Map([...(await findIds(twins, names)), ...VALUES])
}

function assertSame(): void {
  const differences = twins.takeDifferences()
  assert.ok(differences.length === 0, differences.join('\n'))
}

const params = await readParams([...new Set([...GETS, ...POSTS].flatMap(namesIn))])

test('she is sealed with her daughters in one register and has moved with them in the other, as her case team sees', async () => {
  const states = await twins.both(async ({ testDb }) => {
    const { rows } = await testDb.owner.query(
      'select distinct protection_level, status_hidup from individu where individu_id = any ($1)',
      [twins.hidden.map(({ individu_id }) => individu_id)],
    )
    return rows
  })
  assert.deepEqual(states, [
    [{ protection_level: 'tersegel', status_hidup: 'hidup' }],
    [{ protection_level: 'biasa', status_hidup: 'pindah' }],
  ])
  await twins.ask('verifikator', { url: `/petugas/individu/${MOTHER.individu_id}?keperluan=dilayani` })
  assert.equal(twins.takeDifferences().length, 1)
})

for (const role of [PUBLIC, ...NEIGHBOURS])
  test(`${role} reads the same in both registers`, async () => {
    // the database hides the same rows from the camat as from the village
    await readAll(twins, role, pathsOf(role, GETS), params, role === 'camat' ? 0 : undefined)
    assertSame()
  })

test('the public gets the same answers to what it sends about her, also by SMS', async () => {
  await askBySms(twins, [NEIGHBOUR, ...twins.hidden])
  await postAll(twins, PUBLIC, pathsOf(PUBLIC, POSTS), params)
  assertSame()
})

test('the village gets the same answers to what it sends about her, and reads the same after the jobs', async () => {
  const role = 'operator_desa'
  await usePhone(twins, role)
  await sendAll(twins, role, DOORS)
  await postAll(twins, role, pathsOf(role, POSTS), params)
  await twins.both((register) => register.work())
  await readAgain(twins, role, pathsOf(role, GETS), await readParams(['impor_id']))
  assertSame()
})

test('whoever fills in a form about her gets the same receipt, page of the case, and cases in the village', async () => {
  await fillForms(twins)
  assertSame()
})

test('the verifiers still hear that the NIK of somebody who has moved is used again; the village is not asked', async () => {
  const { rows } = await twins.twin.testDb.owner.query(`select from tugas_lintas where kode_kabkota = '3201'`)
  assert.ok(rows.length > 0)
  await twins.ask('operator_desa', { url: '/petugas/lintas' })
  assertSame()
})

test('a bank reads the same removal of a sealed payee as of a mover, and only if it had her', async (t) => {
  const listed = await Twins.open({
    async live(register) {
      await enterFamily(register, [NEIGHBOUR])
      await rank(register, [NEIGHBOUR])
      await appointElsewhere(register, 'tarno', '3301')
      await playMonth(register, NOVEMBER)
      return []
    },
  })
  t.after(() => listed.both((register) => register.close()))
  const [sealed, moved] = await listed.both(async (register) => {
    const kolom_mitra = [...IZIN.kolom_mitra, 'no_kk', 'alamat']
    for (const kode_mitra of ['bank', 'pos'])
      register.tokens.set(kode_mitra, await createMitra(register, { kode_mitra, kolom_mitra }))
    const read = async (who: string, periode: string, isi_daftar: string) => {
      const query = new URLSearchParams({ program: 'BPNT', periode, wilayah: '3201', isi_daftar })
      const file = await askAs(register, who, `/mitra/penerima/daftar.csv?${query}`)
      const rows = parse<Record<string, string>>(file, { bom: true, columns: true })
      return rows.filter((row) => row['nama_lengkap'] === NEIGHBOUR.nama_lengkap)
    }
    const [had] = await read('bank', '2026-11', 'semua')
    await register.testDb.setJam('2026-12-02T09:00:00+07:00')
    await (register === listed.real ? seal(register, NEIGHBOUR) : moveAway(register, NEIGHBOUR))
    await confirmChanges(register)
    await playMonth(register, { ...NOVEMBER, periode: '2026-12', benih: 'padi 2026-12' })
    const rows = [
      ...(await read('bank', '2026-12', 'perubahan')),
      ...(await read('bank', '2026-12', 'semua')),
    ]
    return {
      rows: rows.map((row): Record<string, unknown> => ({ ...row, acuan: row['acuan'] === had?.['acuan'] })),
      elsewhere: await read('pos', '2026-12', 'perubahan'),
    }
  })
  assert.deepEqual(sealed.rows, moved.rows)
  assert.deepEqual(
    sealed.rows.map((row) => `${row['acuan']} ${row['perubahan']} ${row['periode']}`),
    ['true berakhir 2026-12', 'true berakhir 2026-12'],
  )
  assert.deepEqual(sealed.elsewhere, [])
})
