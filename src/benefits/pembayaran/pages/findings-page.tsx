import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Cell, Link, Section } from '../../../core/perkara/look.ts'
import { PERAN_CARI } from '../../../core/petugas/petugas.ts'
import { linkReversal } from '../look-pembayaran.ts'
import {
  ANSWERED_ALONE,
  ASKED_OF_PAYER,
  FINDING_KINDS,
  type Finding,
  type FindingKind,
  isAmong,
  SHORTFALLS,
} from '../reconcile/line.ts'
import {
  countOpen,
  findTotals,
  listAnswered,
  type Listed,
  listOpen,
  mayList,
} from '../reconcile/list-findings.ts'
import { findOwnScheme, periodOf, type Scheme } from '../reconcile/scheme.ts'
import { formatPeriod, tellFindings, type Told } from '../reconcile/tell-findings.ts'
import { HOLDERS_KEPT, type StoredTotals } from '../reconcile/totals.ts'
import { lookQuestion } from '../reconcile/ask-payer.ts'
import { findFailures } from '../susulan/find-failures.ts'
import { decideAddress, roundAddress } from '../susulan/look-susulan.ts'
import { programAddress } from '../../program/public.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { withQuery } from '../../../core/perkara/queue/queue-address.ts'
import { RegionForm } from './region-form.tsx'
import { mayBegin, type Region } from './readers.ts'
import { meansExcluded } from '../meaning/meaning.ts'

interface Asked {
  scheme: Scheme
  region: Region
  periode: string
  /** Without it, the answered findings of every kind. */
  jenis: FindingKind | undefined
}

interface Counted extends Asked {
  totals: StoredTotals
  mayAnswer: boolean
}

interface Found {
  sections: Section[]
  note?: string | undefined
  acts: Link[]
}

/** A period's findings by name: the open ones of one kind, or the answered ones. */
export async function showFindings(act: Act, deps: PageDeps, asked: Asked): Promise<Shown> {
  const { scheme, region, periode, jenis } = asked
  const title = jenis ? say(`jenis_temuan.${jenis}`) : say('buku.dijawab')
  const { sections, note, acts } = await readFound(act, deps, asked)
  const kode_kabkota = region.choices.length > 0 ? scheme.kode_kabkota : undefined
  const body = (
    <>
      <p>
        <a href={programAddress(scheme.program, { periode, kode_kabkota })}>
          ‹ <Marked text={scheme.nama} />
        </a>
      </p>
      <div class="row">
        <h1>{title}</h1>
        {acts.map(({ href, text }) => (
          <a class="button quiet" href={href}>
            {text}
          </a>
        ))}
      </div>
      {!scheme.anggaran && <RegionForm region={region} kept={{ periode, ...(jenis && { jenis }) }} />}
      {note && <p class="dim">{note}</p>}
      <Sections sections={sections} isAlone={!note} />
    </>
  )
  return { title, body }
}

async function readFound(act: Act, deps: PageDeps, asked: Asked): Promise<Found> {
  const { scheme, periode, jenis } = asked
  if (scheme.kode_kabkota === '') return { sections: [], note: say('buku.pilih_daerah'), acts: [] }
  const totals = await findTotals(act, scheme, periode)
  if (!totals) return { sections: [], acts: [] }
  const mayAnswer =
    mayBegin(act, deps, 'resolveTemuan') && (await findOwnScheme(act, scheme.program)) !== null
  const counted = { ...asked, totals, mayAnswer }
  return jenis ? readOpen(act, counted, jenis) : readAnswered(act, counted)
}

async function readOpen(act: Act, counted: Counted, jenis: FindingKind): Promise<Found> {
  const { scheme, periode, totals, mayAnswer } = counted
  const told = await tellFindings(act, await listOpen(act, scheme, totals, jenis))
  const answerable = told.filter(({ finding }) => finding.owner !== 'susulan')
  const failures =
    act.actor.peran === 'kepala_opd' && answerable.length < told.length
      ? await findFailures(act, sql`p.program = ${scheme.program}`)
      : []
  const linkOf = ({ line, finding }: Told): Cell => {
    if (finding.owner !== 'susulan')
      return mayAnswer ? { href: answerAddress(counted, jenis, finding), text: say('buku.jawab') } : ''
    const failure = failures.find(
      (one) =>
        periodOf(scheme, periode).includes(one.periode) &&
        (one.keluarga_id === line.holder_id || one.individu_id === line.individu_id),
    )
    return failure ? { href: decideAddress(failure), text: say('decideSusulan') } : ''
  }
  const mayDecide = mayWriteOff(act, counted) && isAmong(SHORTFALLS, jenis) && answerable.length > 0
  const columns = [
    ...listColumns(),
    say('buku.laporan'),
    say('buku.tugas'),
    say('label.selanjutnya'),
    ...(mayDecide ? [say('buku.tidak_terutang')] : []),
  ]
  const rows = told.map((one) => [
    ...tellLine(act, one),
    linkReports(act, counted, one),
    tellDue(act, one.finding),
    linkOf(one),
    ...(mayDecide ? [one.finding.owner === 'susulan' ? '' : linkWriteOff(counted, one)] : []),
  ])
  const { count } = countOpen(totals, jenis)
  const mayAnswerAll =
    mayAnswer &&
    act.actor.peran !== 'operator_desa' &&
    answerable.length > 1 &&
    !isAmong(ANSWERED_ALONE, jenis)
  const unnamed = jenis === 'tidak_sampai' ? count - told.length : 0
  const unordered = told.filter(({ line }) => line.isUnordered).length
  const asksPayer = isAmong(ASKED_OF_PAYER, jenis) && mayAnswer && !scheme.anggaran && count > unordered
  return {
    sections: [
      ...(asksPayer ? [lookQuestion(scheme, periode, jenis)] : []),
      { title: formatPeriod(scheme, periode), columns, rows },
    ],
    note:
      count > HOLDERS_KEPT
        ? say('buku.terpotong', { jumlah: told.length, semua: count })
        : (explain(jenis, unnamed) ?? explainExcluded(told)),
    acts: [
      ...(mayAnswerAll ? [{ href: answerAddress(counted, jenis), text: say('buku.jawab_semua') }] : []),
      ...linkExcluded(act, counted, told),
    ],
  }
}

function linkReports(act: Act, { scheme, mayAnswer }: Counted, { line, reports }: Told): Cell {
  const last = line.reports.at(-1)
  const link = last && mayAnswer && linkReversal(act, scheme.program, last.of)
  return link
    ? { href: link.href, text: say('lihat_laporan.batalkan_terakhir', { laporan: reports }) }
    : reports
}

/** A local programme's debt is written off by an answer to its finding. */
function mayWriteOff({ actor }: Act, { scheme, mayAnswer }: Counted): boolean {
  return mayAnswer && actor.peran === 'kepala_opd' && !scheme.anggaran
}

/** The form that writes a line off, or takes that back. */
function linkWriteOff({ scheme }: Counted, { line, individu_id }: Told): Cell {
  const isDecided = Boolean(line.writeOff?.answer)
  if (!individu_id || (!isDecided && ['dibayar', 'gugur', 'tanpa_hak'].includes(line.state))) return ''
  const href = decideAddress({ individu_id, program: scheme.program, dari: line.periode })
  return { href, text: say(isDecided ? 'buku.buka_lagi' : 'buku.gugurkan') }
}

function linkExcluded(act: Act, counted: Counted, listed: readonly Listed[]): Link[] {
  const excluded = listed.filter(({ line }) => !line.writeOff && meansExcluded(line.reports.at(-1)?.of))
  if (!mayWriteOff(act, counted) || excluded.length < 2) return []
  const href = roundAddress({
    program: counted.scheme.program,
    periode: counted.totals.periode,
    sebab_susulan: 'dikeluarkan',
  })
  return [{ href, text: say('buku.gugurkan_dikeluarkan') }]
}

function explain(jenis: FindingKind, unnamed: number): string | undefined {
  if (jenis === 'tanpa_perintah') return say('lihat_laporan.tanpa_perintah')
  if (jenis === 'rekening_lain') return say('lihat_laporan.rekening_lain')
  if (jenis === 'sebelum_dibuka') return say('lihat_laporan.sebelum_dibuka')
  return unnamed > 0 ? say('buku.aduan_lain', { jumlah: unnamed }) : undefined
}

function explainExcluded(listed: readonly Listed[]): string | undefined {
  return listed.some(({ line }) => meansExcluded(line.reports.at(-1)?.of))
    ? say('buku.dikeluarkan')
    : undefined
}

/** With why it was written off where nobody decided that, and whether the money is still with the payer. */
function formatAnswered({ line, finding: { putusan } }: Listed): string {
  const writeOff = putusan?.hasil === 'gugur' ? line.writeOff : undefined
  const answer =
    writeOff && !writeOff.answer ? say('buku.gugur_meninggal') : say([`jawaban_temuan.${putusan?.hasil}`])
  return writeOff?.isUnreturned ? `${answer} (${say('buku.belum_kembali')})` : answer
}

async function readAnswered(act: Act, counted: Counted): Promise<Found> {
  const { scheme, periode, totals, mayAnswer } = counted
  const listed = await listAnswered(act, scheme, totals)
  const title = formatPeriod(scheme, periode)
  if (!listed) {
    const kinds = mayAnswer ? FINDING_KINDS.filter((jenis) => mayList(act, jenis)) : []
    const rows = kinds.map((jenis) => [
      say(`jenis_temuan.${jenis}`),
      { href: `${answerAddress(counted, jenis)}&jawaban_temuan=dibuka`, text: say('buku.buka_semua') },
    ])
    const columns = [say('jenis_temuan'), say('label.selanjutnya')]
    return { sections: [{ title, columns, rows }], note: say('buku.terlalu_besar'), acts: [] }
  }
  const shown = listed.slice(0, MOST_ANSWERED)
  const mayDecide = mayWriteOff(act, counted)
  const rows = (await tellFindings(act, shown)).map((one): Cell[] => {
    const { jenis } = one.finding
    return [
      ...tellLine(act, one),
      say(`jenis_temuan.${jenis}`),
      formatAnswered(one),
      mayAnswer && one.finding.owner !== 'susulan' && !one.finding.isDenied
        ? {
            href: answerAddress(counted, jenis, one.finding),
            text: say(one.line.carried ? 'buku.ubah_jawaban' : 'buku.buka_lagi'),
          }
        : '',
      ...(mayDecide ? [linkWriteOff(counted, one)] : []),
    ]
  })
  const columns = [
    ...listColumns(),
    say('jenis_temuan'),
    say('jawaban_temuan'),
    say('label.selanjutnya'),
    ...(mayDecide ? [say('buku.tidak_terutang')] : []),
  ]
  const cut = { jumlah: shown.length, semua: listed.length }
  const note = cut.jumlah < cut.semua ? say('buku.terpotong', cut) : undefined
  return { sections: [{ title, columns, rows }], note, acts: linkExcluded(act, counted, listed) }
}

const MOST_ANSWERED = 200

function listColumns(): string[] {
  return [say('nama'), say('desa'), say('buku.hak'), say('buku.dibayar')]
}

function tellLine({ actor }: Act, { nama, individu_id, desa, owed, paid }: Told): Cell[] {
  const mayOpen = individu_id !== null && PERAN_CARI.includes(actor.peran)
  return [mayOpen ? { text: nama, href: `/petugas/individu/${individu_id}` } : nama, desa, owed, paid]
}

/** A due time is the midnight after its last day. */
function tellDue({ now }: Act, { owner, due }: Finding): Cell {
  const peran = owner === 'susulan' ? 'kepala_opd' : owner
  if (!due) return say(`peran.${peran}`)
  const text = say('buku.tenggat', { peran, tanggal: formatTanggal(dateOf(new Date(due.getTime() - 1))) })
  return due <= now ? { text: `${text} `, tag: say('temuan.terlambat'), tone: 'bad' } : text
}

function answerAddress({ scheme, totals }: Counted, jenis: FindingKind, finding?: Finding): string {
  return withQuery('/petugas/pembayaran/resolveTemuan', {
    program: scheme.program,
    periode: totals.periode,
    jenis_temuan: jenis,
    temuan_id: finding?.temuan_id,
  })
}
