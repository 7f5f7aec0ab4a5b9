import { wordsIn } from '../../../platform/lib/words/words.ts'
import { CariDesa } from '../../../core/wilayah/village-search.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { countMisses } from './call-back-sms.ts'
import { converse, SMS_START, type SmsContext, type SmsStep } from './sms.ts'

const desa = new CariDesa(loadWilayah())
const context: SmsContext = { findDesa: (typed) => desa.find(typed), today: '2026-11-21' }

/** Sends messages one after the other and returns the last step. */
export function talk(...texts: string[]): SmsStep {
  return texts.reduce<SmsStep>(({ dialog }, text) => countMisses(dialog, converse(dialog, text, context)), {
    dialog: SMS_START,
    jawab: '',
  })
}

/** The name of the last answer's text in any language, without what is read back before it; or of the task. */
export function answerTo(...texts: string[]): string {
  const step = talk(...texts)
  if ('tugas' in step) return step.tugas.tugas
  const { bukanItu: _wrong, laluJawab: _then, tanpaLahir: _none, ...sms } = wordsIn(step.dialog.bahasa).sms
  const found = Object.entries(sms).find(
    ([, text]) => typeof text === 'string' && step.jawab.includes(text.split('{')[0] ?? ''),
  )
  return found?.[0] ?? step.jawab
}
