import type { TProperties, TSchema } from 'typebox'
import { checkLimit, LIMITS } from '../../../platform/lib/limits.ts'
import { type Act, getFileStore } from '../../../platform/audit/act.ts'
import { type FileRouteLimit, limitToFile } from '../../../platform/http/upload.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { AnyAct, CaseAct, CaseInput } from '../../../core/perkara/act.ts'
import { findFileLimit } from '../../../core/perkara/fields.ts'
import { DOKUMEN } from '../../../core/perkara/recorded/pencatatan.ts'
import { isUuidText, readForm } from '../../../core/perkara/read-input.ts'
import { recordedSteps } from '../../../core/perkara/steps.ts'
import type { Verdict } from '../../../core/perkara/take.ts'
import { memberStepId, readShown, takeBundles } from './take-bundles.ts'
import type { FormBody } from '../../../core/perkara/office/form-state.ts'

/** A `TableField`: programs may send its text instead of a stored file. */
const TABLE = 'text/csv'

/** A form as it was sent: texts, and files that are not stored yet. */
export type SentBody = Readonly<Record<string, string | readonly string[] | Buffer>>

/** The step that was chosen on the page of a case, with its fields: `<case>.langkah` is `<act>.<result>`. */
export function readChosen(
  acts: readonly CaseAct[],
  perkara_id: string,
  body: FormBody,
): { declared: CaseAct; input: Partial<CaseInput> } {
  const [tindakan, ke = ''] = String(body[`${perkara_id}.langkah`] ?? '').split('.')
  const declared = acts.find((one) => one.tindakan === tindakan)
  if (!declared)
    throw new Problem('masukan.tidak_sah', {}, undefined, { [`${perkara_id}.langkah`]: 'galat.langkah' })
  const isRecorded = recordedSteps(declared).some((step) => step.ke === ke)
  const typed = readCase(
    { ...declared.fields, ...declared.ke[ke], ...(isRecorded && DOKUMEN) },
    body,
    perkara_id,
  )
  return { declared, input: { ...typed, ke } }
}

/** Takes one act on every selected family; fields that are asked once apply to all of them. */
export function takeMarked(act: Act, declared: CaseAct, body: FormBody): Promise<Verdict[]> {
  const marked = listMarked(body)
  if (marked.length === 0) throw new Problem('masukan.tidak_sah', {}, undefined, { langkah: 'galat.tandai' })
  const once = readForm(declared.fields, body, '')
  const bundles = marked.map((lead) => {
    const [, ke = ''] = String(body[`${lead}.langkah`]).split('.')
    if (!declared.bulk?.includes(ke)) throw new Problem('perkara.satu_satu')
    const typed = readCase(declared.ke[ke] ?? {}, body, lead)
    const shown = readShown(body, lead) ?? { all: [lead], taken: [typed] }
    return { lead, shown, input: { ...once, ...typed, ke } }
  })
  return takeBundles({ ...act, isBulk: true }, declared, bundles, memberStepId(idOf(body)))
}

/** The first case of each family that was selected on a page with many. */
export function listMarked(body: FormBody): string[] {
  const marked = Object.entries(body).filter(([name, value]) => name.endsWith('.langkah') && value !== '')
  return marked.map(([name]) => name.slice(0, -'.langkah'.length)).filter(isUuidText)
}

/** Performs an act that begins a case, or that is not about a case. */
export function takeAlone(act: Act, declared: AnyAct, body: FormBody): Promise<Verdict[]> {
  const blank = declared.askedOnForm?.find((name) => body[name] === '')
  if (blank) throw new Problem('masukan.tidak_sah', {}, undefined, { [blank]: 'galat.required' })
  const sent = readAlone(declared, body)
  if (Object.keys(declared.ke).length === 0) return declared.call(act, sent)
  const begun = { ...sent, perkara_id: uuidFrom('perkara', sent.peristiwa_id) }
  return declared.call(act, { perkara: [begun] })
}

export function readAlone(declared: AnyAct, body: FormBody): { peristiwa_id: string } {
  return { ...readForm(aloneFields(declared), body, ''), peristiwa_id: idOf(body) }
}

/** The fields of an act that has its own page; such an act has at most one result. */
export function aloneFields({ fields, ke }: AnyAct): TProperties {
  return { ...fields, ...Object.values(ke)[0] }
}

function readCase(fields: TProperties, body: FormBody, perkara_id: string) {
  const urutan = Number(body[`${perkara_id}.urutan`])
  return { ...readForm(fields, body, `${perkara_id}.`), perkara_id, urutan }
}

/** The id of the act that a form sends. */
export function idOf(body: FormBody): string {
  return String(body['peristiwa_id'] ?? '')
}

/**
 * Stores the files of a form and replaces them with their SHA-256, so that they are still there when the form comes
 * back with errors.
 */
export async function keepFiles(
  deps: Pick<Act, 'berkas' | 'actor'>,
  acts: readonly AnyAct[],
  body: SentBody,
): Promise<FormBody> {
  const texts = new Set(acts.flatMap(({ fields, ke }) => [fields, ...Object.values(ke)]).flatMap(textFiles))
  const inline = new Set(
    acts.flatMap(({ fields }) => Object.keys(fields).filter((name) => isInline(fields[name]))),
  )
  const kept: Record<string, string | readonly string[]> = {}
  for (const [name, value] of Object.entries(body))
    if (Buffer.isBuffer(value) && inline.has(name)) {
      checkLimit('fileBytes', value.length)
      kept[name] = value.toString('base64')
    } else if (Buffer.isBuffer(value)) kept[name] = await getFileStore(deps).receive(value, 'expires')
    // a browser would change the line breaks of a text that the preview sends again
    else if (texts.has(name) && typeof value === 'string' && value.includes('\n'))
      kept[name] = await getFileStore(deps).receive(Buffer.from(value), 'expires')
    else kept[name] = value
  return kept
}

/** The act gets the file itself, in base64, and no copy is stored. */
function isInline(schema: TSchema | undefined): boolean {
  return schema !== undefined && 'contentEncoding' in schema
}

function textFiles(fields: TProperties): string[] {
  return Object.entries(fields).flatMap(([name, schema]) => (mediaOf(schema) === TABLE ? [name] : []))
}

/** Does the act ask for a file? */
export function hasFile(act: AnyAct): boolean {
  return mediaIn(act).length > 0
}

/** The largest upload that one of these acts takes. */
export function mostBytes(acts: readonly AnyAct[]): number {
  const limits = acts.flatMap(({ fields }) =>
    Object.values(fields).flatMap((one) => findFileLimit(one) ?? []),
  )
  return Math.max(LIMITS.fileBytes, ...limits.map((limit) => LIMITS[limit]))
}

/** A sheet carries a file that is not stored as text. */
export function limitFormFiles(acts: readonly AnyAct[]): FileRouteLimit {
  const isCarried = acts.some(({ fields, sentTable }) => isInline(fields[sentTable?.field ?? '']))
  return limitToFile(mostBytes(acts), isCarried ? 'asText' : 'asBytes')
}

/** May a program send its file inside the JSON? */
export function carriesFile({ fields }: AnyAct): boolean {
  return Object.values(fields).some((field) => isInline(field) || mediaOf(field) === TABLE)
}

/** Does it need a file that is stored? */
export function keepsFile(act: AnyAct): boolean {
  return mediaIn(act).some((media) => media !== TABLE) && !Object.values(act.fields).some(isInline)
}

function mediaIn({ fields, ke }: AnyAct): string[] {
  return [fields, ...Object.values(ke)].flatMap((own) =>
    Object.values(own).flatMap((schema) => mediaOf(schema) ?? []),
  )
}

function mediaOf(schema: TSchema): string | undefined {
  return 'contentMediaType' in schema ? String(schema.contentMediaType) : undefined
}
