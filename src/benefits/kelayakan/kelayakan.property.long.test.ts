import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import {
  answer,
  confirm,
  createRecipients,
  examine,
  handLetter,
  NOVEMBER,
  propose,
  signLetter,
  take,
} from '../../../test/support/aid/kelayakan.ts'
import { playMonth } from '../../../test/support/aid/ministry.ts'
import { addDays } from '../../platform/lib/date.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { createPengesahanTest } from '../../../test/support/aid/pengesahan.ts'
import { nextPeriode } from '../../core/periode/wib.ts'
import { restoreKelayakan, stopKelayakan } from './end-kelayakan.ts'

const { testDb, regency } = await createPengesahanTest()
const NAMES = ['Bu Sariyem', 'Pak Karto', 'Bu Marni', 'Pak Tukiman', 'Bu Ngatinem', 'Pak Wagiman'] as const
await createRecipients(regency, NAMES)

let hari = '2026-12-01'
let decided = '2026-11'
const caseOf = (nama: string) => uuidFrom('kelayakan', nama, 'BPNT')

/** What officers try, in any order: most of it is refused. */
const ACTS = {
  examine: (nama: string) => examine(regency, nama),
  propose: (nama: string) => propose(regency, caseOf(nama)),
  hand: (nama: string) => handLetter(regency, caseOf(nama)),
  answer: (nama: string) => answer(regency, caseOf(nama), 'rina', 'Saya masih miskin.'),
  confirm: (nama: string) => confirm(regency, caseOf(nama)),
  confirmAlone: (nama: string) => confirm(regency, caseOf(nama), 'disetujui', 'budi'),
  stop: (nama: string) => take(regency, caseOf(nama), 'budi', stopKelayakan, {}),
  restore: (nama: string) => take(regency, caseOf(nama), 'budi', restoreKelayakan, {}),
  letter: () => signLetter(regency, hari.slice(0, 7), hari),
  async month() {
    decided = nextPeriode(decided > hari.slice(0, 7) ? decided : hari.slice(0, 7))
    await playMonth(regency, { ...NOVEMBER, periode: decided, benih: `benih ${decided}`, kuota: null })
    hari = `${decided}-20`
  },
} as const
type Try = readonly [what: keyof typeof ACTS, nama: (typeof NAMES)[number], days: number]

async function attempt([what, nama, days]: Try): Promise<void> {
  hari = addDays(hari, days)
  await testDb.setJam(`${hari}T09:00:00+07:00`)
  try {
    await ACTS[what](nama)
  } catch (error) {
    if (!(error instanceof Problem)) throw error
  }
}

/** Families that lost their place, and whether each of the four protections is on record. */
const same = (...tables: string[]) =>
  tables.map((name) => `and ${name}.kode_kabkota = n.kode_kabkota`).join(' ')
const LOST = `
  select l.individu_id, exists (
    select from kelayakan k
    join kelayakan_setuju c on c.perkara_id = k.perkara_id ${same('k', 'c')}
    join diberitahu d on d.perkara_id = c.perkara_id and d.urutan = c.usul_urutan and c.hari - d.hari > 14 ${same('d')}
    join peristiwa satu on satu.perkara_id = c.perkara_id and satu.urutan = c.usul_urutan ${same('satu')}
    join peristiwa dua on dua.perkara_id = c.perkara_id and dua.urutan = c.urutan and dua.petugas_id <> satu.petugas_id ${same('dua')}
    join pengesahan_butir b on b.kelayakan_id = c.perkara_id ${same('b')}
    join pengesahan s on s.pengesahan_id = b.pengesahan_id and s.status = 'disahkan' and s.periode < n.periode ${same('s')}
    where k.individu_id = l.individu_id and k.program = 'BPNT') as terlindungi
  from penetapan_kabkota n
  join penetapan_butir l on l.periode = n.periode_lalu ${same('l')}
  where n.kode_kabkota = '3201' and l.program = 'BPNT' and l.nomor is not null and not exists (
    select from penetapan_butir x where x.periode = n.periode and x.program = 'BPNT' and x.nomor is not null
      and x.individu_id = l.individu_id ${same('x')})`

test('property: whatever officers try, nobody leaves without notice, 14 days, a second officer and a letter', async () => {
  const anyTry = fc.tuple(
    fc.constantFrom(...(Object.keys(ACTS) as (keyof typeof ACTS)[])),
    fc.constantFrom(...NAMES),
    fc.constantFrom(0, 0, 1, 5),
  )
  await fc.assert(
    fc.property(fc.array(anyTry, { minLength: 25, maxLength: 25 }), async (tries) => {
      for (const one of tries) await attempt(one)
      const { rows } = await testDb.owner.query<{ terlindungi: boolean }>(LOST)
      assert.ok(rows.every(({ terlindungi }) => terlindungi))
    }),
    { numRuns: 4, seed: 17, endOnFailure: true },
  )
  // the whole way in order, so that somebody has really left
  const way = ['examine', 'propose', 'hand', 'confirm'] as const
  const [someone] = NAMES
  await attempt(['month', someone, 0])
  hari = `${nextPeriode(decided)}-01`
  for (const what of way) await attempt([what, someone, what === 'confirm' ? 15 : 0])
  await attempt(['letter', someone, 0])
  await attempt(['month', someone, 0])
  const { rows } = await testDb.owner.query<{ terlindungi: boolean }>(LOST)
  assert.ok(rows.length > 0 && rows.every(({ terlindungi }) => terlindungi))
})
