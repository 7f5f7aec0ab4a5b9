import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { type OfficeKey, say } from '../../../platform/lib/language.ts'
import { kodeOf, uuid7 } from '../../../platform/lib/uuid.ts'
import { findLastRound } from '../../../core/kepesertaan/keputusan.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Card } from '../../../core/perkara/approval/card.ts'
import type { Link } from '../../../core/perkara/look.ts'
import { findReplaced } from '../papers/read-annex.ts'
import { grantBantuan } from '../grant-bantuan.ts'
import { formatRound, listOpenable, sayEarly, sumDrafted } from '../look-anggaran.ts'
import { findLost } from '../lost-work.ts'
import { openTahap } from '../open-tahap.ts'
import { isOwner, type State } from '../own-anggaran.ts'
import { recordKeputusan } from '../record-keputusan.ts'
import { actAddress, BLT, candidatesAddress, linkPapers, listFundWarnings } from '../say-anggaran.ts'
import { formatRupiah } from '../../pembayaran/public.ts'
import { PROGRAM_PAGE } from '../../program/public.ts'
import { type Progress, readProgress } from './read-progress.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { narrowState } from './read-roster.ts'
import { isBltRules } from '../suggesting-rules.ts'

export interface Step {
  title: string
  lines: readonly string[]
  /** With `fields` it takes the act at once. */
  main?: Link & { fields?: Readonly<Record<string, string>> }
  /** What follows `main` on paper, where no page learns that it was done. */
  following?: readonly Link[]
  /** The main action when the running rounds need nothing from this officer. */
  meanwhile?: Link
  others: readonly Link[]
}

export interface Next extends Step {
  warnings: readonly string[]
  requests: readonly Card[]
}

/** The next step of a programme, for an officer who serves it. Null when there is none. */
export async function readNext(act: Act, deps: PageDeps, state: State): Promise<Next | null> {
  const { anggaran, frozen } = state
  const isMeant = async (isi: object): Promise<boolean> =>
    'anggaran_id' in isi && isi.anggaran_id === anggaran.anggaran_id
  const requests = await deps.readUsul(act, [recordKeputusan, openTahap, grantBantuan], isMeant)
  const warnings = await listWarnings(act, state)
  if (requests.some(({ ended }) => !ended) && (frozen || !anggaran.mendadak)) {
    const lines = frozen ? [say('anggaran.langkah.cocokkan', { kode: kodeOf(frozen.sidik) })] : []
    const others = frozen ? [...linkPapers(anggaran, frozen), ...linkOpening(act, state)] : []
    if (frozen && !anggaran.mendadak && act.actor.peran === 'operator_desa')
      warnings.push(say('anggaran.awas.menunggu'))
    return { title: say('anggaran.langkah.menunggu'), lines, others, warnings, requests }
  }
  const step = await readStep(act, state)
  if (step) return { ...step, warnings, requests }
  return requests.length > 0
    ? { title: say('anggaran.langkah.menunggu'), lines: [], others: [], warnings, requests }
    : null
}

/** The same, whatever waits for a second officer. */
export async function readStep(act: Act, state: State): Promise<Step | null> {
  const progress = await readProgress(act, state)
  return (
    describeYearsEnd(act, state, progress) ??
    (isOwner(act, state.anggaran) ? chooseStep(act, state, progress) : null)
  )
}

async function listWarnings(act: Act, state: State): Promise<string[]> {
  const { anggaran, opened, frozen, draft } = state
  const { aturan, kode_desa, nilai, bulan_tahap, jumlah_tahap, pagu, mendadak } = anggaran
  const over = frozen || draft.length === 0 ? 0 : sumDrafted(state) - pagu
  const highest = Math.max(
    frozen?.nilai ?? nilai,
    ...new Set((frozen?.names ?? draft).map((one) => one.nilai ?? 0)),
  )
  const isHigh = kode_desa !== null && isBltRules(aturan) && highest > BLT.monthly * bulan_tahap
  const lost =
    mendadak || opened.length === jumlah_tahap ? [] : await findLost(act, anggaran, opened.length + 1)
  const replaced = findReplaced(narrowState(state, new Set()), {
    urutan: state.signed.length + 1,
    names: frozen?.names ?? draft,
  })
  const jumlah = new Set(lost).difference(new Set([...replaced.values()].map((one) => one.individu_id))).size
  return [
    frozen || !anggaran.ditetapkan ? listFundWarnings(anggaran) : [],
    over > 0 ? say('anggaran.awas.pagu', { rupiah: formatRupiah(over) }) : [],
    isHigh ? say('anggaran.awas.blt', { rupiah: formatRupiah(BLT.monthly) }) : [],
    jumlah > 0 ? say('anggaran.awas.pergi', { jumlah }) : [],
  ].flat()
}

/** Every opened round is closed, and no other will come: the decrees pay nobody in it, or the year is over. */
function describeYearsEnd(act: Act, state: State, { running, outstanding }: Progress): Step | null {
  const { anggaran, signed, opened, frozen, draft } = state
  const { program, mendadak, jumlah_tahap } = anggaran
  const tahun = anggaran.mulai.slice(0, 4)
  const isOver = periodeOf(act.now).slice(0, 4) > tahun
  const hasMore = mendadak || findLastRound(anggaran, signed) > opened.length
  if (frozen || draft.length > 0 || opened.length === 0 || (hasMore && !isOver)) return null
  if (running.length > 0) return null
  const rounds = { jumlah: opened.length, semua: jumlah_tahap }
  return {
    title: say('salur.tahun', { tahun }),
    lines: [
      say(mendadak || opened.length === jumlah_tahap ? 'salur.tahun.semua' : 'salur.tahun.berhenti', rounds),
      ...(outstanding > 0 ? [say('salur.tahun.sisa', { rupiah: formatRupiah(outstanding) })] : []),
    ],
    main: { href: `${PROGRAM_PAGE}/${program}/laporan?tahun=${tahun}`, text: say('salur.tahun.laporan') },
    others: linkOpening(act, state),
  }
}

function chooseStep(act: Act, state: State, { running }: Progress): Step | null {
  const { anggaran, frozen, draft } = state
  const { anggaran_id, program, mendadak } = anggaran
  const linkTo = (tindakan: OfficeKey): Link => ({
    href: actAddress(tindakan, { anggaran_id }),
    text: say(tindakan),
  })
  const pick = { href: candidatesAddress(program), text: say(mendadak ? 'grantBantuan' : 'addPenerima') }
  // an amendment that is under way holds up nobody else's aid
  const opening = linkOpening(act, state)
  if (frozen) {
    const [main, ...papers] = linkPapers(anggaran, frozen)
    return {
      title: say('anggaran.langkah.sk'),
      lines: [say('anggaran.langkah.sk.petunjuk', { kode: kodeOf(frozen.sidik) })],
      main,
      following: [...papers, linkTo('recordKeputusan')],
      others: [linkTo('reopenKeputusan'), ...opening],
    }
  }
  if (draft.length > 0) {
    const sums = {
      jumlah: draft.length,
      rupiah: formatRupiah(sumDrafted(state)),
      pagu: formatRupiah(anggaran.pagu),
    }
    const fields = { anggaran_id, peristiwa_id: uuid7(act.now) }
    return {
      title: say('anggaran.langkah.draf'),
      lines: [say('anggaran.langkah.draf.petunjuk', sums)],
      main: { href: '/petugas/anggaran/freezeKeputusan', text: say('freezeKeputusan'), fields },
      others: [pick, ...opening],
    }
  }
  if (mendadak)
    return {
      title: say('anggaran.mendadak'),
      lines: [say('grantBantuan.petunjuk')],
      main: pick,
      others: [],
    }
  if (!anggaran.ditetapkan)
    return { title: say('anggaran.langkah.nama'), lines: [], main: pick, others: [linkTo('uploadPenerima')] }
  return describeOpening(act, state, running)
}

/** A round whose months have not begun can be opened, but never by the main button. */
function describeOpening(act: Act, state: State, running: Progress['running']): Step | null {
  const [nomor] = listOpenable(state)
  if (nomor === undefined) return null
  const opening = linkOpening(act, state)
  const early = sayEarly(act, state.anggaran, nomor)
  if (early) return { title: early, lines: [formatRound(state, nomor)], others: opening }
  const step = {
    title: say('anggaran.langkah.tahap', { nomor }),
    lines: [formatRound(state, nomor)],
    others: [],
  }
  const [main] = opening
  // the round that is under way has the page's main button
  if (main && running.length > 0) return { ...step, meanwhile: main, others: opening }
  return main ? { ...step, main } : { ...step, lines: [...step.lines, say('anggaran.langkah.verifikator')] }
}

function linkOpening({ actor }: Act, state: State): Link[] {
  const { anggaran_id, kode_desa } = state.anggaran
  if (listOpenable(state).length === 0 || actor.peran === 'kepala_opd' || !isOwner({ actor }, state.anggaran))
    return []
  const tindakan = kode_desa ? 'openTahapDesa' : 'openTahap'
  return [{ href: actAddress(tindakan, { anggaran_id }), text: say(tindakan) }]
}

/** The page's one main action. `isQuiet`: a request that waits for this officer has the filled button. */
export function MainButton(props: NonNullable<Step['main']> & { isQuiet?: boolean }): VNode {
  const { href, text, fields, isQuiet } = props
  if (!fields)
    return (
      <a class={isQuiet ? 'button quiet' : 'button'} href={href}>
        {text}
      </a>
    )
  return (
    <form method="post" action={href} enctype="multipart/form-data">
      {Object.entries(fields).map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      <button class={isQuiet ? 'button quiet' : 'send'}>{text}</button>
    </form>
  )
}

/** What a step is about, and its other actions. */
export function StepLine({ title, lines, others }: Step): VNode {
  return (
    <section>
      <h2>{title}</h2> <span class="dim">{lines.join(' ')}</span>{' '}
      {others.map(({ href, text }) => (
        <>
          <a href={href}>{text}</a>{' '}
        </>
      ))}
    </section>
  )
}
