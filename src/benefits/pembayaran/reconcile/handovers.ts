import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Period } from './book.ts'
import type { Scheme } from './scheme.ts'

/** What has been handed over for a period. */
export interface Handovers {
  /** It is paid by lists from here, so a line without an order is with no payer. */
  isByOrders: boolean
  hasOrders: boolean
  /** By place, when its order was last withdrawn. */
  withdrawn: ReadonlyMap<string, Date>
  /** Of a programme made by form: the first file or sheet of each region, oldest first. */
  sheets: readonly { kode_wilayah: string; terpisah: boolean; waktu: Date }[]
}

/** As the system. The head's own list says nothing about the other lines, or they would tell that there is one. */
export async function findHandovers(
  { tx }: Act,
  { kode_kabkota, program, anggaran }: Scheme,
  { periode, months, ledger }: Period,
  hasPayment: boolean,
): Promise<Handovers> {
  if (ledger === null) return { isByOrders: false, hasOrders: false, withdrawn: new Map(), sheets: [] }
  const ofProgram = sql`kode_kabkota = ${kode_kabkota} and program = ${program}`
  const isOwn = sql`${ofProgram} and periode = ${periode}`
  const { rows: changes } = await sql<{ jenis: string; dilindungi: boolean }>`
    select distinct jenis, dilindungi from perintah_serah where ${isOwn}`.execute(tx)
  // a withdrawal frees a mover's copy in her new regency
  const ended = sql<{ tempat_id: string; waktu: Date }>`
    select o.tempat_id, s.waktu from (select * from perintah where ${isOwn} and batal > 0) o
    join (select * from perintah_serah where ${isOwn}) s on s.nomor = o.batal and s.kode_kabkota = o.kode_kabkota
    where s.jenis = 'tarik' or s.jenis = 'lepas' and not starts_with(o.kode_desa, ${kode_kabkota}) order by s.nomor`
  const hasEnded = changes.some(({ jenis }) => jenis === 'tarik' || jenis === 'lepas')
  const withdrawn = hasEnded ? (await ended.execute(tx)).rows : []
  const sheets = sql<Handovers['sheets'][number]>`
    select kode_wilayah, terpisah, min(waktu) as waktu from anggaran_keluar
    where ${isOwn} and kode_wilayah is not null group by 1, 2 order by 3`
  // an earlier release's download may have no orders
  const downloads = sql`select berkas_id from penerima_berkas
    where ${ofProgram} and left(periode, 7) = any (${months}::text[]) and sidik is not null and guna = 'serahkan'
      and isi_daftar in ('semua', 'perubahan') limit 1`
  const isByOrders =
    changes.some(({ jenis, dilindungi }) => jenis === 'serah' && !dilindungi) ||
    (!anggaran && ledger === 'decided' && !hasPayment && (await downloads.execute(tx)).rows.length === 0)
  return {
    isByOrders,
    hasOrders: changes.length > 0,
    withdrawn: new Map(withdrawn.map(({ tempat_id, waktu }) => [tempat_id, waktu])),
    sheets: anggaran && changes.length > 0 ? (await sheets.execute(tx)).rows : [],
  }
}
