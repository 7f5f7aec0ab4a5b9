import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import { addPetugas, invitePetugas } from '../../core/petugas/petugas-command.ts'
import { findRegency } from '../../core/wilayah/find-regency.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { type CheckedAddress, checkAddress } from '../settings/check-address.ts'
import type { Config } from '../settings/config.ts'
import { readOrigin } from '../settings/origin.ts'
import { rememberRegister } from '../settings/remembered-register.mjs'
import { formatMoment } from '../../platform/lib/words/format.ts'
import type { Setara } from '../assembly/setara.ts'
import { writeSettings } from '../settings/settings-file.ts'
import {
  type Installation,
  findInstallation,
  updateInstallation,
} from '../../platform/db/installation/installation-store.ts'
import { findRegionAdmin } from '../../core/petugas/petugas-store.ts'

/** What somebody answers to set up a register, and how each answer is read. They throw LaunchProblem. */
export const ANSWERS = {
  jam: requireRightClock,
  wilayah: (typed: string) => findRegency(loadWilayah(), typed),
  pengelola: lineReader(/\S{2}/, 'Tulis nama orang atau bagiannya, misalnya Deni, Diskominfo.'),
  kontak: lineReader(/^([+\d][\d ()-]{7,}|\S+@\S+\.\S+)$/, 'Contoh: 0812 3456 7890'),
  alamat: checkAddress,
  nama: lineReader(/^\D{3,}$/, 'Tulis nama lengkapnya.'),
  dasar: lineReader(/\d/, 'Contoh: SK 821/1/2026'),
} as const

export function formatClockQuestion(): string {
  const now = formatMoment('id', new Date(), { dateStyle: 'full', timeStyle: 'short' })
  return `Menurut mesin ini sekarang ${now} WIB. Benar?`
}

function requireRightClock(typed: string): void {
  if (!/^ya?$/i.test(typed))
    throw new LaunchProblem(
      'Semua tenggat dihitung dengan jam ini.',
      'Betulkan jam mesin dulu, lalu jawab ya.',
    )
}

function lineReader(shape: RegExp, example: string): (typed: string) => string {
  return (typed) => {
    if (shape.test(typed)) return typed
    throw new LaunchProblem('Belum bisa dibaca.', example)
  }
}

export async function readInstallation({ urls }: Pick<Setara, 'urls'>): Promise<Installation> {
  return withClient(urls.setara_migrasi, findInstallation)
}

export async function recordInstallation(
  { urls }: Pick<Setara, 'urls'>,
  installation: Installation,
): Promise<void> {
  await withClient(urls.setara_migrasi, (owner) => updateInstallation(owner, installation))
}

/** On this machine the site has the port of the server. */
export function formatOwnAddress({ alamat, port }: Config): string {
  const url = new URL(alamat)
  if (url.hostname === '127.0.0.1') url.port = String(port)
  return url.origin
}

/** Stores what the next start needs to know. */
export function storeAddress(config: Config, { alamat }: CheckedAddress): void {
  writeSettings(config.data, {
    SETARA_ALAMAT: alamat,
    SETARA_PROXY: alamat.startsWith('https:') ? 'ya' : 'tidak',
    ...(config.database_url !== '' && { DATABASE_URL: config.database_url }),
    ...(config.port !== 8080 && { SETARA_PORT: String(config.port) }),
  })
  rememberRegister(config.data, process.env)
}

/** An administrator of the regency, if it has one; rather one who has signed in and chosen a key. */
export async function findAdmin(
  { urls }: Pick<Setara, 'urls'>,
  kode: string,
): Promise<{ petugas_id: string; hasKey: boolean } | undefined> {
  return withClient(urls.setara_migrasi, (owner) => findRegionAdmin(owner, kode))
}

/** Appoints the first administrator. Returns the link with which they sign in. */
export async function appointAdmin(
  setara: Pick<Setara, 'db' | 'keystore' | 'config'>,
  { nama, dasar, wilayah, alamat }: { nama: string; dasar: string; wilayah: string; alamat: string },
): Promise<string> {
  const petugas_id = await addPetugas(setara, { nama, peran: 'admin_kabkota', wilayah, dasar })
  return inviteAdmin(setara, petugas_id, alamat)
}

/** A new link for an administrator; earlier ones stop working. */
export async function inviteAdmin(
  setara: Pick<Setara, 'db' | 'keystore' | 'config'>,
  petugas_id: string,
  alamat: string,
): Promise<string> {
  return readOrigin({ ...setara.config, alamat }).origin + (await invitePetugas(setara, petugas_id))
}
