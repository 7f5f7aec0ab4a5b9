import { say } from '../../../platform/lib/language.ts'
import { tellDesil } from '../../../core/penduduk/desil.ts'
import { formatPeriode, formatTanggal } from '../../../core/periode/calendar.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { type findRank, formatWaiting, type Person, tellSource } from '../../../records/individu/public.ts'
import { formatStatus, type Payment } from '../../../benefits/pembayaran/public.ts'
import { type Aid, type AidLine, formatShortProgram } from '../../../administration/loket/family-aid.ts'
import { formatPayment, formatDayOfPayment, toneOfPayment } from './history.ts'

/** One answer for the counter. */
export interface FactTile {
  label: string
  value: string
  /** The value says that something is unknown or absent. */
  isWords: boolean
  notes: readonly Cell[]
}

export type Ranks = Awaited<ReturnType<typeof findRank>>

const INSURANCE = 'PBI'

/** The programmes that are received, and the state of the others. Health insurance has its own tile. */
export function formatAidTile(label: string, all: readonly AidLine[]): FactTile {
  const lines = all.filter(({ program }) => program !== INSURANCE)
  const names = [...new Set(lines.filter(({ isReceived }) => isReceived).map(nameOfLine))]
  const notes = lines.flatMap((line): Cell[] => {
    const { state } = line
    if (typeof state === 'string' || state.tone === 'good') return []
    const text = `${nameOfLine(line)}: ${state.tag}`
    if (state.tone === 'warn') return [{ text: '', tag: text, tone: 'warn' }]
    // last year's programme may have the name of this year's
    if (!names.includes(nameOfLine(line))) return [text]
    return line.program === null ? [] : [say('keluarga.anggota_lain', { keadaan: text })]
  })
  const value =
    names.join(', ') || say(lines.length > 0 ? 'keluarga.tanpa_berjalan' : 'keluarga.tanpa_bantuan')
  return { label, value, isWords: names.length === 0, notes }
}

function nameOfLine({ program, name }: AidLine): string {
  return program === null ? name : formatShortProgram(program)
}

/** The last payment, and the newer news of each programme that is received. `history` also has programmes that the family has left. */
export function formatPaidTile(lines: readonly AidLine[], history: readonly Payment[]): FactTile {
  const named = lines.flatMap((line) =>
    line.payments.map((one) => ({ ...one, local: { nama: nameOfLine(line), barang: null } })),
  )
  const paid = [...named, ...history]
    .filter(({ keadaan }) => keadaan === 'dibayar')
    .toSorted((a, b) => b.tanggal.localeCompare(a.tanggal))[0]
  const news = lines.flatMap((line): Cell[] => {
    const [newest] = line.payments
    if (!newest || newest.keadaan === 'dibayar' || !line.isReceived) return []
    const text = `${nameOfLine(line)}, ${formatPeriode(newest.periode)}: `
    return [{ text, tag: formatStatus(newest), tone: toneOfPayment(newest) }]
  })
  return {
    label: say('keluarga.dibayar'),
    value: paid ? formatDayOfPayment(paid) : say('keluarga.tanpa_pembayaran'),
    isWords: !paid,
    notes: [paid ? formatPayment(paid) : '', ...news],
  }
}

/** While a new decile waits for a second officer, the figure is the one that lists take. */
export function formatDesilTile({ rank, counted }: Ranks): FactTile {
  const label = say('kolom.desil')
  if (!rank) return { label, value: say('sebutan.belum_diketahui'), isWords: true, notes: [] }
  const none = say('keluarga.tanpa_desil')
  const source = `${tellSource(rank.sumber)}, ${formatTanggal(rank.tanggal)}`
  const value = tellDesil(counted ?? rank)
  const note = counted ? formatWaiting(`${tellDesil(rank) || none} (${source})`, counted) : source
  return { label, value: value || none, isWords: value === '', notes: [note] }
}

/** The register knows only of insurance that the state pays: whoever has no record may have another. */
export function formatInsuranceTile(people: readonly Person[], aid: Aid): FactTile {
  const label = say('keluarga.jaminan')
  const states = people.map((one) => findInsuranceState(one, aid))
  const counts = Map.groupBy(states, (state) => state)
  const jumlah = counts.get('ikut')?.length ?? 0
  const [only] = states
  if (counts.size <= 1 && (jumlah === 0 || people.length === 1)) {
    const value = say(`keluarga.jaminan.${only ?? 'tak_tercatat'}`)
    return { label, value, isWords: jumlah === 0, notes: [] }
  }
  const notes = [...counts]
    .filter(([state]) => state !== 'ikut')
    .map(([state, { length }]) =>
      say('keluarga.jaminan_lain', { jumlah: length, keadaan: say(`keluarga.jaminan.${state}`) }),
    )
  return { label, value: say('label.bagian_dari', { jumlah, semua: people.length }), isWords: false, notes }
}

export function findInsuranceState(
  { records, status_hidup }: Person,
  { receives }: Aid,
): Aid['receives'][number]['status'] | 'didaftarkan' | 'berakhir' | 'tak_tercatat' {
  const own = receives.filter((one) => one.program === INSURANCE && records.includes(one.individu_id ?? ''))
  const found = own.find(({ status }) => status === 'ikut') ?? own[0]
  if (found?.status !== 'ikut') return found?.status ?? 'tak_tercatat'
  if (status_hidup === 'meninggal') return 'berakhir'
  return found.tanggal_sumber === null ? 'didaftarkan' : 'ikut'
}

export function formatListedTile({ terdaftar_sejak }: Person): FactTile {
  const label = say(terdaftar_sejak ? 'label.terdaftar_sejak' : 'keluarga.terdaftar')
  const value = terdaftar_sejak ? formatPeriode(terdaftar_sejak) : say('keluarga.belum_terdaftar')
  return { label, value, isWords: !terdaftar_sejak, notes: [] }
}
