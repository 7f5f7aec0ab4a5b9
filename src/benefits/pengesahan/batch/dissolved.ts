import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { PengesahanRow, SebabBubar } from '../pengesahan-store.ts'

/** Why a dissolved batch is gone, and that its letter is void. */
export async function formatDissolved(act: Act, batch: PengesahanRow): Promise<string> {
  const why = formatReason(batch.sebab_bubar ?? (await findFormerReason(act, batch)))
  const { nomor_surat: nomor } = batch
  return nomor === null ? why : `${why} ${say('lihat_pengesahan.surat_batal', { nomor })}`
}

function formatReason(sebab: SebabBubar): string {
  switch (sebab) {
    case 'terlambat':
      return say('lihat_pengesahan.bubar_lewat')
    case 'kurang':
      return say('lihat_pengesahan.bubar_kurang')
    case 'keliru':
      return say('lihat_pengesahan.bubar_lebih')
    case 'tidak_ditandatangani':
      return say('lihat_pengesahan.bubar_tanpa_tanda_tangan')
    case 'tanpa_sebab':
      return say('lihat_pengesahan.bubar_tanpa_sebab')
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
