import { bahasaShown, findWords, say } from '../../../platform/lib/language.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { FoldRow, RowList } from '../../../platform/web/office/row.tsx'
import { PERAN_CARI } from '../../../core/petugas/petugas.ts'
import type { Pencatatan } from '../../../core/perkara/recorded/read-pencatatan.ts'
import type { TakenStep } from '../../../core/perkara/read-steps.ts'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import { ACT_FORM, ActForm, type ActFormProps } from '../forms/act-form.tsx'
import type { CaseView } from './case-store.ts'
import { formatDay } from '../../../core/periode/clock.ts'
import { FotoForm, FotoPart } from './foto-form.tsx'
import type { Frame } from '../frame/frame.tsx'
import { Again } from '../forms/again.tsx'
import type { Sent } from '../../../core/perkara/office/form-state.ts'
import { documentHref } from '../forms/case-cards.ts'
import { formatWaiting, type Waiting } from '../../../core/perkara/queue/queue-store.ts'
import { Saved } from '../queue/bundle-parts.tsx'
import { FamilyCard, FamilyFields, type FamilyView } from './family-parts.tsx'
import { CaseHeading } from './case-heading.tsx'
import { Evidence, FoldedEvidence } from './evidence.tsx'
import { DEATH_STEPS, TAKE_BACK } from '../../../core/perkara/undo/standing.ts'
import { ApprovalCard } from '../../../core/perkara/approval/approval-card.tsx'

interface CasePageProps extends Pick<ActFormProps, 'form' | 'peristiwa_id'> {
  frame: Frame
  view: CaseView
  family: FamilyView | null
  village: string
  again: Sent | undefined
  /** The case that was saved just before this one was opened. */
  saved: string | undefined
  /** The result of uploading a photo, or ''; null when this officer can't add photos here. */
  foto: string | null
  queue: CaseQueue
  now: Date
}

/** The queue that the officer works through, with its filters, and how many wait there. */
export interface CaseQueue extends Around {
  href: string
  text: string
  waiting: Waiting | undefined
}

/** The pages of the cases before and after this one, and how many are more urgent (null: not counted). */
export interface Around {
  next?: string | undefined
  previous?: string | undefined
  before?: number | null
}

const PREPARED = 'disiapkan'

/** Steps whose words say what is missing. */
const ASKS: readonly string[] = ['requestCompletion', 'returnRujukan']

/** One case on one screen: its question, the evidence for it, and beside that the possible steps. */
export function showCase(props: CasePageProps): Shown {
  const { frame, village, again, saved, queue, foto, form } = props
  // a form that comes back keeps all its steps, so that nothing typed is lost
  const view = again ? props.view : withoutElsewhere(props.view)
  const { perkara, title, look, steps, others } = view
  const last = steps.at(-1)
  const maySearch = PERAN_CARI.includes(frame.officer.peran) && !frame.officer.ditelaah
  const wish = last && ASKS.includes(last.tindakan) ? last.kata : null
  const seen = Number(again?.body[`${perkara.perkara_id}.urutan`])
  const content = (
    <>
      <QueueRow queue={queue} saved={saved} />
      <CaseHeading view={props.view} village={village} mayOpen={maySearch} now={props.now} />
      {wish && (
        <p class="note warn">
          {say('yang_diminta', { kata: '' })}
          <Marked text={wish} />
        </p>
      )}
      {others.length > 0 && <p class="note info">{say('juga_dibuka', { nama: others.join(', ') })}</p>}
      {again && <NotTaken sent={again} errors={form.errors} />}
      {again?.verdicts.some(({ masalah }) => masalah?.code === 'perkara.berubah') && (
        <div class="card">
          <h2>{say('yang_berubah')}</h2>
          <Steps perkara_id={perkara.perkara_id} steps={view.history.filter((_, at) => at >= seen)} />
        </div>
      )}
      <div class="two">
        <Known {...props} />
        <Decide {...props} view={view} />
        <div class="card rest">
          <RowList>
            <FoldedEvidence look={look} />
            {foto !== null && (
              <Foto view={view} result={foto} isVisitor={frame.officer.peran === 'petugas_lapangan'} />
            )}
            <History perkara_id={perkara.perkara_id} steps={view.history} />
          </RowList>
        </div>
      </div>
    </>
  )
  return { title, body: content }
}

/** The family follows the findings, unless it says why this case stands alone or why a form was refused. */
function Known({ view, family, again }: CasePageProps) {
  const card = family && <FamilyCard family={family} verdicts={again?.verdicts ?? []} />
  const isFirst = again !== undefined || family?.exception !== undefined
  return (
    <div>
      {isFirst && card}
      <Evidence look={view.look} />
      {!isFirst && card}
      <ToDecision view={view} />
    </div>
  )
}

/** On a telephone the decision stands below all the evidence, so this link stays in view until then. */
function ToDecision({ view: { initials, prepared, look, options } }: Pick<CasePageProps, 'view'>) {
  const hasCards = initials.length > 0 || prepared || look.elsewhere
  if (!hasCards && options.every(({ problem }) => problem !== null)) return null
  return (
    <a class="to-decision" href={`#${hasCards ? PREPARED : ACT_FORM}`}>
      {say('ke_putusan')}
    </a>
  )
}

function withoutElsewhere(view: CaseView): CaseView {
  const taken = view.look.elsewhere?.tindakan ?? []
  return { ...view, options: view.options.filter(({ act }) => !taken.includes(act.tindakan)) }
}

/** Above the case: the way back to its queue, and to the cases around it. */
function QueueRow({ queue, saved }: Pick<CasePageProps, 'queue' | 'saved'>) {
  return (
    <div class="row">
      <a href={queue.href}>{`‹ ${queue.text}`}</a>
      <Place {...queue} />
      <Saved perkara_id={saved} />
      <span class="last">
        <Neighbour href={queue.previous} shortcut="K" text={say('sebelumnya')} />{' '}
        <Neighbour href={queue.next} shortcut="J" text={say('lewati_dulu')} />
      </span>
    </div>
  )
}

/** The possible steps, and above them a record that was prepared or the way to their form. */
function Decide({ view, family, form, peristiwa_id }: CasePageProps) {
  const { perkara, options, prepared } = view
  // the id of a record belongs to that record, also after its confirmation failed
  const isUsed = form.body['peristiwa_id'] === prepared?.usul_id
  const own = isUsed ? { ...form, body: { ...form.body, peristiwa_id } } : form
  const members = family && <FamilyFields family={family} options={options} form={own} />
  const steps = <ActForm cases={[{ perkara, options, members }]} form={own} peristiwa_id={peristiwa_id} />
  const { elsewhere } = view.look
  const cards = [...view.initials, ...(prepared ? [prepared.card(form.choices)] : [])]
  if (cards.length === 0 && !elsewhere) return steps
  return (
    <div class="prepared" id={PREPARED}>
      {cards.map((card) => (
        <ApprovalCard {...card} />
      ))}
      {elsewhere && (
        <div class="card">
          <h2>{elsewhere.title}</h2>
          <a class="button" href={elsewhere.href}>
            {elsewhere.text}
          </a>
        </div>
      )}
      {hasSteps(view) && steps}
    </div>
  )
}

function hasSteps({ prepared, options, look }: CaseView): boolean {
  return !(prepared?.isWaiting || look.elsewhere) || options.some(({ problem }) => problem === null)
}

function Foto({ view, result, isVisitor }: { view: CaseView; result: string; isVisitor: boolean }) {
  const action = `/petugas/kasus/${view.perkara.perkara_id}/foto`
  return (
    <FoldRow icon="plus" title={say('foto.baru')} isOpen={isVisitor || result !== ''}>
      {hasSteps(view) ? <FotoPart result={result} /> : <FotoForm action={action} result={result} />}
    </FoldRow>
  )
}

/** Why the form is shown again: it was refused, or only its photo was taken. */
function NotTaken({ sent, errors }: Parameters<typeof Again>[0]) {
  if (sent.verdicts.length > 0) return <Again sent={sent} errors={errors} />
  return <p class="note info">{`${say(`foto.${sent.foto}`)}. ${say('foto.langkah_belum')}`}</p>
}

/** "3 dari 312": where the case stands among those that wait. */
function Place({ before, waiting }: CaseQueue) {
  if (typeof before !== 'number' || waiting === undefined || before >= waiting.jumlah) return null
  return (
    <span class="dim">
      {say('tempat_antrean', { nomor: before + 1, jumlah: formatWaiting({ ...waiting, orang: null }) })}
    </span>
  )
}

function Neighbour({ href, shortcut, text }: { href: string | undefined; shortcut: string; text: string }) {
  if (href === undefined) return null
  return (
    <>
      <a href={href} aria-keyshortcuts={shortcut}>
        {text}
      </a>{' '}
      <kbd>{shortcut}</kbd>
    </>
  )
}

/** The history, newest first, with the texts that the person got. */
function History({ perkara_id, steps }: StepsProps) {
  const last = steps.at(-1)
  const hint = last && `${formatDay(last.waktu)}: ${say(last.tindakan)}`
  return (
    <FoldRow icon="rotate-ccw-clock" title={say('riwayat', { jumlah: steps.length })} hint={hint}>
      <Steps perkara_id={perkara_id} steps={steps} />
    </FoldRow>
  )
}

interface StepsProps {
  perkara_id: string
  steps: readonly TakenStep[]
}

function Steps({ perkara_id, steps }: StepsProps) {
  return (
    <div class="slide" tabIndex={0} role="region" aria-label={say('riwayat_judul')}>
      <table>
        <thead>
          <tr>
            {['tanggal', 'langkah', 'oleh', 'sesudahnya', 'sebab'].map((key) => (
              <th scope="col">{say(`kolom.${key}`)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {steps
            .toReversed()
            .map(({ waktu, tindakan, peran, ke, alasan, kata, pencatatan, stands, wasHeld }) => (
              <tr>
                <td>{formatDay(waktu)}</td>
                <td>
                  {say(tindakan)}{' '}
                  {!stands && tindakan !== TAKE_BACK && !DEATH_STEPS.includes(tindakan) && (
                    <span class="tag warn">{say('koreksi.tidak_berlaku')}</span>
                  )}
                </td>
                <td>
                  {pencatatan ? (
                    <Recorded perkara_id={perkara_id} pencatatan={pencatatan} />
                  ) : (
                    say(wasHeld ? 'riwayat_diterapkan' : `peran.${peran}`)
                  )}
                </td>
                <td>{say(`status.${ke}`)}</td>
                <td class="said">
                  {alasan && <Marked text={findWords(`alasan.${alasan}`) ?? alasan} />}
                  {alasan && kata && '. '}
                  {kata && <Marked text={kata} />}
                </td>
              </tr>
            ))}
        </tbody>
      </table>
    </div>
  )
}

/** Who decided, by which document, and who recorded it. */
function Recorded({ perkara_id, pencatatan }: { perkara_id: string; pencatatan: Pencatatan }) {
  const { pencatatan_id, pihak, nomor, tanggal, berkas, petugas } = pencatatan
  const [pertama, kedua] = petugas
  return (
    <>
      {say('pencatatan.riwayat', {
        pihak,
        nomor,
        hari: formatTanggal(bahasaShown(), tanggal),
        pertama,
        kedua,
      })}{' '}
      {berkas !== null && <a href={documentHref(perkara_id, pencatatan_id)}>{say('pencatatan.unduh')}</a>}
    </>
  )
}
