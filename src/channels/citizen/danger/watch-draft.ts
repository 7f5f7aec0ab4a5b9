import type { FastifyRequest } from 'fastify'
import { openPertolongan } from '../../../intake/pertolongan/open-pertolongan.ts'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { networkOf, type RateLimit } from '../../../platform/http/rate-limit.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import type { Answers, Question } from '../../../core/form/journey.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { DANGERS, type Danger } from '../../../core/bahaya/danger.ts'
import { findHarms } from '../../../core/bahaya/danger-rules.ts'
import type { Raised } from './danger-notice.tsx'
import { type PassOn, showRaised, watchWords } from './watch-form.tsx'
import type { Bahasa } from '../../../platform/lib/words/words.ts'

/** The answer under which a draft remembers its alarm. It is no question, so it never reaches the case. */
const MARK = 'bahaya'
/** Requests from the forms of one network. Beyond them a form still shows the numbers, and is still filed. */
const AN_HOUR = 30

/** A form with the answers so far, or as typed. */
interface Watched {
  /** Stays the same from page to page. */
  form_id: string
  /** The case that it will become. */
  perkara_id?: string
  answers: Answers
  ticked?: readonly Danger[]
}

interface Spec {
  kind: string
  questions: readonly Question[]
}

/** Looks for danger in the forms that are made of questions. */
export class DraftWatch {
  readonly #deps: ActDeps
  readonly #spec: Spec
  readonly #limit: RateLimit

  constructor(deps: ActDeps, spec: Spec, sharedCounts: SharedCounts, name: string) {
    this.#deps = deps
    this.#spec = spec
    this.#limit = sharedCounts.createLimit(`${name}.bahaya`, { most: AN_HOUR, window_ms: HOUR_MS })
  }

  /** Returns what to save with the answers. Later pages add telephone, name and village to the same request. */
  async watch(request: FastifyRequest, { form_id, perkara_id, answers, ticked }: Watched): Promise<Answers> {
    const writer = readWriter(answers)
    const passOn: PassOn = async (said) => {
      // a tick alone gives an officer nobody to look for
      if (![said.kata, writer.telepon, writer.nama, writer.tentang, writer.alamat].some(Boolean)) return false
      if (answers[MARK]?.['isPassed'] !== 'true' && !this.#limit.take(networkOf(request.ip))) return false
      const pembaca = this.#spec.kind === 'aduan' ? 'pengawas' : 'dinas'
      const asked = { ...said, ...writer, ...(perkara_id && { perkara_id }), form_id }
      return (await openPertolongan(this.#deps, { ...asked, pembaca })).isPromised
    }
    const raised = await watchWords(request, readStories(this.#spec.questions, answers), passOn, ticked)
    if (raised === null) return MARK in answers ? { [MARK]: {} } : {}
    const { dangers, isPassed } = raised
    return { [MARK]: { dangers: dangers.join(), isPassed: String(isPassed) } }
  }

  /** Hands an officer a form that waited offline and can't become a case. False: no officer is known to have it. */
  async passRefused({ form_id, answers }: Watched, kata: string, bahasa: Bahasa): Promise<boolean> {
    const writer = readWriter(answers)
    const sebab = writer.kode_wilayah ? 'lain' : 'tanpa_desa'
    const asked = { ...writer, form_id, kata, bahasa, sebab, kanal: 'web', isUnattended: true } as const
    return (await openPertolongan(this.#deps, asked)).isPromised
  }
}

/** Every further page of a form that told of danger, and its receipt, begins with the numbers. */
export function showMark(request: FastifyRequest, answers: Answers): void {
  const raised = readMark(answers)
  if (raised) showRaised(request, raised)
}

/** A form that asks for silence gives its case no telephone, unless correcting the telephone is its purpose. */
export function keepSilence(applied: Answers, all: Answers): Answers {
  if (!readMark(all)?.dangers.includes('silence') || applied['keliru']?.['keliru'] === 'telepon')
    return applied
  return Object.fromEntries(
    Object.entries(applied).map(([nama, given]) => [
      nama,
      'telepon' in given ? { ...given, telepon: '' } : given,
    ]),
  )
}

/** Did the form tell of violence or ask for silence? Then whoever takes the telephone next may be the danger. */
export function isPhoneUnsafe(answers: Answers): boolean {
  return readMark(answers)?.dangers.some((one) => one === 'violence' || one === 'silence') ?? false
}

function readMark(answers: Answers): Raised | null {
  const { dangers = '', isPassed } = answers[MARK] ?? {}
  const known = DANGERS.filter((one) => dangers.includes(one))
  return known.length === 0 ? null : { dangers: known, isPassed: isPassed === 'true' }
}

/** The long fields. One that lists names is read only where a rule's phrase stands in it. */
function readStories(questions: readonly Question[], answers: Answers): string {
  const texts = questions.flatMap(({ nama, kendali }) =>
    kendali.flatMap((field) => {
      const text = answers[nama]?.[field.isian] ?? ''
      if (field.kendali !== 'panjang' || text === '') return []
      return field.explain && findHarms(text).length === 0 ? [] : [text]
    }),
  )
  return [...new Set(texts)].join('\n')
}

/** Who wrote a form, about whom and where, as a request for help names it. */
export function readWriter(answers: Answers) {
  const find = (name: string) => Object.values(answers).find((given) => given[name])?.[name] ?? ''
  const named = find('nama_pilihan') || find('nama_lengkap')
  const isOwn = find('untuk') === 'diri'
  const kode_desa = answers['tempat']?.['kode_desa'] ?? ''
  return {
    telepon: readPhoneNumber(find('telepon')),
    kode_wilayah: /^\d{10}$/.test(kode_desa) ? kode_desa : undefined,
    nama: isOwn ? named : find('nama_pelapor'),
    tentang: isOwn ? '' : named,
    alamat: find('alamat'),
  }
}
