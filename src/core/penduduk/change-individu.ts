import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { AuditEntry } from '../../platform/audit/entry.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { IndividuFakta, ProtectionLevel, Sumber } from './individu.ts'
import { type SealedIndividu, sealRow } from './individu-store.ts'
import { claimNikBulk, releaseNikBulk } from './nik-store.ts'
import { type IndividuRow, lockIndividu, lockIndividuBulk, openVersi } from './open-individu.ts'
import { noteAbout } from '../../platform/db/follow-protection.ts'
import { keepIdentity } from './identitas-penerima.ts'
import { markChanges } from './ubahan/mark-changes.ts'
import { listChangedFacts } from './ubahan/ubahan.ts'
import { lastPayeeBirth } from './penerima.ts'

/** New facts that a source gives about a person. Facts that it does not mention stay as they are. */
export type IndividuChange = Sumber & {
  individu_id: string
  fakta: Partial<IndividuFakta>
  /** What shows it. It stands in the audit entry, encrypted with the person's key. */
  bukti?: string
}

/**
 * Stores new facts from a source as a new version, keeps the older versions, and updates the columns. Throws
 * `individu.tidak_ada`, `individu.nik_dipakai` (another person has that NIK; nothing is changed) and
 * `individu.pindah_kabkota`. Returns the number of the new version.
 */
export async function changeIndividu(act: Act, input: IndividuChange): Promise<number> {
  const [versi = 0] = await changeIndividuBulk(act, [input])
  return versi
}

/** Like changeIndividu for many people. Each person may occur only once. */
export async function changeIndividuBulk(act: Act, inputs: readonly IndividuChange[]): Promise<number[]> {
  const rows = await lockIndividuBulk(
    act,
    inputs.map((input) => input.individu_id),
  )
  const changes = inputs.map((input) => {
    const row = rows.get(input.individu_id)
    if (!row) throw new Problem('individu.tidak_ada')
    return { row, input, protection_level: row.protection_level }
  })
  return writeVersi(act, changes)
}

/**
 * Hides a person from every list: the name is stored only encrypted and can't be searched. The log shows an ordinary
 * change, and nothing shows the reason. Throws `individu.tidak_ada`.
 */
export async function sealIndividu(act: Act, input: Sumber & { individu_id: string }): Promise<number> {
  return protectIndividu(act, input, 'tersegel')
}

/** Ends the protection: the name is stored in clear text and can be searched again. Throws `individu.tidak_ada`. */
export async function unsealIndividu(act: Act, input: Sumber & { individu_id: string }): Promise<number> {
  return protectIndividu(act, input, 'biasa')
}

async function protectIndividu(
  act: Act,
  input: Sumber & { individu_id: string },
  protection_level: ProtectionLevel,
): Promise<number> {
  const row = await lockIndividu(act, input.individu_id)
  const [versi = 0] = await writeVersi(act, [{ row, input: { ...input, fakta: {} }, protection_level }])
  noteAbout(act.tx, 'diubah', row.individu_id, row.kode_kabkota)
  return versi
}

interface Change {
  row: IndividuRow
  input: IndividuChange
  protection_level: ProtectionLevel
}

async function writeVersi(act: Act, changes: readonly Change[]): Promise<number[]> {
  await openSubjectKeys(
    act,
    changes.map(({ row }) => row.individu_id),
  )
  const wasChild = new Map<IndividuRow, boolean>()
  const renamed: IndividuRow[] = []
  const altered: IndividuRow[] = []
  const sealed = changes.map(({ row, input, protection_level }) => {
    const { individu_id, sumber, tanggal_sumber, fakta } = input
    const before = openVersi(act, row)
    const after = { ...before, ...fakta, individu_id, sumber, tanggal_sumber, versi: before.versi + 1 }
    if (after.kode_desa.slice(0, 4) !== row.kode_kabkota) throw new Problem('individu.pindah_kabkota')
    if (changesMinority(act, [before.tanggal_lahir, after.tanggal_lahir]))
      wasChild.set(row, (before.tanggal_lahir ?? '') > lastPayeeBirth(act.now.toISOString()))
    if (after.nik !== before.nik || after.nama_lengkap !== before.nama_lengkap) renamed.push(row)
    if (listChangedFacts(before, after).length > 0) altered.push(row)
    const nik_diragukan = row.nik_bi === null && !('nik' in fakta)
    return sealRow(act, { ...after, protection_level, nik_diragukan })
  })
  await keepVersi(
    act,
    changes.map(({ row }) => row),
  )
  await keepIdentity(act, renamed)
  await markChanges(
    act,
    altered.map((row) => ({ ...row, hal: 'fakta', anak: wasChild.get(row) ?? null })),
  )
  await keepIdentity(act, [...new Set(wasChild.keys()).difference(new Set(renamed))], true)
  await updateIndividu(act, sealed)
  await moveClaims(
    act,
    changes.flatMap(({ row, input }, n) =>
      'nik' in input.fakta ? [{ row, nik: input.fakta.nik, nik_bi: sealed[n]?.nik_bi }] : [],
    ),
  )
  await recordAuditBulk(act, changes.map(auditOf))
  return sealed.map(({ versi }) => versi)
}

/** Whether the person comes of age on another day, and by one of the two birth dates has not yet. */
function changesMinority({ now }: Act, births: readonly [string | null, string | null]): boolean {
  // the month in UTC begins later, which only takes in more people
  const last = lastPayeeBirth(now.toISOString())
  return births[0] !== births[1] && births.some((born) => (born ?? '') > last)
}

function auditOf({ row, input, protection_level }: Change): AuditEntry {
  const { sumber, tanggal_sumber, fakta, bukti } = input
  const kolom = Object.keys(fakta).sort()
  return {
    ...{ jenis: 'individu.change', kode_kabkota: row.kode_kabkota, subject_id: row.individu_id },
    isi: { versi: row.versi + 1, sumber, tanggal_sumber, kolom, protection_level, ...(bukti && { bukti }) },
  }
}

/** Release old NIKs before claiming new ones: two people may swap their NIKs. */
async function moveClaims(
  act: Act,
  list: readonly { row: IndividuRow; nik: string | null | undefined; nik_bi: Buffer | null | undefined }[],
): Promise<void> {
  const freed = list.flatMap(({ row: { nik_bi: before, individu_id }, nik_bi }) =>
    before && !nik_bi?.equals(before) ? [{ nik_bi: before, individu_id }] : [],
  )
  await releaseNikBulk(act, freed)
  const claims = list.flatMap(({ row: { individu_id, kode_kabkota }, nik, nik_bi }) =>
    nik && nik_bi ? [{ nik, individu_id, kode_kabkota }] : [],
  )
  if ((await claimNikBulk(act, claims)).size > 0) throw new Problem('individu.nik_dipakai')
}

/** Copies the replaced versions to `individu_versi` unchanged. */
async function keepVersi(act: Act, rows: readonly IndividuRow[]): Promise<void> {
  const kept = rows.map(({ individu_id, versi, sumber, tanggal_sumber, fakta_enc, kode_kabkota }) => ({
    ...{ individu_id, versi, sumber, tanggal_sumber, fakta_enc, kode_kabkota, created_at: act.now },
  }))
  await insertRows(act.tx, 'individu_versi', kept)
}

/**
 * Updates every column that is derived from the facts. Ids, registration and vital status are changed elsewhere. The
 * rows must exist and be locked.
 */
async function updateIndividu(act: Act, sealed: readonly SealedIndividu[]): Promise<void> {
  const { individu_id: _, kode_kabkota: __, ...columns } = sealed[0] ?? {}
  const assignments = Object.keys(columns).map((name) => sql`${sql.ref(name)} = excluded.${sql.ref(name)}`)
  await insertRows(
    act.tx,
    'individu',
    sealed,
    sql`(individu_id, kode_kabkota) do update set ${sql.join(assignments)}`,
  )
}
