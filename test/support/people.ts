import type { NewIndividu } from '../../src/core/penduduk/individu.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'

/** A person with this name, ready to be stored. `change` sets the values that matter for the test. */
export function orang(nama_lengkap: string, change: Partial<NewIndividu> = {}): NewIndividu {
  return {
    individu_id: uuidFrom('orang', nama_lengkap),
    nama_lengkap,
    nik: null,
    nama_ibu_kandung: null,
    tempat_lahir: null,
    tanggal_lahir: null,
    presisi_tanggal: 'hari',
    jenis_kelamin: null,
    telepon: null,
    alamat: null,
    kode_desa: '3201012001',
    status_kawin: null,
    pendidikan: null,
    pekerjaan: null,
    disabilitas: null,
    disabilitas_berat: null,
    hamil_sampai: null,
    mulai_sekolah: null,
    sumber: 'musdes',
    tanggal_sumber: '2026-11-02',
    ...change,
  }
}
