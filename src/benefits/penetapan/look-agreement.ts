import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import { KRITERIA_262 } from '../../core/penduduk/keluarga/keluarga.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import type { BlindAnswer } from './compare-answers.ts'

/** Who interviewed sees their own interviews (row-level security); who oversees the visits sees those of their region. */
export const AGREEMENT_READERS = ['perguruan_tinggi', 'kepala_opd', 'auditor', 'pusdatin'] as const

interface Row {
  perkara_id: string
  waktu: Date
  hasil: string
  jawaban: Readonly<Record<string, BlindAnswer>>
}

/** The interviews that agreement is counted over: the last ones. */
const MOST = 1000
const SHOWN = 50

/** How often interviews and visits had the same answer, by question, then interview by interview. */
export async function lookAgreement({ tx }: Act): Promise<Section[]> {
  const { rows } = await sql<Row>`
    select perkara_id, waktu, hasil, jawaban from verifikasi
    where jenis = 'mutu' and jawaban is not null order by waktu desc, perkara_id limit ${MOST}`.execute(tx)
  const questions = KRITERIA_262.map((kode): Cell[] => {
    const answers = rows.flatMap(({ jawaban }) => jawaban[kode] ?? [])
    const { both, same } = count(answers)
    return [
      textOf('id', `kantor.isi_kolom.${kode}`),
      String(both),
      both === 0 ? 'belum ada' : `${Math.round((same / both) * 100)}%`,
      tellKappa(answers),
    ]
  })
  const interviews = rows.slice(0, SHOWN).map(({ perkara_id, waktu, hasil, jawaban }): Cell[] => {
    const { both, same } = count(Object.values(jawaban))
    const other = KRITERIA_262.filter((kode) => jawaban[kode]?.sama === false)
    return [
      kodeOf(perkara_id),
      dateOf(waktu),
      hasil === 'lolos' ? 'sesuai' : 'dikunjungi lagi',
      `${same} dari ${both}`,
      other.map((kode) => textOf('id', `kantor.isi_kolom.${kode}`)).join('\n'),
    ]
  })
  return [
    {
      title: `Jawaban yang sama dengan kunjungan petugas: ${rows.length} wawancara`,
      columns: ['Pertanyaan', 'Dibandingkan', 'Sama', 'κ Cohen'],
      rows: questions,
    },
    {
      title: 'Wawancara terakhir',
      columns: ['Kasus', 'Tanggal', 'Hasil', 'Sama', 'Berbeda'],
      rows: interviews,
    },
  ]
}

function count(answers: readonly BlindAnswer[]): { both: number; same: number } {
  const compared = answers.filter(({ sama }) => sama !== null)
  return { both: compared.length, same: compared.filter(({ sama }) => sama).length }
}

/** Cohen's κ: how far the agreement exceeds what chance would give with the same shares of yes. */
function tellKappa(answers: readonly BlindAnswer[]): string {
  const compared = answers.filter(({ sama }) => sama !== null)
  if (compared.length === 0) return 'belum ada'
  const shareOf = (counts: (one: BlindAnswer) => boolean) => compared.filter(counts).length / compared.length
  const interview = shareOf(({ jawab }) => jawab)
  const visit = shareOf(({ jawab, sama }) => jawab === sama)
  const chance = interview * visit + (1 - interview) * (1 - visit)
  if (chance === 1) return 'tidak terhitung: semua jawaban sama'
  const kappa = (shareOf(({ sama }) => sama === true) - chance) / (1 - chance)
  return formatAngka('id', kappa, {
    minimumFractionDigits: 2,
    maximumFractionDigits: 2,
    signDisplay: 'negative',
  })
}
