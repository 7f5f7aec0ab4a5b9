import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { dateOf, lastOf } from '../../core/periode/wib.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { lookFotoKiriman } from '../../benefits/verifikasi/public.ts'
import { lookDoubtful } from './apply/apply-usulan.ts'
import { type Bagian, FINDINGS, tellSebab } from './bagian.ts'
import { compareKiriman } from './compare-kiriman.ts'
import { getKiriman, type KirimanRow, listKiriman, openBalasan, openBytes } from './kiriman-store.ts'
import { linkTo, tellStatus } from './look-kiriman.ts'
import { tellTanda } from './apply/mark-visit.ts'
import { PASSED_ON, partsOf } from './receive-kiriman.ts'
import { hasTujuan } from './roles.ts'
import { type Correctable, findCorrectable, mayCorrectDay } from './correct-held.ts'
import { lookProposed } from './correct-usulan.ts'
import { isApplied } from './judge-kiriman.ts'
import { lookOwnFindings } from './findings/look-findings.ts'
import { readHeld } from './read-held.ts'
import { findPutusan, isSupervised, maySettle } from './settle-kiriman.ts'

export interface KirimanView {
  row: KirimanRow
  sections: readonly Section[]
  /** The ways in which this officer may settle it. */
  putusan: readonly string[]
  /** What may be put right before it is applied. */
  correctable: { tanggal: string | null; answers: readonly Correctable[] }
  /** It is this officer's own, and its answers can begin a correction. */
  mayCorrect: boolean
  mayAddFoto: boolean
}

const PARTS: Readonly<Record<string, string>> = {
  semua: 'Seluruhnya',
  perkara: 'Kasus',
  kunjungan: 'Kunjungan',
  rumah: 'Rumah dan aset',
  anggota: 'Anggota keluarga',
  pekerjaan: 'Pekerjaan atau pendidikan',
  kelas: 'Kelas',
  nik: 'NIK',
  identitas: 'Lahir, jenis kelamin, atau nama ibu',
  kontak: 'Alamat atau telepon',
  kesehatan: 'Kesulitan dan kesehatan',
}
const RAW_CHARACTERS = 8_000

/** A submission, for who sent it or supervises it. Problem kiriman.tidak_ada. */
export async function viewKiriman(act: Act, wilayah: WilayahList, terima_id: string): Promise<KirimanView> {
  const row = await getKiriman(act, terima_id)
  const isSupervisor = isSupervised(act, row)
  if (!isSupervisor && row.petugas_id !== act.actor.petugas_id) throw new Problem('kiriman.tidak_ada')
  const { kata, dibetulkan, isian, pesan = [], tiket = [] } = await openBalasan(act, row)
  const summary = [
    ['Keadaan', tellStatus(row)],
    ...(kata === undefined ? [] : [['Kata pemeriksa', kata]]),
    ...(dibetulkan ? [['Dibetulkan pemeriksa', dibetulkan.join(', ')]] : []),
    ...pesan.map((one) => ['Catatan', one]),
    ['Oleh', row.oleh],
    ['Wilayah', wilayah.nama(row.kode_wilayah)],
    ['Tiba', dateOf(row.waktu)],
    ...(row.tenggat ? [['Jatuh tempo', dateOf(lastOf(row.tenggat))]] : []),
    ...(isSupervisor ? row.tanda.map((one) => ['Perlu dilihat', tellTanda(one)]) : []),
    ...(await findRelated(act, row)).map((one) => ['Versi lain', linkTo(one), tellStatus(one)]),
    ...(await lookFotoKiriman(act, row, row.foto.length)),
  ]
  const read = await readHeld(act, row)
  const sections: Section[] = [
    { title: 'Kiriman', rows: summary },
    { title: 'Bagian', rows: partsOf(row).map(tellBagian) },
    ...(isSupervisor ? await lookOwnFindings(act, terima_id) : []),
    {
      title: 'Tiket untuk diserahkan',
      columns: ['Nama', 'Tiket', 'PIN'],
      rows: tiket.map(({ nama_lengkap, tiket: nomor, pin }) => [nama_lengkap, nomor, pin ?? '']),
    },
    ...(read && isSupervisor ? [await lookDoubtful(act, read), await lookProposed(act, row, read)] : []),
    ...(read ? await compareKiriman(act, read) : await lookUnread(act, row)),
  ]
  return {
    row,
    sections: sections.filter(({ rows }) => rows.length > 0),
    putusan: row.tenggat && isSupervisor && maySettle(act, row) ? findPutusan(act, row, read) : [],
    correctable: {
      tanggal: read && !isApplied(row) && mayCorrectDay(act, row, read.kiriman) ? read.kiriman.tanggal : null,
      answers: (read && findCorrectable(read)) ?? [],
    },
    mayCorrect: row.petugas_id === act.actor.petugas_id && (read !== null || isian !== undefined),
    mayAddFoto: mayAddFoto(act, row),
  }
}

/** The plain page saves the answers first. Its officer adds the photos here, so a photo can erase nothing. */
export function mayAddFoto(act: Act, { petugas_id, ponsel_id, tujuan }: KirimanRow): boolean {
  const isVisit = (tujuan === 'kunjungan' || tujuan === 'wawancara') && hasTujuan(act, tujuan)
  return isVisit && ponsel_id === null && petugas_id === act.actor.petugas_id
}

/** Other content under its id, what it corrects, and its corrections. */
function findRelated(act: Act, { terima_id, kiriman_id, mengganti }: KirimanRow): Promise<KirimanRow[]> {
  const ids = [kiriman_id, mengganti ?? kiriman_id]
  return listKiriman(
    act,
    sql`(k.kiriman_id = any (${ids}::uuid[]) or k.mengganti = ${kiriman_id}) and k.terima_id <> ${terima_id}`,
  )
}

function tellBagian({ kunci, sebab }: Bagian): Cell[] {
  if (kunci === FINDINGS) return ['Anggota keluarga', PASSED_ON]
  const [jenis = '', id = ''] = kunci.split('/')
  const name = PARTS[jenis] ?? jenis
  const what = jenis === 'perkara' ? { text: `${name} ${kodeOf(id)}`, href: `/petugas/kasus/${id}` } : name
  return [
    what,
    sebab ? { text: `${tellSebab(sebab)} `, tag: 'tidak diterapkan', tone: 'warn' } : 'Diterapkan',
  ]
}

/** What could not be understood is shown as it came, so that a person may still make use of it. */
async function lookUnread(act: Act, row: KirimanRow): Promise<Section[]> {
  if (row.tenggat === null) return []
  const bytes = await openBytes(act, row)
  if (bytes === null) return [{ title: 'Isi', rows: [['Dihapus', 'Data orang di dalamnya sudah dihapus.']] }]
  // nobody can tell whether the family agreed to an exact place
  const text = bytes
    .toString()
    .slice(0, RAW_CHARACTERS)
    .replaceAll(/\p{Cc}/gu, ' ')
    .replaceAll(/(\d\.\d{3})\d+/g, '$1')
    .replaceAll(',"', ', "')
  return [{ title: 'Isi seperti yang tiba', rows: [[`${bytes.length} bita`, text]] }]
}
