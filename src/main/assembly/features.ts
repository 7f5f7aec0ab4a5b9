import type { AnyAct, CaseAct } from '../../core/perkara/act.ts'
import { refuseUsulOf } from '../../core/perkara/approval/refuse-usul.ts'
import { feature as perkara } from '../../core/perkara/feature.ts'
import { feature as pertolongan } from '../../intake/pertolongan/feature.ts'
import { feature as usulan } from '../../intake/usulan/feature.ts'
import { feature as impor } from '../../intake/impor/feature.ts'
import { feature as kejadian } from '../../intake/kejadian/feature.ts'
import { feature as padan } from '../../records/padan/feature.ts'
import { feature as ganda } from '../../records/ganda/feature.ts'
import { feature as individu } from '../../records/individu/feature.ts'
import { feature as kelompok } from '../../records/kelompok/feature.ts'
import { feature as care } from '../../records/care/feature.ts'
import { feature as perubahan } from '../../records/perubahan/feature.ts'
import { feature as program } from '../../benefits/program/feature.ts'
import { feature as verifikasi } from '../../benefits/verifikasi/feature.ts'
import { feature as kelayakan } from '../../benefits/kelayakan/feature.ts'
import { feature as pbi } from '../../benefits/pbi/feature.ts'
import { feature as pengesahan } from '../../benefits/pengesahan/feature.ts'
import { feature as penyerahan } from '../../benefits/penyerahan/feature.ts'
import { feature as penetapan } from '../../benefits/penetapan/feature.ts'
import { feature as anggaran } from '../../benefits/anggaran/feature.ts'
import { feature as mitra } from '../../benefits/mitra/feature.ts'
import { feature as pembayaran } from '../../benefits/pembayaran/feature.ts'
import { feature as laporan } from '../../benefits/laporan/feature.ts'
import { feature as jawaban } from '../../benefits/jawaban/feature.ts'
import { feature as pelayanan } from '../../benefits/pelayanan/feature.ts'
import { feature as pengaduan } from '../../oversight/pengaduan/feature.ts'
import { feature as sanggahan } from '../../oversight/sanggahan/feature.ts'
import { feature as keberatan } from '../../oversight/keberatan/feature.ts'
import { feature as log } from '../../benefits/log/feature.ts'
import { feature as salinan } from '../../oversight/salinan/feature.ts'
import { feature as bnba } from '../../measures/bnba/feature.ts'
import { feature as warga } from '../../measures/warga/feature.ts'
import { feature as survei } from '../../measures/survei/feature.ts'
import { feature as indikator } from '../../measures/indikator/feature.ts'
import { feature as rencana } from '../../measures/rencana/feature.ts'
import { feature as peta } from '../../measures/peta/feature.ts'
import { feature as pendamping } from '../../fieldwork/pendamping/feature.ts'
import { feature as kantor } from '../../administration/kantor/feature.ts'
import { feature as perbaikan } from '../../administration/perbaikan/feature.ts'
import { feature as bukaan } from '../../administration/bukaan/feature.ts'
import { feature as kemajuan } from '../../administration/kemajuan/feature.ts'
import { feature as permintaan } from '../../administration/permintaan/feature.ts'
import { feature as surat } from '../../administration/surat/feature.ts'
import { feature as loket } from '../../administration/loket/feature.ts'
import { feature as office } from '../../channels/office/feature.ts'
import { feature as lapangan } from '../../channels/lapangan/feature.ts'
import { feature as citizen } from '../../channels/citizen/feature.ts'
import { feature as dampingan } from '../../channels/companion/feature.ts'
import { feature as published } from '../../measures/published/feature.ts'
import { feature as open } from '../../channels/open/feature.ts'
import { joinFeatures } from './join-features.ts'
import { feature as sharedKinds } from './kinds.ts'
import type { Work } from '../../core/work/work.ts'
import { listApprovalWork } from '../../core/perkara/approval/approval-work.ts'
import type { Declared } from '../../core/perkara/office/declared.ts'

/** Every feature, in the order of its work and routes. Pages, API, queues, menus and jobs are derived from this list. */
export const FEATURES = [
  perkara,
  pertolongan,
  usulan,
  impor,
  kejadian,
  padan,
  ganda,
  individu,
  kelompok,
  care,
  perubahan,
  program,
  verifikasi,
  kelayakan,
  pbi,
  pengesahan,
  penyerahan,
  penetapan,
  mitra,
  pembayaran,
  anggaran,
  laporan,
  jawaban,
  pelayanan,
  pengaduan,
  sanggahan,
  keberatan,
  log,
  salinan,
  bnba,
  warga,
  survei,
  indikator,
  rencana,
  peta,
  pendamping,
  kantor,
  perbaikan,
  bukaan,
  kemajuan,
  permintaan,
  surat,
  loket,
  office,
  lapangan,
  citizen,
  dampingan,
  published,
  open,
  sharedKinds,
] as const

const joined = joinFeatures(FEATURES)

export const {
  kinds: KINDS,
  nouns: NOUN_LOOKS,
  choices: CHOICES,
  lines: LINES,
  menu: OFFICE_SECTIONS,
  exports: EXPORTS,
} = joined

/** Every act: those on cases, then the others. */
export const ACTS: readonly AnyAct[] = [
  ...KINDS.flatMap(({ acts }) => acts),
  ...joined.acts,
  refuseUsulOf(joined.acts),
]

/** The acts on all kinds of case: they define what the page of a ticket can show and do. */
export const CASE_ACTS: readonly CaseAct[] = ACTS.filter((act): act is CaseAct => 'kind' in act)

/** Every source of waiting work, other than cases. */
export const WORK: readonly Work[] = [...joined.work, ...listApprovalWork(ACTS)]

export const DECLARED: Omit<Declared, 'wilayah'> = {
  acts: ACTS,
  work: WORK,
  nouns: NOUN_LOOKS,
  choices: CHOICES,
  sections: OFFICE_SECTIONS,
}
