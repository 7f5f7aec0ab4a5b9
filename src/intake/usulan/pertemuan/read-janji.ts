import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import type { Bahasa } from '../../../platform/lib/words/words.ts'
import type { Need } from '../../../core/form/need-question.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import type { OwnPart, Paragraph } from '../../../core/perkara/citizen/citizen.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { hidesPerson } from '../../../core/perkara/secret.ts'
import { findPertemuan, type Janji, type Stored } from './pertemuan-store.ts'

type Which = Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'kode_kabkota' | 'jalur' | 'tak_rahasia'>

/** By case, the newest arrangement, unless its day is over or the visit has followed it. */
export async function findComing(
  act: Act,
  perkaraIds: readonly string[],
): Promise<Map<string, Stored<Janji>>> {
  const all = await findPertemuan(act, 'janji', perkaraIds)
  const newest = [...all.values()]
    .flatMap((own) => own.slice(-1))
    .filter(({ tanggal }) => tanggal >= todayOf(act))
  if (newest.length === 0) return new Map()
  const { rows } = await sql<{ perkara_id: string; urutan: number }>`
    select perkara_id, urutan from peristiwa where perkara_id = any (${newest.map((one) => one.perkara_id)}::uuid[])
      and tindakan = 'recordVerifikasiLapangan' and ${inRegency(act.tx)}`.execute(act.tx)
  const coming = newest.filter(
    (one) => !rows.some((row) => row.perkara_id === one.perkara_id && row.urutan > one.urutan),
  )
  return new Map(coming.map((one) => [one.perkara_id, one]))
}

/** What the holder of a proposal's ticket may be told. That may be a relative, or a stranger who typed her NIK. */
interface Told {
  /** The needs that were asked for with this ticket. */
  asked: readonly Need[]
  /** Neither the hour, the place nor the link: she is to be met alone, or hides from whoever may have sent the form. */
  isDayOnly: boolean
}

export async function findTold(act: Act, perkara: Which): Promise<Told> {
  const { asked, isAlone, isHers } = await findAsked(act, perkara)
  // a form that asked for no secrecy may be his from whom she has fled since
  if (isAlone || (isHers && hidesPerson(perkara))) return { asked, isDayOnly: isAlone }
  const { rows: sealed } = await sql`select from individu
    where individu_id = ${perkara.individu_id} and kode_kabkota = ${perkara.kode_kabkota} and protection_level <> 'biasa'`.execute(
    act.tx,
  )
  return { asked, isDayOnly: sealed.length > 0 }
}

interface Asked extends Pick<Told, 'asked'> {
  isAlone: boolean
  /** The form is known to be her own. */
  isHers: boolean
}

async function findAsked(act: Act, { perkara_id, individu_id }: Which): Promise<Asked> {
  const id = individu_id ?? ''
  const known = await findNeeds(act, [individu_id ?? []].flat())
  const { needs } = known.of(id, [perkara_id])
  const own = known.entries(id).filter((entry) => entry.perkara_id === perkara_id)
  return {
    // a box that was unticked since would show whether her record has that need
    asked: needs.filter((need) => own.at(-1)?.needs.includes(need)),
    isAlone: needs.includes('sendirian'),
    isHers: own.some(({ taraf }) => taraf !== 'kasus'),
  }
}

/** For the page of a proposal that waits for its visit. */
export async function readJanji(act: Act, perkara: Which): Promise<OwnPart> {
  const janji = (await findComing(act, [perkara.perkara_id])).get(perkara.perkara_id)
  const { asked, isDayOnly } = await findTold(act, perkara)
  const help: Paragraph[] = []
  if (asked.includes('isyarat'))
    help.push({ texts: [janji?.juru_bahasa ? 'janji.juruAda' : 'janji.juruDicari'] })
  if (asked.includes('pendamping') && janji && !isDayOnly) help.push({ texts: ['janji.pendamping'] })
  return { paragraphs: (bahasa) => [...(janji ? describeJanji(bahasa, janji, isDayOnly) : []), ...help] }
}

/** For the page of a visited proposal. Its ticket reads no meeting, and nothing that tells of "see me alone". */
export async function readVisited(act: Act, perkara: Which): Promise<OwnPart> {
  const { asked } = await findAsked(act, perkara)
  const hasAsked = asked.some((need) => need !== 'sendirian')
  return hasAsked ? { paragraphs: () => [{ texts: ['janji.belumDitolak'] }] } : {}
}

function describeJanji(bahasa: Bahasa, janji: Stored<Janji>, isDayOnly: boolean): Paragraph[] {
  const { tanggal, pukul, tempat, tautan_video } = janji
  const day: Paragraph = {
    style: 'inset',
    texts: ['janji.hari'],
    strong: { tanggal: formatTanggal(bahasa, tanggal) },
  }
  const details: Paragraph[] = []
  if (pukul) details.push({ texts: ['janji.pukul'], strong: { pukul } })
  if (tempat) details.push({ texts: ['janji.tempat'], strong: { tempat } })
  if (tautan_video) details.push({ texts: ['janji.video'], link: tautan_video })
  return isDayOnly ? [day] : [day, ...details]
}
