import { findDangers } from '../../../../core/bahaya/find-dangers.ts'
import { isSilenced } from '../../../../core/kabar/silence.ts'
import { senderIndex } from '../../../../core/kabar/sms-target.ts'
import { openPertolongan } from '../../../../intake/pertolongan/open-pertolongan.ts'
import { senderOf } from '../../../../intake/pertolongan/sender-actor.ts'
import { type ActDeps, runAct } from '../../../../platform/audit/act.ts'
import { wordsIn } from '../../../../platform/lib/words/words.ts'
import type { IncomingSms } from '../answer-sms.ts'
import { hidePin, isSecret, placeOf } from '../call-back-sms.ts'
import { formatPromise } from '../format-promise.ts'
import { readCommand } from '../read/read-sms.ts'
import { describeSender } from '../sender.ts'
import { SMS_START } from '../sms.ts'
import { findDialog } from '../sms-store.ts'
import type { Announced } from './read-webhook.ts'
import { readWish } from './whatsapp-talk.ts'

interface Deps extends ActDeps {
  answer(masuk: IncomingSms): Promise<string | null>
}

/**
 * Puts a voice or video note into the inbox, where it waits to be fetched. Returns the answer, which promises no call; null
 * for a sender who must get none. Throws when nothing was stored, so that WhatsApp delivers it again.
 */
export async function takeNote(deps: Deps, masuk: IncomingSms, announced: Announced): Promise<string | null> {
  const { nomor, text } = masuk
  const isHeeded = needsConversation(text)
  // also without words, the conversation knows who has asked for silence or is over the limit
  const usual = await deps.answer({ ...masuk, text: isHeeded ? text : '' })
  const { dialog, isQuiet } = await runAct(deps, senderOf(null), async (act) => ({
    dialog: (await findDialog(act, senderIndex(act.keystore, nomor)))?.dialog ?? SMS_START,
    isQuiet: usual === null && (await isSilenced(act, nomor)),
  }))
  const { bahasa } = dialog
  // an answer days later could expose a sender who asked for secrecy
  const awaits = isQuiet || isSecret(dialog) ? 'nothing' : 'reply'
  const { due, isRefused } = await openPertolongan(deps, {
    ...describeSender(masuk),
    kata: hidePin(text),
    bahasa,
    kode_wilayah: placeOf(dialog),
    ...(dialog.needs && { needs: dialog.needs }),
    awaits,
    rekaman: { key: announced.media_id, ...announced },
  })
  if (usual === null) return null
  const { rekaman } = wordsIn(bahasa).whatsapp
  const promise = awaits === 'reply' ? ` ${formatPromise(bahasa, due)}` : ''
  const said = isRefused ? [rekaman.penuh] : [rekaman.diterima + promise, rekaman.bahaya]
  return [...(isHeeded ? [usual] : []), ...said, rekaman.darurat].join('\n\n')
}

/** A caption with a danger or a keyword. Any other is for the officer: the conversation might answer it with a call. */
function needsConversation(caption: string): boolean {
  if (caption.trim() === '') return false
  const command = readCommand(caption, true)?.command
  if (command !== undefined) return command !== 'petugas'
  return (
    findDangers(caption).length > 0 ||
    readWish(caption) !== null ||
    /^\W*se?top\b[\w\s.!]{0,15}$/i.test(caption)
  )
}
