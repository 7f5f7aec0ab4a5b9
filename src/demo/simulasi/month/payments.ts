import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { addPeriode } from '../../../core/periode/periode.ts'
import { listPeriod } from '../../../core/aturan/owed-months.ts'
import type { Habits } from '../other-regencies.ts'
import { idOfAct } from './client.ts'
import type { Team } from './officers.ts'
import { isAmong, type Rating, type Saga, type Stage } from './stage.ts'

const PROGRAMS = ['BPNT', 'PKH', 'PIP']
/** What somebody keeps back from a payment that is not made in full, in percent. */
const CUT = 15
const COLUMNS = [
  'nik',
  'program',
  'periode',
  'keadaan',
  'tanggal',
  'jumlah',
  'lewat',
  'jatuh_tempo',
  'jumlah_bulan',
]

/** A row of a list: what the bank is to pay once for these months. */
interface Due {
  /** The family or person that is owed. It stays when somebody else comes to collect. */
  acuan: string
  nik: string
  program: string
  months: readonly string[]
  jumlah: number
}

/** The payable rows of a decided month, from the list that the office takes. */
async function takeList(
  { team, kode_kabkota, hari }: Stage,
  program: string,
  periode: string,
): Promise<Due[]> {
  const name = `${kode_kabkota} ${program} ${periode} ${hari}`
  await team.admin.act('penerima', 'takePenerima', name, {
    program,
    periode,
    isi_daftar: 'semua',
    bentuk: 'csv',
  })
  const file = await team.admin.download(`/petugas/penerima/${idOfAct('takePenerima', name)}/daftar.csv`)
  const [head = [], ...rows] = file
    .toString()
    .trim()
    .split('\n')
    .map((line) => line.trim().slice(1, -1).split('","'))
  const months = listPeriod(program, periode)
  return rows.flatMap((cells) => {
    const read = (column: string): string => cells[head.indexOf(column)] ?? ''
    const [nik, jumlah] = [read('nik'), Number(read(months.length > 1 ? 'jumlah_tahap' : 'jumlah'))]
    const isPayable = /^\d{16}$/.test(nik) && jumlah > 0 && read('cara_terima') !== 'ditahan'
    return isPayable ? { acuan: read('acuan'), nik, program, months, jumlah } : []
  })
}

/** The lists that a regency's bank has got, by month. A demo that continues after a stop takes them again. */
const given = new WeakMap<Team, Map<string, Due[]>>()

async function listGiven(stage: Stage, periode: string): Promise<Due[]> {
  const lists = given.get(stage.team) ?? new Map<string, Due[]>()
  given.set(stage.team, lists)
  const known = lists.get(periode)
  if (known) return known
  const rows: Due[] = []
  for (const program of PROGRAMS) rows.push(...(await takeList(stage, program, periode)))
  lists.set(periode, rows)
  return rows
}

const keyOf = ({ program, months, nik }: Due): string => `${program} ${months[0]} ${nik}`

function has({ habits }: Stage, habit: keyof Habits, due: Due): boolean {
  return isAmong(habits[habit], habit, keyOf(due))
}

/** What the bank reports of a month. A quarter or year stands on each of its lists, and is paid with the first. */
async function listReported(stage: Stage, periode: string, first: string): Promise<Due[]> {
  const placeOf = ({ program, months, acuan }: Due): string => `${program} ${months[0]} ${acuan}`
  const earlier = new Set((periode > first ? await listGiven(stage, first) : []).map(placeOf))
  const rows = await listGiven(stage, periode)
  return rows.filter((due) => !earlier.has(placeOf(due)) && has(stage, 'reported', due))
}

function formatRow({ nik, program, months }: Due, said: readonly string[]): string[] {
  return [nik, program, months[0] ?? '', ...said, String(months.length)]
}

function formatPaid(stage: Stage, due: Due): string {
  return String(has(stage, 'inFull', due) ? due.jumlah : Math.round((due.jumlah * (100 - CUT)) / 100))
}

/** The aid is due on the day of its decision. Some of it is paid; the rest is still with the treasury. `first`: the demo's first month. */
export async function payInTime(stage: Stage, first: string): Promise<void> {
  const { periode, hari } = stage
  const rows = (await listReported(stage, periode, first)).map((due) => {
    const [keadaan, paid] = has(stage, 'inTime', due)
      ? ['dibayar', formatPaid(stage, due)]
      : ['proses_spm', '']
    return formatRow(due, [keadaan, hari, paid, 'bank', hari])
  })
  await sendPayments(stage, rows)
}

/** What was late in the month before arrives. */
export async function payLate(stage: Stage, first: string): Promise<void> {
  const rows = (await listReported(stage, addPeriode(stage.periode, -1), first))
    .filter((due) => !has(stage, 'inTime', due))
    .map((due) => formatRow(due, ['dibayar', stage.hari, formatPaid(stage, due), 'pos', '']))
  await sendPayments(stage, rows)
}

/** The bank pays a programme's whole list of this month, today. */
export async function payAll(stage: Stage, program: string): Promise<void> {
  const { periode, hari } = stage
  const rows = (await takeList(stage, program, periode)).map((due) =>
    formatRow(due, ['dibayar', hari, String(due.jumlah), 'bank', hari]),
  )
  await sendPayments(stage, rows)
}

/** So many recipients of a regency answer: enough for a percentage, when some have nothing to judge yet. */
const ANSWERING = 150

/** Recipients get a ticket at the village office, and say what became of last month's aid; in the first month, of this one's. */
export async function rateAid(stage: Stage, rate: Saga['rate'], periode: string): Promise<void> {
  const { team, kode_kabkota, habits, families } = stage
  const people = new Map(families.flatMap(({ anggota }) => anggota.map((one) => [one.nik, one] as const)))
  const isPast = periode < stage.periode
  const listed = [...(await takeList(stage, 'BPNT', periode)), ...(await takeList(stage, 'PKH', periode))]
  const holders = new Map<string, string>()
  const ratings: Rating[] = []
  for (const due of listed.filter((one) => has(stage, 'reported', one)).slice(0, ANSWERING)) {
    const { nik, program } = due
    const [isFull, isInTime] = [has(stage, 'inFull', due), has(stage, 'inTime', due)]
    const { individu_id, keluarga_id = null } = people.get(nik) ?? {}
    if (individu_id === undefined) continue
    const perkara_id = uuidFrom('month', 'kartu', individu_id)
    holders.set(perkara_id, individu_id)
    const berguna = isAmong(habits.usable, `usable ${stage.periode}`, nik)
    const answers = { sampai: isPast || isInTime, utuh: isFull, tepat_waktu: isInTime, berguna }
    ratings.push({ perkara_id, program, keluarga_id, answers, kanal: 'web' })
  }
  const dikenal = 'KTP-nya dilihat di Dinas Sosial.'
  const tickets = [...holders].map(([perkara_id, individu_id]) => ({ perkara_id, individu_id, dikenal }))
  // the office no longer finds a recipient who has left the regency since
  const gone = await team.verifikator.takeEach('openAkses', tickets, 'individu.tidak_ada')
  await rate(
    kode_kabkota,
    ratings.filter(({ perkara_id }) => !gone.includes(perkara_id)),
  )
}

/** `sender` tells the files of one day apart. */
export async function sendPayments(
  { team, kode_kabkota, hari }: Stage,
  rows: readonly string[][],
  sender = '',
): Promise<void> {
  if (rows.length === 0) return
  const berkas_pembayaran = await team.kepala.upload(Buffer.from([COLUMNS, ...rows].map(csvLine).join('')))
  const name = `${kode_kabkota} ${hari}${sender}`
  const sent = await team.kepala.act<{ keadaan_catatan?: string }>('pembayaran', 'recordPembayaran', name, {
    berkas_pembayaran,
    bacaan: { 'semua.ralat': 'tidak', [`kolom.${COLUMNS.indexOf('jumlah')}`]: 'jumlah' },
  })
  if (sent.keadaan_catatan) await team.verifikator.confirmCatatan(idOfAct('recordPembayaran', name))
}
