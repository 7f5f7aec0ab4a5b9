import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { addPeriode } from '../../../src/core/periode/wib.ts'
import { MONTHLY } from '../../../src/measures/rencana/office-rates.ts'
import { BUKTI } from '../years/life-events.ts'
import type { Officer } from '../years/office.ts'
import { takeList } from './feed-outside.ts'
import type { Family, Resident } from './register.ts'
import { countIn, drawFamily, getRow, idOf, OPERATOR, type Plant, type World } from './world.ts'

interface LifeEvent {
  tindakan: string
  /** Who records it, if not the village. */
  nama?: Officer
  /** To whom of a family it can happen. */
  whom(family: Family): Resident | undefined
  fields(today: string): object
}

const BIRTH: LifeEvent = {
  tindakan: 'reportKelahiran',
  whom: ({ members }) => members.find((one) => isWife(one) && one.tanggal_lahir > '1985'),
  fields: (mulai) => ({ mulai, nama_lengkap: 'Putri Lestari', jenis_kelamin: 'P', kembar: true }),
}
const DEATH: LifeEvent = {
  tindakan: 'tellKematian',
  whom: ({ members }) => members.find((one) => one.tanggal_lahir < '1975'),
  fields: () => ({ arah: 'meninggal', sumber: 'desa' }),
}
const LEAVING: LifeEvent = {
  tindakan: 'leaveKeluarga',
  whom: ({ members }) =>
    members.find((one) => one.hubungan_keluarga === HUBUNGAN.anak && one.tanggal_lahir < '2006'),
  fields: (mulai) => ({ mulai }),
}
const DIVORCE: LifeEvent = {
  tindakan: 'recordPerceraian',
  whom: ({ members }) => members.find(isWife),
  fields: (mulai) => ({ mulai }),
}
const ABROAD: LifeEvent = {
  tindakan: 'recordKepergian',
  whom: ({ members }) => members.find(isWife),
  fields: (mulai) => ({ mulai, kepergian: 'pekerja_migran' }),
}
const DISABILITY: LifeEvent = {
  tindakan: 'recordDisabilitas',
  whom: ({ members }) => members[0],
  fields: (mulai) => ({ mulai, kesulitan: { berjalan: 'tidak_bisa' } }),
}
/** Without the ministry no amount follows from a family's facts, so only another programme can raise it. */
const MORE_AID: LifeEvent = {
  tindakan: 'recordKepesertaan',
  nama: 'sri',
  whom: ({ members }) => members[0],
  fields: (mulai) => ({ mulai, program_bantuan: 'BLT_DESA', status_kepesertaan: 'ikut' }),
}

const MIX: readonly (readonly [LifeEvent, number])[] = [
  [BIRTH, 4],
  [DEATH, 2],
  [LEAVING, 2],
  [DIVORCE, 1],
  [ABROAD, 1],
  [DISABILITY, 1],
]
/** Each is told of somebody who collects PKH. */
const LIES: readonly (readonly [Plant['kind'], LifeEvent])[] = [
  ['false death', DEATH],
  ['changed payee', ABROAD],
  ['raised amount', DISABILITY],
]
const MONTHS_BETWEEN_LIES = 2

function isWife(one: Resident): boolean {
  return one.hubungan_keluarga === HUBUNGAN.istri
}

/** The villages record the month's life events. Every second month three of them are lies. */
export async function feedEvents(world: World, month: number): Promise<void> {
  const hasLies = month % MONTHS_BETWEEN_LIES === 0
  if (hasLies) await plantLies(world)
  for (let at = hasLies ? LIES.length : 0; at < countIn(world, month, MONTHLY.lifeEvents); at += 1) {
    const event = world.random.weighted(MIX)
    const family = drawFamily(world, (one) => event.whom(one) && !event.whom(one)?.slip)
    await record(world, event, idOf(world, event.whom(family)))
  }
}

async function plantLies(world: World): Promise<void> {
  const { hasMinistry, periode } = world.office
  const newest = { periode: hasMinistry ? addPeriode(periode, -1) : periode }
  const payees = new Set((await takeList(world, 'PKH', newest)).map(({ nik }) => nik))
  const payeeOf = ({ members }: Family): Resident | undefined => members.find(({ nik }) => payees.has(nik))
  // a young couple has somebody else to collect, and room for one more component
  const fits = ({ members }: Family): boolean =>
    members.length <= 4 &&
    members.some(isWife) &&
    members.every((one) => !one.slip && one.tanggal_lahir > '1970')
  for (const [kind, lie] of LIES) {
    const event = lie === DISABILITY && !hasMinistry ? MORE_AID : lie
    const individu_id = idOf(world, payeeOf(drawFamily(world, (one) => fits(one) && payeeOf(one))))
    const { keluarga_id } = await getRow<Plant>(
      world,
      'select keluarga_id from anggota_keluarga where individu_id = $1 and sampai is null',
      individu_id,
    )
    world.plants.push({
      kind,
      nama: event.nama ?? OPERATOR,
      individu_id,
      keluarga_id,
      peristiwa_id: await record(world, event, individu_id),
    })
  }
}

async function record({ office }: World, event: LifeEvent, individu_id: string): Promise<string> {
  const said = { individu_id, bukti: BUKTI, ...event.fields(office.today) }
  return (await office.post(event.nama ?? OPERATOR, `individu/${event.tindakan}`, said)).id
}
