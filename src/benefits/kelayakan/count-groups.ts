import type { Act } from '../../platform/audit/act.ts'
import { openRentan } from '../../core/penduduk/protection/rentan.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Leaving } from './leaving.ts'

/** How many leave a programme in one village, by vulnerable group. */
export type Counted = Pick<
  Leaving,
  'program' | 'kode_wilayah' | 'keluar' | 'disabilitas' | 'lansia' | 'anak' | 'hamil'
>

/** Somebody who leaves a programme, or a member of a family that does. */
export interface Member extends Pick<Leaving, 'program' | 'kode_wilayah'> {
  /** Who leaves: members with the same id are counted once. */
  id: string
  individu_id: string
  lansia: boolean
  anak: boolean
  /** Who has a disability or is pregnant is encrypted (src/core/penduduk/protection/rentan.ts). */
  rentan: Buffer | null
}

/** Counts each person or family once, in the village of the case. */
export function countGroups(act: Act, members: readonly Member[]): Counted[] {
  const open = openGroups(act, members)
  const units = [...Map.groupBy(members, ({ program, id }) => `${program} ${id}`).values()]
  const counted = units.flatMap((own): Counted[] => {
    const [first] = own
    if (!first) return []
    const has = (is: (one: Member) => boolean | undefined) => Number(own.some(is))
    return [
      {
        ...{ program: first.program, kode_wilayah: first.kode_wilayah, keluar: 1 },
        disabilitas: has((one) => open.get(one.individu_id)?.disabilitas),
        lansia: has((one) => one.lansia),
        anak: has((one) => one.anak),
        hamil: has((one) => open.get(one.individu_id)?.hamil),
      },
    ]
  })
  const places = Map.groupBy(counted, ({ program, kode_wilayah }) => `${program} ${kode_wilayah}`)
  return [...places.values()].flatMap(([first, ...others]) => (first ? [others.reduce(add, first)] : []))
}

/** Opens who of them has a disability or is pregnant today. */
function openGroups(act: Act, members: readonly Member[]) {
  const sealed = Buffer.concat(members.flatMap(({ rentan }) => rentan ?? []))
  const today = dateOf(act.now)
  return new Map(
    openRentan(act.keystore, sealed).map(({ individu_id, disabilitas, hamil_sampai }) => [
      individu_id,
      { disabilitas, hamil: (hamil_sampai ?? '') >= today },
    ]),
  )
}

function add(sum: Counted, one: Counted): Counted {
  return {
    ...{ program: sum.program, kode_wilayah: sum.kode_wilayah, keluar: sum.keluar + one.keluar },
    ...{ disabilitas: sum.disabilitas + one.disabilitas, lansia: sum.lansia + one.lansia },
    ...{ anak: sum.anak + one.anak, hamil: sum.hamil + one.hamil },
  }
}
