import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { findAkar } from '../../core/penduduk/merged-store.ts'
import type { Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { OLD_SOURCE } from './berkas/old-codes.ts'
import { type PadanColumn, type StatusPadan, TAKEN_BACK } from './pemadanan.ts'
import { tellKematian } from './kematian/settle-kematian.ts'

/**
 * Roles that need the answer for a repair or a decision. People who visit or interview must not be influenced by it.
 */
const READERS: readonly string[] = ['operator_desa', 'verifikator', 'kepala_opd', 'pusdatin', 'dukcapil']

interface Row {
  status: StatusPadan
  kolom_beda: readonly PadanColumn[]
}

/** The task that follows from an answer of the civil registry, and the columns that differ. */
export function tellAnswer({ status, kolom_beda }: Row): string[][] {
  if (status === 'padan') return [[say('lihat_padan.jawaban'), say('lihat_padan.sama')]]
  const beda = kolom_beda.map((kolom) => say(`kolom_dibandingkan.${kolom}`)).join(', ')
  return [
    [say('label.tugas'), say(`tugas_padan.${status}`)],
    ...(beda ? [[say('lihat_padan.yang_berbeda'), beda]] : []),
  ]
}

/** The last answer of the civil registry about the person of a proposal, under the record that theirs was merged into. */
export async function lookPemadanan(act: Act, { individu_id, kode_kabkota }: Perkara): Promise<Section[]> {
  if (!READERS.includes(act.actor.peran) || individu_id === null) return []
  const { rows } = await sql<Row & { sumber: string }>`
    select status, kolom_beda, sumber from pemadanan
    where individu_id = ${await findAkar(act, individu_id)} and kode_kabkota = ${kode_kabkota}
      and (status <> 'belum_dicek' or sumber <> ${OLD_SOURCE})
    order by waktu desc, pemadanan_id limit 1`.execute(act.tx)
  const tell = {
    text: say('lihat_padan.catat_kabarnya'),
    href: `/petugas/individu/tellKematian?individu_id=${individu_id}`,
  }
  const mayTell = tellKematian.oleh.some((peran) => peran === act.actor.peran)
  return rows.map((row) => ({
    title: say('lihat_padan.catatan_sipil'),
    ...(row.status === 'meninggal' && { lead: 'matter' }),
    ...(row.status === 'padan' && { lead: 'background' }),
    rows: [
      ...(row.sumber === TAKEN_BACK
        ? [[say('lihat_padan.jawaban'), say('lihat_padan.ditarik')]]
        : tellAnswer(row)),
      ...(row.status === 'meninggal' && mayTell ? [[say('lihat_padan.kabar_duka'), tell]] : []),
    ],
  }))
}
