import { Problem } from '../../../platform/lib/problem.ts'
import { defineExport } from '../../../core/export/define-export.ts'
import { plainRows } from '../../../core/export/write-file.ts'
import { findAbsence } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { openDaftarPadan, takeDaftarPadan } from './daftar-padan.ts'
import { PEMADANAN_PAGE } from './look-berkas-padan.ts'

const COLUMNS = [
  ['NIK', 19],
  ['No KK', 19],
  ['Nama', 30],
  ['Tanggal Lahir', 14],
  ['Jenis Kelamin', 14],
  ['Nama Ibu', 24],
  ['Hasil', 18],
  ['Keterangan', 30],
] as const

/** A list for the civil registry office that this officer took within the last day. */
export const exportDaftarPadan = defineExport('daftar_padan', {
  path: `${PEMADANAN_PAGE}/:daftar_id/daftar.:bentuk`,
  roles: takeDaftarPadan.oleh,
  people: { takenBy: takeDaftarPadan },
  formats: ['csv', 'xlsx'],
  params: { daftar_id: Uuid },
  async open(act, { daftar_id }) {
    const absence = findAbsence(takeDaftarPadan, act.luar)
    if (absence) throw new Problem(absence)
    const rows = plainRows(await openDaftarPadan(act, daftar_id))
    return {
      name: `pemadanan-${daftar_id.slice(-8)}`,
      kode_kabkota: ownKabkota(act),
      from: PEMADANAN_PAGE,
      tables: [{ name: 'Pemadanan', columns: COLUMNS, rows }],
      isFixedLayout: true,
    }
  },
})
