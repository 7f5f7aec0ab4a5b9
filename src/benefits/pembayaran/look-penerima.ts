import { sql } from 'kysely'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import type { Cell, Look, Section } from '../../core/perkara/look.ts'
import { formatPeriode } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { nameOfProgram } from '../program/load-programs.ts'
import type { TakenList } from './take-penerima.ts'
import { findUntaken } from './untaken-lists.ts'
import { type Work, defineWork } from '../../core/work/work.ts'
import { lookWithheld } from './look-withheld.ts'
import { lookSusulan } from './susulan/look-susulan.ts'

export const PENERIMA = '/petugas/penerima'
const MOST = 50

/** Only the head may know of such a list. */
export const untakenWork: Work = defineWork('belum_diambil', {
  owners: ['kepala_opd'],
  whenLate: [],
  href: PENERIMA,
  waiting: async (act) => (await findUntaken(act)).map(({ due }) => ({ due })),
})

interface TakenRow extends TakenList {
  waktu: Date
  nama: string | null
  tempat: string | null
  kode: string
  jumlah: number | null
  isOpen: boolean
}

/** Who took which list of recipients, newest first: an officer's own ones of the last day have a link. */
export async function lookPenerima(act: Act): Promise<Look> {
  const { tx, actor } = act
  const { rows } = await sql<TakenRow>`
    select b.*, coalesce(g.nama, b.mitra) as nama, w.nama as tempat from (
      select distinct on (berkas_id) berkas_id, kode, mitra, program, periode, wilayah, isi_daftar, bentuk, pengambil_id, jumlah, waktu,
        encode(sidik, 'hex') as sidik, pengambil_id = ${actor.petugas_id} and waktu > jam() - interval '1 day' as "isOpen"
      from penerima_berkas where dalam_program(program) order by berkas_id, kode_kabkota) b
    left join petugas g on g.petugas_id = b.pengambil_id
    left join wilayah w on w.kode = b.wilayah
    order by b.waktu desc limit ${MOST}`.execute(tx)
  const title = 'Daftar yang sudah diambil'
  const columns = ['Daftar', 'Wilayah', 'Oleh', 'Pada', 'Baris']
  const hashes = rows.flatMap(tellHash)
  const folded: Section = {
    title: 'Untuk pemeriksa: keaslian berkas',
    isFolded: true,
    columns: ['Daftar', 'Pada', 'Sidik (SHA-256)'],
    rows: hashes,
  }
  const taken = { title, columns, rows: rows.map(tellTaken) }
  return {
    sections: [
      ...(await lookUntaken(act)),
      ...(await lookWithheld(act)),
      ...(await lookSusulan(act)),
      taken,
      ...(hashes.length > 0 ? [folded] : []),
    ],
  }
}

async function lookUntaken(act: Act): Promise<Section[]> {
  const rows = (await findUntaken(act)).map(({ jumlah, isOutdated, due: _due, ...ask }): Cell[] => [
    `${nameOfProgram(ask.program)}, ${formatPeriode(ask.periode)}`,
    formatAngka('id', jumlah),
    {
      text: say(isOutdated ? 'belum_diambil.lagi' : 'belum_diambil.ambil'),
      href: `${PENERIMA}/takePenerima?${new URLSearchParams(ask)}`,
    },
  ])
  const columns = [say('belum_diambil.daftar'), say('belum_diambil.penerima'), say('label.selanjutnya')]
  return rows.length > 0 ? [{ title: say('belum_diambil'), columns, rows }] : []
}

function tellHash({ berkas_id, program, periode, kode, waktu, sidik, isOpen }: TakenRow): Cell[][] {
  if (sidik === null) return []
  const hash = isOpen ? { text: sidik, href: `${PENERIMA}/${berkas_id}/sidik` } : sidik
  return [[`${nameOfProgram(program)}, ${formatPeriode(periode)} (${kode})`, dateOf(waktu), hash]]
}

const PARTS: Readonly<Record<string, string>> = {
  perubahan: ', perubahannya',
  dilindungi: ', yang dilindungi',
  susulan: ', susulan',
  susulan_dilindungi: ', susulan yang dilindungi',
}

function tellTaken(row: TakenRow): Cell[] {
  const { berkas_id, program, periode, isi_daftar, bentuk, nama, kode, isOpen } = row
  const text = `${nameOfProgram(program)}, ${formatPeriode(periode)}${PARTS[isi_daftar] ?? ''}`
  const path = `${PENERIMA}/${berkas_id}`
  return [
    isOpen ? { text: `Unduh ${text}`, href: `${path}/daftar.${bentuk}` } : text,
    row.tempat ?? 'seluruhnya',
    `${nama ?? 'petugas'} (${kode})`,
    dateOf(row.waktu),
    row.jumlah === null ? 'belum diunduh' : formatAngka('id', row.jumlah),
  ]
}
