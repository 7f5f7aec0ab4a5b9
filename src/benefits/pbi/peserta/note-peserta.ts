import { say } from '../../../platform/lib/language.ts'
import type { SheetResults } from '../../../core/table/sheet-results.ts'
import type { ComparedMember } from './compare-peserta.ts'
import { isOfRegion } from './read-peserta.ts'
import type { UnmaskedList } from './unmask-peserta.ts'

/** Says what BPJS's list does not do. */
export function notePeserta(
  sheet: SheetResults,
  { inactive, compared }: Pick<UnmaskedList, 'inactive'> & { compared: readonly ComparedMember[] },
): void {
  if (compared.some(({ kind }) => kind === 'baru'))
    sheet.addCheck(() => ({ state: 'catatan', text: say('unggahan.peserta.tanpa_daftar') }))
  const regional = inactive.filter(({ segmen }) => isOfRegion(segmen))
  if (regional.length === 0) return
  sheet.set(regional, (row) =>
    sheet.find(row)?.result?.kind === 'keluar'
      ? { kind: 'keluar', text: say('unggahan.peserta.daerah.baris') }
      : undefined,
  )
  sheet.addCheck(() => ({
    state: 'perhatikan',
    isAbove: true,
    text: say('unggahan.peserta.daerah', { jumlah: regional.length }),
  }))
}
