import type { FieldFault } from '../../../platform/lib/fields/field-fault.ts'
import { readPhoneNumber, splitPhone } from '../../../platform/lib/fields/phone-number.ts'
import { splitRemark } from '../../../core/form/name-remarks.ts'
import { readNama, readTyped } from '../../../core/form/read-fields.ts'

/** The fields of the page, as they were typed. */
export interface TypedCallBack {
  nama: string
  telepon: string
  kata: string
}

export type CallBackFaults = Partial<Record<keyof TypedCallBack, FieldFault>>

const MAX_STORY = 2_000

/** Whom to call and what to tell the officer, or the errors by field. Words beside the name or the number go to the officer. */
export function readCallBack(typed: TypedCallBack): { asked: TypedCallBack } | { galat: CallBackFaults } {
  const { nama, remark } = splitRemark(typed.nama.trim())
  const name = readNama({ nama }, 'nama')
  const story = readTyped({ kata: typed.kata }, 'kata', MAX_STORY)
  const telepon = readPhoneNumber(typed.telepon)
  if ('galat' in name || 'galat' in story || telepon === null)
    return {
      galat: {
        ...('galat' in name && name.galat),
        ...(telepon === null && { telepon: 'telepon' }),
        ...('galat' in story && story.galat),
      },
    }
  const lines = [
    story.jawaban['kata'],
    remark && typed.nama,
    splitPhone(typed.telepon).remark && typed.telepon,
  ]
  return { asked: { nama: name.jawaban['nama'] ?? '', telepon, kata: lines.filter(Boolean).join('\n') } }
}
