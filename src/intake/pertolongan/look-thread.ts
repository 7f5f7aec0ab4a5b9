import { sql } from 'kysely'
import { formatTicks } from '../../core/penduduk/akomodasi/instructions.ts'
import type { About, Cell, Choice, Link, Section } from '../../core/perkara/look.ts'
import { isUuidText } from '../../core/perkara/read-input.ts'
import type { Act } from '../../platform/audit/act.ts'
import { bahasaShown, say } from '../../platform/lib/language.ts'
import { formatPukul } from '../../platform/lib/words/format.ts'
import { wordsIn } from '../../platform/lib/words/words.ts'
import { findReach, hasNumberToCall, type Reach } from './find-reach.ts'
import { describeReply, hrefOf, recordReading, titleOf } from './look-pertolongan.ts'
import { lookSender } from './look-sender.ts'
import {
  ANSWER_OUTCOMES,
  type Content,
  dangersOf,
  findNewest,
  findSender,
  findUndelivered,
  isAnonymous,
  needsOf,
  READERS,
  endsInWriting,
} from './pertolongan.ts'
import { listPertolongan, type Pertolongan } from './pertolongan-store.ts'
import { adviseOnNotes, describeNote } from './rekaman/look-rekaman.ts'
import { HOUR_MS } from '../../platform/lib/duration.ts'

/** Texts of the conversation that an officer can start an answer from. */
const READY = [
  'keRinci',
  'keUsul',
  'keTerhenti',
  'keJaminan',
  'keKartu',
  'keData',
  'keSanggah',
  'keKantor',
  'keLain',
] as const

/** A sender's thread, around the form of any act on their open request. Reading it is recorded. */
export async function lookThread(
  act: Act,
  typed: Readonly<Record<string, unknown>>,
  tindakan: string,
): Promise<About | null> {
  const id = String(typed['pertolongan_id'])
  if (!isUuidText(id)) return null
  const [open] = await listPertolongan(act, sql`pertolongan_id = ${id} and selesai is null`)
  if (!open) return null
  const { content, pengirim_bi } = open
  const former_bi = content.thread ? Buffer.from(content.thread, 'hex') : pengirim_bi
  const all = await listPertolongan(
    act,
    sql`pengirim_bi in (${pengirim_bi}, ${former_bi}) order by selesai nulls last`,
  )
  // a report on others never stands beside what names its sender
  const thread = all.filter((one) => !isAnonymous(one.content) || endsInWriting(content))
  const isHidden = thread.some((one) => isAnonymous(one.content))
  await recordReading(act, thread)
  const reach = await findReach(act, content)
  const sender = await lookSender(act, open, isHidden ? null : reach)
  const ready = READY.find((one) => one === typed['siap'])
  const words = content.pesan.map(({ kata }) => kata).join('\n')
  return {
    title: titleOf(open),
    sections: [
      ...describeNeeds(content, words),
      describeThread(thread, open.kode_wilayah),
      ...describeAdvice(content, reach),
    ],
    beside: sender.sections,
    links: listActs(act, content, reach)
      .filter((one) => one !== tindakan)
      .map((one) => ({ href: hrefOf(one, id), text: say(one) })),
    presets: tindakan === 'replyPertolongan' ? listReady(id) : [],
    ...(tindakan === 'answerPertolongan' && {
      choices: { hasil_pertolongan: await listOutcomes(act, content) },
    }),
    values: {
      ...sender.values,
      kata_warga: words,
      balasan: ready ? wordsIn(findNewest(content, 'bahasa') ?? 'id').sms[ready] : '',
    },
  }
}

async function listOutcomes(act: Act, content: Content): Promise<Choice[]> {
  const hasNumber = await hasNumberToCall(act, content)
  return ANSWER_OUTCOMES.filter((value) => hasNumber || value !== 'terhubung').map((value) => ({
    value,
    text: say(`hasil_pertolongan.${value}`),
  }))
}

function listReady(id: string): Link[] {
  return READY.map((one) => ({
    href: `${hrefOf('replyPertolongan', id)}&siap=${one}#balasan`,
    text: say(`pertolongan.topik.${one}`),
  }))
}

function listActs({ actor }: Act, content: Content, { isSilenced, replyTo }: Reach): string[] {
  const mayFile =
    replyTo !== null && findSender(content) !== null && READERS.dinas.some((peran) => peran === actor.peran)
  return [
    ...(replyTo === null ? [] : ['replyPertolongan']),
    ...(mayFile ? ['fileUsulan', 'filePengaduan', 'filePerubahan'] : []),
    ...(dangersOf(content).every((one) => one === 'silence') ? ['raisePertolongan'] : []),
    'answerPertolongan',
    'passPertolongan',
    ...(isSilenced && findNewest(content, 'kanal') !== 'web' ? ['endSenyap'] : []),
  ]
}

function describeNeeds(content: Content, words: string): Section[] {
  const rows = formatTicks(needsOf(content), words).map((text) => [text])
  return rows.length === 0 ? [] : [{ title: say('arahan.judul'), rows }]
}

function describeThread(thread: readonly Pertolongan[], kode_wilayah: string): Section {
  const entries = thread.flatMap(
    ({ content: { pesan, notes, replies = [] } }): { waktu: string; who: string; cell: Cell }[] => [
      ...pesan.flatMap((one) => {
        const { kanal, kata, rekaman } = one
        const waktu = findLateSending(one) ?? one.waktu
        const cells = rekaman ? [describeNote(rekaman), ...(kata === '' ? [] : [kata])] : [kata]
        return cells.map((cell) => ({ waktu, who: say(`pertolongan.kanal.${kanal}`), cell }))
      }),
      ...replies.map((one) => ({
        waktu: one.waktu,
        who: say('balasan'),
        cell: describeReply(one.kata, one),
      })),
      ...notes.map(({ waktu, hasil, catatan }) => ({
        waktu,
        who: say(`hasil_pertolongan.${hasil}`),
        cell: catatan,
      })),
    ],
  )
  const rows = entries
    .toSorted((a, b) => a.waktu.localeCompare(b.waktu))
    .map(({ waktu, who, cell }) => [
      `${who}, ${formatPukul(bahasaShown(), new Date(waktu), kode_wilayah)}`,
      cell,
    ])
  return { title: say('pertolongan.percakapan'), rows }
}

/** When a message was sent, if it was long on its way. */
function findLateSending({ dikirim, waktu }: Content['pesan'][number]): string | undefined {
  return dikirim && Date.parse(waktu) - Date.parse(dikirim) > HOUR_MS ? dikirim : undefined
}

function describeAdvice(content: Content, { isSilenced, mayCall, replyTo }: Reach): Section[] {
  const { pesan } = content
  const keys: string[] = dangersOf(content).filter((danger) => danger !== 'silence')
  // no list of phrases finds everybody who can't take a call
  if (keys.length === 0 && mayCall && replyTo !== null && !endsInWriting(content)) keys.push('cara')
  if (isSilenced && pesan.some(({ awaits }) => awaits === 'review')) keys.push('tinjau')
  if (isSilenced && replyTo === null) keys.push(mayCall ? 'telepon_saja' : 'silence')
  if (!isSilenced && replyTo === null && pesan.at(-1)?.awaits === 'nothing') keys.push('silence')
  if (pesan.some(({ sebab }) => sebab === 'tanpa_tanggal' || sebab === 'tanpa_desa')) keys.push('cek')
  if (replyTo !== null && findUndelivered(content)) keys.push('tidak_sampai')
  if (replyTo !== null && pesan.some(findLateSending)) keys.push('tertunda')
  keys.push(...adviseOnNotes(content))
  const rows = keys.map((key) => [say(`pertolongan.saran.${key}`)])
  return rows.length === 0 ? [] : [{ title: say('pertolongan.saran'), rows }]
}
