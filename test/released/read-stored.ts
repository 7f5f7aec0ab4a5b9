import { createPerson } from './people.ts'
import { lookUp, type Site } from './site.ts'

const FAMILY = 'join anggota_keluarga a on a.individu_id = i.individu_id and a.sampai is null'

/** What is stored about a person `i`, in columns that every release since 0.9.0 has. */
const STORED: Readonly<Record<string, readonly [columns: string, from: string]>> = {
  people: ['i.kode_desa, i.status_hidup, i.protection_level, i.terdaftar_sejak', ''],
  families: [
    'a.hubungan_keluarga, (select count(*) from anggota_keluarga m where m.keluarga_id = a.keluarga_id and m.sampai is null)',
    FAMILY,
  ],
  cases: ['x.jenis, x.jalur, x.status, x.periode', 'join perkara x using (individu_id)'],
  deciles: ['x.sumber, x.desil', `${FAMILY} join desil x using (keluarga_id)`],
  insured: ['x.aktif_sejak', 'join pbi_tempat x using (individu_id)'],
}

const PAYMENTS = `select concat_ws(' ', program, periode, keadaan, tanggal, jumlah) from pembayaran`

/** Records what the client's calls have left in the database about these people of `createPerson`, and all payments. */
export async function readStored(site: Site, label: string, first: number, count: number): Promise<void> {
  // ids differ from run to run, and a sealed person's name is encrypted
  const births = Array.from({ length: count }, (_, at) => createPerson(first + at).tanggal_lahir)
  const keep = (name: string, rows: readonly string[]) =>
    site.recording?.set(`stored ${name} after ${label}`, ['read', `rows=${rows.length}`, ...rows.toSorted()])
  for (const [name, [columns, from]] of Object.entries(STORED)) {
    const query = `select concat_ws(' ', i.tanggal_lahir, ${columns}) from individu i ${from} where i.tanggal_lahir = any ($1)`
    keep(name, await lookUp(site, query, births))
  }
  keep('payments', await lookUp(site, PAYMENTS))
}

/** Records the period, status, day and amount of each payment of the programmes whose code begins with `start`. */
export async function readPayments(site: Site, label: string, start: string): Promise<void> {
  const rows = await lookUp(site, `${PAYMENTS} where program ^@ $1`, start)
  site.recording?.set(`stored payments after ${label}`, ['read', ...rows.toSorted()])
}

/** A mark makes a payment a finding. Before 0.11.0 there is no column for it. */
const MARKS = `select concat_ws(' ', count(*), keadaan, mark)
  from (select keadaan, to_jsonb(p) ->> 'ditandai' as mark from pembayaran p) marked group by keadaan, mark`

/** Records how many payments have each status and mark. */
export async function readMarks(site: Site, label: string): Promise<void> {
  site.recording?.set(`stored marks after ${label}`, ['read', ...(await lookUp(site, MARKS)).toSorted()])
}
