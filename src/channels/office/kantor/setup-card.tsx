import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import type { SetupProps, SetupStep } from '../../../administration/kantor/read-setup.ts'

export { readSetup, type SetupProps } from '../../../administration/kantor/read-setup.ts'

/** The first steps in their order. A step that waits for somebody else does not hold up the officer's next one. */
export function SetupCard({ steps }: SetupProps): VNode | null {
  const open = steps.filter(({ isDone }) => !isDone)
  const current = open.find(({ link }) => link) ?? open[0]
  if (!current) return null
  const { name, link } = current
  return (
    <section class="month" aria-label={say('awal.judul')}>
      <ol class="month-steps">
        {steps.map((step, n) => (
          <li class={step.isDone ? 'done' : undefined}>
            <a
              {...(!step.isDone && step.link && { href: step.link.href })}
              aria-current={step === current ? 'step' : undefined}
            >
              <b>{`${step.isDone ? '✓' : n + 1} ${say(`awal.${step.name}`)}`}</b> {formatState(step, current)}
            </a>
          </li>
        ))}
      </ol>
      <div class="card next">
        <h2>{say(`awal.${name}.judul`)}</h2>
        <p>{link ? say([`awal.${name}.kata`]) : formatAwaited(current)}</p>
        {link && (
          <a class="button" href={link.href}>
            {link.text}
          </a>
        )}
      </div>
      {open.slice(0, open.indexOf(current)).map((step) => (
        <p>
          <strong>{`${say(`awal.${step.name}`)}: `}</strong>
          {formatAwaited(step)}
        </p>
      ))}
    </section>
  )
}

function formatState(step: SetupStep, current: SetupStep): string {
  if (step.isDone) return say('awal.selesai')
  return say(step === current && step.link ? 'awal.giliran' : 'awal.belum')
}

function formatAwaited({ awaited }: SetupStep): string {
  return awaited || say('awal.tunggu.admin')
}
