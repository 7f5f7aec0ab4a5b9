import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import type { AidList } from '../../../core/kepesertaan/aid-lists.ts'
import { formatAidList } from '../../../core/kepesertaan/say-aid-lists.ts'
import { type Asked, findReceives } from '../../../core/kepesertaan/receives.ts'
import { addPeriode } from '../../../core/periode/wib.ts'
import type { Scheme } from '../../pembayaran/public.ts'
import { nameOfProgram } from '../../../core/aturan/load-programs.ts'
import type { Member } from './rules.ts'
import { findSuggestingRules } from '../suggesting-rules.ts'

/** The months for which aid is given. */
export interface Span {
  first: string
  last: string
  /** Of a payment: its day, and the end of the day on which it was reported. Without it, today's facts count. */
  paid?: Required<Pick<Asked, 'hari' | 'before'>>
  /** The first lists of programmes that had none on the day of the payment. */
  laterLists?: readonly AidList[]
}

interface Aid {
  individu_id: string | null
  keluarga_id: string | null
  text: string
}

/** The other aid of these people's families in words, by family. Give only members whom the reader may know. */
export async function findOtherAid(
  act: Act,
  scheme: Scheme,
  members: readonly Member[],
  span: Span,
): Promise<Map<string, Set<string>>> {
  const found = new Map<string, Set<string>>()
  if (members.length === 0) return found
  const homes = Map.groupBy(members, (one) => one.individu_id)
  const national = await findNational(act, scheme, members, span)
  const local = await findLocal(act, scheme, members, span)
  for (const aid of [...national, ...local])
    for (const { keluarga_id } of [aid, ...(homes.get(aid.individu_id ?? '') ?? [])])
      if (keluarga_id) found.set(keluarga_id, (found.get(keluarga_id) ?? new Set<string>()).add(aid.text))
  return found
}

/** The programmes in whose lists the check for double aid looks. */
export function listClashingPrograms({ anggaran, program }: Pick<Scheme, 'anggaran' | 'program'>): string[] {
  return [...new Set(anggaran ? listClashingLocal(anggaran) : listClashing(program))]
}

/** The programmes beside which a file forbids its own, or asks for a look. */
function listClashing(kode: string | null): string[] {
  const { tidak = [], periksa = [] } = findSuggestingRules(kode)?.file.bersama ?? {}
  return [...tidak, ...periksa]
}

function listClashingLocal({ aturan }: Pick<Anggaran, 'aturan'>): string[] {
  return ['PKH', ...listClashing(aturan)]
}

async function findNational(
  act: Act,
  { anggaran, program, kode_kabkota }: Scheme,
  members: readonly Member[],
  { paid, laterLists = [] }: Span,
): Promise<Aid[]> {
  const clashing = listClashingPrograms({ anggaran, program })
  if (clashing.length === 0) return []
  const asked = {
    kode_kabkota,
    individuIds: members.map((one) => one.individu_id),
    keluargaIds: [...new Set(members.map((one) => one.keluarga_id))],
  }
  const known = await findReceives(act, { ...asked, ...paid })
  // what was learnt later about that day adds to what was known, and takes nothing away
  const learnt = paid ? await findReceives(act, { ...asked, hari: paid.hari }) : []
  const found: Aid[] = [...known, ...learnt]
    .filter((one) => one.status === 'ikut' && clashing.includes(one.program))
    .map((one) => ({ ...one, text: say('anggaran.ragu.menerima', { nama: nameOfProgram(one.program) }) }))
  for (const list of laterLists) {
    const text = say('lpj.periksa.ganda.kemudian', { daftar: formatAidList(list.program, list.tanggal) })
    for (const one of await findReceives(act, { ...asked, program: list.program, hari: list.tanggal }))
      if (one.status === 'ikut') found.push({ ...one, text })
  }
  return found
}

interface Place extends Member, Pick<Anggaran, 'nama' | 'kode_desa' | 'aturan' | 'mulai' | 'bulan_tahap'> {
  mulai_tahap: number
  /** The round from which a later decree has replaced it for good. */
  ended: number | null
}

/** Places in the year's other decrees that have begun by the span's end, unless a decree ended them before it. */
async function findLocal(act: Act, scheme: Scheme, members: readonly Member[], span: Span): Promise<Aid[]> {
  const { anggaran, program } = scheme
  const holds = ({ mulai, bulan_tahap, mulai_tahap, ended }: Place): boolean => {
    const startOf = (tahap: number): string => addPeriode(mulai, (tahap - 1) * bulan_tahap)
    const isEnded = ended !== null && (ended <= mulai_tahap || startOf(ended) <= span.first)
    return startOf(mulai_tahap) <= span.last && !isEnded
  }
  return (await readPlaces(act, scheme, members, span))
    .filter((one) => holds(one) && (anggaran !== null || listClashingLocal(one).includes(program)))
    .map(({ individu_id, keluarga_id, nama, kode_desa }) => {
      // the name of a regency's programme may say what ails somebody
      const text =
        anggaran?.kode_desa && !kode_desa
          ? say('anggaran.ragu.sk_daerah')
          : say('anggaran.ragu.sk_lain', { nama })
      return { individu_id, keluarga_id, text }
    })
}

/** Only through these members, and through other payees of their families who live here unprotected. */
async function readPlaces(
  act: Act,
  { anggaran, program, kode_kabkota }: Scheme,
  members: readonly Member[],
  { first, paid }: Span,
): Promise<Place[]> {
  const people = uuidArray(members.map((one) => one.individu_id))
  const families = uuidArray(new Set(members.map((one) => one.keluarga_id)))
  const states = paid ? ['hidup', 'meninggal'] : ['hidup']
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<Place & { isPlain: boolean }>`
      select case when i.protection_level = 'biasa' then n.keluarga_id else n.individu_id end as keluarga_id,
        n.individu_id, n.mulai_tahap, g.nama, g.kode_desa, g.aturan, g.mulai, g.bulan_tahap,
        i.protection_level = 'biasa' and i.status_hidup = any (${states}::text[])
          and starts_with(i.kode_desa, ${anggaran?.kode_desa ?? kode_kabkota}) as "isPlain",
        (select min(l.mulai_tahap) from anggaran_nama l
          join anggaran_sk t on t.sk_id = l.sk_id and t.kode_kabkota = l.kode_kabkota
          where l.kode_kabkota = n.kode_kabkota and l.kode_kabkota = ${kode_kabkota} and l.anggaran_id = n.anggaran_id
            and t.sah and t.urutan > s.urutan and l.ganti_id in (n.keluarga_id, n.individu_id)
            and l.sampai_tahap >= g.jumlah_tahap) as ended
      from anggaran_nama n
      join anggaran_sk s on s.sk_id = n.sk_id and s.kode_kabkota = n.kode_kabkota
      join anggaran g on g.anggaran_id = n.anggaran_id and g.kode_kabkota = n.kode_kabkota
      join individu i on i.individu_id = n.individu_id and i.kode_kabkota = n.kode_kabkota
      where n.kode_kabkota = ${kode_kabkota} and n.berjalan and s.sah and g.program <> ${program} and not g.mendadak
        and (n.keluarga_id = any (${families}) or n.individu_id = any (${people}))
        and starts_with(g.mulai, ${first.slice(0, 4)})
      order by g.nama`.execute(act.tx),
  )
  const known = new Set(members.map((one) => one.individu_id))
  return rows.filter(({ isPlain, individu_id }) => isPlain || known.has(individu_id))
}
