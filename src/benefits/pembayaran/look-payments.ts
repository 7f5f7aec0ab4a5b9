import type { Act } from '../../platform/audit/act.ts'
import { bahasaShown, say } from '../../platform/lib/language.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import type { Person } from '../../records/individu/public.ts'
import type { Section } from '../../core/perkara/look.ts'
import { formatPeriode } from '../../core/periode/calendar.ts'
import { findFamily } from '../program/public.ts'
import { nameOfProgram } from '../../core/aturan/load-programs.ts'
import { formatStatus } from './format-status.ts'
import { findPayments, type Payment } from './payment-store.ts'

const MOST = 12

/** What programmes said about the aid of a person and their family, newest first. Neighbours in the village office don't read it. */
export async function lookPayments(act: Act, person: Person): Promise<Section[]> {
  if (NEIGHBOURS.includes(act.actor.peran)) return []
  const { kode_kabkota, records } = person
  const { keluarga_id } = await findFamily(act, person)
  return formatPayments(await findPayments(act, { ids: [...records, keluarga_id], kode_kabkota }, ''))
}

/** The first of these payments as a table; nothing when there are none. */
function formatPayments(found: readonly Payment[]): Section[] {
  if (found.length === 0) return []
  const rows = found
    .slice(0, MOST)
    .map(({ program, keadaan, arti, kata_pengirim, periode, jumlah, lewat, tanggal, isUndated, local }) => [
      ...[
        local?.nama ?? nameOfProgram(program),
        formatStatus({ keadaan, arti, kata_pengirim }),
        formatPeriode(periode),
      ],
      ...[
        jumlah === null ? '' : `Rp${formatAngka(bahasaShown(), jumlah)}`,
        lewat ?? '',
        isUndated ? say('buku.tanpa_tanggal') : tanggal,
      ],
    ])
  return [
    {
      title: say('lihat_pembayaran.kabar_pembayaran'),
      columns: [
        say('label.program'),
        say('label.keadaan'),
        say('label.untuk'),
        say('lihat_pembayaran.jumlah'),
        say('lihat_pembayaran.lewat'),
        say('label.pada'),
      ],
      rows,
    },
  ]
}
