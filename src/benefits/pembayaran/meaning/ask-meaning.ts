import { type RawBuilder, sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { openTexts } from '../../../core/kepesertaan/payment-texts.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { About, Cell, Section } from '../../../core/perkara/look.ts'
import { defineWork, dueAfter, type Work } from '../../../core/work/work.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { findMitraCodes } from '../../mitra/permitted.ts'
import { lockReports } from '../laporan/sending.ts'
import { ANSWER_DAYS } from '../reconcile/find-findings.ts'
import { MEANING_JOB } from './give-meanings.ts'
import type { WordedMeaning } from './meaning.ts'
import { findWordAnswers, insertWordAnswer, WORD_MEANINGS, type WordAnswer } from './meaning-store.ts'

const PAGE = '/petugas/pembayaran'
const HEAD = 'kepala_opd'
/** A column of free remarks that was read as the status has no end of words. */
const MOST_SHOWN = 30

/** One word that reports use, and that only its sender can explain. */
interface OpenWord {
  kata_id: string
  jumlah: number
  sejak: Date
  /** See `IS_UNASKED`. */
  isUnasked: boolean
  /** One of its reports. */
  pembayaran_id: string
  answer: WordAnswer['arti'] | undefined
}

/**
 * Setara can't tell whether the money is to be sent again. An officer was asked about an unknown word on her sheet, but a
 * partner is asked nothing. It repeats the condition of a partial index.
 */
const IS_UNASKED = sql`(arti in ('tertahan', 'disebut_dibayar') or arti = 'tak_dikenal' and mitra_id is not null)`

/** Those that wait come first, the most used on top. */
async function findOpenWords(act: Act, which: RawBuilder<unknown> = sql`true`): Promise<OpenWord[]> {
  const here = sql`kode_kabkota = ${ownKabkota(act)}`
  const { rows } = await sql<Omit<OpenWord, 'answer'>>`
    select kata_id, count(*)::int as jumlah, min(waktu) as sejak, min(pembayaran_id::text) as pembayaran_id,
      bool_or(${IS_UNASKED}) as "isUnasked"
    from pembayaran where ${here} and kata_id is not null and ${which} group by kata_id order by 2 desc, 3, 1`.execute(
    act.tx,
  )
  const answers = new Map(
    rows.length > 0 ? (await findWordAnswers(act, here)).map((one) => [one.kata_id, one.arti]) : [],
  )
  return rows
    .map((row) => ({ ...row, answer: answers.get(row.kata_id) }))
    .toSorted((a, b) => Number(isWaiting(b)) - Number(isWaiting(a)))
}

function isWaiting({ isUnasked, answer }: OpenWord): boolean {
  return isUnasked && answer === undefined
}

/** Without an answer, a failure in that word is never sent again. */
export const statusWordWork: Work = defineWork('arti_keadaan', {
  cost: { kind: 'pembayaran', class: 'task', unit: 'office', minutes: 5 },
  owners: [HEAD],
  whenLate: [HEAD],
  href: PAGE,
  async waiting(act) {
    const answered = (await findWordAnswers(act)).map(({ kata_id }) => kata_id)
    const waiting = await findOpenWords(act, sql`${IS_UNASKED} and kata_id <> all (${answered}::uuid[])`)
    const [first] = waiting.toSorted((a, b) => a.sejak.getTime() - b.sejak.getTime())
    const subject = say('arti_keadaan.judul')
    return first ? [{ due: dueAfter(first.sejak, ANSWER_DAYS), jumlah: waiting.length, subject }] : []
  },
})

/**
 * What a word in payment reports means, for those that are stored and those to come. "Paid" holds only for files that are sent
 * afterwards. Problems: masukan.tidak_sah for a word that no report has, petugas.belum_diakui.
 */
export const explainKeadaan = defineOfficeAct('pembayaran', 'explainKeadaan', {
  isFromRow: true,
  about: aboutWord,
  correction: 'again',
  oleh: [HEAD],
  fields: { kata_id: Uuid, arti_keadaan: Type.Enum([...WORD_MEANINGS]) },
  async run(act, { kata_id, arti_keadaan: arti }) {
    const { isUnconfirmed, petugas_id } = act.actor
    if (isUnconfirmed || !petugas_id) throw new Problem('petugas.belum_diakui')
    const kode_kabkota = ownKabkota(act)
    await lockReports(act, kode_kabkota)
    const word = await getOpenWord(act, kata_id)
    await insertWordAnswer(act, { kata_id: word.kata_id, arti, petugas_id, kode_kabkota })
    await enqueue(act.tx, { nama: MEANING_JOB, isi: {}, key: kode_kabkota })
    await recordAudit(act, {
      jenis: 'pembayaran.explain_keadaan',
      kode_kabkota,
      subject_id: null,
      isi: { arti },
    })
  },
})

async function getOpenWord(act: Act, kata_id: string): Promise<OpenWord> {
  const [word] = await findOpenWords(act, sql`kata_id = ${kata_id}`)
  if (!word) throw new Problem('masukan.tidak_sah', {}, undefined, { kata_id: 'galat.enum' })
  return word
}

async function aboutWord(act: Act, { kata_id }: Readonly<Record<string, unknown>>): Promise<About | null> {
  const words = Value.Check(Uuid, kata_id) ? await findOpenWords(act, sql`kata_id = ${kata_id}`) : []
  const [word] = words
  if (!word) return null
  const title = say('arti_keadaan.judul')
  return {
    title,
    sections: [{ title, columns: listColumns().slice(0, -1), rows: await formatWords(act, words, false) }],
    beside: [],
    links: [],
    presets: [],
    values: word.answer ? { arti_keadaan: word.answer } : {},
    back: { href: PAGE, text: say('noun.pembayaran') },
    chosen: { kata_id: word.kata_id },
  }
}

function listColumns(): string[] {
  return (['kata', 'contoh', 'laporan', 'kini', 'jawab'] as const).map((one) => say(`arti_keadaan.${one}`))
}

/** For the head, beside the files that were sent. */
export async function lookStatusWords(act: Act): Promise<Section[]> {
  const words = act.actor.peran === HEAD ? await findOpenWords(act) : []
  if (words.length === 0) return []
  return [
    {
      title: say('arti_keadaan.judul'),
      columns: listColumns(),
      rows: await formatWords(act, words.slice(0, MOST_SHOWN), true),
      ...(!words.some(isWaiting) && { isFolded: true }),
    },
  ]
}

interface Example {
  pembayaran_id: string
  kata_pengirim: string
  kata_pengirim_enc: Buffer | null
  arti: WordedMeaning
  program: string
  periode: string
  mitra_id: string | null
}

async function formatWords(act: Act, words: readonly OpenWord[], hasLink: boolean): Promise<Cell[][]> {
  const { rows } =
    await sql<Example>`select pembayaran_id, kata_pengirim, kata_pengirim_enc, arti, program, periode, mitra_id from pembayaran
    where kode_kabkota = ${ownKabkota(act)}
      and pembayaran_id = any (${words.map((one) => one.pembayaran_id)}::uuid[])`.execute(act.tx)
  const examples = new Map(openTexts(act, 'pembayaran', rows).map((row) => [row.pembayaran_id, row]))
  const partners = await findMitraCodes(
    act,
    rows.flatMap(({ mitra_id }) => mitra_id ?? []),
  )
  const formatOrigin = ({ program, periode, mitra_id }: Example): string =>
    [partners.find((one) => one.mitra_id === mitra_id)?.nama, program, formatPeriode(periode)]
      .filter(Boolean)
      .join(', ')
  return words.map(({ kata_id, jumlah, pembayaran_id, answer }) => {
    const example = examples.get(pembayaran_id)
    const text = say(answer ? 'arti_keadaan.ubah' : 'explainKeadaan')
    return [
      example?.kata_pengirim ?? '',
      example ? formatOrigin(example) : '',
      formatAngka(bahasaShown(), jumlah),
      say([`arti_keadaan.${answer === 'dibayar' ? 'dibayar_kini' : (answer ?? example?.arti)}`]),
      ...(hasLink ? [{ text, href: `${PAGE}/explainKeadaan?kata_id=${kata_id}` }] : []),
    ]
  })
}
