import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { findNeeds } from '../penduduk/akomodasi/akomodasi-store.ts'
import { chooseRoute } from '../penduduk/akomodasi/letter-form.ts'
import type { StoredChange } from './changes.ts'
import type { KodeKabar, Pembawa } from './kabar.ts'
import { KABAR_RULES, LETTER_ONLY, NEWS, SMS_ONLY, TO_PHONE_ON_RECORD } from './kabar-rules.ts'
import { LACKS_REASON } from './paper.ts'
import { findBorrowers } from './sms-target.ts'
import { hasNeedsRecordSql } from '../penduduk/akomodasi/find-recorded.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'

/** A new notice: which text (kabar.ts), to whom, about what. */
export interface NewKabar {
  /** Given when the same notice may come again: it is written once. */
  kabar_id?: string
  individu_id: string
  perkara_id?: string | null
  kode: KodeKabar
  pembawa: Pembawa
  alasan?: string | null
  /** The announced day of payment that it is about. */
  jadwal_id?: string
  /** What has changed, for `individu.berubah`. */
  berubah?: readonly StoredChange[]
  periode: string
  kode_desa: string
  kode_kabkota: string
  /** Only for the correction of a notice: it goes on paper if that one did, and never if that one was news. */
  corrects?: 'letter' | 'news'
  /** It decides nothing, although others of its code do, so nobody carries a letter for it. */
  isNews?: boolean
  /** It goes to the number that `savePhoneOnRecord` has stored. */
  isToRecord?: boolean
}

/** A village's own register writes only what the village has decided. The other texts speak for a social office. */
const SENT_BY_VILLAGE: readonly KodeKabar[] = [
  'usulan.tidak_disepakati',
  'anggaran.masuk',
  'anggaran.berubah',
  'anggaran.berhenti',
  'anggaran.gugur',
]

interface Addressee {
  individu_id: string
  isSealed: boolean
  isVoid: boolean
  isDead: boolean
  hasSms: boolean
  mayHaveNeeds: boolean
}

/**
 * The only function that creates notices, in the transaction of the act that they are about. People who asked for SMS
 * get an SMS; the others get a letter, which `pembawa` hands over, unless it is only news. The village never brings one to a
 * sealed person. Nobody writes to a child who was recorded by mistake.
 */
export async function insertKabar(act: Act, list: readonly NewKabar[]): Promise<void> {
  if (list.length === 0) return
  const { rows } = await sql<Addressee>`
    select i.individu_id, i.protection_level = 'tersegel' as "isSealed", i.status_hidup = 'batal' as "isVoid",
      i.status_hidup = 'meninggal' as "isDead",
      exists (select from sms_tujuan t where t.individu_id = i.individu_id and t.kode_kabkota = i.kode_kabkota
        and t.berhenti is null) as "hasSms",
      ${hasNeedsRecordSql()}
        or exists (select from individu m where m.digabung_ke = i.individu_id and m.kode_kabkota = i.kode_kabkota)
        as "mayHaveNeeds"
    from individu i where i.individu_id = any (${list.map((row) => row.individu_id)}::uuid[])
      and ${inRegency(act.tx, 'i')}`.execute(act.tx)
  const known = new Map(rows.map((row) => [row.individu_id, row]))
  const told = list.filter(({ individu_id, kode }) => {
    const one = known.get(individu_id)
    if (isVillageRegister(act) && !SENT_BY_VILLAGE.includes(kode)) return false
    return !one?.isVoid && (one?.hasSms || !SMS_ONLY.includes(kode))
  })
  const needs = await findNeeds(
    act,
    rows.filter(({ mayHaveNeeds, isDead }) => mayHaveNeeds && !isDead).map(({ individu_id }) => individu_id),
  )
  const notices = told.map(({ individu_id, perkara_id = null, kode, pembawa, alasan = null, ...more }) => ({
    kabar_id: more.kabar_id ?? uuid7(act.now),
    individu_id,
    perkara_id,
    kode,
    alasan,
    berubah: more.berubah?.join(' ') || null,
    ...(more.jadwal_id && { jadwal_id: more.jadwal_id }),
    periode: more.periode,
    kode_desa: more.kode_desa,
    kode_kabkota: more.kode_kabkota,
    pembawa: known.get(individu_id)?.isSealed ? 'tim' : pembawa,
    kanal: more.isToRecord ? 'sms' : chooseKanal(kode, more, known.get(individu_id)),
    antar: chooseRoute(needs.of(individu_id, perkara_id === null ? [] : [perkara_id]), kode),
  }))
  await insertRows(act.tx, 'kabar', await markFollowed(act, notices), sql`do nothing`)
}

/** Marks each SMS that a letter follows. The social office marks those of its closed letters when it prints them. */
async function markFollowed<
  Notice extends Pick<NewKabar, 'individu_id' | 'kode'> & Record<'kanal' | 'pembawa', string>,
>(act: Act, notices: readonly Notice[]): Promise<(Notice & { menyusul: boolean })[]> {
  const mayFollow = ({ kanal, pembawa, kode }: Notice): boolean =>
    kanal === 'sms' && pembawa === 'desa' && !NEWS.includes(kode)
  const borrowers = await findBorrowers(
    act,
    notices.filter(mayFollow).map(({ individu_id }) => individu_id),
  )
  return notices.map((one) => ({
    ...one,
    menyusul:
      (one.kanal === 'sms' && KABAR_RULES[one.kode].isFollowed) ||
      (mayFollow(one) && borrowers.has(one.individu_id)),
  }))
}

function chooseKanal(
  kode: KodeKabar,
  { corrects, isNews }: Pick<NewKabar, 'corrects' | 'isNews'>,
  person: Addressee | undefined,
): 'sms' | 'surat' | 'halaman' {
  if (NEWS.includes(kode) || isNews || corrects === 'news') return person?.hasSms ? 'sms' : 'halaman'
  // an SMS speaks to the person; only the report of their death must reach their telephone, because it may be false
  const isForFamily = person?.isDead && kode !== 'individu.kabar_duka' && !TO_PHONE_ON_RECORD.includes(kode)
  const needsPaper = LETTER_ONLY.includes(kode) || corrects === 'letter' || isForFamily
  return person?.hasSms && !needsPaper ? 'sms' : 'surat'
}

/**
 * Marks the notices about these cases as delivered: a letter was handed over, or the case's page was opened with the
 * ticket. The time limit for an answer or an appeal starts here. A letter in her own form goes on waiting, unless an officer
 * has told her: she may not be able to read the page, and a relative may hold her key.
 */
export async function reachKabar(
  act: Act,
  cases: readonly { perkara_id: string; individu_id: string | null }[],
  { isInPerson } = { isInPerson: false },
): Promise<void> {
  const people = cases.flatMap(({ individu_id }) => individu_id ?? [])
  await sql`update kabar k set status = 'sampai', sampai_pada = coalesce(sampai_pada, ${act.now}),
      dibaca_pada = case when status = 'sampai' then ${act.now}::timestamptz end
    where individu_id = any (${people}::uuid[]) and perkara_id = any (${cases.map((one) => one.perkara_id)}::uuid[])
      and (status in ('antre', 'terkirim') or status = 'sampai' and dibaca_pada is null and ${LACKS_REASON})
      and (antar is null or kode = any (${NEWS}::text[]) or ${isInPerson})`.execute(act.tx)
}
