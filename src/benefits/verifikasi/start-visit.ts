import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { Kriteria } from './record-verifikasi-lapangan.ts'
import { visitToday } from './verifikasi.ts'

interface VisitStart {
  values: Readonly<Record<string, string>>
  sections: readonly Section[]
}

const CRITERIA = Object.keys(Kriteria.properties)

/**
 * How a field officer's form begins. A family is proposed person by person, but its home is seen once: for the second
 * member, the answers of the same day stand there already.
 */
export async function startVisit(
  act: Act,
  { keluarga_id, kode_kabkota }: Pick<Perkara, 'keluarga_id' | 'kode_kabkota'>,
): Promise<VisitStart> {
  const today = visitToday(act)
  if (keluarga_id === null) return { values: today, sections: [] }
  const { rows } = await sql<Readonly<Record<string, boolean | null>>>`
    select ${sql.join(CRITERIA.map((name) => sql.ref(name)))},
      sumber = 'verifikasi' and tanggal_sumber = ${dateOf(act.now)}::date as "isToday"
    from hunian where keluarga_id = ${keluarga_id} and kode_kabkota = ${kode_kabkota}
    order by versi desc limit 1`.execute(act.tx)
  const [{ isToday, ...home } = {}] = rows
  if (!isToday) return { values: today, sections: [] }
  const seen = Object.entries(home).flatMap(([name, answer]) =>
    answer === null ? [] : [[`kriteria.${name}`, String(answer)]],
  )
  return { values: { ...today, ...Object.fromEntries(seen) }, sections: [SEEN] }
}

const SEEN: Section = {
  title: 'Rumahnya sudah dilihat hari ini',
  rows: [['Kriteria', 'terisi dari kunjungan kepada keluarganya. Periksa lagi sebelum menyimpan.']],
}
