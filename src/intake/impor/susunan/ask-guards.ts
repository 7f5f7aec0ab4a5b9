import {
  askQuestion,
  isOpenQuestion,
  type Question,
} from '../../../platform/lib/formats/table/table-question.ts'
import { sayCount } from '../../../platform/lib/formats/table/table-account.ts'
import { askNote, offerTrimming } from '../../../core/table/table-row-notes.ts'
import { READ } from '../../../core/table/table-sheets.ts'
import { isSetAside } from '../../../core/table/table-titles.ts'
import { type Account, tellRow } from '../account/account.ts'
import { tellRows } from '../account/tell-account.ts'
import { askCount } from '../check/check-count.ts'
import type { Doubts } from '../check/guard.ts'
import { GUARD } from '../read/guard-answers.ts'
import { isGone } from '../read/layout/titles.ts'
import type { Susunan } from '../read/layout/susunan.ts'

interface Read {
  account: Account
  susunan: Susunan
  /** False on a page. */
  isProgram?: boolean
  /** The file's headings; without them a column is named by its number. */
  layout?: { headings: readonly string[]; names: readonly string[] }
}

/** From so many rows on, one answer for their column is offered. */
const MANY_ROWS = 4

/**
 * What the guards ask about the result of reading a file. A row that may be somebody dead or gone waits, and the others are stored.
 * What is wrong with most of the file's families has no default.
 */
export function askGuards(read: Read): Question[] {
  const { doubts } = read.account
  return [
    ...askSetAside(read),
    ...[askShared, askAlone, askHusbands, askRemarks, askFootnotes].flatMap((ask) =>
      doubts ? ask(doubts, read) : [],
    ),
    ...askOtherNiks(read),
    // on a page it is a check under the sheet
    ...(read.isProgram === false ? [] : askCount(read)),
  ]
}

/** The check has read the whole file: must it wait for an answer that its beginning did not need? */
export function hasOpenGuard(read: Read): boolean {
  return askGuards(read).some((one) => isOpenQuestion(askQuestion(one, read.susunan.jawaban)))
}

/** Such a sheet is proposed only when the file has no other list. */
function askSetAside({ account: { sheets }, susunan }: Read): Question[] {
  const read = sheets.filter(({ isRead }) => isRead)
  if (!susunan.hanya_arsip || susunan.jawaban?.['lembar'] || !read.some(({ nama }) => isSetAside(nama)))
    return []
  if (susunan.jenis === 'pergi' || isGone(susunan.jawaban?.['daftar'])) return []
  const names = read.map(({ nama }) => `"${nama}"`).join(', ')
  return [
    {
      tentang: 'lembar',
      parameter: GUARD.setAside,
      teks: `Menurut namanya, lembar ${names} berisi arsip atau orang yang ditolak, meninggal, atau pindah. Bila begitu, jangan lanjutkan. Apakah ini daftar yang berlaku?`,
      pilihan: [
        { nilai: 'simpan', label: 'Ya, ini daftar yang berlaku', akibat: 'Orang-orangnya disimpan.' },
      ],
      bawaan: null,
    },
  ]
}

export const FILLER_CHOICES = [
  {
    nilai: 'ya',
    label: 'Ya, pengisi',
    akibat: 'Mereka disimpan tanpa nomor KK, dan tiap kepala keluarga memulai satu keluarga.',
  },
  { nilai: 'tidak', label: 'Bukan', akibat: 'Mereka disimpan sebagai satu keluarga.' },
]

function askShared({ shared = [] }: Doubts, { account, isProgram = true }: Read): Question[] {
  return shared.map(({ baris, jumlah, heads }) => ({
    tentang: 'keluarga',
    parameter: GUARD.filler(baris),
    teks: `Nomor KK di baris ${tellRow(account, baris)} dipakai ${sayCount(jumlah)} orang, dengan ${sayCount(heads)} kepala keluarga. Apakah itu hanya angka pengisi?`,
    pilihan: FILLER_CHOICES,
    bawaan: isProgram || heads === 2 ? 'tidak' : null,
  }))
}

function askAlone({ alone }: Doubts, { account, susunan, isProgram = true }: Read): Question[] {
  if (alone.jumlah === 0 && susunan.jawaban?.[GUARD.alone] === undefined) return []
  const count = alone.jumlah > 0 ? `${sayCount(alone.jumlah)} istri` : 'Istri'
  const follow = {
    nilai: 'ikut',
    label: 'Ikut kepala keluarga di atasnya',
    akibat: 'Tiap kepala keluarga dan baris tanpa KK di bawahnya menjadi satu keluarga.',
  }
  const canFollow = alone.underHead > 0 || susunan.jawaban?.[GUARD.alone] === follow.nilai
  return [
    {
      tentang: 'keluarga',
      parameter: GUARD.alone,
      teks: `${count}, suami, atau anak tidak punya nomor KK yang sah atau nomor keluarga. Bila nomor itu ada di berkas, pilih kolomnya. Bila tidak, siapa keluarga mereka?`,
      ...(alone.jumlah > 0 && { contoh: [tellRows(account, alone)] }),
      pilihan: [
        ...(canFollow ? [follow] : []),
        {
          nilai: 'sendiri',
          label: 'Belum diketahui',
          akibat: 'Yang belum tercatat menjadi keluarga satu orang, dan tidak ikut bantuan keluarganya.',
        },
      ],
      bawaan: !isProgram && alone.underHead * 2 > alone.of ? null : 'sendiri',
    },
  ]
}

function askHusbands({ husbands }: Doubts, { account, susunan }: Read): Question[] {
  if (husbands.jumlah === 0 && susunan.jawaban?.[GUARD.husbands] === undefined) return []
  const count = husbands.jumlah > 0 ? `${sayCount(husbands.jumlah)} orang` : 'Ada yang'
  return [
    {
      tentang: 'keluarga',
      parameter: GUARD.husbands,
      teks: `${count} terbaca sebagai suami, padahal keluarganya sudah punya suami. Bila hubungan keluarga ditulis dengan angka, periksa dahulu arti angkanya. Bagaimana mereka disimpan?`,
      ...(husbands.jumlah > 0 && { contoh: [tellRows(account, husbands)] }),
      pilihan: [
        {
          nilai: 'kosong',
          label: 'Hubungannya dikosongkan',
          akibat: 'Semua yang terbaca sebagai suami disimpan tanpa hubungan keluarga.',
        },
        { nilai: 'tetap', label: 'Seperti tertulis', akibat: 'Keluarga itu tercatat dengan dua suami.' },
      ],
      bawaan: husbands.jumlah * 2 > husbands.families ? null : 'tetap',
    },
  ]
}

const REMARK_CHOICES = [
  {
    nilai: 'tunggu',
    label: 'Belum tahu',
    akibat:
      'Belum disimpan; bisa diputuskan nanti di halaman impor ini. Dalam daftar orang yang meninggal atau pindah, barisnya mengikuti daftar.',
  },
  { nilai: 'pergi', label: 'Benar, meninggal atau pindah', akibat: 'Tidak disimpan.' },
  { nilai: 'simpan', label: 'Masih hidup dan tinggal di sini', akibat: 'Disimpan seperti yang lain.' },
]

function askRemarks({ remarks, remarked }: Doubts, { account, susunan, layout }: Read): Question[] {
  const nameOf = (at: number) => (layout?.headings[at]?.trim() ? `"${layout.headings[at]}"` : `ke-${at + 1}`)
  const columns = remarked
    .filter(({ jumlah }) => jumlah >= MANY_ROWS)
    .map(
      ({ at, jumlah }): Question => ({
        tentang: 'kolom',
        parameter: GUARD.column(at),
        teks: `Kolom ${nameOf(at)} menyebut meninggal atau pindah di ${sayCount(jumlah)} baris. Apa yang berlaku bagi baris yang tidak Anda jawab satu per satu?`,
        pilihan: REMARK_CHOICES,
        bawaan: 'tunggu',
      }),
    )
  const rows = remarks.map(({ baris, at, quote }): Question => {
    const forColumn = REMARK_CHOICES.slice(1).find(
      ({ nilai }) => nilai === susunan.jawaban?.[GUARD.column(at)],
    )
    const asColumn = {
      nilai: 'tunggu',
      label: 'Seperti jawaban untuk kolomnya',
      akibat: forColumn?.akibat ?? '',
    }
    return {
      tentang: 'baris',
      parameter: GUARD.row(baris),
      teks: `Baris ${tellRow(account, baris)}: benarkah orang ini sudah meninggal atau pindah?`,
      contoh: [quote ? `${quote.nama}, kolom ${nameOf(at)}: "${quote.kata}"` : `Kolom ${nameOf(at)}`],
      pilihan: forColumn ? REMARK_CHOICES.with(0, asColumn) : REMARK_CHOICES,
      bawaan: 'tunggu',
    }
  })
  return [...columns, ...rows]
}

function askFootnotes({ footnotes = [] }: Doubts, { isProgram = true }: Read): Question[] {
  return footnotes.flatMap((one) => askNote(one, isProgram ? READ : null, offerTrimming(one)))
}

/** A second column with the same heading may hold other people. */
function askOtherNiks({ account, layout, isProgram = true }: Read): Question[] {
  const { read = 0, inColumns = 0 } = account.leftOut?.nik ?? {}
  const headings = layout?.headings.filter((_, at) => layout.names[at] === 'nik') ?? []
  if (isProgram || inColumns === 0 || new Set(headings).size === headings.length) return []
  const teks = `${sayCount(inColumns)} dari ${sayCount(read + inColumns)} NIK ada di kolom yang tidak dibaca. Bila orangnya termasuk daftar ini, pindahkan ke barisnya sendiri, lalu kirim lagi.`
  return [
    {
      tentang: 'baris',
      parameter: 'nik_lain',
      teks,
      pilihan: [{ nilai: 'lewati', label: 'Lanjutkan tanpa mereka' }],
      bawaan: null,
    },
  ]
}
