import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { listsSql } from '../../core/kepesertaan/receives.ts'
import { monthOf, periodeOf, previousPeriode } from '../../core/periode/wib.ts'
import { NATIONAL_PROGRAMS } from '../program/daerah.ts'
import { isDecidedMonthly, SERVED } from '../program/load-programs.ts'
import { findLines, type ListAsk, type Written } from './recipients.ts'

/** A list of protected recipients that the head has still to download. */
export interface Untaken extends ListAsk {
  jumlah: number
  /** It was downloaded, but somebody has come onto it since. */
  isOutdated: boolean
}

interface Sealed {
  individu_id: string
  families: string[]
  /** When an officer last sealed this person. */
  waktu: Date | null
}

type List = Written & Pick<ListAsk, 'program' | 'periode'>

/** Protected recipients are on no list for a bank, so nobody pays them until the head has downloaded theirs. */
export async function findUntaken(act: Act): Promise<Untaken[]> {
  const { peran, kabkota } = act.actor
  const untaken: Untaken[] = []
  for (const kode_kabkota of peran === 'kepala_opd' ? kabkota.split(',') : []) {
    const sealed = await findSealed(act, kode_kabkota)
    if (sealed.length === 0) continue
    for (const list of await findCurrent(act, kode_kabkota))
      untaken.push(...(await compare(act, list, sealed)))
  }
  return untaken
}

/** Not the erased, who are sealed too. */
async function findSealed({ tx }: Act, kode_kabkota: string): Promise<Sealed[]> {
  const { rows } = await sql<Sealed>`
    select i.individu_id,
      array(select a.keluarga_id::text from anggota_keluarga a
        where a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota) as families,
      (select max(s.waktu) from perlindungan s
        where s.individu_id = i.individu_id and s.kode_kabkota = i.kode_kabkota and s.arah = 'tersegel') as waktu
    from individu i
    where i.kode_kabkota = ${kode_kabkota} and i.protection_level = 'tersegel'
      and exists (select from keys.subject_key k where k.subject_id = i.individu_id and k.kode_kabkota = i.kode_kabkota)`.execute(
    tx,
  )
  return rows
}

/** The decided lists in force; for what the ministry decides elsewhere, this month's recorded ones. */
async function findCurrent({ tx, luar, now }: Act, kode_kabkota: string): Promise<List[]> {
  const { rows } = await sql<List>`
    select p.program, p.periode, p.periode_lalu, p.kode_kabkota from (${listsSql({ kode_kabkota })}) l
    join penetapan_program p on p.program = l.program and p.periode = l.periode and p.kode_kabkota = l.kode_kabkota
    where p.kode_kabkota = ${kode_kabkota} order by p.program`.execute(tx)
  const periode = periodeOf(now)
  const isDecided = (program: string) =>
    rows.some((one) => one.program === program && monthOf(one.periode) >= periode)
  const recorded = luar.includes('kementerian') ? NATIONAL_PROGRAMS.filter((one) => !isDecided(one)) : []
  return [
    ...rows.filter(({ program }) => !recorded.includes(program)),
    ...recorded.map((program): List => {
      return { program, periode, kode_kabkota, periode_lalu: previousPeriode(periode), isRecorded: true }
    }),
  ]
}

async function compare(act: Act, list: List, sealed: readonly Sealed[]): Promise<Untaken[]> {
  const program = SERVED.filter(isDecidedMonthly).find((one) => one.program === list.program)
  if (!program) return []
  const { periode, kode_kabkota: wilayah, isRecorded } = list
  const ask: ListAsk = { program: list.program, periode, wilayah, isi_daftar: 'dilindungi' }
  const individuIds = sealed.map(({ individu_id }) => individu_id)
  const keluargaIds = sealed.flatMap(({ families }) => families)
  const here = sql`and b.keluarga_id = any (${[...keluargaIds, ...individuIds]}::uuid[])
    and b.individu_id = any (${individuIds}::uuid[])`
  const whose = isRecorded && { individuIds, keluargaIds }
  const lines = await findLines(act, { ask, regency: list, program }, here, whose)
  const paid = lines.filter(({ isEnded }) => !isEnded)
  if (paid.length === 0) return []
  const taken = await findDownloaded(act, ask)
  const found = [{ ...ask, jumlah: paid.length, isOutdated: taken !== undefined }]
  if (!taken || lines.length > taken.jumlah) return found
  // the length stays the same when another person has left the list meanwhile
  const later = new Set(
    sealed.filter(({ waktu }) => waktu !== null && waktu > taken.waktu).map((one) => one.individu_id),
  )
  return paid.some(({ individu_id }) => later.has(individu_id)) ? found : []
}

/** The last whole download of this list for the whole regency. */
async function findDownloaded({ tx }: Act, { program, periode, wilayah }: ListAsk) {
  const { rows } = await sql<{ waktu: Date; jumlah: number }>`
    select waktu, jumlah from penerima_berkas
    where program = ${program} and periode = ${periode} and kode_kabkota = ${wilayah} and isi_daftar = 'dilindungi'
      and starts_with(kode_kabkota, wilayah) and sidik is not null
    order by waktu desc, jumlah desc limit 1`.execute(tx)
  return rows[0]
}
