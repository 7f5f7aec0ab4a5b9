import type { KeperluanOrang } from '../../../platform/audit/keperluan.ts'

/**
 * The address of a family's page. `id` is the family's, or that of one of its members: somebody without a family is a family
 * of one. Without a purpose the page asks for one first.
 */
export function familyHref(id: string, keperluan?: KeperluanOrang): string {
  return `/petugas/keluarga/${id}${keperluan === undefined ? '' : `?keperluan=${keperluan}`}`
}
