import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { IndividuVersi } from '../../core/penduduk/individu.ts'
import { findNoKkBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import { findRelated, type Related } from './find-related.ts'
import { findKeterangan, type Keterangan } from './lintas/lintas-tasks.ts'
import type { OpenModel, PairWeight } from '../linkage/score-online.ts'
import { getPasangan, type Pasangan } from './pasangan-store.ts'
import { cellsOf } from './record-store.ts'

/** The purpose of opening the record; the person can read it. */
const PURPOSE: Keperluan = 'ganda'

/** One of the records, decrypted. */
export interface OpenRecord extends IndividuVersi {
  no_kk: string | null
  nomor_sementara: string | null
  isTersegel: boolean
  isMeninggal: boolean
  isTerdaftar: boolean
  jumlah_usulan: number
}

export interface OpenPasangan {
  pasangan: Pasangan
  /** The two records of the pair, then the additional ones that the officer asked for. */
  rekaman: readonly OpenRecord[]
  /** Other pairs that contain one of the two people. */
  related: readonly Related[]
  /** The related pairs whose third person is shown, in the order of `rekaman`. */
  juga: readonly Related[]
  /** How the current model scores the two records as they are today. */
  nilai: PairWeight
  /** Who said "the same", if this still waits for a second officer: another officer or this one. */
  menunggu: 'orang_lain' | 'diri' | null
  /** The answers of the two regencies, when the records are in different ones. */
  keterangan: readonly Keterangan[]
}

/** More columns than this would make the table hard to read. */
const MOST_BESIDE = 2

/**
 * Opens both records of a pair so that an officer can judge them, and on request the third people of the related
 * pairs `asked`. Each opened record gets an audit entry that the person can read, so only requested records are
 * opened. Problems: telaah.tidak_ada, individu.tidak_ada (one of the two is outside the session's scope).
 */
export async function openPasangan(
  act: Act,
  pasangan_id: string,
  padan: OpenModel,
  asked: readonly string[] = [],
): Promise<OpenPasangan> {
  const pasangan = await getPasangan(act, pasangan_id)
  const related = await findRelated(act, pasangan)
  const thirds = new Map(
    related.filter((one) => asked.includes(one.pasangan_id)).map((one) => [one.individu_id, one]),
  )
  const juga = [...thirds.values()].slice(0, MOST_BESIDE)
  const rekaman: OpenRecord[] = []
  for (const { individu_id } of [...pasangan.orang, ...juga]) rekaman.push(await openRecord(act, individu_id))
  const [a, b] = rekaman.map((one) => padan.encode(cellsOf(one)))
  if (!a || !b) throw new Problem('telaah.tidak_ada')
  const last = pasangan.terakhir
  const waits = pasangan.status === 'terbuka' && last?.putusan === 'sama'
  const menunggu = waits ? (last.petugas_id === act.actor.petugas_id ? 'diri' : 'orang_lain') : null
  const keterangan = pasangan.kode_kabkota_lain === null ? [] : await findKeterangan(act, pasangan_id)
  return { pasangan, rekaman, related, juga, nilai: padan.score(a, b), menunggu, keterangan }
}

async function openRecord(act: Act, individu_id: string): Promise<OpenRecord> {
  const fakta = await openIndividu(act, individu_id, PURPOSE)
  const { rows } = await sql<Omit<OpenRecord, keyof IndividuVersi | 'no_kk'>>`
    select nomor_sementara, protection_level = 'tersegel' as "isTersegel", status_hidup = 'meninggal' as "isMeninggal",
      terdaftar_sejak is not null as "isTerdaftar",
      (select count(*)::int from perkara u where u.individu_id = i.individu_id and u.kode_kabkota = i.kode_kabkota
        and u.jenis = 'usulan') as jumlah_usulan
    from individu i where individu_id = ${individu_id}`.execute(act.tx)
  const [row] = rows
  if (!row) throw new Problem('individu.tidak_ada')
  return { ...fakta, ...row, no_kk: (await findNoKkBulk(act, [individu_id])).get(individu_id) ?? null }
}
