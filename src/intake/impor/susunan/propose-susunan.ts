import type { FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { explainFault } from '../../../platform/lib/formats/table/table-fault.ts'
import type { RelationCodes } from '../../../core/penduduk/cells/code-tables.ts'
import { withUnreadSettled } from '../../../core/table/checks/ask-checks.ts'
import { isAid } from '../../../core/table/vocabulary/mark-words.ts'
import { PLAIN } from '../list-kinds.ts'
import { GUARD } from '../read/guard-answers.ts'
import { DAFTAR } from '../read/layout/sections.ts'
import { isGone } from '../read/layout/titles.ts'
import { surveyFile, type Waiting } from '../account/survey-file.ts'
import { type Layout, layOut } from '../read/layout/lay-out.ts'
import { assumeHead, formatHeads } from '../read/layout/said-heads.ts'
import { type Susunan } from '../read/layout/susunan.ts'
import { withDaysOfDeath } from './guess-days.ts'
import { guessSusunan, type Sender } from './guess-susunan.ts'
import type { Confirmed } from './susunan-store.ts'
import { answerSheet } from './fill-sheet.ts'
import { knownColumns } from './keep-mapping.ts'

/** What the sender says about a file. It stands above every guess. */
export type Said = Partial<
  Pick<
    Susunan,
    'kode_desa' | 'lembar' | 'tersembunyi' | 'kk_turun' | 'bulan_dulu' | 'kata' | 'desa' | 'jawaban' | 'jenis'
  >
>

/** How a file arrives. */
export interface Sending {
  said?: Said | undefined
  /** A person sends it on a page. */
  canAsk?: boolean | undefined
  /** Its program takes the columns as they are recognised. */
  acceptsColumns?: boolean | undefined
}

interface Proposing extends Sender, Sending {
  kamus: RelationCodes
  /** What was confirmed for a file with this head; null when nothing was. */
  findKnown?: ((layout: Layout) => Promise<Confirmed | null>) | undefined
}

/** For a check and for storing alike. Null when the file can't be read or has no head: the check says why. */
export async function proposeSusunan(source: FileSource, sent: Proposing): Promise<Waiting | null> {
  const input = sent.canAsk ? sent : { ...sent, said: withImplied(sent) }
  try {
    const { jawaban = {} } = input.said ?? {}
    const layout = await layOut(source, formatHeads(jawaban) ? { jawaban } : null)
    const known = layout.headings.some(Boolean) ? ((await input.findKnown?.(layout)) ?? null) : null
    const fresh = guessSusunan(layout, input)
    const kolom = fresh && known && knownColumns(known.susunan, fresh)
    const guess = kolom ? guessSusunan(layout, input, kolom) : fresh
    if (!guess) {
      // on a sheet its sender sees that row, and can name the columns herself
      const head = input.canAsk && !formatHeads(jawaban) && assumeHead(layout.sheets)
      const said = { ...input.said, jawaban: { ...jawaban, ...head } }
      return head ? await proposeSusunan(source, { ...input, said }) : null
    }
    const list = [input.kamus, known?.kamus, guess.kamus].includes('dtks') ? 'dtks' : 'siak'
    const dipastikan = (kolom && known.susunan.dipastikan) || []
    const said = {
      ...input.said,
      ...(input.said?.lembar && { hanya_arsip: false }),
      dipastikan,
      ...(!input.canAsk && { oleh_program: true }),
    }
    const answer = (proposed: Susunan) =>
      answerSheet(jawaban, { susunan: { ...proposed, ...said }, kamus: list }, layout)
    // dates and cards are judged in the columns that the sender names
    const chosen = answer(guess.susunan).susunan.kolom
    const isOther = chosen.some((one, n) => one !== guess.susunan.kolom[n])
    const judged = (isOther && guessSusunan(layout, input, chosen)) || guess
    const { susunan, kamus } = answer(judged.susunan)
    const isNewKamus = kamus !== input.kamus && kamus !== known?.kamus && kamus !== jawaban['kamus']
    // the order is judged for each file; when this one does not show it and the last was month first, we ask
    const isNewOrder = known ? judged.isOrderOpen && known.susunan.bulan_dulu : susunan.bulan_dulu
    const isOrderSaid = input.said?.bulan_dulu !== undefined || jawaban['bulan_dulu'] !== undefined
    const isNewGuess = known?.susunan.ditebak?.some(
      (n) => chosen[n] !== known.susunan.kolom[n] && !(`kolom.${n}` in jawaban),
    )
    const isUnsure = guess.isUnsure || isNewGuess || isNewKamus || (isNewOrder && !isOrderSaid)
    const dated = {
      ...withDaysOfDeath(susunan, layout, guess.columns),
      ragu: isUnsure && !input.acceptsColumns,
    }
    const read = await surveyFile({ layout, guess, susunan: dated, kamus }, input)
    const proposed = { susunan: { ...dated, tanya: !read.account.isWhole }, kamus }
    return { ...read, ...proposed, proposed }
  } catch (error) {
    if (explainFault(error) === null) throw error
    return null
  }
}

/** What a program's parameters say that a page has fields for: the kind of list, its village, and that an unread column decides nothing. */
function withImplied({ said = {}, tujuan }: Proposing): Said {
  const { jawaban = {}, kode_desa } = said
  const daftar = tujuan === 'register' ? (jawaban[DAFTAR] ?? '') : ''
  const jenis = isAid(daftar) ? 'penerima' : isGone(daftar) ? 'pergi' : null
  const implied = {
    ...(kode_desa && { kode_desa }),
    ...(jawaban[GUARD.setAside] && { [DAFTAR]: PLAIN[tujuan] }),
  }
  return { ...said, ...(jenis && { jenis }), jawaban: { ...implied, ...withUnreadSettled(jawaban) } }
}
