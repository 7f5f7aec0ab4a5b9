import type { Keystore } from '../../../platform/keys/keys.ts'
import type { FileSource } from '../../../platform/lib/formats/csv-file.ts'
import { explainFault } from '../../../platform/lib/formats/table-fault.ts'
import { wordKey } from '../../../core/penduduk/cell.ts'
import type { RelationCodes } from '../../../core/penduduk/code-tables.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { ALL_ROWS } from '../../../core/table/table-splits.ts'
import { type Survey, surveyFile } from '../account/survey-file.ts'
import { type Kolom, PART_COLUMNS } from '../read/column-names.ts'
import { type Layout, layOut } from '../read/lay-out.ts'
import { hasPlace, type Susunan } from '../read/susunan.ts'
import { applyAnswers } from './apply-answers.ts'
import { type Guess, guessSusunan, type Sent } from './guess-susunan.ts'
import type { Confirmed } from './susunan-store.ts'
import { askUnread } from './ask-unread.ts'

/** What the sender says about a file. It stands above every guess. */
export type Said = Partial<
  Pick<
    Susunan,
    'kode_desa' | 'lembar' | 'tersembunyi' | 'kk_turun' | 'bulan_dulu' | 'kata' | 'desa' | 'jawaban' | 'jenis'
  >
>

/** How a file would be read, and what that gives. */
export interface Plan extends Confirmed, Survey {
  layout: Layout
  guess: Guess
  /** An officer of the region has confirmed these columns before. */
  isKnown: boolean
  /** Nothing is stored before somebody confirms this, also in a script. */
  isUnsure: boolean
}

interface Proposing extends Sent {
  wilayah: WilayahList
  kamus: RelationCodes
  said?: Said | undefined
  /** A person sends it on a page. */
  canAsk?: boolean | undefined
  /** What was confirmed for a file with this head; null when nothing was. */
  findKnown?: ((layout: Layout) => Promise<Confirmed | null>) | undefined
}

/** For a check and for storing alike. Null when the file can't be read or has no head: the check says why. */
export async function proposeSusunan(source: FileSource, input: Proposing): Promise<Plan | null> {
  try {
    const layout = await layOut(source)
    const known = layout.headings.some(Boolean) ? ((await input.findKnown?.(layout)) ?? null) : null
    const fresh = guessSusunan(layout, input)
    const kolom = fresh && known && knownColumns(known.susunan, fresh)
    const guess = kolom ? guessSusunan(layout, input, kolom) : fresh
    if (!guess) return null
    const list = [input.kamus, known?.kamus, guess.kamus].includes('dtks') ? 'dtks' : 'siak'
    const { jawaban = {} } = input.said ?? {}
    const dipastikan = kolom ? listConfirmed(known.susunan, input.canAsk) : []
    const answer = (proposed: Susunan) =>
      applyAnswers(
        jawaban,
        {
          susunan: {
            ...proposed,
            ...input.said,
            ...(input.said?.lembar && { hanya_arsip: false }),
            dipastikan,
          },
          kamus: list,
        },
        layout,
      )
    // dates and cards are judged in the columns that the sender names
    const chosen = answer(guess.susunan).susunan.kolom
    const isOther = chosen.some((one, n) => one !== guess.susunan.kolom[n])
    const judged = (isOther && guessSusunan(layout, input, chosen)) || guess
    const { susunan, kamus } = answer(judged.susunan)
    const isNewKamus = kamus !== input.kamus && kamus !== known?.kamus && kamus !== jawaban['kamus']
    // the order is judged for each file; when this one does not show it and the last was month first, we ask
    const isNewOrder = known ? judged.isOrderOpen && known.susunan.bulan_dulu : susunan.bulan_dulu
    const isOrderSaid = input.said?.bulan_dulu !== undefined || jawaban['bulan_dulu'] !== undefined
    const isUnsure = guess.isUnsure || isNewKamus || (isNewOrder && !isOrderSaid)
    const survey = await surveyFile(layout, { ...input, susunan, kamus })
    const plan = { ...survey, layout, guess, susunan, kamus, isKnown: Boolean(kolom), isUnsure }
    return input.canAsk ? plan : await takeDefaults(plan, input)
  } catch (error) {
    if (explainFault(error) === null) throw error
    return null
  }
}

/** A program's file does not wait for an unread column. The rows that one plainly refuses are left out, and the account says the rest. */
async function takeDefaults(plan: Plan, input: Proposing): Promise<Plan> {
  const { jawaban = {} } = plan.susunan
  const open = askUnread({ ...plan, tujuan: input.tujuan, isProgram: true }).filter(
    ({ parameter }) => !(parameter in jawaban),
  )
  const splits = open.filter(({ tentang, bawaan }) => tentang === 'baris' && bawaan !== ALL_ROWS)
  const taken = Object.fromEntries(splits.map(({ parameter, bawaan }) => [parameter, bawaan ?? '']))
  const susunan = {
    ...plan.susunan,
    jawaban: { ...jawaban, ...taken },
    terlewat: open.map(({ parameter }) => parameter),
  }
  const survey =
    splits.length > 0 ? await surveyFile(plan.layout, { ...input, susunan, kamus: plan.kamus }) : {}
  return { ...plan, ...survey, susunan }
}

/** An earlier version asked nothing of its own about harm. What was confirmed there still holds for programs, and a page asks once. */
function listConfirmed({ kolom, dipastikan }: Susunan, canAsk = false): readonly string[] {
  return dipastikan ?? (canAsk ? [] : ['kamus', ...kolom.flatMap((one, n) => (one ? [`kolom.${n}`] : []))])
}

/** What was confirmed without a question about hamlets and the like gets these; with two names for one thing, we ask. */
function knownColumns(known: Susunan, { susunan, clues }: Guess): Susunan['kolom'] | null {
  // an earlier version knew no layouts, and what was confirmed there was its guess
  if (!known.dipastikan && clues.includes('layout')) {
    const isFree = (one: Kolom | '' = '') =>
      !susunan.kolom.some((other, at) => other === one && clues[at] === 'layout')
    return susunan.kolom.map((one, n) =>
      clues[n] === 'layout' ? one : (isFree(known.kolom[n]) && known.kolom[n]) || '',
    )
  }
  if (known.lembar) return susunan.kolom.map((_, n) => known.kolom[n] ?? '')
  if (clues.includes('dua')) return null
  const isAdded = (one: string) => [...PART_COLUMNS, 'status_dasar'].includes(one)
  return susunan.kolom.map(
    (one, n) => known.kolom[n] || (isAdded(one) && !known.kolom.includes(one) ? one : ''),
  )
}

/** Files with the same names in the same order have the same columns. */
export function hashHead(keystore: Keystore, { headings }: Layout): Buffer {
  return keystore.blindIndex('berkas', JSON.stringify(headings.map(wordKey)))
}

/** Neither a column nor a title says where the people live, as in the export of OpenSID. */
export function lacksVillage({ susunan, account }: Pick<Plan, 'susunan' | 'account'>): boolean {
  return susunan.kode_desa === '' && !hasPlace(susunan.kolom) && account.villages.length === 0
}
