import { readFileSync } from 'node:fs'
import { formatDotted } from '../../../platform/lib/formats/docx/phrase.ts'
import { showIn } from '../../../platform/lib/language.ts'
import { spellCount, spellRupiah } from '../../../platform/lib/words/spell-number.ts'
import {
  type Clause,
  formatDate,
  formatNumber,
  formatSubject,
  listDicta,
  listGrounds,
} from '../../../core/export/decree/decree.ts'
import { formatPayeeName } from '../../../core/kepesertaan/open-payees.ts'
import type { Content, Row } from '../../../core/export/write-file.ts'
import { holderOfNama, type Nama, rateOf } from '../../../core/kepesertaan/keputusan.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { formatRupiah } from '../../pembayaran/public.ts'
import { formatRounds, sayUnnamed } from '../say-anggaran.ts'
import { draftDecree } from './draft-decree.ts'
import { type Annex, changeOf, type Entry } from './read-annex.ts'
import { sayKriteriaBlt } from '../kriteria/say-kriteria.ts'
import { formatNikAndCard } from '../say-payable.ts'

const TEMPLATE = readFileSync(new URL('keputusan.typ', import.meta.url), 'utf8')
const COLUMNS = [
  ['No.', 5],
  ['Nama', 20],
  ['NIK dan nomor KK', 23],
  ['Alamat', 22],
  ['Jumlah per tahap', 14],
  ['Keterangan', 22],
] as const
const BLT_COLUMNS = [
  ['No.', 5],
  ['Nama', 19],
  ['NIK dan nomor KK', 25],
  ['Alamat', 18],
  ['Jumlah per tahap', 14],
  ['Kriteria', 18],
  ['Keterangan', 17],
] as const

/** The annex as a PDF. `hasDecree`: the decree's text comes first, with dots for its blanks. */
export function printAnnex(annex: Annex, wilayah: WilayahList, hasDecree: boolean): Content {
  const columns = annex.showsKriteria ? BLT_COLUMNS : COLUMNS
  return {
    tables: [{ name: 'Lampiran', columns, rows: showIn('id', () => listRows(annex, wilayah)) }],
    print: { template: TEMPLATE, data: () => describePages(annex, hasDecree) },
  }
}

function listRows(annex: Annex, wilayah: WilayahList): Row[] {
  const { anggaran, entries, payees } = annex
  const keyOf = (one: Nama): string =>
    `${one.kode_desa} ${payees.get(one.nama_id)?.fakta.nama_lengkap ?? '~'} ${holderOfNama(anggaran, one)}`
  return entries
    .toSorted((a, b) => keyOf(a.nama).localeCompare(keyOf(b.nama), 'id'))
    .map(({ nama, old }, at) => {
      const payee = payees.get(nama.nama_id)
      const kriteria = payee && nama.berjalan ? sayKriteriaBlt(payee.kriteria) : ''
      const cells = [
        at + 1,
        payee ? formatPayeeName(payee) : sayUnnamed(anggaran),
        payee ? formatNikAndCard(payee, annex.cards.get(nama.individu_id)) : '',
        payee ? [payee.fakta.alamat ?? [], wilayah.nama(payee.fakta.kode_desa)].flat().join(', ') : '',
        nama.berjalan ? formatAmount(annex, nama) : '',
        ...(annex.showsKriteria ? [kriteria] : []),
        formatRemark(annex, { nama, old }),
      ]
      const named = [nama, old ?? []].flat().filter(({ nama_id }) => payees.has(nama_id))
      return { cells, people: named.map(({ individu_id }) => ({ individu_id })) }
    })
}

/** A row that begins in an earlier round gets that round's rate there. */
function formatAmount({ anggaran, earlier, sk }: Annex, { nilai, mulai_tahap, sampai_tahap }: Nama): string {
  const rulings = [...earlier, sk]
  const steps: string[] = []
  let last: number | undefined
  for (let tahap = mulai_tahap; tahap <= Math.min(sampai_tahap, anggaran.jumlah_tahap); tahap += 1) {
    const rate = nilai ?? rateOf(anggaran, rulings, tahap)
    if (rate !== last) steps.push(`${last === undefined ? '' : `mulai tahap ${tahap} `}${formatRupiah(rate)}`)
    last = rate
  }
  return steps.join('; ')
}

function formatRemark({ anggaran, payees }: Annex, entry: Entry): string {
  const { nama, old } = entry
  const replaced = old && payees.get(old.nama_id)
  const rekening = nama.berjalan && payees.get(nama.nama_id)?.rekening
  const changes = {
    added: '',
    replaced: `Menggantikan ${replaced ? formatPayeeName(replaced) : 'penerima sebelumnya'}`,
    altered: 'Diubah',
    regrounded: 'Kriteria diubah',
    ended: 'Dihentikan',
  }
  const said = [
    changes[changeOf(entry)],
    formatRounds(anggaran, nama),
    rekening && `${rekening.bank} ${rekening.nomor}`,
  ]
  return said.filter(Boolean).join('. ')
}

function describePages(annex: Annex, hasDecree: boolean): object {
  const { anggaran, issuer, sk, entries, total } = annex
  const decree = draftDecree(annex)
  const worth = total > 0 ? `, dengan bantuan senilai ${spellRupiah(total)}` : ''
  return {
    judul: `Keputusan ${issuer.pejabat}`,
    tentang: formatDotted(formatSubject(decree)),
    daerah: issuer.wilayah,
    pejabat: issuer.pejabat,
    nomor: formatDotted(formatNumber(decree)),
    tanggal: formatDotted(formatDate(decree)),
    kode: decree.kode,
    sidik: sk.sidik.replaceAll('-', ''),
    dasar: hasDecree ? listGrounds(decree).map(describeClause) : [],
    putusan: hasDecree ? listDicta(decree).map(describeClause) : [],
    daftar: decree.amends ? 'Daftar perubahan penerima' : 'Daftar penerima',
    jumlah: `Lampiran ini memuat ${spellCount(entries.length)} penerima${worth}.`,
    catatan: anggaran.kode_desa
      ? annex.showsKriteria
        ? 'Kriterianya bersifat pribadi, jadi lampiran ini tidak untuk ditempel.'
        : ''
      : 'Orang yang dilindungi, bila ada, tidak disebut dan tidak dihitung di sini.',
  }
}

function describeClause({ label, text = '', items = [], isNumbered }: Clause): object {
  return { label, kata: formatDotted(text), butir: items.map(formatDotted), urutan: isNumbered ? '1.' : 'a.' }
}
