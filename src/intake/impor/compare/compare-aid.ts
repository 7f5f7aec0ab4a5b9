import type { Act } from '../../../platform/audit/act.ts'
import { isProgramBantuan } from '../../../core/kepesertaan/program-bantuan.ts'
import { findReceives } from '../../../core/kepesertaan/receives.ts'
import { tellDesil } from '../../../core/penduduk/desil.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findDeciles } from '../../../core/penduduk/ubahan/uploads.ts'
import type { RowToStore } from '../read/facts.ts'
import { isFamilyAid, readPrograms } from '../register/aid.ts'
import { readDesil } from '../register/desil.ts'
import type { Beda, Hal } from './beda.ts'
import type { FileContext } from './find-changes.ts'
import type { Registered } from './registered.ts'

type Known = readonly (readonly [RowToStore, Registered])[]

const MOVES_AID: readonly Hal[] = ['keluarga', 'meninggal', 'pindah', 'diganti']

/** Who would get a programme or another decile, once for each holder; and who receives aid that one of `changes` bears on. */
export async function compareAid(
  act: Act,
  known: Known,
  changes: readonly Beda[],
  { impor, extra }: FileContext,
): Promise<Beda[]> {
  const events = new Map(changes.filter(({ hal }) => MOVES_AID.includes(hal)).map((one) => [one.baris, one]))
  const marks = new Map(known.map(([row]) => [row, readPrograms(row.cells, extra)]))
  const programsOf = await findPrograms(
    act,
    known.filter(([row]) => events.has(row.baris) || marks.get(row)?.length).map(([, person]) => person),
  )
  const ranks = await findRanks(act, extra.has('desil') ? known.map(([, person]) => person) : [])
  const unsettled = new Set(
    changes
      .filter(
        ({ hal, semula }) =>
          hal === 'keluarga' && (semula.hubungan_keluarga ?? HUBUNGAN.anak) < HUBUNGAN.anak,
      )
      .map(({ person }) => person.keluarga_id),
  )
  const told = new Set<string>()
  const isFirst = (key: string): boolean => told.size < told.add(key).size
  return known.flatMap(([row, person]): Beda[] => {
    const event = events.get(row.baris)
    const has = programsOf(person)
    const about = { baris: row.baris, hal: 'bantuan', person } as const
    if (event && event.hal !== 'keluarga')
      return has.length > 0 ? [{ ...about, semula: { program: has }, menjadi: event.menjadi }] : []
    const family = event?.held ? event.event : person.keluarga_id
    const gained = (marks.get(row) ?? []).filter(
      (one) => !has.includes(one) && isFirst(`${one} ${isFamilyAid(one) ? family : person.individu_id}`),
    )
    const rank = readDesil(row.cells, extra, impor)
    const [before = '', after] = [ranks.get(person.keluarga_id ?? ''), rank ? tellDesil(rank) : '']
    const isRanked = after !== '' && isFirst(`desil ${family}`) && after !== before
    const isTouched = !!event && has.length > 0 && isFirst(`${person.keluarga_id} ${event.event}`)
    if (gained.length === 0 && !isRanked && !isTouched) return []
    const semula = {
      ...((gained.length > 0 || isTouched) && { program: has }),
      ...(isRanked && { desil: before }),
    }
    const menjadi = {
      ...(gained.length > 0 && { program: gained }),
      ...(isRanked && { desil: after }),
      ...event?.menjadi,
    }
    const isUnsettled =
      impor.terdaftar_sejak === null && unsettled.has(person.keluarga_id) && gained.some(isFamilyAid)
    return [{ ...about, semula, menjadi, isUnsettled }]
  })
}

type Holder = Pick<Registered, 'individu_id' | 'keluarga_id' | 'kode_kabkota'>

/** The national programmes that each of these people, or her family, receives. */
export async function findPrograms(
  act: Act,
  people: readonly Holder[],
): Promise<(person: Holder) => string[]> {
  const programs = new Map<string | null, string[]>()
  for (const [kode_kabkota, own] of Map.groupBy(people, (one) => one.kode_kabkota)) {
    const individuIds = own.map((one) => one.individu_id)
    const keluargaIds = [...new Set(own.flatMap((one) => one.keluarga_id ?? []))]
    for (const one of await findReceives(act, { kode_kabkota, individuIds, keluargaIds })) {
      const id = one.individu_id ?? one.keluarga_id
      if (one.status === 'ikut' && isProgramBantuan(one.program))
        programs.set(id, [...(programs.get(id) ?? []), one.program])
    }
  }
  return ({ individu_id, keluarga_id }) => [
    ...(programs.get(keluarga_id) ?? []),
    ...(programs.get(individu_id) ?? []),
  ]
}

/** Each family's newest decile, in words. */
export async function findRanks(
  act: Act,
  list: readonly Pick<Registered, 'keluarga_id' | 'kode_kabkota'>[],
): Promise<Map<string, string>> {
  const ranks = new Map<string, string>()
  for (const [kode_kabkota, own] of Map.groupBy(list, (one) => one.kode_kabkota)) {
    const families = [...new Set(own.flatMap((one) => one.keluarga_id ?? []))].map((keluarga_id) => ({
      keluarga_id,
    }))
    for (const [keluarga_id, [newest]] of await findDeciles(act, kode_kabkota, families))
      if (newest) ranks.set(keluarga_id, tellDesil(newest))
  }
  return ranks
}
