import assert from 'node:assert/strict'
import type { Reader } from '../browser.ts'

const PATH = '/pendamping/unggah'
const CHOICES = { keperluan: 'semua', cara: 'dua_saksi', bahasa: 'id' }

/** The words of a page's main part. */
export function readMain({ body }: { body: string }): string {
  return (body.split('<main')[1] ?? '').replace(/(<[^>]*>|\s)+/g, ' ')
}

/** A companion chooses a file. `send` presses the button of the sheet that comes back. */
export async function checkClientFile(reader: Reader, bytes: string | Buffer, choices = {}) {
  const berkas = new File([typeof bytes === 'string' ? bytes : new Uint8Array(bytes)], 'dampingan')
  const sheet = await reader.upload(PATH, { ...CHOICES, ...choices, berkas })
  const hidden = [...sheet.body.matchAll(/type="hidden" name="([^"]+)" value="([^"]*)"/g)]
  const fields = hidden.map(([, name, value = '']) => [
    name,
    value.replaceAll('&quot;', '"').replaceAll('&amp;', '&'),
  ])
  const send = (more: Record<string, File> = {}) => {
    assert.match(sheet.body, /name="kirim"/, readMain(sheet))
    return reader.upload(PATH, { ...Object.fromEntries(fields), ...more, kirim: 'ya' })
  }
  return { sheet, send }
}

/** The printed slips, by the client's name. */
export function readSlips(page: { body: string }): Map<string, { tiket: string; pin: string }> {
  const slips = readMain(page).matchAll(/Warga ((?:(?!Warga ).)+?) Tiket ([\w-]{12,}) PIN (\d+)/g)
  return new Map(
    [...slips].map(([, nama = '', tiket = '', pin = '']) => [
      nama,
      { tiket: tiket.replaceAll('-', ''), pin },
    ]),
  )
}

/** Sends families who all consent before two witnesses. Each is a name, or the cells `nama;nik;tanggal lahir`. */
export async function sendClients(reader: Reader, clients: readonly string[], choices = {}) {
  const rows = clients.map((one) => `Pondok Rajeg;Pak Udin;Bu Iis;${one.includes(';') ? one : `${one};;`}`)
  const file = ['desa;saksi 1;saksi 2;nama;nik;tanggal lahir', ...rows].join('\n')
  return readSlips(await (await checkClientFile(reader, file, choices)).send())
}
