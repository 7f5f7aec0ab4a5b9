import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { LIMITS } from '../../platform/lib/limits.ts'
import { sum, sumBy } from '../../platform/lib/sum.ts'
import type { Run } from '../../core/export/define-export.ts'
import type { Cell, Row, Table } from '../../core/export/write-file.ts'
import { findDeaths } from '../../core/kepesertaan/payee/deaths.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import {
  type AccountLine,
  addAmounts,
  AMOUNTS,
  BATCH,
  createTotals,
  findEndingDay,
  type FindingKind,
  formatAnswer,
  formatEarlier,
  formatEnding,
  formatOfficers,
  isPaidToOther,
  openPeriod,
  payeeOf,
  tellStatus,
  type Totals,
  walkAccount,
} from '../pembayaran/public.ts'
import { type CheckName, CHECKS, type Hit } from './checks.ts'
import type { Laporan } from './laporan.ts'
import type { FileNumbers } from './read-reports.ts'
import { readPeople, readRecipients, withPeople } from './read-people.ts'
import { AMOUNT_WIDTHS, amountCells, columnsOf, formatRound, formatVillage } from './summary.ts'
import { type Tally, tallyPeriods } from './tally.ts'

interface Source {
  laporan: Laporan
  tally: Tally
  numbers: FileNumbers
  wilayah: WilayahList
}

const WHO = { nama: 30, nik: 19, desa: 30 }
/** Lines may have been added since they were last counted. */
const ROOMY_SHEET = LIMITS.sheetRows / 2

/** The sheets with names, in the order in which they must be written: the recipients' fill the tally. */
export function describeNamed(source: Source): Table[] {
  const { laporan, tally } = source
  const lines = sumBy(laporan.stored, ({ states }) => sum(Object.values(states)))
  const groups = lines > ROOMY_SHEET ? laporan.periods.map((periode) => [periode]) : [laporan.periods]
  const recipients = groups.map(
    (periods): Table => ({
      name: [say('lpj.kolom.penerima'), ...(groups.length > 1 ? periods : [])].join(' '),
      columns: columnsOf({
        tahap: 24,
        ...WHO,
        keadaan: 22,
        ...AMOUNT_WIDTHS,
        temuan: 30,
        laporan: 50,
        catatan: 50,
      }),
      rows: (run) => listRecipients(run, source, periods),
    }),
  )
  const findings = groups.map(
    (periods): Table => ({
      name: [say('lpj.temuan_nama'), ...(groups.length > 1 ? periods : [])].join(' '),
      columns: columnsOf({
        tahap: 24,
        ...WHO,
        temuan: 28,
        rupiah: 16,
        sejak: 12,
        jawaban: 40,
        dijawab: 12,
        keterangan: 70,
        penjawab: 36,
        penyelesaian: 44,
        selesai: 14,
        laporan: 50,
        jawaban_lama: 70,
      }),
      rows: (run) => listFindings(run, source, periods),
    }),
  )
  return [
    ...recipients,
    ...findings,
    ...(tally.checks ? CHECKS.map((name) => describeHits(source, name)) : []),
  ]
}

async function* listRecipients(run: Run, source: Source, periods: readonly string[]): AsyncGenerator<Row[]> {
  const { laporan, tally } = source
  for (const periode of periods) {
    const gone = createTotals({ closed: null })
    const summed = createTotals({ closed: null })
    for await (const lines of tallyPeriods(run, laporan, tally, [periode])) {
      for (const line of lines) if (line.shown === 'gone') addAmounts(gone, line)
      const shown = lines.filter((line) => line.shown !== 'gone')
      for (const line of shown) if (line.hidesAmounts) addAmounts(summed, line)
      yield await nameRows(run, source, shown, (line) => [recipientCells(line, source.numbers)])
    }
    const round = formatRound(laporan, periode)
    // one row for all who are gone, so that nobody can tell a mover from somebody who hides
    yield [...sumRow(round, say('lpj.siapa.gone'), gone), ...sumRow(round, say('lpj.siapa.summed'), summed)]
  }
}

function sumRow(round: string, who: string, sums: Totals): Row[] {
  if (Object.keys(sums.states).length === 0) return []
  return [{ cells: [round, who, null, null, null, ...amountCells(sums)], people: [] }]
}

function recipientCells(line: AccountLine, numbers: FileNumbers): Cell[] {
  const isUnknown = (name: string): boolean =>
    line.isUnknown && ['owed', 'outstanding', ...(line.excess > 0 ? [] : ['excess'])].includes(name)
  const notes = [
    ...(line.source === 'tercatat' ? [say('lpj.baris_perkiraan')] : []),
    ...(line.shown === 'named' && payeeOf(line) === null ? [say('lpj.baris_wakil')] : []),
  ]
  return [
    formatState(line),
    ...AMOUNTS.map((name) => amountCell(line, isUnknown(name) ? null : line[name])),
    line.findings.map(({ jenis }) => tellKind(line, jenis)).join('; '),
    // with its day and row, her name could be found in the sender's file
    line.shown === 'sealed' ? null : tellReports(line, numbers),
    notes.join(' '),
  ]
}

function formatState({ isUnordered, isInDispute, state }: AccountLine): string {
  if (isUnordered) return say('perintah.tanpa')
  return say(isInDispute && state === 'dibayar' ? 'lpj.dibantah' : `lpj.keadaan.${state}`)
}

function amountCell({ hidesAmounts }: AccountLine, rupiah: number | null): Cell {
  if (rupiah === null) return say('lpj.tidak_diketahui')
  return hidesAmounts ? say('lpj.tidak_dirinci') : rupiah
}

function tellReports({ reports }: Pick<AccountLine, 'reports'>, numbers: FileNumbers): string {
  return reports
    .map(({ of }) => {
      const values = {
        keadaan:
          of.putusan === 'dibayar' ? say('lpj.dibayar_lain', { keadaan: tellStatus(of) }) : tellStatus(of),
        tanggal: of.tanggal_ragu === 'kosong' ? say('buku.tanpa_tanggal') : of.tanggal,
      }
      const berkas = numbers.get(of.berkas_id)
      return of.baris === null || berkas === undefined
        ? say('lpj.kabar', values)
        : say('lpj.kabar_baris', { ...values, baris: String(of.baris), berkas })
    })
    .join('; ')
}

async function* listFindings(run: Run, source: Source, periods: readonly string[]): AsyncGenerator<Row[]> {
  const { laporan, tally } = source
  for (const { period, hasFindings } of tally.rounds) {
    if (!hasFindings || !periods.includes(period.periode)) continue
    for await (const lines of walkAccount(run, laporan, await openPeriod(run, laporan, period.periode)))
      yield await nameRows(
        run,
        source,
        lines.filter(({ findings }) => findings.length > 0),
        (line) => findingCells(source, line),
      )
  }
}

/** The row names the family's payee, who may be alive. */
function tellKind(line: AccountLine, jenis: FindingKind): string {
  const isAboutFamily =
    (jenis === 'meninggal' || jenis === 'dicatat_meninggal') && line.shown === 'named' && isPaidToOther(line)
  return isAboutFamily ? say('lpj.anggota_meninggal') : say(`jenis_temuan.${jenis}`)
}

function findingCells({ tally: { officers }, numbers }: Source, line: AccountLine): Cell[][] {
  const isSealed = line.shown === 'sealed'
  return line.findings.map((finding) => {
    const { jenis, jumlah, sejak, putusan, ending } = finding
    const settling = line.isPast && ending?.report ? [{ of: ending.report, jumlah: null }] : []
    return [
      tellKind(line, jenis),
      amountCell(line, jumlah),
      isSealed ? null : dateOf(sejak),
      formatAnswer(finding),
      putusan && dateOf(putusan.waktu),
      putusan && (isSealed ? say('lpj.siapa.sealed') : putusan.keterangan),
      putusan && formatOfficers(officers, putusan),
      formatEnding(officers, finding),
      isSealed ? null : findEndingDay(finding),
      isSealed ? null : tellReports({ reports: [...line.reports, ...settling] }, numbers),
      formatEarlier(officers, finding, !isSealed),
    ]
  })
}

/** Puts the round, and who it is, before each of a line's rows. */
async function nameRows(
  run: Run,
  { laporan, wilayah }: Source,
  lines: readonly AccountLine[],
  cellsOf: (line: AccountLine) => Cell[][],
): Promise<Row[]> {
  const [first] = lines
  if (!first) return []
  const round = formatRound(laporan, first.periode)
  const personOf = await run((act) => readRecipients(act, laporan, lines))
  const rows = lines.flatMap((line) => {
    const person = personOf(line)
    const kode_desa = line.shown === 'named' ? (line.kode_desa ?? person?.kode_desa) : null
    const who = [
      person?.nama_lengkap ?? say(`lpj.siapa.${line.shown}`),
      person?.nik ?? null,
      kode_desa ? formatVillage(wilayah, kode_desa) : null,
    ]
    const people = person ? [{ individu_id: person.individu_id }] : []
    return cellsOf(line).map((cells) => ({ cells: [round, ...who, ...cells], people }))
  })
  // a row's place among those with names must say nothing about whose it is
  return rows.toSorted((a, b) => b.people.length - a.people.length)
}

const HIT_WIDTHS: Readonly<Record<CheckName, Readonly<Record<string, number>>>> = {
  meninggal: { meninggal: 18, tahap: 24, tanggal_bayar: 16, rupiah: 16 },
  pegawai: { pekerjaan: 34 },
  anak: { lahir: 14, tahap: 24, tanggal_bayar: 16, rupiah: 16 },
  telepon: { kelompok: 30 },
  rekening: { kelompok: 30 },
  ganda: { bantuan_lain: 60 },
}

function describeHits({ laporan, tally, wilayah }: Source, name: CheckName): Table {
  async function readRows(act: Act, hits: readonly Hit[]): Promise<Row[]> {
    const ids = hits.map(({ individu_id }) => individu_id)
    const people = await readPeople(act, laporan, ids)
    const deaths = name === 'meninggal' ? await findDeathDays(act, laporan, ids) : new Map<string, string>()
    return hits.map(({ individu_id, paid, group, fact: then }) => {
      const person = people.get(individu_id)
      const who = person
        ? [person.nama_lengkap, person.nik, formatVillage(wilayah, person.kode_desa)]
        : [say('lpj.siapa.named'), null, null]
      const fact = group ?? deaths.get(individu_id) ?? then ?? say('lpj.tidak_diketahui')
      const payment = paid
        ? [formatRound(laporan, paid.periode), paid.tanggal ?? say('lpj.tidak_diketahui'), paid.jumlah]
        : []
      return { cells: [...who, fact, ...payment], people: person ? [{ individu_id }] : [] }
    })
  }
  return {
    name: say(`lpj.periksa.${name}.lembar`),
    columns: columnsOf({ ...WHO, ...HIT_WIDTHS[name] }),
    async *rows(run) {
      const hits = (tally.checks?.results[name].hits ?? []).toSorted(
        (a, b) => (a.group ?? 0) - (b.group ?? 0),
      )
      for (let at = 0; at < hits.length; at += BATCH)
        yield await run((act) => readRows(act, hits.slice(at, at + BATCH)))
    },
  }
}

/** Somebody whose day of death nobody has said is missing. */
async function findDeathDays(
  act: Act,
  laporan: Laporan,
  individuIds: readonly string[],
): Promise<Map<string, string>> {
  const { kode_kabkota } = laporan.scheme
  const deaths = await withPeople(act, laporan, () => findDeaths(act, { kode_kabkota, individuIds }))
  return new Map([...deaths].filter(([, { isDated }]) => isDated).map(([id, { tanggal }]) => [id, tanggal]))
}
