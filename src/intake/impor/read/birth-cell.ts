const DIGIT = /\d/
const BEFORE_DATE = /(?:\b(?:tgl|tanggal)\b)?[\s,;:./(-]*$/i
const DATE_THEN_PLACE = /^(.{4,30}?\d{4})[\s,;/-]+(?:di )?(\p{L}\D*)$/u
const LONGEST = 200

/** "Bandung, 19-08-1978" as place and date, in either order. A part that is missing is ''. */
export function splitBirth(cell: string): { tempat: string; tanggal: string } {
  const at = cell.search(DIGIT)
  if (at < 0 || cell.length > LONGEST) return { tempat: cell, tanggal: '' }
  if (at > 0)
    return {
      tempat: cell.slice(0, at).replace(BEFORE_DATE, '').trim(),
      tanggal: cell.slice(at).replace(/\)$/, ''),
    }
  const [, tanggal = cell, tempat = ''] = DATE_THEN_PLACE.exec(cell) ?? []
  return { tempat, tanggal }
}
