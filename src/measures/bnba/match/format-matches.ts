import { tellAccount } from '../../../platform/lib/formats/table/table-account.ts'
import { say } from '../../../platform/lib/language.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { tellNikCount } from '../../../platform/lib/formats/table/table-reading.ts'
import { sayCell } from '../words.ts'
import { ANSWERED, type Checked, type ListToCheck, type Meant, type Standing } from './check-list.ts'

/** The headings of the columns that are added to the list. */
export function sayHeadings(): string[] {
  return ['kepastian', 'orang', ...ANSWERED, 'keterangan'].map((key) => say(`cocok.kolom.${key}`))
}

/** The cells under them. What is not certain stands only in the last, so that nobody counts or sorts by it. */
export function formatAnswer(checked: Checked): string[] {
  const { kepastian, dasar, tidak_terpakai, orang, jawaban, bila_benar } = checked
  const isOpen = kepastian === 'mungkin' || kepastian === 'ragu'
  const notes = [
    dasar && say(`cocok.dasar.${dasar}`),
    ...tidak_terpakai.map((fault) => say(`cocok.tidak_terpakai.${fault}`)),
    kepastian === 'tidak_terbaca' && say('cocok.tanpa_nama'),
    bila_benar && say('cocok.bila_benar', formatStanding(bila_benar)),
  ]
  const answers = jawaban && formatStanding(jawaban)
  return [
    say(`cocok.kepastian.${kepastian}`),
    orang.map(formatMeant).join('; '),
    ...ANSWERED.map((key) => answers?.[key] ?? (isOpen ? say('cocok.belum_pasti') : '')),
    notes.filter(Boolean).join(' '),
  ]
}

function formatStanding({
  terdaftar = null,
  desil = null,
  bantuan = null,
}: Standing): Record<keyof Standing, string> {
  return {
    terdaftar: sayCell('terdaftar', terdaftar),
    desil: desil === null ? say('cocok.tanpa_desil') : String(desil).replace('-', ' s.d. '),
    bantuan: sayCell('bantuan', bantuan),
  }
}

function formatMeant({ nama_lengkap, tahun_lahir, kode_desa, meninggal }: Meant): string {
  const about = [tahun_lahir, loadWilayah().nama(kode_desa), meninggal && say('cocok.meninggal')]
  return `${nama_lengkap} (${about.filter(Boolean).join(', ')})`
}

/** What "not found" means, and what became of the file's rows and columns. */
export function sayNotes({ list, kode_wilayah }: ListToCheck): string[] {
  const { nik } = list.leftOut
  const faults = Map.groupBy(
    list.rows.flatMap(({ wanted }) => wanted.faults),
    (fault) => fault,
  )
  return [
    say('cocok.wilayah', { tempat: loadWilayah().nama(kode_wilayah) }),
    ...tellAccount(list.account, 'orang'),
    ...(nik.inColumns + nik.inRows > 0 ? tellNikCount(nik) : []),
    ...(list.isOrderOpen ? [say('cocok.urutan_tanggal')] : []),
    ...[...faults].map(([fault, { length: jumlah }]) =>
      say('cocok.baris_dengan', { jumlah, catatan: say(`cocok.tidak_terpakai.${fault}`) }),
    ),
  ]
}
