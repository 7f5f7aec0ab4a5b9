import { compareBaris, type DukcapilRow } from './dukcapil-compare.ts'

/** `/dukcapil/get_json/AGENCY/METHOD`, or a local office's `/32-01/AGENCY/METHOD`. */
export const FLAT_PATH = /^\/(?:dukcapil\/get_json|\d\d-\d\d)\/[^/]+\/([^/]+)$/

/** The account that the fake registry knows. */
const ACCOUNT = { user_id: 'contoh', password: 'contoh' } as const

const CALLS_LEFT = 'quotaLimiter'

type Asked = Readonly<Record<string, string>>

/**
 * The answer to a call about one person, as public clients of the real service describe it: always HTTP 200, remarks
 * without a NIK, and a verdict in place of the number. `left` are the calls that remain before this one.
 */
export function answerFlat(
  method: string,
  sent: Asked,
  left: number,
  find: (nik: string) => { rows: readonly DukcapilRow[] | undefined; written: string[] },
): string {
  const asked = Object.fromEntries(Object.entries(sent).map(([name, value]) => [name.toUpperCase(), value]))
  const { USER_ID, PASSWORD, IP_USER, TRESHOLD: _threshold, ...person } = asked
  if (USER_ID !== ACCOUNT.user_id || PASSWORD !== ACCOUNT.password) return remark('Login Gagal')
  if (IP_USER === undefined) return remark('IP Client  Tidak terdaftar')
  if (left <= 0) return remark('Kuota Akses Hari ini telah Habis')
  const { rows, written } = find(person['NIK'] ?? '')
  if (!rows) return remark('Data Tidak Ditemukan, NIK tidak terdapat di database Kependudukan', '13')
  if (rows.length > 1) return remark('Data Ditemukan, Data Ganda', '12')
  if (!/verif/i.test(method)) return `{"content":[${written.join()}]}`
  const day = person['TGL_LHR']?.split('-').toReversed().join('-')
  const verdicts: object = JSON.parse(compareBaris({ ...person, ...(day && { TGL_LHR: day }) }, rows))
  return JSON.stringify({
    content: [{ ...verdicts, NIK: 'Sesuai' }],
    totalElements: 1,
    [CALLS_LEFT]: left - 1,
  })
}

function remark(RESPON: string, RESPONSE_CODE?: string): string {
  return JSON.stringify({ content: [{ RESPON, RESPONSE_CODE }] })
}
