import type { FieldFaults } from './field-fault.ts'
import { impor } from './problems/impor.ts'
import { pbi } from './problems/pbi.ts'
import { kabar } from './problems/kabar.ts'
import { kelayakan } from './problems/kelayakan.ts'
import { pendamping } from './problems/pendamping.ts'
import { penduduk } from './problems/penduduk.ts'
import { penetapan } from './problems/penetapan.ts'
import { jawaban } from './problems/jawaban.ts'
import { kejadian } from './problems/kejadian.ts'
import { lapangan } from './problems/lapangan.ts'
import { kelompok } from './problems/kelompok.ts'
import { mitra } from './problems/mitra.ts'
import { pengaduan } from './problems/pengaduan.ts'
import { pengesahan } from './problems/pengesahan.ts'
import { penyerahan } from './problems/penyerahan.ts'
import { perubahan } from './problems/perubahan.ts'
import { petugas } from './problems/petugas.ts'
import { released } from './problems/released.ts'
import { rencana } from './problems/rencana.ts'
import { peta } from './problems/peta.ts'
import { salinan } from './problems/salinan.ts'
import { sanggahan } from './problems/sanggahan.ts'
import { survei } from './problems/survei.ts'
import { telaah } from './problems/telaah.ts'
import { general } from './problems/general.ts'
import { perkara } from './problems/perkara.ts'
import { usulan } from './problems/usulan.ts'

/**
 * Catalogue of every failure that a caller may see (src/platform/lib/problems, one file per part of the law). Codes are never
 * reused. The text says what happened (`pesan`), what to do next (`langkah`), and that nothing was lost.
 */
export const PROBLEMS = {
  ...general,
  ...petugas,
  ...penduduk,
  ...perkara,
  ...usulan,
  ...pengesahan,
  ...penyerahan,
  ...penetapan,
  ...impor,
  ...pendamping,
  ...salinan,
  ...sanggahan,
  ...survei,
  ...jawaban,
  ...kejadian,
  ...lapangan,
  ...kelompok,
  ...pengaduan,
  ...released,
  ...rencana,
  ...peta,
  ...perubahan,
  ...pbi,
  ...kabar,
  ...kelayakan,
  ...mitra,
  ...telaah,
}

export type ProblemCode = keyof typeof PROBLEMS

/** A failure from the catalogue. `data` holds codes and counts for the caller, never personal data. */
export class Problem extends Error {
  readonly code: ProblemCode
  readonly status: number
  readonly langkah: string
  readonly data: Readonly<Record<string, string | number>>
  readonly fields: FieldFaults

  /** `data.isian` names the form field that the problem's message belongs to. */
  constructor(
    code: ProblemCode,
    data: Readonly<Record<string, string | number>> = {},
    cause?: unknown,
    fields: FieldFaults = {},
  ) {
    super(PROBLEMS[code].pesan, { cause })
    this.name = 'Problem'
    this.code = code
    this.status = PROBLEMS[code].status
    this.langkah = PROBLEMS[code].langkah
    this.data = data
    this.fields = data.isian === undefined ? fields : { [data.isian]: `masalah.${code}` }
  }

  get pesan(): string {
    return this.message
  }
}
