import { isDeepStrictEqual } from 'node:util'
import { findWords, say } from '../../../platform/lib/language.ts'
import { describeProblem } from '../../../platform/lib/problem.ts'
import { isFamilyAct } from '../../../core/perkara/bundle.ts'
import { Kata } from '../../../core/perkara/fields.ts'
import type { Cell, Lines } from '../../../core/perkara/look.ts'
import type { Option } from '../../../core/perkara/options.ts'
import type { Verdict } from '../../../core/perkara/take.ts'
import { Fields } from '../forms/fields.tsx'
import { type FormState, sayFault } from '../../../core/perkara/office/form-state.ts'
import { formatShown, SHOWN_FIELD } from '../forms/take-bundles.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { joinLines } from '../queue/bundle-lines.ts'
import { Cells, Doubts, Note } from '../queue/bundle-parts.tsx'
import type { Relative } from './read-relatives.ts'
import { ALL_OTHERS, EXCEPT_FIELD, WHY_FIELD } from './take-family.ts'

/** The bundle of the case that a page shows. */
export interface FamilyView {
  /** The case whose page it is. */
  lead: string
  relatives: readonly Relative[]
  lines: Lines
  /** Why a case that now stands alone was left out of its family's decision. */
  exception: string | undefined
}

/** The members who stand at this step, with what needs a look. `verdicts`: why a form was refused for one of them. */
export function FamilyCard({ family, verdicts }: { family: FamilyView; verdicts: readonly Verdict[] }) {
  const { lines, exception } = family
  const members = family.relatives.filter(({ leftOut }) => leftOut !== 'lama')
  if (exception !== undefined)
    return (
      <p class="note warn">
        {`${say('keluarga.dikecualikan')}: `}
        <Marked text={exception} />
      </p>
    )
  if (members.length < 2) return null
  const people = groupByPerson(members)
  const title = say('keluarga.di_langkah', { jumlah: people.length })
  const own = people.map((cases) => joinLines(idsOf(cases), lines))
  // what the whole family shares is said once, above the names
  const isShared = (cell: Cell) =>
    own.every(({ doubts }) => doubts.some((one) => isDeepStrictEqual(one, cell)))
  return (
    <section class="card" aria-label={title}>
      <h2>{title}</h2>
      <Doubts doubts={own[0]?.doubts.filter(isShared) ?? []} />
      <table>
        <tbody>
          {people.map((cases) => (
            <MemberRow family={family} cases={cases} isShared={isShared} verdicts={verdicts} />
          ))}
        </tbody>
      </table>
    </section>
  )
}

/** One person, with a link to each of their cases where they have one for each programme. */
function MemberRow(props: {
  family: FamilyView
  cases: readonly Relative[]
  isShared: (cell: Cell) => boolean
  verdicts: readonly Verdict[]
}) {
  const {
    family: { lead, lines },
    cases,
    isShared,
    verdicts,
  } = props
  const ids = idsOf(cases)
  const line = joinLines(ids, lines)
  const problem = verdicts.find(({ perkara_id }) => perkara_id !== lead && ids.includes(perkara_id))?.masalah
  const leftOut = cases.find((one) => one.leftOut)?.leftOut
  const linkOf = (id: string, text: string) => (
    <a href={`/petugas/kasus/${id}`} aria-current={id === lead ? 'page' : undefined}>
      <Marked text={text} />
    </a>
  )
  const askedIn = (id: string) =>
    lines.lines
      .get(id)
      ?.cells[0]?.filter((cell) => typeof cell === 'string')
      .join(', ')
  return (
    <tr>
      <th scope="row">{linkOf(ids[0] ?? '', line.title)}</th>
      <td>
        <Marked text={line.note} />
        {ids.length > 1 &&
          ids.map((id, n) => <> {linkOf(id, askedIn(id) || say('keluarga.kasus_ke', { nomor: n + 1 }))}</>)}
      </td>
      <td>
        <Cells cells={line.cells.at(-1) ?? []} />
        <Doubts doubts={line.doubts.filter((cell) => !isShared(cell))} />
        {leftOut && leftOut !== 'lama' && <Note text={say(`keluarga.tidak_ikut.${leftOut}`)} />}
        {problem && (
          <strong class="galat">
            {findWords(`halangan.${problem.code}`, problem.data) ?? describeProblem(problem).pesan}
          </strong>
        )}
      </td>
    </tr>
  )
}

/** In the form of a case: to whom the chosen step applies, and whom to leave out. */
export function FamilyFields(props: { family: FamilyView; options: readonly Option[]; form: FormState }) {
  const { family, options } = props
  const { lead, relatives, lines } = family
  const taken = relatives.filter(({ leftOut }) => leftOut === null)
  const shown = {
    all: relatives.map(({ perkara }) => perkara.perkara_id),
    taken: taken.map(({ perkara }) => perkara),
  }
  const hidden = <input type="hidden" name={`${lead}.${SHOWN_FIELD}`} value={formatShown(shown)} />
  if (taken.length < 2) return hidden
  // the style sheet shows `.f2` while the second step is chosen
  const open = options.filter(({ problem }) => problem === null)
  const shownFor = (isMeant: (option: Option) => boolean) =>
    ['field', ...open.flatMap((option, n) => (isMeant(option) ? `f${n + 1}` : []))].join(' ')
  const nama = joinLines([lead], lines).title
  const own = relatives.find(({ perkara }) => perkara.perkara_id === lead)
  const isForAll = (act: Option['act']) => own !== undefined && isFamilyAct(act, own.perkara)
  const isRefusal = ({ act, step }: Option) => isForAll(act) && step.beralasan.startsWith('alasan')
  return (
    <>
      {hidden}
      <p class={`hint ${shownFor(({ act }) => !isForAll(act))}`}>{say('keluarga.hanya', { nama })}</p>
      <p class={`hint ${shownFor(isRefusal)}`}>{say('keluarga.sebab_pribadi', { nama })}</p>
      <Exceptions {...props} taken={taken} shownFor={shownFor(({ act }) => isForAll(act))} />
    </>
  )
}

function Exceptions(props: {
  family: FamilyView
  taken: readonly Relative[]
  form: FormState
  shownFor: string
}) {
  const { family, taken, form, shownFor } = props
  const { lead, lines } = family
  const name = `${lead}.${EXCEPT_FIELD}`
  const marked = [form.body[name] ?? []].flat()
  const people = groupByPerson(taken)
  const choices = [
    ...people.map(idsOf).map((ids) => ({ value: ids.join(' '), text: joinLines(ids, lines).title })),
    { value: ALL_OTHERS, text: say('keluarga.semua_selain', { nama: joinLines([lead], lines).title }) },
  ]
  const fault = form.errors[name]
  return (
    <details class={shownFor} open={marked.length > 0}>
      <summary>{say('keluarga.berlaku', { jumlah: people.length })}</summary>
      <fieldset id={name}>
        <legend>{say(EXCEPT_FIELD)}</legend>
        {fault && <strong class="galat">{sayFault(fault)}</strong>}
        {choices.map(({ value, text }) => (
          <label class="pilih">
            <input type="checkbox" name={name} value={value} checked={marked.includes(value)} />{' '}
            <Marked text={text} />
          </label>
        ))}
      </fieldset>
      <Fields properties={{ [WHY_FIELD]: Kata }} at={`${lead}.`} form={form} />
    </details>
  )
}

function groupByPerson(members: readonly Relative[]): Relative[][] {
  return [...Map.groupBy(members, ({ perkara }) => perkara.individu_id).values()]
}

function idsOf(cases: readonly Relative[]): string[] {
  return cases.map(({ perkara }) => perkara.perkara_id)
}
