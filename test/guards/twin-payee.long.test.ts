import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createScene, type Scene } from '../support/twin/payee.ts'
import { HUSBAND, MOTHER, NEIGHBOUR } from '../support/twin/people.ts'
import { askBySms } from '../support/twin/posts.ts'
import { Twins } from '../support/twin/twins.ts'

// The mother collects her family's food aid. In one register she is sealed, in the other she moves to another regency.
// Her husband and the village can't tell which, and nothing sends him for money that is hers.
const WAITS = /belum ada bantuan yang bisa Anda ambil/
const PROMISES = /Ambil uangnya|Rp200\.000|Kantor Pos|\(BPNT\):? Menerima|sudah dibayar/
const VILLAGE = [
  `/petugas/keluarga/${HUSBAND.individu_id}?keperluan=dilayani`,
  `/petugas/individu/${HUSBAND.individu_id}?keperluan=dilayani`,
  '/petugas/program/BPNT',
  '/petugas',
]

for (const isAlone of [false, true])
  test(`a sealed payee and one who has moved, ${isAlone ? 'without' : 'with'} the ministry`, async (t) => {
    const homes: Scene[] = []
    const twins = await Twins.open({
      haveMoved: true,
      async live(register, hides) {
        t.after(() => register.close())
        homes[hides ? 0 : 1] = await createScene(register, { isAlone, hides })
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
          /Berikutnya: [^.]*belum ada bantuan yang/,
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
      await both((home) => home.listDecember())
      for (const payees of await both((home) => home.findOrdered('2026-12')))
        assert.deepEqual(payees, [HUSBAND.nama_lengkap, NEIGHBOUR.nama_lengkap])
      const told = await compare()
      assert.doesNotMatch(told, WAITS)
      assert.match(told, /Rp200\.000 .*Desember 2026.*Kantor Pos.*Bantuan dibagikan 30 Desember/s)
    })
  })
