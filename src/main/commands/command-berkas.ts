import { writeFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { isSixteenDigits } from '../../platform/lib/fields/nik.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { eraseUnrecorded, openWithheld } from '../../records/individu/public.ts'
import { formatErasedFiles } from '../../core/table/erase/erased-files.ts'
import type { Spelling } from '../../core/table/erase/marks.ts'
import { eraseByDecree, runByDecree } from './run-by-decree.ts'
import type { CommandInput } from './command.ts'

/** Erases somebody who stands only in files. It reads who from its input: an argument would stay in the shell's history. */
export async function runErase(input: CommandInput): Promise<void> {
  const said = await readPerson()
  await eraseByDecree(input, async (act) => formatErasedFiles(await eraseUnrecorded(act, said)))
}

/** Writes a withheld scan to a new file. */
export async function runFetch(input: CommandInput): Promise<void> {
  const [nama = '', path = ''] = input.arguments
  const bytes = await runByDecree(input, (act) => openWithheld(act, nama))
  writeFileSync(path, bytes, { flag: 'wx', mode: 0o600 })
  console.log(`Pindaian ditulis ke ${path}, dan pengambilannya dicatat. Hapus berkas itu sesudah dipakai.`)
}

async function readPerson(): Promise<Spelling> {
  if (process.stdin.isTTY)
    console.log('Ketik tiga baris: NIK (kosong bila tidak ada), nama lengkap, tanggal lahir (TTTT-BB-HH).')
  const lines: string[] = []
  const typed = createInterface({ input: process.stdin })
  for await (const line of typed) if (lines.push(line.trim()) === 3) break
  typed.close()
  const [nik = '', nama_lengkap = '', tanggal_lahir = ''] = lines
  const isWhole = /\p{L}/u.test(nama_lengkap) && /^\d{4}-\d\d-\d\d$/.test(tanggal_lahir)
  if (!isWhole || (nik !== '' && !isSixteenDigits(nik))) throw new Problem('berkas.orang_kurang')
  return { nik, nama_lengkap, tanggal_lahir }
}
