import type { SignedIn } from '../../../platform/http/session.ts'
import {
  listVillageActRoles,
  VILLAGE_ROLES,
  type VillagePost,
  villagePostOf,
} from '../../../core/petugas/village-preset.ts'

/** An officers' page by its route after /petugas, and the roles in which each post opens it. */
type Door = readonly [route: RegExp, roles: Partial<Record<VillagePost, readonly string[]>>]

const OPERATOR = ['operator_desa']
const CLERK = ['verifikator']
const ADMIN = ['admin_kabkota']
const HEAD = ['kepala_opd']
// Of several roles, the task that led to the page has chosen one.
const HEADS_EITHER = ['verifikator', 'kepala_opd']

// biome-ignore format: one door, one line
const DOORS: readonly Door[] = [
  [/^(|\/tugas)$/, { operator: OPERATOR, head: HEADS_EITHER }],
  [/^\/usul_tindakan$/, { operator: VILLAGE_ROLES.operator, head: [...HEADS_EITHER, 'admin_kabkota'] }],
  [/^\/(akun|panduan)(\/|$)/, { operator: OPERATOR, head: HEAD }],
  [/^\/program(\/:program(?!\/coba)|$)/, { operator: OPERATOR, head: HEAD }],
  [/^\/(anggaran|pembayaran)(\/:|$)/, { operator: OPERATOR, head: HEAD }],
  [/^\/(bnba|unduhan)(\/|$)/, { operator: OPERATOR, head: HEAD }],
  [/^\/(kasus\/:perkara_id$|(usulan|desa)$|(musyawarah|kartu)(\/|$))/, { operator: OPERATOR }],
  [/^\/(cari|kematian|individu(\/:individu_id)?|keluarga\/:keluarga_id(\/dtsen|\/desil\.pdf)?)$/, { operator: CLERK, head: CLERK }],
  [/^\/(beda|perbaiki|telaah|pasangan)(\/|$)/, { operator: CLERK }],
  [/^\/kabar(\/|$)/, { operator: [...OPERATOR, ...CLERK] }],
  [/^\/impor\/:impor_id$/, { operator: ADMIN, head: ADMIN }],
  [/^\/impor\/:impor_id\/beda$/, { operator: ADMIN, head: HEAD }],
  [/^\/(impor|desil|kerja|cadangan)(\/|$)/, { operator: ADMIN }],
  [/^\/catatan_bantuan(\/|$)/, { operator: CLERK, head: HEAD }],
  [/^\/dokumen(\/|$)/, { head: HEAD }],
]

/** These need no role, or check the session themselves. */
const SIGN_IN = /^\/(masuk|undangan|keluar|peran)(\/|$)/
const PUBLIC =
  /^\/($|sehat$|metrics$|bantuan-saya$|kasus$|logo\/|manifest|ikon|sw\.js$|luring$|tersimpan$|keluar$|[\w-]+-[\w.-]+\.(js|css|woff2)$)/
const LANGUAGE = /^\/(id|en|jv|su)(?=\/|$)/

/**
 * The role in which a request is answered in a village's register; 'any' where that does not matter, and null for a
 * door that is closed there. `acts`: the names of all acts.
 */
export function chooseVillageRole(
  pattern: string,
  officer: SignedIn | null,
  acts: ReadonlySet<string>,
): string | null {
  const route = pattern.replace(LANGUAGE, '') || '/'
  if (!/^\/petugas(\/|$)/.test(route)) return PUBLIC.test(route) ? 'any' : null
  const own = route.slice('/petugas'.length)
  // a page asks whoever is not signed in to do so, and another language's address only redirects
  if (officer === null || SIGN_IN.test(own) || LANGUAGE.test(pattern)) return 'any'
  const [, , tindakan = ''] = own.split('/')
  const roles = acts.has(tindakan)
    ? listVillageActRoles(officer, tindakan)
    : (DOORS.find(([door]) => door.test(own))?.[1][villagePostOf(officer)] ?? [])
  return roles.includes(officer.peran) ? officer.peran : (roles[0] ?? null)
}
