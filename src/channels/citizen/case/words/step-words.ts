import type { ComponentChildren, VNode } from 'preact'
import { formatTanggal } from '../../../../platform/lib/words/format.ts'
import { type Bahasa, wordsIn } from '../../../../platform/lib/words/words.ts'
import { parseMessage } from '../../../../platform/lib/words/message.ts'
import type { OwnCase } from '../own-case.ts'
import { wordsOfStep } from '../../../../core/perkara/citizen/citizen-texts.ts'

/** In these steps an outside party only receives something: the office did them. */
const DELIVERIES: readonly string[] = ['recordPenyerahan', 'deliverBpjs', 'forwardKeberatan']

/** A step in the history of a case, with its day. The step of an outside party names the party and its document. */
export function tellStep(
  bahasa: Bahasa,
  { jenis, tindakan, dokumen }: OwnCase['steps'][number],
  dicatat: VNode,
): ComponentChildren {
  const { kasus } = wordsIn(bahasa)
  const langkah = wordsOfStep(bahasa, jenis, tindakan)
  if (!dokumen) return [langkah, ' ', dicatat]
  const text = DELIVERIES.includes(tindakan) ? kasus.dokumen.diserahkan : kasus.dokumen.kata
  return parseMessage(bahasa, text).format<VNode>({
    langkah,
    pihak: kasus.dokumen.pihak[dokumen.pihak],
    nomor: dokumen.nomor,
    tanggal: formatTanggal(bahasa, dokumen.tanggal),
    dicatat,
  })
}
