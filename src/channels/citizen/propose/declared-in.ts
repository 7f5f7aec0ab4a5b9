import { readPerson } from '../../../core/form/person-questions.ts'
import type { Identity } from '../../../core/perkara/look.ts'
import type { TypedSheet } from '../paper/entry.ts'
import { identityOf } from './read-answers.ts'
import { readStatement } from './read-statement.ts'

/**
 * Who the person is, as a form says, to be compared with the registers. `isi` is the text of the catatan, `today` the
 * day on which it was sent (YYYY-MM-DD in WIB). Null when it is no form.
 */
export function declaredIn(isi: string, today: string): Identity | null {
  const read = readStatement(isi)
  if (read === null) return null
  return 'usul' in read ? identityOf(read.usul, today) : onPaper(read.kertas, today)
}

function onPaper(sheet: Partial<TypedSheet>, today: string): Identity {
  const { person } = readPerson(sheet, today, 'hari')
  return { ...person, nama_ibu_kandung: sheet.nama_ibu_kandung || null, jenis_kelamin: null, no_kk: null }
}
