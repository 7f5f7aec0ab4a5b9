import type { Answers } from '../../core/form/journey.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'

type Typed = Pick<
  IndividuFakta,
  | 'nama_lengkap'
  | 'nik'
  | 'tanggal_lahir'
  | 'presisi_tanggal'
  | 'jenis_kelamin'
  | 'telepon'
  | 'alamat'
  | 'kode_desa'
>

/**
 * What somebody typed for another person, as a statement in the format of the citizen's own form (citizen/propose).
 * Officers can so read it beside the register, also when the person was known and nothing there was changed. `answers`:
 * those to further questions of that form.
 */
export function writeForm(
  typed: Typed & { nama_ibu_kandung?: string | null; no_kk?: string | null },
  more: Readonly<Record<string, string>> = {},
  answers: Answers = {},
): string {
  const { nama_lengkap, nik, telepon, alamat, kode_desa, jenis_kelamin, nama_ibu_kandung, no_kk } = typed
  const { tanggal_lahir, presisi_tanggal } = typed
  const [tahun = '', bulan = '', hari = ''] = (tanggal_lahir ?? '').split('-')
  const isYear = presisi_tanggal === 'tahun'
  const jawaban = {
    ...{ tempat: { kode_desa, alamat: alamat ?? '' }, nama: { nama_lengkap } },
    ...(tanggal_lahir !== null && {
      lahir: { tahun, bulan: isYear ? '' : bulan, hari: isYear ? '' : hari, umur: '' },
    }),
    kelamin: { kelamin: jenis_kelamin ?? '' },
    ...(nik !== null && { punya_nik: { punya_nik: 'ada' }, nik: { nik } }),
    ...(nama_ibu_kandung && { ibu: { nama_ibu_kandung } }),
    ...(no_kk && { kk: { no_kk } }),
    kabar: { telepon: telepon ?? '' },
    ...answers,
  }
  return JSON.stringify({ formulir: 'usul', versi: 1, jawaban, ...more })
}
