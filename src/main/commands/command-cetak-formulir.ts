import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { CariDesa, type FoundVillage } from '../../core/wilayah/village-search.ts'
import { renderFormulir } from '../../channels/citizen/paper/print-form.ts'
import { isSenderName } from '../../channels/citizen/sms/gateway/smpp-address.ts'
import { hasSms } from '../settings/carriers.ts'
import { BAHASA } from '../../platform/lib/words/words.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import type { CommandInput } from './command.ts'
import { readChoice, readNumber, wrong } from './option.ts'

const MOST_SHEETS = 500

/** Needs no database: the form numbers are random, and become a case only when a form is typed in. */
export async function run({ config, options, switches }: CommandInput): Promise<void> {
  const bahasa = readChoice(options, 'bahasa', BAHASA)
  const jumlah = readNumber(options, 'jumlah', 1, MOST_SHEETS)
  const desa = options['desa'] === undefined ? null : findDesa(options['desa'])
  const isLarge = switches.has('besar')
  const name = ['formulir', desa?.kode, bahasa, isLarge && 'besar'].filter(Boolean).join('-')
  const path = resolve(options['ke'] ?? join(config.data, 'cetak', `${name}.pdf`))
  const nomorSms = isSenderName(config.smpp_nomor) ? '' : config.smpp_nomor
  const pdf = await renderFormulir({ bahasa, desa, isLarge, jumlah, nomorSms, hasSms: hasSms(config) })
  await mkdir(dirname(path), { recursive: true })
  await writeFile(path, pdf)
  console.log(`${jumlah} formulir ditulis ke ${path}. Tiap lembar punya nomor sendiri: jangan difotokopi.`)
}

function findDesa(typed: string): FoundVillage {
  const desa = new CariDesa(loadWilayah()).findOnly(typed)
  if (desa) return desa
  throw wrong('desa', 'kode satu desa, 10 angka, misalnya 3201011003')
}
