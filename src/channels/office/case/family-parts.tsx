import { isDeepStrictEqual } from 'node:util'
import { phrase } from '../../../platform/lib/language.ts'
import type { Problem } from '../../../platform/lib/problem.ts'
import { isFamilyAct } from '../../../core/perkara/bundle.ts'
import { Kata } from '../../../core/perkara/fields.ts'
import type { Cell, Lines } from '../../../core/perkara/look.ts'
import type { Option } from '../../../core/perkara/options.ts'
import type { Verdict } from '../../../core/perkara/take.ts'
import { Fields, type FormState } from '../forms/fields.tsx'
import { formatShown, SHOWN_FIELD } from '../forms/take-bundles.ts'
import { Marked } from '../frame/in-language.tsx'
import { findWords, say, sayFault } from '../frame/words.ts'
import { type BundleLine, joinLines } from '../queue/bundle-lines.ts'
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
  const { lead, lines, exception } = family
  const members = family.relatives.filter(({ leftOut }) => leftOut !== 'lama')
  if (exception !== undefined)
    return (
      <p class="note warn">
        {`${say('keluarga.dikecualikan')}: `}
        <Marked text={exception} />
      </p>
    )
  if (members.length < 2) return null
  const title = say('keluarga.di_langkah', { jumlah: countPeople(members) })
  const own = members.map(({ perkara }) => joinLines([perkara.perkara_id], lines))
  // what the whole family shares is said once, above the names
  const isShared = (cell: Cell) =>
    own.every(({ doubts }) => doubts.some((one) => isDeepStrictEqual(one, cell)))
  return (
    <section class="card" aria-label={title}>
      <h2>{title}</h2>
      <Doubts doubts={own[0]?.doubts.filter(isShared) ?? []} />
      <table>
        <tbody>
          {members.map((member) => {
            const { perkara_id } = member.perkara
            const line = joinLines([perkara_id], lines)
            const problem = verdicts.find((one) => one.perkara_id === perkara_id)?.masalah
            const doubts = line.doubts.filter((cell) => !isShared(cell))
            return (
              <MemberRow
                member={member}
                line={{ ...line, doubts }}
                isLead={perkara_id === lead}
                problem={problem}
              />
            )
          })}
        </tbody>
      </table>
    </section>
  )
}

function MemberRow(props: {
  member: Relative
  line: BundleLine
  isLead: boolean
  problem: Problem | undefined
}) {
  const { member, line, isLead, problem } = props
  return (
    <tr>
      <th scope="row">
        <a href={`/petugas/kasus/${member.perkara.perkara_id}`} aria-current={isLead ? 'page' : undefined}>
          <Marked text={line.title} />
        </a>
      </th>
      <td>
        <Marked text={line.note} />
      </td>
      <td>
        <Cells cells={line.cells.at(-1) ?? []} />
        <Doubts doubts={line.doubts} />
        {member.leftOut && <Note text={say(`keluarga.tidak_ikut.${member.leftOut}`)} />}
        {problem && !isLead && (
          <strong class="galat">
            {findWords(`halangan.${problem.code}`, problem.data) ?? phrase(problem.pesan)}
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
  const choices = [
    ...taken.map(({ perkara: { perkara_id } }) => ({
      value: perkara_id,
      text: joinLines([perkara_id], lines).title,
    })),
    { value: ALL_OTHERS, text: say('keluarga.semua_selain', { nama: joinLines([lead], lines).title }) },
  ]
  const fault = form.errors[name]
  return (
    <details class={shownFor} open={marked.length > 0}>
      <summary>{say('keluarga.berlaku', { jumlah: countPeople(taken) })}</summary>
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

function countPeople(members: readonly Relative[]): number {
  return new Set(members.map(({ perkara }) => perkara.individu_id)).size
}
