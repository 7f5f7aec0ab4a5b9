import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import { listAllLines } from '../../../core/kepesertaan/keputusan.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Link } from '../../../core/perkara/look.ts'
import { findSealed } from '../find-people.ts'
import { getState, isServing, OWNERS, type State } from '../own-anggaran.ts'
import { actAddress, BLT, namesAddress } from '../say-anggaran.ts'
import { formatRupiah } from '../../pembayaran/reconcile/tell-findings.ts'
import { NextCard, readNext } from './next-card.tsx'
import { readCarried } from './payout-steps.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

/** What only a programme made by form has on its page. */
export interface LocalPart {
  state: State
  subtitle: string
  links: Link[]
  /** Rupiah that its decrees owe, in opened and planned rounds. */
  committed: number
  /** What to do next about names, decrees and rounds. Null when nothing waits for this officer. */
  card: VNode | null
}

export async function showLocalPart(act: Act, anggaran: Anggaran, deps: PageDeps): Promise<LocalPart> {
  const state = await getState(act, anggaran)
  const isInvolved = isServing(act, anggaran)
  const next = isInvolved ? await readNext(act, deps, state) : null
  const carried = await readCarried(act, state)
  return {
    state,
    subtitle: formatTerms(anggaran, deps),
    links: isInvolved ? [{ href: namesAddress(anggaran.program), text: say('anggaran.penerima_sk') }] : [],
    committed: await sumCommitted(act, state),
    card: (next || carried) && (
      <>
        {carried && <NextCard {...carried} warnings={[]} requests={[]} />}
        {next && <NextCard {...next} />}
      </>
    ),
  }
}

/** "Pondok Rajeg · Rp300.000 per keluarga per tahap · Dana Desa". */
export function formatTerms(anggaran: Anggaran, { wilayah }: PageDeps): string {
  const { kode_desa, kode_kabkota, mendadak, unit, nilai, barang, sumber_dana } = anggaran
  const rate = mendadak
    ? say('anggaran.mendadak')
    : say(`anggaran.tarif.${unit}`, { rupiah: formatRupiah(nilai) })
  return [wilayah.nama(kode_desa ?? kode_kabkota), barang ?? [], rate, sumber_dana].flat().join(' · ')
}

/** As in the totals: a village's sums stay whole, and a regency's count no sealed person for an outside role. */
async function sumCommitted(act: Act, { anggaran, signed }: State): Promise<number> {
  if (anggaran.kode_desa !== null || seesProtected(act.actor)) return signed.at(-1)?.terikat ?? 0
  const sealed = await findSealed(act, anggaran)
  const lines = listAllLines(anggaran, signed).flatMap((round) => [...round.values()])
  return sumBy(lines, ({ individu_id, jumlah }) => (sealed.has(individu_id) ? 0 : jumlah))
}

/** The ways to make a programme, for the list of programmes. */
export function listLocalActs({ actor, now }: Pick<Act, 'actor' | 'now'>): Link[] {
  if (OWNERS.every((peran) => peran !== actor.peran)) return []
  const year = { tahun_anggaran: periodeOf(now).slice(0, 4) }
  const blt = {
    ...year,
    nama_program: 'BLT Dana Desa',
    untuk_siapa: 'keluarga',
    nilai_tahap: String(BLT.monthly),
    bulan_pertama: '1',
    bulan_tahap: '1',
    jumlah_tahap: '12',
    disalurkan: 'tunai',
    sumber_dana: 'Dana Desa',
    aturan_saran: BLT.rules,
  }
  return [
    ...(actor.peran === 'operator_desa'
      ? [{ href: actAddress('createAnggaran', blt), text: say('anggaran.buat_blt') }]
      : []),
    { href: actAddress('createAnggaran', year), text: say('createAnggaran') },
    { href: actAddress('createMendadak', year), text: say('createMendadak') },
  ]
}
