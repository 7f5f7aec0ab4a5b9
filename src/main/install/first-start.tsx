import { timingSafeEqual } from 'node:crypto'
import type { FastifyInstance, FastifyReply } from 'fastify'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import { createRecoveryKey, type RecoveryKey } from '../../platform/cadangan/recovery-key.ts'
import { hasRecipient, writeRecipient } from '../../platform/cadangan/run-cadangan.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { RateLimit, takeOrRefuse } from '../../platform/http/rate-limit.ts'
import { createCode, readCode } from '../../platform/lib/codes/crockford.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { renderPage } from '../../platform/web/page.tsx'
import type { Setara } from '../assembly/setara.ts'
import type { Config } from '../settings/config.ts'
import { formatOwnRegister } from '../settings/remembered-register.mjs'
import { makeFirstBackup, requireLastGroup } from './first-backup.ts'
import {
  FIRST_START,
  RecoveryKeyPage,
  SetupChoicePage,
  SetupDonePage,
  SetupFormPage,
  type SetupRefusal,
} from './first-start-pages.tsx'
import { formatOwnAddress, readInstallation } from './install-register.ts'
import {
  type ReadSetupAnswer,
  SETUP_FORMS,
  type SetupAnswers,
  type SetupForm,
  type SetupPlan,
  type SetupResult,
} from './setup-forms.ts'

/** The code is long; this only keeps the log quiet. */
const TRIES = { most: 20, window_ms: 60_000 }
const Body = Type.Record(Type.String({ pattern: '^[a-z_]+$' }), Type.String({ maxLength: 200 }), {
  additionalProperties: false,
})
const RESTART = 'Mulai ulang programnya dahulu. Sebagai layanan: systemctl restart setara.'

/** Lets whoever sees the terminal make one register. */
export class FirstStartGate {
  readonly code: string = createCode()
  /** Resolves once a register has been made. */
  readonly done: Promise<SetupResult>
  readonly #limit = new RateLimit(TRIES)
  readonly #finish: (result: SetupResult) => void
  #underway: Promise<SetupResult> | undefined
  #isDone = false

  constructor() {
    const { promise, resolve } = Promise.withResolvers<SetupResult>()
    this.done = promise
    this.#finish = resolve
  }

  get isDone(): boolean {
    return this.#isDone
  }

  requireOpen(): void {
    if (this.#isDone) throw new Problem('halaman.tidak_ada')
  }

  /** Throws LaunchProblem. */
  requireCode(typed: string): void {
    takeOrRefuse(this.#limit, 'pasang')
    const read = readCode(typed)
    if (read === null || !timingSafeEqual(Buffer.from(read), Buffer.from(this.code)))
      throw new LaunchProblem(
        'Kode itu salah.',
        'Salin dari terminal. Di server sewaan, kodenya ada di journalctl -u setara.',
      )
  }

  /** A button that is pressed twice gets the first press's result. After a failure it may be tried again. */
  async makeOnce(make: () => Promise<SetupResult>): Promise<SetupResult> {
    try {
      const result = await (this.#underway ??= make())
      this.#isDone = true
      this.#finish(result)
      return result
    } catch (error) {
      this.#underway = undefined
      throw error
    }
  }
}

interface SetupDeps {
  config: Config
  gate: FirstStartGate
  choice: VNode
  /** Runs `install` on the register, which may have to be made first. */
  withRegister(install: (setara: Setara) => Promise<SetupResult>): Promise<SetupResult>
}

/**
 * A register for real people that is served but was never set up asks its questions on a page, like `setara pasang`.
 * Returns the code that only whoever sees the terminal can type; null when there is nothing to set up.
 */
export async function openFirstStart(setara: Setara, app: FastifyInstance): Promise<string | null> {
  if (!(await awaitsSetup(setara))) return null
  const gate = new FirstStartGate()
  addSetupRoutes(app, {
    config: setara.config,
    gate,
    choice: (
      <SetupChoicePage canRestore={false} notice={formatOwnRegister(setara.config.data, process.env)} />
    ),
    async withRegister(install) {
      const result = await install(setara)
      return { ...result, notes: [RESTART, ...result.notes] }
    },
  })
  return gate.code
}

async function awaitsSetup(setara: Setara): Promise<boolean> {
  return setara.purpose === 'nyata' && (await readInstallation(setara)).kode_wilayah === null
}

/** The pages end with their success. */
export function addSetupRoutes(app: FastifyInstance, deps: SetupDeps): void {
  // one key for all tries, so that a page which is loaded again shows what is on the paper
  const recoveryKey = createRecoveryKey()
  const onRequest = async (): Promise<void> => deps.gate.requireOpen()
  app.get(FIRST_START, { onRequest }, (_request, reply) => sendSetupPage(reply, deps.choice))
  for (const form of SETUP_FORMS) {
    const path = `${FIRST_START}/${form.name}`
    const usual = { alamat: formatOwnAddress(deps.config), pihak: 'sendiri' }
    app.get(path, { onRequest }, (_request, reply) =>
      sendSetupPage(reply, <SetupFormPage form={form} typed={usual} />),
    )
    app.post<{ Body: SetupAnswers }>(path, { onRequest, schema: { body: Body } }, (request, reply) =>
      takeSetupForm(reply, { ...deps, form, recoveryKey }, request.body),
    )
  }
}

type FormDeps = SetupDeps & { form: SetupForm; recoveryKey: RecoveryKey }

/** The answers lead to the recovery key's page, which sends them again with the key's last group. */
async function takeSetupForm(
  reply: FastifyReply,
  deps: FormDeps,
  typed: SetupAnswers,
): Promise<FastifyReply> {
  const { config, gate, form, recoveryKey } = deps
  let field: string | undefined
  const answer: ReadSetupAnswer = async (name, reader) => {
    field = name
    const read = await reader(typed[name]?.trim() ?? '')
    field = undefined
    return read
  }
  let keyPage: ((refusal?: SetupRefusal) => VNode) | undefined
  try {
    await answer('kode', (text) => gate.requireCode(text))
    const plan = await form.read(answer)
    if (!hasRecipient(config.data)) {
      keyPage = (refusal) => (
        <RecoveryKeyPage place={plan.place} recoveryKey={recoveryKey} typed={typed} refusal={refusal} />
      )
      if (typed['kelompok'] === undefined) return await sendSetupPage(reply, keyPage())
      await answer('kelompok', (text) => requireLastGroup(recoveryKey, text))
    }
    const result = await gate.makeOnce(() =>
      deps.withRegister((setara) => carryOut(setara, plan, recoveryKey)),
    )
    return await sendSetupPage(reply, <SetupDonePage {...result} />)
  } catch (problem) {
    if (!(problem instanceof LaunchProblem)) throw problem
    const refusal = { problem, field }
    const page =
      field === 'kelompok' && keyPage ? (
        keyPage(refusal)
      ) : (
        <SetupFormPage form={form} typed={typed} refusal={refusal} />
      )
    return sendSetupPage(reply, page, 422)
  }
}

async function carryOut(setara: Setara, plan: SetupPlan, recoveryKey: RecoveryKey): Promise<SetupResult> {
  if (!(await awaitsSetup(setara)))
    throw new LaunchProblem(
      'Register ini baru saja dipasang dengan cara lain.',
      `${RESTART} Tidak ada yang diubah.`,
    )
  if (!hasRecipient(setara.config.data)) writeRecipient(setara.config.data, recoveryKey.publik)
  const result = await plan.install(setara)
  return { ...result, steps: [await makeFirstBackup(setara), ...result.steps] }
}

export function sendSetupPage(reply: FastifyReply, page: VNode, status?: number): FastifyReply {
  return sendAnswer(reply, htmlAnswer(renderPage(page), status))
}
