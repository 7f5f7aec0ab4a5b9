import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { findByNikBulk } from '../../../core/penduduk/nik-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import type { ComparedRow } from '../../../core/perkara/unggahan/compared-rows.ts'
import { findMeant } from '../../../records/linkage/compare/judge-name.ts'
import type { UnmaskedList } from './unmask-peserta.ts'
import { findInsured } from '../tempat.ts'
import { checkAbsent, markCompared } from '../../../core/perkara/unggahan/mark-rows.ts'
import type { SheetResults } from '../../../core/table/sheet-results.ts'

export type ComparedMember = ComparedRow & { isActive: boolean }

/** BPJS's list beside the ledger. Only its `baru` rows are stored. */
export async function comparePeserta(
  act: Act,
  kode_kabkota: string,
  { rows, inactive, unmasked }: UnmaskedList,
): Promise<ComparedMember[]> {
  const all = [...rows, ...inactive].map((row) => ({
    ...row,
    nomor: row.nik,
    nik: unmasked.get(row) ?? row.nik,
  }))
  const owners = await findByNikBulk(
    act,
    all.map(({ nik }) => nik),
  )
  const idOf = (nik: string): string | undefined =>
    owners.get(nik)?.kode_kabkota === kode_kabkota ? owners.get(nik)?.individu_id : undefined
  const insured = await findInsured(
    act,
    kode_kabkota,
    all.flatMap(({ nik }) => idOf(nik) ?? []),
  )
  const judgeName = await openNameJudge(
    act,
    kode_kabkota,
    all.flatMap(({ nik, nama }) => (nama && idOf(nik)) || []),
  )
  const [yes, no] = [say('unggahan.peserta.dijamin'), say('unggahan.peserta.tidak')]
  const none = say('unggahan.peserta.belum')
  const [added, stays] = [say('unggahan.peserta.baru'), say('unggahan.peserta.tetap')]
  return all.map(({ baris, lembar, nomor, nik, nama }, at) => {
    const [individu_id, isActive] = [idOf(nik), at < rows.length]
    const row = { baris, lembar, nomor, nama, individu_id, isActive, after: isActive ? yes : no }
    if (individu_id === undefined) return { ...row, kind: 'tak_ada' }
    const name = judgeName(individu_id, nama)
    const isAlike = name.isAlike || nomor !== nik
    if (name.isStranger) return { ...row, kind: 'ragu' }
    if (insured.has(individu_id) === isActive) return { ...row, isAlike, kind: 'sama' }
    if (isActive) return { ...row, isAlike, kind: 'baru', before: none, effect: added, movesAid: true }
    return { ...row, isAlike, kind: 'berubah', before: yes, effect: stays }
  })
}

/** Puts the comparison beside its rows, and names those who were insured on the list's day and are not in it. */
export async function markPeserta(
  act: Act,
  sheet: SheetResults,
  { kode_kabkota, tanggal }: { kode_kabkota: string; tanggal: string },
  compared: readonly ComparedMember[],
): Promise<void> {
  markCompared(sheet, compared, ({ kind, isActive }) => {
    if (isActive) return null
    const text = say('unggahan.peserta.tidak')
    return kind === 'berubah'
      ? { kind: 'dilihat', text: `${text}. ${say('unggahan.peserta.tetap')}` }
      : { kind: 'keluar', text }
  })
  const named = new Set(compared.map(({ individu_id }) => individu_id))
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from pbi_tempat
    where kode_kabkota = ${kode_kabkota} and individu_id is not null and aktif_sejak <= ${tanggal}`.execute(
    act.tx,
  )
  const ids = rows.map(({ individu_id }) => individu_id).filter((id) => !named.has(id))
  await checkAbsent(act, sheet, { ids, kode_kabkota }, (jumlah) =>
    say('hasil_baris.tak_tercantum', { jumlah }),
  )
}

/** Returns a function that compares a row's name with that of one of these people. Only a sealed person's is decrypted. */
export async function openNameJudge(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<(individu_id: string, nama: string) => { isStranger: boolean; isAlike: boolean }> {
  const { rows } = await sql<{ individu_id: string; nama_lengkap: string }>`
    select individu_id, nama_lengkap from individu
    where individu_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota} and nama_lengkap is not null`.execute(
    act.tx,
  )
  const open = new Map(rows.map((row) => [row.individu_id, row]))
  const sealed = await findFaktaBulk(
    act,
    ids.filter((id) => !open.has(id)),
  )
  return (individu_id, nama) => {
    const holder = open.get(individu_id) ?? sealed.get(individu_id)
    if (!holder) return { isStranger: false, isAlike: false }
    const { meant, isAlike } = findMeant(nama, [holder])
    return { isStranger: meant.length === 0, isAlike }
  }
}
