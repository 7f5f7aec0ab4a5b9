import { say } from '../../../platform/lib/language.ts'
import { type Jawaban, JAWABAN_PAGE, pageOfJawaban, readStoredFault } from '../jawaban.ts'
import { TAHAP, tellJawaban } from '../look-jawaban.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { sayFault } from '../../../core/perkara/office/form-state.ts'
import { BackToMonth } from '../../pengesahan/back-to-month.tsx'
import type { Card } from '../../../core/perkara/approval/card.ts'
import { ApprovalCard } from '../../../core/perkara/approval/approval-card.tsx'

interface Props {
  jawaban: Jawaban
  sections: readonly Section[]
  /** Its record, or its taking back, that waits for the head or was refused. */
  usulList: readonly Card[]
  isStale: boolean
  mayPrepare: boolean
}

const UNDER_WAY: readonly Jawaban['tahap'][] = ['dibandingkan', 'dicatat', 'ditarik']

/** An answer of the ministry: how it stands, what it changes, and the next step. */
export function showJawaban({ jawaban, sections, usulList, isStale, mayPrepare }: Props): Shown {
  const { jawaban_id, tahap, galat, tanggal, cakupan } = jawaban
  const title = say('noun.jawaban')
  const record = `${JAWABAN_PAGE}/recordJawaban?${new URLSearchParams({ jawaban_id, tanggal_dokumen: tanggal })}`
  const body = (
    <>
      <BackToMonth />
      <div class="row">
        <h1>{title}</h1>
        <span class={`tag ${TAHAP[tahap].tone}`}>{TAHAP[tahap].tag}</span>
      </div>
      <p>{tellJawaban(jawaban)}</p>
      <p role="status">
        {say(`jawaban.tahap.${tahap}`)}{' '}
        {UNDER_WAY.includes(tahap) && <a href={pageOfJawaban(jawaban)}>{say('jawaban.muat_ulang')}</a>}
      </p>
      {galat !== null && <p class="note warn">{sayFault(readStoredFault(galat))}</p>}
      {isStale && <p class="note warn">{say('jawaban.usang')}</p>}
      <p class="row">
        {mayPrepare && tahap === 'siap' && !isStale && (
          <a class="button" href={record}>
            {say('recordJawaban')}
          </a>
        )}
        {mayPrepare && (tahap === 'gagal' || isStale) && cakupan !== 'satu' && (
          <a class="button" href={`${JAWABAN_PAGE}/checkJawaban`}>
            {say('checkJawaban')}
          </a>
        )}
        {mayPrepare && tahap === 'selesai' && (
          <a href={`${JAWABAN_PAGE}/takeBackJawaban?jawaban_id=${jawaban_id}`}>{say('takeBackJawaban')}</a>
        )}
        <a href={JAWABAN_PAGE}>{say('jawaban.semua')}</a>
      </p>
      <div class={usulList.length > 0 ? 'two' : ''}>
        <div>
          <Sections sections={sections} />
        </div>
        <div>
          {usulList.map((usul) => (
            <ApprovalCard {...usul} page={undefined} />
          ))}
        </div>
      </div>
    </>
  )
  return { title, body }
}
