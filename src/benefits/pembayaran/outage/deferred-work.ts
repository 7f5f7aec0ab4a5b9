import { sql } from 'kysely'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { defineWork, dueAfter, type Work } from '../../../core/work/work.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { ListAsk } from '../payees/recipients.ts'
import { formatRound, takeAddress } from '../susulan/look-susulan.ts'
import { findHeadsHandovers } from '../reconcile/findings-work.ts'

const DUE_DAYS = 7
/** A partner that has not come back by then may never do so, and the office takes the list to it. */
const GIVEN_UP = sql`interval '30 days'`

/** A list that was sent during an outage, and not in full since. */
interface Incomplete extends ListAsk {
  /** The partner that has to fetch it again. */
  mitra: string | null
  waktu: Date
}

/** Without it, nobody would pay a mover whose row was held, or a family whose order was withdrawn or never made. */
export const deferredWork: Work = defineWork('daftar_tertunda', {
  cost: { kind: 'pembayaran', class: 'task', unit: 'round', minutes: 5 },
  owners: ['kepala_opd'],
  whenLate: [],
  href: '/petugas/penerima',
  waiting: async (act) => [
    ...(await findIncomplete(act)).map((one) => ({
      due: dueAfter(one.waktu, DUE_DAYS),
      subject: formatRound(one),
    })),
    ...(await findHeadsHandovers(act)),
  ],
})

export async function lookDeferred(act: Act): Promise<Section[]> {
  const rows = (await findIncomplete(act)).map((one): Cell[] => [
    formatRound(one),
    one.mitra === null
      ? { text: say('daftar_tertunda.ambil'), href: takeAddress(one) }
      : say('daftar_tertunda.minta', { nama: one.mitra, isi: one.isi_daftar }),
  ])
  const columns = [say('belum_diambil.daftar'), say('label.selanjutnya')]
  const unsent = (await findHeadsHandovers(act)).map(({ subject, href = '' }) => [
    { text: subject ?? '', href },
  ])
  return [
    { title: say('daftar_tertunda'), columns, rows },
    { title: say('perintah.sisa'), columns: columns.slice(0, 1), rows: unsent },
  ].filter((section) => section.rows.length > 0)
}

/** An officer's file does not reach a partner that fetches its own, so only the same receiver completes a list. */
async function findIncomplete({ tx, actor, now }: Act): Promise<Incomplete[]> {
  if (actor.peran !== 'kepala_opd') return []
  const { rows } = await sql<Incomplete>`
    select b.program, b.periode, greatest(b.wilayah, b.kode_kabkota) as wilayah, b.isi_daftar,
      case when u.waktu + ${GIVEN_UP} >= ${now} then b.mitra end as mitra, min(u.waktu) as waktu
    from penerima_unduhan u
    join penerima_berkas b on b.berkas_id = u.berkas_id and b.kode_kabkota = u.kode_kabkota
    where u.tertunda is not null and b.guna = 'serahkan' and not exists (
      select w.berkas_id from penerima_berkas w
      left join penerima_unduhan v on v.berkas_id = w.berkas_id and v.kode_kabkota = w.kode_kabkota
      where w.kode_kabkota = b.kode_kabkota and w.program = b.program and w.periode = b.periode
        and replace(w.isi_daftar, 'perubahan', 'semua') = replace(b.isi_daftar, 'perubahan', 'semua')
        and (starts_with(b.wilayah, w.wilayah) or starts_with(b.kode_kabkota, w.wilayah))
        and (b.mitra is null or w.pengambil_id = b.pengambil_id or coalesce(v.waktu, w.waktu) > u.waktu + ${GIVEN_UP})
        and w.guna = 'serahkan' and w.sidik is not null and v.tertunda is null and coalesce(v.waktu, w.waktu) > u.waktu)
    group by 1, 2, 3, 4, 5 order by 6, 1, 2`.execute(tx)
  return rows
}
