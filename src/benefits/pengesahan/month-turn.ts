import type { Act } from '../../platform/audit/act.ts'
import { defineWork, type Work, type WorkItem } from '../../core/work/work.ts'
import type { KegiatanPengesahan } from './pengesahan.ts'
import { formatPeriode } from '../../core/periode/calendar.ts'
import { noteEnglish, say } from '../../platform/lib/language.ts'

export const MONTH_PAGE = '/petugas/bulan'

/** What has to happen next to a month's list. The month's page and the list of work both read it. */
export interface MonthTurn extends WorkItem {
  /** Names its texts, and its source of work if it has one. */
  name: string
  href: string
  /** The role that is awaited. */
  peran: string
  /** This officer can take it. */
  isMine: boolean
  /** Those that are missing do not matter: a hand-over takes the cases of all months. */
  kode_kabkota?: string
  kegiatan?: KegiatanPengesahan
  periode?: string
}

/** A turn that any officer of one role can take. */
export function turnOf({ actor }: Act, peran: string): Pick<MonthTurn, 'peran' | 'isMine'> {
  return { peran, isMine: actor.peran === peran }
}

/** The turns of this name as a source of work. Unless `work` says otherwise, the head hears when one is late. */
export function defineMonthWork(
  name: string,
  find: (act: Act) => Promise<MonthTurn[]>,
  work: Pick<Work, 'owners'> & Partial<Work>,
): Work {
  return defineWork(name, {
    cost: { kind: 'bulan', class: 'task', unit: 'round', minutes: 15 },
    whenLate: ['kepala_opd'],
    href: MONTH_PAGE,
    ...work,
    async waiting(act, reader) {
      const turns = (await find(act))
        .filter((turn) => turn.name === name)
        .map((turn) => ({ ...turn, subject: nameList(turn) }))
      return reader === 'owner'
        ? turns.filter(({ isMine }) => isMine)
        : turns.map(({ due, subject }) => ({ due, subject }))
    },
  })
}

/** "PBI-JKN, November 2026" */
function nameList({ kegiatan, periode }: MonthTurn): string {
  const parts = [kegiatan && say(`bulan.daftar.${kegiatan}`), periode && formatPeriode(periode)]
  return noteEnglish(parts.filter(Boolean).join(', '))
}
