import { sql } from 'kysely'
import { findPayerPermits, type PayerPermit } from '../../../core/kepesertaan/perintah/payer-permits.ts'
import { findPayers, overlapRegions } from '../../../core/kepesertaan/perintah/payers.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { defineWork, dueAfter, type Work } from '../../../core/work/work.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { listMitraNames } from '../../mitra/permitted.ts'

const DUE_DAYS = 7
const READERS: readonly string[] = ['verifikator', 'kepala_opd']

/** A partner that does not say whether it pays, and since when it has shared a list with another. */
interface Sharing {
  mitra_id: string
  nama: string
  since: Date
}

/** What one partner has fetched of one month. */
interface Fetched {
  mitra_id: string
  periode: string
  wilayah: string[]
  waktu: Date
}

/** Both partners have read every amount. If both pay, each family is paid twice. */
export const sharedListWork: Work = defineWork('siapa_membayar', {
  cost: { kind: 'pembayaran', class: 'task', unit: 'office', minutes: 10 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/penerima',
  async waiting(act) {
    const all = await findSharingPartners(act)
    if (!all[0]) return []
    return [{ due: dueAfter(all[0].since, DUE_DAYS), subject: all.map(({ nama }) => nama).join(', ') }]
  },
})

export async function lookSharedLists(act: Act): Promise<Section[]> {
  const next: Cell = act.luar.includes('kementerian')
    ? { text: say('siapa_membayar.ubah'), href: '/petugas/mitra' }
    : say('siapa_membayar.minta')
  const rows = (await findSharingPartners(act)).map(({ nama }) => [say('siapa_membayar.isi', { nama }), next])
  const columns = [say('mitra_id'), say('label.selanjutnya')]
  return rows.length > 0 ? [{ title: say('tugas.siapa_membayar'), columns, rows, isWordy: true }] : []
}

/** Oldest first. */
async function findSharingPartners(act: Act): Promise<Sharing[]> {
  const found: Omit<Sharing, 'nama'>[] = []
  for (const kode_kabkota of READERS.includes(act.actor.peran) ? act.actor.kabkota.split(',') : []) {
    const permits = (await findPayerPermits(act, kode_kabkota)).filter(
      ({ mayPay, wilayah }) => mayPay && wilayah.length > 0,
    )
    for (const program of new Set(permits.flatMap((one) => (one.membayar === 'ya' ? [] : one.program)))) {
      const own = permits.filter((one) => one.program.includes(program))
      if (own.length > 1) found.push(...(await findSharedSince(act, { kode_kabkota, program }, own)))
    }
  }
  if (found.length === 0) return []
  const names = new Map((await listMitraNames(act)).map(({ mitra_id, nama }) => [mitra_id, nama]))
  const oldest = found.toSorted((a, b) => a.since.getTime() - b.since.getTime())
  return [...Map.groupBy(oldest, ({ mitra_id }) => mitra_id).values()].flatMap(([one]) =>
    one ? { ...one, nama: names.get(one.mitra_id) ?? '' } : [],
  )
}

async function findSharedSince(
  act: Act,
  ledger: Record<'kode_kabkota' | 'program', string>,
  permits: readonly PayerPermit[],
): Promise<Omit<Sharing, 'nama'>[]> {
  const doubted = (await findPayers(act, ledger)).flatMap((one) => (one.isDoubted ? one.mitra_id : []))
  if (doubted.length === 0) return []
  const ids = permits.map(({ mitra_id }) => mitra_id)
  const { rows } = await sql<Fetched>`
    select pengambil_id as mitra_id, left(periode, 7) as periode, array_agg(distinct wilayah) as wilayah, min(waktu) as waktu
    from penerima_berkas where kode_kabkota = ${ledger.kode_kabkota} and program = ${ledger.program}
      and pengambil_id = any (${ids}::uuid[]) and guna = 'serahkan' group by 1, 2 order by 4`.execute(act.tx)
  // after a partner that has said that it pays, a silent one reads Rp0
  const keepsFrom = (own: Fetched, other: Fetched): boolean =>
    rows.indexOf(other) < rows.indexOf(own) &&
    permits.some(({ mitra_id, membayar }) => mitra_id === other.mitra_id && membayar === 'ya')
  return rows
    .filter(({ mitra_id }) => doubted.includes(mitra_id))
    .flatMap((own) =>
      rows
        .filter((other) => other !== own && other.periode === own.periode && overlapRegions(own, other))
        .filter((other) => !keepsFrom(own, other))
        .map(({ waktu }) => ({ mitra_id: own.mitra_id, since: waktu > own.waktu ? waktu : own.waktu })),
    )
}
