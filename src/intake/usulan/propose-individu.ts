import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { offerPhone } from '../../core/kabar/offer-phone.ts'
import { saveTarget, type SmsTarget } from '../../core/kabar/sms-target.ts'
import { normalizeNama } from '../../platform/lib/text/name.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { type NewCatatan, recordCatatan } from '../../core/perkara/catatan.ts'
import { handTiket, type Receipt } from '../../core/perkara/citizen/tiket.ts'
import type { Bukti } from '../rujukan/bukti.ts'
import { referUsulan } from '../rujukan/open-rujukan.ts'
import { type Described, type Entered, enterIndividu } from './enter-individu.ts'
import { recordNikElsewhere } from './record-nik-elsewhere.ts'
import { usulan } from './steps.ts'
import { submitUsulan } from './submit-usulan.ts'
import { noteWish } from '../../core/perkara/protection/protection-wish.ts'
import type { ProtectionWish } from '../../core/form/protection-question.ts'
import type { Need } from '../../core/form/need-question.ts'
import { type NewEntry, recordNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { findDangers } from '../../core/bahaya/find-dangers.ts'
import { quoteNeedWords } from '../../core/penduduk/akomodasi/own-words.ts'
import { withholdCase } from '../../core/kabar/withheld.ts'

type Submitted = Parameters<typeof submitUsulan.take>[1][number]

/** A proposal about a person, from any channel. */
export interface UsulIndividu
  extends Omit<Described, 'jalur'>,
    Pick<Submitted, 'kanal' | 'jalur' | 'jenis_usulan' | 'program' | 'pesan' | 'pin' | 'acuan'> {
  sumber_usulan: Submitted['sumber_usulan']
  /** Evidence of the person's identity when there is no NIK. */
  bukti: readonly Bukti[]
  /** Phone number for notices about the case by SMS: digits only, starting with the country code. */
  nomor?: string | null
  /** How the person wants to be met. It seals nobody. */
  needs?: readonly Need[] | undefined
  /** What the form says in free words, if that is not `pesan`. */
  cerita?: string
  /** The complete form as it was sent; null when it contains only the facts above. */
  pernyataan: string | null
}

/** A proposal with the ids of its person and family. */
type Placed = Entered<UsulIndividu>

/**
 * Submits proposals about people. Each person is found in the register, without telling the proposer, or is created.
 * The case is submitted and the statement is stored with it. A statement about a known person does not change the
 * facts in the register: an officer reads it. Returns the receipts in order; a retry gets the same ones. Problems:
 * those of submitUsulan.
 */
export async function proposeIndividu(
  act: Act,
  list: readonly UsulIndividu[],
  submit: Pick<typeof submitUsulan, 'take'> = submitUsulan,
): Promise<Receipt[]> {
  const sent = await findSent(act, list)
  const receipts = await handTiket(act, list.filter(({ perkara_id }) => sent.has(perkara_id)).map(tiketOf))
  for (const round of splitSame(list.filter(({ perkara_id }) => !sent.has(perkara_id))))
    receipts.push(...(await proposeFirst(act, await enterIndividu(act, round), submit)))
  const byCase = new Map(receipts.map((one) => [one.perkara_id, one]))
  return list.flatMap(({ perkara_id }) => byCase.get(perkara_id) ?? [])
}

/**
 * Which of these proposals the same maker has sent before. (The query also covers cases of jalur khusus that a
 * village office typed but may not see.)
 */
async function findSent({ tx, actor }: Act, list: readonly UsulIndividu[]): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ perkara_id: string }>`
    select t.perkara_id from tiket t
    where t.kiriman_id = any (${list.map(submissionOf)}::uuid[]) and perkara_tampak(t.perkara_id)
      and ${inRegency(tx, 't')}
      and (${actor.petugas_id}::uuid is null or exists (select from pelaku a
        where a.akar_id = t.perkara_id and a.kode_kabkota = t.kode_kabkota and a.petugas_id = ${actor.petugas_id}::uuid))
    `.execute(tx)
  return new Set(rows.map((row) => row.perkara_id))
}

/** The id of the step that submits the case. The case's ticket is issued for the same id. */
function submissionOf({ perkara_id }: Pick<UsulIndividu, 'perkara_id'>): string {
  return uuidFrom(perkara_id, 'submitUsulan')
}

function tiketOf(one: UsulIndividu) {
  const { perkara_id, pin, fakta } = one
  const held = { sebagai: 'pembuat' as const, kode_kabkota: fakta.kode_desa.slice(0, 4) }
  return { perkara_id, kiriman_id: submissionOf(one), ...held, ...(pin !== undefined && { pin }) }
}

async function proposeFirst(
  act: Act,
  { placed, taken }: { placed: readonly Placed[]; taken: ReadonlyMap<string, string> },
  submit: Pick<typeof submitUsulan, 'take'>,
): Promise<Receipt[]> {
  const verdicts = await submit.take(
    act,
    placed.map((one) => ({
      ...{ ...one, peristiwa_id: submissionOf(one), ke: 'diajukan' as const, kode_desa: one.fakta.kode_desa },
      jalur: pathOf(act, one),
    })),
  )
  await recordCatatan(act, usulan, placed.flatMap(notesOf))
  await recordNeeds(act, placed.flatMap(needsOf))
  await saveTarget(act, placed.filter(({ isNew }) => isNew).flatMap(targetOf))
  // for a person already in the register only an officer can set it
  if (act.actor.petugas_id !== null)
    for (const one of placed.filter(({ isNew }) => !isNew))
      for (const target of targetOf(one)) await offerPhone(act, one.perkara_id, target)
  // whoever proposed them before must hear nothing by SMS of a case on the special path
  for (const { perkara_id, individu_id, nomor = null } of placed.filter(
    (one) => !one.isNew && (one.tersegel || one.jalur === 'khusus'),
  ))
    await withholdCase(act, { perkara_id, individu_id, nomor })
  await referUsulan(
    act,
    placed.filter(({ fakta }) => fakta.nik === null),
  )
  await recordNikElsewhere(
    act,
    placed.filter(({ individu_id }) => taken.has(individu_id)),
  )
  return verdicts.flatMap(({ perkara_id, hasil }) => (hasil ? [{ perkara_id, ...hasil }] : []))
}

/** A form that has found a protected person is on the special path, also when she forgot to ask for it. */
function pathOf({ actor }: Act, { isSealed, tersegel, jalur }: Placed): Placed['jalur'] {
  // the list of a disaster keeps its speed; it passes no village, and whoever asks for secrecy gets a sealed record
  if (jalur === 'kemensos') return jalur
  return tersegel || (isSealed && actor.petugas_id === null) ? 'khusus' : jalur
}

function targetOf({ individu_id, kode_kabkota, nomor }: Placed): SmsTarget[] {
  return nomor ? [{ individu_id, kode_kabkota, nomor }] : []
}

/** Anybody can type a NIK, so for a known person the needs stay on the case until a visit confirms them. */
function needsOf(one: Placed): NewEntry[] {
  const { needs = [], perkara_id, individu_id, kode_kabkota, isNew } = one
  const story = one.cerita ?? one.pesan ?? ''
  const words = quoteNeedWords(story, needs)
  // these could tell the household who has written, or of a danger
  const note = words && (one.pengusul === 'lain' || findDangers(story).length > 0) ? '' : words
  if (needs.length === 0 && note === '') return []
  const akomodasi_id = uuidFrom(perkara_id, 'akomodasi')
  return [
    { akomodasi_id, individu_id, kode_kabkota, perkara_id, taraf: isNew ? 'tambah' : 'kasus', needs, note },
  ]
}

function notesOf(one: Placed): NewCatatan[] {
  const { perkara_id, kode_kabkota, individu_id, pernyataan } = one
  const perkara = { perkara_id, akar_id: perkara_id, individu_id, kode_kabkota }
  const catatan_id = uuidFrom(perkara_id, 'pernyataan')
  const said =
    pernyataan === null ? [] : [{ catatan_id, perkara, jenis: 'pernyataan' as const, isi: pernyataan }]
  return one.isNew ? said : [...said, ...noteWish(perkara, wishOf(one))]
}

function wishOf({ tersegel, isAlone, fakta: { nama_pilihan } }: Placed): ProtectionWish {
  return { ...(tersegel && { tersegel: isAlone ? 'sendiri' : 'ya' }), ...(nama_pilihan && { nama_pilihan }) }
}

/**
 * Separates proposals about the same person: the second one is processed later, so that it finds the person whom the
 * first one created.
 */
function splitSame(inputs: readonly UsulIndividu[]): UsulIndividu[][] {
  const lastRound = new Map<string, number>()
  const rounds: UsulIndividu[][] = []
  for (const input of inputs) {
    const { nik, nama_lengkap, tanggal_lahir, kode_desa } = input.fakta
    const keys = [
      `${kode_desa}/${normalizeNama(nama_lengkap).norm}/${tanggal_lahir}`,
      ...(nik === null ? [] : [nik]),
    ]
    const round = Math.max(...keys.map((key) => lastRound.get(key) ?? -1)) + 1
    if (round === rounds.length) rounds.push([])
    rounds[round]?.push(input)
    for (const key of keys) lastRound.set(key, round)
  }
  return rounds
}
