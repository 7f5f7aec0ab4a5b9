import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say, sayCode, showIn } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineExport } from '../../../core/export/define-export.ts'
import { type Cell, plainRows, type Row } from '../../../core/export/write-file.ts'
import { type Anggaran, findAnggaran } from '../../../core/kepesertaan/anggaran.ts'
import { listAllLines, type SignedLine } from '../../../core/kepesertaan/keputusan.ts'
import { openPayees, type Payee } from '../../../core/kepesertaan/open-payees.ts'
import { CODE_WORDS } from '../../../core/penduduk/cells/code-tables.ts'
import { birthOf } from '../../../core/penduduk/individu.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { KodeProgram } from '../../../core/perkara/fields.ts'
import { PROGRAM_PAGE, programAddress } from '../../program/public.ts'
import { findNameable, findResidents, IS_OFFERED } from '../find-people.ts'
import { getState, isOwner, OWNERS, type State } from '../own-anggaran.ts'
import { formatRounds, sayUnnamed } from '../say-anggaran.ts'
import { hasKriteria, sayKriteriaBlt } from './say-kriteria.ts'

const COLUMNS = [
  ['No.', 5],
  ['Nama', 28],
  ['Tahap', 13],
  ['NIK', 18],
  ['Nomor KK', 18],
  ['Jenis kelamin', 13],
  ['Tanggal lahir', 13],
  ['Jumlah anggota keluarga', 12],
  ['Alamat', 30],
  ['Pekerjaan', 24],
  ['Kriteria BLT', 42],
  ['Metode pembayaran', 12],
  ['Keterangan', 14],
] as const
const SEXES = { L: 'Laki-laki', P: 'Perempuan' } as const

export function monitoringAddress(program: string): string {
  return `${PROGRAM_PAGE}/${program}/pemantauan.xlsx`
}

/** The recipients of a village's BLT, for the village ministry's monitoring. The layout is our own (docs/reference/law.md). */
export const exportMonitoring = defineExport('anggaran_pemantauan', {
  path: monitoringAddress(':program'),
  roles: OWNERS,
  people: { purpose: 'berkas_laporan' },
  params: { program: KodeProgram },
  formats: ['xlsx'],
  async open(act, { program }) {
    const anggaran = await findAnggaran(act, program)
    if (!anggaran?.ditetapkan || !isOwner(act, anggaran) || !hasKriteria(anggaran))
      throw new Problem('halaman.tidak_ada')
    const state = await getState(act, anggaran)
    const tables = await showIn('id', async () => {
      const notes = [say('pemantauan.templat'), say('pemantauan.isi'), say('lpj.ingat')]
      return [
        { name: 'KPM BLT', columns: COLUMNS, rows: await readRows(act, state) },
        { name: 'Catatan', columns: [['Catatan', 150] as const], rows: plainRows(notes.map((one) => [one])) },
      ]
    })
    const { kode_kabkota } = anggaran
    return { name: `pemantauan-${program}`, kode_kabkota, from: programAddress(program), tables }
  },
})

/** Who has no name here keeps a row, last, so that the count agrees with the decrees. */
async function readRows(act: Act, state: State): Promise<Row[]> {
  const { anggaran } = state
  const places = listPlaces(state)
  const payees = await openPayees(act, anggaran, places)
  const named = places.flatMap((place) => {
    const payee = payees.get(place.nama_id)
    return payee ? { place, payee } : []
  })
  const describe = await readFacts(
    act,
    anggaran,
    named.map(({ place }) => place.individu_id),
  )
  const { compare } = new Intl.Collator('id')
  const rows: Row[] = named
    .toSorted((a, b) => compare(a.payee.shown.nama_lengkap, b.payee.shown.nama_lengkap))
    .map(({ place, payee }) => ({
      cells: [payee.shown.nama_lengkap, formatRounds(anggaran, place), ...describe(payee)],
      people: [{ individu_id: place.individu_id }],
    }))
  const unnamed = places.filter(({ nama_id }) => !payees.has(nama_id))
  rows.push(...plainRows(unnamed.map((place) => [sayUnnamed(anggaran), formatRounds(anggaran, place)])))
  return rows.map((row, at) => ({ ...row, cells: [at + 1, ...row.cells] }))
}

/** For each unbroken run of a payee's rounds, its last line. */
function listPlaces({ anggaran, signed }: State): SignedLine[] {
  const runs = new Map<string, SignedLine[]>()
  for (const [at, lines] of listAllLines(anggaran, signed).entries())
    for (const line of lines.values()) {
      const own = runs.get(line.individu_id) ?? []
      const before = own.at(-1)?.sampai_tahap === at ? own.pop() : undefined
      own.push({ ...line, mulai_tahap: before?.mulai_tahap ?? at + 1, sampai_tahap: at + 1 })
      runs.set(line.individu_id, own)
    }
  return [...runs.values()].flat()
}

/** Returns a function that gives a payee's cells from the NIK on. What the register lacks stays empty. */
async function readFacts(
  act: Act,
  anggaran: Anggaran,
  ids: readonly string[],
): Promise<(payee: Payee) => Cell[]> {
  const people = await findNameable(act, anggaran, ids)
  const families = [...people.values()].map(({ keluarga_id }) => keluarga_id)
  const members = Map.groupBy(
    await findResidents(act, anggaran, sql`${IS_OFFERED} and a.keluarga_id = any (${families}::uuid[])`),
    ({ keluarga_id }) => keluarga_id,
  )
  const cards = await findNoKkBulk(act, ids)
  const facts = await findFaktaBulk(act, ids)
  return ({ shown, kriteria, rekening, hasMoved }) => {
    const { individu_id } = shown
    const person = people.get(individu_id)
    const fakta = facts.get(individu_id) ?? shown
    return [
      shown.nik,
      cards.get(individu_id) ?? null,
      fakta.jenis_kelamin && SEXES[fakta.jenis_kelamin],
      birthOf(fakta),
      members.get(person?.keluarga_id ?? '')?.length ?? null,
      shown.alamat,
      formatOccupation(fakta.pekerjaan),
      sayKriteriaBlt(kriteria),
      anggaran.lewat === 'bank' && rekening ? 'Nontunai' : 'Tunai',
      hasMoved ? 'Pindah' : person?.status_hidup === 'meninggal' ? 'Meninggal' : null,
    ]
  }
}

function formatOccupation(code: number | null): Cell {
  const word = code === null ? undefined : CODE_WORDS.pekerjaan[code - 1]
  return word ? sayCode(word) : null
}
