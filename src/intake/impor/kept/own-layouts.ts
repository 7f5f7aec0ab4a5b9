import type { Act } from '../../../platform/audit/act.ts'
import type { Door } from '../../../platform/lib/formats/table/named-layout.ts'
import { listOfficeLayouts, type OfficeLayout } from '../../../core/table/office-layout.ts'
import { wrongField } from '../../../core/table/read-table.ts'

export const KEEPERS = [
  'operator_desa',
  'verifikator',
  'kepala_opd',
  'admin_kabkota',
  'pusdatin',
  'pemilik_program',
] as const

/** Who sends files to each door. A layout decides how they are read, so nobody else may bring or remove one. */
const SENDERS: Readonly<Record<string, readonly (typeof KEEPERS)[number][]>> = {
  usulan: ['operator_desa', 'verifikator', 'pusdatin'],
  register: ['admin_kabkota', 'pusdatin'],
  desil: ['admin_kabkota', 'pusdatin'],
  jawaban: ['verifikator'],
  pembayaran: ['admin_kabkota', 'kepala_opd', 'pusdatin', 'pemilik_program'],
  peserta: ['verifikator', 'kepala_opd'],
  jawaban_bpjs: ['verifikator', 'kepala_opd', 'admin_kabkota'],
  pemadanan: ['verifikator'],
  petugas: ['admin_kabkota', 'pusdatin'],
  penduduk: ['admin_kabkota', 'pusdatin'],
  medan: ['kepala_opd', 'admin_kabkota'],
}

export function isSender(peran: string, door: Door): boolean {
  return SENDERS[door]?.some((one) => one === peran) ?? false
}

/** The office's layouts at the doors of the officer's role. An earlier version kept only imports, without their door. */
export async function listOwnLayouts(act: Act): Promise<OfficeLayout[]> {
  const kept = await listOfficeLayouts(act)
  const doorsOf = ({ pintu }: OfficeLayout) => (pintu === null ? (['usulan', 'register'] as const) : [pintu])
  return kept.filter((one) => doorsOf(one).some((door) => isSender(act.actor.peran, door)))
}

/** Problem masukan.tidak_sah. */
export async function getOwnLayout(act: Act, susunan_id: string): Promise<OfficeLayout> {
  const kept = (await listOwnLayouts(act)).find((one) => one.susunan_id === susunan_id)
  if (!kept) throw wrongField('susunan_id', 'galat.susunan_tidak_ada')
  return kept
}
