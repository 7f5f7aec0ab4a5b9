import type { Act } from '../../../platform/audit/act.ts'
import { findCards } from './place-cards.ts'
import { findFaktaPenerima } from '../../../core/penduduk/identitas-penerima.ts'
import { isCorrection, monthOf, nextPeriode } from '../../../core/periode/wib.ts'
import { readDecided } from '../../program/public.ts'
import type { Mark } from '../list/mark.ts'
import { handoverOf } from '../handover.ts'
import type { Withheld } from '../withhold.ts'
import { showAddress } from './shown-address.ts'
import type { ListAsk, Recipient, Removal, Written } from './recipients.ts'
import type { Wanted } from './find-listed.ts'
import { type Priced, perOf } from './price-lines.ts'

/** Without those whom the session can't name. */
export async function nameLines(
  act: Act,
  { ask, program, split }: Wanted,
  lines: readonly Priced[],
  mark: Mark,
): Promise<Map<Priced, Recipient>> {
  const ids = lines.map(({ individu_id }) => individu_id)
  const facts = await findFaktaPenerima(act, ids)
  const cardOf = await findCards(act, lines)
  const rows = new Map<Priced, Recipient>()
  for (const line of lines) {
    const { individu_id, keluarga_id, kode_desa, isEnded } = line
    const fakta = facts.get(individu_id)
    if (!fakta) continue
    const withheld = split.withheld.get(line.id)
    const named = { individu_id, keluarga_id, kode_desa, fakta, no_kk: cardOf(line) }
    rows.set(line, {
      ...createRow(act, { ask, program }, named, mark),
      perubahan: line.perubahan,
      periode: monthFor(ask, isEnded, withheld),
      jumlah: line.jumlah,
      jumlah_tahap: line.jumlah_tahap,
      ...handoverOf(isEnded ? undefined : split.kuasa.get(individu_id)),
      ...(withheld && { cara_terima: 'ditahan' as const }),
    })
  }
  return rows
}

/** In the session of who takes the list, which can't name these people itself. */
export async function nameRemovals(
  act: Act,
  ask: ListAsk & Written,
  removals: readonly Removal[],
  mark: Mark,
): Promise<Recipient[]> {
  const program = (await readDecided(act, ask)).find((one) => one.program === ask.program)
  return program ? removals.map((one) => createRow(act, { ask, program }, one, mark)) : []
}

/** A row that has ended. Any other is made from it, so that no cell tells why one has. */
function createRow(
  act: Act,
  { ask, program }: Pick<Wanted, 'ask' | 'program'>,
  { individu_id, keluarga_id, kode_desa, fakta, no_kk }: Removal,
  mark: Mark,
): Recipient {
  return {
    acuan: program.isPersonal ? mark.acuanOf('individu', individu_id) : mark.acuanOf('keluarga', keluarga_id),
    perubahan: 'berakhir',
    program: program.program,
    periode: monthFor(ask, true, undefined),
    // a protected person is never called back to the village that she has fled
    kode_desa: ask.isi_daftar === 'dilindungi' ? fakta.kode_desa : kode_desa,
    nik: fakta.nik,
    no_kk,
    nama_lengkap: fakta.nama_lengkap,
    alamat: showAddress(act, fakta),
    jumlah: null,
    per: perOf(program),
    jumlah_tahap: null,
    sudah_keluar: null,
    jumlah_sudah_keluar: null,
    peringatan: null,
    ...handoverOf(undefined),
  }
}

/** A correction takes no month away that was decided, nor a withholding one that has gone out. */
function monthFor({ periode }: ListAsk, isEnded: boolean, withheld: Withheld | undefined): string {
  const keepsMonth = withheld ? withheld.isCarried : isEnded && isCorrection(periode)
  return keepsMonth ? nextPeriode(periode) : monthOf(periode)
}
