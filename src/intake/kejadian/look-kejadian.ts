import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { say, sayCode } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import type { Cell, Choice, Look, LookLines, Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { type Kejadian, readKejadian } from './details.ts'
import { findListedOnlyBy } from './review-jobs.ts'

const MOST_EVENTS = 50
/** Who opens the event itself; the ministry closes, prolongs and reopens it there. */
const READERS: readonly string[] = ['verifikator', 'kepala_opd', 'pusdatin']
/** Who may take an event's list into the field app. */
const LISTERS: readonly string[] = ['operator_desa', 'petugas_lapangan', 'verifikator']

/** Who gives its people aid. */
const AIDERS: readonly string[] = ['verifikator', 'kepala_opd']

export function eventAidAddress(kejadian_id: string): string {
  return `/petugas/anggaran/grantKejadian?kejadian_id=${kejadian_id}`
}

/** The event, its decree, and how far its people are. Names are on the people's own cases. */
export async function lookKejadian(act: Act, perkara: Perkara, wilayah: WilayahList): Promise<Look> {
  const { nama, jenis_kejadian, nomor_kejadian, dasar, berlaku_sampai, jumlah } = perkara.rinci as Kejadian
  const { perkara_id, kode_kabkota } = perkara
  const people = await lookPeople(act, perkara_id, wilayah)
  const listed = await findListedOnlyBy(act, perkara_id)
  return {
    title: nama,
    sections: [
      {
        title: say('lihat_kejadian.kejadian'),
        rows: [
          [say('lihat_kejadian.jenis'), say(`jenis_kejadian.${jenis_kejadian}`)],
          [say('lihat_kejadian.di'), wilayah.nama(kode_kabkota)],
          [say('lihat_kejadian.nomor'), nomor_kejadian],
          [say('lihat_kejadian.dasar'), dasar],
          [say('lihat_kejadian.berlaku_sampai'), berlaku_sampai],
          [say('lihat_kejadian.orang_terdata'), String(jumlah)],
          [say('lihat_kejadian.hanya_kejadian'), String(listed.size)],
        ],
        ...(AIDERS.includes(act.actor.peran) && {
          next: { href: eventAidAddress(perkara_id), text: say('grantKejadian') },
        }),
      },
      ...(people ? [people] : []),
    ],
  }
}

/** The queue names events, which are about nobody, by what happened, and says how many people are on their list. */
export const lineKejadian: LookLines = async (act, perkara_ids) => {
  const events = [...(await readKejadian(act, perkara_ids))]
  const lines = events.map(([perkara_id, { nama, jumlah }]) => {
    return [
      perkara_id,
      { title: nama, note: say('lihat_kejadian.jumlah_terdata', { jumlah }), cells: [] },
    ] as const
  })
  return { columns: [], lines: new Map(lines) }
}

/** How many people of an event are in which village, and how far their proposals are. */
async function lookPeople(act: Act, kejadian_id: string, wilayah: WilayahList): Promise<Section | null> {
  const { rows } = await sql<{ kode_desa: string; status: string; jumlah: number }>`
    select p.kode_desa, p.status, count(*)::int as jumlah from kejadian_orang o
    join perkara p on p.perkara_id = o.perkara_id and p.kode_kabkota = o.kode_kabkota
    where o.kejadian_id = ${kejadian_id} group by 1, 2 order by 1, 3 desc`.execute(act.tx)
  const list = rows.map((row) => [
    wilayah.path(row.kode_desa).slice(-2).toReversed().join(', '),
    sayCode(row.status),
    String(row.jumlah),
  ])
  if (list.length === 0) return null
  return {
    title: say('lihat_kejadian.sampai_mana_orangnya'),
    columns: [say('label.desa'), say('label.keadaan'), say('lihat_kejadian.orang')],
    rows: list,
  }
}

/** The events of the officer's region, the open ones first, each with the number of its people. */
export async function lookPendataan(act: Act): Promise<Look> {
  const { rows } = await sql<
    Omit<Kejadian, 'nomor_kejadian' | 'jenis_kejadian' | 'kode_kabkota'> & {
      perkara_id: string
      terbuka: boolean
    }
  >`
    select k.perkara_id, k.nama, k.dasar, k.berlaku_sampai, k.terbuka, (select count(*)::int from kejadian_orang o
      where o.kejadian_id = k.perkara_id and o.kode_kabkota = k.kode_kabkota) as jumlah
    from kejadian k order by k.terbuka desc, k.berlaku_sampai desc, k.perkara_id limit ${MOST_EVENTS}`.execute(
    act.tx,
  )
  const columns = [
    'Kejadian',
    'Pendataan',
    'Berlaku sampai',
    'Dasar',
    'Orang',
    'Langkah',
    'Banyak orang',
    'Tanpa sinyal',
  ]
  const mayAid = AIDERS.includes(act.actor.peran)
  if (mayAid) columns.push('Bantuan')
  const mayOpen = READERS.includes(act.actor.peran)
  const mayAdd = [...LISTERS, 'pusdatin'].includes(act.actor.peran)
  const list = rows.map(({ perkara_id, nama, terbuka, berlaku_sampai, dasar, jumlah }): Cell[] => [
    mayOpen ? { text: nama, href: `/petugas/kasus/${perkara_id}` } : nama,
    { text: '', tag: terbuka ? 'dibuka' : 'ditutup', tone: terbuka ? 'good' : 'info' },
    ...[berlaku_sampai, dasar, String(jumlah)],
    terbuka && mayAdd
      ? { text: 'Data orang karena kejadian', href: `/petugas/pendataan/addPeople?kejadian_id=${perkara_id}` }
      : '',
    terbuka && mayAdd
      ? { text: 'Unggah daftar pengungsi', href: `/petugas/pendataan/uploadPeople?kejadian_id=${perkara_id}` }
      : '',
    terbuka ? { text: 'Cetak lembar', href: `/petugas/pendataan/${perkara_id}.pdf` } : '',
    ...(mayAid ? [{ text: 'Bantuan darurat', href: eventAidAddress(perkara_id) }] : []),
  ])
  const next = { href: '/petugas/lapangan/', text: 'Mendata tanpa sinyal dengan aplikasi lapangan' }
  const mayList = LISTERS.includes(act.actor.peran) && rows.some(({ terbuka }) => terbuka)
  return { sections: [{ title: 'Kejadian', columns, rows: list, ...(mayList && { next }) }] }
}

/** Events of the officer's region to which people can be added. */
export async function chooseKejadian(act: Act): Promise<Choice[]> {
  const { rows } = await sql<{ perkara_id: string; nama: string; berlaku_sampai: string }>`
    select perkara_id, nama, berlaku_sampai from kejadian where terbuka order by nama, perkara_id`.execute(
    act.tx,
  )
  return rows.map(({ perkara_id: value, nama, berlaku_sampai }) => ({
    value,
    text: say('lihat_kejadian.pilihan', { nama, hari: formatTanggal(berlaku_sampai) }),
  }))
}
