import type { Act } from '../../../platform/audit/act.ts'
import { changeIndividuBulk } from '../../../core/penduduk/change-individu.ts'
import { insertHunian } from '../../../core/penduduk/hunian/hunian-store.ts'
import { findFaktaBulk, lockIndividuBulk } from '../../../core/penduduk/open-individu.ts'
import type { Values } from '../compare/beda.ts'
import type { StoredBeda } from '../compare/beda-store.ts'
import type { Field } from '../compare/field-states.ts'
import { findRoutine } from '../compare/find-routine.ts'
import { findDwellings, isOfDwelling } from '../register/dwelling.ts'
import { findHiding } from '../store/find-hiding.ts'
import type { StoredChange } from '../../../core/kabar/changes.ts'
import { listChanges, tellChange } from '../../../core/kabar/tell-change.ts'

/** A file brings these up to date for thousands. Where aid depends on one, it is not routine and gets its letter. */
const NEWS_FIELDS: readonly Field[] = ['pekerjaan', 'pendidikan']

/**
 * Writes one field as these rows have it, or as it was before if their file was taken back. Returns the ids of the events
 * that it left out, because they are routine no longer or the register has changed since.
 */
export async function applyField(
  act: Act,
  field: Field,
  rows: readonly StoredBeda[],
  bukti: string,
): Promise<Set<string>> {
  if (rows.length === 0) return new Set()
  const ids = rows.map((row) => row.individu_id)
  await lockIndividuBulk(act, ids)
  const families = rows.flatMap((row) => row.keluarga_id ?? [])
  const dwellings = isOfDwelling(field) ? await findDwellings(act, families) : null
  const stored: ReadonlyMap<string, Values> = dwellings ?? (await findFaktaBulk(act, ids))
  const holderOf = (row: StoredBeda): string => (dwellings ? (row.keluarga_id ?? '') : row.individu_id)
  const valueOf = (row: StoredBeda): Values[Field] => (row.ditarik ? row.semula : row.menjadi)[field]
  const rowsOf = Map.groupBy(rows, holderOf)
  const routineOf = await findRoutine(act, ids)
  const hiding = field === 'alamat' ? await findHiding(act, ids) : new Set()
  const isSafe = (row: StoredBeda): boolean =>
    routineOf(row.individu_id, row).includes(field) &&
    !hiding.has(row.individu_id) &&
    isAsCompared(field, row, stored.get(holderOf(row))) &&
    !rowsOf.get(holderOf(row))?.some((other) => valueOf(other) !== valueOf(row))
  const left = new Set(rows.filter((row) => !isSafe(row)).map((row) => row.beda_id))
  const due = [...rowsOf].flatMap(
    ([holder, own]) =>
      own.find((row) => !left.has(row.beda_id) && stored.get(holder)?.[field] !== valueOf(row)) ?? [],
  )
  const changes = due.map((row) => ({ ...row, fakta: { [field]: valueOf(row) } }))
  if (dwellings) {
    const versions = changes.flatMap((row) => {
      const last = dwellings.get(holderOf(row))
      return last ? { ...last, ...row.fakta, versi: last.versi + 1 } : []
    })
    await insertHunian(act, versions)
  } else await changePeople(act, field, changes, bukti)
  return left
}

function isAsCompared(field: Field, { semula, menjadi }: StoredBeda, now: Values | undefined): boolean {
  if (!now || (field === 'alamat' && now.kode_desa !== semula.kode_desa)) return false
  return now[field] === semula[field] || now[field] === menjadi[field]
}

/** The source stays the file: nobody has looked at most of these people, so they are as due for a visit as before. */
async function changePeople(
  act: Act,
  field: Field,
  changes: readonly (StoredBeda & { fakta: Values })[],
  bukti: string,
): Promise<void> {
  for (const [kode_kabkota, own] of Map.groupBy(changes, (row) => row.kode_kabkota)) {
    await changeIndividuBulk(
      act,
      own.map(({ individu_id, fakta, tanggal }) => ({
        individu_id,
        fakta,
        sumber: 'impor',
        tanggal_sumber: tanggal,
        bukti,
      })),
    )
    const listOwn = ({ semula, menjadi }: StoredBeda): StoredChange[] =>
      listChanges({ [field]: semula[field] }, { [field]: menjadi[field] })
    const told = own.filter((row) => listOwn(row).length > 0)
    await tellChange(
      act,
      kode_kabkota,
      told.map((row) => row.individu_id),
      told.slice(0, 1).flatMap(listOwn),
      { isNews: NEWS_FIELDS.includes(field) },
    )
  }
}
