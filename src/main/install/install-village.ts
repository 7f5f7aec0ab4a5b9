import { PIHAK, recordPihakLuar } from '../../platform/db/installation/pihak.ts'
import { recordLayanan } from '../../platform/db/installation/layanan.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import { addPetugas, dismissPetugas } from '../../core/petugas/petugas-command.ts'
import { VILLAGE_ROLES, type VillagePost } from '../../core/petugas/village-preset.ts'
import type { Terminal } from '../adapters/terminal.ts'
import type { Setara } from '../assembly/setara.ts'
import { ANSWERS, formatOwnAddress, inviteAdmin, storeAddress } from './install-register.ts'
import { recordOwnVillage } from '../../platform/db/installation/installation-store.ts'
import { findRoleHolder, type RoleHolder } from '../../core/petugas/petugas-store.ts'
import { markSmallRegister } from '../../platform/db/embedded/small-register.mjs'

const VILLAGE_POSTS: Readonly<Record<VillagePost, string>> = {
  operator: 'operator desa',
  head: 'kepala desa',
}

export type VillageNames = Readonly<Record<VillagePost, string>>

export interface VillageInvitation {
  /** With her post: "Sri Lestari, operator desa". */
  who: string
  link: string
}

/** Offers the names of those who hold the posts now. */
export async function askVillageNames(setara: Setara, { ask }: Pick<Terminal, 'ask'>): Promise<VillageNames> {
  const old = await findHolders(setara)
  const askName = (post: VillagePost, other = ''): Promise<string> =>
    ask(`${formatNameQuestion(post)}${old[post] ? ` [${old[post].nama}]` : ''}`, (typed) =>
      readPostName(typed || (old[post]?.nama ?? ''), other),
    )
  const operator = await askName('operator')
  return { operator, head: await askName('head', operator) }
}

export function formatNameQuestion(post: VillagePost): string {
  return `Nama ${VILLAGE_POSTS[post]}?`
}

/** `other` holds the other post. Throws LaunchProblem. */
export function readPostName(typed: string, other = ''): string {
  const nama = ANSWERS.nama(typed)
  if (nama.toLowerCase() !== other.toLowerCase()) return nama
  throw new LaunchProblem(
    'Keduanya harus orang yang berbeda.',
    'Bila namanya sama, tambahkan nama belakangnya.',
  )
}

/**
 * Makes the register that village's own. Run again, another name hands the post over. Returns the link of each who has
 * not signed in yet.
 */
export async function installVillage(
  setara: Setara,
  kode_desa: string,
  names: VillageNames,
): Promise<VillageInvitation[]> {
  const old = await findHolders(setara)
  await recordVillage(setara, kode_desa, names.operator)
  markSmallRegister(setara.config.data)
  const alamat = formatOwnAddress(setara.config)
  storeAddress(setara.config, { alamat, kurang: '' })
  const posts = ['operator', 'head'] as const
  const isKept = (post: VillagePost): boolean => old[post]?.nama.toLowerCase() === names[post].toLowerCase()
  for (const post of posts) if (old[post] && !isKept(post)) await dismissPetugas(setara, old[post].petugas_id)
  const links = []
  for (const post of posts) {
    const kept = isKept(post) ? old[post] : undefined
    const petugas_id = kept?.petugas_id ?? (await appoint(setara, kode_desa, post, names[post]))
    if (!kept?.hasKey)
      links.push({
        who: `${names[post]}, ${VILLAGE_POSTS[post]}`,
        link: await inviteAdmin(setara, petugas_id, alamat),
      })
  }
  return links
}

/** A register that a script has filled without `pasang` would lose its doors, and its officers their posts. */
async function requireNoOfficers({ urls }: Setara): Promise<void> {
  const { rowCount } = await withClient(urls.setara_migrasi, (owner) =>
    owner.query('select from penugasan limit 1'),
  )
  if (rowCount)
    throw new LaunchProblem(
      'Register ini sudah punya petugas, jadi tidak bisa menjadi register desa.',
      'Pakai folder lain: SETARA_DATA=/srv/desa npm run setara -- pasang',
    )
}

async function recordVillage({ urls }: Setara, kode_desa: string, operator: string): Promise<void> {
  await withClient(urls.setara_migrasi, async (owner) => {
    await owner.query('begin')
    await recordOwnVillage(owner, kode_desa, operator)
    await recordPihakLuar(owner, [...PIHAK, 'dinas'])
    await recordLayanan(owner, [kode_desa.slice(0, 4)])
    await owner.query('commit')
  })
}

/** The role by which `findHolders` knows the post comes last, so that an interrupted run is completed by the next. */
async function appoint(setara: Setara, kode_desa: string, post: VillagePost, nama: string): Promise<string> {
  const roles = post === 'operator' ? VILLAGE_ROLES.operator.toReversed() : VILLAGE_ROLES.head
  let petugas_id = ''
  for (const peran of roles) {
    // the administrator's region is where an import puts its people
    const wilayah = ['operator_desa', 'admin_kabkota'].includes(peran) ? kode_desa : kode_desa.slice(0, 4)
    petugas_id = await addPetugas(setara, { nama, peran, wilayah, dasar: `pasang: ${VILLAGE_POSTS[post]}` })
  }
  return petugas_id
}

async function findHolders(setara: Setara): Promise<Record<VillagePost, RoleHolder | undefined>> {
  if (!setara.kode_desa) await requireNoOfficers(setara)
  return withClient(setara.urls.setara_migrasi, async (owner) => ({
    operator: await findRoleHolder(owner, 'operator_desa'),
    head: await findRoleHolder(owner, 'kepala_opd'),
  }))
}
