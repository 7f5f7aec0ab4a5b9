import { statfs } from 'node:fs/promises'
import { asTypedHere } from '../../settings/own-command.mjs'
import { hasRecipient } from '../../../platform/cadangan/run-cadangan.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { askParties } from '../../install/ask-parties.ts'
import { askSambungan } from '../../install/ask-sambungan.ts'
import type { CheckedAddress } from '../../settings/check-address.ts'
import type { CommandInput } from '../command.ts'
import { makeFirstBackup, showRecoveryKey } from '../../install/first-backup.ts'
import {
  type Reach,
  type ReachWish,
  readParties,
  readReach,
  readRegencies,
  recordReach,
  tellReach,
} from '../../install/install-parties.ts'
import {
  ANSWERS,
  appointAdmin,
  findAdmin,
  formatClockQuestion,
  formatOwnAddress,
  inviteAdmin,
  readInstallation,
  recordInstallation,
  storeAddress,
} from '../../install/install-register.ts'
import { openSetara, type Setara } from '../../assembly/setara.ts'
import { openTerminal, type Terminal } from '../../adapters/terminal.ts'
import { writeCommand } from '../write-command.ts'
import { formatVillageName } from '../../../core/export/letterhead.ts'
import { askVillageNames, installVillage } from '../../install/install-village.ts'
import { createPlaceReader } from '../../install/read-place.ts'
import { formatOwnRegister } from '../../settings/remembered-register.mjs'
import { readOrigin } from '../../settings/origin.ts'

/** Enough for a regency of a million people, with its backups. */
const ROOM_BYTES = 20e9
const REGENCY_DIGITS = 4

/**
 * Sets up a register for real people: asks, checks each answer, and ends with the address to open and the next steps.
 * Run again, it offers the old answers.
 */
export async function run({ config, options }: CommandInput): Promise<void> {
  const flagged = readFlags(options)
  const terminal = openTerminal()
  let setara: Setara | null = null
  try {
    console.log('Memasang register untuk orang sungguhan. Enter menerima isi dalam kurung.\n')
    const notice = formatOwnRegister(config.data, process.env)
    if (notice) console.log(`${notice} Ctrl+C membatalkan pemasangan ini.\n`)
    await checkMachine(config.data, terminal)
    setara = await openSetara(config)
    if (setara.purpose !== 'nyata')
      throw new LaunchProblem(
        `Di ${config.data} sudah ada register berisi orang buatan.`,
        'Pakai folder lain: SETARA_DATA=/srv/setara npm run setara -- pasang',
      )
    const isNew = (await readInstallation(setara)).kode_wilayah === null
    const wilayah = setara.kode_desa ?? (await askPlace(setara, terminal))
    if (wilayah.length > REGENCY_DIGITS) return await setUpVillage(setara, wilayah, terminal)
    await askOperator(setara, wilayah, terminal)
    // a script answers by position, so only a human gets this question
    const isAsked = process.stdin.isTTY && !flagged.luar && !flagged.layanan
    const wish = isAsked ? await askParties(terminal, await readReach(setara), isNew) : flagged
    const reach = await recordReach(setara, wilayah, wish)
    const before = formatOwnAddress(config)
    const address = await terminal.ask(`Alamat situs [${before}]:`, (typed) =>
      ANSWERS.alamat(typed || before),
    )
    storeAddress(config, address)
    const { kontak } = await readInstallation(setara)
    await askSambungan({ ...config, alamat: address.alamat }, terminal, {
      kontak,
      isHuman: process.stdin.isTTY,
    })
    const link = await askAdmin(setara, { wilayah, alamat: address.alamat }, terminal)
    await startBackups(setara, terminal)
    console.log(tellNext(config.data, address, link, reach))
  } finally {
    terminal.close()
    await setara?.close()
  }
}

function readFlags({ pihak, melayani }: CommandInput['options']): ReachWish {
  return {
    luar: pihak === undefined ? undefined : readParties(pihak),
    layanan: melayani === undefined ? undefined : readRegencies(melayani),
  }
}

async function startBackups(setara: Setara, terminal: Terminal): Promise<void> {
  if (hasRecipient(setara.config.data)) return
  await showRecoveryKey(setara.config.data, terminal)
  console.log(await makeFirstBackup(setara))
}

/** What no answer can repair later: a wrong clock, a full disk. */
async function checkMachine(home: string, { ask }: Terminal): Promise<void> {
  const { bavail, bsize } = await statfs(home).catch(() => statfs('.'))
  const room = bavail * bsize
  if (room < ROOM_BYTES)
    console.log(`Sisa ruang hanya ${Math.floor(room / 1e9)} GB; untuk satu kabupaten siapkan 20 GB.`)
  await ask(`${formatClockQuestion()} [ya]`, (typed) => ANSWERS.jam(typed || 'ya'))
}

function hint(text: string | null): string {
  return text ? ` [${text}]` : ''
}

/** Asks whose register this is. Only a new one can be a village's. */
async function askPlace(setara: Setara, { ask }: Terminal): Promise<string> {
  const wilayah = loadWilayah()
  const { kode_wilayah: old } = await readInstallation(setara)
  const kode = await (old
    ? ask(`Kabupaten atau kota mana?${hint(wilayah.nama(old))}`, (typed) => ANSWERS.wilayah(typed || old))
    : ask('Kabupaten atau kota mana? Untuk satu desa saja, tulis "Desa" dan namanya.', createPlaceReader()))
  console.log(`  ${wilayah.path(kode).toReversed().join(', ')}`)
  return kode
}

async function setUpVillage(setara: Setara, kode_desa: string, terminal: Terminal): Promise<void> {
  const { config } = setara
  const links = await installVillage(setara, kode_desa, await askVillageNames(setara, terminal))
  await startBackups(setara, terminal)
  console.log(
    [
      `\nRegister ${formatVillageName(kode_desa)} terpasang.`,
      `Jalankan, atau mulai ulang bila sudah menyala: ${writeCommand('server --pekerja', config.data)}`,
      links.length > 0
        ? 'Lalu tiap orang membuka tautannya sendiri. Sekali pakai, berlaku 7 hari:'
        : `Lalu buka ${readOrigin(config).origin}/petugas`,
      ...links.map(({ who, link }) => `  ${who}:\n    ${link}`),
      asTypedHere('Panduannya: docs/panduan/register-desa.md'),
    ].join('\n'),
  )
}

/** Asks whom officers call when the machine has a problem. */
async function askOperator(setara: Setara, kode_wilayah: string, { ask }: Terminal): Promise<void> {
  const old = await readInstallation(setara)
  const pengelola = await ask(`Siapa yang mengelola mesin ini?${hint(old.pengelola)}`, (typed) =>
    ANSWERS.pengelola(typed || (old.pengelola ?? '')),
  )
  const kontak = await ask(`Telepon atau surelnya?${hint(old.kontak)}`, (typed) =>
    ANSWERS.kontak(typed || (old.kontak ?? '')),
  )
  await recordInstallation(setara, { kode_wilayah, pengelola, kontak })
}

/** The first administrator's link to sign in, also when an earlier one was never used; null when they have a key. */
async function askAdmin(
  setara: Setara,
  { wilayah, alamat }: { wilayah: string; alamat: string },
  { ask }: Terminal,
): Promise<string | null> {
  const known = await findAdmin(setara, wilayah)
  if (known) return known.hasKey ? null : inviteAdmin(setara, known.petugas_id, alamat)
  const nama = await ask('Nama administrator pertama?', ANSWERS.nama)
  const dasar = await ask('Nomor surat keputusan yang mengangkatnya?', ANSWERS.dasar)
  return appointAdmin(setara, { nama, dasar, wilayah, alamat })
}

function tellNext(
  home: string,
  { alamat, kurang }: CheckedAddress,
  link: string | null,
  reach: Reach,
): string {
  const steps = [
    `Jalankan: ${writeCommand('server --pekerja', home)}`,
    link === null
      ? `Buka ${alamat}/petugas`
      : `Kirim tautan ini kepada administrator. Sekali pakai, berlaku 7 hari:\n   ${link}`,
    'Beranda menuntun administrator, mulai dari mengundang tim. Tanpa pengawas, pengaduan tidak diterima.',
    `Sesudah kepala dinas masuk, akui akunnya; ia mengakui yang lain: ${writeCommand('petugas akui "NAMA"', home)}`,
    `Salin cadangannya ke luar mesin: ${writeCommand('cadangkan --jauh TUJUAN --kunci-jauh TUJUAN', home)}`,
  ]
  return [
    `\nTerpasang. Alamatnya: ${alamat}`,
    ...(kurang === '' ? [] : [`Masih kurang: ${kurang}`]),
    ...tellReach(reach),
    'Langkah berikut:',
    ...steps.map((step, n) => `${n + 1}. ${step}`),
    asTypedHere('Supaya selalu menyala: docs/operasi/pasang.md'),
    asTypedHere('Lebih lanjut: docs/operasi/README.md'),
  ].join('\n')
}
