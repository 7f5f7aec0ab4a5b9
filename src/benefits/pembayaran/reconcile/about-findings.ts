import { sql } from 'kysely'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { Periode, Uuid } from '../../../core/perkara/fields.ts'
import type { About, Cell, Link, LookAbout } from '../../../core/perkara/look.ts'
import { programAddress } from '../../program/public.ts'
import {
  ABOUT_ROUND,
  COMPLAINTS,
  FINDING_KINDS,
  type FindingKind,
  HELD,
  isAmong,
  SHORTFALLS,
} from './line.ts'
import { isPartlyPaid } from './complaints.ts'
import { listJoint } from './joint-findings.ts'
import { countOpen, findTotals, listAnswered, type Listed, listOpen, mayList } from './list-findings.ts'
import { findOwnScheme, type Scheme } from './scheme.ts'
import { formatPeriod, formatRupiah, tellFindings } from './tell-findings.ts'
import { readTotals, type StoredTotals } from './totals.ts'
import { OWED_IS_WRONG } from '../owed/correct-owed.ts'
import { aboutOwedCorrection, linkOwedCorrection } from '../owed/look-owed.ts'

/** The period that a form names. */
interface Meant {
  scheme: Scheme
  periode: string
  totals: StoredTotals | undefined
}

/** For the form of `resolveTemuan` and its second officer: which finding is meant, and the answers that it can have. */
export const aboutFinding: LookAbout = async (act, typed) => {
  if (typed['jenis_temuan'] === OWED_IS_WRONG) return aboutOwedCorrection(act, typed)
  const meant = await findMeant(act, typed)
  const jenis = FINDING_KINDS.find((one) => one === typed['jenis_temuan'])
  if (!meant || !jenis) return null
  const temuan_id = Value.Check(Uuid, typed['temuan_id']) ? typed['temuan_id'] : ''
  const found = temuan_id ? await findMeantFinding(act, meant, jenis, temuan_id) : undefined
  const isReopened = temuan_id ? Boolean(found?.finding.putusan) : typed['jawaban_temuan'] === 'dibuka'
  const mayWriteOff = temuan_id && meant.scheme.anggaran && isAmong(SHORTFALLS, jenis)
  const mayPayAgain = jenis === 'tidak_sampai' && found?.line.source === 'ledger'
  // the second officer may not see the finding, but must see the amount
  const isPart = (mayPayAgain && isPartlyPaid(found.finding.complaints)) || Boolean(typed['rupiah_kurang'])
  const usual = ['sesuai', 'dibawa', ...(mayWriteOff ? ['gugur'] : []), ...(mayPayAgain ? ['ulang'] : [])]
  const open = isAmong(HELD, jenis) || isPart ? ['sesuai', 'ulang'] : usual
  const isCarried = mayWriteOff && Boolean(found?.line.carried)
  const again = isCarried ? ['dibuka', 'dibawa', 'gugur'] : ['dibuka']
  const answers = isReopened ? again : open
  const textOf = (value: string): string => {
    if (value === 'ulang' && isPart) return say('buku.bayar_sisa')
    return value === 'sesuai' && isAmong(HELD, jenis)
      ? say('buku.memang_dibayar')
      : say([`jawaban_temuan.${value}`])
  }
  const whom = temuan_id ? await tellOne(act, jenis, found) : tellAll(meant, jenis, isReopened)
  const joint = found ? await findOthers(act, meant.scheme, found) : []
  const rounds = joint.map((one) => ({ value: one.line.periode, text: formatJoint(meant.scheme, one) }))
  // a form that was sent covers only the rounds that it names
  const isSent = 'keterangan_temuan' in typed
  const named = joint.filter(({ line }) => [typed['tahap_temuan']].flat().includes(line.periode))
  const also = named.map((one) => [say('buku.juga_untuk'), formatJoint(meant.scheme, one)])
  const about = describe(meant, [[say('jenis_temuan'), say(`jenis_temuan.${jenis}`)], ...whom, ...also])
  return {
    ...about,
    links: found ? linkCorrection(act, meant.scheme, found) : [],
    chosen: {
      ...about.chosen,
      jenis_temuan: jenis,
      temuan_id,
      individu_id: '',
      rupiah_hak: '',
      ...(!isPart && { rupiah_kurang: '' }),
    },
    values: isSent || rounds.length === 0 ? {} : { tahap_temuan: rounds.map(({ value }) => value) },
    choices: {
      tahap_temuan: rounds,
      jawaban_temuan: answers.map((value) => ({ value, text: textOf(value) })),
    },
  }
}

/** For the form of `closeTahap`: the sums with which the period would be closed. */
export const aboutPeriod: LookAbout = async (act, typed) => {
  const meant = await findMeant(act, typed)
  if (!meant) return null
  if (!meant.totals) return describe(meant, [])
  const { places, paid, excess, outstanding, unknown } = meant.totals
  return describe(meant, [
    [say('buku.penerima'), say('buku.angka', { jumlah: places })],
    [say('buku.tersalur'), formatRupiah(paid - excess)],
    [say('buku.belum'), unknown > 0 ? say('buku.tidak_diketahui') : formatRupiah(outstanding)],
    ...(excess > 0 ? [[say('buku.kelebihan'), formatRupiah(excess)]] : []),
  ])
}

async function findMeant(act: Act, typed: Readonly<Record<string, unknown>>): Promise<Meant | null> {
  const { program, periode } = typed
  if (typeof program !== 'string' || !Value.Check(Periode, periode)) return null
  const scheme = await findOwnScheme(act, program)
  return scheme && { scheme, periode, totals: await findTotals(act, scheme, periode) }
}

async function findMeantFinding(
  act: Act,
  { scheme, totals }: Meant,
  jenis: FindingKind,
  temuan_id: string,
): Promise<Listed | undefined> {
  if (!totals || !mayList(act, jenis)) return undefined
  const isMeant = ({ finding }: Listed): boolean => finding.temuan_id === temuan_id && finding.jenis === jenis
  const open = (await listOpen(act, scheme, totals, jenis)).find(isMeant)
  return open ?? (await listAnswered(act, scheme, totals))?.find(isMeant)
}

/** The totals say which rounds are worth opening. */
async function findOthers(act: Act, scheme: Scheme, found: Listed): Promise<Listed[]> {
  if (!scheme.anggaran?.kode_desa) return []
  const { line, finding } = found
  const others = sql`kode_kabkota = ${scheme.kode_kabkota} and program = ${scheme.program} and periode <> ${line.periode}`
  const months = (await readTotals(act, others))
    .filter((one) =>
      finding.putusan ? one.resolved > 0 : countOpen(one, finding.jenis).holders.includes(line.holder_id),
    )
    .map(({ periode }) => periode)
  return listJoint(act, scheme, found, months)
}

function linkCorrection(
  act: Act,
  { program, anggaran }: Scheme,
  { line: { individu_id, periode, segel } }: Listed,
): Link[] {
  // a sealed payee's team comes from her family's page
  const link =
    !anggaran && individu_id && segel < 2 && linkOwedCorrection(act, { program, individu_id, periode })
  return link ? [link] : []
}

function formatJoint(scheme: Scheme, { line, finding: { jumlah } }: Listed): string {
  const rupiah = jumlah === null ? say('buku.tidak_diketahui') : formatRupiah(jumlah)
  return `${formatPeriod(scheme, line.periode)}: ${rupiah}`
}

async function tellOne(act: Act, jenis: FindingKind, found: Listed | undefined): Promise<Cell[][]> {
  if (isAmong(ABOUT_ROUND, jenis)) return [[say('label.untuk'), say('buku.semua_dini')]]
  const [told] = found ? await tellFindings(act, [found]) : []
  if (!told)
    return [[say('nama'), say(isAmong(COMPLAINTS, jenis) ? 'buku.dirahasiakan' : 'buku.tak_terdaftar')]]
  const { jumlah, putusan } = told.finding
  const cases = told.finding.complaints?.filter(({ isCase }) => isCase) ?? []
  const rows: Cell[][] = [
    [say('nama'), told.nama],
    [say('desa'), told.desa],
    [say('buku.hak'), told.owed],
    [say('buku.dibayar'), told.paid],
    [say('buku.nilai_temuan'), jumlah === null ? say('buku.tidak_diketahui') : formatRupiah(jumlah)],
    [say('buku.laporan'), told.reports],
    ...cases.map(({ perkara_id }) => [
      say('lihat_perubahan.kata_orangnya'),
      { text: say('buku.baca_aduan'), href: `/petugas/kasus/${perkara_id}` },
    ]),
    [say('buku.jawaban_lalu'), putusan ? say([`jawaban_temuan.${putusan.hasil}`]) : ''],
    [say('buku.perhatian'), isAmong(COMPLAINTS, jenis) ? say('buku.jangan_sebut') : ''],
  ]
  return rows.filter(([, value]) => value !== '')
}

function tellAll({ totals }: Meant, jenis: FindingKind, isReopened: boolean): Cell[][] {
  if (isReopened) return [[say('label.untuk'), say('buku.semua_dijawab')]]
  const { count, rupiah } = countOpen(totals, jenis)
  return [
    [say('label.untuk'), say('buku.semua_jenis', { jumlah: count })],
    [say('buku.nilai_temuan'), rupiah > 0 ? formatRupiah(rupiah) : say('buku.tidak_diketahui')],
  ]
}

function describe({ scheme, periode }: Meant, more: readonly Cell[][]): About {
  const { program, nama } = scheme
  const rows = [[say('program'), nama], [say('buku.tahap'), formatPeriod(scheme, periode)], ...more]
  return {
    title: nama,
    sections: [{ title: say('buku.tentang'), rows }],
    beside: [],
    links: [],
    presets: [],
    values: {},
    back: { href: programAddress(program, { periode }), text: nama },
    chosen: { program, periode },
  }
}
