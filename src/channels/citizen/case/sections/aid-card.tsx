import type { VNode } from 'preact'
import { formatAmountNotes } from '../../../../benefits/penetapan/public.ts'
import { findAlasan } from '../../../../core/aturan/find-alasan.ts'
import { criterionOf } from '../../../../benefits/program/public.ts'
import { formatTanggal, formatTanggalOf } from '../../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../../platform/lib/words/words.ts'
import { Tag } from '../../../../platform/web/components/tag/tag.tsx'
import type { Account } from '../aid/account.ts'
import { offersContestOf, type OwnCase, type ShownAid, type Stop } from '../own-case.ts'
import { isHelpedAtHome, type Next } from '../summary.ts'
import { sayAlasan, saySyarat } from '../words/reason-words.ts'
import { sayAdvice, sayAmount, sayName, sayStop, sayStopped, sayWorth } from '../words/summary-words.ts'
import { isInOrder } from './book-part.tsx'
import { Fold } from './fold.tsx'
import { PaymentFacts } from './payment-facts.tsx'
import { RateTable } from './rate-table.tsx'
import { type AccountProps, WrongForm } from './wrong-form.tsx'

interface Props extends AccountProps {
  /** The family's next step. Null on a page that promises none. */
  next: Next | null
  /** The cards before this one. */
  above: readonly Account[]
}

const TONES = { terima: 'tanda--baik', kendala: 'tanda--perlu', berhenti: 'tanda--tidak', belum: undefined }

/** One programme: whether they get it, how much, when and where, or why not. */
export function AidCard(props: Props): VNode {
  const { bahasa } = props.context
  const { own, account } = props
  const { program, aid, state } = account
  const { saya } = wordsIn(bahasa)
  const stops = own.saya?.stops.filter((one) => one.program === program) ?? []
  // how periods are counted explains the book
  const notes = aid?.isReceiving ? (aid.notes ?? []).filter(({ kind }) => kind !== 'tahap') : []
  return (
    <article
      class={state === 'terima' ? 'kartu kartu--bantuan kartu--ringkas' : 'kartu kartu--bantuan'}
      id={`bantuan-${program}`}
    >
      <h2 class="kartu__kepala">
        {sayName(bahasa, account)} <StateTag bahasa={bahasa} account={account} />
      </h2>
      {account.isGiven && <Worth {...props} />}
      {account.isGiven && aid?.awaitsNik && <p>{isHelpedAtHome(own) ? saya.nikDariRumah : saya.tungguNik}</p>}
      {stops.map((stop) => (
        <p>
          {state !== (stop.isHeld ? 'kendala' : 'berhenti') && `${sayStopped(bahasa, stop)} `}
          <StopReason bahasa={bahasa} stop={stop} />
        </p>
      ))}
      {notes.length > 0 && <p>{formatAmountNotes(bahasa, notes)}</p>}
      {aid && state !== 'kendala' && <Reason {...props} aid={aid} stops={stops} />}
      <PaymentFacts {...props} />
      {!isInOrder(account) && <WrongForm {...props} />}
    </article>
  )
}

/** A programme that has run its course has stopped for nobody in particular. */
function StateTag({
  bahasa,
  account: { state, aid, local },
}: {
  bahasa: Bahasa
  account: Account
}): VNode | null {
  const { kasus, saya } = wordsIn(bahasa)
  if (aid?.alasan === 'program.berakhir') return null
  if (local?.isReceiving === false) return <Tag>{saya.setempat.berakhir}</Tag>
  if (state === 'belum' && aid?.alasan === 'program.di_luar_kuota')
    return <Tag classes="tanda--perlu">{saya.antre}</Tag>
  if (state === 'terima' && aid?.awaitsNik) return <Tag classes="tanda--perlu">{kasus.bantuan.tungguNik}</Tag>
  return <Tag classes={TONES[state]}>{kasus.bantuan[state]}</Tag>
}

/** The next payment, or else the rate. Nobody should wait for the money of a premium or of goods. */
function Worth({ context: { bahasa }, own, account }: Props): VNode {
  const {
    kasus: { bantuan },
    saya,
  } = wordsIn(bahasa)
  const { aid, isCash } = account
  const worth = sayWorth(bahasa, account)
  if (worth) {
    const [before, ...after] = worth.whole.split(worth.isi)
    return (
      <p class="jumlah">
        {before}
        <b>{worth.isi}</b>
        {after.join(worth.isi)}
      </p>
    )
  }
  if (aid && aid.program.komponen.length > 0 && own.access?.isCard)
    return <RateTable bahasa={bahasa} program={aid.program} />
  if (isCash || !aid)
    return (
      <p>
        {saya.tanpaJumlah} {saya.tanyaDinas}
      </p>
    )
  const { bentuk, penyaluran } = aid.program.file
  const insured = aid.insured && aid.insured.dari > 1 && fill(saya.dijamin, aid.insured)
  if (bentuk === 'iuran')
    return (
      <p>
        {aid.isReceiving && saya.bentuk.iuran} {insured}
      </p>
    )
  const amount = sayAmount(bahasa, aid)
  const lewat = penyaluran?.lewat.map((way) => bantuan.lewat[way]).join(` ${bantuan.atau} `) ?? ''
  return (
    <p>
      {saya.bentuk.lain} {amount && fill(saya.bentuk.nilai, { jumlah: amount })}{' '}
      {penyaluran && (own.isPaidByOfficer ? saya.petugas.lewat : fill(saya.bentuk.lewat, { lewat }))}
    </p>
  )
}

export function StopReason({ bahasa, stop }: { bahasa: Bahasa; stop: Stop }): VNode {
  const { kata, quoted } = sayStop(bahasa, stop)
  const { kabar } = wordsIn(bahasa).saya
  return (
    <>
      {kata} {quoted !== null && <q lang="id">{quoted}</q>}{' '}
      {stop.waktu && fill(kabar, { tanggal: formatTanggalOf(bahasa, stop.waktu) })}
    </>
  )
}

/** These say no more than the tag. */
const PLAIN: readonly string[] = ['program.masuk_kuota', 'program.tercatat']

/** A reason that holds for several programmes is said once. */
function Reason({
  context: { bahasa },
  own,
  aid,
  stops,
  above,
  next,
}: Props & { aid: ShownAid; stops: readonly Stop[] }): VNode | null {
  const { program, isReceiving, alasan } = aid
  if (PLAIN.includes(alasan) || (own.access?.isCard && alasan !== 'program.berakhir')) return null
  const { kasus, saya } = wordsIn(bahasa)
  const { lang } = sayAlasan(bahasa, findAlasan(alasan, program.program))
  const criterion = isReceiving ? null : criterionOf(program, alasan)
  // this reason only says that something was decided, and a stop has said what
  const isTold = stops.some(
    (one) => one.alasan === alasan || (one.alasan !== null && alasan === 'program.dikecualikan'),
  )
  const text = isTold ? sayAdvice(bahasa, aid, mayContestAid(own, aid)) : formatReason(bahasa, own, aid)
  const same =
    !isReceiving &&
    stops.length === 0 &&
    above.find(
      (one) =>
        one.aid?.alasan === alasan && one.state === 'belum' && formatReason(bahasa, own, one.aid) === text,
    )
  const until = next?.about === 'program' && next.aid === aid && next.until
  return (
    <>
      <p lang={same ? undefined : lang}>
        {same ? fill(saya.alasanSama, { program: sayName(bahasa, same) }) : text}
      </p>
      {until && <p>{fill(saya.keberatan, { tanggal: formatTanggal(bahasa, until) })}</p>}
      {criterion && (
        <Fold title={kasus.dasar}>
          <p>{saySyarat(bahasa, criterion)}</p>
        </Fold>
      )}
    </>
  )
}

function formatReason(bahasa: Bahasa, own: OwnCase, aid: ShownAid): string {
  const { kata } = sayAlasan(bahasa, findAlasan(aid.alasan, aid.program.program))
  return `${kata} ${sayAdvice(bahasa, aid, mayContestAid(own, aid))}`
}

function mayContestAid(own: OwnCase, { program: { program } }: ShownAid): boolean {
  const stops = own.saya?.stops ?? []
  return offersContestOf(own, program) || stops.some((one) => one.program === program && one.mayContest)
}
