import { type Static, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { requireConfirmed } from '../../core/perkara/approval/approval.ts'
import { Periode, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { findCollectors, findPrinted, recordCash, schemeOf, type Tick } from '../pembayaran/public.ts'
import { aboutAnggaran } from './look-anggaran.ts'
import { lockState, OWNERS, refuse, type State } from './own-anggaran.ts'
import { findOpened, mayPay, mayTick, type Payable, readPayout } from './read-payable.ts'
import { findPayment } from './say-payable.ts'
import { listRounds } from '../../core/kepesertaan/anggaran.ts'
import { keyOfHandOut, MOST_HAND_OUTS } from './divide-lines.ts'
import { isEarlyTick } from './early-ticks.ts'

export const MOST_TICKS = 1000
export const LONGEST_COLLECTOR = 100

const Said = Type.Object({
  tercantum_id: Uuid,
  hasil_tunai: Type.Enum(['diserahkan', 'tidak_diambil']),
  nama_pengambil: Type.Optional(
    Type.String({ minLength: 2, maxLength: LONGEST_COLLECTOR, pattern: '\\p{L}' }),
  ),
})
export type Said = Static<typeof Said>

interface Sent {
  peristiwa_id: string
  tanggal_serah: string
  ralat_tunai?: boolean
  penerima_tunai: readonly Said[]
  kejadian_id?: string
  pembagian_ke?: number
}

/**
 * Records who has got a round's cash or goods, and who has not come. Who is recorded as paid stays so, unless `ralat_tunai` says
 * that the record was wrong: two officers then look at the correction. A date before the round was opened here is a finding, unless
 * `sebelum_dibuka` says that it is true. Of unplanned aid a tick is about one hand-out, which `kejadian_id` and `pembagian_ke` name
 * where a payee has several. Problem masukan.tidak_sah.
 */
export const recordTunai = defineOfficeAct('anggaran', 'recordTunai', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: 'again',
  oleh: OWNERS,
  fields: {
    anggaran_id: Uuid,
    periode: Periode,
    tanggal_serah: Tanggal,
    penerima_tunai: Type.Array(Said, { minItems: 1, maxItems: MOST_TICKS }),
    ralat_tunai: Type.Optional(Type.Boolean()),
    sebelum_dibuka: Type.Optional(Type.Boolean()),
    kejadian_id: Type.Optional(Uuid),
    pembagian_ke: Type.Optional(Type.Integer({ minimum: 1, maximum: MOST_HAND_OUTS })),
  },
  async run(act, input) {
    requireConfirmed(act)
    const state = await lockState(act, input.anggaran_id, 'second')
    const { anggaran } = state
    const tahap = findOpened(state, input.periode)
    if (tahap === undefined) throw refuse('periode', 'galat.tanpa_tahap')
    if (input.tanggal_serah > todayOf(act)) throw refuse('tanggal_serah', 'galat.belum_terjadi')
    if (input.tanggal_serah < anggaran.mulai.slice(0, 4)) throw refuse('tanggal_serah', 'galat.tunai_tahun')
    const lines = await findOwnLines(act, state, tahap, input)
    const payments = [...lines.values()]
      .flat()
      .flatMap((one) => (input.ralat_tunai && findPayment(one)?.ids) || [])
    const collectors = await findCollectors(act, anggaran.kode_kabkota, payments)
    const ticks = input.penerima_tunai.flatMap((said, n) => {
      const [one, other] = lines.get(said.tercantum_id) ?? []
      const field = `penerima_tunai.${n}.tercantum_id`
      if (!one) throw refuse(field, 'galat.tunai_lain')
      if (other) throw refuse(field, 'galat.tunai_pembagian')
      lines.delete(said.tercantum_id)
      const fault = findFault(one, said, input)
      if (fault) throw refuse(field, fault)
      if (!isNews(one, said, input, collectors)) return []
      const isEarly = !input.sebelum_dibuka && isEarlyTick(state, one, input.tanggal_serah)
      return { ...describeTick(one, said, input), isEarly }
    })
    if (ticks.length > 0)
      await recordCash(act, schemeOf(anggaran), {
        berkas_id: input.peristiwa_id,
        periode: input.periode,
        ticks,
      })
  },
})

/** An office that prints no sheet ticks without orders. */
type OwnLine = Payable & { hasSheet: boolean }

/** By payee, the round's lines that this officer pays, and that a tick may mean. */
async function findOwnLines(
  act: Act,
  state: State,
  tahap: number,
  { penerima_tunai: said, kejadian_id, pembagian_ke, ralat_tunai }: Sent,
): Promise<Map<string, OwnLine[]>> {
  const lists = [false, true].filter((isApart) => mayPay(act, state.anggaran, isApart))
  if (lists.length === 0) throw refuse('anggaran_id', 'galat.program_lain')
  const payees = new Set(said.map(({ tercantum_id }) => tercantum_id))
  const lines: OwnLine[] = []
  const pembagian =
    (kejadian_id ?? pembagian_ke) ? keyOfHandOut({ kejadian_id, pembagian_ke: pembagian_ke ?? 1 }) : undefined
  const [periode = ''] = listRounds(state.anggaran)[tahap - 1] ?? []
  for (const isApart of lists) {
    const isPrinted = await findPrinted(act, state.anggaran, periode, isApart)
    for (const one of (await readPayout(act, state, { tahap, isApart, payees, pembagian })).lines)
      if (one.tahap === tahap && mayTick(one, isApart))
        lines.push({ ...one, hasSheet: isPrinted(one.signed.kode_desa) })
  }
  const byPayee = Map.groupBy(lines, ({ signed }) => signed.individu_id)
  return new Map([...byPayee].map(([id, own]) => [id, selectMeant(own, ralat_tunai)]))
}

/** Of a payee's hand-outs, a correction means what is paid. A tick means what is on a sheet, or else what is open. */
function selectMeant(own: readonly OwnLine[], isCorrection = false): OwnLine[] {
  const choices = [
    own.filter((one) => isCorrection && findPayment(one)),
    own.filter(({ standing }) => standing === 'out'),
    own.filter(({ standing }) => standing !== 'settled'),
  ]
  return choices.find((some) => some.length > 0) ?? own.slice(-1)
}

/** A dead payee may have been paid in time, which two officers check as a finding. */
function findFault(one: Payable, said: Said, { ralat_tunai }: Sent): string | null {
  const isHanded = said.hasil_tunai === 'diserahkan'
  if (one.lewat === 'bank') return 'galat.tunai_bank'
  if (!isHanded && said.nama_pengambil) return 'galat.tunai_pengambil'
  if (one.withheld === 'tanpa_perintah') return isHanded ? null : 'galat.tunai_temuan'
  if (one.standing !== 'settled')
    return isHanded && one.withheld === 'anak' && one.keluar.length === 0 ? 'galat.tunai_anak' : null
  if (!findPayment(one)) return 'galat.tunai_gugur'
  return isHanded || ralat_tunai ? null : 'galat.tunai_sudah'
}

function isNews(one: Payable, said: Said, sent: Sent, collectors: ReadonlyMap<string, string>): boolean {
  if (one.withheld === 'tanpa_perintah') return false
  if ((one.whole ?? one).line.reports.some(({ of }) => of.berkas_id === sent.peristiwa_id)) return false
  if (one.standing !== 'settled' || said.hasil_tunai !== 'diserahkan') return true
  const payment = findPayment(one)
  if (!sent.ralat_tunai || !payment) return false
  const collector = payment.ids.map((id) => collectors.get(id)).find(Boolean)
  return payment.tanggal !== sent.tanggal_serah || collector !== said.nama_pengambil?.trim()
}

function describeTick(one: OwnLine, said: Said, { tanggal_serah: tanggal }: Sent): Tick {
  const { signed, line, standing } = one
  const own = new Set(line.reports.map(({ of }) => of))
  const wrong = standing === 'settled' ? findPayment(one) : undefined
  return {
    individu_id: signed.individu_id,
    keluarga_id: signed.keluarga_id,
    jumlah: said.hasil_tunai === 'diserahkan' ? (wrong?.jumlah ?? one.jumlah) : null,
    tanggal,
    collector: said.nama_pengambil ? { nama: said.nama_pengambil.trim() } : findGuardian(one),
    // a stored payment may be for several hand-outs, and stays so with another date
    nama_id: wrong && said.hasil_tunai === 'diserahkan' ? wrong.nama_id : one.handOut && signed.nama_id,
    kept: (one.whole ?? one).line.reports.flatMap(({ of }) =>
      (of.keadaan === 'dibayar' || of.isDenied || !own.has(of)) && of !== wrong ? of.ids : [],
    ),
    isCorrection: wrong !== undefined,
    needsOrder: one.hasSheet && wrong === undefined,
  }
}

/** A village's operator can't open the record of a guardian who lives elsewhere. */
function findGuardian({ kuasa, payee }: Payable): Tick['collector'] {
  const wakil = kuasa?.cara_terima === 'wali' ? kuasa.wakil : null
  if (!wakil) return undefined
  return wakil.kode_desa === payee.fakta.kode_desa
    ? { individu_id: wakil.individu_id }
    : { nama: wakil.nama_lengkap }
}
