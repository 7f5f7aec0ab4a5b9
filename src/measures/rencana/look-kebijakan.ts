import { dateOf } from '../../core/periode/wib.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { HAMBATAN, keyOfNomor, type Laporan, pickLaporan } from './laporan.ts'
import type { Kebijakan } from './laporan-store.ts'
import { BOARD, type BoardRow, linkTo, UNREPORTED } from './look-board.ts'
import { hrefOfForm } from './look-rencana.ts'

type Answer = Extract<Laporan, { hal: 'kebijakan' }>

function findAnswer({ laporan }: BoardRow, nomor: string): Answer | undefined {
  return pickLaporan(laporan, 'kebijakan').find(
    ({ isi }) => keyOfNomor(isi.nomor_kebijakan) === keyOfNomor(nomor),
  )
}

function listAnswers(all: readonly BoardRow[], { kode_wilayah, nomor }: Kebijakan) {
  const asked = all.filter(({ kode }) => kode.startsWith(kode_wilayah))
  return asked.map((row) => ({ row, answer: findAnswer(row, nomor) }))
}

/** Each policy, with how many of these regencies have carried it out. */
export function lookKebijakanList(
  all: readonly BoardRow[],
  list: readonly Kebijakan[],
  wilayah: string,
): Section {
  const rows = list.map((one): Cell[] => {
    const states = listAnswers(all, one).map(({ answer }) => answer?.isi.pelaksanaan)
    const href = `${BOARD}?${new URLSearchParams({ wilayah, kebijakan: one.kebijakan_id })}`
    const counts = ['dilaksanakan', 'terhambat', undefined].map((state) =>
      states.filter((is) => is === state),
    )
    return [
      { text: `${one.nomor}: ${one.judul}`, href },
      one.tenggat,
      ...counts.map(({ length }) => `${length} daerah`),
    ]
  })
  return {
    title: 'Kebijakan',
    columns: ['Kebijakan', 'Batas waktu', 'Dilaksanakan', 'Terhambat', 'Belum melapor'],
    rows,
  }
}

const ORDER = ['terhambat', 'dilaksanakan', undefined]

/** One policy, and the answer of each regency: the blocked first. */
export function lookKebijakan(all: readonly BoardRow[], one: Kebijakan, today: string): Section[] {
  const rankOf = (answer: Answer | undefined) => ORDER.indexOf(answer?.isi.pelaksanaan)
  const rows = listAnswers(all, one)
    .toSorted((a, b) => rankOf(a.answer) - rankOf(b.answer))
    .map(({ row, answer }) => [linkTo(row), ...tellAnswer(answer, one.tenggat < today)])
  const about = [
    ['Nomor', one.nomor],
    [
      'Dari',
      one.kode_wilayah === '' ? 'Kemendagri' : `Provinsi ${loadWilayah().nama(one.kode_wilayah.slice(0, 2))}`,
    ],
    ['Yang diminta', one.uraian],
    ['Batas waktu', one.tenggat],
  ]
  return [
    { title: one.judul, rows: about },
    { title: 'Jawaban daerah', columns: ['Daerah', ...ANSWER_LABELS], rows },
  ]
}

const ANSWER_LABELS = ['Pelaksanaan', 'Keterangan', 'Dilaporkan']

function tellAnswer(answer: Answer | undefined, isLate: boolean): Cell[] {
  if (!answer)
    return [isLate ? { text: `${UNREPORTED} `, tag: 'lewat batas', tone: 'warn' } : UNREPORTED, '', '']
  const { penghambat, keterangan_laporan = '' } = answer.isi
  const state: Cell =
    answer.isi.pelaksanaan === 'dilaksanakan'
      ? { text: '', tag: 'dilaksanakan', tone: 'good' }
      : { text: '', tag: `terhambat${penghambat ? `: ${HAMBATAN[penghambat]}` : ''}`, tone: 'bad' }
  return [state, keterangan_laporan, dateOf(answer.per)]
}

/** What a regency is asked and has answered, also under numbers that were not announced here. */
export function lookAnswers(
  row: BoardRow,
  list: readonly Kebijakan[],
  today: string,
  isOwn: boolean,
): Section {
  const name = (text: string, said: object): Cell =>
    isOwn ? { text, href: hrefOfForm('papan/reportKebijakan', said) } : text
  const asked = list.map(({ nomor, judul, uraian, tenggat }): Cell[] => {
    const answer = findAnswer(row, nomor)
    const said = { ...answer?.isi, nomor_kebijakan: nomor }
    return [name(`${nomor}: ${judul}`, said), uraian, tenggat, ...tellAnswer(answer, tenggat < today)]
  })
  const known = new Set(list.map(({ nomor }) => keyOfNomor(nomor)))
  const others = pickLaporan(row.laporan, 'kebijakan')
    .filter(({ isi }) => !known.has(keyOfNomor(isi.nomor_kebijakan)))
    .map((answer) => [
      name(answer.isi.nomor_kebijakan, answer.isi),
      'Nomor ini tidak diumumkan di pemasangan ini',
      '',
      ...tellAnswer(answer, false),
    ])
  const columns = ['Kebijakan', 'Yang diminta', 'Batas waktu', ...ANSWER_LABELS]
  return { title: 'Kebijakan', columns, rows: [...asked, ...others] }
}
