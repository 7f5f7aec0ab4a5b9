import { SMALLEST } from '../../../core/disclosure/small-cells.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { formatMinute } from '../../../core/periode/clock.ts'
import { addUp, findWorst, type Shown as ShownStation, showStation, type Station } from '../progress.ts'
import type { Progress } from '../progress-store.ts'

export const PROGRESS = '/petugas/kemajuan'

interface ProgressPageProps {
  progress: Progress
  /** The work that the inbox counts. */
  work: preact.ComponentChildren
  now: Date
  namaOf: (kode: string) => string
  /** The regions above the shown one, as far as the officer may see. */
  above: readonly string[]
  /** This year's objections that were closed as discriminatory. */
  dismissed: number
  /** Who takes the next step from a status. */
  ownerOf: (station: Pick<Station, 'jenis' | 'status'>) => string
  /** Where this officer can open the cases of a status. */
  hrefOf: (station: Pick<Station, 'jenis' | 'status'>) => string | undefined
}

/** How many of the worst places are named. */
const WORST = 3

/** What waits where and for how long, who is late, and what would help. */
export function showProgress(props: ProgressPageProps): Shown {
  const { progress, namaOf, above } = props
  const { kode, total, dihitung, isPublicRule } = progress
  const title = say('kemajuan.di', { nama: namaOf(kode) })
  const body = (
    <>
      <div class="row">
        {above.map((one) => (
          <a href={placeHref(one)}>{`‹ ${namaOf(one)}`}</a>
        ))}
      </div>
      <div class="row">
        <h1>{title}</h1>
        <span class="dim">
          {dihitung ? say('kemajuan.dihitung', { kapan: formatMinute(dihitung) }) : say('kemajuan.belum')}
        </span>
        <span class="row last">
          {['csv', 'xlsx'].map((type) => (
            <a class="plain" href={`${PROGRESS}.${type}${kode === '' ? '' : `?wilayah=${kode}`}`}>
              {say(`kemajuan.${type}`)}
            </a>
          ))}
        </span>
      </div>
      {props.work}
      <p class="dim">{say(isPublicRule ? 'kemajuan.tertutup' : 'kemajuan.sekeluarga')}</p>
      {total.length === 0 ? dihitung && <p>{say('kemajuan.kosong')}</p> : <Tables {...props} />}
      {props.dismissed > 0 && <p>{say('kemajuan.diskriminatif', { jumlah: props.dismissed })}</p>}
    </>
  )
  return { title, body }
}

function Tables(props: ProgressPageProps) {
  const { progress, now, namaOf } = props
  const { inside, total, isPublicRule } = progress
  const places = addUp(inside, ({ kode }) => kode)
  const show = (list: readonly Station[]) =>
    list
      .toSorted((a, b) => b.terlambat - a.terlambat || b.jumlah - a.jumlah)
      .map((one) => showStation(one, now, isPublicRule))
  return (
    <>
      <Help {...props} />
      <div class="split">
        <Table
          title={say('kemajuan.pekerjaan')}
          first={say('kolom.keadaan')}
          rows={show(total)}
          nameOf={(row) => <StatusCell {...props} row={row} />}
        />
        {places.length > 0 && (
          <Table
            title={say('kemajuan.tempat')}
            first={say('kolom.tempat_kerja')}
            rows={show(places)}
            nameOf={({ kode }) => <a href={placeHref(kode)}>{namaOf(kode)}</a>}
          />
        )}
      </div>
    </>
  )
}

function placeHref(kode: string): string {
  return kode === '' ? PROGRESS : `${PROGRESS}?wilayah=${kode}`
}

/** The places where most cases are late: whose turn it is there, and what would help. */
function Help({ progress, now, namaOf, ownerOf }: ProgressPageProps) {
  const { inside, total, isPublicRule } = progress
  const worst = findWorst(inside.length > 0 ? inside : total, WORST)
    .map((one) => showStation(one, now, isPublicRule))
    .filter(({ terlambat }) => terlambat !== null)
  if (worst.length === 0) return <p>{say(isPublicRule ? keyOfFew(total) : 'kemajuan.lancar')}</p>
  return (
    <section class="card">
      <h2>{say('kemajuan.membantu')}</h2>
      <ol>
        {worst.map((one) => (
          <li>
            <strong>{`${namaOf(one.kode)}: `}</strong>
            {say('kemajuan.macet', {
              ...{ jumlah: one.terlambat ?? 0, jenis: say(`jenis.${one.jenis}`), hari: one.hari ?? 0 },
              ...{ keadaan: say(`status.${one.status}`), oleh: ownerOf(one) },
            })}{' '}
            {say([
              `bantu.${one.jenis}.${one.status}`,
              `bantu.${one.status}`,
              ownerOf(one) === say('kemajuan.otomatis') ? 'bantu.otomatis' : 'bantu.umum',
            ])}
          </li>
        ))}
      </ol>
    </section>
  )
}

/** No single work in a single place has ten late cases, but a row of the tables adds up several and may. */
function keyOfFew(total: readonly Station[]): string {
  const late = sumBy(total, ({ terlambat }) => terlambat)
  return late < SMALLEST ? 'kemajuan.sedikit_terlambat' : 'kemajuan.tersebar'
}

function StatusCell({ row, ownerOf, hrefOf }: ProgressPageProps & { row: ShownStation }) {
  const href = hrefOf(row)
  const text = `${say(`jenis.${row.jenis}`)}: ${say(`status.${row.status}`)}`
  return (
    <>
      {href === undefined ? text : <a href={href}>{text}</a>}
      <span class="hint">{ownerOf(row)}</span>
    </>
  )
}

interface TableProps {
  title: string
  first: string
  rows: readonly ShownStation[]
  nameOf: (row: ShownStation) => preact.ComponentChildren
}

function Table({ title, first, rows, nameOf }: TableProps) {
  return (
    <div class="slide" tabIndex={0} role="region" aria-label={title}>
      <table>
        <caption>{title}</caption>
        <thead>
          <tr>
            <th scope="col">{first}</th>
            {['menunggu_jumlah', 'terlambat', 'paling_lama'].map((key) => (
              <th scope="col" class="n">
                {say(`kolom.${key}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr>
              <td>{nameOf(row)}</td>
              <td class="n">{tellCount(row.jumlah)}</td>
              <td class="n">
                {row.terlambat ? (
                  <span class="tag bad">{tellCount(row.terlambat)}</span>
                ) : (
                  tellCount(row.terlambat)
                )}
              </td>
              <td class="n">{row.hari === null ? '–' : say('menunggu_hari', { hari: row.hari })}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function tellCount(count: number | null): string {
  return count === null ? say('kemajuan.sedikit') : formatAngka(bahasaShown(), count)
}
