import { readFileSync } from 'node:fs'
import type { Act } from '../../platform/audit/act.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { formatPayeeName } from '../../core/kepesertaan/open-payees.ts'
import { describeOffice } from '../../core/export/letterhead.ts'
import type { Content, Row } from '../../core/export/write-file.ts'
import { findNeeds, type NeedsOf } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatInstructions } from '../../core/penduduk/akomodasi/instructions.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { findOwnName } from '../../core/petugas/petugas-store.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { findGoneReports, formatGoneReport, formatRupiah } from '../pembayaran/public.ts'
import type { State } from './own-anggaran.ts'
import type { Payable, Payout } from './read-payable.ts'
import { formatOwnRounds, formatSpan, type Joined, joinLines, type Span } from './joint-rounds.ts'
import { formatHandover, formatNikAndCard, formatStanding, isToPay, listNamed } from './say-payable.ts'
import { say, sayText } from '../../platform/lib/language.ts'
import { looseKey } from '../../core/penduduk/cells/cell.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { formatHandOut, keyOfHandOut } from './divide-lines.ts'
import { findShelters } from './kejadian/event-grants.ts'
import { findNoKkBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'

const TEMPLATE = readFileSync(new URL('tanda-terima.typ', import.meta.url), 'utf8')
const COLUMNS = [
  ['No.', 5],
  ['Nama', 24],
  ['NIK', 18],
  ['Alamat', 20],
  ['Jumlah', 15],
  ['Pengambil dan keterangan', 20],
  ['Tanda tangan atau cap jempol', 24],
] as const

/** What one download holds. */
export interface Taken extends Payout, Span {
  state: State
  isCopy: boolean
  isApart: boolean
  isLook: boolean
}

/** The order of a sheet, which its ticks follow: by hand-out, shelter, village and name. */
export async function sortForSheet(
  act: Act,
  anggaran: Anggaran,
  lines: readonly Payable[],
  isApart: boolean,
): Promise<{ shelters: Map<string, string>; sorted: Payable[] }> {
  const shelters = await findShelters(act, anggaran, anggaran.mendadak ? lines.map((one) => one.signed) : [])
  const turnOf = ({ handOut }: Payable): number => handOut?.pembagian_ke ?? 0
  const placeOf = ({ signed }: Payable): string => looseKey((!isApart && shelters.get(signed.nama_id)) || '')
  const sorted = lines.toSorted((a, b) => turnOf(a) - turnOf(b) || placeOf(a).localeCompare(placeOf(b), 'id'))
  return { shelters, sorted }
}

/** For each hand-out, a table for each village or shelter. The head's own list names no place. */
export async function describeSheet(act: Act, taken: Taken, wilayah: WilayahList): Promise<Content> {
  const { state, lines, unnamed, isCopy, isApart, isLook } = taken
  const { anggaran } = state
  const { shelters, sorted } = await sortForSheet(act, anggaran, lines, isApart)
  const rows = joinLines(taken, sorted, (one) => [isToPay(one), formatStanding(one)])
  const placeOf = ({ signed }: Payable): string =>
    shelters.get(signed.nama_id) || formatVillage(wilayah, anggaran.kode_desa ?? signed.kode_desa)
  const villages = groupPages(rows, (one) => (isApart ? '' : placeOf(one)))
  const office = await describeOffice(
    act,
    anggaran.kode_kabkota,
    (!isApart && anggaran.kode_desa) || undefined,
  )
  const marks = await readMarks(act, taken)
  const data = {
    ...office,
    judul: `${isCopy ? 'Salinan daftar' : 'Daftar'} tanda terima ${anggaran.nama}`,
    tahap: formatSpan(anggaran, taken),
    sumber: anggaran.sumber_dana,
    dicetak: `Dicetak ${formatTanggal(todayOf(act))} oleh ${await findOwnName(act)}.`,
    catatan: [
      isLook && say('penerima.bukan_untuk_bayar'),
      isCopy && 'Ini salinan. Jangan serahkan lagi bantuan yang sudah ditandatangani di lembar sebelumnya.',
      isApart && sayText('kantor.salur.rahasia'),
      marks.size > 0 && say('salur.dilaporkan_lembar'),
      anggaran.kode_desa && unnamed > 0 && say('salur.lembar.pergi', { jumlah: unnamed }),
    ].filter(Boolean),
    bagian: villages.map(([tempat, own]) => ({
      tempat,
      jenis: shelters.get(own[0]?.[0].signed.nama_id ?? '') ? 'Tempat' : 'Desa/kelurahan',
      ...describeVillage(state, own),
    })),
  }
  // strangers sign a shelter's sheet too
  const brought = lines.filter((one) => isBrought(one) && !shelters.has(one.signed.nama_id))
  const needs = await findNeeds(
    act,
    brought.map(({ signed }) => signed.individu_id),
  )
  // on the head's own list a card would lead to the family that somebody has left; a shelter's needs none
  const cards = await findNoKkBulk(
    act,
    isApart || shelters.size > 0 ? [] : lines.map(({ signed }) => signed.individu_id),
  )
  const tables = villages.map(([tempat, own]) => ({
    name: tempat,
    columns: COLUMNS,
    rows: own.map((row, at) =>
      formatRow({ ...taken, cards }, row, at + 1, [
        marks.get(row[0].signed.individu_id) ?? '',
        ...(shelters.has(row[0].signed.nama_id) && isBrought(row[0])
          ? []
          : formatForSheet(act, needs, row[0])),
      ]),
    ),
  }))
  return { tables, print: { template: TEMPLATE, data: () => data } }
}

function groupPages(rows: readonly Joined[], placeOf: (one: Payable) => string): [string, Joined[]][] {
  const handOuts = Map.groupBy(rows, ([one]) => keyOfHandOut(one.handOut))
  return [...handOuts.values()].flatMap((own) => [...Map.groupBy(own, ([one]) => placeOf(one))])
}

/** By payee, the unconfirmed reports of a death or move that neighbours may read. */
async function readMarks(act: Act, { state, lines }: Taken): Promise<Map<string, string>> {
  const individuIds = lines.filter(isToPay).map(({ signed }) => signed.individu_id)
  const reports = await findGoneReports(act, { kode_kabkota: state.anggaran.kode_kabkota, individuIds })
  const readable = [...reports].filter(([, { isOfficeOnly }]) => !isOfficeOnly)
  return new Map(readable.map(([id, report]) => [id, formatGoneReport(report)]))
}

function isBrought({ kuasa }: Payable): boolean {
  return kuasa?.cara_terima === 'diantar' || kuasa?.isDeliveryAsked === true
}

function formatVillage(wilayah: WilayahList, kode_desa: string): string {
  return wilayah.path(kode_desa).slice(-2).toReversed().join(', Kecamatan ')
}

/** Neighbours sign the same sheet, so it says no more than she lets the village read. */
function formatForSheet({ actor }: Act, needs: NeedsOf, one: Payable): string[] {
  const reader = { actor: { ...actor, peran: 'operator_desa' as const } }
  const instructions = formatInstructions(reader, needs.of(one.signed.individu_id))
  return [formatHandover(reader, one, needs), instructions.join(' ').replace(/\.$/, '')]
}

function describeVillage({ anggaran, signed }: State, rows: readonly Joined[]): object {
  const decrees = new Set(rows.flat().map((one) => one.signed.sk_id))
  const toPay = rows.filter(([one]) => isToPay(one))
  const rupiah = formatRupiah(sumBy(toPay.flat(), ({ jumlah }) => jumlah))
  const handOut = rows[0]?.[0].handOut
  return {
    pembagian: handOut ? formatHandOut(handOut) : '',
    dasar: signed
      .filter(({ sk_id }) => decrees.has(sk_id))
      .map(({ nomor, tanggal }) => `${nomor} tanggal ${formatTanggal(tanggal ?? '')}`)
      .join('; '),
    jumlah: `Untuk diserahkan: ${toPay.length} bantuan, ${anggaran.barang ? 'senilai ' : ''}${rupiah}`,
  }
}

function formatRow(
  {
    state: { anggaran },
    dari,
    tahap,
    isApart,
    isLook,
    cards,
  }: Taken & { cards: ReadonlyMap<string, string> },
  row: Joined,
  nomor: number,
  handover: readonly string[],
): Row {
  const [one] = row
  const { payee } = one
  const rupiah = formatRupiah(sumBy(row, ({ jumlah }) => jumlah))
  const rounds = formatOwnRounds(anggaran, { dari, tahap }, row)
  const remarks = [
    isApart && `Kode ${kodeOf(one.signed.nama_id)}`,
    rounds && `Untuk ${rounds}`,
    ...handover,
    formatStanding(one),
  ]
  const times = row.length > 1 ? `${row.length} × ` : ''
  const amount = anggaran.barang ? `${times}${anggaran.barang} (${rupiah})` : rupiah
  const cells = [
    nomor,
    formatPayeeName(payee),
    formatNikAndCard(payee, cards.get(one.signed.individu_id)),
    isApart ? '' : (payee.shown.alamat ?? ''),
    isToPay(one) ? amount : '',
    remarks.filter(Boolean).join('. '),
    isToPay(one) && !isLook ? `${nomor}.` : '',
  ]
  return { cells, people: listNamed(one) }
}
