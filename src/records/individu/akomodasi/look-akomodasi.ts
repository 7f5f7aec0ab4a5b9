import type { Akomodasi } from '../../../core/penduduk/akomodasi/akomodasi.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatInstructions } from '../../../core/penduduk/akomodasi/instructions.ts'
import { type IndividuFakta, shownName } from '../../../core/penduduk/individu.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'

/** Who meets, calls or writes to people. A hospital does too, but it can open a case with anybody's NIK. */
const MEETING: readonly string[] = [
  'operator_desa',
  'petugas_lapangan',
  'verifikator',
  'kepala_opd',
  'pengawas',
  'perguruan_tinggi',
  'dukcapil',
]

/** What to do before meeting, calling or writing to this person; with what these cases of hers have asked. */
export async function lookAkomodasi(
  act: Act,
  individu_id: string | null,
  cases: readonly string[] = [],
): Promise<Section[]> {
  if (individu_id === null || !MEETING.includes(act.actor.peran)) return []
  const needs = await findNeeds(act, [individu_id])
  return toSections(describeNeeds(act, needs.of(individu_id, cases)).map((cell) => [cell]))
}

/** The same for a family, by name. */
export async function lookFamilyAkomodasi(
  act: Act,
  members: readonly { individu_id: string; fakta: Pick<IndividuFakta, 'nama_lengkap' | 'nama_pilihan'> }[],
): Promise<Section[]> {
  if (!MEETING.includes(act.actor.peran)) return []
  const needs = await findNeeds(
    act,
    members.map(({ individu_id }) => individu_id),
  )
  return toSections(
    members.flatMap(({ individu_id, fakta }) =>
      describeNeeds(act, needs.of(individu_id)).map((cell) => [shownName(fakta), cell]),
    ),
  )
}

function describeNeeds(act: Act, akomodasi: Akomodasi): Cell[] {
  const text = formatInstructions(act, akomodasi).join(' ')
  if (text === '') return []
  return [akomodasi.confirmedOn ? text : { text, tag: say('arahan.belum_dipastikan'), tone: 'info' }]
}

function toSections(rows: readonly Cell[][]): Section[] {
  return rows.length === 0 ? [] : [{ title: say('arahan.judul'), rows, isWordy: true }]
}
