import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { runIndikator } from '../../src/measures/indikator/indikator-jobs.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { actor } from '../support/regency.ts'
import { createScene, type Fate, type Scene } from '../support/twin/payee.ts'
import { HUSBAND, MOTHER, NEIGHBOUR } from '../support/twin/people.ts'
import { askBySms } from '../support/twin/posts.ts'
import { Twins } from '../support/twin/twins.ts'

// The mother collects her family's food aid. In one register she is sealed, in the other she moves to another regency or village.
// Her husband and the village can't tell which, and nothing sends him for money that is hers.
const WAITS = /belum ada bantuan yang bisa Anda ambil/
const PROMISES =
  /Ambil uangnya|Rp200\.000|Kantor Pos|(\(BPNT\):?|Sembako) Menerima|sudah dibayar|dibayar sebagian|Ada pembayaran/
const VILLAGE = [
  `/petugas/keluarga/${HUSBAND.individu_id}?keperluan=dilayani`,
  `/petugas/individu/${HUSBAND.individu_id}?keperluan=dilayani`,
  '/petugas/program/BPNT',
  '/petugas',
]

async function openTwins(t: TestContext, isAlone: boolean, innocent: Fate) {
  const homes: Scene[] = []
  const twins = await Twins.open({
    haveMoved: true,
    async live(register, hides) {
      t.after(() => register.close())
      homes[hides ? 0 : 1] = await createScene(register, { isAlone, fate: hides ? 'sealed' : innocent })
      return [MOTHER]
    },
  })
  const both = <T>(fn: (home: Scene) => Promise<T>): Promise<T[]> => Promise.all(homes.map(fn))
  /** Returns all that he is told. */
  const compare = async (): Promise<string> => {
    const [real = [], twin = []] = await both((home) => home.readHis())
    for (const [at, text] of real.entries()) twins.compare('he', text, twin[at] ?? '')
    for (const url of VILLAGE) assert.equal((await twins.ask('operator_desa', { url })).statusCode, 200)
    await askBySms(twins, [HUSBAND])
    assert.equal(twins.takeDifferences().join('\n'), '')
    return real.join('\n')
  }
  return { twins, both, compare }
}

for (const isAlone of IS_FULL ? [false, true] : [false])
  test(`a sealed payee and one who has moved, ${isAlone ? 'without' : 'with'} the ministry`, async (t) => {
    const { twins, both, compare } = await openTwins(t, isAlone, 'otherRegency')

    await t.test(
      'he is not sent to collect her order, and hears neither its day nor its report',
      async () => {
        for (const payees of await both((home) => home.findOrdered()))
          assert.deepEqual(payees, [NEIGHBOUR.nama_lengkap, MOTHER.nama_lengkap])
        await both(async (home) => {
          await home.vanish()
          await home.announce('2026-11')
          await home.report()
        })
        const told = await compare()
        for (const text of [
          /Belum menerima [^.]*belum ada bantuan yang/,
          /^Terdaftar.* belum bisa Anda ambil/m,
          /Alasannya: Di daftar ini/,
        ])
          assert.match(told, text)
        assert.doesNotMatch(told, PROMISES)
      },
    )

    await t.test(
      'his complaint gets the same answer, and no day is promised before a list names him',
      async () => {
        await both(async (home) => {
          await home.complain()
          await home.announce('2026-12')
        })
        assert.doesNotMatch(await compare(), PROMISES)
      },
    )

    await t.test('once the family is parted, the next list pays him in both', async () => {
      await both(async (home) => {
        await home.goTo('04')
        await home.part()
        await home.list('2026-12')
      })
      for (const payees of await both((home) => home.findOrdered('2026-12')))
        assert.deepEqual(payees, [HUSBAND.nama_lengkap, NEIGHBOUR.nama_lengkap])
      const told = await compare()
      assert.doesNotMatch(told, WAITS)
      assert.match(told, /Rp200\.000 .*Desember 2026.*Kantor Pos.*Bantuan dibagikan 30 Desember/s)
    })

    if (isAlone) return
    await t.test('the kept lists behind the figures have her, and tell nobody', async () => {
      await twins.both(async ({ testDb, setara }) => {
        await testDb.setJam('2027-01-01T09:00:00+07:00')
        await runIndikator(setara, actor('sistem'))
      })
      const { rows } = await twins.real.testDb.owner.query(
        'select kode, periode, bagian from indikator_daftar where $1 = any (individu_ids)',
        [MOTHER.individu_id],
      )
      let shown = ''
      for (const { kode, periode, bagian } of rows) {
        const url = `/petugas/indikator/${kode}?periode=${periode}&wilayah=3201&sisi=${bagian ? 'bagian' : 'sisa'}`
        assert.equal((await twins.ask('provinsi', { url })).statusCode, 200)
        assert.equal((await twins.ask('operator_desa', { url })).statusCode, 403)
        const headers = { authorization: `Bearer ${twins.real.tokens.get('kepala_opd')}` }
        const { body } = await twins.real.app.inject({ url, headers })
        assert.match(body, /Daftar ini disimpan/)
        shown += body
      }
      assert.match(shown, new RegExp(NEIGHBOUR.nama_lengkap))
      assert.doesNotMatch(shown, new RegExp(MOTHER.nama_lengkap))
      assert.equal(twins.takeDifferences().join('\n'), '')
    })
  })

for (const isAlone of IS_FULL ? [false, true] : [true])
  test(`a list before the parting is like one before the head confirms a move, ${isAlone ? 'without' : 'with'} the ministry`, async (t) => {
    const { both, compare } = await openTwins(t, isAlone, 'otherVillage')
    const hers = (periode: string): string => `${MOTHER.nama_lengkap} ${periode} 200000`
    const his = (periode: string): string => `${HUSBAND.nama_lengkap} ${periode} 200000`

    await t.test('her last order is reported, and he complains', async () => {
      await both(async (home) => {
        await home.vanish()
        await home.report()
        await home.complain()
        await home.announce('2026-12')
      })
      assert.doesNotMatch(await compare(), PROMISES)
    })

    await t.test('December is hers, from the head or the bank, and he waits in both', async () => {
      const ended = `${MOTHER.nama_lengkap} 2026-12 `
      assert.deepEqual(await both((home) => home.list('2026-12')), [[ended], [hers('2026-12')]])
      assert.deepEqual(await both((home) => home.take('dilindungi', '2026-12')), [[hers('2026-12')], []])
      await both((home) => home.reportDecember(MOTHER, '2026-12-29'))
      const told = await compare()
      assert.match(told, WAITS)
      assert.doesNotMatch(told, PROMISES)
    })

    await t.test('the head confirms', async () => {
      await both(async (home) => {
        await home.goTo('31')
        await home.part()
      })
      await compare()
    })

    await t.test('he gets January, and the December that he waited', async () => {
      assert.deepEqual(await both((home) => home.list('2027-01')), [
        [his('2027-01')],
        [his('2027-01'), hers('2027-01')],
      ])
      for (const rows of await both((home) => home.take('susulan', '2027-01')))
        assert.deepEqual(rows, [his('2026-12')])
      assert.doesNotMatch(await compare(), WAITS)
      await both((home) => home.reportDecember(HUSBAND, '2027-01-29'))
      assert.match(await compare(), /Dibayar: Sembako Rp200\.000, 29 Januari 2027/)
    })
  })
