import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { phrase } from '../../platform/lib/language.ts'
import { KRITERIA_262, type Kriteria262 } from '../../core/penduduk/keluarga.ts'
import type { Section } from '../../core/perkara/look.ts'

export const KRITERIA_WORDS: Readonly<Record<keyof Kriteria262, string>> = {
  tanpa_tempat_tinggal: 'Tidak punya tempat tinggal tetap',
  kepala_tidak_bekerja: 'Kepala keluarga tidak bekerja',
  khawatir_makan: 'Pernah khawatir tidak bisa makan',
  pangan_lebih_separuh: 'Belanja makanan lebih dari separuh',
  tanpa_belanja_pakaian: 'Tidak membeli pakaian setahun terakhir',
  lantai_tanah: 'Lantai tanah atau plesteran',
  dinding_bambu: 'Dinding bambu, kawat, atau kayu rendah',
  tanpa_jamban: 'Tidak punya jamban sendiri',
  listrik_450: 'Listrik 450 watt atau tanpa meteran',
}

interface Home {
  keluarga_id: string | null
  kode_kabkota: string
}

/**
 * A family's dwelling as the register had it before an instant, by default as it is: "6 dari 9", and the criteria by what was seen.
 * There is no number that decides.
 */
export async function lookHunian(
  act: Act,
  { keluarga_id, kode_kabkota }: Home,
  before: Date | null = null,
): Promise<Section[]> {
  const { rows } = await sql<Kriteria262 & { tanggal_sumber: string }>`
    select tanggal_sumber, ${sql.join(KRITERIA_262.map((kode) => sql.ref(kode)))} from hunian
    where keluarga_id = ${keluarga_id} and kode_kabkota = ${kode_kabkota}
      and (${before}::timestamptz is null or created_at < ${before}::timestamptz)
    order by versi desc limit 1`.execute(act.tx)
  const [seen] = rows
  if (!seen) return []
  const tell = (answer: boolean | null) =>
    KRITERIA_262.filter((kode) => seen[kode] === answer).map((kode) => phrase(KRITERIA_WORDS[kode]))
  const met = tell(true)
  const answers = [
    [phrase('Ya'), met.join('\n')],
    [phrase('Tidak'), tell(false).join('\n')],
    [phrase('Belum ditanyakan'), tell(null).join('\n')],
    [phrase('Dilihat'), seen.tanggal_sumber],
  ]
  return [
    {
      title: phrase('Kriteria Kepmensos 262: {jumlah} dari {semua}', {
        jumlah: met.length,
        semua: KRITERIA_262.length,
      }),
      rows: answers.filter(([, words]) => words !== ''),
    },
  ]
}
