import { readFileSync } from 'node:fs'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { showIn } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatMoment } from '../../../platform/lib/words/format.ts'
import { formatPayeeName } from '../../../core/kepesertaan/open-payees.ts'
import { defineExport, type Export, type ExportFile } from '../../../core/export/define-export.ts'
import { describeOffice } from '../../../core/export/letterhead.ts'
import type { Row } from '../../../core/export/write-file.ts'
import { type Anggaran, findAnggaran } from '../../../core/kepesertaan/anggaran.ts'
import { listAllLines, sumLines } from '../../../core/kepesertaan/keputusan.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { startOfDate } from '../../../core/periode/wib.ts'
import { Tanggal } from '../../../core/perkara/fields.ts'
import { formatRupiah } from '../../pembayaran/public.ts'
import { type Meant, PAYOUT_PARAMS, PAYOUT_PATH, PAYOUT_QUERY, payoutAddress } from '../export-tahap.ts'
import { formatOwnRounds, formatSpan, getSpan, type Joined, type Span } from '../joint-rounds.ts'
import { getState, isOwner, OWNERS, type State } from '../own-anggaran.ts'
import { readPayout } from '../read-payable.ts'
import { hasMeeting } from '../say-anggaran.ts'
import { isToPay } from '../say-payable.ts'

const readTemplate = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8')
const [SLIPS, NOTICE] = [readTemplate('undangan.typ'), readTemplate('pengumuman.typ')]

export const LONGEST_PLACE = 80

/** What is left empty is printed as a line for a pen. */
const SHARED = {
  roles: OWNERS,
  formats: ['pdf'],
  params: PAYOUT_PARAMS,
  query: {
    sejak: PAYOUT_QUERY.sejak,
    hari_salur: Type.Optional(Type.Union([Tanggal, Type.Literal('')])),
    tempat_salur: Type.Optional(Type.String({ maxLength: LONGEST_PLACE, pattern: '^[^\\u0000-\\u001f]*$' })),
  },
} as const

type Announced = Meant & { hari_salur?: string; tempat_salur?: string }
type Round = Span & { state: State }

/** The papers before a village hands out a round. Neither orders a payment, and neither has a NIK or a criterion. */
export const INVITATION_EXPORTS: readonly Export[] = [
  defineExport('tahap_undangan', {
    ...SHARED,
    path: `${PAYOUT_PATH}/undangan.pdf`,
    people: { purpose: 'penyaluran' },
    async open(act, meant) {
      const round = await getVillageRound(act, meant)
      const { lines } = await readPayout(act, round.state, { ...round, isApart: false })
      const awaited = lines.filter((one) => one.lewat === 'tunai' && isToPay(one))
      if (awaited.length === 0) throw new Problem('halaman.tidak_ada')
      const byPayee = Map.groupBy(awaited, ({ signed }) => signed.individu_id)
      const rows = showIn('id', () =>
        [...byPayee.values()].flatMap(([first, ...others]) =>
          first ? formatSlip(round, [first, ...others]) : [],
        ),
      )
      const data = await describeRound(act, round, meant)
      return {
        ...describeFile('undangan', round, meant),
        tables: [{ name: 'Undangan', columns: [], rows }],
        print: { template: SLIPS, data: () => data },
      }
    },
  }),
  defineExport('tahap_pengumuman', {
    ...SHARED,
    path: `${PAYOUT_PATH}/pengumuman.pdf`,
    people: 'none',
    async open(act, meant) {
      const round = await getVillageRound(act, meant)
      const data = { ...(await describeRound(act, round, meant)), fakta: listPublicFacts(round) }
      return {
        ...describeFile('pengumuman', round, meant),
        tables: [],
        print: { template: NOTICE, data: () => data },
      }
    },
  }),
]

/** Opened rounds of a village's programme, for its operator. Problem halaman.tidak_ada. */
export async function getVillageRound(act: Act, meant: Meant): Promise<Round> {
  const anggaran = await findAnggaran(act, meant.program)
  if (!anggaran || !hasMeeting(anggaran) || !isOwner(act, anggaran)) throw new Problem('halaman.tidak_ada')
  const state = await getState(act, anggaran)
  return { state, ...getSpan(state, meant) }
}

/** One payee's lines. `undangan.typ` reads the cells by their place. */
function formatSlip(round: Round, row: Joined): Row {
  const { anggaran } = round.state
  const [{ payee, signed, kuasa }] = row
  const rounds = formatOwnRounds(anggaran, round, row) || formatSpan(anggaran, round)
  const cells = [
    formatPayeeName(payee),
    payee.shown.alamat,
    rounds,
    formatWorth(
      anggaran,
      sumBy(row, ({ jumlah }) => jumlah),
    ),
    kuasa?.cara_terima === 'diantar' && !kuasa.isLapsed ? 'diantar' : null,
  ]
  return { cells, people: [{ individu_id: signed.individu_id }] }
}

function formatWorth({ barang }: Anggaran, rupiah: number): string {
  return barang ? `${barang}, senilai ${formatRupiah(rupiah)}` : formatRupiah(rupiah)
}

async function describeRound(
  act: Act,
  round: Round,
  { hari_salur, tempat_salur = '' }: Announced,
): Promise<object> {
  const { anggaran } = round.state
  const weekday = hari_salur && formatMoment('id', startOfDate(hari_salur), { weekday: 'long' })
  return {
    ...(await describeOffice(act, anggaran.kode_kabkota, anggaran.kode_desa ?? undefined)),
    program: anggaran.nama,
    tahap: showIn('id', () => formatSpan(anggaran, round)),
    hari: hari_salur ? `${weekday}, ${formatTanggal(hari_salur)}` : '',
    tempat: tempat_salur.trim(),
  }
}

/** By the decrees, so the figures are the same whoever has died, moved or is not named. Problem halaman.tidak_ada. */
function listPublicFacts({ state: { anggaran, signed }, dari, tahap }: Round): [string, string][] {
  const rounds = listAllLines(anggaran, signed).slice(dari - 1, tahap)
  const lines = rounds.flatMap((round) => [...round.values()])
  if (lines.length === 0) throw new Problem('halaman.tidak_ada')
  const amounts = lines.map(({ jumlah }) => jumlah)
  const range = new Set([Math.min(...amounts), Math.max(...amounts)].map(formatRupiah))
  const decrees = signed.filter(({ sk_id }) => lines.some((one) => one.sk_id === sk_id))
  const count = Math.max(...rounds.map(({ size }) => size))
  return [
    ['Penerima', `${count} ${anggaran.unit === 'keluarga' ? 'keluarga' : 'orang'}`],
    ['Bantuan per tahap', [anggaran.barang ?? [], [...range].join(' sampai ')].flat().join(', senilai ')],
    ['Jumlah seluruhnya', formatRupiah(sumBy(rounds, sumLines))],
    ['Sumber dana', anggaran.sumber_dana],
    [
      'Dasar',
      decrees
        .map((sk) => `Keputusan nomor ${sk.nomor} tanggal ${formatTanggal(sk.tanggal ?? '')}`)
        .join('; '),
    ],
  ]
}

function describeFile(
  paper: string,
  { state, tahap }: Round,
  { program, periode, sejak }: Meant,
): Pick<ExportFile, 'name' | 'kode_kabkota' | 'from'> {
  const from = payoutAddress({ program, periode, sejak }, 'undangan')
  return { name: `${paper}-${program}-tahap${tahap}`, kode_kabkota: state.anggaran.kode_kabkota, from }
}
