import { KEPERLUAN_ORANG, type KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { say } from '../../../platform/lib/language.ts'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import type { ColumnKey } from '../../../measures/bnba/columns.ts'
import type { BnbaRow } from '../../../measures/bnba/describe.ts'
import { type Filter, VILLAGE_DIGITS } from '../../../measures/bnba/filter.ts'
import type { Page } from '../../../measures/bnba/rows.ts'
import { PAGE_ROWS, SHOWN_COLUMNS } from '../../../measures/bnba/show-names.ts'
import { sayCell, sayColumn } from '../../../measures/bnba/words.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { ButtonRow, RowList } from '../../../platform/web/office/row.tsx'
import { TICKS_FORM } from './act/act-pages.tsx'
import { BNBA, hrefOf } from '../../../measures/bnba/pages/address.ts'
import { HiddenFilter } from '../../../measures/bnba/pages/filter-form.tsx'

/** Stands where the names will. */
export function AskPurpose({ filter }: { filter: Filter }) {
  return (
    <form class="card" action={BNBA}>
      <h2>{say('bnba.untuk_apa')}</h2>
      <HiddenFilter filter={filter} />
      <RowList>
        {KEPERLUAN_ORANG.map((keperluan) => (
          <ButtonRow name="keperluan" value={keperluan} title={say(`bnba.keperluan.${keperluan}`)} />
        ))}
      </RowList>
      <p class="hint">{say('orang.dicatat')}</p>
    </form>
  )
}

interface NamesProps {
  filter: Filter
  total: number
  /** The officer may take the list along. */
  hasFiles: boolean
  names: Page
  keperluan: KeperluanOrang
}

/** One page of names. Each leads to its family under the same purpose. */
export function NamesTable({ filter, total, hasFiles, names: { rows, next }, keperluan }: NamesProps) {
  const isVillage = filter.wilayah.length === VILLAGE_DIGITS
  const columns = SHOWN_COLUMNS[filter.unit].filter((key) => key !== 'nama' && !(isVillage && key === 'desa'))
  const first: ColumnKey = filter.unit === 'keluarga' ? 'kepala' : 'nama'
  return (
    <>
      {total > PAGE_ROWS && (
        <p>
          {say('bnba.sebagian', { jumlah: rows.length, semua: total })}{' '}
          {hasFiles && <a href="#bawa">{say('bnba.ke_berkas')}</a>}
        </p>
      )}
      <div class="slide" tabIndex={0} role="region" aria-label={say('bnba.kolom.nama')}>
        <table class="stack names">
          <thead>
            <tr>
              {[first, ...columns].map((key) => (
                <th scope="col">{sayColumn(key, filter.unit)}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <Row row={row} columns={columns} filter={filter} keperluan={keperluan} />
            ))}
          </tbody>
        </table>
      </div>
      {next !== null && (
        <p>
          <a href={hrefOf(filter, { keperluan, sesudah: next })}>{say('halaman_berikutnya')}</a>
        </p>
      )}
    </>
  )
}

type RowProps = Pick<NamesProps, 'filter' | 'keperluan'> & { row: BnbaRow; columns: readonly ColumnKey[] }

function Row({ row: { individu_id, values }, columns, filter, keperluan }: RowProps) {
  const textOf = (key: ColumnKey): string =>
    sayCell(key, values[key] ?? null) || say('bnba.nilai.tidak_diketahui')
  return (
    <tr>
      <td>
        {!filter.dilindungi && (
          <input
            type="checkbox"
            form={TICKS_FORM}
            name="pilih"
            value={individu_id}
            aria-labelledby={`nama-${individu_id}`}
          />
        )}
        <a href={familyHref(individu_id, keperluan)} id={`nama-${individu_id}`}>
          <Marked text={textOf('nama')} />
        </a>
      </td>
      {columns.map((key) => (
        <td data-kolom={sayColumn(key, filter.unit)} class={values[key] === null ? 'dim' : undefined}>
          <Marked text={textOf(key)} />
        </td>
      ))}
    </tr>
  )
}
