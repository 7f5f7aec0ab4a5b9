import type { ComponentChildren } from 'preact'
import type { Problem } from '../../../platform/lib/problem.ts'
import { KEGIATAN } from '../../../benefits/pengesahan/pengesahan.ts'
import type { HandOver } from '../../../benefits/pengesahan/hand-over-state.ts'
import type { PengesahanRow } from '../../../benefits/pengesahan/pengesahan-store.ts'
import type {
  BatchCase,
  BatchPeople,
  SentLetter,
  SomeCases,
} from '../../../benefits/pengesahan/read-batch.ts'
import { formatPeriode, formatTanggal } from '../../../core/periode/calendar.ts'
import type { OfficeAct } from '../../../core/perkara/act.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { formatMinute } from '../frame/clock.ts'
import { type Frame, OfficePage } from '../frame/frame.tsx'
import { Sections } from '../frame/sections.tsx'
import { say } from '../frame/words.ts'

interface BatchPageProps {
  frame: Frame
  batch: PengesahanRow
  people: BatchPeople
  sent: SentLetter | null
  /** Why the uploaded letter can't endorse the batch now. */
  problem: Problem | null
  /** This officer may be the second one. */
  isMine: boolean
  gone: SomeCases
  leftOut: SomeCases
  /** Districts, villages or cases, depending on the requested place. */
  places: readonly (readonly Cell[])[]
  /** A place was chosen, so the page needs a link back to all. */
  isPlace: boolean
  /** That place is a village, so its rows are people. */
  isVillage: boolean
  /** For a list of people who leave: whom it hits. */
  leaving: readonly Section[]
  /** The possible acts on the batch in its current status. */
  acts: readonly OfficeAct[]
  villageOf: (kode: string) => string
  caseOf: (perkara_id: string) => Cell
  /** When this officer looked at the batch before. */
  since: Date | null
  /** Of an endorsed batch, while the ministry is not on the installation. */
  handOver: HandOver | null
}

/**
 * What a letter covers, which cases are left out and why, and the progress of its signature.
 */
export function BatchPage(props: BatchPageProps) {
  const { frame, batch, acts, gone, leftOut, places, isPlace, since } = props
  const { pengesahan_id, kegiatan, periode } = batch
  const status = props.handOver ? 'disahkan' : batch.status
  const title = say('batch', { kegiatan: KEGIATAN[kegiatan].nama, bulan: formatPeriode(periode) })
  const columns = props.isVillage
    ? [say('nama'), say('batch.keadaan')]
    : [say('kolom.tempat'), say('kolom.usulan')]
  return (
    <OfficePage frame={frame} title={title}>
      <div class="row">
        <h1>{title}</h1>
        <span class={`tag ${status === 'beku' ? 'warn' : status === 'bubar' ? '' : 'good'}`}>
          {say(`batch.${status}`)}
        </span>
        {acts.map(({ tindakan }) => (
          <a
            {...(tindakan !== 'dissolveBatch' && { class: 'button' })}
            href={`/petugas/pengesahan/${tindakan}?pengesahan_id=${pengesahan_id}`}
          >
            {say(tindakan)}
          </a>
        ))}
      </div>
      {since && <p class="dim">{say('batch.dilihat', { kapan: formatMinute(since) })}</p>}
      <Sent {...props} />
      {status === 'disahkan' && <Onward {...props} />}
      <Sections sections={[summaryOf(props), ...props.leaving]} />
      {status !== 'bubar' && (
        <>
          <Changes {...props} some={gone} title="batch.keluar" none="batch.tetap" why={statusOf} />
          <Changes {...props} some={leftOut} title="batch.tertinggal" none="batch.lengkap" why={reasonOf}>
            {status === 'beku' && <p class="dim">{say('batch.ikut')}</p>}
          </Changes>
        </>
      )}
      {isPlace && <a href={`/petugas/pengesahan/${pengesahan_id}`}>{say('batch.semua_tempat')}</a>}
      <Sections sections={[{ title: say('batch.tempat'), columns, rows: places }]} />
    </OfficePage>
  )
}

/** How an endorsed list reaches the ministry. */
function Onward({ frame, batch, handOver }: BatchPageProps) {
  if (!handOver) return batch.kegiatan === 'kelayakan' ? null : <p class="note info">{say('batch.segera')}</p>
  const { menunggu, diserahkan, tanggal } = handOver
  return (
    <>
      {tanggal !== null && (
        <p class="note good">
          {say('batch.diserahkan', { jumlah: diserahkan, hari: formatTanggal(tanggal) })}
        </p>
      )}
      {menunggu > 0 && (
        <p class="note warn">
          {say('batch.belum_diserahkan', { jumlah: menunggu })}{' '}
          {frame.officer.peran !== 'penandatangan' && (
            <a href="/petugas/penyerahan">{say('noun.penyerahan')}</a>
          )}
        </p>
      )}
    </>
  )
}

/** The facts that are also on the letter, and the status of the signature in plain words. */
function summaryOf(props: BatchPageProps): Section {
  const { batch, people, gone } = props
  const { pengesahan_id, jumlah, kode_cek, created_at, nomor_surat, tanggal_surat } = batch
  const { tanda_tangan, cap_waktu } = batch
  const frozen = { kapan: formatMinute(created_at), nama: people.dibekukan ?? say('batch.sistem') }
  const count = { jumlah: jumlah.toLocaleString('id'), keluar: gone.jumlah.toLocaleString('id') }
  const letter =
    nomor_surat === null || tanggal_surat === null
      ? say('batch.belum_dicetak')
      : {
          text: say('batch.surat_isi', { nomor: nomor_surat, tanggal: formatTanggal(tanggal_surat) }),
          href: `/petugas/pengesahan/${pengesahan_id}/surat.pdf`,
        }
  return {
    title: say('batch.ringkas'),
    rows: [
      [say('batch.jumlah'), gone.jumlah === 0 ? count.jumlah : say('batch.sisa', count)],
      [say('batch.kode_cek'), kode_cek],
      [say('batch.dibekukan'), say('batch.oleh', frozen)],
      [say('batch.surat'), letter],
      ...(nomor_surat === null ? [] : [[say('batch.tanda_tangan'), tellSignature(props)]]),
      ...(tanda_tangan === 'elektronik'
        ? [[say('batch.cap_waktu'), cap_waktu ? formatMinute(cap_waktu) : say('batch.tanpa_cap_waktu')]]
        : []),
    ],
  }
}

function tellSignature({ batch, people, sent, problem }: BatchPageProps): Cell {
  const { pengesahan_id, tanda_tangan } = batch
  const { penandatangan, pembanding, disahkan } = people
  const values = { nama: penandatangan ?? '', pembanding: pembanding ?? '', disahkan: disahkan ?? '' }
  const href = `/petugas/pengesahan/${pengesahan_id}/bertanda-tangan`
  if (tanda_tangan === 'elektronik' && batch.sidik_kunci === null)
    return { text: say('batch.sah.lama', values), href }
  if (tanda_tangan !== null) return { text: say(`batch.sah.${tanda_tangan}`, values), href }
  if (problem) return { text: `${problem.message} ${problem.langkah}`, href }
  if (sent) return { text: say(`batch.terkirim.${sent.tanda_tangan}`, values), href }
  return say('batch.menunggu_tanda_tangan', values)
}

/** The letter sent by the first officer: the second one looks at the same file and endorses. */
function Sent({ batch, sent, problem, isMine }: BatchPageProps) {
  if (!sent || problem) return null
  const values = { nama: sent.nama, kapan: formatMinute(sent.waktu) }
  if (!isMine) return <p class="note info">{say('batch.orang_lain', values)}</p>
  return (
    <form
      method="post"
      action="/petugas/pengesahan/recordPengesahan"
      enctype="multipart/form-data"
      class="card"
    >
      <p>{say('batch.ambil', values)}</p>
      <p>
        <a href={`/petugas/pengesahan/${batch.pengesahan_id}/bertanda-tangan`}>{say('batch.berkas')}</a>
      </p>
      <input type="hidden" name="peristiwa_id" value={sent.usul_id} />
      <button class="send">{say('batch.sahkan')}</button>
    </form>
  )
}

function Changes(
  props: Pick<BatchPageProps, 'batch' | 'villageOf' | 'caseOf' | 'since'> & {
    some: SomeCases
    title: string
    none: string
    why: (one: BatchCase, batch: PengesahanRow) => string
    children?: ComponentChildren
  },
) {
  const { some, title, none, why, batch, villageOf, caseOf, since, children } = props
  const { jumlah, cases } = some
  if (jumlah === 0) return <p>{say(none)}</p>
  const columns = [say('nama'), ...['desa', 'mengapa', 'tanggal'].map((name) => say(`kolom.${name}`))]
  const rows = cases.map((one): Cell[] => [
    caseOf(one.perkara_id),
    ...[villageOf(one.kode_desa), why(one, batch)],
    since && one.waktu > since
      ? { text: `${formatMinute(one.waktu)} `, tag: say('batch.baru'), tone: 'warn' }
      : formatMinute(one.waktu),
  ])
  return (
    <>
      <Sections sections={[{ title: say(title, { jumlah: jumlah.toLocaleString('id') }), columns, rows }]} />
      {jumlah > cases.length && <p class="dim">{say('batch.terbaru', { jumlah: cases.length })}</p>}
      {children}
    </>
  )
}

function statusOf({ status }: BatchCase): string {
  return say(`status.${status}`)
}

function reasonOf({ periode }: BatchCase, batch: PengesahanRow): string {
  if (periode > batch.periode) return say('batch.sebab.bulan', { bulan: formatPeriode(periode) })
  return say([`batch.sebab.sesudah.${batch.kegiatan}`, 'batch.sebab.sesudah'])
}
