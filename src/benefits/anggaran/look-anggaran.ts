import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { bahasaShown, say } from '../../platform/lib/language.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { formatMonths } from '../../platform/lib/words/format.ts'
import { type Anggaran, listRounds } from '../../core/kepesertaan/anggaran.ts'
import {
  findLastRound,
  listAllLines,
  listLines,
  listTurns,
  sumLines,
  type Nama,
} from '../../core/kepesertaan/keputusan.ts'
import { findListed } from '../../core/penduduk/list-individu.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import type { Choice, FindChoices, LookAbout, Section } from '../../core/perkara/look.ts'
import { isUuidText } from '../../core/perkara/read-input.ts'
import { isDecidedMonthly, SERVED } from '../../core/aturan/load-programs.ts'
import { isSameLine } from './check-ruling.ts'
import { findNameable, findResidents, IS_OFFERED } from './find-people.ts'
import { firstMonthOf } from './joint-rounds.ts'
import { findServed, isOwner, listOwn, type State } from './own-anggaran.ts'
import { formatRounds, formatTahap, namesAddress, sayUnnamed } from './say-anggaran.ts'
import { formatRupiah } from '../pembayaran/public.ts'
import { formatPeriode } from '../../core/periode/calendar.ts'
import { addPeriode, periodeOf } from '../../core/periode/wib.ts'
import { listUnggahan } from '../../core/perkara/unggahan/unggahan-store.ts'
import { getShownState } from './pages/shown-state.ts'
import { isExample } from '../../core/aturan/example.ts'
import { openPayees } from '../../core/kepesertaan/open-payees.ts'
import { hasKriteria } from './kriteria/say-kriteria.ts'
import { recordShown } from './pages/read-names.ts'
import { findHighestDesil, formatDesilRules } from './suggesting-rules.ts'

/** BLT Dana Desa may be paid for so many months at once (Permendesa 16/2025, as villages quote it). */
const VILLAGE_ROUNDS = 3
const MOST_CHOSEN = 100

/** The numbers of the rounds that can be opened now. */
export function listOpenable({ anggaran, signed, opened }: State): number[] {
  if (anggaran.mendadak || signed.length === 0) return []
  const length = Math.min(
    anggaran.kode_desa ? VILLAGE_ROUNDS : 1,
    findLastRound(anggaran, signed) - opened.length,
  )
  return Array.from({ length }, (_, at) => opened.length + at + 1)
}

/** That a round's first month has not come. Undefined once it has. */
export function sayEarly({ now }: Pick<Act, 'now'>, anggaran: Anggaran, nomor: number): string | undefined {
  const first = firstMonthOf(anggaran, nomor)
  if (first <= periodeOf(now)) return undefined
  return say('anggaran.langkah.nanti', { nomor, bulan: formatPeriode(first) })
}

/** A round's recipients and total, and how it differs from the one before. */
export function formatRound({ anggaran, signed }: State, nomor: number): string {
  const lines = listLines(anggaran, signed, nomor)
  const told = say('anggaran.isi_tahap', {
    tahap: formatTahap(anggaran, nomor),
    jumlah: lines.size,
    rupiah: formatRupiah(sumLines(lines)),
  })
  if (nomor === 1) return told
  if (!listTurns(signed).has(nomor)) return `${told} ${say('anggaran.sama_tahap')}`
  const before = listLines(anggaran, signed, nomor - 1)
  const baru = [...lines.keys()].filter((holder) => !before.has(holder)).length
  const keluar = [...before.keys()].filter((holder) => !lines.has(holder)).length
  const diubah = [...before].filter(
    ([holder, line]) => lines.has(holder) && !isSameLine(line, lines.get(holder)),
  ).length
  return `${told} ${baru + keluar + diubah > 0 ? say('anggaran.beda_tahap', { baru, keluar, diubah }) : say('anggaran.sama_tahap')}`
}

/** All that a village opens by choosing this round. The total comes early, because a telephone cuts an option short. */
function formatOpening({ anggaran, signed, opened }: State, last: number): string {
  const first = opened.length + 1
  const rounds = listAllLines(anggaran, signed).slice(first - 1, last)
  return say('anggaran.isi_buka', {
    tahap: formatRounds(anggaran, { mulai_tahap: first, sampai_tahap: last }),
    rupiah: formatRupiah(sumBy(rounds, sumLines)),
    jumlah: new Set(rounds.flatMap((lines) => [...lines.keys()])).size,
    bulan: formatMonths(
      bahasaShown(),
      listRounds(anggaran)
        .slice(first - 1, last)
        .flat(),
    ),
  })
}

/** What the programme would owe with its frozen decree or its draft. */
export function sumDrafted({ anggaran, signed, frozen, draft, opened }: State): number {
  const ruling = frozen ?? { ...anggaran, mulai_tahap: opened.length + 1, keperluan: null, names: draft }
  return sumBy(listAllLines(anggaran, [...signed, ruling]), sumLines)
}

export const aboutAnggaran: LookAbout = async (act, typed, tindakan) => {
  const anggaran = await findServed(act, typed['anggaran_id'])
  if (!anggaran) return null
  const { frozen, opened, signed } = await getShownState(act, anggaran)
  const next = String(Math.min(opened.length + 1, anggaran.jumlah_tahap))
  const values = {
    ...(tindakan === 'updateAnggaran' && valuesOf(anggaran)),
    ...(frozen && { draf_id: frozen.sidik }),
    tanggal_sk: todayOf(act),
    nomor_tahap: next,
  }
  const back = { href: namesAddress(anggaran.program), text: anggaran.nama }
  const about = { title: anggaran.nama, sections: [], beside: [], links: [], presets: [], values, back }
  if (tindakan === 'changePenerima' && !hasKriteria(anggaran))
    return { ...about, chosen: { kriteria_blt: '' } }
  if (tindakan !== 'recordKeputusan') return about
  const idle = [
    ...(anggaran.kode_desa ? [] : ['tanggal_musdes']),
    ...(opened.length > 0 ? [] : ['belum_diserahkan']),
  ].filter((name) => !typed[name])
  const required = anggaran.kode_desa && !anggaran.mendadak ? ['tanggal_musdes'] : []
  const sections = await lookFiles(act, anggaran, signed.at(-1)?.disahkan ?? new Date(0))
  return { ...about, sections, required, chosen: Object.fromEntries(idle.map((name) => [name, ''])) }
}

/** A file's title says what its program was not asked. */
async function lookFiles(act: Act, { anggaran_id, kode_kabkota }: Anggaran, since: Date): Promise<Section[]> {
  const files = await listUnggahan(
    act,
    sql`anggaran_id = ${anggaran_id} and kode_kabkota = ${kode_kabkota} and tindakan = 'uploadPenerima'
      and penarik_id is null and waktu >= ${since}`,
  )
  const rows = files.map(({ judul }) => [say('unggahan.penerima.berkas'), judul])
  return rows.length > 0 ? [{ title: say('unggahan.penerima.draf'), rows }] : []
}

function valuesOf(anggaran: Anggaran): Record<string, string> {
  return {
    nama_program: anggaran.nama,
    nilai_tahap: String(anggaran.nilai),
    bulan_pertama: String(Number(anggaran.mulai.slice(5))),
    bulan_tahap: String(anggaran.bulan_tahap),
    jumlah_tahap: String(anggaran.jumlah_tahap),
    pagu_program: String(anggaran.pagu),
    disalurkan: anggaran.lewat,
    barang: anggaran.barang ?? '',
    sumber_dana: anggaran.sumber_dana,
    aturan_saran: anggaran.aturan ?? '',
  }
}

/** Options that depend on the form's programme. */
function ofProgram(
  list: (
    state: State,
    act: Act,
    chosen: string,
    typed: Readonly<Record<string, unknown>>,
  ) => Choice[] | Promise<Choice[]>,
): FindChoices {
  return async (act, chosen = '', typed = {}) => {
    const anggaran = await findServed(act, typed['anggaran_id'])
    return anggaran ? list(await getShownState(act, anggaran), act, chosen, typed) : []
  }
}

const chooseRound = ofProgram(({ anggaran }) =>
  Array.from({ length: anggaran.jumlah_tahap }, (_, at) => ({
    value: String(at + 1),
    text: formatTahap(anggaran, at + 1),
  })),
)

export const CHOICES: Readonly<Record<string, FindChoices>> = {
  async anggaran_id(act, chosen, typed = {}) {
    const known = await findServed(act, chosen)
    const offered = known
      ? [known]
      : (await listOwn(act)).filter(({ mendadak }) => mendadak === 'individu_id' in typed)
    return offered.map(({ anggaran_id, nama, mulai }) => ({
      value: anggaran_id,
      text: `${nama} (${mulai.slice(0, 4)})`,
    }))
  },
  bulan_pertama: async () =>
    Array.from({ length: 12 }, (_, at) => ({
      value: String(at + 1),
      text: formatPeriode(addPeriode('2000-01', at)).replace(' 2000', ''),
    })),
  desa_pemilik: async ({ actor: { peran, tugas }, tx }) => {
    if (peran !== 'operator_desa' || (tugas.length === 1 && tugas[0]?.length === 10)) return []
    const { rows } = await sql<Choice>`select kode as value, nama as text from wilayah
      where length(kode) = 10 and kode ^@ any (${tugas}::text[]) order by nama`.execute(tx)
    return rows
  },
  async aturan_saran(_act, chosen = '') {
    const deciles = Array.from({ length: 10 }, (_, n) => ({
      value: formatDesilRules(n + 1),
      text: say('aturan_saran.desil', { desil: n + 1 }),
    }))
    if (findHighestDesil(chosen) !== null) return deciles
    const files = SERVED.filter(
      (one) => isDecidedMonthly(one) && (one.program === chosen || !isExample(one.program)),
    )
    return [...deciles, ...files.map(({ program, nama }) => ({ value: program, text: nama }))]
  },
  /** Those who were chosen on the page before. */
  async calon_dipilih(act, _one, typed = {}) {
    const ids = [typed['calon_dipilih'] ?? []].flat().map(String).filter(isUuidText).slice(0, MOST_CHOSEN)
    const named = await nameChoices(act, ids)
    return ids.map(
      (id) => named.find(({ value }) => value === id) ?? { value: id, text: say('anggaran.tanpa_nama') },
    )
  },
  mulai_tahap: chooseRound,
  sampai_tahap: chooseRound,
  nomor_tahap: ofProgram((state, act) => {
    // a quarter that begins now is not early
    const early = sayEarly(act, state.anggaran, state.opened.length + 1)
    return listOpenable(state).map((nomor) => {
      const text = state.anggaran.kode_desa ? formatOpening(state, nomor) : formatRound(state, nomor)
      return { value: String(nomor), text: early ? `${text} (${early})` : text }
    })
  }),
  draf_id: ofProgram(({ frozen }) =>
    (frozen ? [frozen] : []).map(({ sidik, terikat }) => ({
      value: sidik,
      text: say('anggaran.draf', { kode: kodeOf(sidik), rupiah: formatRupiah(terikat) }),
    })),
  ),
  tercantum_id: ofProgram(async (state, act, chosen) => {
    if (!isOwner(act, state.anggaran) || !listNames(state).some(({ individu_id }) => individu_id === chosen))
      return []
    const [named] = await nameChoices(act, [...(await findNameable(act, state.anggaran, [chosen])).keys()])
    return [named ?? { value: chosen, text: await nameAbsent(act, state, chosen) }]
  }),
  /** The family's other members, and whoever was chosen on the page before. */
  calon_id: ofProgram(async (state, act, chosen, typed) => {
    const old = listNames(state).findLast(({ individu_id }) => individu_id === typed['tercantum_id'])
    if (!old || !isOwner(act, state.anggaran)) return []
    return listHeirs(act, state, old, chosen)
  }),
}

/** The other members of a payee's family, and the person with the id `chosen`. */
export async function listHeirs(act: Act, { anggaran }: State, old: Nama, chosen: string): Promise<Choice[]> {
  const isOpen = (await findNameable(act, anggaran, [old.individu_id])).size > 0
  const isRelative = sql`${IS_OFFERED} and a.keluarga_id = ${old.keluarga_id} and i.individu_id <> ${old.individu_id}`
  // a sealed person's relatives would say who she is, unless the village knows her as a mover
  const relatives =
    isOpen || act.actor.peran === 'operator_desa' ? await findResidents(act, anggaran, isRelative) : []
  const other = await findNameable(act, anggaran, isUuidText(chosen) ? [chosen] : [])
  return nameChoices(act, [...new Set([...other.keys(), ...relatives.map((one) => one.individu_id)])])
}

/** A payee whom no list of residents has. A village's own register still names a mover. */
async function nameAbsent(act: Act, state: State, individu_id: string): Promise<string> {
  const rows = listNames(state).filter((one) => one.individu_id === individu_id)
  const payee = [...(await openPayees(act, state.anggaran, rows)).values()].at(-1)
  if (!payee?.hasMoved) return sayUnnamed(state.anggaran)
  await recordShown(act, state, [individu_id], [])
  return payee.shown.nama_lengkap
}

function listNames({ signed, draft }: State): State['draft'] {
  return [...signed.flatMap(({ names }) => names), ...draft]
}

async function nameChoices(act: Act, ids: readonly string[]): Promise<Choice[]> {
  const listed = await findListed(
    act,
    ids.map((individu_id) => ({ individu_id, perkara_id: null })),
    'penyaluran',
  )
  return [...listed].map(([value, { nama_lengkap }]) => ({ value, text: nama_lengkap }))
}
