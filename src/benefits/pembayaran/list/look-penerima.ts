import { type RawBuilder, sql } from 'kysely'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { inReach } from '../../../platform/db/outage.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Cell, Link, Look, Section } from '../../../core/perkara/look.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { dateOf, monthOf } from '../../../core/periode/wib.ts'
import { nameOfProgram } from '../../../core/aturan/load-programs.ts'
import { PROGRAM_PAGE, programAddress } from '../../program/public.ts'
import type { TakenList } from './take-penerima.ts'
import { lookUnsettledPayers } from './unsettled-payers.ts'
import { findUntaken } from './untaken-lists.ts'
import { type Work, defineWork } from '../../../core/work/work.ts'
import { lookWithheld } from '../look-withheld.ts'
import { formatRound, lookUndecided, lookUntakenArrears, takeAddress } from '../susulan/look-susulan.ts'
import { lookDeferred } from '../outage/deferred-work.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'

export const PENERIMA = '/petugas/penerima'
const MOST = 50

/** Only the head may know of such a list. */
export const untakenWork: Work = defineWork('belum_diambil', {
  cost: { kind: 'pembayaran', class: 'task', unit: 'round', minutes: 5 },
  owners: ['kepala_opd'],
  whenLate: [],
  href: PROGRAM_PAGE,
  waiting: async (act) =>
    (await findUntaken(act)).map(({ due, program, periode }) => ({
      due,
      subject: formatRound({ program, periode }),
      href: programAddress(program, { periode: monthOf(periode) }),
    })),
})

interface TakenRow extends Omit<TakenList, 'guna'> {
  guna: TakenList['guna'] | 'ditarik'
  /** Its download has begun. */
  diperintahkan: boolean
  waktu: Date
  nama: string | null
  tempat: string | null
  kode: string
  jumlah: number | null
  isOpen: boolean
}

/** The lists of all programmes: those that wait, and those that were taken. */
export async function lookPenerima(act: Act): Promise<Look> {
  // a village's offices only withdraw its own sheets, and read nothing of the regency's lists
  if (NEIGHBOURS.includes(act.actor.peran)) {
    const link = { text: say('perintah.di_program'), href: PROGRAM_PAGE }
    return {
      sections: [{ title: say('withdrawPerintah'), columns: [say('label.selanjutnya')], rows: [[link]] }],
    }
  }
  return {
    sections: [
      ...(await lookUnsettledPayers(act)),
      ...(await lookUntaken(act)),
      ...(await lookDeferred(act)),
      ...(await lookWithheld(act)),
      ...(await lookUntakenArrears(act)),
      ...(await lookUndecided(act)),
      ...(await lookTaken(act, sql`true`)),
    ],
  }
}

/** Who took which list of recipients, newest first: an officer's own ones of the last day have a link. */
export async function lookTaken(act: Act, which: RawBuilder<unknown>): Promise<Section[]> {
  const rows = await findTaken(act, which)
  const title = 'Daftar yang sudah diambil'
  const columns = ['Daftar', 'Wilayah', 'Oleh', 'Pada', 'Baris', 'Keadaan']
  const hashes = rows.flatMap(tellHash)
  const folded: Section = {
    title: 'Untuk pemeriksa: keaslian berkas',
    isFolded: true,
    columns: ['Daftar', 'Pada', 'Kode pemeriksa (SHA-256)'],
    rows: hashes,
  }
  return [{ title, columns, rows: rows.map(tellTaken) }, ...(hashes.length > 0 ? [folded] : [])]
}

async function findTaken({ tx, actor }: Act, which: RawBuilder<unknown>): Promise<TakenRow[]> {
  const { rows } = await sql<TakenRow>`
    select b.*, coalesce(g.nama, b.mitra) as nama, w.nama as tempat from (
      select distinct on (berkas_id) berkas_id, kode, mitra, program, periode, wilayah, isi_daftar, bentuk, guna, pengambil_id, jumlah, waktu,
        diperintahkan, encode(sidik, 'hex') as sidik,
        guna <> 'ditarik' and pengambil_id = ${actor.petugas_id} and waktu > jam() - interval '1 day' as "isOpen"
      from penerima_berkas where dalam_program(program) and ${which} order by berkas_id, kode_kabkota) b
    left join petugas g on g.petugas_id = b.pengambil_id
    left join wilayah w on w.kode = b.wilayah
    order by b.waktu desc limit ${MOST}`.execute(tx)
  return rows
}

/** The lists of a programme that this officer has taken, and has still to download. */
export async function linkDownloads(act: Act, program: string): Promise<(Link & { isLook: boolean })[]> {
  const isOwn = sql`program = ${program} and pengambil_id = ${act.actor.petugas_id} and sidik is null and ${inReach(act.tx)}`
  return (await findTaken(act, isOwn))
    .filter(({ isOpen }) => isOpen)
    .map(({ berkas_id, bentuk, periode, isi_daftar, guna }) => {
      const teks = say(`buku.unduh.${isi_daftar}`, { bulan: formatPeriode(periode) })
      const isLook = guna === 'lihat'
      const text = say(isLook ? 'buku.unduh_lihat' : 'buku.unduh_serahkan', { teks })
      return { href: `${PENERIMA}/${berkas_id}/daftar.${bentuk}`, text, isLook }
    })
}

/** The head's own lists of a programme that nobody has downloaded. */
export async function linkUntaken(act: Act, program: string): Promise<Link[]> {
  return (await findUntaken(act))
    .filter((one) => one.program === program)
    .map((one) => ({
      href: takeAddress(one),
      text: say(one.isOutdated ? 'buku.ambil.lagi' : 'buku.ambil.dilindungi', {
        bulan: formatPeriode(one.periode),
        jumlah: one.jumlah,
      }),
    }))
}

async function lookUntaken(act: Act): Promise<Section[]> {
  const rows = (await findUntaken(act)).map(({ jumlah, isOutdated, due: _due, ...ask }): Cell[] => [
    `${nameOfProgram(ask.program)}, ${formatPeriode(ask.periode)}`,
    formatAngka('id', jumlah),
    {
      text: say(isOutdated ? 'belum_diambil.lagi' : 'belum_diambil.ambil'),
      href: takeAddress(ask),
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
    row.jumlah === null ? '' : formatAngka('id', row.jumlah),
    formatUse(row),
  ]
}

function formatUse({ guna, sidik, diperintahkan }: TakenRow): Cell {
  if (guna !== 'serahkan' || sidik !== null) return say(`perintah.guna.${guna}`)
  return diperintahkan
    ? { text: '', tag: say('perintah.terputus'), tone: 'warn' }
    : say('perintah.guna.belum')
}
