import type { FastifyRequest } from 'fastify'
import { readFormAround } from '../../../platform/http/upload.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { MAX_NAMA } from '../../../core/form/read-fields.ts'
import type { Evidence } from '../../../fieldwork/pendamping/client/give-consent.ts'
import { areWitnesses, CONSENT_LANGUAGES, hasBukti, WAYS } from '../../../fieldwork/pendamping/pendamping.ts'
import { requirePendamping } from '../request-session.ts'

export type TypedEvidence = Readonly<Partial<Record<string, string>>>
export type EvidenceFault = 'cara' | 'bukti' | 'besar'

/** Reads how a client has consented. A file that is too large is dropped, so that the page can come back with its texts. */
export async function readEvidence(
  request: FastifyRequest,
): Promise<{ typed: TypedEvidence; evidence: Evidence | EvidenceFault }> {
  const { form, isTooLarge } = await readFormAround(request, LIMITS.consentBytes)
  const typed = keepTexts(form)
  const cara = WAYS.find((one) => one === typed['cara'])
  if (!cara) return { typed, evidence: 'cara' }
  const isSpoken = cara === 'dua_saksi'
  const evidence = {
    cara,
    bahasa: readConsentLanguage(typed['bahasa']),
    saksi: isSpoken
      ? [typed['saksi_satu'], typed['saksi_dua']].map((nama = '') =>
          nama.trim().slice(0, MAX_NAMA).toWellFormed(),
        )
      : [],
    bukti: !isSpoken && Buffer.isBuffer(form['bukti']) ? form['bukti'] : null,
  }
  const isProven = isSpoken ? areWitnesses(evidence.saksi, requirePendamping(request)) : hasBukti(evidence)
  if (isTooLarge && !isSpoken) return { typed, evidence: 'besar' }
  return { typed, evidence: isProven ? evidence : 'bukti' }
}

export function keepTexts(form: Readonly<Record<string, unknown>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(form).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  )
}

export function readConsentLanguage(typed = ''): string {
  return Object.hasOwn(CONSENT_LANGUAGES, typed) ? typed : 'id'
}
