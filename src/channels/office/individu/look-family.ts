import type { Act } from '../../../platform/audit/act.ts'
import type { KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { say, sayText } from '../../../platform/lib/language.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { markSilenced } from '../../../core/perkara/protection/mark-silenced.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import {
  type Family,
  lookHunian,
  lookKepesertaan,
  lookSerumah,
  peopleOf,
} from '../../../records/individu/public.ts'
import { findWelfareFacts } from '../../../benefits/pelayanan/look-welfare.ts'
import type { Aid } from '../../../administration/loket/family-aid.ts'
import type { Ranks } from './fact-tiles.ts'
import { lookLedger } from './family-ledger.ts'
import { type DatedRow, formatFactRow } from './history.ts'
import { findSerumah } from '../../../core/penduduk/hunian/serumah.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { readTogether } from '../../../platform/db/read-together.ts'

/** Where the family lives, its card, and its telephone number. */
export async function lookAddress(act: Act, family: Family, wilayah: WilayahList): Promise<readonly Cell[]> {
  const { individu_id, kode_desa } = family.members[0] ?? family.person
  const known = (name: 'alamat' | 'telepon'): string | undefined =>
    peopleOf(family).flatMap(({ fakta }) => fakta[name] || [])[0]
  const place = [known('alamat') ?? [], wilayah.path(kode_desa).slice(-2).toReversed()].flat()
  const no_kk = (await findNoKkBulk(act, [individu_id])).get(individu_id)
  const nomor = known('telepon')
  const cells = [
    place.join(', '),
    no_kk ? say('keluarga.kartu', { nomor: no_kk }) : '',
    nomor ? say('keluarga.telepon', { nomor }) : '',
  ]
  const [marked] = await markSilenced(act, [{ title: '', rows: [cells] }])
  return marked?.rows[0] ?? []
}

/** The family's sheets. Where a village cannot print the decile's letter, it reads why. */
export function lookFamilyPrints(
  act: Act,
  { keluarga_id, person, members }: Family,
  { rank, counted }: Ranks,
  keperluan: KeperluanOrang,
): Section[] {
  if (person.isSealed) return []
  const href = `/petugas/keluarga/${person.individu_id}/dtsen?keperluan=${keperluan}`
  const sheet = { title: '', rows: [[{ text: say('dtsen.lembar'), href }]] }
  const obstacle = counted ? 'desil_menunggu' : rank?.desil ? null : 'tanpa_desil'
  const letter = obstacle
    ? sayText(`masalah.desa.${obstacle}.pesan`)
    : { text: say('surat_desil.cetak'), href: `/petugas/keluarga/${keluarga_id}/desil.pdf` }
  return [
    ...(members.length > 0 ? [sheet] : []),
    ...(isVillageRegister(act) ? [{ title: say('surat_desil'), rows: [[letter]] }] : []),
  ]
}

/** The house and the history. Neighbours in the village office read only who else lives in the house. */
export async function lookBackground(
  act: Act,
  family: Family,
  aid: Aid,
): Promise<{ others: Section[]; details: Section[]; history: DatedRow[] }> {
  const { keluarga_id, kode_kabkota } = family
  const findHousemates = async () =>
    keluarga_id === null ? [] : findSerumah(act, { keluarga_id, kode_kabkota })
  if (NEIGHBOURS.includes(act.actor.peran))
    return { others: await lookSerumah(act, await findHousemates(), kode_kabkota), details: [], history: [] }
  const people = peopleOf(family).flatMap(({ records }) => records)
  const { serumah, ledger, facts, house } = await readTogether(act, {
    serumah: findHousemates,
    ledger: () => lookLedger(act, family, aid),
    facts: () => findWelfareFacts(act, { keluarga_id, people, kode_kabkota, withheld: aid.withheld }),
    house: () => lookHunian(act, family),
  })
  const others = await lookSerumah(act, serumah, kode_kabkota)
  const housemates = { records: [], keluarga_id: undefined, serumah, kode_kabkota }
  const details = [
    ...ledger.links,
    ...house,
    ...(serumah.length > 0 ? await lookKepesertaan(act, housemates) : []),
  ]
  return { others, details, history: [...ledger.history, ...facts.toReversed().map(formatFactRow)] }
}
