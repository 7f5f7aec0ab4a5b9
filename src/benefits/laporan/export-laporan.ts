import { readFileSync } from 'node:fs'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { seesProtected } from '../../platform/db/protection.ts'
import { say } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { formatPukul } from '../../platform/lib/words/format.ts'
import { defineExport, type Export, type ExportFile, type Run } from '../../core/export/define-export.ts'
import { describeOffice } from '../../core/export/letterhead.ts'
import { type Cell, type Content, plainRows, type Table } from '../../core/export/write-file.ts'
import { findOwnName } from '../../core/petugas/petugas-store.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { KodeProgram } from '../../core/perkara/fields.ts'
import { PROGRAM_PAGE, SUM_READERS } from '../program/public.ts'
import { addressOf, canReadNames, type Laporan, LAPORAN_QUERY, NAME_READERS, openLaporan } from './laporan.ts'
import { describeNamed } from './named-tables.ts'
import type { FileNumbers } from './read-reports.ts'
import { readSources } from './read-sources.ts'
import {
  columnsOf,
  describeChecks,
  describeDetails,
  describeSums,
  formatCell,
  hasAnyReport,
  isProvisional,
  listCheckNotes,
  listNotes,
  type Part,
} from './summary.ts'
import { countYear, createTally, type Tally } from './tally.ts'

const TEMPLATE = readFileSync(new URL('laporan.typ', import.meta.url), 'utf8')
const ADDRESS = { params: { program: KodeProgram }, query: LAPORAN_QUERY }
const PAGE = `${PROGRAM_PAGE}/:program/laporan`

/** The year's account: the summary as a PDF to sign and as a workbook, and a workbook with every recipient. */
export const LAPORAN_EXPORTS: readonly Export[] = [
  ...(['pdf', 'xlsx'] as const).map((bentuk) =>
    defineExport(`laporan_${bentuk}`, {
      ...ADDRESS,
      query: { ...LAPORAN_QUERY, untuk: Type.Optional(Type.Literal('luar')) },
      path: `${PAGE}.${bentuk}`,
      roles: SUM_READERS,
      people: 'none',
      formats: [bentuk],
      async open(act, asked, wilayah) {
        const laporan = await openLaporan(asked.untuk ? asOutsider(act) : act, asked)
        // whoever prepares the paper for signing prints the checks' counts
        const hasChecks = bentuk === 'pdf' ? canReadNames(act.actor, laporan.scheme) : laporan.hasChecks
        const summary = await openSummary(act, laporan, createTally(laporan, hasChecks), wilayah)
        return describeFile(
          laporan,
          asked.untuk ? '-luar' : '',
          bentuk === 'pdf' ? describePdf(summary) : { tables: describeSheets(summary, true) },
        )
      },
    }),
  ),
  defineExport('laporan_nama', {
    ...ADDRESS,
    path: `${PAGE}-nama.xlsx`,
    roles: NAME_READERS,
    people: { purpose: 'berkas_laporan' },
    formats: ['xlsx'],
    async open(act, asked, wilayah) {
      const laporan = await openLaporan(act, asked)
      if (!laporan.mayName) throw new Problem('sesi.di_luar_wilayah')
      const summary = await openSummary(act, laporan, createTally(laporan), wilayah)
      const sheets = describeSheets(summary, false)
      return describeFile(laporan, '-nama', {
        tables: [...sheets, ...describeNamed({ ...summary, wilayah })],
      })
    },
  }),
]

/** Set against an outside role's own figures, the case team's would show that somebody is protected. */
function asOutsider(act: Act): Act {
  return seesProtected(act.actor) ? { ...act, actor: { ...act.actor, peran: 'penandatangan' } } : act
}

function describeFile(laporan: Laporan, ending: string, content: Content): ExportFile {
  const { program, kode_kabkota } = laporan.scheme
  const name = `laporan-${program.toLowerCase()}-${kode_kabkota}-${laporan.tahun}${ending}`
  return { ...content, name, kode_kabkota, from: addressOf(laporan) }
}

interface Summary {
  laporan: Laporan
  tally: Tally
  parts: readonly Part[]
  numbers: FileNumbers
  /** What it is about, and who took it. */
  about: readonly (readonly [string, string])[]
}

async function openSummary(act: Act, laporan: Laporan, tally: Tally, wilayah: WilayahList): Promise<Summary> {
  const { nama, program, anggaran, kode_kabkota } = laporan.scheme
  const taker = { nama: await findOwnName(act), peran: act.actor.peran }
  const about = [
    [say('lpj.program'), nama.includes(program) ? nama : `${nama} (${program})`],
    [say('tahun_anggaran'), laporan.tahun],
    [
      say('lpj.wilayah'),
      wilayah
        .path(anggaran?.kode_desa ?? kode_kabkota)
        .toReversed()
        .join(', '),
    ],
    [
      say('unduhan.diambil'),
      say('unduhan.oleh', { ...taker, kapan: formatPukul('id', act.now, kode_kabkota) }),
    ],
  ] as const
  const sources = await readSources(act, laporan)
  const parts = [
    ...describeSums(laporan, tally),
    ...describeDetails(laporan, tally, wilayah),
    ...describeChecks(laporan, tally),
    ...sources.parts,
  ]
  return { laporan, tally, parts, about, numbers: sources.numbers }
}

/** `counts`: no other sheet walks the lines, so the first of these does. */
function describeTables(
  { laporan, tally }: Summary,
  parts: readonly Part[],
  counts: boolean,
  format = (cell: Cell): Cell => cell,
): Table[] {
  return parts.map(({ key, columns, rows }, n) => ({
    name: say(`lpj.bagian.${key}`),
    columns,
    isSummary: true,
    async *rows(run: Run) {
      if (counts && n === 0) await countYear(run, laporan, tally)
      yield plainRows(rows().map((cells) => cells.map(format)))
    },
  }))
}

function describeSheets(summary: Summary, counts: boolean): Table[] {
  const { laporan, tally, parts, about } = summary
  const notes = [
    ...listNotes(laporan),
    ...(tally.checks ? listCheckNotes(laporan) : []),
    ...(counts ? [] : [say(laporan.actor.peran === 'kepala_opd' ? 'lpj.ingat_kepala' : 'lpj.ingat')]),
  ]
  const rows = (): Cell[][] => [
    ...about.map((pair) => [...pair]),
    [say('lpj.kolom.keadaan'), tellState(laporan, tally)],
    ...notes.map((note) => [say('lpj.kolom.catatan'), note]),
  ]
  const title = { key: 'tentang', columns: columnsOf({ uraian: 18, keterangan: 150 }), rows }
  // a program may know a sheet by its place, and the workbook without names has its checks last
  const last = parts.filter(({ key }) => counts && key === 'periksa')
  return describeTables(summary, [title, ...parts.filter((part) => !last.includes(part)), ...last], counts)
}

function tellState(laporan: Laporan, { rounds }: Tally): string {
  return say(isProvisional(laporan, rounds) ? 'lpj.sementara' : 'lpj.tetap')
}

function describePdf(summary: Summary): Content {
  const { laporan, tally, parts, about } = summary
  const { kode_kabkota, anggaran } = laporan.scheme
  const data = async (run: Run): Promise<object> => {
    const { kop, alamat, kepala } = await run((act) =>
      describeOffice(act, kode_kabkota, anggaran?.kode_desa ?? undefined),
    )
    return {
      kop,
      alamat,
      kepala,
      judul: say('lpj.judul_tahun', { nama: laporan.scheme.nama, tahun: laporan.tahun }),
      tentang: about,
      keadaan: tellState(laporan, tally),
      sementara: isProvisional(laporan, tally.rounds),
      catatan: [...listNotes(laporan), ...(tally.checks ? [] : [say('lpj.tanpa_periksa')])],
      pengantar: {
        [say('lpj.bagian.periksa')]: listCheckNotes(laporan).join(' '),
        ...(!hasAnyReport(tally.rounds) && { [say('lpj.bagian.temuan')]: say('lpj.temuan_tanpa_laporan') }),
      },
    }
  }
  return { tables: describeTables(summary, parts, true, formatCell), print: { template: TEMPLATE, data } }
}
