import { allowReplies, findSilence, joinSilence, saveSilence } from '../../../core/kabar/silence.ts'
import { senderIndex, stopTarget } from '../../../core/kabar/sms-target.ts'
import type { CariDesa } from '../../../core/wilayah/village-search.ts'
import { openPertolongan, RECEIVER } from '../../../intake/pertolongan/open-pertolongan.ts'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import type { RateLimit } from '../../../platform/http/rate-limit.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import { findDangers } from '../../../core/bahaya/find-dangers.ts'
import { splitWords } from '../../../platform/lib/text/everyday.ts'
import { BAHASA, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { NOWHERE } from '../form/form.ts'
import type { IncomingSms } from './answer-sms.ts'
import { placeOf, hidePin } from './call-back-sms.ts'
import { readIntent } from './read/read-intent.ts'
import { isUserId, describeSender } from './sender.ts'
import { isAsking, type SmsDialog } from './sms.ts'
import { findDialog } from './sms-store.ts'
import type { Danger } from '../../../core/bahaya/danger.ts'
import { asksForCall, findSilenceWish, isPoliteStop } from '../../../core/bahaya/silence-rules.ts'
import type { Need } from '../../../core/form/need-question.ts'
import { takesNoCalls } from '../../../core/penduduk/akomodasi/akomodasi.ts'
import { findNeedsInWords } from '../../../intake/pertolongan/sender-needs.ts'
import { findStatus, readCommand } from './read/read-sms.ts'
import { isOfferedUsul } from './read/read-subject.ts'

interface DangerDeps extends ActDeps {
  desa: CariDesa
  sharedCounts: SharedCounts
  onError(error: unknown): void
}

/** Answers about danger to a sender who is over the usual limit. Beyond them, only the officer reads on. */
const EXTRA_PER_HOUR = 5
const ENGLISH = /\b(?:i|my|me|we|the|is|are|have|has|and|not|please|help|he|she|to)\b/gi

/** Looks at each message before anything else does: for danger, and for a sender who must get no answer. */
export class DangerDesk {
  readonly #deps: DangerDeps
  readonly #extra: RateLimit

  constructor(deps: DangerDeps) {
    this.#deps = deps
    this.#extra = deps.sharedCounts.createLimit('sms.bahaya', { most: EXTRA_PER_HOUR, window_ms: HOUR_MS })
  }

  /** `usual` is the ordinary answer; null for a sender who is over the limit. A danger leaves a dialogue as it is. */
  async answer(
    masuk: IncomingSms,
    asal: string,
    usual: (() => Promise<string>) | null,
  ): Promise<string | null> {
    const { text } = masuk
    const dangers = findDangers(text)
    if (dangers.length === 0 && usual === null) return null
    try {
      const { isMute, dialog } = await this.#readSender(masuk, dangers.length > 0 || isPoliteStop(text))
      // in a dialogue "stop pak" only ends that
      if (isPoliteStop(text) && !isAsking(dialog)) dangers.push('silence')
      const isSilence = dangers.includes('silence')
      if (isSilence) await this.#silence(masuk, findSilenceWish(text) !== 'watched')
      if (isMute && allowsReplies(text)) return await this.#lift(masuk)
      const isQuiet = isMute || isSilence
      if (usual && !isQuiet && (dangers.length === 0 || this.#isVillage(text, dialog))) return await usual()
      const isPassed = await this.#passOn(masuk, dangers, dialog)
      if (isQuiet || (usual === null && !this.#extra.take(asal))) return null
      const help = formatHelp(bahasaOf(text, dialog), masuk, dangers, isPassed, dialog?.needs)
      const asksMore = isAsking(dialog) ? awaitsStory(dialog) : hasRequest(text)
      return usual && asksMore ? `${help}\n${await usual()}` : help
    } catch (error) {
      // Without the database a silenced number is not known. The numbers still go to whoever may be in danger.
      this.#deps.onError(error)
      if (dangers.includes('silence')) return null
      return dangers.length > 0 ? formatHelp('id', masuk, dangers, false) : wordsIn('id').sms.cek.gangguan
    }
  }

  /** Sungai Lapar and Pasung are villages. */
  #isVillage(text: string, dialog: SmsDialog | null): boolean {
    const draft = dialog?.isian ?? dialog?.contest
    if (!draft || ('kode_desa' in draft && draft.kode_desa)) return false
    const typed = ` ${splitWords(text).join(' ')} `
    const { desa } = this.#deps.desa.find(text)
    return desa.some(({ nama, tempat }) => {
      const known = splitWords(`desa ds kec kab ${nama} ${tempat}`)
      return (
        typed.includes(` ${splitWords(nama).join(' ')} `) &&
        splitWords(text).every((word) => known.includes(word))
      )
    })
  }

  async #readSender({ nomor, user_id }: IncomingSms, needsDialog: boolean) {
    if (user_id && user_id !== nomor)
      await runAct(this.#deps, RECEIVER, (act) => joinSilence(act, nomor, user_id))
    return runAct(this.#deps, NOWHERE, async (act) => ({
      isMute: (await findSilence(act, nomor))?.boleh_balas === false,
      dialog: needsDialog
        ? ((await findDialog(act, senderIndex(act.keystore, nomor)))?.dialog ?? null)
        : null,
    }))
  }

  /** Not even a confirmation is sent. Who gave no reason is still answered when they write again. */
  async #silence({ nomor, user_id }: IncomingSms, boleh_balas: boolean): Promise<void> {
    await runAct(this.#deps, RECEIVER, async (act) => {
      await saveSilence(act, nomor, boleh_balas)
      if (user_id && user_id !== nomor) await joinSilence(act, nomor, user_id)
    })
    await runAct(this.#deps, NOWHERE, (act) => stopTarget(act, senderIndex(act.keystore, nomor)))
  }

  /** What a silenced number writes is passed on too, also without a danger. */
  async #passOn(masuk: IncomingSms, bahaya: readonly Danger[], dialog: SmsDialog | null): Promise<boolean> {
    const { isPromised } = await openPertolongan(this.#deps, {
      ...describeSender(masuk),
      kata: hidePin(masuk.text),
      bahasa: bahasaOf(masuk.text, dialog),
      kode_wilayah: dialog ? placeOf(dialog) : undefined,
      bahaya,
      ...(dialog?.needs && { needs: dialog.needs }),
      ...(bahaya.length === 0 && { awaits: 'nothing' }),
      ...(bahaya.length > 0 && asksForCall(masuk.text) && { sebab: 'minta_petugas' }),
    })
    return isPromised
  }

  /** Whoever holds the telephone can send the words, so they bring back only the answers to its own messages. */
  async #lift({ nomor, text }: IncomingSms): Promise<string> {
    await runAct(this.#deps, RECEIVER, (act) => allowReplies(act, nomor))
    return wordsIn(/reply/i.test(text) ? 'en' : 'id').bahaya.sms.lifted
  }
}

/** The keyword that brings back the answers to a silenced number. */
function allowsReplies(text: string): boolean {
  return /^(?:boleh (?:di ?)?bal[ae]s|reply again)$/.test(splitWords(text).join(' '))
}

/** Beside the danger it begins a proposal, or has a keyword's fields. */
function hasRequest(text: string): boolean {
  const read = readCommand(text, true)
  return read !== null || findStatus(text) !== null || (readIntent(text) === 'usul' && isOfferedUsul(text))
}

/** The dialogue has asked what happened. The answer belongs to it, whatever it tells of. */
function awaitsStory(dialog: SmsDialog | null): boolean {
  const draft = dialog?.contest
  if (draft === undefined) return false
  if (draft.untuk === 'pengaduan') return draft.kode_desa !== undefined
  return draft.untuk === 'sanggahan' ? draft.alasan !== undefined : draft.opened !== undefined
}

function bahasaOf(text: string, dialog: SmsDialog | null): Bahasa {
  const isEnglish = new Set(text.toLowerCase().match(ENGLISH)).size >= 2
  return isEnglish ? 'en' : (BAHASA.find((one) => one === dialog?.bahasa) ?? 'id')
}

/** The numbers first. It says that officers have the message only where some do, and promises no call. */
export function formatHelp(
  bahasa: Bahasa,
  { nomor, text }: IncomingSms,
  dangers: readonly Danger[],
  isPassed: boolean,
  told: readonly Need[] = [],
): string {
  const { sms } = wordsIn(bahasa).bahaya
  const numbers = dangers.flatMap((danger) => (danger === 'silence' ? [] : sms[danger]))
  const unreachable = isPassed && isUserId(nomor) ? [wordsIn(bahasa).whatsapp.tanpaNomor.bahaya] : []
  if (numbers.length > 0 && takesNoCalls({ needs: [...told, ...findNeedsInWords(text)] }))
    numbers.push(dangers.includes('violence') ? sms.tanpaTeleponSapa : sms.tanpaTelepon)
  return [...numbers, isPassed ? sms.passed : sms.unread, ...unreachable].join(' ')
}
