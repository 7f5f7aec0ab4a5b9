import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { pageOf } from '../../../../core/perkara/citizen/citizen-texts.ts'
import { getRow } from '../../../../core/perkara/perkara-store.ts'
import { readSteps } from '../../../../core/perkara/read-steps.ts'
import { openWish, type Wish } from '../../../../records/perubahan/details.ts'
import { isFromButton } from '../../../../records/perubahan/from-button.ts'
import { perubahan } from '../../../../records/perubahan/steps.ts'
import type { KeyedCase } from '../../../../administration/akses/ticket/under-key.ts'

/** An "I did not get this" from her book. `benar` is the button's text, which names programme and period. */
export interface MissingReport extends Pick<KeyedCase, 'created_at'>, Pick<Wish, 'benar'> {
  isOpen: boolean
  /** The officer's answer, once the report has ended. */
  words: string | null
}

/** Only of the cases that the key opens, so a report that it may not read leaves no trace. */
export function readMissingReports(act: Act, keyed: readonly KeyedCase[]): Promise<MissingReport[]> {
  const sent = keyed.filter(
    ({ isReport, jenis, status }) => isReport && pageOf(jenis).isAboutData && status !== 'ditarik',
  )
  return withScope(act, SCOPE.alsoCases(sent.map(({ holder }) => holder.akar_id)), async () => {
    const reports: MissingReport[] = []
    for (const { holder, created_at } of sent) {
      const { hasil, ...wish } = await openWish(act, holder.perkara_id)
      if (!isFromButton(wish)) continue
      const perkara = await getRow(act, holder.perkara_id)
      const isOpen = perkara.tenggat !== null
      const words = isOpen ? null : ((await readSteps(act, perubahan, perkara)).at(-1)?.kata ?? hasil)
      reports.push({ benar: wish.benar, created_at, isOpen, words })
    }
    return reports
  })
}

export interface SaidMissing {
  individu_id: string
  program: string | undefined
  benar: string
}

/** The open reports about this person that say the same, whichever key sent them. No page may tell that there is one. */
export function findSameReports(act: Act, kode_kabkota: string, said: SaidMissing): Promise<string[]> {
  return withScope(act, SCOPE.allCases, async () => {
    const { rows } = await sql<{ perkara_id: string }>`
      select perkara_id from perkara
      where individu_id = ${said.individu_id} and kode_kabkota = ${kode_kabkota}
        and jalur = 'laporan_khusus' and tenggat is not null`.execute(act.tx)
    const same: string[] = []
    for (const { perkara_id } of rows) {
      const { program, benar } = await openWish(act, perkara_id)
      if (program === said.program && benar === said.benar) same.push(perkara_id)
    }
    return same
  })
}
