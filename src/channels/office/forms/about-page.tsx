import { Type } from 'typebox'
import type { AnyAct } from '../../../core/perkara/act.ts'
import type { About } from '../../../core/perkara/look.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { Sections } from '../../../core/perkara/sections.tsx'
import { ActForm, type ActFormProps } from './act-form.tsx'
import { Again } from './again.tsx'
import type { Sent } from '../../../core/perkara/office/form-state.ts'

interface AboutProps extends Pick<ActFormProps, 'form' | 'peristiwa_id'> {
  about: About
  act: AnyAct
  again: Sent | undefined
  isProposed: boolean
}

/** The page of an act on one thing: the thing, the form below it, and its facts and other acts beside them. */
export function showAbout({ about, act, again, form, isProposed, peristiwa_id }: AboutProps): Shown {
  const id = `${act.noun}_id`
  const { chosen = { [id]: String(form.body[id]) } } = about
  const { back = { href: `/petugas/${act.noun}`, text: say(`noun.${act.noun}`) } } = about
  const asked = Object.entries(act.fields).filter(([name]) => !(name in chosen))
  const needed = Object.fromEntries(asked.filter(([name]) => about.required?.includes(name)))
  const fields = { ...Object.fromEntries(asked), ...Type.Required(Type.Object(needed)).properties }
  const body = (
    <>
      <a href={back.href}>
        ‹ <Marked text={back.text} />
      </a>
      <div class="row">
        <h1>{about.back ? <Marked text={about.title} /> : about.title}</h1>
      </div>
      {again && again.verdicts.length > 0 && <Again sent={again} errors={form.errors} />}
      <div class={about.chosen ? undefined : 'two about'}>
        <div>
          <Sections sections={about.sections} />
        </div>
        <div>
          <Sections sections={about.beside} />
          <p class="row">
            {about.links.map(({ href, text }) => (
              <a class="button quiet" href={href}>
                {text}
              </a>
            ))}
          </p>
        </div>
        <div>
          <h2>{say(act.tindakan)}</h2>
          {about.presets.length > 0 && (
            <p class="row contents">
              <span class="dim">{say('siap_pakai')}</span>
              {about.presets.map(({ href, text }) => (
                <a href={href}>{text}</a>
              ))}
            </p>
          )}
          <ActForm
            cases={[]}
            once={{ ...act, fields }}
            hidden={chosen}
            isProposed={isProposed}
            form={{ ...form, choices: { ...form.choices, ...about.choices } }}
            peristiwa_id={peristiwa_id}
          />
        </div>
      </div>
    </>
  )
  return { title: say(act.tindakan), body }
}
