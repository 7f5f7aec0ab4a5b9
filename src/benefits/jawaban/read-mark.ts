import { wordKey } from '../../core/penduduk/cells/cell.ts'

/**
 * What a row says about a programme. `tidak`: does not receive, or no longer; `ditolak`: a proposal was refused;
 * `menunggu`: not decided yet; `kosong`: nothing; `tak_jelas`: something that we don't understand.
 */
export type Mark = 'ikut' | 'tidak' | 'ditolak' | 'menunggu' | 'kosong' | 'tak_jelas'

// An X is in neither list: some offices tick with it, others cross out.
const YES =
  /^(ya|y|iya|1|true|v|✓|✔|√|☑|✅|aktif|penerima|menerima|terdaftar|diterima|disetujui|ditetapkan|layak|peserta aktif)$/
const NO = /^(tidak|tdk|t|n|0|false|bukan|bukan penerima|tidak menerima|tidak terdaftar)$/
const BARE_NO = /^(tidak|tdk|t|n|0|false|bukan)$/
const WAITING = /^((dalam|sedang|masih) )?(proses|diproses|menunggu|diusulkan|pending)\b/
/** These may go on with the reason, after a sign: "Ditolak - desil 7". "Ditolak sementara" is something else. */
const REFUSED = /^(ditolak|tolak|tidak layak|tidak disetujui|tidak ditetapkan)($| ?[-–:;,(/]| karena )/
const STOPPED =
  /^(berhenti|dihentikan|non[ -]?aktif|dinonaktifkan|tidak aktif|dihapus|dikeluarkan|exclude|graduasi( mandiri| alami)?)($| ?[-–:;,(/]| karena )/
/** Ends one person's place, but says nothing about the family's. */
const GONE = /^(meninggal( dunia)?|mati|wafat|pindah)$/
/** Marks that give no reason. */
const BARE =
  /^(ditolak|tolak|tidak disetujui|tidak ditetapkan|berhenti|dihentikan|non[ -]?aktif|dinonaktifkan|tidak aktif|dihapus|dikeluarkan|exclude)$/

export function readMark(cell: string, isForFamily: boolean): Mark {
  const text = plain(cell)
  if (text === '' || text === '-') return 'kosong'
  if (YES.test(text)) return 'ikut'
  if (REFUSED.test(text)) return 'ditolak'
  if (NO.test(text) || STOPPED.test(text) || (GONE.test(text) && !isForFamily)) return 'tidak'
  return WAITING.test(text) ? 'menunggu' : 'tak_jelas'
}

/** A remark stands for the answer only in so many words: "tidak" or "0" there may be about anything. */
export function readRemark(cell: string, isForFamily: boolean): Mark {
  return BARE_NO.test(plain(cell)) ? 'tak_jelas' : readMark(cell, isForFamily)
}

export function isAgainst(mark: Mark): boolean {
  return mark === 'tidak' || mark === 'ditolak'
}

/** Does a mark against somebody say why, as "Graduasi mandiri" does? */
export function hasReason(cell: string): boolean {
  const text = plain(cell)
  return !NO.test(text) && !BARE.test(text)
}

/** Without a full stop, and without the sign that makes a tick a picture. */
function plain(cell: string): string {
  return wordKey(cell).replace(/(?<=.)(\.|\ufe0f)$/, '')
}

/** The marks of several columns of one row as one: a row lists somebody only when all of them do. */
export function joinMarks(marks: readonly Mark[]): Mark {
  const order: readonly Mark[] = ['tak_jelas', 'ditolak', 'tidak', 'menunggu', 'kosong']
  return order.find((mark) => marks.includes(mark)) ?? 'ikut'
}
