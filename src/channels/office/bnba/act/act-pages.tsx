import { say } from '../../../../platform/lib/language.ts'
import { describeProblem } from '../../../../platform/lib/problem.ts'
import { familyHref } from '../../../../core/penduduk/keluarga/family-href.ts'
import { formatFamilies } from '../../../../core/perkara/bundle.ts'
import type { Cell, Section } from '../../../../core/perkara/look.ts'
import { loadWilayah } from '../../../../core/wilayah/wilayah.ts'
import { CONSENTS } from '../../../../benefits/pelayanan/ask-pelayanan.ts'
import { type Filter, filterQuery } from '../../../../measures/bnba/filter.ts'
import { sayFilter } from '../../../../measures/bnba/words.ts'
import { Again } from '../../forms/again.tsx'
import { errorsOf, type Sent, type FormState } from '../../../../core/perkara/office/form-state.ts'
import { Fields } from '../../forms/fields.tsx'
import type { Shown } from '../../../../platform/http/add-page.ts'
import { Marked } from '../../../../platform/web/in-language.tsx'
import { Sections } from '../../../../core/perkara/sections.tsx'
import { formatProgram } from '../../../../administration/loket/family-aid.ts'
import type { ListAct, Outcome, Ticket } from './list-act.ts'
import { ACT_PATH } from './list-acts.ts'
import { CONSENT, MOST_ROWS, type Taken } from './take-on-list.ts'
import type { Relatives, Named } from './targets.ts'

/** The id of the form that the ticks of a list's rows belong to: `<input form={TICKS_FORM} name="pilih">`. */
export const TICKS_FORM = 'tindak'

interface OffersProps {
  filter: Filter
  /** From `offerListActs`. */
  offers: readonly string[]
  ticked?: readonly string[]
}

/** A button for each act. It leads to a page that says whom the act concerns, and does nothing yet. */
export function ListActs({ filter, offers, ticked = [] }: OffersProps) {
  if (offers.length === 0 || filter.dilindungi) return null
  const kept = [...new URLSearchParams(filterQuery(filter)), ...ticked.map((id) => ['pilih', id] as const)]
  return (
    <form method="get" action={ACT_PATH} id={TICKS_FORM} class="card">
      <h2>{say('tindak.judul')}</h2>
      <p class="hint">{say('tindak.petunjuk')}</p>
      {kept.map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      <div class="row">
        {offers.map((name) => (
          <button class="button quiet" name="tindakan" value={name}>
            {say(`tindak.${name}`)}
          </button>
        ))}
      </div>
    </form>
  )
}

/** For an address that names no act. */
export function showOffers(props: OffersProps): Shown {
  const title = say('tindak.judul')
  const body = (
    <>
      <Heading title={title} filter={props.filter} />
      {props.offers.length === 0 ? <p>{say('tindak.tanpa_peran')}</p> : <ListActs {...props} />}
    </>
  )
  return { title, body }
}

interface FormProps {
  name: string
  listAct: ListAct
  filter: Filter
  families: readonly Relatives<Named>[]
  isTicked: boolean
  /** Where the list goes on after this part. */
  next: string | null
  choices: FormState['choices']
  peristiwa_id: string
  again: Sent | undefined
}

/** Whom the act concerns, what it does, and its form. */
export function showActForm(props: FormProps): Shown {
  const { name, listAct, filter, families, isTicked, next, choices, peristiwa_id, again } = props
  const title = say(`tindak.${name}`)
  const errors = errorsOf(again?.verdicts ?? [])
  const jumlah = formatCount(listAct, families)
  const form = (
    <form method="post" class="card">
      <p role="status">
        <strong>{say(isTicked ? 'tindak.yang_dicentang' : 'tindak.mengenai', { jumlah })}</strong>{' '}
        {next !== null && say('tindak.sebagian', { jumlah: MOST_ROWS })}
      </p>
      <p>{say(`tindak.${name}.akibat`)}</p>
      <input type="hidden" name="peristiwa_id" value={peristiwa_id} />
      {next !== null && <input type="hidden" name="berikut" value={next} />}
      <Fields properties={listAct.fields} at="" form={{ body: again?.body ?? {}, errors, choices }} />
      <fieldset class="field">
        <legend>{say(listAct.scope === 'setuju' ? 'tindak.siapa_setuju' : 'tindak.siapa')}</legend>
        {families.flat().map((person) => (
          <Choose person={person} scope={listAct.scope} body={again?.body} />
        ))}
      </fieldset>
      <button class="send">{title}</button>
    </form>
  )
  const body = (
    <>
      <Heading title={title} filter={filter} />
      {again && <Again sent={again} errors={errors} />}
      {families.length === 0 ? <p>{say('tindak.kosong')}</p> : form}
    </>
  )
  return { title, body }
}

function Choose(props: { person: Named; scope: ListAct['scope']; body: FormState['body'] | undefined }) {
  const { person, scope, body } = props
  const { individu_id } = person
  const label = (
    <span>
      <Marked text={sayWho(scope, person.nama)} />{' '}
      <span class="dim">
        <Marked
          text={`(${[person.tahun_lahir ?? [], loadWilayah().nama(person.kode_desa)].flat().join(', ')})`}
        />
      </span>
    </span>
  )
  if (scope !== 'setuju') {
    const isChosen = !body || [body['pilih'] ?? []].flat().includes(individu_id)
    return (
      <label class="pilih">
        <input type="checkbox" name="pilih" value={individu_id} checked={isChosen} /> {label}
      </label>
    )
  }
  const name = CONSENT + individu_id
  return (
    <div class="field">
      <label for={name}>{label}</label>
      <select name={name} id={name}>
        <option value="">{say('tindak.belum_setuju')}</option>
        {CONSENTS.map((value) => (
          <option value={value} selected={body?.[name] === value}>
            {say(`cara_setuju.${value}`)}
          </option>
        ))}
      </select>
    </div>
  )
}

interface OutcomesProps extends Pick<FormProps, 'name' | 'listAct' | 'filter'> {
  taken: Taken
  /** The address of the list's next part. */
  next: string | null
}

/** For whom it was done, with their tickets; and for whom not, with the reason. */
export function showOutcomes({ name, listAct, filter, taken, next }: OutcomesProps): Shown {
  const title = say(`tindak.${name}`)
  const sectionOf = (isDone: boolean): Section[] => {
    const families = taken.families
      .map((own) => own.filter((one) => 'tickets' in one === isDone))
      .filter((own) => own.length > 0)
    const rows = families.flat().map((one): Cell[] => {
      const who = { text: sayWho(listAct.scope, one.nama), href: familyHref(one.individu_id) }
      return [who, formatOutcome(name, one)]
    })
    const jumlah = formatCount(listAct, families)
    const columns = [say('kolom.nama'), say(isDone ? 'tindak.hasil' : 'tindak.sebab')]
    const heading = say(isDone ? 'tindak.dilakukan' : 'tindak.tidak_dilakukan', { jumlah })
    return rows.length === 0 ? [] : [{ title: heading, columns, rows }]
  }
  const [done, undone] = [sectionOf(true), sectionOf(false)]
  const hasTickets = taken.families.flat().some((one) => 'tickets' in one && one.tickets.length > 0)
  const body = (
    <>
      <Heading title={title} filter={filter} />
      <p class={`note ${done.length > 0 ? 'good' : 'warn'}`} role="status">
        {[done[0]?.title ?? say('tindak.tanpa_hasil'), undone[0]?.title].filter(Boolean).join('. ')}.
      </p>
      {taken.gone > 0 && <p>{say('tindak.hilang', { jumlah: taken.gone })}</p>}
      {hasTickets && <p>{say('tindak.serahkan')}</p>}
      <Sections sections={[...undone, ...done]} />
      {next !== null && (
        <a class="button" href={next}>
          {say('tindak.berikutnya')}
        </a>
      )}
    </>
  )
  return { title, body }
}

function Heading({ title, filter }: { title: string; filter: Filter }) {
  return (
    <>
      <div class="row">
        <h1>{title}</h1>
        <a class="last" href={`/petugas/bnba?${filterQuery(filter)}`}>
          {say('tindak.kembali')}
        </a>
      </div>
      <p class="dim">{sayFilter(filter).join('; ')}</p>
    </>
  )
}

function formatCount({ scope }: ListAct, families: readonly (readonly unknown[])[]): string {
  if (scope === 'keluarga') return say('tindak.keluarga', { jumlah: families.length })
  return formatFamilies(families.length, families.flat().length)
}

function sayWho(scope: ListAct['scope'], nama: string): string {
  return scope === 'keluarga' ? say('keluarga.judul', { nama }) : nama
}

function formatOutcome(name: string, outcome: Outcome): string {
  if ('tickets' in outcome)
    return [say(`tindak.${name}.hasil`), ...outcome.tickets.map(formatTicket)].join('\n')
  return typeof outcome.why === 'string' ? say([outcome.why]) : describeProblem(outcome.why).pesan
}

/** A family's first ticket opens all its proposals. */
function formatTicket({ nama_lengkap, program, tiket, pin }: Ticket, at: number): string {
  const wanted = program && (program === 'DTKS' ? say('tanda_terima.daftar') : formatProgram(program))
  const key = at === 0 ? [`${say('tiket')} ${tiket}`, pin && `${say('pin')} ${pin}`] : []
  return [nama_lengkap, wanted, ...key].filter(Boolean).join(', ')
}
