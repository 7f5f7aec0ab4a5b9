import { readFileSync } from 'node:fs'
import { readLetterhead } from '../../../core/export/letterhead.ts'
import type { Content } from '../../../core/export/write-file.ts'
import type { Filter } from '../filter.ts'
import type { About } from './unduhan.ts'

const TEMPLATE = readFileSync(new URL('daftar.typ', import.meta.url), 'utf8')

/** A list as a tagged PDF. It is in Indonesian, because an office in Indonesia files it. */
export function describePrint(
  filter: Filter,
  diambil: string,
  about: () => About,
): Required<Content>['print'] {
  return {
    template: TEMPLATE,
    data: async (run) => ({
      ...(await run((act) => readLetterhead(act, filter.wilayah))),
      judul: 'Daftar Nama dan Alamat (BNBA)',
      tentang: about(),
      diambil: `Memuat data pribadi. Diambil ${diambil}.`,
    }),
  }
}
