import { formatAngka } from '../../../platform/lib/words/format.ts'
import { RowTable } from '../../../platform/web/table-preview.tsx'
import type { Section } from '../../../core/perkara/look.ts'
import { toldSection } from '../../../core/perkara/tell-table.ts'
import type { Account } from '../account/account.ts'
import { type Family, tellFamily, tellPerson } from '../account/preview-families.ts'
import { columnLabel } from '../read/layout/column-names.ts'
import { DWELLING_WORDS } from '../read/values/dwelling-words.ts'

/** What the file has, and what becomes of it. */
export function lookAccount(account: Account | null, told: readonly string[]): Section[] {
  if (!account) return []
  const columns = ['Kolom di berkas', 'Baris terisi', 'Dibaca sebagai']
  return [toldSection(told), { title: 'Kolom berkas ini', columns, rows: listColumns(account.columns) }]
}

export function RereadLink({ at }: { at: string }) {
  return (
    <p class="govuk-body">
      <a class="govuk-link" href={`${at}/kolom`}>
        Lihat yang tidak dibaca, atau ubah cara berkas dibaca
      </a>
    </p>
  )
}

/** Those that are not read share the last row: an export may have a hundred. */
function listColumns(columns: Account['columns']): string[][] {
  const nameOf = ({ judul, isHidden }: Account['columns'][number]) =>
    `${judul}${isHidden ? ' (tersembunyi)' : ''}`
  const unread = columns.filter(({ kolom }) => kolom === '').map(nameOf)
  const read = columns
    .filter(({ kolom }) => kolom !== '')
    .map((one) => [nameOf(one), formatAngka('id', one.filled), columnLabel(one.kolom)])
  return unread.length > 0 ? [...read, [unread.join(' · '), '', 'tidak dibaca']] : read
}

/** What a family has once. It stands in the family's title while all members have the same. */
const OF_FAMILY = [
  'Alamat',
  'Desa',
  'Desil',
  ...Object.keys(DWELLING_WORDS).map(columnLabel),
  'Daya',
  'Luas lantai',
]
const FACT_OF: Readonly<Record<string, string>> = {
  hubungan_keluarga: 'Hubungan',
  disabilitas: 'Disabilitas',
  desil: 'Desil',
}

/** The first families as they will be stored. `asked`: columns whose meaning is still open, so no value is shown. */
export function Families({
  families,
  asked = [],
}: {
  families: readonly Family[]
  asked?: readonly string[]
}) {
  const open = asked.map((kolom) => FACT_OF[kolom])
  const isFateOpen = asked.includes('status_dasar') || asked.includes('tanggal_meninggal')
  const names = [
    ...new Set(families.flatMap(({ people }) => people.flatMap(({ facts }) => facts.map(([name]) => name)))),
  ]
  const valueOf = ({ facts }: Family['people'][number], name: string) => {
    const texts = facts.flatMap(([one, text]) => (one === name && text ? [text] : []))
    const value = (name === 'Menerima' ? texts.map(columnLabel) : texts).join(', ')
    return value !== '' && open.includes(name) ? 'menunggu jawaban' : value
  }
  const groups = families.map((family, n) => {
    const valuesOf = (name: string) => [...new Set(family.people.map((person) => valueOf(person, name)))]
    const shared = names.filter((name) => OF_FAMILY.includes(name) && valuesOf(name).length === 1)
    const facts = shared.flatMap((name) =>
      valuesOf(name).flatMap((value) => (value ? [`${name} ${value}`] : [])),
    )
    return {
      title: [tellFamily(family, n), ...facts].join(' · '),
      rows: family.people.map((person) => [
        person.isResident
          ? tellPerson(person)
          : `${person.nama} (${isFateOpen ? 'menunggu jawaban' : 'tidak disimpan'})`,
        ...names.map((name) => (shared.includes(name) ? '' : valueOf(person, name))),
      ]),
    }
  })
  return <RowTable id="keluarga" caption="Begini akan disimpan" head={['Nama', ...names]} groups={groups} />
}
