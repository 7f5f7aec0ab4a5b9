import { readFileSync } from 'node:fs'
import { type Act, requireTugas } from '../../platform/audit/act.ts'
import { say, showIn } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import type { Row } from '../../core/export/write-file.ts'
import { defineExport } from '../../core/export/define-export.ts'
import { findNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import type { Akomodasi } from '../../core/penduduk/akomodasi/akomodasi.ts'
import { formatInstructions } from '../../core/penduduk/akomodasi/instructions.ts'
import { shownName } from '../../core/penduduk/individu.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { readKejadian } from './details.ts'
import { DAMAGE, type Emergency, URGENT_NEEDS } from './emergency.ts'
import { type Evacuee, type EventFamily, readEmergencies, readEventFamilies } from './event-families.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'

const TEMPLATE = readFileSync(new URL('needs.typ', import.meta.url), 'utf8')
const COLUMNS = [
  ['Nama', 22],
  ['Umur', 6],
  ['Keluarga dari', 20],
  ['Tempat sekarang', 24],
  ['Desa', 16],
  ['Kebutuhan mendesak', 24],
  ['Cara menemuinya', 30],
  ['Kerusakan rumah', 14],
] as const

/** Somebody on an event's list, with all that they need. */
export interface NeedyEvacuee {
  person: Evacuee
  family: EventFamily
  emergency: Emergency
  akomodasi: Akomodasi
}

/** The people of an event who need something, most urgent first. It stays in the social office, and has no sealed person. */
export const exportEventNeeds = defineExport('kejadian_kebutuhan', {
  path: '/petugas/pendataan/:kejadian_id/kebutuhan.:bentuk',
  roles: ['verifikator', 'kepala_opd'],
  people: { purpose: 'penyaluran' },
  formats: ['pdf', 'xlsx', 'csv'],
  params: { kejadian_id: Uuid },
  async open(act, { kejadian_id }, wilayah) {
    const event = (await readKejadian(act, [kejadian_id])).get(kejadian_id)
    if (!event) throw new Problem('halaman.tidak_ada')
    const { kode_kabkota, nama } = event
    requireTugas(act, kode_kabkota)
    const families = await withScope(act, SCOPE.decrees, () =>
      readEventFamilies(act, kejadian_id, kode_kabkota),
    )
    const all = await readEventNeeds(
      act,
      families.filter(({ members, twin }) => !members[0].isSealed && !twin?.members[0].isSealed),
    )
    const needy = all.filter(
      ({ emergency, akomodasi }) => emergency.mendesak?.length || akomodasi.needs.length,
    )
    const rows = showIn('id', () => needy.map((one) => formatRow(act, one, wilayah)))
    const data = {
      judul: `Kebutuhan mendesak: ${nama}`,
      dicetak: formatTanggal(todayOf(act)),
      semua: all.length,
    }
    return {
      name: `kebutuhan-${kodeOf(kejadian_id)}`,
      kode_kabkota,
      from: '/petugas/pendataan',
      tables: [{ name: 'Kebutuhan', columns: COLUMNS, rows }],
      print: { template: TEMPLATE, data: () => data },
    }
  },
})

/** Everybody of these families: medicine first, then pregnancy, infants, who cannot go out, and the worst houses. */
export async function readEventNeeds(act: Act, families: readonly EventFamily[]): Promise<NeedyEvacuee[]> {
  const people = families.flatMap(({ members }) => members)
  const emergencies = await readEmergencies(act, people)
  const needs = await findNeeds(
    act,
    people.map((one) => one.individu_id),
  )
  const all = families.flatMap((family) =>
    family.members.map((person) => ({
      person,
      family,
      emergency: emergencies.get(person.individu_id) ?? {},
      akomodasi: needs.of(
        person.individu_id,
        person.listings.map((one) => one.perkara_id),
      ),
    })),
  )
  const rankOf = ({ emergency, akomodasi }: NeedyEvacuee): string =>
    [
      ...URGENT_NEEDS.map((need) => emergency.mendesak?.includes(need)),
      akomodasi.needs.includes('di_rumah'),
      ...DAMAGE.map((one) => emergency.kerusakan === one),
    ]
      .map((has) => (has ? 0 : 1))
      .join('')
  return all.toSorted((a, b) => rankOf(a).localeCompare(rankOf(b)))
}

function formatRow(
  act: Act,
  { person, family, emergency, akomodasi }: NeedyEvacuee,
  wilayah: WilayahList,
): Row {
  const { tanggal_lahir, kode_desa } = person.fakta
  const { tempat = '', kerusakan, mendesak = [] } = emergency
  const [payee] = family.members
  const cells = [
    shownName(person.fakta) + (person.isDead ? ' (tercatat meninggal, periksa)' : ''),
    tanggal_lahir && Number.parseInt(todayOf(act), 10) - Number.parseInt(tanggal_lahir, 10),
    shownName(payee.fakta),
    tempat,
    wilayah.nama(kode_desa),
    mendesak.map((need) => say(`kebutuhan_mendesak.${need}`)).join(', '),
    formatInstructions(act, akomodasi).join(' '),
    kerusakan ? say(`kerusakan.${kerusakan}`) : 'Belum diketahui',
  ]
  return { cells, people: [...new Set([person, payee])].map(({ individu_id }) => ({ individu_id })) }
}
