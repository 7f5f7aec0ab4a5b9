import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Cell, Look, Section } from '../../../core/perkara/look.ts'
import { joinCurrent } from '../pemadanan-store.ts'
import { lookUnggahan } from '../../../core/perkara/unggahan/look-unggahan.ts'
import { PADAN_FILES } from './take-back-padan.ts'

export const PEMADANAN_PAGE = '/petugas/pemadanan'
const MOST = 24

/** The lists that went to the local civil registry office, and the files that came back, newest first. */
export async function lookBerkasPadan(act: Act): Promise<Look> {
  const stored = await lookUnggahan(act, PADAN_FILES, { mayBegin: act.actor.peran === 'verifikator' })
  return { sections: [await lookLists(act), await lookFiles(act), stored] }
}

interface ListRow {
  daftar_id: string
  waktu: Date
  nama: string
  jumlah: number
  dijawab: number
  isOpen: boolean
}

async function lookLists({ tx, actor }: Act): Promise<Section> {
  const { rows } = await sql<ListRow>`
    select d.daftar_id, d.waktu, g.nama, count(*)::int as jumlah,
      (count(*) filter (where s.diperiksa_pada >= d.waktu))::int as dijawab,
      d.petugas_id = ${actor.petugas_id} and d.waktu > jam() - interval '1 day' as "isOpen"
    from padan_daftar d
    join petugas g on g.petugas_id = d.petugas_id
    ${joinCurrent('d')}
    where d.kode_kabkota = ${actor.kabkota.slice(0, 4)} and d.waktu > jam() - interval '90 days'
    group by d.daftar_id, d.waktu, d.petugas_id, g.nama order by d.waktu desc, d.daftar_id desc limit ${MOST}`.execute(
    tx,
  )
  const tell = ({ daftar_id, waktu, nama, jumlah, dijawab, isOpen }: ListRow): Cell[] => {
    const path = `${PEMADANAN_PAGE}/${daftar_id}/daftar`
    const links = [
      { text: 'Unduh Excel', href: `${path}.xlsx` },
      { text: 'Unduh CSV', href: `${path}.csv` },
    ]
    return [dateOf(waktu), nama, String(jumlah), String(jumlah - dijawab), ...(isOpen ? links : ['–', '–'])]
  }
  const columns = ['Diambil', 'Oleh', 'Orang', 'Belum dijawab', 'Excel', 'CSV']
  return { title: 'Daftar untuk Disdukcapil', columns, rows: rows.map(tell) }
}

interface FileRow {
  nomor: string
  tanggal: string
  pertama: string
  kedua: string
  jumlah: number
  diterapkan: number
}

/** Without those that were taken back. */
async function lookFiles({ tx }: Act): Promise<Section> {
  const { rows } = await sql<FileRow>`
    select c.nomor, c.tanggal, v.nama as pertama, k.nama as kedua, b.jumlah, b.diterapkan from padan_berkas b
    join pencatatan c on c.pencatatan_id = b.pencatatan_id and c.kode_kabkota = b.kode_kabkota
    join petugas v on v.petugas_id = c.petugas_kedua_id
    join petugas k on k.petugas_id = c.petugas_id
    where b.berkas <> b.pencatatan_id::text
    order by c.waktu desc, c.pencatatan_id desc limit ${MOST}`.execute(tx)
  const tell = ({ nomor, tanggal, pertama, kedua, jumlah, diterapkan }: FileRow): Cell[] => [
    nomor,
    tanggal,
    `${pertama} dan ${kedua}`,
    String(jumlah),
    diterapkan < jumlah
      ? { text: '', tag: 'sedang disimpan', tone: 'info' }
      : { text: '', tag: 'tersimpan', tone: 'good' },
  ]
  const columns = ['Surat', 'Tanggal', 'Dicatat oleh', 'Jawaban', 'Keadaan']
  return { title: 'Jawaban Disdukcapil', columns, rows: rows.map(tell) }
}
