import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { say } from '../../../platform/lib/language.ts'
import { findDeaths } from '../../../core/kepesertaan/payee/deaths.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { findListed } from '../../../core/penduduk/list-individu.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { formatPeriode, formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { findRecordBulk, mayOpen } from '../../../records/individu/public.ts'
import { findVillages } from '../catatan/find-names.ts'
import { formatReportDay, formatStatus } from '../format-status.ts'
import type { StoredReport } from '../laporan/stored-reports.ts'
import { findReplaced, type Replaced } from '../payment-store.ts'
import { isAmong, type Line, type PeriodReport, SHORTFALLS } from './line.ts'
import type { Listed } from './list-findings.ts'
import { findRoundNumber, periodOf, type Scheme } from './scheme.ts'
import { relationOrderSql } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'

/** A finding's line in words. */
export interface Told extends Listed {
  nama: string
  /** Null where the reader gets no name. */
  individu_id: string | null
  desa: string
  owed: string
  paid: string
  reports: string
}

const PURPOSE = 'penyaluran'
/** The auditor has no register, and reads the same people as in the year's account: none who is sealed. */
const AUDITED = SCOPE.accountNames(1)

/** Each person can read that their name was shown. A sealed one has a name and a village only for her case team. */
export async function tellFindings(act: Act, listed: readonly Listed[]): Promise<Told[]> {
  const lines = listed.map(({ line }) => line)
  const isAuditor = act.actor.peran === 'auditor'
  const members = await (isAuditor
    ? withScope(act, AUDITED, () => findMembers(act, lines))
    : findMembers(act, lines))
  const idOf = (line: Line): string =>
    line.individu_id ?? members.get(line.keluarga_id ?? '') ?? line.reports.at(-1)?.of.disebut_id ?? ''
  const people = await openPayeeNames(act, [...new Set(lines.map(idOf))].filter(Boolean))
  const placeOf = (line: Line): string => line.kode_desa ?? people.get(idOf(line))?.kode_desa ?? ''
  const villages = await findVillages(
    act,
    lines.map((line) => ({ kode_desa: placeOf(line) })),
  )
  const replaced = await findReplaced(
    act,
    lines.flatMap(({ reports }) => reports.flatMap(({ of }) => (of.ditandai === 'ralat' ? of.ids : []))),
  )
  const deaths = await tellDeaths(act, people)
  return listed.map(({ line, finding }) => {
    const person = people.get(idOf(line))
    const hidden = line.hidesAmounts && say('lpj.tidak_dirinci')
    // a remark may name somebody whom this reader must not know
    const remarks = person && !isAuditor ? line.reports.flatMap(({ of }) => of.keterangan ?? []) : []
    const answers = (finding.complaints ?? []).flatMap(({ asked }) =>
      asked ? say('buku.ditanya', { jawaban: say(`kata_penerima.${asked}`) }) : [],
    )
    const death = isAmong(SHORTFALLS, finding.jenis) ? deaths.get(idOf(line)) : undefined
    return {
      line,
      finding,
      nama: tellWho(line, person?.nama, Boolean(finding.deceased_id) && isPaidToOther(line)),
      individu_id: person ? idOf(line) : null,
      desa: (person && villages.get(placeOf(line))) ?? '',
      owed: hidden ?? tellOwed(line),
      paid:
        line.reports.length === 0
          ? say(line.isUnordered ? 'perintah.tanpa' : 'buku.tanpa_laporan')
          : (hidden ?? formatRupiah(line.paid)),
      reports: line.reports
        .map((one) => tellReport(hidden ? { ...one, jumlah: null } : one, replaced))
        .concat(remarks, answers, death ?? [])
        .join('; '),
    }
  })
}

/** Of those whom the reader may name. A payment that is missing needs another question if its payee has died. */
async function tellDeaths(
  act: Act,
  people: ReadonlyMap<string, { kode_desa: string }>,
): Promise<Map<string, string>> {
  const told = new Map<string, string>()
  for (const [kode_kabkota, own] of Map.groupBy(people, ([, { kode_desa }]) => kode_desa.slice(0, 4))) {
    const asked = { kode_kabkota, individuIds: own.map(([id]) => id) }
    for (const [id, { isDated, tanggal }] of await withScope(act, SCOPE.reconciliation, () =>
      findDeaths(act, asked),
    ))
      told.set(
        id,
        isDated
          ? say('buku.meninggal_pada', { tanggal: formatTanggal(tanggal) })
          : say('buku.tercatat_meninggal'),
      )
  }
  return told
}

/** For each line that names only a family: its head, or else another member, or else the last who died. */
async function findMembers({ tx }: Act, lines: readonly Line[]): Promise<Map<string, string>> {
  const ids = lines.flatMap(({ individu_id, keluarga_id }) => (individu_id ? [] : (keluarga_id ?? [])))
  if (ids.length === 0) return new Map()
  const { rows } = await sql<{ keluarga_id: string; individu_id: string }>`
    select a.keluarga_id, a.individu_id from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${ids}::uuid[]) and (a.sampai is null or i.status_hidup = 'meninggal')
      and ${inRegency(tx, 'a')}
    order by i.protection_level = 'biasa', a.sampai, ${relationOrderSql()} desc, i.tanggal_lahir desc, a.individu_id`.execute(
    tx,
  )
  return new Map(rows.map(({ keluarga_id, individu_id }) => [keluarga_id, individu_id]))
}

/** Of those whom this reader may name. Each can read that their name was shown. */
export function openPayeeNames(
  act: Act,
  ids: readonly string[],
): Promise<Map<string, { nama: string; kode_desa: string }>> {
  return (act.actor.peran === 'auditor' ? openAudited : openPeople)(act, ids)
}

async function openAudited(
  act: Act,
  ids: readonly string[],
): Promise<Map<string, { nama: string; kode_desa: string }>> {
  const people = [...(await withScope(act, AUDITED, () => findFaktaBulk(act, ids)))]
  await recordAuditBulk(
    act,
    people.map(([subject_id, { kode_desa }]) => ({
      jenis: 'individu.open',
      kode_kabkota: kode_desa.slice(0, 4),
      subject_id,
      isi: { keperluan: PURPOSE },
    })),
  )
  return new Map(people.map(([id, fakta]) => [id, { nama: shownName(fakta), kode_desa: fakta.kode_desa }]))
}

async function openPeople(
  act: Act,
  ids: readonly string[],
): Promise<Map<string, { nama: string; kode_desa: string }>> {
  if (ids.length === 0) return new Map()
  const asked = ids.map((individu_id) => ({ individu_id, perkara_id: null }))
  const listed = await findListed(act, asked, PURPOSE)
  const people = new Map<string, { nama: string; kode_desa: string }>()
  for (const person of await findRecordBulk(act, ids)) {
    const { individu_id, kode_desa, kode_kabkota } = person
    let nama = person.records.map((id) => listed.get(id)?.nama_lengkap).find(Boolean)
    if (!nama && (await mayOpen(act, person))) {
      const fakta = (await findFaktaBulk(act, [individu_id])).get(individu_id)
      const entry = { jenis: 'individu.open', kode_kabkota, subject_id: individu_id }
      if (fakta) await recordAuditBulk(act, [{ ...entry, isi: { keperluan: PURPOSE } }])
      nama = fakta && shownName(fakta)
    }
    if (nama) for (const id of person.records) people.set(id, { nama, kode_desa })
  }
  return people
}

/** A family's payment names somebody else than its payee, such as a widow's late husband. */
export function isPaidToOther({ keluarga_id, individu_id, reports, findings }: Line): boolean {
  if (keluarga_id === null || individu_id === null) return false
  if (findings.some(({ deceased_id }) => (deceased_id ?? individu_id) !== individu_id)) return true
  return reports.some(({ of }) => of.keadaan === 'dibayar' && (of.disebut_id ?? individu_id) !== individu_id)
}

function tellWho(
  { source, individu_id, reports: [first] }: Line,
  nama: string | undefined,
  isAboutFamily: boolean,
): string {
  if (source === 'lepas' && first) {
    const row = { baris: first.of.baris ?? '', tanggal: formatTanggal(dateOf(first.of.waktu)) }
    return say(nama ? 'buku.baris_nama' : 'buku.baris', { ...row, nama: nama ?? '' })
  }
  if (!nama) return say('catatan_bantuan.tanpa_nama')
  return individu_id && !isAboutFamily ? nama : say('buku.keluarga', { nama })
}

function tellOwed({ state, isUnknown, source, owed }: Line): string {
  if (state === 'tanpa_hak') return say('buku.tanpa_hak')
  if (isUnknown) return say('buku.tidak_diketahui')
  return source === 'tercatat' ? say('buku.kira', { jumlah: formatRupiah(owed) }) : formatRupiah(owed)
}

/** A correction stands whole beside what it replaced, also where it spans several periods. */
function tellReport({ of, jumlah }: PeriodReport, replaced: ReadonlyMap<string, Replaced>): string {
  const old = of.ids.map((id) => replaced.get(id)).find(Boolean)
  return old
    ? say('lihat_laporan.meralat', { baru: formatSaid(of), lama: formatSaid(old) })
    : formatSaid({ ...of, jumlah })
}

/** Cash that nobody fetched is stored under the status of an untouched account, whose name no village knows. */
export function tellStatus(
  report: Pick<Replaced, 'keadaan' | 'arti' | 'kata_pengirim'> &
    Pick<StoredReport, 'isDenied' | 'isHeld' | 'isRecovered'>,
): string {
  if (report.isRecovered) return say('buku.kembali_rekening_lain')
  if (report.isHeld) return say('buku.rekening_lain')
  if (report.isDenied) return say('buku.disangkal')
  return report.keadaan === 'tidak_transaksi' ? say('buku.belum_diambil') : formatStatus(report)
}

function formatSaid(report: Replaced): string {
  const { jumlah } = report
  const said = [tellStatus(report), ...(jumlah === null ? [] : [formatRupiah(jumlah)])].join(' ')
  return `${formatReportDay(report)}: ${said}`
}

export function formatRupiah(jumlah: number): string {
  return say('buku.rupiah', { jumlah })
}

/** "November 2026", "Oktober 2026 sampai Desember 2026"; in a programme made by form, after the round's number. */
export function formatPeriod(scheme: Scheme, month: string): string {
  const [first = month, ...others] = periodOf(scheme, month)
  const last = others.at(-1)
  const dari = formatPeriode(first)
  const bulan = last ? say('buku.rentang', { dari, until: formatPeriode(last) }) : dari
  const nomor = findRoundNumber(scheme, first)
  return nomor > 0 ? say('buku.tahap_bulan', { nomor, bulan }) : bulan
}
