import { listPeriod } from '../../../src/core/aturan/owed-months.ts'
import { MONTHLY } from '../../../src/measures/rencana/office-rates.ts'
import { formatTable } from './register.ts'
import { countIn, createDokumen, upload, type World } from './world.ts'

// What the health insurer and the bank send each month.

/** BPJS has done what its files asked. No letter is recorded while another waits for the head. */
export async function feedInsurer(world: World): Promise<void> {
  const files = await world.office.query<{ berkas_dijawab_id: string }>(
    `select distinct b.berkas_id as berkas_dijawab_id from bpjs_butir b join perkara p using (perkara_id, kode_kabkota)
     where p.status = 'didaftarkan_bpjs' and p.urutan > b.urutan and not exists (select from usul_tindakan
       where tindakan = 'recordSuratBpjs' and diambil_pada is null)`,
  )
  for (const file of files)
    await world.office.post('budi', 'peserta/recordSuratBpjs', { ...file, ...createDokumen(world) })
}

type ListRow = Partial<Record<string, string>>

/** This month's payable rows, as the bank gets them. */
export async function takeList({ office }: World, program: string, asked: object = {}): Promise<ListRow[]> {
  const { id } = await office.post('hendra', 'penerima/takePenerima', {
    program,
    periode: office.periode,
    isi_daftar: 'semua',
    bentuk: 'csv',
    ...asked,
  })
  const file = await office.get('hendra', `/petugas/penerima/${id}/daftar.csv`)
  const [columns = [], ...lines] = file
    .trim()
    .split(/\r?\n/)
    .map((line) => line.slice(1, -1).split('","'))
  return lines
    .map((cells): ListRow => Object.fromEntries(columns.map((name, at) => [name, cells[at]])))
    .filter((row) => row['perubahan'] !== 'berakhir' && row['cara_terima'] !== 'ditahan')
}

/** In the bank's words. The last is not reported at all. */
const FAILURES = ['gagal omspan', 'KKS belum didistribusikan', 'tidak transaksi', '']
/** What the bank pays for a month whose amount the list does not know. */
const UNKNOWN_MONTH = 200_000

/** The bank pays each place once for its period. Some payments of Sembako fail. */
export async function feedPayments(world: World, month: number): Promise<void> {
  const sembako = await listPayments(world, 'BPNT')
  const failed = Array.from({ length: countIn(world, month, MONTHLY.failedPayments) })
    .flatMap(() => sembako.splice(world.random.int(sembako.length), 1))
    .map((row, at) => ({ ...row, keadaan: FAILURES[(month + at) % FAILURES.length] ?? '' }))
  const reported = failed.filter(({ keadaan }) => keadaan !== '')
  await report(world, [...sembako, ...reported, ...(await listPayments(world, 'PKH'))])
}

export async function payArrears(world: World, program: string, periode: string): Promise<void> {
  const rows = await takeList(world, program, { periode, isi_daftar: 'susulan' })
  await report(
    world,
    rows.map((row) => sayPaid(world, program, row, [row['periode'] ?? ''])),
  )
}

type Payment = Record<'nik' | 'program' | 'periode' | 'keadaan' | 'tanggal', string> &
  Record<'jumlah' | 'jumlah_bulan', number>

async function listPayments(world: World, program: string): Promise<Payment[]> {
  const months = listPeriod(program, world.office.periode)
  const keyOf = ({ nik }: Payment): string => `${program} ${months[0]} ${nik}`
  const payments = (await takeList(world, program))
    .toSorted((a, b) => `${a['nik']} ${a['nama_lengkap']}`.localeCompare(`${b['nik']} ${b['nama_lengkap']}`))
    .map((row) => sayPaid(world, program, row, months))
    .filter((one) => one.jumlah > 0 && !world.paid.has(keyOf(one)))
  for (const one of payments) world.paid.add(keyOf(one))
  return payments
}

function sayPaid({ office }: World, program: string, row: ListRow, months: readonly string[]): Payment {
  return {
    nik: row['acuan'] ?? '',
    program,
    periode: months[0] ?? '',
    keadaan: 'dibayar',
    tanggal: office.today,
    jumlah: Number(row[months.length > 1 ? 'jumlah_tahap' : 'jumlah'] || UNKNOWN_MONTH * months.length),
    jumlah_bulan: months.length,
  }
}

async function report(world: World, rows: readonly Payment[]): Promise<void> {
  if (rows.length === 0) return
  await world.office.post('agus', 'pembayaran/recordPembayaran', {
    berkas_pembayaran: await upload(world, formatTable(rows)),
    bacaan: { 'semua.ralat': 'tidak' },
  })
}
