import { dateOf } from '../../core/periode/wib.ts'
import { readPerkara } from '../../core/perkara/perkara-store.ts'
import type { Sanggahan } from '../../oversight/sanggahan/details.ts'
import { sanggahan } from '../../oversight/sanggahan/steps.ts'
import type { Act } from '../../platform/audit/act.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { formatTanggal } from '../../platform/lib/words/format.ts'
import { type Bahasa, fill, formatText, wordsIn } from '../../platform/lib/words/words.ts'
import type { Surat } from './surat.ts'
import { joinSentences, type Message, NO_MESSAGE } from './write-messages.ts'

/** What a letter says of an objection to its reader. It has nothing of the objector, nor his words. */
export interface LetterSanggahan extends Sanggahan {
  status: string
  jalur: string
}

/** By notice. */
export async function readLetterSanggahan(
  act: Act,
  notices: readonly Surat[],
): Promise<Map<string, LetterSanggahan>> {
  const told = notices.filter(({ kode }) => kode.startsWith('sanggahan.'))
  const ids = new Set(told.flatMap(({ perkara_id }) => perkara_id ?? []))
  const cases = ids.size === 0 ? [] : await readPerkara(act, sanggahan, [...ids])
  return new Map(
    cases.flatMap(({ perkara_id, status, jalur, rinci }) =>
      told
        .filter((one) => one.perkara_id === perkara_id)
        .map(({ kabar_id }) => [kabar_id, { ...rinci, status, jalur }] as const),
    ),
  )
}

/** What was said of her, and then how to answer or what came of it. */
export function writeSanggahan(bahasa: Bahasa, { kode }: Surat, stated: LetterSanggahan, now: Date): Message {
  const { sanggah: words } = wordsIn(bahasa).suratKabar
  const { status, jalur, alasan_sanggahan } = stated
  // a discriminatory claim is not repeated, and "lainnya" says no more than the heading
  const isNamed = status !== 'diskriminatif' && alasan_sanggahan !== 'lainnya'
  const claim = isNamed ? formatText(bahasa, `alasan_sanggahan.${alasan_sanggahan}`) : null
  if (kode === 'sanggahan.hasil') {
    const upheld = jalur === 'layak' ? words.layak : words.terbukti
    return {
      ...NO_MESSAGE,
      hasil: words.selesai,
      kata: claim,
      alasan:
        status === 'terbukti'
          ? upheld
          : joinSentences(status.startsWith('tidak_') && words.takTerbukti, words.tetap),
    }
  }
  const until = kode === 'sanggahan.jawab' && sayAnswerTime(bahasa, stated, now)
  return {
    ...NO_MESSAGE,
    hasil: words.judul,
    kata: joinSentences(claim, words.belumBerubah),
    alasan: joinSentences(until, words.cara, words.kunjungan),
  }
}

/** Until the letter has arrived, only the earliest last day is known. */
function sayAnswerTime(
  bahasa: Bahasa,
  { jawab_hari, jawab_sampai }: LetterSanggahan,
  now: Date,
): string | null {
  const { sanggah: words } = wordsIn(bahasa).suratKabar
  if (jawab_sampai !== null) return fill(words.sampai, { tanggal: formatTanggal(bahasa, jawab_sampai) })
  if (jawab_hari === null) return null
  const earliest = dateOf(new Date(now.getTime() + jawab_hari * DAY_MS))
  return fill(words.sejak, { hari: jawab_hari, tanggal: formatTanggal(bahasa, earliest) })
}
