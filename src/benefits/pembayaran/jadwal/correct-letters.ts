import { sql } from 'kysely'
import { insertKabar } from '../../../core/kabar/kabar-store.ts'
import { dateOf, periodeOf } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { findJadwal, type Jadwal } from './jadwal-store.ts'
import { findPayDays } from './pay-days.ts'

/** A day that a letter has stated. */
interface Printed extends Jadwal, Record<'kabar_id' | 'individu_id' | 'kode_desa', string> {
  berlaku: boolean
}

/** Whoever has a day or place on paper that no longer holds gets another letter, unless she has nothing left to collect. */
export async function correctLetters(act: Act, kode_kabkota: string): Promise<void> {
  const printed = await findPrinted(act, kode_kabkota)
  if (printed.length === 0) return
  const standing = await findJadwal(act, kode_kabkota)
  const readers = [...new Set(printed.map(({ individu_id }) => individu_id))]
  const days = Map.groupBy(await findPayDays(act, kode_kabkota, readers), ({ reader_id }) => reader_id)
  const outdated = printed.filter((one) => {
    const isOfRound = ({ program, periode }: Jadwal): boolean =>
      program === one.program && periode === one.periode
    const own = days.get(one.individu_id)?.filter(isOfRound) ?? []
    if (own.length > 0)
      return own.every(({ tanggal, tempat }) => tanggal !== one.tanggal || tempat !== one.tempat)
    const isReplaced = standing.some((each) => isOfRound(each) && one.kode_desa.startsWith(each.kode_wilayah))
    return !one.berlaku && !isReplaced && one.tanggal >= dateOf(act.now)
  })
  const notice = {
    kode: 'jadwal.ralat',
    pembawa: 'desa',
    corrects: 'letter',
    periode: periodeOf(act.now),
  } as const
  await insertKabar(
    act,
    outdated.map((one) => ({ ...one, ...notice, kabar_id: uuidFrom(one.kabar_id, one.jadwal_id) })),
  )
  for (const [jadwal_id, own] of Map.groupBy(outdated, (one) => one.jadwal_id))
    await sql`update kabar set jadwal_dicetak = nullif(array_remove(jadwal_dicetak, ${jadwal_id}::uuid), '{}')
      where kode_kabkota = ${kode_kabkota} and kabar_id = any (${own.map((one) => one.kabar_id)}::uuid[])`.execute(
      act.tx,
    )
}

/** Of the rounds that have, or had, a day ahead. */
async function findPrinted({ tx, now }: Act, kode_kabkota: string): Promise<Printed[]> {
  const { rows } = await sql<Printed>`
    select j.*, k.kabar_id, i.individu_id, i.kode_desa from kabar k
    join jadwal_bayar j on j.jadwal_id = any (k.jadwal_dicetak) and j.kode_kabkota = k.kode_kabkota
    join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota
    where k.kode_kabkota = ${kode_kabkota} and k.jadwal_dicetak is not null
      and i.status_hidup = 'hidup' and i.protection_level = 'biasa' and i.dihapus_pada is null
      and (j.program, j.periode) in (select program, periode from jadwal_bayar
        where kode_kabkota = ${kode_kabkota} and tanggal >= ${dateOf(now)}::date)`.execute(tx)
  return rows
}
