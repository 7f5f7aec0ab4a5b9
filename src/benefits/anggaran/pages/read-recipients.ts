import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import { type SignedLine, listAllLines } from '../../../core/kepesertaan/keputusan.ts'
import type { Payee } from '../../../core/kepesertaan/open-payees.ts'
import { type Death, findDeaths } from '../../../core/kepesertaan/payee/deaths.ts'
import { formatRupiah } from '../../pembayaran/public.ts'
import type { Doubts } from '../find-doubts.ts'
import { listKriteriaNotes } from '../kriteria/say-kriteria.ts'
import type { State } from '../own-anggaran.ts'
import { type RoundCell, readRounds } from '../read-rounds.ts'
import { readNames } from './read-names.ts'
import { type Roster, narrowState } from './read-roster.ts'

/** A row of a programme's table. */
export interface Recipient extends Doubts {
  individu_id: string
  nama: string
  /** Undefined for somebody whom the reader may not know: then only what the decrees say is filled in. */
  payee: Payee | undefined
  kode_desa: string
  rounds: readonly RoundCell[]
  /** Died, moved, stopped, protected. */
  status: readonly string[]
  notes: readonly string[]
  /** What the draft says of them. */
  drafted: readonly string[]
}

/** The rows of one page. Each person can read that their name was shown. */
export async function readRecipients(
  act: Act,
  whole: State,
  { rowsOf, keys }: Roster,
  ids: readonly string[],
): Promise<Recipient[]> {
  const state = narrowState(whole, new Set(ids))
  const { anggaran } = state
  const names = await readNames(
    act,
    whole,
    ids.flatMap((id) => rowsOf.get(id) ?? []),
    keys,
  )
  const known = new Set(names.flatMap(({ payee, row }) => (payee ? row.individu_id : [])))
  const rounds = await readRounds(act, state, known)
  const individuIds = names.flatMap(({ person, row }) =>
    person?.status_hidup === 'meninggal' ? row.individu_id : [],
  )
  const deaths = await findDeaths(act, { kode_kabkota: anggaran.kode_kabkota, individuIds })
  const places = listAllLines(anggaran, state.signed).map((lines) =>
    Map.groupBy(lines.values(), (one) => one.individu_id),
  )
  return [...Map.groupBy(names, ({ row }) => row.individu_id)].flatMap(([individu_id, own]) => {
    const signed = own.filter(({ isSigned, row }) => isSigned && row.berjalan)
    const shown = signed.at(-1) ?? own.at(-1)
    if (!shown) return []
    const { nama, payee, row } = shown
    const held = places.map((round) => round.get(individu_id)?.[0])
    const rekening = signed.findLast((one) => one.payee?.rekening)?.payee?.rekening ?? payee?.rekening ?? null
    const terms = signed.length > 0 ? describeTerms(state, held) : { status: [], notes: [] }
    const kriteria = payee && signed.length > 0 ? listKriteriaNotes(act, anggaran, payee.kriteria) : []
    return {
      individu_id,
      nama,
      payee: payee && { ...payee, rekening },
      kode_desa: row.kode_desa,
      rounds: rounds.get(individu_id) ?? [],
      status: [...dateStatus(shown.status, deaths.get(individu_id)), ...terms.status],
      notes: [...new Set(signed.flatMap(({ purpose }) => purpose ?? [])), ...terms.notes, ...kriteria],
      drafted: own.flatMap(({ isSigned, facts }) => (isSigned ? [] : facts.join(' · '))),
      doubts: own.at(-1)?.doubts ?? [],
      gaps: own.at(-1)?.gaps ?? [],
    }
  })
}

/** Where a payee's place differs from the programme's: its rounds, and an amount of their own. `held`: by round. */
function describeTerms(
  { anggaran }: State,
  held: readonly (SignedLine | undefined)[],
): Pick<Recipient, 'status' | 'notes'> {
  const [first, last] = [held.findIndex(Boolean) + 1, held.findLastIndex(Boolean) + 1]
  const amounts = [...new Set(held.flatMap((line) => (line?.nilai ? formatRupiah(line.jumlah) : [])))]
  if (last === 0) return { status: [say('anggaran.dihentikan')], notes: [] }
  if (anggaran.mendadak) return { status: [], notes: amounts }
  return {
    status: last < anggaran.jumlah_tahap ? [say('daftar_nama.berhenti', { nomor: last + 1 })] : [],
    notes: [...(first > 1 ? [say('daftar_nama.mulai', { nomor: first })] : []), ...amounts],
  }
}

function dateStatus(status: readonly string[], death: Death | undefined): readonly string[] {
  if (!death?.isDated) return status
  const dated = say('daftar_nama.meninggal', { tanggal: formatTanggal(bahasaShown(), death.tanggal) })
  return status.map((one) => (one === say('anggaran.ragu.meninggal') ? dated : one))
}
