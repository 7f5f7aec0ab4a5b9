import type { NaturalKeluarga } from './make-person.ts'

const HAMLETS =
  'Babakan Bojong Cibeureum Ciater Cikadu Cikaret Cikole Cimanggu Kebon Kopi Lembur Pasir Rawa Sawah Sukamaju Sukasari'.split(
    ' ',
  )
const DUSUN_NAMES =
  'Barat Dukuh Gunung Jati Karang Kauman Krajan Lor Mulyo Ngrejo Pesisir Pule Sari Sidorejo Sumber Tengah Timur'.split(
    ' ',
  )
const STREETS =
  'Anggrek Cempaka Cendana Flamboyan Gajah Kenanga Kenari Mangga Mawar Melati Merpati Nuri Pahlawan Rambutan Veteran'.split(
    ' ',
  )

/** The address of a family; for a homeless family, the place where it usually stays. */
export function drawAddress({ random, desa, tempat, tanpa_rumah, adat }: NaturalKeluarga): {
  alamat: string
  rt: string
  rw: string
} {
  const rt = String(1 + random.int(8)).padStart(3, '0')
  const rw = String(1 + random.int(desa.urban ? 14 : 8)).padStart(3, '0')
  if (tanpa_rumah) {
    const where = random.pick([
      'kolong jembatan',
      'terminal',
      'emperan pasar',
      'pinggir rel',
      'rumah singgah',
    ])
    return { alamat: `Biasa ditemui di ${where}, ${desa.nama}`, rt: '', rw: '' }
  }
  if (adat) return { alamat: `Kampung adat di ${desa.nama}`, rt: '', rw: '' }
  if (desa.urban) {
    return { alamat: `Jl. ${random.pick(STREETS)} No. ${1 + random.int(120)}`, rt, rw }
  }
  return {
    alamat: hamlet(random.pick(HAMLETS), random.pick(DUSUN_NAMES), tempat.kode_kabkota.slice(0, 2)),
    rt,
    rw,
  }
}

function hamlet(hamlets: string, dusun: string, provinsi: string): string {
  if (['31', '32', '36'].includes(provinsi)) return `Kp. ${hamlets}`
  if (provinsi === '13') return `Jorong ${dusun}`
  if (provinsi === '51') return `Banjar ${dusun}`
  return `Dusun ${dusun}`
}
