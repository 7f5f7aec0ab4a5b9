import { formatTanggal, formatTanggalOf } from '../../platform/lib/words/format.ts'
import type { Bahasa } from '../../platform/lib/words/words.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { type Audience, outsider, person } from '../../core/perkara/citizen/audience.ts'
import type { CitizenPage, OwnView, Paragraph } from '../../core/perkara/citizen/citizen.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import type { Sanggahan } from './details.ts'
import { latestEndOf } from './latest-end.ts'

/** The statuses that are no result. */
const SHOWN_AS: Readonly<Record<string, string>> = {
  diajukan: 'diterima',
  mengikuti: 'diterima',
  disaring: 'diperiksa',
  menunggu_jawaban: 'diperiksa',
  menunggu_kunjungan: 'diperiksa',
  diverifikasi: 'diperiksa',
  dialihkan: 'dialihkan',
  ditarik: 'ditarik',
}

/** The objector sees that the objection was received, is being checked, is finished, or is not examined. The result is only for the other person. */
const OBJECTOR: Audience = {
  ...outsider(['related'], ['submitSanggahan', 'divertSanggahan', 'withdrawSanggahan'], (status) =>
    status === 'diskriminatif' ? 'tidak_diperiksa' : (SHOWN_AS[status] ?? 'selesai'),
  ),
  hidesErasure: true,
}

/** The person objected to. Only an SMS tells them a status. */
const SUBJECT: Audience = {
  ...person([]),
  // the text of `ditarik` speaks to whoever withdrew
  status: (status) => (status === 'ditarik' ? undefined : SHOWN_AS[status]) ?? 'diputuskan',
  isKnown: () => true,
  hidesStatus: true,
}

export const citizen: CitizenPage<Sanggahan> = {
  title: 'sanggah.kasus.pembuatJudul',
  statusTexts: ['sanggah.kasus.keadaan'],
  historyTexts: 'bulan.langkahKata',
  audiences: { pembuat: OBJECTOR, subjek: SUBJECT },
  hasCounterPin: false,
  read({ now }, perkara, { sebagai }, { tempo }) {
    if (sebagai !== 'subjek') return perkara.tenggat ? { end: latestEndOf(tempo, perkara.created_at) } : {}
    return {
      title: 'sanggah.kasus.sasaranJudul',
      paragraphs: (bahasa, view) => listParagraphs(bahasa, view, perkara, dateOf(now)),
    }
  },
}

const ENDS = ['concludeSanggahan', 'withdrawSanggahan', 'dismissSanggahan']

/** Somebody objected to the reader's data: why, the deadline for an answer, and the result. Never who objected. */
function listParagraphs(
  bahasa: Bahasa,
  { forms, steps }: OwnView,
  { status, rinci }: Perkara<Sanggahan>,
  today: string,
): Paragraph[] {
  const { alasan_sanggahan, jawab_sampai } = rinci
  const isOpen = forms.some(({ tindakan }) => tindakan === 'answerSanggahan')
  const list: Paragraph[] = [
    ...(isOpen ? [{ style: 'lead', texts: ['sanggah.kasus.tidakBerubah'] } as const] : []),
    { style: 'heading', texts: ['sanggah.kasus.mengapa'] },
    { texts: [`alasan_sanggahan.${alasan_sanggahan}`] },
  ]
  if (isOpen && jawab_sampai !== null && jawab_sampai >= today)
    list.push({
      texts: ['sanggah.kasus.jawabSampai', 'sanggah.kasus.jawabCara'],
      strong: { tanggal: formatTanggal(bahasa, jawab_sampai) },
    })
  for (const { waktu } of steps.filter(({ tindakan }) => tindakan === 'answerSanggahan'))
    list.push({ texts: ['sanggah.kasus.sudahJawab'], values: { tanggal: formatTanggalOf(bahasa, waktu) } })
  if (steps.some(({ tindakan }) => ENDS.includes(tindakan)))
    list.push(
      { style: 'heading', texts: ['sanggah.kasus.hasil'] },
      { texts: [status === 'terbukti' ? 'sanggah.kasus.hasilTerbukti' : 'sanggah.kasus.hasilLain'] },
    )
  else if (!isOpen) list.push({ texts: ['sanggah.kasus.sedangDiperiksa'] })
  return list
}
