import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { askQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { isAddress } from '../../../core/table/table-relatives.ts'
import { listRangeColumns } from '../read/give-ranges.ts'
import { arrangeColumns } from '../read/layout/arrange-cells.ts'
import { columnLabel } from '../../../core/table/vocabulary/column-names.ts'
import { DAFTAR } from '../read/layout/sections.ts'
import { hasHomes, MOVES } from '../read/layout/susunan.ts'
import { areHeadsOn } from '../read/list-steps.ts'
import type { Asking } from './doubt.ts'
import { PLAIN } from '../list-kinds.ts'
import { lacksVillage } from './fill-village.ts'

const NEEDED = ['no_kk', 'tanggal_lahir', 'jenis_kelamin'] as const
/** Many lists have none of these, so they are named only where an unread column may hold them. */
const USUAL = ['alamat', 'tempat_lahir', 'hubungan_keluarga'] as const

/** What the people who are new to the register, or to the chosen village, still need. */
export function noteNewPeople(asking: Asking, hasNew = false): SheetCheck[] {
  if (asking.tujuan === 'desil') return []
  // without a village, no row counts as new yet
  const mayLack = hasNew || lacksVillage(asking)
  return [...noteUnplaced(asking), ...noteElsewhere(asking), ...(mayLack ? noteLacking(asking) : [])]
}

function noteUnplaced({ susunan, account }: Asking): SheetCheck[] {
  const jumlah = (account.rows.isi ?? 0) - sumBy(account.villages, (one) => one.jumlah)
  if (!hasHomes(susunan) || susunan.kode_desa !== '' || jumlah <= 0) return []
  const sample = account.isWhole ? '' : ` ${say('tabel.sebagian', { jumlah: account.rows.isi ?? 0 })}`
  return [
    { state: 'gagal', text: say('isi_lembar.tanpa_desa', { jumlah }) + sample, parameters: ['kode_desa'] },
  ]
}

/** A village's list of residents may have people who moved in. */
function noteElsewhere({ susunan, tujuan, columns }: Asking): SheetCheck[] {
  const { kode_desa, desa_tercatat = {}, jawaban } = susunan
  const isOfResidents = !susunan.jenis && (jawaban?.[DAFTAR] || PLAIN[tujuan]) === PLAIN.register
  const jumlah = sumBy(Object.entries(desa_tercatat), ([kode, rows]) =>
    kode === kode_desa ? 0 : rows.length,
  )
  const isLong = susunan.desa_tercatat !== undefined && columns.some(({ isSample }) => isSample)
  if (kode_desa === '' || (jumlah === 0 && !isLong) || !(isOfResidents || jawaban?.[MOVES])) return []
  const pilihan = ['', 'ya'].map((nilai) => ({
    nilai,
    label: say('isi_lembar.desa_lain.pilihan', { nilai }),
  }))
  const teks = say('isi_lembar.desa_lain.tanya')
  const field = askQuestion({ tentang: 'baris', parameter: MOVES, teks, pilihan, bawaan: '' }, jawaban)
  const text = isLong ? say('isi_lembar.desa_lain.panjang') : say('isi_lembar.desa_lain', { jumlah })
  return [{ state: 'perhatikan', text, fields: [field] }]
}

function noteLacking({ layout, susunan, columns }: Asking): SheetCheck[] {
  const given = [
    ...arrangeColumns(susunan, { hasNamedPlace: false, hasGoneMark: false }),
    ...listRangeColumns(susunan),
    ...(layout.sheets.some((one, n) => areHeadsOn(one, n, susunan)) ? ['hubungan_keluarga'] : []),
    ...(susunan.kolom.some(isAddress) ? ['alamat'] : []),
  ]
  const hasUnread = columns.some(
    ({ sebagai, words }) =>
      sebagai === '' && words.length > 1 && words.some(({ text }) => /\p{L}{2}/u.test(text)),
  )
  const kolom = [...NEEDED, ...(hasUnread ? USUAL : [])]
    .filter((one) => !given.includes(one))
    .map(columnLabel)
    .join(', ')
  return kolom ? [{ state: 'catatan', text: say('isi_lembar.kurang', { kolom }) }] : []
}
