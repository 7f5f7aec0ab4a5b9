import { Type } from 'typebox'
import { sql } from 'kysely'
import { insertKabar } from '../../../core/kabar/kabar-store.ts'
import { findUnderAge } from '../../../core/kepesertaan/payee/dead-or-young.ts'
import { areRelatives, findHandoverNeeds } from '../../../core/kepesertaan/payee/handover-needs.ts'
import { HANDOVERS } from '../../../core/kepesertaan/payee/kuasa.ts'
import { hasKeptIdentity } from '../../../core/penduduk/identitas-penerima.ts'
import { findFakta, findFaktaBulk, lockIndividu } from '../../../core/penduduk/open-individu.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { isUnderAge } from '../../../core/penduduk/penerima.ts'
import { dateOf, periodeOf } from '../../../core/periode/wib.ts'
import { defineOfficeAct, type OfficeInput, type Sent } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { FindChoices } from '../../../core/perkara/look.ts'
import { findByNumber } from '../../../core/perkara/citizen/find-by-number.ts'
import { requireTugas, type Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertGuarded } from '../../../platform/audit/ledger.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import { NomorOrang } from '../keluarga/change-keluarga.ts'
import { findPerson, findRecord, findRecordBulk, mayOpen, openPerson, type Person } from '../open-person.ts'
import { chooseFamily } from '../keluarga/split-keluarga.ts'
import { findAwaited } from '../../../core/penduduk/awaited.ts'
import { endUsul, findUsul, type Usul } from '../../../core/perkara/approval/usul-store.ts'
import { attempt } from '../../../core/perkara/attempt.ts'
import type { Verdict } from '../../../core/perkara/take.ts'
import { findSenderToday, runFor } from '../../../core/petugas/run-for.ts'
import { findRequesting } from './find-kuasa-matters.ts'
import { findHeldKuasa, holdKuasa } from './held-kuasa.ts'

const FIELDS = {
  individu_id: Uuid,
  cara_terima: Type.Enum([...HANDOVERS]),
  wakil_id: Type.Optional(Uuid),
  nomor_wakil: Type.Optional(NomorOrang),
  ditanya_sendirian: Type.Optional(Type.Boolean()),
}
type Input = OfficeInput<typeof FIELDS>

const declared = defineOfficeAct('individu', 'recordKuasa', {
  correction: 'again',
  oleh: ['kepala_opd'],
  kedua: 'verifikator',
  fields: FIELDS,
  async check(act, input) {
    const person = await findPerson(act, input.individu_id)
    if (input.wakil_id !== undefined) await findPerson(act, input.wakil_id)
    await requireFit(act, person, input)
    const isToAsk = await isUnasked(act, person, input)
    if (isToAsk && act.mayWait) return
    await requireTrusted(act, person, input)
    if (isToAsk) throw unfit('ditanya_sendirian', 'galat.tanya_sendirian')
  },
  async run(act, input, first) {
    const { peristiwa_id: kuasa_id, individu_id, cara_terima } = input
    await lockIndividu(act, individu_id)
    const person = await findPerson(act, individu_id)
    const wakil = await requireFit(act, person, input)
    const proposed = await findUsul(act, kuasa_id)
    if (await isUnasked(act, person, input, proposed?.waktu)) {
      await holdKuasa(act, person, input)
      return
    }
    await requireTrusted(act, person, input)
    const { kode_desa, kode_kabkota } = person
    const { rows } = await sql<{ urutan: number }>`
      select coalesce(max(urutan), 0) + 1 as urutan from kuasa
      where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    const row = {
      kuasa_id,
      individu_id,
      urutan: rows[0]?.urutan,
      cara_terima,
      wakil_id: wakil?.individu_id ?? null,
      versi_wakil: wakil?.versi ?? null,
      petugas_pertama: first?.petugas_id,
      petugas_id: act.actor.petugas_id,
      peran: act.actor.peran,
      tugas: requireTugas(act, kode_desa),
      waktu: act.now,
      kode_kabkota,
    }
    await insertGuarded(act, 'kuasa', [row])
    const told = { individu_id: person.individu_id, kode_desa, kode_kabkota, periode: periodeOf(act.now) }
    await insertKabar(act, [{ ...told, kode: NOTICES[cara_terima], pembawa: 'desa' }])
    const isi = { cara_terima }
    await recordAudit(act, {
      jenis: 'individu.record_kuasa',
      kode_kabkota,
      subject_id: person.individu_id,
      isi,
    })
  },
})

const NOTICES = {
  wali: 'kuasa.wakil',
  diambilkan: 'kuasa.wakil',
  diantar: 'kuasa.diantar',
  sendiri: 'kuasa.berakhir',
} as const

/**
 * Names a child's guardian or who collects for a recipient, asks for delivery at home, or ends that. Somebody outside the family
 * is named by their number, which becomes an id first: a waiting request is stored as plain text. Problem masukan.tidak_sah.
 */
export const recordKuasa: typeof declared = {
  ...declared,
  async call(act, sent) {
    if (!('nomor_wakil' in sent) || 'wakil_id' in sent) return callKuasa(act, sent)
    const { nomor_wakil, ...others } = sent
    const named = { ...others, wakil_id: await findByNumber(act, String(nomor_wakil)) }
    return callKuasa(act, named.wakil_id === null ? sent : named)
  },
}

/** Adds to the answer that the handover waits until she has been asked alone. */
async function callKuasa(act: Act, sent: Sent): Promise<Verdict[]> {
  const { peristiwa_id = '' } = sent
  const isNew = (await findUsul(act, peristiwa_id)) === null
  const verdicts = await declared.call(act, sent)
  const usul = await findUsul(act, peristiwa_id)
  if (!usul) return verdicts
  if (isNew && (await settleHeldKuasa(act, usul))) return []
  const waits = usul.diambil_pada
    ? (await findHeldKuasa(act)).some(({ isi }) => isi.kuasa_id === usul.usul_id)
    : await isRequestUnasked(act, usul)
  return waits ? [{ perkara_id: '', ...verdicts[0], menunggu: 'ditanya_sendirian' }] : verdicts
}

/** Whether the head's agreement to this request of `recordKuasa` would be held. */
export async function isRequestUnasked(
  act: Act,
  { isi, waktu }: Pick<Usul, 'isi' | 'waktu'>,
): Promise<boolean> {
  const input = isi as Input
  return isUnasked(act, await findRecord(act, input.individu_id), input, waktu)
}

/**
 * A new request ends the handovers that are held for her. If she has chosen one of them when asked alone, its head has agreed
 * already, and the request is confirmed in that name. Returns whether it was.
 */
async function settleHeldKuasa(act: Act, usul: Usul): Promise<boolean> {
  const input = usul.isi as Input
  const held = await findHeldKuasa(act, (await findRecord(act, input.individu_id)).records)
  // the database lets officers end their own requests only with a reason
  for (const one of held)
    await endUsul(act, one, one.petugas_id === usul.petugas_id ? say('ditunda.diganti') : null)
  const chosen = held.findLast(
    ({ isi }) => isi.cara_terima === input.cara_terima && isi.wakil_id === input.wakil_id,
  )
  const head = chosen && input.ditanya_sendirian ? await findSenderToday(act, chosen, 'kepala_opd') : null
  if (!head) return false
  const confirm = (own: Act): Promise<Verdict[]> => declared.call(own, { peristiwa_id: usul.usul_id })
  // otherwise the request waits for a head, as any other
  return !((await attempt(act, () => runFor(act, head, confirm))) instanceof Problem)
}

/** Returns the facts of who is named. */
async function requireFit(act: Act, person: Person, input: Input): Promise<IndividuVersi | null> {
  const { cara_terima, wakil_id, nomor_wakil } = input
  const needsWakil = cara_terima === 'wali' || cara_terima === 'diambilkan'
  if (nomor_wakil !== undefined && wakil_id === undefined) throw unfit('nomor_wakil', 'galat.wakil_tidak_ada')
  if (nomor_wakil !== undefined || needsWakil !== (wakil_id !== undefined))
    throw unfit('nomor_wakil', 'galat.wakil_satu')
  if (cara_terima === 'sendiri') return null
  if (person.status_hidup !== 'hidup') throw unfit('cara_terima', 'galat.kuasa_tiada')
  const isChild = (await findUnderAge(act, { ...person, individuIds: [person.individu_id] })).size > 0
  if (isChild !== (cara_terima === 'wali')) throw unfit('cara_terima', 'galat.kuasa_umur')
  if (wakil_id === undefined) return null
  const wakil = await findRecord(act, wakil_id)
  const fakta = await findFakta(act, wakil.individu_id)
  if (!(await canCollect(act, person, wakil, fakta))) throw unfit('nomor_wakil', 'galat.wakil_tidak_bisa')
  return fakta
}

export async function canCollect(
  act: Act,
  person: Person,
  wakil: Person,
  fakta: IndividuVersi,
): Promise<boolean> {
  return (
    wakil.individu_id !== person.individu_id &&
    wakil.kode_kabkota === person.kode_kabkota &&
    wakil.status_hidup === 'hidup' &&
    wakil.hasNik &&
    (person.isSealed || !wakil.isSealed) &&
    !isUnderAge(fakta.tanggal_lahir, dateOf(act.now)) &&
    (await findAwaited(act, wakil.individu_id)).length === 0 &&
    !(await hasKeptIdentity(act, wakil.individu_id))
  )
}

/** For somebody who is to be seen alone, no relative collects. */
async function requireTrusted(act: Act, person: Person, { wakil_id }: Input): Promise<void> {
  if (wakil_id === undefined || !(await isSeenAlone(act, person))) return
  if (await areRelatives(act, person.kode_kabkota, person.individu_id, wakil_id))
    throw unfit('nomor_wakil', 'galat.wakil_kerabat')
}

/**
 * She is to be seen alone, and the register knows only some of her relatives. Or a relative may have sent the request with her
 * key: to collect for her, or to end her delivery. `at`: when the first officer proposed it.
 */
async function isUnasked(act: Act, person: Person, input: Input, at?: Date): Promise<boolean> {
  if (input.cara_terima === 'diantar' || input.ditanya_sendirian) return false
  if (input.wakil_id !== undefined && (await isSeenAlone(act, person))) return true
  const requesting = await findRequesting(act, person.kode_kabkota, at)
  return person.records.some((id) => requesting.includes(id))
}

async function isSeenAlone(act: Act, { individu_id, kode_kabkota }: Person): Promise<boolean> {
  const said = (await findHandoverNeeds(act, kode_kabkota, [individu_id])).get(individu_id)
  return said?.needs.includes('sendirian') === true
}

function unfit(field: keyof Input, fault: string): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { [field]: fault })
}

/** The family's members who can collect, and whom a request names, with the NIK that the second officer agrees to. */
export const chooseWakil: FindChoices = async (act, chosen = '', typed = {}) => {
  const findOpen = async (id: unknown): Promise<Person | undefined> => {
    const [one] = typeof id === 'string' && isUuidText(id) ? await findRecordBulk(act, [id]) : []
    return one && (await mayOpen(act, one)) ? one : undefined
  }
  if (!['verifikator', 'kepala_opd'].includes(act.actor.peran)) return []
  const person = await findOpen(typed['individu_id'])
  // an erased person has no facts
  if (!person || (await findFaktaBulk(act, [person.individu_id])).size === 0) return []
  const family = []
  for (const one of await chooseFamily(act, chosen, typed))
    if (await canCollect(act, person, await findRecord(act, one.value), await findFakta(act, one.value)))
      family.push(one)
  const wakil = await findOpen(chosen)
  const fakta = wakil && (await findFaktaBulk(act, [wakil.individu_id])).get(wakil.individu_id)
  if (!fakta) return family
  await openPerson(act, chosen, 'diperiksa')
  const text = say('kuasa.wakil', { nama: fakta.nama_lengkap, nik: fakta.nik ?? '' })
  return [{ value: chosen, text }, ...family.filter(({ value }) => value !== chosen)]
}
