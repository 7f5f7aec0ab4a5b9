import type { Act } from '../../../platform/audit/act.ts'
import { changeIndividuBulk } from '../../../core/penduduk/change-individu.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import type { Beda } from '../compare/beda.ts'
import { saveCompleted } from '../compare/beda-store.ts'
import { mayCompleteAddress } from '../compare/compare-facts.ts'
import { isPlain } from '../compare/find-changes.ts'
import { weighFacts } from '../mend/mend-facts.ts'
import { findHiding } from './find-hiding.ts'
import type { Matched } from './match-rows.ts'
import type { BatchContext } from './store-batch.ts'

/** Stores what new proposals add to the addresses of known people. Its line lets the file's withdrawal undo it. */
export async function completeAddresses(
  act: Act,
  { fresh, people }: Pick<Matched, 'fresh' | 'people'>,
  context: BatchContext,
): Promise<void> {
  const { impor } = context
  const proposed = new Set(fresh.map(({ simpan }) => simpan))
  const due = [...people]
    .filter(isPlain)
    .filter(([row, person]) => proposed.has(row) && person.status_hidup === 'hidup')
    .filter(([row, person]) => mayCompleteAddress(row, person, context))
  if (due.length === 0) return
  const ids = due.map(([, person]) => person.individu_id)
  const versionsOf = await findVersionsBulk(act, ids)
  const hiding = await findHiding(act, ids)
  const lines = due.flatMap(([row, person]): Beda[] => {
    const versions = versionsOf.get(person.individu_id) ?? []
    const { alamat } = weighFacts(versions, row, 'add', context).fakta
    if (!alamat || hiding.has(person.individu_id)) return []
    const semula = { alamat: versions.at(-1)?.alamat ?? null }
    return [{ baris: row.baris, hal: 'lengkap', person, semula, menjadi: { alamat } }]
  })
  if (lines.length === 0) return
  await changeIndividuBulk(
    act,
    lines.map(({ person: { individu_id }, menjadi: fakta }) => ({
      individu_id,
      fakta,
      sumber: 'impor',
      tanggal_sumber: impor.tanggal,
    })),
  )
  await saveCompleted(act, impor, lines)
}
