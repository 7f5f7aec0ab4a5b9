import { addDays } from '../../../platform/lib/date.ts'
import { dateOf, periodeOf } from '../../../core/periode/wib.ts'
import { findNumber, listFileNumbers, type PublishedNumber } from './file-numbers.ts'
import { decides, findLine, findReason, isHeld } from './hold.ts'
import {
  findOwner,
  type Note,
  type Rancangan,
  readDecrees,
  readDrafts,
  type Source,
} from './rancangan-store.ts'

/** Days for a reply after the last day for comments, and for the next word after a reply that decided nothing. */
const REPLY_DAYS = 14
const AGAIN_DAYS = 30

/** A draft with what became of it. */
export interface Consultation extends Rancangan {
  isOpen: boolean
  /** `tak_terbaca`: its regency's worker is down. */
  hasil: 'belum' | 'ditahan' | 'sesuai' | 'diubah' | 'ditarik' | 'diganti' | 'tak_terbaca'
  /** While it was undecided, a file dropped one of its numbers or gave it another meaning. */
  isRewritten: boolean
  /** Oldest first, as the replies are. */
  decisions: readonly Decision[]
  replies: readonly Note[]
  /** The last day for the next reply. */
  replyBy: string
  successor: string | null
}

/** A decree, or a change of the programme's files. */
interface Change extends Pick<PublishedNumber, 'putusan_id' | 'mulai' | 'waktu'> {
  angka: { nama: string; arti: string; nilai: number }[]
  /** The files already said so when they were first noted. */
  isUndated?: boolean
}

export interface Decision extends Change {
  isEarly: boolean
  reason: string | null
  /** The last day on which it waits for a reason; null when it does not wait. */
  heldUntil: string | null
}

/** Every draft with its outcome, newest first. */
export async function readConsultations(source: Source, now: Date): Promise<Consultation[]> {
  const drafts = await readDrafts(source)
  if (drafts.length === 0) return []
  const decreesOf = Map.groupBy(await readDecrees(source, drafts), ({ program }) => program)
  const draftsOf = Map.groupBy(drafts, ({ program }) => program)
  return drafts.map((draft) => {
    const judged = judge(draft, draftsOf.get(draft.program) ?? [], decreesOf.get(draft.program) ?? [], now)
    const owner = findOwner(draft)
    return owner === null || source.isInReach(owner) ? judged : { ...judged, hasil: 'tak_terbaca' }
  })
}

function judge(
  draft: Rancangan,
  all: readonly Rancangan[],
  published: readonly PublishedNumber[],
  now: Date,
): Consultation {
  const replies = draft.notes.filter(({ rancangan_id }) => rancangan_id === draft.rancangan_id)
  const withdrawn = replies.find(({ jenis }) => jenis === 'ditarik')
  const newer = all.slice(0, all.indexOf(draft)).findLast((one) => replaces(one, draft))
  const changes = [...listDecrees(draft, published), ...listFileChanges(draft, published)]
  const decisions = pickDeciding(draft, changes, [withdrawn, newer]).map((one): Decision => {
    const holders = all.filter(
      (other) =>
        one.angka.some((angka) => decides(other, { ...angka, waktu: one.waktu })) && isHeld(other, one, now),
    )
    const lastDay = holders
      .map(({ sampai }) => sampai)
      .toSorted()
      .at(-1)
    return {
      ...one,
      isEarly: !one.isUndated && one.waktu < draft.closes,
      reason: findReason(draft, one.putusan_id, now)?.isi ?? null,
      heldUntil: one.isUndated ? null : (lastDay ?? null),
    }
  })
  const own = decisions.filter(({ waktu, isUndated }) => !newer || isUndated || waktu < newer.waktu)
  const undecided = withdrawn ? 'ditarik' : newer ? 'diganti' : 'belum'
  const last = replies.findLast(({ waktu }) => waktu >= draft.closes)
  return {
    ...draft,
    isOpen: now < draft.closes,
    hasil: own.length > 0 ? compare(draft, own) : undecided,
    isRewritten: own.length === 0 && undecided === 'belum' && isRewritten(draft),
    decisions,
    replies,
    replyBy: last ? addDays(dateOf(last.waktu), AGAIN_DAYS) : addDays(draft.sampai, REPLY_DAYS),
    successor: newer?.rancangan_id ?? null,
  }
}

function isRewritten({ angka, files, mulai }: Rancangan): boolean {
  const versi = files.at(-1)?.versi
  const periode = mulai.slice(0, 7)
  return (
    versi !== undefined &&
    angka.some(({ nama, arti }) => findNumber(versi, [], { nama, periode })?.arti !== arti)
  )
}

function replaces(newer: Rancangan, older: Rancangan): boolean {
  return older.angka.every(({ arti }) => newer.angka.some((one) => one.arti === arti))
}

function listDecrees(draft: Rancangan, published: readonly PublishedNumber[]): Change[] {
  return [...Map.groupBy(published, ({ putusan_id }) => putusan_id).values()].flatMap((rows) => {
    const deciding = rows.find((one) => decides(draft, one))
    if (!deciding) return []
    const { putusan_id, mulai, waktu } = deciding
    const files = draft.files.findLast((one) => one.waktu <= waktu)?.versi ?? listFileNumbers(draft.program)
    const earlier = published.filter((one) => one.waktu < waktu)
    // a decree may repeat other numbers that it does not change
    const angka = rows.flatMap(({ nama, nilai }) => {
      const before = findNumber(files, earlier, { nama, periode: mulai.slice(0, 7) })
      const line = findLine(draft, { nama, nilai })
      return line || before?.nilai !== nilai ? { nama, nilai, arti: (before ?? line)?.arti ?? nama } : []
    })
    return { putusan_id, mulai, waktu, angka: angka.toSorted((a, b) => a.nama.localeCompare(b.nama)) }
  })
}

/** For each change of the files, the first month in which it gives a drafted number another value. */
function listFileChanges(draft: Rancangan, published: readonly PublishedNumber[]): Change[] {
  return draft.files.flatMap(({ catatan_id: putusan_id, versi, waktu }, n) => {
    if (waktu <= draft.waktu) return []
    const before = draft.files[n - 1]?.versi
    const known = published.filter((one) => one.waktu <= (before ? waktu : draft.waktu))
    const first = before ? periodeOf(waktu) : draft.mulai.slice(0, 7)
    const later = before ? [...before, ...versi].map(({ dari }) => dari).filter((dari) => dari > first) : []
    const months = [first, ...later.toSorted()].map((periode) => {
      const angka = draft.angka.flatMap(({ nama, arti, dari }) => {
        const is = findNumber(versi, known, { nama, periode })
        const was = before ? findNumber(before, known, { nama, periode })?.nilai : dari
        // an amount for another period is not the drafted one, and is not held (`findKept`)
        if (nama === 'jumlah' && is?.arti !== arti) return []
        return is && was !== undefined && is.nilai !== was ? is : []
      })
      return { putusan_id, mulai: `${periode}-01`, waktu, angka, isUndated: !before }
    })
    return months.find(({ angka }) => angka.length > 0) ?? []
  })
}

/** All changes while comments were open. Later ones count while the draft stands and one of their numbers is undecided. */
function pickDeciding(
  draft: Rancangan,
  changes: readonly Change[],
  ends: readonly ({ waktu: Date } | undefined)[],
): Change[] {
  const undecided = new Set(draft.angka)
  const picked: Change[] = []
  for (const one of changes.toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())) {
    const lines = one.angka.flatMap((angka) => findLine(draft, angka) ?? [])
    const stands = ends.every((end) => !end || one.waktu < end.waktu)
    if (one.waktu < draft.closes || (stands && lines.some((line) => undecided.has(line)))) picked.push(one)
    for (const line of lines) undecided.delete(line)
  }
  return picked
}

/** A draft names its earliest month, so a later one is as drafted. */
function compare(draft: Rancangan, decisions: readonly Decision[]): Consultation['hasil'] {
  if (decisions.at(-1)?.heldUntil) return 'ditahan'
  const final = new Map(decisions.flatMap(({ angka }) => angka).map((one) => [one.nama, one]))
  const isSame =
    final.size === draft.angka.length &&
    [...final.values()].every((one) => findLine(draft, one)?.menjadi === one.nilai) &&
    decisions.every(({ mulai }) => mulai >= draft.mulai)
  return isSame ? 'sesuai' : 'diubah'
}

/** The early decisions that have no public reason. */
export function listUnexplained({ decisions }: Consultation): Decision[] {
  return decisions.filter(({ isEarly, reason }) => isEarly && reason === null)
}
