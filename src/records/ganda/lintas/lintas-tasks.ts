import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { sortByNeed } from '../triage/neediest-first.ts'
import { readStakes } from '../../../core/kepesertaan/stakes.ts'

/**
 * Roles that are told when a person of their region may also be registered in another regency, and that can answer.
 */
export const PERAN_LINTAS = ['operator_desa', 'verifikator'] as const

/** The possible answers of an officer. They decide nothing: Pusdatin reads them beside the two records. */
export const KABAR = ['tinggal_di_sini', 'sudah_pindah', 'orang_lain', 'belum_tahu'] as const
export type Kabar = (typeof KABAR)[number]

/** The task of one regency. About the other record it says only the regency and which columns agree. */
export interface TugasLintas {
  pasangan_id: string
  /** The record in this regency. */
  individu_id: string
  kode_desa: string
  kode_kabkota: string
  kode_kabkota_lain: string
  asal: 'ganda' | 'nik'
  kolom_sama: string[]
  /** YYYY-MM-DD. After this day the task is shown as late; nothing else happens. */
  batas: string
  created_at: Date
  /** `sama`: two officers of Pusdatin decided that it is one person. */
  status: 'terbuka' | 'sama'
  /** The latest answer of this regency. */
  kabar: Kabar | null
  /** True while an answer is needed: there is none yet, the last one was "not known", or the decision asked again. */
  menunggu: boolean
}

export const LINTAS_PER_PAGE = 25

export interface ListedLintas extends TugasLintas {
  /** It waits, and aid or a proposal depends on the record here. Only then does `batas` count. */
  isDue: boolean
}

/**
 * A page of tasks. `jumlah` is the total, `menunggu` how many are waiting. With `luang`: only those of this village that
 * wait without a deadline.
 */
export async function listTugasLintas(
  act: Act,
  halaman: number,
  luang?: string,
): Promise<{ jumlah: number; menunggu: number; baris: ListedLintas[] }> {
  const all = await readTugasLintas(act)
  const spare = all.filter((one) => one.menunggu && !one.isDue && one.kode_desa === luang)
  const rows = luang ? await sortByNeed(act, luang, spare) : all
  return {
    jumlah: rows.length,
    menunggu: rows.filter(({ menunggu }) => menunggu).length,
    baris: rows.slice((halaman - 1) * LINTAS_PER_PAGE, halaman * LINTAS_PER_PAGE),
  }
}

/**
 * The tasks in the session's region, the due ones first. Only what this session sees makes one due: a deadline must tell
 * neither of a secret proposal nor of aid in the other regency.
 */
export async function readTugasLintas(act: Act): Promise<ListedLintas[]> {
  const { rows } = await sql<TugasLintas>`select * from tugas_lintas_wilayah()
    order by menunggu desc, status = 'sama' desc, created_at, pasangan_id`.execute(act.tx)
  const waiting = rows.filter(({ menunggu }) => menunggu)
  const atStake = new Set<string>()
  for (const [kode_kabkota, own] of Map.groupBy(waiting, (row) => row.kode_kabkota)) {
    const ids = own.map(({ individu_id }) => individu_id)
    for (const [id, { isAwaited, carries }] of await readStakes(act, kode_kabkota, ids))
      if (isAwaited || carries.length > 0) atStake.add(id)
  }
  return rows
    .map((row) => ({ ...row, isDue: row.menunggu && atStake.has(row.individu_id) }))
    .toSorted((a, b) => Number(b.isDue) - Number(a.isDue))
}

/**
 * One task. Throws `lintas.tidak_ada`, also when it is out of scope, decided, or hidden because somebody was sealed.
 */
export async function getTugasLintas(act: Act, pasangan_id: string): Promise<TugasLintas> {
  const { rows } = await sql<TugasLintas>`select * from tugas_lintas_wilayah(${pasangan_id})`.execute(act.tx)
  const [row] = rows
  if (!row) throw new Problem('lintas.tidak_ada')
  return row
}

/**
 * Stores an officer's answer to a task. It decides nothing. Problems: lintas.tidak_ada, masukan.tidak_sah (the id
 * belongs to another answer).
 */
export const tellLintas = defineOfficeAct('pasangan', 'tellLintas', {
  correction: 'again',
  oleh: PERAN_LINTAS,
  isClaimedLast: true,
  fields: { pasangan_id: Uuid, kabar: Type.Enum([...KABAR]) },
  async run(act, { peristiwa_id: keterangan_id, pasangan_id, kabar }) {
    const { petugas_id, peran } = act.actor
    const task = await getTugasLintas(act, pasangan_id)
    const { kode_desa, kode_kabkota, kode_kabkota_lain, individu_id } = task
    const { rows } = await sql<{ sama: boolean }>`
      select pasangan_id = ${pasangan_id} and kabar = ${kabar} and petugas_id = ${petugas_id} as sama
      from lintas_keterangan where keterangan_id = ${keterangan_id}`.execute(act.tx)
    if (rows[0]?.sama) return
    if (rows[0]) throw new Problem('masukan.tidak_sah', { isian: 'peristiwa_id' })
    const tugas = requireTugas(act, kode_desa)
    const row = { keterangan_id, pasangan_id, kabar, petugas_id, peran, tugas, kode_kabkota }
    await insertRows(act.tx, 'lintas_keterangan', [row])
    const isi = { pasangan_id, kabar, kode_kabkota_lain }
    await recordAudit(act, { jenis: 'lintas.tell_lintas', kode_kabkota, subject_id: individu_id, isi })
  },
})

export interface Keterangan {
  kode_kabkota: string
  kabar: Kabar
  peran: string
  waktu: Date
}

/** The answers of both regencies about a pair, newest first. */
export async function findKeterangan(act: Act, pasangan_id: string): Promise<Keterangan[]> {
  const { rows } = await sql<Keterangan>`
    select kode_kabkota, kabar, peran, waktu from lintas_keterangan
    where pasangan_id = ${pasangan_id} order by waktu desc, keterangan_id`.execute(act.tx)
  return rows
}
