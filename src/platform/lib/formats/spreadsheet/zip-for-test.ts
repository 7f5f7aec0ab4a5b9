import { crc32, deflateRawSync } from 'node:zlib'

export interface ZipPart {
  name: string
  body: string | Buffer
  /** The size in the header, when it should be false. */
  claimed_size?: number
}

/** Creates a zip archive, valid or with false sizes. Only for tests of code that reads archives. */
export function zipForTest(parts: readonly ZipPart[]): Buffer {
  const locals: Buffer[] = []
  const directory: Buffer[] = []
  let offset = 0
  for (const { name, body, claimed_size } of parts) {
    const plain = Buffer.from(body)
    const packed = deflateRawSync(plain)
    const fields = Buffer.alloc(26)
    fields.writeUInt16LE(20, 0)
    fields.writeUInt16LE(8, 4)
    fields.writeUInt32LE(crc32(plain), 10)
    fields.writeUInt32LE(packed.length, 14)
    fields.writeUInt32LE(claimed_size ?? plain.length, 18)
    fields.writeUInt16LE(Buffer.byteLength(name), 22)
    const local = Buffer.concat([Buffer.from('PK\x03\x04'), fields, Buffer.from(name), packed])
    const tail = Buffer.alloc(14)
    tail.writeUInt32LE(offset, 10)
    directory.push(Buffer.from('PK\x01\x02\x14\x00'), fields, tail, Buffer.from(name))
    locals.push(local)
    offset += local.length
  }
  const central = Buffer.concat(directory)
  const end = Buffer.alloc(22)
  end.write('PK\x05\x06', 'latin1')
  end.writeUInt16LE(parts.length, 8)
  end.writeUInt16LE(parts.length, 10)
  end.writeUInt32LE(central.length, 12)
  end.writeUInt32LE(offset, 16)
  return Buffer.concat([...locals, central, end])
}

/** An .ods with one sheet that has this XML. */
export function odsForTest(table: string): Buffer {
  const body = `<office:spreadsheet><table:table table:name="Data">${table}</table:table></office:spreadsheet>`
  return zipForTest([{ name: 'content.xml', body }])
}

/** An .xlsx with one sheet that has this XML. */
export function xlsxForTest(sheet: string | Buffer, more: readonly ZipPart[] = []): Buffer {
  return zipForTest([
    { name: 'xl/workbook.xml', body: '<workbook><sheet name="Data" r:id="r1"/></workbook>' },
    { name: 'xl/_rels/workbook.xml.rels', body: '<Relationship Id="r1" Target="sheet1.xml"/>' },
    { name: 'xl/sheet1.xml', body: sheet },
    ...more,
  ])
}
