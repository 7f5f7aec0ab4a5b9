/** Record types of the binary format, as [MS-XLS] numbers them. */
const [END, FONT, SHEET, STYLE] = [0x0a, 0x31, 0x85, 0xe0]
/** Cells that begin with row, column and style: shared text, text, rich text, two kinds of number, formula. */
const CELLS: ReadonlySet<number> = new Set([0xfd, 0x204, 0xd6, 0x203, 0x27e, 0x06])
const STRIKEOUT = 0x08
/** The format has no font of this number. */
const MISSING_FONT = 4

/**
 * The cells whose font is struck through, as "row,column" from 0, for each sheet of a workbook's stream. SheetJS reads no
 * fonts. A strike through a part of a cell's text is not seen.
 */
export function findStruckCells(stream: Buffer): ReadonlySet<string>[] {
  const fonts: boolean[] = []
  const styles: boolean[] = []
  const starts: number[] = []
  for (const { type, data } of readRecords(stream, 0)) {
    if (type === FONT && fonts.length === MISSING_FONT) fonts.push(false)
    if (type === FONT) fonts.push((data.readUInt16LE(2) & STRIKEOUT) !== 0)
    else if (type === STYLE) styles.push(fonts[data.readUInt16LE(0)] ?? false)
    else if (type === SHEET) starts.push(data.readUInt32LE(0))
  }
  if (!styles.includes(true)) return []
  return starts.map((start) => {
    const struck = new Set<string>()
    for (const { type, data } of readRecords(stream, start))
      if (CELLS.has(type) && styles[data.readUInt16LE(4)])
        struck.add(`${data.readUInt16LE(0)},${data.readUInt16LE(2)}`)
    return struck
  })
}

/** From `start` to the end of its part: the workbook's own records, or a sheet's. */
function* readRecords(stream: Buffer, start: number): Generator<{ type: number; data: Buffer }> {
  for (let at = start; at + 4 <= stream.length && stream.readUInt16LE(at) !== END;) {
    const end = at + 4 + stream.readUInt16LE(at + 2)
    yield { type: stream.readUInt16LE(at), data: stream.subarray(at + 4, end) }
    at = end
  }
}
