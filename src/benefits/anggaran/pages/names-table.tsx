import type { ComponentChildren, VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatAngka, formatPeriode } from '../../../platform/lib/words/format.ts'
import { DataTable, type TableColumn, maskNik } from '../../../platform/web/data-table.tsx'
import { Marked } from '../../../platform/web/in-language.tsx'
import { type TableQuery, readTableView } from '../../../platform/web/table-view.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import type { Link } from '../../../core/perkara/look.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { findingsAddress } from '../../pembayaran/public.ts'
import { programAddress } from '../../program/public.ts'
import { monitoringAddress } from '../kriteria/export-monitoring.ts'
import { hasKriteria } from '../kriteria/say-kriteria.ts'
import { type State, isOwner } from '../own-anggaran.ts'
import { type RoundCell, listColumnRounds } from '../read-rounds.ts'
import { formatTahap, namesAddress } from '../say-anggaran.ts'
import { CHANGES } from './change-ticked.ts'
import { comparesPhones } from './read-names.ts'
import { type Recipient, readRecipients } from './read-recipients.ts'
import type { Roster } from './read-roster.ts'
import { NAME_FILTERS, NAME_SORTS, selectNames } from './select-names.ts'

/** More rounds than this are headed by their months. */
const WIDE_ROUNDS = 6

/** One page of a programme's recipients and draft, for who `isServing`. Null while it has no names. */
export async function showNamesTable(
  act: Act,
  deps: PageDeps,
  state: State,
  roster: Roster,
  query: TableQuery & { periode?: string | undefined },
): Promise<VNode | null> {
  if (roster.rowsOf.size === 0) return null
  const { anggaran } = state
  const address = programAddress(anggaran.program, { periode: query.periode })
  const asked = readTableView(address, query, { sorts: NAME_SORTS, filters: NAME_FILTERS })
  const { ids, chips } = await selectNames(act, deps, state, roster, asked)
  const view = { ...asked, halaman: Math.min(asked.halaman, Math.max(1, Math.ceil(ids.length / asked.size))) }
  const end = view.halaman * view.size
  const people = await readRecipients(act, state, roster, ids.slice(end - view.size, end))
  const columns = [...listPersonColumns(deps, state, people), ...listRoundColumns(state)]
  const mayTake = isOwner(act, anggaran) && anggaran.ditetapkan
  const table = (
    <DataTable
      title={say('buku.penerima')}
      view={view}
      columns={columns}
      rows={people.map((one) => ({
        cells: columns.map(({ show }) => show(one)),
        tick: { value: one.individu_id, label: one.nama },
      }))}
      hasMore={ids.length > end}
      total={ids.length}
      chips={chips}
      actions={listActions(act, state)}
      tools={mayTake && <a href={`${namesAddress(anggaran.program)}.xlsx`}>{say('daftar_nama.unduh')}</a>}
    />
  )
  return (
    <>
      {table}
      {!comparesPhones(state) && <p class="dim">{say('daftar_nama.tanpa_telepon')}</p>}
      {mayTake && hasKriteria(anggaran) && (
        <p class="links">
          <a href={monitoringAddress(anggaran.program)}>{say('pemantauan.unduh')}</a>
          <span class="dim">{say('pemantauan.templat')}</span>
        </p>
      )}
    </>
  )
}

interface Column extends TableColumn {
  show: (one: Recipient) => ComponentChildren
}

function listPersonColumns(
  { wilayah }: PageDeps,
  { anggaran }: State,
  people: readonly Recipient[],
): Column[] {
  const columns: Column[] = [
    { text: say('tabel.kolom.nama'), sort: 'nama', show: showName },
    { text: say('tabel.kolom.nik'), show: showNik },
    anggaran.kode_desa
      ? {
          text: say('daftar_nama.alamat'),
          show: ({ payee }) => payee?.shown.alamat && <span lang="id">{payee.shown.alamat}</span>,
        }
      : {
          text: say('daftar_nama.desa'),
          sort: 'desa',
          show: ({ payee, kode_desa }) => payee && <span lang="id">{wilayah.nama(kode_desa)}</span>,
        },
  ]
  if (anggaran.lewat === 'bank') columns.push({ text: say('daftar_nama.rekening'), show: showAccount })
  if (people.some(showNotes)) columns.push({ text: say('tabel.kolom.keterangan'), show: showNotes })
  return columns
}

function showName({ individu_id, nama, payee }: Recipient): VNode {
  if (!payee) return <span class="dim">{nama}</span>
  return (
    <a href={`/petugas/individu/${individu_id}`} lang="id">
      {nama}
    </a>
  )
}

function showNik({ payee }: Recipient): VNode | undefined {
  const nik = payee?.shown.nik
  return payee && <span class="dim whole">{nik ? maskNik(nik) : say('daftar_nama.tanpa_nik')}</span>
}

function showAccount({ payee }: Recipient): string | undefined {
  if (!payee) return undefined
  return payee.rekening ? `…${payee.rekening.nomor.slice(-4)}` : say('daftar_nama.tunai')
}

/** Warnings always stand open. What the register lacks is folded once two officers have signed in spite of it. */
function showNotes({ status, notes, drafted, doubts, gaps }: Recipient): VNode | null {
  if ([status, notes, drafted, doubts, gaps].every(({ length }) => length === 0)) return null
  const lacking = gaps.length > 0 && <span class="dim">{gaps.join(' · ')}</span>
  return (
    <>
      {status.map((one) => (
        <>
          <span class="tag">{one}</span>{' '}
        </>
      ))}
      {notes.length > 0 && <span class="dim">{`${notes.join(' · ')} `}</span>}
      {drafted.map((one) => (
        <>
          <span class="tag info">{say('daftar_nama.saring.draf')}</span> <Marked text={one} />{' '}
        </>
      ))}
      {doubts.map((doubt) => (
        <>
          <span class="tag warn">{doubt}</span>{' '}
        </>
      ))}
      {drafted.length > 0 || !lacking ? (
        lacking
      ) : (
        <details>
          <summary>{say('daftar_nama.catatan', { jumlah: gaps.length })}</summary>
          {lacking}
        </details>
      )}
    </>
  )
}

function listRoundColumns(state: State): Column[] {
  const { anggaran } = state
  const all = listColumnRounds(state)
  if (all.length === 0) return []
  const marks = all.map(
    ({ tahap, periode }, at): Column => ({
      text: formatTahap(anggaran, tahap),
      short:
        anggaran.mendadak || all.length > WIDE_ROUNDS
          ? formatPeriode(bahasaShown(), periode).slice(0, 3)
          : say('buku.tahap_ke', { nomor: tahap }),
      kind: 'mark',
      show: ({ rounds }) => rounds[at] && showMark(anggaran, rounds[at]),
    }),
  )
  const received: Column = {
    text: say('daftar_nama.diterima'),
    sort: 'diterima',
    kind: 'number',
    show: ({ payee, rounds }) =>
      payee &&
      formatAngka(
        bahasaShown(),
        sumBy(rounds, ({ paid }) => paid),
      ),
  }
  return [...marks, received]
}

function showMark({ program }: Anggaran, { tone, text, jenis, periode }: RoundCell): VNode {
  if (jenis)
    return (
      <a class={`tag ${tone}`} href={findingsAddress(program, periode, jenis)}>
        {text}
      </a>
    )
  if (tone === 'paid' || tone === 'none') return <span class={tone} role="img" aria-label={text} />
  return <span class={`tag ${tone}`}>{text}</span>
}

function listActions(act: Act, { anggaran, frozen, draft }: State): Link[] {
  if (frozen || !isOwner(act, anggaran)) return []
  const isOffered = { ganti: true, ubah: true, hentikan: anggaran.ditetapkan, hapus: draft.length > 0 }
  return CHANGES.filter((change) => isOffered[change]).map((change) => ({
    href: `${namesAddress(anggaran.program)}/${change}`,
    text: say(change === 'hapus' ? 'dropPenerima' : `anggaran.${change}`),
  }))
}
