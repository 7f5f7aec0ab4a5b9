import type { Act } from '../../platform/audit/act.ts'
import { isActOnLaptop } from '../../platform/db/installation/laptop.ts'
import { formatTanggalOf } from '../../platform/lib/words/format.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import type { Letter } from './arrange-letters.ts'
import { sayText } from '../../platform/lib/language.ts'

/** What a village gets with the social office's closed letters, in kabar.typ. It has no result, reason or need. */
export interface DeliverySheet {
  desa: string
  dari: string
  tanggal: string
  /** Citizens can read a letter on the site. */
  situs: boolean
  amplop: { untuk: string; alamat: string; pribadi: boolean }[]
}

export function writeSheet(
  kode_desa: string,
  letters: readonly Letter[],
  wilayah: WilayahList,
  act: Act,
): DeliverySheet {
  return {
    desa: wilayah.path(kode_desa).slice(-2).toReversed().join(', '),
    dari: sayText('kantor.surat_dinas.dari'),
    tanggal: formatTanggalOf('id', act.now),
    situs: !isActOnLaptop(act),
    amplop: letters.map(({ first, isForFamily, guardian, alamat }) => ({
      untuk: [isForFamily && 'Keluarga', guardian?.nama ?? first.nama_lengkap].filter(Boolean).join(' '),
      alamat: alamat?.replaceAll(/\s+/g, ' ') ?? '',
      pribadi: first.isPrivate,
    })),
  }
}
