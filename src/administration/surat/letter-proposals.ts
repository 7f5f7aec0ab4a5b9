import { sayKabar } from '../../core/kabar/kabar.ts'
import { wordsOfStatus } from '../../core/perkara/citizen/citizen-texts.ts'
import { readPerkara } from '../../core/perkara/perkara-store.ts'
import { findShownDue, readDue } from '../../core/perkara/read-due.ts'
import { readSteps } from '../../core/perkara/read-steps.ts'
import type { Kind } from '../../core/perkara/steps.ts'
import { hasUsableNik } from '../../intake/rujukan/open-rujukan.ts'
import { rujukan } from '../../intake/rujukan/steps.ts'
import { findComing, usulan } from '../../intake/usulan/public.ts'
import type { Act } from '../../platform/audit/act.ts'
import { formatTanggal, formatTanggalOf } from '../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../platform/lib/words/words.ts'
import type { Surat } from './surat.ts'
import { dropPinAdvice, joinSentences, type Message, NO_MESSAGE } from './write-messages.ts'

/** Where an open proposal stands when its letter is printed. Its reader may never see its page. */
export type UsulanProgress = Eligible | { step: 'asked'; kata: string } | { step: 'visit'; tanggal: string }

interface Eligible {
  step: 'eligible'
  status: string
  /** Null when the next step is late, and nobody knows its day. */
  due: Date | null
  hasNik: boolean
}

/** By notice. */
export async function readUsulanProgress(
  act: Act,
  notices: readonly Surat[],
): Promise<Map<string, UsulanProgress>> {
  const found = new Map<string, UsulanProgress>()
  for (const notice of notices) {
    const { kabar_id, perkara_id, isOpen, isDead } = notice
    const progress = perkara_id !== null && isOpen && !isDead && (await findProgress(act, notice, perkara_id))
    if (progress) found.set(kabar_id, progress)
  }
  return found
}

async function findProgress(
  act: Act,
  { kode, individu_id, isFromOutsider }: Surat,
  perkara_id: string,
): Promise<UsulanProgress | null> {
  // these words speak to whoever made the proposal, and may name him
  if (kode === 'usulan.perlu_dilengkapi') return isFromOutsider ? null : findRequest(act, usulan, perkara_id)
  if (kode === 'rujukan.kurang') return findRequest(act, rujukan, perkara_id)
  if (kode === 'usulan.janji') {
    const janji = (await findComing(act, [perkara_id])).get(perkara_id)
    return janji ? { step: 'visit', tanggal: janji.tanggal } : null
  }
  const [perkara] = kode === 'usulan.layak' ? await readPerkara(act, usulan, [perkara_id]) : []
  if (!perkara) return null
  const { due } = readDue(act.now, findShownDue(act, perkara))
  return { step: 'eligible', status: perkara.status, due, hasNik: await hasUsableNik(act, individu_id) }
}

/** The words with which an officer has sent the case back. */
async function findRequest(act: Act, kind: Kind, perkara_id: string): Promise<UsulanProgress | null> {
  const [perkara] = await readPerkara(act, kind, [perkara_id])
  const steps = perkara ? await readSteps(act, kind, perkara) : []
  const kata = steps
    .findLast(({ ke }) => ke === perkara?.status)
    ?.kata?.replaceAll(/\s+/g, ' ')
    .trim()
  return kata ? { step: 'asked', kata } : null
}

export function writeUsulanProgress(bahasa: Bahasa, { kode }: Surat, progress: UsulanProgress): Message {
  const { suratKabar: words } = wordsIn(bahasa)
  switch (progress.step) {
    case 'visit':
      return {
        ...NO_MESSAGE,
        hasil: fill(words.hariKunjungan, { tanggal: formatTanggal(bahasa, progress.tanggal) }),
      }
    case 'asked':
      return {
        ...NO_MESSAGE,
        hasil: dropPinAdvice(sayKabar(bahasa, kode)),
        alasan: fill(words.diminta, { kata: progress.kata }),
      }
    case 'eligible':
      return writeEligible(bahasa, progress)
  }
}

/** The finding, the next step as her page names it, and the way to a NIK. */
function writeEligible(bahasa: Bahasa, { status, due, hasNik }: Eligible): Message {
  const { suratKabar: words } = wordsIn(bahasa)
  return {
    ...NO_MESSAGE,
    hasil: sayKabar(bahasa, 'usulan.layak'),
    kata: joinSentences(
      wordsOfStatus(bahasa, { jenis: 'usulan', status }).berikutnya,
      due && fill(words.rencana, { tanggal: formatTanggalOf(bahasa, due) }),
      words.menungguPutusan,
    ),
    alasan: hasNik ? null : words.tanpaNik,
  }
}
