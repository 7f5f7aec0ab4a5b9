import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import { showIn, findWords, say } from '../../../platform/lib/language.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import type { AnyAct } from '../../../core/perkara/act.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { FOR_PROGRAMS } from '../../../core/perkara/tell-table.ts'
import type { Verdict } from '../../../core/perkara/take.ts'
import { ActForm, type ActFormProps } from './act-form.tsx'
import { Again } from './again.tsx'
import type { Sent } from '../../../core/perkara/office/form-state.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { sayValue } from '../frame/words.ts'
import { NOT_SAID } from './card-words.ts'

/** The page of one act: for a new case, or for something that is not a case. */
export function showAct(props: {
  act: AnyAct
  form: ActFormProps['form']
  peristiwa_id: string
  again: Sent | undefined
  isProposed: boolean
  /** What the officer must know before taking the act. */
  sections: readonly Section[]
}): Shown {
  const { act, again, form, peristiwa_id, isProposed, sections } = props
  const title = say(act.tindakan)
  const body = (
    <>
      <div class="row">
        <h1>{title}</h1>
      </div>
      <Sections sections={sections} />
      {again && again.verdicts.length > 0 && <Again sent={again} errors={form.errors} />}
      <ActForm cases={[]} once={act} isProposed={isProposed} form={form} peristiwa_id={peristiwa_id} />
    </>
  )
  return { title, body }
}

/** The results of an act for people, as names and values: one list for each case, or for each person whom the act was about. */
export function handedOver(verdicts: readonly Verdict[]): [name: string, value: string][][] {
  const all: unknown[] = verdicts.flatMap(({ hasil }) => (hasil === undefined || hasil === null ? [] : hasil))
  return all
    .map((hasil) => Object.entries(hasil && typeof hasil === 'object' ? hasil : { hasil }))
    .map((said) => said.map(([name, value]): [string, string] => [name, String(value)]))
    .map((said) => said.filter(([name, value]) => !NOT_SAID.test(value) && !FOR_PROGRAMS.includes(name)))
    .filter((said) => said.length > 0)
}

/** How a file was read, in sentences: for an act that has no preview to say it. */
export function listAccount(verdicts: readonly Verdict[]): string[] {
  return verdicts.flatMap(({ hasil }) =>
    hasil && typeof hasil === 'object' && 'rincian' in hasil && typeof hasil.rincian === 'string'
      ? hasil.rincian.split('\n')
      : [],
  )
}

/**
 * The result of an act for a person, to print or copy. It is shown once. `list`: the act on a list that has a result for each row, which
 * is also a file.
 */
export function showDone(props: {
  verdicts: readonly Verdict[]
  next: string
  list: string | undefined
  account: readonly string[]
}): Shown {
  const { verdicts, next, list, account } = props
  const handed = handedOver(verdicts)
  const body = (
    <>
      <h1>{say('selesai')}</h1>
      {list && (
        <p>
          {say(`${list}.serahkan`)}{' '}
          <a download={`${showIn('id', () => say(list))}.csv`} href={csvAddress(handed)}>
            {say('unduh_csv')}
          </a>
        </p>
      )}
      {handed.map((said) => (
        <dl class={list ? 'card slip' : 'card'}>
          {said.map(([name, value]) => {
            if (list && value === '') return null
            const hint = findWords([`${list}.${name}`, `${name}.${value}.serahkan`, `${name}.serahkan`])
            return (
              <>
                <dt class="dim">{say([`hasil.${name}`, name])}</dt>
                <dd class="code">
                  <Marked text={sayValue(name, value)} />
                </dd>
                {hint && <dd>{hint}</dd>}
              </>
            )
          })}
        </dl>
      ))}
      {account.length > 0 && (
        <Sections sections={[{ title: say('rincian'), rows: account.map((text) => [{ text }]) }]} />
      )}
      <a class="button" href={next}>
        {say('lanjut')}
      </a>
    </>
  )
  return { title: say('selesai'), body }
}

/** The results as a file inside the page, so that its secrets are fetched by nobody later. */
function csvAddress(handed: ReturnType<typeof handedOver>): string {
  const names = [...new Set(handed.flatMap((said) => said.map(([name]) => name)))]
  const rows = handed.map((said) => names.map((name) => said.find(([own]) => own === name)?.[1] ?? ''))
  const csv = [names, ...rows].map(csvLine).join('')
  return `data:text/csv;charset=utf-8,${encodeURIComponent(`\ufeff${csv}`)}`
}
