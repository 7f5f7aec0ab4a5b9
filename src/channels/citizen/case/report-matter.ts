import { type Static, Type } from 'typebox'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { takesCases } from '../../../platform/db/installation/layanan.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { findDeathState, type DeathState } from '../../../core/penduduk/kematian/kematian.ts'
import { findKematian } from '../../../core/penduduk/kematian/record-kematian.ts'
import { KRITERIA_262 } from '../../../core/penduduk/keluarga/keluarga.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { endOfDate } from '../../../core/periode/wib.ts'
import { readDue } from '../../../core/perkara/read-due.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { getRow, type PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { type FamilyRank, findFamilyRank, findRankDue, findRecord } from '../../../records/individu/public.ts'
import { ASKED_HANDOVERS } from '../../../records/perubahan/details.ts'
import { askHandover } from '../../../records/perubahan/kuasa-perubahan.ts'
import { requestPerubahan } from '../../../records/perubahan/submit-perubahan.ts'
import { type Holder, holderActor } from '../../../administration/akses/ticket/holder.ts'
import type { OwnCase } from './own-case.ts'
import { isAskerKnown } from '../../../administration/akses/ticket/own-surat.ts'
import { fileUnderKey, findKeyedCases } from '../../../administration/akses/ticket/under-key.ts'
import { sayProgram } from '../../../core/aturan/program-name.ts'
import { findAwaited } from '../../../core/penduduk/awaited.ts'
import { isDisputed } from '../../../core/penduduk/kematian/bantahan-kematian.ts'
import { type Access, readAccess } from '../../../administration/akses/ticket/access.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import type { Pengusul } from '../../../core/perkara/citizen/tiket.ts'
import { isFromButton } from '../../../records/perubahan/from-button.ts'
import { findSameReports, type SaidMissing } from './aid/missing-reports.ts'
import type { ShownLocal } from './aid/read-local-aid.ts'
import { sayLocalName } from './words/summary-words.ts'

/** What a case page reports with one form. The rank has a form of its own. */
export const REPORTS = ['pembayaran', 'nik_dipakai', 'ditandai'] as const
export const MAX_REPORT = 2_000
const SENT_BY = {
  web: 'Dikirim dari halaman kasusnya sendiri, dengan tiket dan PIN.',
  sms: 'Dikirim lewat SMS, dengan tiket dan PIN atau dari nomornya yang tercatat.',
}
const SENT_WITH_CARD =
  'Dikirim dengan kartu keluarga atau tiket dari desa. Desa juga tahu PIN-nya: pastikan dulu siapa pengirimnya.'

const Kriteria = Type.Enum([...KRITERIA_262])
export const ReportBody = Type.Object({
  sesi: Type.String({ maxLength: 400 }),
  id: Uuid,
  kolom: Type.Optional(Type.Enum([...REPORTS, 'desil', 'lainnya'])),
  /** The programme under which the form stands. */
  program: Type.Optional(Type.String({ maxLength: 24 })),
  isi: Type.String({ maxLength: 12_000, default: '' }),
  /** It asks for delivery or a collector, whom `isi` names, or for the end of either. */
  cara_terima: Type.Optional(Type.Enum([...ASKED_HANDOVERS])),
  keadaan: Type.Optional(Type.Union([Kriteria, Type.Array(Kriteria, { maxItems: KRITERIA_262.length })])),
})
export type TypedReport = Omit<Static<typeof ReportBody>, 'sesi'>

/** Whether the holder may report in the person's name, the rank that they may read, and a report of the person's death. */
export async function readReportPart(
  act: Act,
  perkara: PerkaraRow,
  holder: Holder,
  own: Pick<OwnCase, 'saya' | 'bantuan' | 'recorded' | 'steps' | 'isBrief' | 'access'>,
): Promise<{ mayReport: boolean; peringkat: FamilyRank | null } & Pick<OwnCase, 'rankDue' | 'death'>> {
  // before sending a visit, the officer made sure who asks
  const isVisited = !own.isBrief && own.steps.some(({ tindakan }) => tindakan === 'visitPerubahan')
  const mayRead = Boolean(own.saya ?? own.recorded) || own.bantuan?.isNewcomer === true || isVisited
  const mayReport = mayRead || (await isAskerKnown(act, perkara, holder))
  if (perkara.individu_id === null || !mayReport) return { mayReport: false, peringkat: null }
  const person = await findRecord(act, perkara.individu_id)
  // a form that vanished from an untied ticket would tell of the sealing
  const isAway = holder.sebagai === 'subjek' ? own.access?.isGone : person.status_hidup === 'pindah'
  if (isAway) return { mayReport: false, peringkat: null }
  const peringkat = mayRead && !own.access?.isCard ? await findFamilyRank(act, person) : null
  const isAwaited = peringkat && !peringkat.rank?.desil && takesCases(act, person.kode_desa)
  const last = isAwaited ? await findRankDue(act, person) : null
  const death = await readDeath(act, person.individu_id)
  return { mayReport, peringkat, death, rankDue: last === null ? null : readDue(act.now, endOfDate(last)) }
}

/** What the page says of a report of the person's death: `…_dibantah` while their "I am alive" is open. */
export type ShownDeath = DeathState | 'dikabarkan_dibantah' | 'tercatat_dibantah' | 'kembali'

async function readDeath(act: Act, individu_id: string): Promise<ShownDeath | null> {
  const said = await findKematian(act, individu_id)
  if (said.length === 0) return null
  const state = findDeathState(said)
  if (state === null) return (await findAwaited(act, individu_id)).includes('hidup') ? 'kembali' : null
  return (await isDisputed(act, individu_id)) ? `${state}_dibantah` : state
}

export interface SentReport {
  perkara_id: string
  /** Others may hold the key, so its page shows the report only for a secret number, which is yet to be chosen. */
  needsSecret: boolean
}

/**
 * Begins a correction about the person of the holder's case, under the holder's key. A button or an SMS that repeats an
 * open report begins none.
 * Null when what was typed is not enough. Problem perkara.langkah_salah: this holder may not report.
 */
export async function reportMatter(
  deps: ActDeps,
  holder: Holder,
  typed: TypedReport,
  readOwn: (act: Act) => Promise<OwnCase>,
  kanal: keyof typeof SENT_BY = 'web',
): Promise<SentReport | null> {
  const { id, kolom, isi, program, cara_terima, keadaan = [] } = typed
  const benar = isi.trim()
  const ticked = [keadaan].flat()
  if (kolom === undefined || !isEnough(typed)) return null
  // the same form sent twice is one case; with other words it is another
  const perkara_id = uuidFrom(holder.akar_id, id, kolom, benar, cara_terima ?? ticked.join())
  const actor = { ...holderActor(holder), peran: 'pembuat' as const, perkara: [perkara_id] }
  const { fakta, access, pengusul, local } = await runAct(deps, holderActor(holder), async (act) =>
    readSender(act, holder, await readOwn(act), program),
  )
  const key = holder.key ?? holder
  const needsSecret = !access.isPrivate && key.secret === undefined
  if (kanal === 'sms' || isFromButton({ benar, ...(program && { program }) })) {
    const said = { individu_id: fakta.individu_id, program, benar }
    const first = await runAct(deps, holderActor(key), (act) => findFirstReport(act, key, said, needsSecret))
    // whoever else holds the key gets the receipt of a new report, and not the id of hers
    if (first) return { perkara_id: needsSecret ? perkara_id : first, needsSecret }
  }
  const wish = {
    perkara_id,
    individu_id: fakta.individu_id,
    fakta,
    kanal,
    pengusul,
    kolom,
    benar,
    salah: '',
    bukti: [
      access.isCard ? SENT_WITH_CARD : SENT_BY[kanal],
      ...(program ? [`Tentang: ${local ? sayLocalName('id', local) : sayProgram('id', program)}.`] : []),
    ].join(' '),
    isAboutAid: true,
    ...(program && { rincian: { program } }),
    ...(kolom === 'desil' && { rincian: { keadaan: ticked } }),
  }
  return runAct(deps, actor, async (act) => {
    const [receipt = null] = await requestPerubahan(act, [wish])
    if (!receipt) return null
    const about = { perkara_id, individu_id: fakta.individu_id, kode_kabkota: holder.kode_kabkota }
    if (cara_terima) await askHandover(act, about, cara_terima, access.reach === 'person')
    await fileUnderKey(act, receipt.tiket, key, access)
    return { perkara_id, needsSecret }
  })
}

/**
 * The open report that makes this one needless. A sender who will read the answer must be able to read that report: otherwise
 * a report that did not appear would tell her of somebody else's.
 */
async function findFirstReport(
  act: Act,
  key: Holder,
  said: SaidMissing,
  readsNothing: boolean,
): Promise<string | undefined> {
  const same = await findSameReports(act, key.kode_kabkota, said)
  if (readsNothing || same.length === 0) return same[0]
  const root = await getRow(act, key.akar_id)
  const keyed = await findKeyedCases(act, root, key, await readAccess(act, root, key))
  return same.find((id) => keyed.some(({ holder }) => holder.perkara_id === id))
}

function isEnough({ kolom, isi, cara_terima }: TypedReport): boolean {
  const { length } = isi.trim()
  if (length > MAX_REPORT || (cara_terima && kolom !== 'lainnya')) return false
  return length > 0 || (cara_terima ? cara_terima !== 'diambilkan' : kolom === 'desil')
}

interface Sender {
  local: ShownLocal | undefined
  fakta: IndividuVersi
  access: Access
  pengusul: Pengusul
}

async function readSender(
  act: Act,
  holder: Holder,
  own: OwnCase,
  program: string | undefined,
): Promise<Sender> {
  const perkara = await getRow(act, holder.akar_id)
  const { individu_id } = perkara
  const { mayReport } = await readReportPart(act, perkara, holder, own)
  const made = own.saya?.local?.find((one) => one.program === program)
  const isShown =
    program === undefined || made || own.bantuan?.list.some((one) => one.program.program === program)
  if (individu_id === null || !mayReport || !isShown || !own.access)
    throw new Problem('perkara.langkah_salah')
  return {
    local: made,
    fakta: await findFakta(act, (await findRecord(act, individu_id)).individu_id),
    access: own.access,
    // the new ticket must not open more than this one
    pengusul: holder.pengusul ?? (own.saya?.reach === 'family' ? 'keluarga' : 'diri'),
  }
}
