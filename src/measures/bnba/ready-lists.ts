import type { Act } from '../../platform/audit/act.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { HEALTH_READERS, type Reader, UNKNOWN, type Unit } from './conditions.ts'
import { askedBy, type Filter, filterQuery, mayAsk } from './filter.ts'

/** A question that offices often ask. Its name is `kantor.bnba.siap.<key>`. */
export interface ReadyList {
  key: string
  /** Who is left behind, or another list. */
  group: 'tertinggal' | 'lain'
  filter: Filter
}

type Declared = readonly [key: string, unit: Unit, conditions: Filter['conditions']]

const [YES, NO] = [['ya'], ['tidak']]
/** Data count as current for two years. */
const CURRENT_MS = 730 * DAY_MS

/** The ready lists that this officer may read, about a place. It asks no database. */
export function listReady({ actor, now }: Pick<Act, 'actor' | 'now'>, wilayah = ''): ReadyList[] {
  const groups = [
    ['tertinggal', listLeftBehind(actor)],
    ['lain', listOthers(now)],
  ] as const
  return groups
    .flatMap(([group, lists]) =>
      lists.map(([key, unit, conditions]) => {
        return { key, group, filter: { unit, wilayah, dilindungi: false, conditions } }
      }),
    )
    .filter(({ filter }) => askedBy(filter).every(([key, values]) => mayAsk(actor, key, values)))
}

/** The ready list that asks just what this filter does. */
export function findReady(act: Pick<Act, 'actor' | 'now'>, filter: Filter): ReadyList | undefined {
  return listReady(act, filter.wilayah).find((one) => filterQuery(one.filter) === filterQuery(filter))
}

function listLeftBehind({ peran }: Reader): Declared[] {
  return [
    ['termiskin', 'keluarga', { desil: ['1', '2'], bantuan: NO }],
    HEALTH_READERS.includes(peran)
      ? ['rentan', 'individu', { bantuan: NO, rentan: YES }]
      : ['lansia_sendiri', 'individu', { bantuan: NO, umur_dari: ['60'], sendiri: YES }],
    ['tidak_sekolah', 'individu', { umur_dari: ['7'], umur_sampai: ['18'], sekolah: NO }],
    ['hamil', 'individu', { jaminan: NO, hamil: YES }],
    ['tanpa_nik', 'individu', { terdaftar: YES, nik: NO }],
  ]
}

function listOthers(now: Date): Declared[] {
  const since = dateOf(new Date(now.getTime() - CURRENT_MS))
  return [
    ['penerima', 'keluarga', { bantuan: YES }],
    ['layak_pkh', 'keluarga', { layak: ['PKH'] }],
    ['layak_bpnt', 'keluarga', { layak: ['BPNT'] }],
    ['gagal_bayar', 'keluarga', { gagal_bayar: YES }],
    ['tanpa_desil', 'keluarga', { keluarga_terdaftar: YES, desil: [UNKNOWN] }],
    ['belum_dikunjungi', 'keluarga', { keluarga_terdaftar: YES, belum_dikunjungi_sejak: [since] }],
  ]
}
