import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { phrase } from '../../platform/lib/language.ts'
import type { PengesahanRow, SebabBubar } from './pengesahan-store.ts'

/** Why a dissolved batch is gone, and that its letter is void. */
export async function formatDissolved(act: Act, batch: PengesahanRow): Promise<string> {
  const why = formatReason(batch.sebab_bubar ?? (await findFormerReason(act, batch)))
  const { nomor_surat: nomor } = batch
  return nomor === null
    ? why
    : `${why} ${phrase('Surat {nomor} tidak berlaku, juga bila sudah ditandatangani.', { nomor })}`
}

function formatReason(sebab: SebabBubar): string {
  switch (sebab) {
    case 'terlambat':
      return phrase(
        'Dibubarkan karena suratnya belum disahkan saat masanya ditutup. Isinya ikut bulan berikutnya.',
      )
    case 'kurang':
      return phrase('Dibubarkan kepala dinas karena masih ada yang harus ikut.')
    case 'keliru':
      return phrase('Dibubarkan kepala dinas karena ada yang tidak boleh ikut.')
    case 'tidak_ditandatangani':
      return phrase('Dibubarkan kepala dinas karena suratnya tidak ditandatangani.')
    case 'tanpa_sebab':
      return phrase('Dibubarkan kepala dinas, tanpa menyebut sebabnya.')
  }
}

/** Earlier versions stored no reason, but the steps of the cases show whether the month's close did it. */
async function findFormerReason(
  { tx }: Act,
  { pengesahan_id, kode_kabkota }: PengesahanRow,
): Promise<SebabBubar> {
  const { rows } = await sql`select from pengesahan_butir b
    join peristiwa e on e.perkara_id = b.perkara_id and e.kode_kabkota = b.kode_kabkota
    where b.pengesahan_id = ${pengesahan_id} and b.kode_kabkota = ${kode_kabkota}
      and e.acuan = b.pengesahan_id and e.tindakan = 'rollOver' limit 1`.execute(tx)
  return rows.length > 0 ? 'terlambat' : 'tanpa_sebab'
}
