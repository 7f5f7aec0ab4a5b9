import type { VNode } from 'preact'
import { isHeld, KEADAAN } from '../../../../benefits/pembayaran/public.ts'
import type { PageContext } from '../../../../platform/web/page.tsx'
import { formatTanggal } from '../../../../platform/lib/words/format.ts'
import { fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { ActionForm, type FormOutcome } from '../action-pages.tsx'
import type { Account } from '../aid/account.ts'
import { offersContestOf, type OwnCase } from '../own-case.ts'
import type { TypedReport } from '../report-matter.ts'
import type { PenilaianOutcome } from './penilaian-section.tsx'
import { AidReportForm, type ReportOutcome } from './report-section.tsx'

/** What every part about the family's aid gets. */
export interface AidProps {
  context: PageContext
  own: OwnCase
  session: string
  newId(): string
  outcome: { form?: FormOutcome; report?: ReportOutcome; penilaian?: PenilaianOutcome }
}

export interface AccountProps extends AidProps {
  account: Account
}

/** An appeal while a month's refusal can be contested; otherwise a report to the Dinas Sosial. */
export function WrongForm({ context, own, account, session, newId, outcome }: AccountProps): VNode | null {
  const { kasus, saya } = wordsIn(context.bahasa)
  const { program } = account
  const shared = { context, session, newId }
  const form = own.forms.find(({ tindakan }) => tindakan === 'contestAid')
  if (form && own.bantuan && offersContestOf(own, program)) {
    const lead = fill(kasus.bantuan.sampai, {
      tanggal: formatTanggal(context.bahasa, own.bantuan.contestUntil),
    })
    return (
      <ActionForm
        {...shared}
        form={form}
        outcome={outcome.form}
        about={{ program, title: saya.keliru, lead }}
      />
    )
  }
  if (!own.mayReport) return null
  return <AidReportForm {...shared} outcome={outcome.report} program={program} kolom={matterOf(account)} />
}

function matterOf({ aid, isCash }: Account): NonNullable<TypedReport['kolom']> {
  const [newest] = aid?.payments ?? []
  if (newest && isHeld(newest) && KEADAAN[newest.keadaan].isServed === false) return 'ditandai'
  return isCash && (!aid || aid.isReceiving || newest) ? 'pembayaran' : 'lainnya'
}

/** This programme's form has come back with an error, so a fold around it must be open. */
export function isMistyped({ form, report }: AidProps['outcome'], { program }: Account): boolean {
  if (report?.receipt === null) return report.typed.program === program
  return form?.isDone === false && form.typed['isi.program'] === program
}
