import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import type { Nama } from '../../../core/kepesertaan/keputusan.ts'
import { formatPayeeName, openPayees, type Payee } from '../../../core/kepesertaan/open-payees.ts'
import { findListed } from '../../../core/penduduk/list-individu.ts'
import type { Link } from '../../../core/perkara/look.ts'
import { findReplaced } from '../papers/read-annex.ts'
import { compareDraft, type Compared } from '../checks/check-people.ts'
import { narrowByAccount } from '../checks/narrow-list.ts'
import { type Doubts, findDoubts } from '../find-doubts.ts'
import { findNameable, type Resident } from '../find-people.ts'
import { listKriteriaNotes } from '../kriteria/say-kriteria.ts'
import type { State } from '../own-anggaran.ts'
import { formatRounds, sayUnnamed } from '../say-anggaran.ts'
import { formatRupiah } from '../../pembayaran/public.ts'
import { narrowState, type Roster } from './read-roster.ts'

const MOST_PHONES = 300

/** A name as a page shows it. */
export interface ShownName extends Doubts {
  nama: string
  facts: readonly string[]
  links: readonly Link[]
}

/** A row of a decree or draft. Of somebody whom the reader may not know, it has only what the row itself says. */
export interface ReadName extends Omit<ShownName, 'links'> {
  row: Nama
  isSigned: boolean
  payee: Payee | undefined
  person: Resident | undefined
  /** Died, moved, protected. */
  status: readonly string[]
  /** Of unplanned aid. */
  purpose: string | undefined
}

interface Known {
  payees: ReadonlyMap<string, Payee>
  people: ReadonlyMap<string, Resident>
  doubts: ReadonlyMap<string, Doubts>
  replaced: ReadonlyMap<string, Nama>
}

/** Opens these rows, with what speaks against each, and records that they were shown. */
export async function readNames(
  act: Act,
  state: State,
  rows: readonly Nama[],
  keys?: Roster['keys'],
): Promise<ReadName[]> {
  const { anggaran, signed, frozen } = state
  const replaced = findReplaced(narrowState(state, new Set()), {
    urutan: signed.length + 1,
    names: rows.filter(({ sk_id }) => sk_id === (frozen?.sk_id ?? null)),
  })
  const named = [...rows, ...replaced.values()]
  const people = await findNameable(
    act,
    anggaran,
    named.map((one) => one.individu_id),
  )
  const sealedIds = [...people.values()].flatMap((one) => (one.isSealed ? one.individu_id : []))
  const payees = await openPayees(act, anggaran, named, sealedIds)
  const shown = named.filter(({ nama_id }) => payees.has(nama_id))
  await recordShown(
    act,
    state,
    shown.map((one) => one.individu_id),
    sealedIds,
  )
  const living = shown
    .flatMap((one) => people.get(one.individu_id) ?? [])
    .filter((one) => one.status_hidup === 'hidup')
  const doubts = await findDoubts(act, state, living, { ...(await compareShown(act, state, shown)), keys })
  return rows.map((row) => describeRow(act, state, row, { payees, people, doubts, replaced }))
}

/** Whether a signed name's telephone is compared with the whole list. That reads every family on it. */
export function comparesPhones({ signed }: State): boolean {
  return sumBy(signed, ({ names }) => names.length) <= MOST_PHONES
}

/** A draft's names are compared with the whole list. Signed names of a long list only with those that may have their account. */
async function compareShown(act: Act, state: State, shown: readonly Nama[]): Promise<Compared> {
  const { anggaran, signed, frozen, opened } = state
  const running = shown.filter(({ berjalan }) => berjalan)
  const isDrafted = ({ sk_id }: Nama): boolean => sk_id === (frozen?.sk_id ?? null)
  // other aid counts against a signed name from the next round on
  const mulai_tahap = Math.min(opened.length + 1, anggaran.jumlah_tahap)
  const rows = running.map((one) => (isDrafted(one) ? one : { ...one, mulai_tahap }))
  if (running.some(isDrafted) || comparesPhones(state)) return { rows, list: compareDraft(state).list }
  const all = Array<Nama>().concat(...signed.map(({ names }) => names))
  const alike = anggaran.lewat === 'bank' ? await narrowByAccount(act, all, rows) : []
  const ids = new Set(alike.map((one) => one.individu_id))
  const list = ids.size > 0 ? compareDraft(narrowState(state, ids)).list : []
  return { rows, list: list.filter((one) => ids.has(one.individu_id)) }
}

/** Each person can read that their name was shown. */
export async function recordShown(
  act: Act,
  { anggaran: { kode_kabkota } }: State,
  ids: readonly string[],
  sealedIds: readonly string[],
): Promise<void> {
  const keperluan = 'penyaluran'
  const people = [...new Set(ids)].map((individu_id) => ({ individu_id, perkara_id: null }))
  const record = (): Promise<unknown> => findListed(act, people, keperluan)
  // a village's own register also shows movers, whom its operator's session does not see
  await (isVillageRegister(act) ? withScope(act, SCOPE.movers, record) : record())
  await recordAuditBulk(
    act,
    sealedIds.map((subject_id) => ({ jenis: 'individu.open', kode_kabkota, subject_id, isi: { keperluan } })),
  )
}

function describeRow(
  act: Act,
  { anggaran, signed, frozen }: State,
  row: Nama,
  { payees, people, doubts, replaced }: Known,
): ReadName {
  const payee = payees.get(row.nama_id)
  const person = payee && people.get(row.individu_id)
  const old = replaced.get(row.nama_id)
  const nameOf = ({ nama_id }: Nama): string => {
    const named = payees.get(nama_id)
    return named ? formatPayeeName(named) : sayUnnamed(anggaran)
  }
  const sk = signed.find(({ sk_id }) => sk_id === row.sk_id)
  const facts = [
    row.berjalan ? formatRupiah(row.nilai ?? (sk ?? frozen ?? anggaran).nilai) : say('anggaran.dihentikan'),
    formatRounds(anggaran, row),
    old && old.individu_id !== row.individu_id ? say('anggaran.menggantikan', { nama: nameOf(old) }) : [],
    payee?.rekening ? `${payee.rekening.bank} ${payee.rekening.nomor}` : [],
    payee && row.berjalan ? listKriteriaNotes(act, anggaran, payee.kriteria) : [],
  ]
  const status = [
    person?.status_hidup === 'meninggal' ? say('anggaran.ragu.meninggal') : [],
    person?.status_hidup === 'pindah' || payee?.hasMoved ? say('anggaran.ragu.pindah') : [],
    person?.isSealed ? say('anggaran.ragu.dilindungi') : [],
  ]
  const lacksAccount = !sk && payee && row.berjalan && anggaran.lewat === 'bank' && !payee.rekening
  return {
    row,
    isSigned: sk !== undefined,
    payee,
    person,
    nama: nameOf(row),
    facts: facts.flat(),
    status: status.flat(),
    purpose: sk?.keperluan && payee ? say([`guna_bantuan.${sk.keperluan}`]) : undefined,
    doubts: [
      ...(lacksAccount ? [say('anggaran.ragu.tanpa_rekening')] : []),
      ...(doubts.get(row.individu_id)?.doubts ?? []),
    ],
    gaps: doubts.get(row.individu_id)?.gaps ?? [],
  }
}
