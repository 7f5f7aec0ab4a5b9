import { sayCount } from '../../../platform/lib/formats/table/table-account.ts'
import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { FIRST } from '../../../core/table/table-replace.ts'
import { askOwners } from '../../../core/table/table-rivals.ts'
import { DWELLING_COLUMNS } from '../../../core/table/vocabulary/dwelling-words.ts'
import { findRow, tellRow } from '../account/account.ts'
import { tellRows } from '../account/tell-account.ts'
import type { Doubts } from '../check/guard.ts'
import { WAITS } from '../read/doubt-rows.ts'
import { GUARD } from '../read/guard-answers.ts'
import { isGone } from '../read/layout/titles.ts'
import { type Asking, type Doubt, labelField, placeBeside } from './doubt.ts'

/** A replacement may or may not be of the first person's family. */
const OF_FAMILY = ['desil', ...DWELLING_COLUMNS]

const FILLER_CHOICES = [
  {
    nilai: 'ya',
    label: 'Ya, pengisi',
    akibat: 'Mereka disimpan tanpa nomor KK, dan tiap kepala keluarga memulai satu keluarga.',
  },
  { nilai: 'tidak', label: 'Bukan', akibat: 'Mereka disimpan sebagai satu keluarga.' },
]

/** What is in doubt about families, and about rows with two people. */
export function doubtFamilies(asking: Asking): Doubt[] {
  const { doubts } = asking.account
  const found = [doubtFillers, doubtAlone, doubtHusbands].flatMap((doubt) =>
    doubts ? doubt(doubts, asking) : [],
  )
  return [...found, ...doubtOwners(asking)]
}

function doubtFillers({ shared = [] }: Doubts, asking: Asking): Doubt[] {
  const { jawaban = {} } = asking.susunan
  // a filler that is read as none raises no doubt any more
  const answered = Object.keys(jawaban).flatMap((one) => /^pengisi\.(\d+)$/.exec(one)?.[1] ?? [])
  return [...new Set([...shared.map(({ baris }) => baris), ...answered.map(Number)])].map((baris) => {
    const card = shared.find((one) => one.baris === baris)
    const [parameter, row] = [GUARD.filler(baris), findRow(baris, asking)]
    const guess = card && card.heads !== 2 ? 'ya' : null
    const line: SheetCheck = { state: 'catatan', text: say('isi_lembar.pengisi.dibaca'), row }
    return {
      tentang: 'keluarga',
      parameter,
      teks: card
        ? `Nomor KK di baris ${tellRow(asking.account, baris)} dipakai ${sayCount(card.jumlah)} orang, dengan ${sayCount(card.heads)} kepala keluarga. Apakah itu hanya angka pengisi?`
        : say('isi_lembar.pengisi'),
      pilihan: FILLER_CHOICES,
      label: labelField('pengisi'),
      row,
      bawaan: guess ?? 'tidak',
      guess,
      line: jawaban[parameter] === 'ya' ? line : undefined,
    }
  })
}

function doubtAlone({ alone }: Doubts, asking: Asking): Doubt[] {
  const said = asking.susunan.jawaban?.[GUARD.alone]
  if (alone.jumlah === 0 && said === undefined) return []
  const count = alone.jumlah > 0 ? `${sayCount(alone.jumlah)} istri` : 'Istri'
  const follow = {
    nilai: 'ikut',
    label: 'Ikut kepala keluarga di atasnya',
    akibat: 'Tiap kepala keluarga dan baris tanpa KK di bawahnya menjadi satu keluarga.',
  }
  const guess = alone.underHead * 2 > alone.of ? follow.nilai : null
  return [
    {
      tentang: 'keluarga',
      parameter: GUARD.alone,
      teks: `${count}, suami, atau anak tidak punya nomor KK yang sah atau nomor keluarga. Bila nomor itu ada di berkas, pilih kolomnya. Bila tidak, siapa keluarga mereka?`,
      ...(alone.jumlah > 0 && { contoh: [tellRows(asking.account, alone)] }),
      pilihan: [
        ...(alone.underHead > 0 || said === follow.nilai ? [follow] : []),
        {
          nilai: 'sendiri',
          label: 'Belum diketahui',
          akibat: 'Yang belum tercatat menjadi keluarga satu orang, dan tidak ikut bantuan keluarganya.',
        },
      ],
      ...placeBeside(asking, GUARD.alone, 'no_kk', 'hubungan_keluarga'),
      bawaan: guess ?? 'sendiri',
      guess,
      line: said === follow.nilai ? noteRelations(say('isi_lembar.ikut_kepala'), asking) : undefined,
    },
  ]
}

function doubtHusbands({ husbands }: Doubts, asking: Asking): Doubt[] {
  const said = asking.susunan.jawaban?.[GUARD.husbands]
  if (husbands.jumlah === 0 && said === undefined) return []
  const count = husbands.jumlah > 0 ? `${sayCount(husbands.jumlah)} orang` : 'Ada yang'
  const guess = husbands.jumlah * 2 > husbands.families ? 'kosong' : null
  return [
    {
      tentang: 'keluarga',
      parameter: GUARD.husbands,
      teks: `${count} terbaca sebagai suami, padahal keluarganya sudah punya suami. Bila hubungan keluarga ditulis dengan angka, periksa dahulu arti angkanya. Bagaimana mereka disimpan?`,
      ...(husbands.jumlah > 0 && { contoh: [tellRows(asking.account, husbands)] }),
      pilihan: [
        {
          nilai: 'kosong',
          label: 'Hubungannya dikosongkan',
          akibat: 'Semua yang terbaca sebagai suami disimpan tanpa hubungan keluarga.',
        },
        { nilai: 'tetap', label: 'Seperti tertulis', akibat: 'Keluarga itu tercatat dengan dua suami.' },
      ],
      ...placeBeside(asking, GUARD.husbands, 'hubungan_keluarga'),
      bawaan: guess ?? 'tetap',
      guess,
      certainty: (said ?? guess) === 'kosong' ? 'unsure' : 'likely',
      line: said === 'kosong' ? noteRelations(say('isi_lembar.dua_suami'), asking) : undefined,
    },
  ]
}

function noteRelations(text: string, { susunan }: Asking): SheetCheck {
  return { state: 'catatan', text, column: susunan.kolom.indexOf('hubungan_keluarga') }
}

/** Whose each column is that may be either's. A replacement inherits nothing, and which of the two has died is never guessed. */
function doubtOwners(asking: Asking): Doubt[] {
  const { jawaban, pintu, kolom } = asking.susunan
  const ofFamily = pintu === 'usulan' || pintu === 'register' ? OF_FAMILY : undefined
  return askOwners(asking.columns, jawaban, listGone(asking), ofFamily).map((question) => {
    const column = Number(question.parameter.split('.')[1])
    const mayBeGone = ['', 'alasan', 'status_dasar', 'tanggal_meninggal'].includes(kolom[column] ?? '')
    const waiting = mayBeGone ? [{ nilai: WAITS, label: say('isi_lembar.belum') }] : []
    const guess = mayBeGone ? WAITS : FIRST
    const pilihan = [...waiting, ...question.pilihan]
    return { ...question, pilihan, label: labelField('saring'), column, bawaan: guess, guess }
  })
}

/** The columns that say of somebody that they are dead or gone, by their words or by an answer. */
function listGone({ account, susunan: { jawaban = {} } }: Asking): number[] {
  const decided = Object.keys(jawaban).filter((one) => one.startsWith('saring.') && isGone(jawaban[one]))
  const remarked = account.doubts?.remarked.map(({ at }) => at) ?? []
  return [...remarked, ...decided.map((one) => Number(one.split('.')[1]))]
}
