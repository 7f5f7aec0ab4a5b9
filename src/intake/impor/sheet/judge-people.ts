import { fromIso } from '../../../platform/lib/date.ts'
import { say } from '../../../platform/lib/language.ts'
import { checkFileKeys, markDuplicates } from '../check/check-file-keys.ts'
import type { FileKeys } from '../check/file-keys.ts'
import { hasTakenNik, holdTaken } from '../check/hold-taken.ts'
import type { Stored } from '../check/stored.ts'
import { compareBatch, noteSettled } from '../compare/compare-file.ts'
import { compareReplaced } from '../compare/compare-replaced.ts'
import { isPlain } from '../compare/find-changes.ts'
import { isGone } from '../mend/settle-left.ts'
import { NOT_STORED } from '../read/values/codes.ts'
import { splitRepeated } from '../register/split-repeated.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { type Batch, withFacts } from '../store/read-batches.ts'
import { storedOf } from '../store/stored-store.ts'
import { type Compared, describeRow } from './describe-row.ts'
import type { Verdict, Verdicts } from './verdict.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { isSecretRow } from '../read/values/wish.ts'

/** For a file of people, in the order of `checkRecords`: the comparison, then the rules about several rows. */
export async function judgePeople(
  run: ImporRun,
  impor: Impor,
  batches: readonly Batch[],
  keys: FileKeys,
): Promise<Verdicts> {
  markDuplicates(keys)
  const compared: Compared[] = []
  for (const batch of batches) compared.push(...(await compareRows(run, impor, batch, keys)))
  await checkFileKeys(keys, withoutUnseen(storedOf(run.act, run.keystore)), fromIso(impor.tanggal))
  for (const { row } of compared) row.mask = keys.mask(keys.indexOf(row.baris))
  const due = compared.map(({ row }) => row).filter(({ mask }) => !(mask & NOT_STORED))
  // proposals without a NIK are each of their own person
  const repeated = new Set(
    splitRepeated(due.filter(({ read }) => impor.tujuan === 'register' || read.nik_well_formed)).repeated,
  )
  const held = new Set(keys.taken)
  const isVillage = await run.act(async (act) => isVillageRegister(act))
  return new Map(
    compared.map((one): [number, Verdict] => {
      const { row, matches, found } = one
      if (isVillage && isSecretRow(row))
        return [row.baris, { kind: 'keluar', texts: [say('register_desa.rahasia.hasil')] }]
      const meant = [matches.known.get(row) ?? matches.doubted.get(row) ?? []].flat()
      const people = [...meant.filter((who) => isPlain([row, who])), ...found.map(({ person }) => person)]
      const verdict = { ...describeRow(one, repeated.has(row)), ...describeTaken(one, held) }
      return [row.baris, { ...verdict, people: people.map((who) => who.individu_id) }]
    }),
  )
}

function describeTaken({ row, matches }: Compared, held: ReadonlySet<number>): Partial<Verdict> {
  if (held.has(row.baris))
    return {
      taken: 'lain',
      texts: [say('periksa_lembar.sebab', { check: 'nik' })],
      names: ['nik'],
      isUnclear: false,
    }
  if ((row.mask & NOT_STORED && !isGone(row)) || !hasTakenNik(row, matches)) return {}
  return { taken: matches.doubted.has(row) ? 'ragu' : 'lain' }
}

async function compareRows(
  run: ImporRun,
  impor: Impor,
  { list, ...columns }: Batch,
  keys: FileKeys,
): Promise<Compared[]> {
  const context = { impor, ...columns }
  for (const row of list) row.mask = keys.mask(keys.indexOf(row.baris))
  const { due = [], others = [] } = Object.groupBy(list, (row) =>
    !(row.mask & NOT_STORED) || isGone(row) ? 'due' : 'others',
  )
  const rows = withFacts(due, context)
  const { matches, found } = await run.act((act) => compareBatch(act, rows, context))
  const replaced = await run.act((act) => compareReplaced(act, list, context))
  holdTaken(keys, rows, matches, impor)
  noteSettled(run, keys, rows, matches, impor)
  const byRow = Map.groupBy(found, ({ baris }) => baris)
  const replacing = new Set(replaced.map(({ baris }) => baris))
  return [...rows, ...withFacts(others, context)].map((row) => ({
    row,
    context,
    matches,
    found: byRow.get(row.baris) ?? [],
    isReplacing: replacing.has(row.baris),
  }))
}

/** A NIK whose holder the officer may not see counts as free, so that no result tells of her. */
function withoutUnseen(stored: Stored): Stored {
  return {
    ...stored,
    async findByNik(nikList) {
      const found = [...(await stored.findByNik(nikList))]
      return new Map(found.map(([nik, all]) => [nik, all.filter((one) => one.nama_lengkap !== null)]))
    },
  }
}
