import type { SheetRanges } from '../../../platform/lib/formats/table/sheet.ts'
import type { TableChoice } from '../../../platform/lib/formats/table/table-question.ts'
import { isSixteenDigits, readDigits } from '../../../platform/lib/fields/nik.ts'
import { say } from '../../../platform/lib/language.ts'
import { listRangeFields, offerLeavingOut, type RangeGift } from '../../../core/table/sheet-ranges.ts'
import { SAMPLE } from '../../../core/table/table-layout.ts'
import { tellMeaning } from '../account/tell-account.ts'
import { LIVES_HERE } from '../read/give-ranges.ts'
import { AID_COLUMNS } from '../../../core/table/vocabulary/mark-words.ts'
import type { Asking } from './doubt.ts'

/** What a range of rows can be given, and has got. Without `villages` to choose from, a village's code is typed. */
export function offerRanges(asking: Asking, villages: readonly TableChoice[] = []): SheetRanges {
  const { layout, susunan, tujuan } = asking
  const gives = [...(tujuan === 'desil' ? [] : listGifts(asking, villages)), offerLeavingOut()]
  const sheets = layout.sheets.map(({ sheet: { nama }, sample }, n) => ({
    nama,
    isRead: susunan.lembar?.includes(n) ?? false,
    last: sample.length < SAMPLE ? sample.at(-1)?.baris : undefined,
  }))
  return { gives, given: listRangeFields(susunan.jawaban ?? {}, gives, sheets) }
}

function listGifts({ tujuan, wilayah, kode_wilayah }: Asking, villages: readonly TableChoice[]): RangeGift[] {
  const offer = (nilai: string): TableChoice => ({ nilai, label: tellMeaning(nilai, tujuan) })
  const gifts: Omit<RangeGift, 'label'>[] = [
    {
      name: 'kode_desa',
      pilihan: villages,
      isValid: (kode) => wilayah.isDesa(kode) && kode.startsWith(kode_wilayah),
    },
    { name: 'program', pilihan: [...AID_COLUMNS, 'biasa'].map(offer) },
    { name: 'no_kk', pilihan: [], isValid: (text) => isSixteenDigits(readDigits(text)) },
    {
      name: 'status',
      pilihan: [{ nilai: LIVES_HERE, label: say('isi_lembar.hidup') }, ...['meninggal', 'pindah'].map(offer)],
    },
  ]
  return gifts.map((one) => ({ ...one, label: say('isi_lembar.label', { hal: one.name }) }))
}
