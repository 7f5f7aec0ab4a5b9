import type { PairWeight } from '../../linkage/score-online.ts'
import { FIELD_WORDS, sayBits } from './telaah-words.ts'

/** A step of the sum: its start and end, in bits. */
export interface WaterfallStep {
  nama: string
  dari: number
  ke: number
}

/**
 * The steps that lead to a score: the value before anything is known, what each field adds or subtracts, the evidence
 * for another person in the same household or region, and the total.
 */
export function stepsOf({ bits, fields }: PairWeight, prior: { m: number }): WaterfallStep[] {
  let at = Math.log2(prior.m)
  const steps: WaterfallStep[] = [{ nama: 'Awal', dari: 0, ke: at }]
  for (const { kolom, taraf, bits: own } of fields) {
    if (taraf === 'kosong') continue
    steps.push({ nama: FIELD_WORDS[kolom] ?? kolom, dari: at, ke: at + own })
    at += own
  }
  if (Math.abs(bits - at) >= 0.05) steps.push({ nama: 'Mungkin serumah atau sedaerah', dari: at, ke: bits })
  return [...steps, { nama: 'Jumlah', dari: 0, ke: bits }]
}

const ROW_PX = 48
const NAME_BASELINE_PX = 16
const BAR_TOP_PX = 24
const BAR_HEIGHT_PX = 14

/**
 * Draws the steps as bars on the server. Each bar begins where the previous one ended, and its value is written above
 * it. Bars that subtract are hollow, so that colour is not needed to understand them. The table beside the chart has
 * the same data.
 */
export function Waterfall({ langkah, temuan }: { langkah: readonly WaterfallStep[]; temuan: string }) {
  const ends = langkah.flatMap(({ dari, ke }) => [dari, ke])
  const low = Math.min(0, ...ends)
  const width = Math.max(1, Math.max(0, ...ends) - low)
  const percent = (bits: number) => `${((bits / width) * 100).toFixed(2)}%`
  return (
    <svg
      class="grafik"
      role="img"
      aria-labelledby="bobot-judul bobot-temuan"
      width="100%"
      height={langkah.length * ROW_PX}
    >
      <title id="bobot-judul">Bobot setiap data</title>
      <desc id="bobot-temuan">{temuan}</desc>
      {langkah.map(({ nama, dari, ke }, at) => (
        <>
          <text x="0" y={at * ROW_PX + NAME_BASELINE_PX}>{`${nama}: ${sayBits(ke - dari)}`}</text>
          <rect
            x={percent(Math.min(dari, ke) - low)}
            y={at * ROW_PX + BAR_TOP_PX}
            width={percent(Math.max(Math.abs(ke - dari), width / 200))}
            height={BAR_HEIGHT_PX}
            {...(ke < dari && { class: 'lawan' })}
          />
        </>
      ))}
    </svg>
  )
}
