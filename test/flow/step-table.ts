import { say } from '../../src/channels/office/frame/words.ts'
import type { Kind, Row } from '../../src/core/perkara/steps.ts'

/** The tables in docs/panduan: every row of a kind's step table, and the deadline of each next step. */
export function renderKind(kind: Kind): string {
  return `${renderSteps(kind)}\n${renderDue(kind)}`
}

function renderSteps({ jalur, table }: Kind): string {
  const head = ['Dari', 'Langkah', 'Oleh', 'Menjadi', 'Syarat']
  return render(
    head,
    table.map((row) => [
      row.dari.map((status) => (status === 'belum_ada' ? '(belum ada)' : `\`${status}\``)).join(', '),
      `${say(row.tindakan)} (\`${row.tindakan}\`)`,
      humans(row),
      ends(row),
      conditions(row, jalur),
    ]),
  )
}

function renderDue({ tempo }: Kind): string {
  const rows = Object.entries(tempo).map(([status, due]) => {
    const all = typeof due === 'object' ? Object.entries(due) : [['', due] as const]
    const said = all.map(([jalur, one]) => (jalur === '' ? sayDue(one) : `${sayDue(one)} (jalur ${jalur})`))
    return [`\`${status}\``, said.join(', ')]
  })
  return render(['Keadaan', 'Langkah berikutnya paling lambat'], rows)
}

/** A step that an officer may take for two duties is one row. */
function render(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`)
  return [...new Set(lines)].join('\n')
}

const oneOf = (roles: object) =>
  Object.entries(roles)
    .map(([peran, kelas]) =>
      peran === 'luar' ? `${say(`pihak.${kelas}`)} (dicatat)` : say(`peran.${peran}`),
    )
    .join(' atau ')

function humans({ oleh, kedua }: Row): string {
  return kedua ? `${oneOf(oleh)}, setelah paraf ${oneOf(kedua)}` : oneOf(oleh)
}

const OWED = { '': '', alasan: ' (alasan)', kata: ' (penjelasan)', 'alasan+kata': ' (alasan dan penjelasan)' }

function ends({ ke }: Row): string {
  return Object.entries(ke)
    .map(([status, beralasan]) => `\`${status}\`${OWED[beralasan]}`)
    .join(' atau ')
}

const SYARAT = {
  '': '',
  sekali: 'satu orang satu kali',
  kembali: 'kembali ke asalnya',
  desa_lain: 'petugas desa lain',
}

function conditions({ jalur, jendela, syarat = '', tanpa, dengan }: Row, all: readonly string[]): string {
  const branches = jalur && jalur.length < all.length ? `jalur ${jalur.join(', ')}` : ''
  const parties = [tanpa && `tanpa ${say(`pihak.${tanpa}`)}`, dengan && `dengan ${say(`pihak.${dengan}`)}`]
  return [branches, jendela ? `masa ${jendela} buka` : '', SYARAT[syarat], ...parties]
    .filter(Boolean)
    .join('; ')
}

function sayDue(due: number | string | undefined): string {
  if (due === 'close') return 'penutupan masa'
  if (due === 'month') return 'penetapan bulan itu'
  const unit = String(due).endsWith('w') ? 'hari kerja' : String(due).endsWith('h') ? 'jam' : 'hari'
  return `${Number.parseInt(String(due), 10)} ${unit}`
}
