import { type ActDeps, type Act, runAct } from '../../../platform/audit/act.ts'
import { reachKabar } from '../../../core/kabar/kabar-store.ts'
import { recordDiberitahu } from '../../../benefits/kelayakan/public.ts'
import type { FamilyRank, Surat } from '../../../records/individu/public.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { revokePersetujuan } from '../../../fieldwork/pendamping/client/revoke-persetujuan.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { isLetterTicket } from '../../../core/perkara/citizen/outsider-tickets.ts'
import { audienceOf } from '../../../core/perkara/citizen/audience.ts'
import { addFoto, readFoto } from '../../../intake/usulan/public.ts'
import type { Penilaian } from '../../../measures/indikator/penilaian.ts'
import { proveOwn, type Shown } from '../../../benefits/log/receipt/prove-own.ts'
import { findLogReceipt } from '../../../benefits/log/receipt/receipt-store.ts'
import { readPelayananPart } from '../pelayanan/read-own.ts'
import { actOnCase, addToKeberatan, type SentForm } from './act-on-case.ts'
import { listHoldersPhotos } from './read/own-photos.ts'
import { dropPromises } from './read/drop-promises.ts'
import { readErased } from './read/erased-case.ts'
import { followBahasa } from './follow-bahasa.ts'
import { passFromCase } from '../danger/pass-from-case.ts'
import type { Said } from '../danger/watch-form.tsx'
import { type Holder, holderActor } from '../../../administration/akses/ticket/holder.ts'
import { giveOwnSurat } from '../../../administration/akses/ticket/own-surat.ts'
import type { NewFoto } from '../../../core/foto/read-foto.ts'
import type { OwnCase } from './own-case.ts'
import { readMissingReports } from './aid/missing-reports.ts'
import { readHandover } from './aid/read-handover.ts'
import { changeNeeds, type NeedsFault, type TypedNeeds } from './needs/change-needs.ts'
import { readOwnNeeds } from './needs/own-needs.ts'
import { rateAid } from './aid/rate-aid.ts'
import { readOwnCase } from './read/read-case.ts'
import { readReportPart, reportMatter, type SentReport, type TypedReport } from './report-matter.ts'
import { readAccess } from '../../../administration/akses/ticket/access.ts'
import { findKeyedCases, type KeyedCase, lockReport } from '../../../administration/akses/ticket/under-key.ts'
import { hidesReason } from '../../../administration/akses/ticket/hide-reason.ts'
import { type ConsentFault, consentOnOwnPage, type OwnPendamping, type TypedConsent } from './own-consent.ts'
import type { Bahasa } from '../../../platform/lib/words/words.ts'
import { readTicketUse } from '../../../core/perkara/citizen/ticket-use.ts'

/**
 * What the pages do with a case that was opened with a ticket. Each method is one transaction in the holder's own
 * session.
 */
export interface CaseDesk {
  /** `isOpening`: ticket and PIN were just typed; the holder reads later when that was. */
  read(holder: Holder, isOpening?: boolean): Promise<OwnCase>
  /** Returns a new PIN when the act changed it. */
  act(holder: Holder, sent: SentForm): Promise<{ pin?: string }>
  /** 'cukup': the case already has the maximum number of photos. */
  addFoto(holder: Holder, foto: NewFoto): Promise<'ada' | 'cukup'>
  /** Problem foto.tidak_ada. */
  readFoto(holder: Holder, foto_id: string): Promise<Buffer>
  /** The letter that says that the person is in the register. `isNew`: another one, which replaces it. */
  giveSurat(holder: Holder, isNew: boolean): Promise<Surat>
  /** The rank that the holder may put on that letter. A card reads none, and the ticket of an open form may be a neighbour's. */
  readRank(holder: Holder): Promise<FamilyRank['rank']>
  /** Stores what a recipient says about their aid. False: they don't receive that programme, or may not answer for it. */
  rate(holder: Holder, said: Omit<Penilaian, 'keluarga_id'>): Promise<boolean>
  /** Begins a correction about the holder's own money, NIK, flag or rank. Null: what was typed is not enough. */
  report(holder: Holder, typed: TypedReport, kanal?: 'sms'): Promise<SentReport | null>
  /** Stores what makes it easier for the person. Returns the field to correct, or null. */
  changeNeeds(holder: Holder, typed: TypedNeeds): Promise<NeedsFault | null>
  /** The other cases that this key opens, and whom it is about. */
  listKeyed(key: Holder): Promise<{ subject: string; cases: readonly KeyedCase[] }>
  /** False: the report was not sent with this key, or has another secret number. */
  lockReport(key: Holder, perkara_id: string, secret: string): Promise<boolean>
  /** The file that proves these steps and places by the public log; '' when none is in it yet. */
  prove(shown: Shown): Promise<string>
  /** Hands a danger that the holder wrote of to an officer. False: no officer of the regency has it. */
  passOn(holder: Holder, said: Said): Promise<boolean>
  /** Withdraws the consent given to the companion and returns a new PIN. Null when the case has no companion. */
  revoke(holder: Holder): Promise<Receipt | null>
  /** Gives a companion her consent, or renews it. Returns the fields to correct, or who accompanies her now. */
  consent(holder: Holder, typed: TypedConsent, bahasa: Bahasa): Promise<ConsentFault[] | OwnPendamping>
}

/** `acts` are the acts of all kinds of case. */
export function createCaseDesk(deps: ActDeps, acts: readonly CaseAct[]): CaseDesk {
  const run = <T>(holder: Holder, fn: (act: Act) => Promise<T>) => runAct(deps, holderActor(holder), fn)
  return {
    read: (holder, isOpening = false) => run(holder, (act) => readPage(act, holder, acts, isOpening)),
    listKeyed: (key) =>
      run(key, async (act) => {
        const perkara = await getRow(act, key.akar_id)
        const cases = await findKeyedCases(act, perkara, key, await readAccess(act, perkara, key))
        return { subject: perkara.individu_id ?? key.akar_id, cases }
      }),
    lockReport: (key, perkara_id, secret) => run(key, (act) => lockReport(act, key, perkara_id, secret)),
    act: (holder, sent) =>
      run(holder, async (act) => {
        const done = await actOnCase(act, holder, acts, sent)
        if (sent.bahasa) await followBahasa(act, holder, sent.bahasa)
        return done
      }).catch(async (error: unknown) => {
        const first =
          error instanceof Problem && error.code === 'keberatan.sudah_ada' && error.data['perkara_id']
        if (typeof first === 'string') await run(holder, (act) => addToKeberatan(act, first, sent))
        throw error
      }),
    addFoto: (holder, foto) =>
      run(holder, async (act) => {
        const perkara = await getRow(act, holder.akar_id)
        // somebody who proposed another person must not learn that the case has ended
        const tenggat = holder.pengusul === 'lain' ? act.now : perkara.tenggat
        return addFoto(act, { ...perkara, tenggat }, foto, await isLetterTicket(act, holder))
      }),
    readFoto: (holder, foto_id) =>
      run(holder, async (act) => {
        if ((await listHoldersPhotos(act, holder)).every((one) => one.foto_id !== foto_id))
          throw new Problem('foto.tidak_ada')
        return readFoto(act, holder.akar_id, foto_id)
      }),
    giveSurat: (holder, isNew) => run(holder, (act) => giveOwnSurat(act, holder, isNew)),
    readRank: (holder) => run(holder, (act) => readOwnRank(act, holder, acts)),
    rate: (holder, said) => run(holder, (act) => rateAid(act, holder, acts, said)),
    report: (holder, typed, kanal) =>
      reportMatter(deps, holder, typed, (act) => readOwnCase(act, holder, acts), kanal),
    changeNeeds: (holder, typed) => run(holder, (act) => changeNeeds(act, holder, typed)),
    passOn: (holder, said) => passFromCase(deps, holder, said),
    prove: (shown) => proveOwn(deps, shown),
    revoke: (holder) => revokeOwn(deps, holder),
    consent: (holder, typed, bahasa) => consentOnOwnPage(deps, holder, typed, bahasa),
  }
}

async function revokeOwn(deps: ActDeps, holder: Holder): Promise<Receipt | null> {
  // a neighbour who proposed her would get the new PIN of her ticket
  if (holder.pengusul === 'lain') return null
  const withdrawn = { perkara_id: holder.akar_id, lewat: 'tiket' } as const
  return runAct(deps, holderActor(holder), (act) => revokePersetujuan(act, withdrawn)).catch(
    (error: unknown) => {
      if (error instanceof Problem && error.code === 'persetujuan.tidak_ada') return null
      throw error
    },
  )
}

async function readPage(
  act: Act,
  holder: Holder,
  acts: readonly CaseAct[],
  isOpening: boolean,
): Promise<OwnCase> {
  const perkara = await getRow(act, holder.akar_id)
  const erased = await readErased(act, perkara, holder)
  if (erased) return erased
  // the page says the same as the notices, so they are marked as received; no time limit starts without the reason
  if (audienceOf(perkara.jenis, holder).isPerson && !(await hidesReason(act, perkara, holder))) {
    await reachKabar(act, [perkara])
    await recordDiberitahu(act, [perkara.perkara_id])
  }
  const own = await dropPromises(act, perkara, await readOwnCase(act, holder, acts))
  const known = { ...own, ...(await readReportPart(act, perkara, holder, own)) }
  const needs = own.access && !own.outside ? await readOwnNeeds(act, perkara, holder, own.access) : null
  const page = {
    ...known,
    needs,
    ...(await readHandover(act, perkara, holder, { ...known, needs })),
    ...(await readPelayananPart(act, perkara, known)),
  }
  if (holder.key) return { ...page, isUnderKey: true }
  const keyed = own.access ? await findKeyedCases(act, perkara, holder, own.access) : []
  return {
    ...page,
    keyed,
    missing: await readMissingReports(act, keyed),
    logged: holder.sebagai === 'pembuat' ? await findLogReceipt(act, holder.tiket) : null,
    ticket: await readTicketUse(act, holder, isOpening),
  }
}

async function readOwnRank(act: Act, holder: Holder, acts: readonly CaseAct[]): Promise<FamilyRank['rank']> {
  const own = await readOwnCase(act, holder, acts)
  if (!own.access?.isOwn) return null
  const { peringkat } = await readReportPart(act, await getRow(act, holder.akar_id), holder, own)
  return peringkat?.rank ?? null
}
