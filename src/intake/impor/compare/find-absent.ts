import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuids } from '../../../platform/db/uuids.ts'
import type { FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { splitAddress } from '../../../core/penduduk/cells/split-address.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { CHECK } from '../../../core/table/checks/row-checks.ts'
import type { Account } from '../account/account.ts'
import { findAccount } from '../account/account-store.ts'
import { NOT_STORED } from '../read/values/codes.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { findMasks, type Impor, isListOfGone } from '../store/impor-store.ts'
import { readBatches, withFacts } from '../store/read-batches.ts'
import { berkasOfFile } from '../store/row-ids.ts'
import type { Beda } from './beda.ts'
import { findBeda, type StoredBeda } from './beda-store.ts'
import { isListOfRecipients } from './find-candidates.ts'
import { matchPeople } from './match-people.ts'

/** Hardly a village is larger. A longer file is compared only when its sender calls it whole, so that it is stored no slower. */
const MOST_UNASKED = 30_000
/** So many families of one RW or RT do not vanish together: the file leaves their place out. */
const FAMILIES_OF_PLACE = 3
/** Two files are of one source when they share so many read columns for each that only one of them has. */
const SHARED_PER_OTHER = 4

interface Absences {
  absent: Beda['person'][]
  /** What earlier files asked about people whom this one has again. */
  returned: StoredBeda[]
}

type EarlierFile = Pick<Impor, 'sidik_bi' | 'tanggal' | 'susunan'>

type Resident = Beda['person'] & {
  isListed: boolean
  /** Another file of this source has her. */
  isOfSource: boolean
  /** A question about her death or move is open, or she was found to live here although her source lacks her. */
  isAsked: boolean
}

/**
 * Whom a stored file of residents lacks. OpenSID's export leaves out the dead and the moved. Only somebody whom the same source
 * had before can be missed, unless the sender calls the file whole. Writes nothing.
 */
export async function findAbsences(run: ImporRun, impor: Impor, source: FileSource): Promise<Absences> {
  const none: Absences = { absent: [], returned: [] }
  const isWhole = Boolean(impor.susunan?.jawaban?.[CHECK.whole])
  if (!isOfResidents(impor) || (!isWhole && impor.jumlah > MOST_UNASKED)) return none
  const account = await run.act((act) => findAccount(act, impor))
  const others = await run.act((act) => findFilesOfSource(act, impor, account))
  if (others.length === 0 && !isWhole) return none
  const residents = await run.act((act) => findResidents(act, impor, others, isWhole))
  if (residents.length === 0) return none
  const mayLack = isWhole || !hasRowsLeftOut(account)
  if (mayLack && residents.some((one) => !one.isListed && !one.isAsked)) {
    const unstored = await findUnstored(run, impor, source)
    for (const one of residents) one.isListed ||= unstored.has(one.individu_id)
  }
  const absent: Resident[][] = []
  for (const own of Map.groupBy(residents, (one) => one.kode_desa).values())
    if (mayLack && own.some((one) => one.isListed) && own.some((one) => !one.isListed && !one.isAsked))
      absent.push(await run.act((act) => findLacking(act, impor, own, isWhole)))
  const back = residents.filter((one) => one.isListed && one.isAsked).map((one) => one.individu_id)
  const asked = await run.act((act) =>
    findBeda(act, sql`b.individu_id = any (${uuids(back)}) and b.hal = 'absen' and b.pengganti_id is null`),
  )
  return { absent: absent.flat(), returned: asked.filter(({ tanggal }) => tanggal <= impor.tanggal) }
}

/** Whoever is not among its read rows may stand in the others. */
function hasRowsLeftOut(account: Account | null): boolean {
  const { rows = {} } = account ?? {}
  return Boolean(rows.tersembunyi || rows.disaring || rows.bagian_lain)
}

function isOfResidents(impor: Impor): boolean {
  const { tujuan, tahap, mengganti_id } = impor
  return tujuan === 'register' && tahap === 'disimpan' && mengganti_id === null && isPlainList(impor)
}

function isPlainList(impor: Pick<Impor, 'susunan'>): boolean {
  return (
    !isListOfGone(impor) &&
    !isListOfRecipients(impor) &&
    !['pergi', 'penerima'].includes(impor.susunan?.jenis ?? '')
  )
}

/**
 * A source's name is typed, so it is known by the columns that are read. An update of its program may change a few; then the
 * files must also have people in common.
 */
async function findFilesOfSource(act: Act, impor: Impor, account: Account | null): Promise<EarlierFile[]> {
  const { rows } = await sql<EarlierFile>`
    select sidik_bi, tanggal, susunan from impor
    where kode_kabkota = ${impor.kode_kabkota} and tujuan = 'register' and tahap = 'selesai' and mengganti_id is null`.execute(
    act.tx,
  )
  const columnsOf = ({ susunan }: Pick<Impor, 'susunan'>): Set<string> =>
    new Set(susunan?.kolom.filter(Boolean))
  const own = columnsOf(impor)
  // a list of recipients may be cut from the export, and differ only by its column of aid
  const hasOnlyRecipients = Boolean(account?.granted) && !account?.unaided
  const countOther = (file: EarlierFile): number => own.symmetricDifference(columnsOf(file)).size
  const isSimilar = (file: EarlierFile): boolean =>
    !hasOnlyRecipients && countOther(file) * SHARED_PER_OTHER <= own.intersection(columnsOf(file)).size
  const files = rows.filter((file) => isPlainList(file) && (countOther(file) === 0 || isSimilar(file)))
  if (files.every((file) => countOther(file) === 0)) return files
  const overlapping = await findOverlappingFiles(act, impor)
  return files.filter((file) => countOther(file) === 0 || overlapping.has(berkasOfFile(file.sidik_bi)))
}

/** The names of the files that have made or listed one of the known people of this one. */
async function findOverlappingFiles({ tx }: Act, { sidik_bi, kode_kabkota }: Impor): Promise<Set<string>> {
  const { rows } = await sql<{ berkas: string; maker: string }>`
    select distinct o.berkas, left(o.individu_id::text, 6) as maker from impor_orang own
    join impor_orang o on o.individu_id = own.individu_id and o.kode_kabkota = own.kode_kabkota
    where own.kode_kabkota = ${kode_kabkota} and own.berkas = ${berkasOfFile(sidik_bi)}`.execute(tx)
  return new Set(rows.flatMap(({ berkas, maker }) => [berkas, maker]))
}

/** The living, unprotected people whom this file or its source has had. */
async function findResidents(
  { tx }: Act,
  impor: Impor,
  others: readonly EarlierFile[],
  isWhole: boolean,
): Promise<Resident[]> {
  const { impor_id, kode_kabkota, tanggal } = impor
  const isIn = (files: readonly Pick<Impor, 'sidik_bi'>[]): RawBuilder<unknown> => {
    const names = files.map(({ sidik_bi }) => berkasOfFile(sidik_bi))
    return sql`(left(i.individu_id::text, 6) = any (${names}::text[]) or exists (select o.berkas from impor_orang o
      where o.individu_id = i.individu_id and o.kode_kabkota = i.kode_kabkota and o.kode_kabkota = ${kode_kabkota}
        and o.berkas = any (${names}::text[])))`
  }
  const has = (
    condition: RawBuilder<unknown>,
  ): RawBuilder<unknown> => sql`exists (select b.baris from impor_beda b
    where b.individu_id = i.individu_id and b.kode_kabkota = i.kode_kabkota and b.kode_kabkota = ${kode_kabkota}
      and ${condition})`
  const { rows } = await sql<Resident>`
    select i.individu_id, i.kode_desa, a.keluarga_id, ${isIn(others)} as "isOfSource",
      ${isIn([impor, ...others.filter((one) => one.tanggal > tanggal)])} or ${has(sql`b.impor_id = ${impor_id}`)} as "isListed",
      ${has(sql`b.pengganti_id is null and not b.ditarik and b.kode_desa = i.kode_desa
        and (b.hal = 'absen' or b.hal in ('pindah', 'meninggal') and b.tenggat is not null)`)} as "isAsked"
    from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.kode_kabkota = ${kode_kabkota} and i.protection_level = 'biasa' and i.status_hidup = 'hidup'
      and i.digabung_ke is null and i.batal_id is null and (${isWhole}::boolean or ${isIn([impor, ...others])})`.execute(
    tx,
  )
  return rows
}

/** A row that is held or refused still lists whom it may mean. */
async function findUnstored(run: ImporRun, impor: Impor, source: FileSource): Promise<Set<string>> {
  const meant = new Set<string>()
  for await (const { list, ...columns } of readBatches(run, { ...impor, kursor: 0 }, source))
    await run.act(async (act) => {
      const masks = await findMasks(act, impor, list[0]?.baris ?? 0, list.at(-1)?.baris ?? 0)
      const left = list.filter(({ baris }) => (masks.get(baris) ?? 0) & NOT_STORED)
      if (left.length === 0) return
      const { known, doubted, holders } = await matchPeople(act, withFacts(left, { impor, ...columns }), {
        impor,
      })
      for (const one of [...known.values(), ...[...doubted.values()].flat(), ...holders.values()])
        meant.add(one.individu_id)
    })
  return meant
}

/** Of one village's residents. A file that lacks most people of the places that it covers is an excerpt. */
async function findLacking(
  act: Act,
  { tanggal }: Impor,
  residents: readonly Resident[],
  isWhole: boolean,
): Promise<Resident[]> {
  const facts = await findFaktaBulk(
    act,
    residents.map((one) => one.individu_id),
  )
  const addressOf = ({ individu_id }: Resident): string => facts.get(individu_id)?.alamat ?? ''
  const covered = isWhole ? residents : keepCovered(residents, addressOf)
  const lacking = covered.filter((one) => !one.isListed && !one.isAsked)
  // newcomers don't count, or a list of them would miss everybody else
  const repeated = covered.filter((one) => one.isListed && one.isOfSource)
  if (!isWhole && lacking.length > repeated.length) return []
  // the register may have met her since the file was made
  return lacking.filter(({ individu_id }) => (facts.get(individu_id)?.tanggal_sumber ?? '') <= tanggal)
}

/** Leaves out each hamlet, RW and RT of which the file has nobody. */
function keepCovered(
  residents: readonly Resident[],
  addressOf: (one: Resident) => string,
): readonly Resident[] {
  const parts = new Map(residents.map((one) => [one, splitAddress(addressOf(one).toLowerCase())]))
  const hamlets = [...new Set(residents.flatMap((one) => (one.isListed && parts.get(one)?.dusun) || []))]
  // earlier versions stored no hamlet beside a street of its name
  const hamletOf = (one: Resident): string =>
    parts.get(one)?.dusun ||
    (hamlets.find((name) => name.length > 3 && addressOf(one).toLowerCase().includes(name)) ?? '')
  let covered = residents
  for (const depth of [1, 2, 3]) {
    const placeOf = (one: Resident): string =>
      [hamletOf(one), Number(parts.get(one)?.rw), Number(parts.get(one)?.rt)].slice(0, depth).join()
    const places = Map.groupBy(covered, placeOf)
    const listed = new Set(covered.filter((one) => one.isListed).map(placeOf))
    const isLeftOut = ([place, own]: [string, Resident[]]): boolean =>
      !listed.has(place) &&
      ((depth === 1 && place !== '') ||
        listed.size === 1 ||
        new Set(own.map((one) => one.keluarga_id)).size >= FAMILIES_OF_PLACE)
    covered = [...places].filter((one) => !isLeftOut(one)).flatMap(([, own]) => own)
  }
  return covered
}
