import type { FormBody } from '../../../core/perkara/office/form-state.ts'

/** The role comes first: the reader skips a row that begins like a total or a remark, and a name may. */
const COLUMNS = ['peran', 'nama', 'desa', 'surel'] as const
export type TeamRow = Record<(typeof COLUMNS)[number], string>

export const TEAM_PAGE = '/petugas/petugas/tim'

/**
 * The form with its rows as the list that `invitePetugasBulk` reads, so that both have one set of rules. A row that has
 * only the suggested role is left out.
 */
export function joinRows(body: FormBody): FormBody {
  if (!('tim.0.nama' in body)) return body
  const lines: string[] = [COLUMNS.join('\t')]
  for (let n = 0; `tim.${n}.nama` in body; n++) {
    const read = (column: string): string => String(body[`tim.${n}.${column}`] ?? '').trim()
    if (read('nama') || read('desa') || read('surel')) lines.push(COLUMNS.map(read).map(quote).join('\t'))
  }
  const others = Object.entries(body).filter(([name]) => !name.startsWith('tim.'))
  return { ...Object.fromEntries(others), daftar_petugas: lines.join('\n') }
}

/** The rows that `joinRows` has joined, for a form that comes back. */
export function splitRows(body: FormBody): TeamRow[] {
  const [, ...lines] = String(body['daftar_petugas'] ?? '').split(/\r?\n/)
  return lines.map((line) => {
    const [peran = '', nama = '', desa = '', surel = ''] = line.split('\t').map(unquote)
    return { nama, peran, desa, surel }
  })
}

/** The form's name for a wrong cell of the list, whose heading is row 0. */
export function toRowField(name: string): string {
  return name.replace(/^daftar_petugas\.(\d+)/, (_, row) => `tim.${Number(row) - 1}`)
}

function quote(text: string): string {
  return `"${text.replace(/\s+/g, ' ').replaceAll('"', '""')}"`
}

function unquote(cell: string): string {
  return cell.slice(1, -1).replaceAll('""', '"')
}
