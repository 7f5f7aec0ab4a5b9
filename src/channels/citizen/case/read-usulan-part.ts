import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import { findContested, findLastDay, isRefused } from '../../../oversight/keberatan/contest-aid.ts'
import { findPayments } from '../../../benefits/pembayaran/payment-store.ts'
import { findAid } from '../../../benefits/penetapan/find-aid.ts'
import type { Perkara } from '../../../core/perkara/perkara-store.ts'
import type { Block } from '../../../core/perkara/audience.ts'
import { dateOf, periodeOf, previousPeriode } from '../../../core/periode/wib.ts'
import { findProgramsOf } from '../../../benefits/program/daerah.ts'
import type { Usulan } from '../../../intake/usulan/details.ts'
import { listFoto } from '../../../intake/usulan/foto-store.ts'
import type { AidPart, PendampingOfCase, RujukanPart, UsulanPart } from './own-case.ts'

/** Statuses after the ministry's decision. A case in an earlier status must not show what its family receives. */
const DETERMINED = [
  'lolos',
  'ditetapkan',
  'tidak_ditetapkan',
  'lolos_daerah',
  'ditetapkan_daerah',
  'tidak_ditetapkan_daerah',
]
const ENDORSED = ['disahkan', 'dikirim', 'perlu_perbaikan', 'menunggu_nik', 'padan', 'qa']

/** The part of a proposal that is not in other kinds of case, as the holder of its ticket may see it. */
export async function readUsulanPart(
  act: Act,
  perkara: Perkara,
  rujukan: RujukanPart | null,
): Promise<UsulanPart> {
  const { jenis_usulan, program } = perkara.rinci as Usulan
  return {
    ...{ jenis_usulan, program },
    isDaerah: program !== null && (await findProgramsOf(act, perkara.kode_kabkota)).includes(program),
    rujukan,
    pendamping: await findPendamping(act, perkara),
    fotoList: await listFoto(act, perkara.perkara_id),
  }
}

/**
 * The aid of the person and the family, by the newest month since the case began, and what programmes said about the money since then:
 * the ticket gives no right to earlier ones. Nothing while nobody has checked who the person is. Whoever was given a ticket to
 * see their own data, or because their aid may end, also sees the month before.
 */
export async function readAid(act: Act, perkara: Perkara, shows: readonly Block[]): Promise<AidPart | null> {
  const { individu_id, kode_kabkota, created_at, status } = perkara
  const isAccess = shows.includes('pastAid')
  // a ministry that decides elsewhere may list somebody at any time; who was endorsed has been checked
  const isAwaiting = act.luar.includes('kementerian') && ENDORSED.includes(status)
  const isDecided = shows.includes('aid') && (isAwaiting || DETERMINED.includes(status))
  if (individu_id === null || !(isAccess || isDecided)) return null
  const records = (await findSeorangBulk(act, [individu_id])).get(individu_id) ?? [individu_id]
  const since = isAccess ? previousPeriode(periodeOf(created_at)) : periodeOf(created_at)
  const aid = await findAid(act, { individu_id, records, kode_kabkota }, since)
  if (!aid) return null
  const ids = [...new Set([...records, ...aid.list.flatMap(({ whose }) => whose)])]
  const said = await findPayments(act, { ids, kode_kabkota }, since)
  const list = aid.list.map((one) => {
    const whose = [...records, ...one.whose]
    const isOwn = ({ program, individu_id: id, keluarga_id }: (typeof said)[number]) =>
      program === one.program.program && whose.includes(id ?? keluarga_id ?? '')
    return { ...one, payments: said.filter(isOwn) }
  })
  const days: string[] = []
  for (const { decided } of aid.list)
    if (decided) days.push(await findLastDay(act, kode_kabkota, decided.waktu))
  const today = dateOf(act.now)
  return { ...aid, list, contestUntil: days.toSorted().find((day) => day >= today) ?? today }
}

/** The programmes that the newest month did not give them, and that they can still contest. */
export async function findContestable(
  act: Act,
  { perkara_id, kode_kabkota }: Pick<Perkara, 'perkara_id' | 'kode_kabkota'>,
  aid: AidPart | null,
): Promise<string[]> {
  if (!aid?.list.some(isRefused)) return []
  const before = await findContested(act, perkara_id)
  const open: string[] = []
  for (const { program, periode, waktu } of aid.list.flatMap((one) => (isRefused(one) && one.decided) || []))
    if (
      !before.has(`${program} ${periode}`) &&
      dateOf(act.now) <= (await findLastDay(act, kode_kabkota, waktu))
    )
      open.push(program)
  return open
}

/** The companion, while a consent is valid: the client may see who it is and withdraw the consent. */
async function findPendamping(
  act: Act,
  { perkara_id, kode_kabkota }: Perkara,
): Promise<PendampingOfCase | null> {
  const { rows } = await sql<PendampingOfCase>`
    select d.nama, l.nama as lembaga, p.waktu, p.sampai, p.keperluan, p.cara
    from persetujuan p join pendamping d on d.pendamping_id = p.pendamping_id
    join lembaga l on l.lembaga_id = d.lembaga_id
    where p.perkara_id = ${perkara_id} and p.kode_kabkota = ${kode_kabkota} and p.dicabut_pada is null
      and p.sampai > (jam() at time zone 'Asia/Jakarta')::date`.execute(act.tx)
  return rows[0] ?? null
}
