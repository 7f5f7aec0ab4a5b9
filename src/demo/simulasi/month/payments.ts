import { csvLine } from '../../../platform/lib/formats/csv-write.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { addPeriode } from '../../../core/periode/periode.ts'
import { idOfAct } from './client.ts'
import { isAmong, type Rating, type Saga, type Stage } from './stage.ts'

const PROGRAMS = ['BPNT', 'PKH', 'PIP']
const MONTHS_IN: Readonly<Record<string, number>> = { bulan: 1, triwulan: 3, tahun: 12 }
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

/** What happens to a recipient's aid of one month. */
interface Due {
  nik: string
  program: string
  /** Rupiah that are paid. */
  jumlah: number
  isFull: boolean
  isInTime: boolean
}

/** The recipients of a decided month whose payment is reported, from the list that the office takes. */
async function listDue({ team, kode_kabkota, habits, hari }: Stage, periode: string): Promise<Due[]> {
  const found: Due[] = []
  for (const program of PROGRAMS) {
    const name = `${kode_kabkota} ${program} ${periode} ${hari}`
    await team.admin.act('penerima', 'takePenerima', name, {
      program,
      periode,
      isi_daftar: 'semua',
      bentuk: 'csv',
    })
    const file = await team.admin.download(
      `/petugas/penerima/${uuidFrom('month', 'takePenerima', name)}/daftar.csv`,
    )
    const [head = [], ...rows] = file
      .toString()
      .trim()
      .split('\n')
      .map((line) => line.slice(1, -1).split('","'))
    for (const cells of rows) {
      const [nik = '', worth = '', per = ''] = ['nik', 'jumlah', 'per'].map((one) => cells[head.indexOf(one)])
      const has = (habit: keyof typeof habits) =>
        isAmong(habits[habit], `${habit} ${program} ${periode}`, nik)
      const whole = Math.ceil(Number(worth) / (MONTHS_IN[per] ?? 1))
      if (!/^\d{16}$/.test(nik) || !(whole > 0) || !has('reported')) continue
      const jumlah = has('inFull') ? whole : Math.round((whole * (100 - CUT)) / 100)
      found.push({ nik, program, jumlah, isFull: has('inFull'), isInTime: has('inTime') })
    }
  }
  return found
}

/** The month's aid is due on the day of its decision. Some of it is paid; the rest is still with the treasury. */
export async function payInTime(stage: Stage): Promise<void> {
  const { periode, hari } = stage
  const rows = (await listDue(stage, periode)).map(({ nik, program, jumlah, isInTime }) => {
    const [keadaan, paid] = isInTime ? ['dibayar', String(jumlah)] : ['proses_spm', '']
    return [nik, program, periode, keadaan, hari, paid, 'bank', hari, '1']
  })
  await sendPayments(stage, rows)
}

/** What was late in the month before arrives. */
export async function payLate(stage: Stage): Promise<void> {
  const periode = addPeriode(stage.periode, -1)
  const late = (await listDue(stage, periode)).filter(({ isInTime }) => !isInTime)
  await sendPayments(
    stage,
    late.map(({ nik, program, jumlah }) => [
      nik,
      program,
      periode,
      'dibayar',
      stage.hari,
      String(jumlah),
      'pos',
      '',
      '1',
    ]),
  )
}

/** So many recipients of a regency answer: enough for a percentage, when some have nothing to judge yet. */
const ANSWERING = 150

/** Recipients get a ticket at the village office, and say what became of last month's aid; in the first month, of this one's. */
export async function rateAid(stage: Stage, rate: Saga['rate'], periode: string): Promise<void> {
  const { team, kode_kabkota, habits, families } = stage
  const people = new Map(families.flatMap(({ anggota }) => anggota.map((one) => [one.nik, one] as const)))
  const isPast = periode < stage.periode
  const due = (await listDue(stage, periode)).filter(({ program }) => program !== 'PIP')
  const holders = new Map<string, string>()
  const ratings: Rating[] = []
  for (const { nik, program, isFull, isInTime } of due.slice(0, ANSWERING)) {
    const { individu_id, keluarga_id = null } = people.get(nik) ?? {}
    if (individu_id === undefined) continue
    const perkara_id = uuidFrom('month', 'kartu', individu_id)
    holders.set(perkara_id, individu_id)
    const berguna = isAmong(habits.usable, `usable ${stage.periode}`, nik)
    const answers = { sampai: isPast || isInTime, utuh: isFull, tepat_waktu: isInTime, berguna }
    ratings.push({ perkara_id, program, keluarga_id, answers, kanal: 'web' })
  }
  const dikenal = 'KTP-nya dilihat di kantor desa.'
  const tickets = [...holders].map(([perkara_id, individu_id]) => ({ perkara_id, individu_id, dikenal }))
  // the village no longer finds a recipient who has left the regency since
  const gone = await team.operator.takeEach('openAkses', tickets, 'individu.tidak_ada')
  await rate(
    kode_kabkota,
    ratings.filter(({ perkara_id }) => !gone.includes(perkara_id)),
  )
}

export async function sendPayments(
  { team, kode_kabkota, hari }: Stage,
  rows: readonly string[][],
): Promise<void> {
  if (rows.length === 0) return
  const berkas_pembayaran = await team.kepala.upload(Buffer.from([COLUMNS, ...rows].map(csvLine).join('')))
  const name = `${kode_kabkota} ${hari}`
  const sent = await team.kepala.act<{ keadaan_catatan?: string }>('pembayaran', 'recordPembayaran', name, {
    berkas_pembayaran,
  })
  if (sent.keadaan_catatan) await team.verifikator.confirmCatatan(idOfAct('recordPembayaran', name))
}
