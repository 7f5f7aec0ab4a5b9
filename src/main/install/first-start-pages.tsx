import type { ComponentChildren, VNode } from 'preact'
import { groupRecoveryKey, type RecoveryKey } from '../../platform/cadangan/recovery-key.ts'
import { SINGLE_FILE_ENDING } from '../../platform/cadangan/single-file.ts'
import type { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { Button } from '../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../platform/web/components/input/input.tsx'
import { InsetText } from '../../platform/web/components/inset-text/inset-text.tsx'
import { Radios } from '../../platform/web/components/radios/radios.tsx'
import { STYLE } from '../../platform/web/css/stylesheet.ts'
import { asTypedHere } from '../settings/own-command.mjs'
import { RECOVERY_KEY_TEXTS } from './first-backup.ts'
import {
  SETUP_FORMS,
  type SetupAnswers,
  type SetupForm,
  type SetupQuestion,
  type SetupResult,
} from './setup-forms.ts'

export const FIRST_START = '/pasang'
export const FIRST_RESTORE: string = `${FIRST_START}/pulihkan`

/** Why a form came back. Without `field`, no answer is at fault. */
export interface SetupRefusal {
  problem: LaunchProblem
  field?: string | undefined
}

interface Filled {
  typed: SetupAnswers
  refusal?: SetupRefusal | undefined
}

const CODE: SetupQuestion = {
  name: 'kode',
  label: 'Kode dari terminal',
  hint: 'Tertulis saat program menyala.',
}
const PAPER_KEY: SetupQuestion = {
  name: 'kunci',
  label: 'Kunci pemulihan',
  hint: 'Dari kertasnya, mulai dari AGE-SECRET-KEY-1.',
}
const RESTORE_TITLE = 'Pulihkan dari cadangan'
const PATIENCE = 'Ini perlu sekitar satu menit. Biarkan halaman ini dan terminalnya terbuka.'

/** `notice` tells of a register that this user has or had elsewhere. */
export function SetupChoicePage({ canRestore, notice }: { canRestore: boolean; notice: string }): VNode {
  const forms = SETUP_FORMS.map(({ name, title, about }) => ({
    href: `${FIRST_START}/${name}`,
    title,
    about,
  }))
  const restore = {
    href: FIRST_RESTORE,
    title: RESTORE_TITLE,
    about: 'Dengan berkas yang diunduh desa, dan kunci pemulihannya.',
  }
  return (
    <SetupFrame title="Memasang register">
      {notice && <InsetText>{notice}</InsetText>}
      <p class="govuk-body">Register ini untuk orang sungguhan.</p>
      {[...forms, ...(canRestore ? [restore] : [])].map(({ href, title, about }) => (
        <>
          <h2 class="govuk-heading-m">
            <a class="govuk-link" href={href}>
              {title}
            </a>
          </h2>
          <p class="govuk-body">{about}</p>
        </>
      ))}
      {!canRestore && (
        <p class="govuk-body">
          {asTypedHere(
            'Di folder ini sudah ada basis data. Cadangan dipulihkan di folder yang kosong: npm run setara -- pulihkan BERKAS',
          )}
        </p>
      )}
    </SetupFrame>
  )
}

export function SetupFormPage({ form, ...filled }: Filled & { form: SetupForm }): VNode {
  return (
    <SetupFrame title={form.title} refusal={filled.refusal} hasBack>
      <form method="post" novalidate>
        {[CODE, ...form.listQuestions(filled.typed)].map((question) => (
          <Answer question={question} {...filled} />
        ))}
        <Button>Lanjut</Button>
      </form>
    </SetupFrame>
  )
}

/** Carries the answers on. Nothing is stored until the key has been written down. */
export function RecoveryKeyPage(props: Filled & { place: string; recoveryKey: RecoveryKey }): VNode {
  const { kelompok: _typedGroup, ...answers } = props.typed
  const { about, advice, question } = RECOVERY_KEY_TEXTS
  return (
    <SetupFrame title="Kunci pemulihan" refusal={props.refusal} hasBack>
      <p class="govuk-body">{`Untuk register ${props.place}. ${about}`}</p>
      <InsetText>
        <code class="govuk-body-l">{groupRecoveryKey(props.recoveryKey).join(' ')}</code>
      </InsetText>
      {advice.map((line) => (
        <p class="govuk-body">{line}</p>
      ))}
      <form method="post" novalidate>
        {Object.entries(answers).map(([name, value]) => (
          <input type="hidden" name={name} value={value} />
        ))}
        <Answer question={{ name: 'kelompok', label: question }} {...props} />
        <p class="govuk-body">{PATIENCE}</p>
        <Button>Pasang</Button>
      </form>
    </SetupFrame>
  )
}

export function RestoreFormPage(filled: Filled): VNode {
  return (
    <SetupFrame title={RESTORE_TITLE} refusal={filled.refusal} hasBack>
      <p class="govuk-body">Pilih berkas yang terbaru. Memulihkan tidak menghapus atau menimpa apa pun.</p>
      <form method="post" enctype="multipart/form-data">
        <Answer question={CODE} {...filled} />
        <Answer question={PAPER_KEY} {...filled} />
        <div class="govuk-form-group">
          <label class="govuk-label govuk-label--s" for="berkas">
            {`Berkas cadangan (${SINGLE_FILE_ENDING})`}
          </label>
          <input class="berkas" id="berkas" name="berkas" type="file" required />
        </div>
        <p class="govuk-body">{PATIENCE}</p>
        <Button>Pulihkan</Button>
      </form>
    </SetupFrame>
  )
}

/** Its links open beside it, because this page can't be loaded again. */
export function SetupDonePage({ title, notes, invitations, steps }: SetupResult): VNode {
  return (
    <SetupFrame title={title}>
      {notes.map((line) => (
        <p class="govuk-body">{line}</p>
      ))}
      {invitations.length === 0 ? (
        <Button href="/petugas">Masuk</Button>
      ) : (
        <p class="govuk-body">Tiap orang membuka tautannya sendiri. Sekali pakai, berlaku 7 hari.</p>
      )}
      {invitations.map(({ who, link }) => (
        <>
          <h2 class="govuk-heading-s">{who}</h2>
          <p class="govuk-body">
            <a class="govuk-link" href={link} target="_blank" rel="noopener">
              {link}
            </a>
          </p>
        </>
      ))}
      <h2 class="govuk-heading-m">Sesudah itu</h2>
      <ul class="govuk-list govuk-list--bullet">
        {steps.map((step) => (
          <li>{step}</li>
        ))}
      </ul>
    </SetupFrame>
  )
}

export function SiteStartingPage(): VNode {
  return (
    <SetupFrame title="Register sedang dinyalakan">
      <p class="govuk-body">Halaman ini berlanjut sendiri.</p>
    </SetupFrame>
  )
}

function Answer({ question, typed, refusal }: Filled & { question: SetupQuestion }): VNode {
  const { name, label, hint, options } = question
  const error = refusal?.field === name ? { text: refusal.problem.message, prefix: 'Kesalahan' } : undefined
  const shared = { name, error, ...(hint && { hint: { text: hint } }) }
  return options ? (
    <Radios
      {...shared}
      fieldset={{ legend: { text: label, classes: 'govuk-fieldset__legend--s' } }}
      items={options.map((option) => ({ ...option, isChecked: typed[name] === option.value }))}
    />
  ) : (
    <Input
      {...shared}
      label={{ children: label, classes: 'govuk-label--s' }}
      value={typed[name] ?? ''}
      autocomplete="off"
      spellcheck={false}
    />
  )
}

/** Not the site's frame, whose links lead to pages that don't exist yet. */
function SetupFrame(props: {
  title: string
  refusal?: SetupRefusal | undefined
  hasBack?: boolean
  children: ComponentChildren
}): VNode {
  const { title, refusal, hasBack, children } = props
  return (
    <html lang="id" class="govuk-template">
      <head>
        <meta charset="utf-8" />
        <title>{`${refusal ? 'Kesalahan: ' : ''}${title} - Setara`}</title>
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <link rel="icon" href="data:," />
        <style dangerouslySetInnerHTML={{ __html: STYLE.css }} />
      </head>
      <body class="govuk-template__body">
        <main class="govuk-width-container govuk-main-wrapper badan" id="isi">
          <p class="govuk-body-l">Setara</p>
          {refusal && (
            <ErrorSummary
              title={refusal.problem.message}
              list={[{ text: asTypedHere(refusal.problem.langkah), href: `#${refusal.field ?? 'isi'}` }]}
            />
          )}
          <h1 class="govuk-heading-l">{title}</h1>
          {children}
          {hasBack && (
            <p class="govuk-body">
              <a class="govuk-link" href={FIRST_START}>
                Kembali ke awal
              </a>
            </p>
          )}
        </main>
      </body>
    </html>
  )
}
