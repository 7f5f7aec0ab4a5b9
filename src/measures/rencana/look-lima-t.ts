import { formatShare } from '../../core/disclosure/share.ts'
import { formatPeriode } from '../../core/periode/calendar.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { LIMA_T } from '../indikator/indikator.ts'
import { sayIndikator, sayLabel, sayNeeded } from '../indikator/indikator-words.ts'
import { type BoardLimaT, TEPAT } from './laporan.ts'
import { type BoardRow, linkTo } from './look-board.ts'

/** Each regency's five T, as they are published. */
export function lookLimaTs(rows: readonly BoardRow[]): Section {
  return {
    title: '5T: makin tinggi makin baik',
    columns: ['Daerah', 'Angka bulan', ...TEPAT.map((tepat) => sayLabel('id', tepat))],
    rows: rows.map((row) => [
      linkTo(row),
      formatMonth(row),
      ...TEPAT.map((tepat) => formatTepat(row.lima_t?.[tepat])),
    ]),
  }
}

/** One regency's, with what each T measures, and what would make an unknown one known. */
export function lookLimaT({ lima_t }: BoardRow): Section {
  const rows = TEPAT.map((tepat) => [
    `${sayLabel('id', tepat)}: ${sayIndikator('id', LIMA_T[tepat]).nama}`,
    formatTepat(lima_t?.[tepat]) + (lima_t?.[tepat] ? '' : `. ${sayNeeded('id', tepat)}`),
  ])
  const month = lima_t ? `, ${formatPeriode(lima_t.periode)}` : ''
  return { title: `5T${month}: makin tinggi makin baik`, columns: ['Ukuran', 'Nilai'], rows }
}

function formatMonth({ lima_t, isLimaTFromFile }: BoardRow): Cell {
  if (!lima_t) return 'belum ada'
  const month = formatPeriode(lima_t.periode)
  return isLimaTFromFile ? { text: `${month} `, tag: 'dari berkas', tone: 'info' } : month
}

function formatTepat(figure: BoardLimaT['sasaran'] | undefined): string {
  if (!figure) return sayLabel('id', 'tidak_diketahui')
  const { share, survei } = figure
  const said = share ? formatShare('id', share) : sayLabel('id', 'sedikit')
  return survei === undefined ? said : `${said} (survei ${formatPeriode(survei)})`
}
