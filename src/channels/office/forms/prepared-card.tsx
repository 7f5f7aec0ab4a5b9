import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { Marked } from '../frame/in-language.tsx'
import type { CaseAct } from '../../../core/perkara/act.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { DOKUMEN } from '../../../core/perkara/pencatatan.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { isWaiting, type Prepared } from '../../../core/perkara/prepared-store.ts'
import { formatMinute } from '../frame/clock.ts'
import type { FormState } from './fields.tsx'
import { Sections } from '../frame/sections.tsx'
import { sayValue } from '../frame/words.ts'
import { formatActCorrections } from './correction-words.ts'

/** The newest record that was prepared for a case and is not confirmed. */
export interface PreparedView extends Prepared {
  declared: CaseAct
  isWaiting: boolean
  /** This officer may confirm it. */
  isMine: boolean
  isOwn: boolean
}

/** A refused record is shown until the case moves on, an overtaken one until the step after that. */
export function viewPrepared(
  { actor }: Act,
  perkara: PerkaraRow,
  acts: readonly CaseAct[],
  last: Prepared | undefined,
): PreparedView | null {
  const declared = acts.find(({ tindakan }) => tindakan === last?.tindakan)
  if (!last || !declared) return null
  const isRefused = last.sebab_penolakan !== null && last.urutan === perkara.urutan
  if (!isRefused && (last.diambil_pada !== null || last.urutan < perkara.urutan - 1)) return null
  const isOwn = last.petugas_id === actor.petugas_id
  const waits = isWaiting(last, perkara)
  return {
    ...last,
    declared,
    isWaiting: waits,
    isMine: waits && !isOwn && actor.peran === 'kepala_opd',
    isOwn,
  }
}

/** What a verifikator prepared, for the head to read and to confirm or refuse. */
export function PreparedCard({ view, choices }: { view: PreparedView; choices: FormState['choices'] }) {
  const { usul_id, tindakan, input, nama, waktu, isMine, isOwn, sebab_penolakan } = view
  const title = say('pencatatan.disiapkan', { nama, kapan: formatMinute(waktu) })
  return (
    <form method="post" enctype="multipart/form-data" class="card">
      <Sections sections={[{ title, rows: tellPrepared(view, choices) }]} />
      {isMine && (
        <>
          <input type="hidden" name="peristiwa_id" value={usul_id} />
          <input type="hidden" name={`${input.perkara_id}.langkah`} value={`${tindakan}.${input.ke}`} />
          <p class="hint">{say('pencatatan.bandingkan')}</p>
          <p class="hint">{formatActCorrections(view.declared, [input.ke])[0]}</p>
          <button class="send">{say('ambil')}</button>
        </>
      )}
      {view.isWaiting && !isMine && <p class="dim">{say('pencatatan.menunggu')}</p>}
      {view.isWaiting && (isMine || isOwn) && (
        <p>
          <a href={`/petugas/usul_tindakan/refuseUsul?usul_id=${usul_id}`}>
            {say(isOwn ? 'usul_tarik' : 'usul_tolak')}
          </a>
        </p>
      )}
      {!view.isWaiting && (
        <p class="note warn">
          {say(sebab_penolakan === null ? 'pencatatan.usang' : 'usul_ditolak', { sebab: '' })}
          <Marked text={sebab_penolakan ?? ''} />
        </p>
      )}
    </form>
  )
}

/** The step and its fields in the order and the words of the form. */
function tellPrepared({ usul_id, declared, input }: PreparedView, choices: FormState['choices']): Cell[][] {
  const { tindakan, fields, ke } = declared
  const sent = new Map<string, unknown>(Object.entries(input))
  const names = Object.keys({ ...ke[input.ke], ...fields, ...DOKUMEN }).filter((name) => sent.has(name))
  const file = { text: say('pencatatan.unduh'), href: documentHref(input.perkara_id, usul_id) }
  return [
    [say('pencatatan.langkah'), say([`${tindakan}.${input.ke}`, tindakan])],
    ...names.map((name) => [
      say([`${tindakan}.${name}`, name]),
      name === 'berkas_dokumen' ? file : tellValue(name, sent.get(name), choices),
    ]),
  ]
}

function tellValue(name: string, value: unknown, choices: FormState['choices']): string {
  if (Array.isArray(value)) return value.map((one) => tellValue(name, one, choices)).join('; ')
  if (typeof value === 'object' && value !== null)
    return Object.entries(value)
      .map(([inner, one]) => `${say(inner)}: ${tellValue(inner, one, choices)}`)
      .join(', ')
  const text = String(value)
  if (typeof value === 'boolean') return say(text)
  return choices[name]?.find((choice) => choice.value === text)?.text ?? sayValue(name, text)
}

/** Where the document of a case's record is downloaded. */
export function documentHref(perkara_id: string, pencatatan_id: string): string {
  return `/petugas/kasus/${perkara_id}/dokumen/${pencatatan_id}`
}
