import type pg from 'pg'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { isServed, listLayanan, recordLayanan, WHOLE_NATION } from '../../platform/db/installation/layanan.ts'
import { PIHAK, type Pihak, recordPihakLuar, listPihakLuar } from '../../platform/db/installation/pihak.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import { findRegency } from '../../core/wilayah/find-regency.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import type { Setara } from '../assembly/setara.ts'

/** The parties that are not on an installation, and the regencies that it serves. */
export interface Reach {
  luar: readonly Pihak[]
  layanan: readonly string[]
}

/** What somebody has said of it; the rest stays as it is. */
export type ReachWish = { readonly [K in keyof Reach]?: Reach[K] | undefined }

/** The absent parties, from the names of those that are present: `sendiri`, `semua`, or a list with commas. */
export function readParties(typed: string): Pihak[] {
  const names = splitList(typed).map((name) => name.replaceAll(' ', '_'))
  if (names.join() === 'semua') return []
  if (names.join() === 'sendiri') return [...PIHAK]
  const unknown = names.find((name) => !PIHAK.some((pihak) => pihak === name))
  if (names.length === 0 || unknown !== undefined)
    throw new LaunchProblem(
      `Pihak "${unknown ?? ''}" tidak dikenal.`,
      `Tulis sendiri, semua, atau beberapa dari ini dengan koma: ${PIHAK.join(', ')}.`,
    )
  return PIHAK.filter((pihak) => !names.includes(pihak))
}

/** The served regencies, from `semua` or from their names or codes with commas. */
export function readRegencies(typed: string): string[] {
  const names = splitList(typed)
  if (names.join() === 'semua') return [WHOLE_NATION]
  return (names.length > 0 ? names : ['']).map((name) => {
    try {
      return findRegency(loadWilayah(), name)
    } catch (error) {
      if (!(error instanceof LaunchProblem)) throw error
      throw new LaunchProblem(`Wilayah "${name}": ${error.message}`, error.langkah, error)
    }
  })
}

function splitList(typed: string): string[] {
  return typed
    .toLowerCase()
    .split(',')
    .flatMap((part) => part.trim() || [])
}

export function isAlone({ luar }: Pick<Reach, 'luar'>): boolean {
  return PIHAK.every((pihak) => luar.includes(pihak))
}

export function readReach({ urls }: Pick<Setara, 'urls'>): Promise<Reach> {
  return withClient(urls.setara_migrasi, async (owner) => {
    return { luar: await listPihakLuar(owner), layanan: await listLayanan(owner) }
  })
}

/**
 * Stores both answers at once, and returns what holds now. The regency of the register is always served; an office
 * that begins to work alone serves no other unless it says so. Throws LaunchProblem.
 */
export async function recordReach(
  setara: Pick<Setara, 'urls'>,
  home: string,
  wish: ReachWish,
): Promise<Reach> {
  const old = await readReach(setara)
  const luar = wish.luar ?? old.luar
  const isNarrowed = wish.luar !== undefined && isAlone({ luar }) && old.layanan.includes(WHOLE_NATION)
  const named = wish.layanan ?? (isNarrowed ? [] : old.layanan)
  const layanan = named.includes(WHOLE_NATION) ? [WHOLE_NATION] : [...new Set([home, ...named])].toSorted()
  await withClient(setara.urls.setara_migrasi, async (owner) => {
    await requireNobodyLeft(owner, layanan)
    await owner.query('begin')
    await recordPihakLuar(owner, luar)
    await recordLayanan(owner, layanan)
    await owner.query('commit')
  })
  return { luar, layanan }
}

/** People there would read that nobody works on their case, while these officers do. */
async function requireNobodyLeft(owner: pg.Client, layanan: readonly string[]): Promise<void> {
  const { rows } = await owner.query<{ kode: string }>(
    `select distinct left(kode_wilayah, 4) as kode from penugasan where peran in ('verifikator', 'kepala_opd')
       and (sampai is null or sampai > (jam() at time zone 'Asia/Jakarta')::date) order by 1`,
  )
  const left = rows.filter(({ kode }) => !isServed(layanan, kode))
  if (left.length === 0) return
  throw new LaunchProblem(
    `Masih ada kepala dinas atau verifikator di ${left.map(({ kode }) => loadWilayah().nama(kode)).join(', ')}.`,
    'Layani juga wilayah itu (--melayani), atau akhiri dulu penugasan mereka. Pihak dan wilayah belum diubah.',
  )
}

/** How this installation works, and what that asks of whoever set it up. */
export function tellReach({ luar, layanan }: Reach): string[] {
  const wilayah = loadWilayah()
  const places = layanan.map((kode) => (kode === WHOLE_NATION ? 'seluruh Indonesia' : wilayah.nama(kode)))
  const absent = luar.map((pihak) => pihak.replaceAll('_', ' ')).join(', ')
  return [
    `Melayani: ${places.join(', ')}.`,
    luar.length === 0
      ? 'Semua pihak bekerja di sini dengan akunnya sendiri.'
      : `Tidak bekerja di sini: ${absent}. Verifikator dan kepala dinas mencatat tindakan mereka dari suratnya.`,
    luar.includes('kementerian')
      ? 'Daftar yang disahkan tidak terkirim sendiri: dinas menyerahkannya ke kementerian, lalu mencatat jawabannya.'
      : 'Tanpa petugas kementerian, usulan berhenti sesudah disahkan. Angkat mereka (docs/operasi/pasang.md), atau ulangi dengan: pasang --pihak sendiri',
  ]
}
