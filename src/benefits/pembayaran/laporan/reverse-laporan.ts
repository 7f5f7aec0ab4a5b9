import { type RawBuilder, sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { defineOfficeAct, type Proposer } from '../../../core/perkara/act.ts'
import { KodeProgram, Uuid } from '../../../core/perkara/fields.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { getOwnScheme, VILLAGE_PAIR } from '../reconcile/decide-findings.ts'
import { groupSame, type StoredReport } from './stored-reports.ts'
import { WITHDRAWN } from '../keadaan.ts'
import { retractPayments } from '../tell-payments.ts'
import { formatReport, SHOWN } from './ask-rows.ts'
import {
  type Batal,
  findMiscounted,
  findSameFiles,
  findStanding,
  insertBatal,
} from '../../../core/kepesertaan/laporan-batal.ts'
import { openPrograms, tellProgram } from './programs.ts'
import { addTouched, lockReports, type Touched } from './sending.ts'
import { refreshTouched } from './sum-findings.ts'
import { openTexts } from '../../../core/kepesertaan/payment-texts.ts'
import { changeRows } from '../../../platform/db/stale/note-stale.ts'

const BY_TWO = {
  isFromRow: true,
  kedua: 'verifikator',
  oleh: ['kepala_opd'],
  pairs: [
    { kedua: 'admin_kabkota', oleh: ['kepala_opd'] },
    // the head may mean a protected person's report, of which an administrator must not learn
    { kedua: 'kepala_opd', oleh: ['verifikator'] },
    VILLAGE_PAIR,
  ],
} as const

const Reason = Type.String({ minLength: 10, maxLength: 500, pattern: '\\S' })

interface Asked {
  program?: string
  berkas_laporan_id?: string
  laporan_id?: string
}

/** A row of `pembayaran` or `pembayaran_lepas`. */
interface Row
  extends Pick<
    StoredReport,
    'pemilik_id' | 'periode' | 'keadaan' | 'arti' | 'kata_pengirim' | 'jumlah' | 'tanggal' | 'baris'
  > {
  id: string
  program: string
  jumlah_bulan: number | null
  lewat: string | null
  ulangan: number
  /** A failure that the head has decided. An arrear may rest on it, so it stays. */
  isDecided: boolean
}

/**
 * Two officers reverse one report, or a file's in their regency; with `program`, only that programme's. What a reversed correction
 * had replaced counts again. Problem masukan.tidak_sah.
 */
export const reverseLaporan = defineOfficeAct('pembayaran', 'reverseLaporan', {
  ...BY_TWO,
  correction: { by: 'restoreLaporan' },
  fields: {
    program: Type.Optional(KodeProgram),
    berkas_laporan_id: Type.Optional(Uuid),
    laporan_id: Type.Optional(Uuid),
    sebab_batal_laporan: Reason,
  },
  preview: async (act, input) =>
    formatRows(act, await getReversible(act, input), input.berkas_laporan_id !== undefined),
  check: async (act, input) => void (await getReversible(act, input)),
  async run(act, input, first) {
    const { peristiwa_id: batal_id, program = null, berkas_laporan_id: berkas_id = null } = input
    const kode_kabkota = await getRegency(act, program)
    await lockReports(act, kode_kabkota)
    const meant = await withScope(act, SCOPE.correctReports, () => findMeant(act, kode_kabkota, input))
    const rows = meant.filter(({ isDecided }) => !isDecided)
    if (input.laporan_id) requireOpen(meant)
    const batal = { batal_id, jenis: 'batal', berkas_id, program, kode_kabkota } as const
    await changeReports(act, { ...batal, ...signedBy(act, first, input.sebab_batal_laporan) }, rows)
  },
})

/** Two officers undo a reversal: its reports count again. Problem masukan.tidak_sah. */
export const restoreLaporan = defineOfficeAct('pembayaran', 'restoreLaporan', {
  ...BY_TWO,
  correction: { by: 'reverseLaporan' },
  // with `program`, the request waits on that programme's page
  fields: { program: Type.Optional(KodeProgram), batal_id: Uuid, sebab_pulih_laporan: Reason },
  preview: async (act, input) => formatRows(act, await getRestorable(act, input.batal_id)),
  check: async (act, input) => void (await getRestorable(act, input.batal_id)),
  async run(act, { peristiwa_id: batal_id, batal_id: pulih_id, sebab_pulih_laporan }, first) {
    await lockReports(act, ownKabkota(act))
    const { program, kode_kabkota } = await getStanding(act, pulih_id)
    const rows = await withScope(act, SCOPE.correctReports, () =>
      findRows(act, kode_kabkota, sql`batal_id = ${pulih_id}`),
    )
    const pulih = { batal_id, jenis: 'pulih', pulih_id, program, kode_kabkota } as const
    await changeReports(act, { ...pulih, ...signedBy(act, first, sebab_pulih_laporan) }, rows)
  },
})

function signedBy({ actor }: Act, first: Proposer | null, keterangan: string): Partial<Batal> {
  return { petugas_pertama: first?.petugas_id ?? null, petugas_id: actor.petugas_id, keterangan }
}

/** The village's offices act only for a village's own programme. */
async function getRegency(act: Act, program: string | null | undefined): Promise<string> {
  if (NEIGHBOURS.includes(act.actor.peran)) await getOwnScheme(act, program ?? '')
  return ownKabkota(act)
}

/** The rows that this officer sees. A file may have others, and nothing here depends on those. */
async function getReversible(act: Act, asked: Asked): Promise<Row[]> {
  const { program = null, berkas_laporan_id: berkas_id, laporan_id } = asked
  if ((berkas_id === undefined) === (laporan_id === undefined)) throw refuse('galat.laporan_tidak_ada')
  const kode_kabkota = await getRegency(act, program)
  const rows = await withScope(act, SCOPE.reversedReports, () => findMeant(act, kode_kabkota, asked))
  if (berkas_id === undefined) return requireOpen(rows)
  if (rows.some(({ isDecided }) => !isDecided)) return rows
  const files = NEIGHBOURS.includes(act.actor.peran) ? [] : await findSameFiles(act, { berkas_id })
  const before = await findStanding(act, kode_kabkota, sql`b.berkas_id = any (${files}::uuid[])`)
  if (files.length === 0 || before.some((one) => (one.program ?? program) === program))
    throw refuse('galat.laporan_tidak_ada')
  return rows
}

function requireOpen(rows: Row[]): Row[] {
  if (rows.length === 0) throw refuse('galat.laporan_tidak_ada')
  if (rows.some(({ isDecided }) => isDecided)) throw refuse('galat.laporan_diputus')
  return rows
}

async function getStanding(act: Act, batal_id: string): Promise<Batal> {
  const [batal] = await findStanding(
    act,
    ownKabkota(act),
    sql`b.batal_id = ${batal_id} and b.jenis = 'batal'`,
  )
  if (!batal) throw refuse('galat.laporan_tidak_ada', 'sebab_pulih_laporan')
  await getRegency(act, batal.program)
  return batal
}

async function getRestorable(act: Act, batal_id: string): Promise<Row[]> {
  const { berkas_id, kode_kabkota } = await getStanding(act, batal_id)
  const rows = await withScope(act, SCOPE.reversedReports, () =>
    findRows(act, kode_kabkota, sql`batal_id = ${batal_id}`),
  )
  if (rows.length === 0 && berkas_id === null) throw refuse('galat.laporan_tidak_ada', 'sebab_pulih_laporan')
  return rows
}

function refuse(fault: string, field = 'sebab_batal_laporan'): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { [field]: fault })
}

/** One report may be several rows, because it was sent again with more columns. */
async function findMeant(act: Act, kode_kabkota: string, asked: Asked): Promise<Row[]> {
  const { program, berkas_laporan_id: berkas_id, laporan_id = null } = asked
  const isOpen = sql`batal_id is null and ${program === undefined ? sql`true` : sql`program = ${program}`}`
  if (berkas_id !== undefined) {
    const files = [berkas_id, ...(await findSameFiles(act, { berkas_id }))]
    return findRows(act, kode_kabkota, sql`${isOpen} and berkas_id = any (${files}::uuid[])`)
  }
  const [named] = await findRows(act, kode_kabkota, sql`${isOpen} and berlaku and id = ${laporan_id}`)
  if (!named) return []
  const isTheirs = sql`(individu_id = ${named.pemilik_id} or keluarga_id = ${named.pemilik_id})`
  const theirs = await findRows(
    act,
    kode_kabkota,
    sql`berlaku and program = ${named.program} and ${isTheirs}`,
  )
  return groupSame(theirs).find((same) => same.some(({ id }) => id === named.id)) ?? [named]
}

async function findRows(act: Act, kode_kabkota: string, which: RawBuilder<unknown>): Promise<Row[]> {
  const { rows } = await sql<Row>`
    select id, coalesce(individu_id, keluarga_id, id) as pemilik_id, program, periode, jumlah_bulan, keadaan, arti, kata_pengirim, jumlah,
      tanggal, lewat, ulangan, baris, "isDecided", kata_pengirim_enc
    from (
      select pembayaran_id as id, individu_id, keluarga_id, program, periode, jumlah_bulan, keadaan, arti, kata_pengirim, jumlah, tanggal,
        lewat, ulangan, baris, coalesce(putusan_susulan <> 'menunggu', false) as "isDecided", berkas_id, batal_id, berlaku,
        kata_pengirim_enc
      from pembayaran where kode_kabkota = ${kode_kabkota}
      union all
      select lepas_id, null::uuid, null::uuid, program, periode, null::smallint, case when meralat is null then 'dibayar' else 'lain' end,
        null, case when meralat is not null then ${WITHDRAWN}::text end, jumlah, tanggal,
        null::text, 0::smallint, baris, false, berkas_id, batal_id, batal_id is null, null::bytea
      from pembayaran_lepas where kode_kabkota = ${kode_kabkota}) r
    where ${which} order by baris, id`.execute(act.tx)
  return openTexts(act, 'pembayaran', rows, 'id')
}

async function changeReports(
  act: Act,
  batal: Parameters<typeof insertBatal>[1],
  rows: readonly Row[],
): Promise<void> {
  const { batal_id, jenis, kode_kabkota, berkas_id = null, pulih_id = null, program = null } = batal
  const ids = rows.map(({ id }) => id)
  const mark = jenis === 'batal' ? batal_id : null
  await insertBatal(act, batal, mark ? ids : [])
  const here = sql`kode_kabkota = ${kode_kabkota}`
  const linked = await withScope(act, SCOPE.correctReports, async () => {
    await changeRows(
      act.tx,
      'pembayaran',
      sql`update pembayaran set batal_id = ${mark}, berlaku = ${mark === null}
      where ${here} and pembayaran_id = any (${ids}::uuid[])`,
    )
    await sql`update pembayaran_lepas set batal_id = ${mark} where ${here} and lepas_id = any (${ids}::uuid[])`.execute(
      act.tx,
    )
    const wrong = (await findMiscounted(act, kode_kabkota)).map(({ pembayaran_id }) => pembayaran_id)
    await changeRows(
      act.tx,
      'pembayaran',
      sql`update pembayaran set berlaku = not berlaku where ${here} and pembayaran_id = any (${wrong}::uuid[])`,
    )
    return findRows(act, kode_kabkota, sql`id = any (${wrong}::uuid[])`)
  })
  await retractPayments(act, kode_kabkota, [...ids, ...linked.map(({ id }) => id)])
  const isi = { batal_id, berkas_id, pulih_id, program }
  const entry = mark ? 'pembayaran.reverse_laporan' : 'pembayaran.restore_laporan'
  await recordAudit(act, { jenis: entry, kode_kabkota, subject_id: null, isi })
  const touched: Touched = new Map()
  for (const row of [...rows, ...linked]) addTouched(touched, kode_kabkota, row)
  await refreshTouched(act, touched)
}

async function formatRows(act: Act, all: readonly Row[], isFileReversed = false): Promise<Section[]> {
  const programs = await openPrograms(act)
  const rows = all.filter(({ isDecided }) => !isDecided)
  const rupiah = sumBy(groupSame(rows), ([row]) => (row?.keadaan === 'dibayar' && row.jumlah) || 0)
  const kept = all.length - rows.length
  const sentences = [
    say('lihat_laporan.jumlah', { jumlah: rows.length, rupiah: formatAngka('id', rupiah) }),
    ...(kept > 0 ? [say('lihat_laporan.diputus', { jumlah: kept })] : []),
    ...(isFileReversed ? [say('lihat_laporan.unggah_lagi')] : []),
  ]
  return [
    { title: say('lihat_laporan.terkena'), rows: sentences.map((text) => [{ text }]) },
    {
      title: say('lihat_laporan.pertama'),
      columns: [say('baris'), say('label.program'), say('label.untuk'), say('label.keadaan')],
      rows: rows
        .slice(0, SHOWN)
        .map((row) => [
          String(row.baris ?? ''),
          tellProgram(programs, row.program),
          formatPeriode(row.periode),
          formatReport(row),
        ]),
    },
  ]
}
