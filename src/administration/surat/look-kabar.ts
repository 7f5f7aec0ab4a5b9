import { sql } from 'kysely'
import { Value } from 'typebox/value'
import type { Act } from '../../platform/audit/act.ts'
import { sayKabar } from '../../core/kabar/kabar.ts'
import { say } from '../../platform/lib/language.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import type { Choice, FindChoices } from '../../core/perkara/look.ts'
import { formatDay, formatMinute } from '../../core/periode/clock.ts'
import { arrangeLetters, type Letter } from './arrange-letters.ts'
import { type Cetakan, listCetakan } from './cetakan-store.ts'
import { findCarrying } from './letter-needs.ts'
import { findPrinted, findSurat, MOST_LETTERS, readNotices, type Surat } from './surat.ts'
import { isUndoable } from './undo-delivery.ts'
import { NOTICES } from './waiting.ts'
import { findReportedDead } from './write-unasked.ts'
import { sayOpenly } from './write-messages.ts'

/** Single notices as options, to tick after they were handed over. Somebody may have two of one day, so each has its first sentence. */
export async function chooseKabar(act: Act): Promise<Choice[]> {
  // a letter in her own form is recorded with its print
  const notices = (await findSurat(act)).filter(({ antar }) => antar === null).slice(0, MOST_LETTERS)
  return notices.map((one) => ({
    value: one.kabar_id,
    text: `${formatName(one)}: ${formatDay(one.created_at)}. ${formatSubject(one)}`,
  }))
}

type Typed = Parameters<FindChoices>[2]

/** The print that a form is about: the one that its page named, or else the oldest. */
async function findChosen(act: Act, typed: Typed): Promise<Cetakan | undefined> {
  const named = typed?.['cetakan_id']
  if (!Value.Check(Uuid, named)) return (await listCetakan(act))[0]
  return (await listCetakan(act, named)).find(({ cetakan_id }) => cetakan_id === named)
}

export async function chooseCetakan(act: Act, _chosen?: string, typed?: Typed): Promise<Choice[]> {
  const print = await findChosen(act, typed)
  return print ? [{ value: print.cetakan_id, text: formatCetakan(print) }] : []
}

/** The letters of that print, to tick those that were not delivered. */
export async function chooseUndelivered(act: Act, _chosen?: string, typed?: Typed): Promise<Choice[]> {
  const print = await findChosen(act, typed)
  const letters = print ? await arrangeLetters(act, await findPrinted(act, print.cetakan_id)) : []
  return letters.map((letter) => ({ value: letter.surat_id, text: formatLetter(letter) }))
}

/** Those of its letters that are to be read out. */
export async function chooseReadAloud(act: Act, _chosen?: string, typed?: Typed): Promise<Choice[]> {
  const print = await findChosen(act, typed)
  const notices = print ? await findPrinted(act, print.cetakan_id) : []
  const letters = await arrangeLetters(
    act,
    notices.filter(({ antar }) => antar !== null),
  )
  const carrying = await findCarrying(act, letters)
  return letters
    .filter(({ surat_id }) => carrying.get(surat_id)?.isReadAloud)
    .map((letter) => ({ value: letter.surat_id, text: formatLetter(letter) }))
}

/** So many of the newest records can be chosen. */
const MOST_RECORDS = 10

/** The newest recorded deliveries, each as a whole; and the single letters of the one that the page named, or of the newest. */
export async function chooseDelivered(act: Act, _chosen?: string, typed?: Typed): Promise<Choice[]> {
  const named = typed?.['diserahkan_id']
  const records = await listDeliveries(act)
  const record = records.find(({ diserahkan_id }) => diserahkan_id === named) ?? records[0]
  if (!record) return []
  const { rows } = await sql<{ kabar_id: string }>`
    select k.kabar_id from ${NOTICES}
    where ${isUndoable(act)} and k.sampai_pada = ${record.sampai_pada} and k.diserahkan_id = ${record.diserahkan_id}`.execute(
    act.tx,
  )
  const ids = rows.map(({ kabar_id }) => kabar_id)
  const letters = await arrangeLetters(act, await readNotices(act, ids, sql`k.surat_id`))
  const single = letters.map((letter) => ({ value: letter.surat_id, text: formatLetter(letter) }))
  const text = say('surat_semua_dicatat', { jumlah: record.jumlah, kapan: formatMinute(record.sampai_pada) })
  return single.length > 1 ? [{ value: record.diserahkan_id, text }, ...single] : single
}

/** One act's record of delivered letters. */
export interface Delivery {
  diserahkan_id: string
  sampai_pada: Date
  jumlah: number
}

/** The notices of MOST_RECORDS full prints. */
const MOST_DELIVERED = 5_000

/** The newest records that this officer may take back. */
export async function listDeliveries(act: Act): Promise<Delivery[]> {
  const { rows } = await sql<Delivery>`
    select diserahkan_id, sampai_pada, count(distinct surat_id)::int as jumlah from (
      select k.diserahkan_id, k.sampai_pada, k.surat_id from ${NOTICES} where ${isUndoable(act)}
      order by k.sampai_pada desc limit ${MOST_DELIVERED}) n
    group by 1, 2 order by 2 desc, 1 desc limit ${MOST_RECORDS}`.execute(act.tx)
  return rows
}

export function formatCetakan({ dicetak_pada, jumlah }: Cetakan): string {
  return say('surat_dicetak', { kapan: formatMinute(dicetak_pada), jumlah })
}

/** Whom a letter is for. */
export function formatAddressee({ first, notices, isForFamily, guardian }: Letter): string {
  const reported = findReportedDead(notices)
  if (reported) return say('surat_atau_keluarga', { nama: formatName(reported) })
  const nama = guardian ? `${guardian.nama} (${formatName(first)})` : formatName(first)
  if (first.isDead) return say('surat_keluarga_mendiang', { nama })
  return isForFamily ? say('surat_keluarga', { nama }) : nama
}

/** The first sentence of each different notice in it. */
export function formatSubjects({ notices }: Letter): string {
  return [...new Set(notices.map(formatSubject))].join('. ')
}

function formatLetter(letter: Letter): string {
  return `${formatAddressee(letter)}: ${formatSubjects(letter)}`
}

function formatSubject(notice: Surat): string {
  const text = notice.isOpen ? sayOpenly('id', notice) : sayKabar('id', notice.kode, notice.alasan)
  return text.split('.')[0] ?? ''
}

/** A sealed person is in no list by name: the code of the case is enough for who works on it. */
function formatName({ nama_lengkap, tanggal_lahir, perkara_id, individu_id }: Surat): string {
  if (nama_lengkap === null) return say('surat_kode', { kode: kodeOf(perkara_id ?? individu_id) })
  return [nama_lengkap, tanggal_lahir?.slice(0, 4)].filter(Boolean).join(', ')
}
