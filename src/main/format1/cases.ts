// oxlint-disable no-underscore-dangle -- such a column of an old row is read, and not written (part.ts)
import { sql } from 'kysely'
import { findDaysOffBulk } from '../../core/periode/holidays.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { dueOf, isInWorkingDays, workingDueOf } from '../../core/perkara/due.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { OLD_KINDS, type OldKind } from './old-cases.ts'
import { copy, copyRows, type Part, type Row, type Work } from './part.ts'

/** The step by which a case gets the status that it has today. */
const CONVERT = 'convertFormat'

/**
 * The steps of format 1 are kept as they were, so the step table gets rows for them. These need a window that was open only on
 * their days: nobody can take such a step again.
 */
const OLD_WINDOW = 'format_1'

/** The windows that a case waits for. */
const WAITS_FOR: Readonly<Record<string, 'usulan'>> = { layak: 'usulan' }

interface Case extends Row {
  jalur: string
  status: string
  periode: string
  kode_kabkota: string
  _since: string
}

async function writeCases(work: Work, { kind, table, cases, steps }: OldKind): Promise<void> {
  const startOf = (row: Case) => ({ kode_kabkota: row.kode_kabkota, waktu: new Date(row._since) })
  let daysOffOf = await findDaysOffBulk(work.act, [])
  return copyRows<Case>(work, {
    from: table,
    into: 'perkara',
    select: `select c.*, c._urutan + (c.status <> c._status)::int as urutan, e.waktu as _since
      from (${cases}) c join (${steps}) e on e.perkara_id = c.perkara_id and e.urutan = c._urutan`,
    async prepare(rows, { act }) {
      daysOffOf = await findDaysOffBulk(act, rows.map(startOf))
    },
    convert(row) {
      const due = kind.tempo[row.status]
      const rule = typeof due === 'object' ? (due[row.jalur] ?? due['']) : due
      const start = startOf(row)
      const tenggat = isInWorkingDays(rule)
        ? workingDueOf(rule, start.waktu, daysOffOf(start))
        : rule === undefined
          ? null
          : dueOf(rule, start.waktu, row.periode, WAITS_FOR[row.status])
      return { ...row, jenis: kind.jenis, tenggat }
    },
  })
}

interface Step extends Row {
  jalur: string
  dari: string
  tindakan: string
  ke: string
  peran: string
  kelas: string
  kelas_kedua: string
  periode: string
  waktu: string
}

const ONCE = ['recordVerifikasiLapangan', 'reviewKeberatan']

/** The row of `alur` for a step. */
function ruleOf(jenis: string, { jalur, dari, tindakan, ke, peran, kelas, kelas_kedua }: Step) {
  const peran_kedua = kelas_kedua === '' ? '' : 'verifikator'
  const jendela = tindakan === CONVERT ? '' : OLD_WINDOW
  const syarat = ONCE.includes(tindakan) ? 'sekali' : tindakan === 'verifySanggahan' ? 'desa_lain' : ''
  return {
    jenis,
    jalur,
    dari,
    tindakan,
    ke,
    peran,
    kelas,
    peran_kedua,
    kelas_kedua,
    jendela,
    beralasan: '',
    syarat,
  }
}

async function allowSteps({ act }: Work, jenis: string, steps: readonly Step[]): Promise<void> {
  const rules = steps.map((step) => ruleOf(jenis, step))
  await insertRows(act.tx, 'alur', rules, sql`do nothing`)
  const days = steps
    .filter(({ tindakan }) => tindakan !== CONVERT)
    .map(({ waktu, periode }) => ({
      hari: dateOf(new Date(waktu)),
      periode,
      jendela: OLD_WINDOW,
      kode_wilayah: '0000',
    }))
  await insertRows(act.tx, 'jendela_hari', days, sql`do nothing`)
}

const OF_CASE = 'c.akar_id, c.jalur, c.kode_desa, c.kode_kabkota'

async function writeSteps(
  work: Work,
  { kind: { jenis }, table, history, cases, steps }: OldKind,
): Promise<void> {
  const prepare = (rows: readonly Step[]) => allowSteps(work, jenis, rows)
  await copyRows<Step>(work, {
    from: history ?? table,
    into: 'peristiwa',
    select: `select e.*, ${OF_CASE}, c._subject, c._new_subject, e.perkara_id || '/' || e.urutan as _id
      from (${steps}) e join (${cases}) c using (perkara_id) order by e.perkara_id, e.urutan`,
    sealed: { kata_enc: 'kata_enc' },
    isSigned: true,
    prepare,
    convert: (row) => ({ ...row, ...ruleOf(jenis, row), jendela_wilayah: '0000' }),
  })
  await copyRows<Step & { perkara_id: string }>(work, {
    from: table,
    into: 'peristiwa',
    select: `select c.perkara_id, ${OF_CASE}, c._urutan + 1 as urutan, c._status as dari, '${CONVERT}' as tindakan, c.status as ke,
        'sistem' as peran, 'sistem' as kelas, '' as kelas_kedua, 'konversi' as dasar, c.periode, greatest(now(), e.waktu) as waktu
      from (${cases}) c join (${steps}) e on e.perkara_id = c.perkara_id and e.urutan = c._urutan
      where c.status <> c._status`,
    prepare,
    convert: (row) => ({ ...row, ...ruleOf(jenis, row), peristiwa_id: uuidFrom(CONVERT, row.perkara_id) }),
  })
}

const actors: readonly Part[] = [
  copy({
    nama: 'petugas dalam kasus',
    from: 'usulan_pelaku',
    into: 'pelaku',
    select: `select usulan_id as akar_id, petugas_id, kode_kabkota, case when exists (
        select from keberatan_peristiwa e where e.usulan_id = a.usulan_id and e.petugas_id = a.petugas_id and e.peran = 'kepala_opd')
        then 'pemutus' else kelas end as kelas
      from usulan_pelaku a`,
  }),
  copy({
    nama: 'petugas dalam kasus',
    from: 'sanggahan_pelaku',
    into: 'pelaku',
    after: `pelaku where akar_id in (select perkara_id from perkara where jenis = 'sanggahan')`,
    select: 'select sanggahan_id as akar_id, petugas_id, kelas, kode_kabkota from sanggahan_pelaku',
  }),
  copy({
    nama: 'paraf',
    from: 'usulan_paraf',
    into: 'paraf',
    select: `select usulan_id as perkara_id, usulan_id as akar_id, f.urutan, f.tindakan, petugas_id, f.peran, a.kelas, f.waktu,
        u.kode_desa, kode_kabkota
      from usulan_paraf f join usulan_pelaku a using (usulan_id, petugas_id, kode_kabkota)
      join usulan u using (usulan_id, kode_kabkota)`,
    isSigned: true,
  }),
]

export const CASES: readonly Part[] = [
  ...OLD_KINDS.map((one) => ({
    nama: one.nama,
    table: one.table,
    before: `(${one.cases}) c`,
    after: `perkara where jenis = '${one.kind.jenis}'`,
    write: (work: Work) => writeCases(work, one),
  })),
  ...actors,
  ...OLD_KINDS.map((one) => ({
    nama: 'langkah dalam riwayat kasus',
    ...(one.history && { table: one.history }),
    before: `(${one.steps}) e join (${one.cases}) c using (perkara_id)`,
    after: `peristiwa where jenis = '${one.kind.jenis}' and tindakan <> '${CONVERT}'`,
    write: (work: Work) => writeSteps(work, one),
  })),
]
