import type { ActDeps } from '../../platform/audit/act.ts'
import type { Practice } from '../../demo/latihan/practice.ts'
import { describeDci } from '../../benefits/mitra/dci/describe-dci.ts'
import { describeIzin } from '../../benefits/mitra/describe-izin.ts'
import { describeImpor } from '../../intake/impor/public.ts'
import type { RegistryDoor } from '../../records/padan/public.ts'
import type { OfficeDeps } from '../../channels/office/frame/office.ts'
import { describeMitraLists } from '../../benefits/pembayaran/public.ts'
import { PERAN_PETUGAS } from '../../core/petugas/petugas.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { withTypedJawaban } from '../../benefits/jawaban/look-jawaban.ts'
import { lineOrang } from '../../benefits/verifikasi/public.ts'
import { EXPORTS, KINDS, LINES, OFFICE_SECTIONS, DECLARED } from './features.ts'
import { openModelIndividu } from '../../records/linkage/model-individu.ts'
import { BENCH_PARTS } from '../../channels/office/forms/bench.tsx'

interface PracticeLinks {
  /** This register is one to practise in. */
  practice: Practice | null
  /** The address of another register to practise in, or ''. */
  latihan: string
}

const PRACTICE_LINK = {
  nama: 'menu.latihan',
  keterangan: 'menu.latihan.petunjuk',
  peran: PERAN_PETUGAS,
} as const

/** Everything that the officers' pages and API are derived from. */
export function createOfficeDeps(
  deps: ActDeps & { registry?: RegistryDoor },
  wilayah: WilayahList,
  { practice, latihan }: PracticeLinks = { practice: null, latihan: '' },
): OfficeDeps {
  return {
    ...deps,
    ...DECLARED,
    ...BENCH_PARTS,
    exports: EXPORTS,
    cases: Object.fromEntries(KINDS.map(({ kind, look }) => [kind.jenis, withTypedJawaban(look)])),
    lines: {
      ...Object.fromEntries(KINDS.map(({ kind }) => [kind.jenis, lineOrang])),
      ...LINES,
    },
    others: { ...describeImpor(), ...describeIzin(), ...describeDci(), ...describeMitraLists() },
    sections: latihan === '' ? OFFICE_SECTIONS : [...OFFICE_SECTIONS, { ...PRACTICE_LINK, path: latihan }],
    wilayah,
    padan: openModelIndividu,
    ...(practice && { findCoach: (actor) => practice.findCoach(actor) }),
  }
}
