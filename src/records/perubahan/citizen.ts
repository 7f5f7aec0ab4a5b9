import type { Act } from '../../platform/audit/act.ts'
import { formatTanggal } from '../../platform/lib/words/format.ts'
import { type Bahasa, textOf } from '../../platform/lib/words/words.ts'
import { outsider, person, type Reader } from '../../core/perkara/citizen/audience.ts'
import type { CitizenPage, OwnPart, OwnRow } from '../../core/perkara/citizen/citizen.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { openWish, type Perubahan, type StoredHandover } from './details.ts'
import { isFromButton } from './from-button.ts'
import { isFakta, type KolomPerubahan } from './kolom.ts'
import { namePlace } from './read-back.ts'

export const citizen: CitizenPage<Perubahan> = {
  title: 'kasus.perkara.perubahanJudul',
  titleOf: async (act, perkara) => ((await isAboutMissing(act, perkara)) ? MISSING.title : undefined),
  statusTexts: ['kasus.perkara.perubahan'],
  historyTexts: 'bulan.langkahKata',
  audiences: {
    pembuat: {
      ...person(['related', 'notes', 'services'], { usul_ditolak: 'diperiksa' }),
      isKnown: (_act, { status }) => status === 'diubah',
    },
    lain: outsider(['notes', 'services'], [], (status) => (status === 'ditarik' ? status : 'diajukan')),
  },
  toldTo: 'person',
  hasCounterPin: true,
  isAboutData: true,
  read: readCorrection,
}

const ERASURE: OwnPart = {
  title: 'kasus.hapus.kasusJudul',
  statusTexts: 'kasus.hapus.keadaan',
  isErasure: true,
}

const MISSING: OwnPart = { title: 'kasus.salur.judul', statusTexts: 'kasus.salur.keadaan' }

/** By her words, as on its own page: the stored payment comes later, and only if there is one. */
async function isAboutMissing(act: Act, { perkara_id, rinci }: Perkara<Perubahan>): Promise<boolean> {
  if (rinci.kolom === 'lainnya') return isFromButton(await openWish(act, perkara_id))
  return rinci.kolom === 'pembayaran'
}

async function readCorrection(act: Act, perkara: Perkara<Perubahan>, { pengusul }: Reader): Promise<OwnPart> {
  const { kolom } = perkara.rinci
  const { benar, isReadBack, tujuan, desa_lain, ...wish } = await openWish(act, perkara.perkara_id)
  const place = tujuan ? await namePlace(act, tujuan) : desa_lain
  const hasil = pengusul === 'lain' ? null : wish.hasil
  if (wish.cara_diminta) return describeHandover(wish.cara_diminta, benar, hasil)
  // an officer typed this result: it is an answer, and says nothing about the register
  const isAnswer = hasil !== null && !isFakta(kolom) && !isReadBack
  return {
    ...(kolom === 'hapus' && ERASURE),
    ...((kolom === 'pembayaran' || isFromButton({ ...wish, benar })) && MISSING),
    ...(isAnswer && { answer: { status: 'dijawab', words: hasil } }),
    rows: (bahasa) => listRows(bahasa, { kolom, benar, place, hasil: isAnswer ? null : hasil }),
  }
}

/** A request about how her aid is handed over, and what two officers have recorded since. */
function describeHandover(cara: StoredHandover, benar: string, hasil: string | null): OwnPart {
  const more: OwnRow[] = []
  if (benar !== '') more.push({ key: 'kasus.perkara.perubahanBenar', value: benar })
  if (hasil !== null) more.push({ key: 'kasus.perkara.perubahanHasil', value: hasil, isRecorded: true })
  return {
    title: 'kasus.serah.kasusJudul',
    statusTexts: 'kasus.serah.keadaan',
    rows: (bahasa) => [
      { key: 'kasus.hapus.diminta', value: textOf(bahasa, `kasus.serah.diminta.${cara}`) },
      ...more,
    ],
  }
}

interface Correction {
  kolom: KolomPerubahan
  benar: string
  /** The village that they wrote for a move. */
  place: string | undefined
  hasil: string | null
}

const MATTER_LABELS: Partial<Record<KolomPerubahan, OwnRow['key']>> = {
  hapus: 'kasus.hapus.diminta',
  pembayaran: 'kasus.salur.tentang',
}

/** What was asked to be corrected, and what is on record now. */
function listRows(bahasa: Bahasa, { kolom, benar, place, hasil }: Correction): OwnRow[] {
  const right = /^\d{4}-\d\d-\d\d$/.test(benar) ? formatTanggal(bahasa, benar) : benar
  const empty = isFakta(kolom) ? textOf(bahasa, 'kasus.perkara.perubahanKosong') : ''
  const said = [right, place].filter(Boolean).join(', ') || empty
  const rows: OwnRow[] = [
    {
      key: MATTER_LABELS[kolom] ?? 'kasus.perkara.perubahanKeliru',
      value: textOf(bahasa, `usul.pertanyaan.keliru.pilihan.${kolom}.teks`),
    },
  ]
  if (said !== '') rows.push({ key: 'kasus.perkara.perubahanBenar', value: said })
  if (!isFakta(kolom))
    rows.push({ key: 'kasus.perkara.perubahanOleh', value: textOf(bahasa, 'kasus.perkara.perubahanDinas') })
  if (hasil !== null) rows.push({ key: 'kasus.perkara.perubahanHasil', value: hasil, isRecorded: true })
  return rows
}
