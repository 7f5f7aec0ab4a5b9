import type { COLUMNS } from '../schema/columns.ts'

type Table = keyof typeof COLUMNS

export interface Source<Column extends string = string> {
  /**
   * What a written row outdates: the people and families in these columns, its whole `regency`, the holders of the facts that it
   * `confirms`, or `nothing` by itself.
   */
  outdates: readonly Column[] | 'regency' | 'confirms' | 'nothing'
  /** Columns that a store may update without a mark. */
  unread?: readonly Column[]
}

const DECLARED = {
  individu: { outdates: ['individu_id'], unread: ['bahasa'] },
  anggota_keluarga: { outdates: ['individu_id', 'keluarga_id'] },
  desil: { outdates: ['keluarga_id'] },
  kepesertaan: { outdates: ['individu_id', 'keluarga_id'] },
  catatan_putusan: { outdates: 'confirms' },
  pencatatan_batal: { outdates: 'regency' },
  pbi_tempat: { outdates: ['individu_id'] },
  pembayaran: { outdates: ['individu_id', 'keluarga_id'], unread: ['putusan_susulan', 'diputus_pada'] },
  penetapan_kabkota: { outdates: 'regency' },
  penetapan_program: { outdates: 'regency' },
  penetapan_butir: { outdates: 'regency' },
  daftar_daerah: { outdates: 'regency' },
  // booked with a list; it only helps to find that list's lines
  hak: { outdates: 'nothing' },
  // a draft gives nothing, and whoever signs its decree marks the names
  anggaran: { outdates: 'nothing' },
  anggaran_sk: { outdates: 'nothing' },
  anggaran_nama: { outdates: 'nothing' },
} satisfies { [T in Table]?: Source<keyof (typeof COLUMNS)[T] & string> }

export type SourceTable = keyof typeof DECLARED

/**
 * The tables from which the lists' rows are derived (src/measures/bnba/derived). Tests compare this with what a fill reads, and
 * with every statement that writes. A row's `segel` follows its person, whose mark covers it.
 */
export const SOURCES: Readonly<Partial<Record<string, Source>>> = DECLARED
