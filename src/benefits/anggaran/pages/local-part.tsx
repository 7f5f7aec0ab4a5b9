import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { say, type OfficeKey } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import { listAllLines, listLines } from '../../../core/kepesertaan/keputusan.ts'
import { isUrbanVillage } from '../../../core/export/letterhead.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Link, Section } from '../../../core/perkara/look.ts'
import { findSealed } from '../find-people.ts'
import { isServing, OWNERS, type State, isOwner } from '../own-anggaran.ts'
import { actAddress, BLT, candidatesAddress, hasMeeting, linkPapers } from '../say-anggaran.ts'
import { formatRupiah, type NextSteps, type ShownPeriod } from '../../pembayaran/public.ts'
import { readNext, type Next, type Step } from './next-card.tsx'
import { readCarried, addPayoutSteps } from './payout-steps.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { NAME_FILES } from '../take-back-penerima.ts'
import type { TableQuery } from '../../../platform/web/table-view.ts'
import { createPayoutCounter } from './count-payout.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { lookUnggahan } from '../../../core/perkara/unggahan/look-unggahan.ts'
import { findOpened } from '../read-payable.ts'
import { narrowState, readRoster, type Roster } from './read-roster.ts'
import { showNamesTable } from './names-table.tsx'
import { getShownState } from './shown-state.ts'
import { formatDesilRules } from '../suggesting-rules.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

/** What only a programme made by form has on its page. */
export interface LocalPart {
  subtitle: string
  links: Link[]
  /** Rupiah that its decrees owe, in opened and planned rounds. */
  committed: number
  /** What to do next about names, decrees and rounds. Null when nothing waits for this officer. */
  next: Next | null
  carried: Step | null
  /** Null for who may not list its names. */
  table: VNode | null
  sections: Section[]
  /** Adds paying out to a round's steps. */
  addSteps(period: ShownPeriod, steps: NextSteps): Promise<NextSteps>
}

/** The newest decrees that the page lists. */
const MOST_DECREES = 50

export async function showLocalPart(
  act: Act,
  anggaran: Anggaran,
  deps: PageDeps,
  query: TableQuery,
): Promise<LocalPart> {
  const state = await getShownState(act, anggaran)
  const terms = { subtitle: formatTerms(act, state, deps), committed: await sumCommitted(act, state) }
  if (!isServing(act, anggaran))
    return {
      ...terms,
      links: [],
      next: null,
      carried: null,
      table: null,
      sections: [],
      addSteps: async (_, steps) => steps,
    }
  const roster = await readRoster(act, state)
  const count = createPayoutCounter(act, state, roster)
  const files = await lookUnggahan(act, NAME_FILES, {
    anggaran_id: anggaran.anggaran_id,
    mayBegin: !state.frozen && isOwner(act, anggaran),
  })
  return {
    ...terms,
    links: listActs(act, state),
    next: await readNext(act, deps, state),
    carried: await readCarried(act, state, count),
    table: await showNamesTable(act, deps, state, roster, query),
    sections: [lookDecrees(state), files],
    addSteps: async (period, steps) =>
      noteReported(state, roster, period, await addPayoutSteps(act, state, count, period, steps)),
  }
}

/** A bank file does not mark them, so whoever takes it is told here. */
function noteReported(
  state: State,
  { reported }: Roster,
  { periode }: ShownPeriod,
  steps: NextSteps,
): NextSteps {
  const tahap = findOpened(state, periode)
  if (tahap === undefined || reported.size === 0 || steps.hint === undefined) return steps
  const lines = [...listLines(state.anggaran, narrowState(state, reported).signed, tahap).values()]
  const jumlah = lines.filter(({ individu_id }) => reported.has(individu_id)).length
  if (jumlah === 0) return steps
  return { ...steps, notes: [...(steps.notes ?? []), say('salur.langkah.dilaporkan', { jumlah })] }
}

/** "Rp300.000 per keluarga per tahap · SK 141/1/2026 · Dana Desa · Pondok Rajeg". */
function formatTerms(act: Act, { anggaran, signed }: State, { wilayah }: PageDeps): string {
  const { kode_desa, kode_kabkota, mendadak, unit, nilai, barang, sumber_dana } = anggaran
  const rate = mendadak
    ? say('anggaran.mendadak')
    : say(`anggaran.tarif.${unit}`, { rupiah: formatRupiah(nilai) })
  // an amendment that changes no sum would tell an outside role of a sealed person
  const nomor = mendadak || !isServing(act, anggaran) ? null : signed.at(-1)?.nomor
  const decree = nomor && say('daftar_nama.sk', { nomor: nomor.replace(/^SK\s+/i, '') })
  return [barang, rate, decree, sumber_dana, wilayah.nama(kode_desa ?? kode_kabkota)]
    .filter(Boolean)
    .join(' · ')
}

/** As in the totals: a village's sums stay whole, and a regency's count no sealed person for an outside role. */
async function sumCommitted(act: Act, state: State): Promise<number> {
  const { anggaran, signed } = state
  const whole = signed.at(-1)?.terikat ?? 0
  if (anggaran.kode_desa !== null || seesProtected(act.actor)) return whole
  const sealed = await findSealed(act, anggaran)
  const lines = listAllLines(anggaran, narrowState(state, sealed).signed).flatMap((round) => [
    ...round.values(),
  ])
  return whole - sumBy(lines, ({ individu_id, jumlah }) => (sealed.has(individu_id) ? jumlah : 0))
}

function lookDecrees({ anggaran, signed }: State): Section {
  const rows = signed
    .slice(-MOST_DECREES)
    .toReversed()
    .map((sk) => [
      sk.nomor ?? '',
      sk.tanggal ?? '',
      kodeOf(sk.sidik),
      formatRupiah(sk.terikat),
      // short, so that nobody takes them for the papers of a pending amendment
      ...linkPapers(anggaran, sk).map(({ href, text }) => ({
        href,
        text: href.endsWith('.pdf') ? 'PDF' : 'Word',
        hiddenText: `${sk.nomor}: ${text}`,
      })),
    ])
  const columns = [
    say('nomor_sk'),
    say('tanggal_sk'),
    say('anggaran.kode_draf'),
    say('anggaran.terikat'),
    say('anggaran.naskah_sk'),
    say('anggaran.lampiran_sk'),
    ...(hasMeeting(anggaran) ? [say('anggaran.berita_acara')] : []),
  ]
  return { title: say('anggaran.semua_sk'), columns, rows }
}

function listActs(act: Act, { anggaran, frozen }: State): Link[] {
  const { anggaran_id, program, mendadak, ditetapkan } = anggaran
  if (frozen || !isOwner(act, anggaran)) return []
  const linkTo = (tindakan: string, key: OfficeKey): Link => ({
    href: actAddress(tindakan, { anggaran_id }),
    text: say(key),
  })
  const adding = [
    { href: candidatesAddress(program), text: say('addPenerima') },
    linkTo('uploadPenerima', 'uploadPenerima'),
    { href: '/petugas/bnba', text: say('anggaran.dari_bnba') },
  ]
  return [
    ...(mendadak ? [] : adding),
    ...(ditetapkan || mendadak ? [] : [linkTo('updateAnggaran', 'updateAnggaran')]),
    ditetapkan
      ? linkTo('freezeKeputusan', 'anggaran.ubah_pagu')
      : linkTo('discardAnggaran', 'discardAnggaran'),
  ]
}

/** The ways to make a programme, for the list of programmes. */
export function listLocalActs({ actor, now, luar }: Pick<Act, 'actor' | 'now' | 'luar'>): Link[] {
  const isVillage = isVillageRegister({ luar })
  if (OWNERS.every((peran) => peran !== actor.peran) || (isVillage && actor.peran !== 'operator_desa'))
    return []
  const year = { tahun_anggaran: periodeOf(now).slice(0, 4) }
  const isUrban = actor.tugas.every(isUrbanVillage)
  const blt = {
    ...year,
    nama_program: isUrban ? 'BLT Kelurahan' : 'BLT Dana Desa',
    untuk_siapa: 'keluarga',
    nilai_tahap: String(BLT.monthly),
    bulan_pertama: '1',
    bulan_tahap: '1',
    jumlah_tahap: '12',
    disalurkan: 'tunai',
    sumber_dana: isUrban ? 'APBD' : 'Dana Desa',
    aturan_saran: formatDesilRules(BLT.desil),
  }
  return [
    ...(actor.peran === 'operator_desa'
      ? [
          {
            href: actAddress('createAnggaran', blt),
            text: say('anggaran.buat_blt', { nama: blt.nama_program }),
          },
        ]
      : []),
    { href: actAddress('createAnggaran', year), text: say('createAnggaran') },
    ...(isVillage ? [] : [{ href: actAddress('createMendadak', year), text: say('createMendadak') }]),
  ]
}
