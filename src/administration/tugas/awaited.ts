import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import type { Officer } from '../kantor/stuck/stuck-store.ts'
import { formatDay } from '../../core/periode/clock.ts'
import { startOfDate } from '../../core/periode/wib.ts'
import { BY_MINISTRY } from '../../core/petugas/petugas.ts'
import type { MenuLink } from '../../core/perkara/office/pages.ts'

const MOST_NAMED = 2

/** The names of those whom work waits for, with their absences. Many are named by their roles. */
export function formatAwaited(officers: readonly Officer[]): string {
  const people = [...new Map(officers.map((one) => [one.petugas_id, one])).values()]
  if (people.length > MOST_NAMED) return formatRoles(officers.map(({ peran }) => peran))
  return people
    .map(({ nama, sampai }) =>
      sampai ? say('beranda.cuti', { nama, hari: formatDay(startOfDate(sampai)) }) : nama,
    )
    .join('; ')
}

export function formatRoles(roles: readonly string[]): string {
  return [...new Set(roles)].map((peran) => say(`peran.${peran}`)).join(` ${say('sebutan.atau')} `)
}

export function remedyOfMissing(roles: readonly string[]): { text: string } {
  return { text: say(roles.every((peran) => BY_MINISTRY.includes(peran)) ? 'buntu.pusat' : 'buntu.admin') }
}

/** The form that gives an officer's work to a stand-in, where it waits for one of the head's own officers. */
export function linkHandOver({ actor }: Act, officers: readonly Officer[]): MenuLink | undefined {
  const [one] = new Set(officers).size === 1 || officers.every(({ sampai }) => sampai) ? officers : []
  if (!one || actor.peran !== 'kepala_opd' || BY_MINISTRY.includes(one.peran)) return undefined
  return { text: say('beranda.alihkan'), href: `/petugas/petugas/recordAbsence?petugas_id=${one.petugas_id}` }
}

/** "133 late of 193", in the rows of the owner's inbox. Work that is not late is told because it is held up. */
export function formatLate(jumlah: number, semua: number): string {
  return jumlah > 0
    ? say('kotak_tugas.terlambat_dari', { jumlah, semua })
    : say('kotak_tugas.tertahan', { jumlah: semua })
}
