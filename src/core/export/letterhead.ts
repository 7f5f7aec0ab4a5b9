import type { Act } from '../../platform/audit/act.ts'
import { formatTanggal } from '../periode/calendar.ts'
import { todayOf } from '../periode/local-day.ts'
import { currentKantor } from '../petugas/kantor-store.ts'
import { findOwnName } from '../petugas/petugas-store.ts'
import { loadWilayah } from '../wilayah/wilayah.ts'
import { findOwnVillageIn } from '../../platform/db/installation/installation-store.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'

const VILLAGE_DIGITS = 10
/** The name of who signs by hand: the register does not know a village's head. */
const BLANK = '(........................................)'

interface Signer {
  atas: string
  jabatan: string
  nama: string
}

/** The office on top of a list, and who signs under it: on the left its head, on the right the officer. */
interface Letterhead {
  kop: readonly string[]
  alamat: string
  tanda: readonly [Signer | null, Signer]
}

/** The officer's own office: the village's, the regency's social office, or the ministry's. */
export async function readLetterhead(act: Act, wilayah: string): Promise<Letterhead> {
  const { peran } = act.actor
  const { kop, alamat, kepala, petugas } = peran === 'pusdatin' ? MINISTRY : await readOffice(act, wilayah)
  const own = { atas: formatTanggal(todayOf(act)), nama: await findOwnName(act) }
  if (peran === 'kepala_opd') return { kop, alamat, tanda: [null, { ...own, jabatan: kepala }] }
  return {
    kop,
    alamat,
    tanda: [
      { atas: 'Mengetahui', jabatan: kepala, nama: BLANK },
      { ...own, jabatan: petugas },
    ],
  }
}

interface Office extends Pick<Letterhead, 'kop' | 'alamat'> {
  kepala: string
  petugas: string
}

const MINISTRY: Office = {
  kop: ['Kementerian Sosial Republik Indonesia', 'Pusat Data dan Informasi Kesejahteraan Sosial'],
  alamat: '',
  kepala: 'Kepala Pusdatin',
  petugas: 'Petugas Pusdatin',
}

async function readOffice(act: Act, wilayah: string): Promise<Office> {
  const { peran, tugas } = act.actor
  const place = wilayah.length >= 4 ? wilayah : (tugas[0] ?? '')
  const isOperator = peran === 'operator_desa'
  const kode_desa = isOperator
    ? [wilayah, ...(tugas.length === 1 ? tugas : [])].find((kode) => kode.length === VILLAGE_DIGITS)
    : undefined
  const office = await describeOffice(act, place.slice(0, 4), kode_desa)
  return isOperator && kode_desa === undefined ? { ...office, petugas: 'Operator desa' } : office
}

/** A village's office, or without one the regency's social office. A village's own register has only its own. */
export async function describeOffice(act: Act, kode_kabkota: string, named?: string): Promise<Office> {
  const kode_desa = (isVillageRegister(act) ? await findOwnVillageIn(act.tx) : null) ?? named
  const [kantor] = (await currentKantor(kode_kabkota, kode_desa).execute(act.tx)).rows
  const alamat = [kantor?.alamat_kantor, kantor?.nomor_telepon && `Telepon ${kantor.nomor_telepon}`]
    .filter(Boolean)
    .join(' · ')
  const places = loadWilayah()
  const daerah = `Pemerintah ${places.nama(kode_kabkota)}`
  if (kode_desa === undefined) {
    const dinas = kantor?.nama ?? 'Dinas Sosial'
    return {
      kop: [daerah, dinas],
      alamat,
      kepala: `Kepala ${dinas}`,
      petugas: 'Verifikator',
    }
  }
  const [jenis, kepala] = isUrbanVillage(kode_desa) ? ['Kelurahan', 'Lurah'] : ['Desa', 'Kepala Desa']
  const nama = places.nama(kode_desa)
  return {
    kop: [daerah, `Kecamatan ${places.nama(kode_desa.slice(0, 6))}`, `${jenis} ${nama}`],
    alamat,
    kepala: `${kepala} ${nama}`,
    petugas: `Operator ${jenis.toLowerCase()}`,
  }
}

export function formatVillageName(kode_desa: string): string {
  return `${isUrbanVillage(kode_desa) ? 'Kelurahan' : 'Desa'} ${loadWilayah().nama(kode_desa)}`
}

/** The seventh digit of a kelurahan's code is 1. */
export function isUrbanVillage(kode_desa: string): boolean {
  return kode_desa[6] === '1'
}
