import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { openTold } from '../../core/penduduk/protection/rentan.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { DECIDERS, hasOpenAnomaliSql } from '../../intake/usulan/public.ts'
import { BLOCK } from '../../platform/keys/block.ts'
import { hidesPersonSql } from '../../core/perkara/secret.ts'

/** What an officer may look for among the people of a queue. */
export const MARKS = [
  'tanpa_nik',
  'disabilitas',
  'hamil',
  'lansia',
  'tanpa_rumah',
  'khusus',
  'anomali',
  'kementerian',
] as const
export type Mark = (typeof MARKS)[number]

/** UU 13/1998 article 1: an elderly person has completed this age. */
const ELDERLY_YEARS = 60

interface Row {
  perkara_id: string
  /** Those that are not encrypted, with commas between them. */
  marks: string
  /** The person's id and sealed block, in hex. */
  rentan: string | null
}

type Marks = ReadonlyMap<string, ReadonlySet<Mark>>

const ofQueue = new WeakMap<Act, Marks>()

/** `findMarks` for a whole queue, in an act that changes nobody. The lines of its page then need not ask again. */
export async function findQueueMarks(act: Act, perkara_ids: readonly string[]): Promise<Marks> {
  const marks = await findMarks(act, perkara_ids)
  ofQueue.set(act, marks)
  return marks
}

/**
 * The marks of the people of these cases, for officers who decide. Disability and pregnancy are encrypted, and opened
 * here in memory. Sealed people have none, because a mark tells something about them.
 */
export async function findMarks(act: Act, perkara_ids: readonly string[]): Promise<Marks> {
  if (!DECIDERS.includes(act.actor.peran)) return new Map()
  const known = perkara_ids.flatMap((id) => {
    const own = ofQueue.get(act)?.get(id)
    return own ? [[id, own] as const] : []
  })
  return known.length === perkara_ids.length ? new Map(known) : readMarks(act, perkara_ids)
}

async function readMarks(act: Act, perkara_ids: readonly string[]): Promise<Marks> {
  const today = dateOf(act.now)
  const { rows } = await sql<Row>`
    select p.perkara_id, encode(uuid_send(i.individu_id) || i.rentan_enc, 'hex') as rentan, concat_ws(',',
      case when i.nomor_sementara is not null and i.nik_bi is null then 'tanpa_nik' end,
      case when i.tanggal_lahir <= ${today}::date - make_interval(years => ${ELDERLY_YEARS}) then 'lansia' end,
      case when exists (select from hunian h where h.keluarga_id = p.keluarga_id and h.kode_kabkota = p.kode_kabkota
        and h.tanpa_tempat_tinggal and ${inRegency(act.tx, 'h')}
        and h.versi = (select max(n.versi) from hunian n
          where n.keluarga_id = h.keluarga_id and n.kode_kabkota = h.kode_kabkota and ${inRegency(act.tx, 'n')})) then 'tanpa_rumah' end,
      case when ${hidesPersonSql()} then 'khusus' end,
      case when p.jalur = 'kemensos' then 'kementerian' end,
      case when ${hasOpenAnomaliSql(act.tx)} then 'anomali' end) as marks
    from perkara p
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
      and i.protection_level = 'biasa'
    where p.perkara_id = any (${perkara_ids}::uuid[]) and ${inRegency(act.tx, 'p')}`.execute(act.tx)
  const marks = new Map<string, Set<Mark>>()
  for (const row of rows)
    marks.set(row.perkara_id, new Set(row.marks === '' ? null : (row.marks.split(',') as Mark[])))
  const sealed = rows.filter(({ rentan }) => rentan !== null)
  const blocks = Buffer.from(sealed.map(({ rentan }) => rentan).join(''), 'hex')
  openTold(act.keystore, blocks, (at, { disabilitas, hamil_sampai }) => {
    const own = marks.get(sealed[at / (2 * BLOCK)]?.perkara_id ?? '')
    if (disabilitas) own?.add('disabilitas')
    if ((hamil_sampai ?? '') >= today) own?.add('hamil')
  })
  return marks
}
