import { wordsIn } from '../../../platform/lib/words/words.ts'
import { CariDesa } from '../../../core/wilayah/village-search.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { countMisses } from './call-back-sms.ts'
import { formatPromise } from './format-promise.ts'
import { markUnread } from './pass-to-officer.ts'
import { converse, SMS_START, type SmsContext, type SmsStep } from './sms.ts'
import { formatHelp } from './danger-sms.ts'
import { findDangers } from '../../../core/bahaya/find-dangers.ts'
import { formatMenu } from './menu-sms.ts'

const desa = new CariDesa(loadWilayah())
const context: SmsContext = { findDesa: (typed) => desa.find(typed), today: '2026-11-21' }

/** Sends messages one after the other and returns the last step. */
export function talk(...texts: string[]): SmsStep {
  return texts.reduce<SmsStep>(
    ({ dialog }, text) => markUnread(dialog, countMisses(dialog, converse(dialog, text, context)), text),
    {
      dialog: SMS_START,
      jawab: '',
    },
  )
}

/** The name of the last answer's text in any language, without what is read back before it; or of the task. */
export function answerTo(...texts: string[]): string {
  const step = talk(...texts)
  if ('tugas' in step) return step.tugas.tugas
  if (step.jawab === formatMenu(step.dialog.bahasa)) return 'menu'
  const { bukanItu: _wrong, laluJawab: _then, tanpaLahir: _none, ...sms } = wordsIn(step.dialog.bahasa).sms
  const found = Object.entries(sms).find(
    ([, text]) => typeof text === 'string' && step.jawab.includes(text.split('{')[0] ?? ''),
  )
  return found?.[0] ?? step.jawab
}

/** The labels of data/README.md, by the text or task that answers. */
export const LABELS: Readonly<Record<string, string>> = {
  mulaiUsul: 'apply',
  mulaiCek: 'check',
  mulaiLupa: 'forgot',
  statusCara: 'status',
  keTerhenti: 'stopped',
  keJaminan: 'health',
  keAduan: 'complaint',
  keSanggah: 'object',
  keKeberatan: 'appeal',
  keData: 'data',
  keDesil: 'decile data',
  keWarung: 'stall complaint',
  keKartu: 'card',
  keMundur: 'leave',
  keTipu: 'scam',
  keSurat: 'letter',
  keWakil: 'proxy',
  keSitus: 'site',
  keSekolah: 'school',
  keRumah: 'housing',
  keCairAtauUsul: 'stopped apply',
  keStatusAtauUsul: 'status apply',
  menu: 'menu',
  bantuan: 'help',
  terimaKasih: 'thanks',
  petugas: 'person',
  belumPaham: 'person other',
  stop: 'stop',
}

export interface FirstReply {
  kinds: readonly string[]
  isAlarm: boolean
  /** An officer must answer the message. */
  isPassed: boolean
  /** An officer reads it, at least in the day's batch. */
  isRead: boolean
  jawab: string
}

/** What an unknown number gets for a first message, from an office with officers. */
export function replyTo(text: string): FirstReply {
  const dangers = findDangers(text)
  if (dangers.length > 0) {
    const jawab = formatHelp('id', { nomor: '', text, pesan_id: null }, dangers, true)
    return {
      kinds: dangers.includes('silence') ? [...dangers, 'stop'] : dangers,
      isAlarm: true,
      isPassed: true,
      isRead: true,
      jawab,
    }
  }
  const step = talk(text)
  const isRead = 'tugas' in step ? step.tugas.tugas === 'petugas' : step.forOfficer !== undefined
  const read = { isRead, kinds: LABELS[answerTo(text)]?.split(' ') ?? [], isAlarm: false }
  if ('tugas' in step) return { ...read, isPassed: isRead, jawab: '' }
  const { forOfficer, dialog, jawab } = step
  if (!forOfficer || forOfficer.isAnswered) return { ...read, isPassed: false, jawab }
  return {
    ...read,
    isPassed: true,
    jawab: `${forOfficer.lead} ${formatPromise(dialog.bahasa, new Date(context.today))}`,
  }
}
