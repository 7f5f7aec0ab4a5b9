import { sql } from 'kysely'
import type { SentOrder } from '../../../core/kepesertaan/perintah/order-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import type { HandedFile } from './taken-files.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { findAnggaran } from '../../../core/kepesertaan/anggaran.ts'

type Row = Omit<HandedFile, 'local'> & NonNullable<HandedFile['local']>

/**
 * Those of one programme's hand-overs that are bank files or receipt sheets of a programme made by form, and have a live order, or
 * `withEnded` any. Oldest first. `wilayah` is the programme's owner. As the system.
 */
export async function findLocalFiles(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
  withEnded = false,
): Promise<HandedFile[]> {
  const { tx } = act
  if (ids.length === 0) return []
  const { rows: changes } = await sql<Pick<Row, 'program'>>`select distinct program from perintah_serah
    where kode_kabkota = ${kode_kabkota} and berkas_id = any (${ids}::uuid[])`.execute(tx)
  const program = changes[0]?.program
  const anggaran = program ? await findAnggaran(act, program) : null
  if (!anggaran) return []
  const files = sql<Row>`
    select s.berkas_id, s.program, s.kode_kabkota, s.waktu,
      case when s.dilindungi then 'dilindungi' else 'semua' end as isi_daftar, max(s.periode) as periode,
      array_agg(distinct s.periode) as periods, min(g.nama) as nama, min(k.lewat) as lewat, max(k.disalin) as disalin
    from perintah_serah s
    join perintah o on o.program = s.program and o.periode = s.periode and o.serah = s.nomor and o.kode_kabkota = s.kode_kabkota
    join anggaran_keluar k on k.program = o.program and k.periode = o.periode and k.waktu = s.waktu and k.kode_kabkota = o.kode_kabkota
      and k.holder_id = o.${sql.ref(anggaran.unit === 'individu' ? 'individu_id' : 'keluarga_id')}
    join petugas g on g.petugas_id = k.petugas_id
    where s.kode_kabkota = ${kode_kabkota} and s.program = ${program} and s.berkas_id = any (${ids}::uuid[])
      and ${withEnded ? sql`true` : sql`o.batal = 0`}
    group by 1, 2, 3, 4, 5 order by s.waktu, s.berkas_id`
  const { rows } = await withPlan(act, 'hashJoins', () => files.execute(tx))
  return rows.map(({ lewat, periods, disalin, ...file }) => ({
    ...file,
    wilayah: anggaran.kode_desa ?? kode_kabkota,
    mitra_id: null,
    isWhole: true,
    isWithdrawn: false,
    local: { nama: anggaran.nama, lewat, periods, disalin },
  }))
}

/** Lets a round's withdrawn lines go out again. In `SCOPE.decidedOrders`. */
export async function forgetLocalLines(
  { tx }: Act,
  file: HandedFile,
  periode: string,
  orders: readonly SentOrder[],
): Promise<void> {
  const holders = uuidArray(orders.flatMap(({ keluarga_id, individu_id }) => [keluarga_id, individu_id]))
  await sql`delete from anggaran_keluar where kode_kabkota = ${file.kode_kabkota} and program = ${file.program}
    and periode = ${periode} and waktu = ${file.waktu} and holder_id = any (${holders})`.execute(tx)
}
