import { sayCount } from '../../../platform/lib/formats/table/table-account.ts'
import { isSetAside } from '../../../core/table/table-titles.ts'
import { findRow, tellRow } from '../account/account.ts'
import type { Doubts } from '../check/guard.ts'
import { GUARD } from '../read/guard-answers.ts'
import { isGone } from '../read/layout/titles.ts'
import { type Asking, type Doubt, labelField } from './doubt.ts'

/** From so many rows on, one answer for their column is offered. */
const MANY_ROWS = 4

/** Whether a list or a row is of people who are dead or gone. Such a row waits, and the others are stored. */
export function doubtGone(asking: Asking): Doubt[] {
  const { doubts } = asking.account
  return [...doubtSetAside(asking), ...(doubts ? doubtRemarks(doubts, asking) : [])]
}

/** Such a sheet is proposed only when the file has no other list. */
function doubtSetAside({ account: { sheets }, susunan }: Asking): Doubt[] {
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

function doubtRemarks({ remarks, remarked }: Doubts, { account, susunan, layout }: Asking): Doubt[] {
  const nameOf = (at: number) => (layout.headings[at]?.trim() ? `"${layout.headings[at]}"` : `ke-${at + 1}`)
  const columns = remarked
    .filter(({ jumlah }) => jumlah >= MANY_ROWS)
    .map(
      ({ at, jumlah }): Doubt => ({
        tentang: 'kolom',
        parameter: GUARD.column(at),
        teks: `Kolom ${nameOf(at)} menyebut meninggal atau pindah di ${sayCount(jumlah)} baris. Apa yang berlaku bagi baris yang tidak Anda jawab satu per satu?`,
        pilihan: REMARK_CHOICES,
        label: labelField('keterangan'),
        column: at,
        bawaan: 'tunggu',
      }),
    )
  const rows = remarks.map(({ baris, at, quote }): Doubt => {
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
      label: labelField('baris'),
      row: findRow(baris, { account }),
      bawaan: 'tunggu',
    }
  })
  return [...columns, ...rows]
}
