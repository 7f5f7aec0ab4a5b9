import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { dateOf, monthOf } from '../../../core/periode/wib.ts'
import { IS_IN_FILE } from '../../../core/kepesertaan/hak/entries.ts'

/** A family's aid in a month. */
interface Paid {
  keluarga_id: string | null
  program: string
  periode: string
}

/** A report's row about it. */
interface Reported extends Paid {
  /** The person whom it names, or else its reference. */
  named: string
  tanggal: string
}

export interface HiddenPayee {
  individu_id: string
  /** The village still sees the family, because somebody stayed there. */
  isShared: boolean
}

/**
 * The sealed person whom a list names for a family, if it names one. News of that aid is hers, whether its row names her,
 * another member or the family, unless it answers an arrear of those who stayed. The sender must not learn the result.
 */
export function findHiddenPayees(
  act: Act,
  keluargaIds: readonly string[],
): Promise<(paid: Reported) => HiddenPayee | undefined> {
  return withScope(act, SCOPE.protected, async () => {
    const { rows: sealed } = await sql<HiddenPayee & { keluarga_id: string; kode_kabkota: string }>`
      select a.keluarga_id, a.individu_id, a.kode_kabkota, k.segel < 2 as "isShared" from anggota_keluarga a
      join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
      where a.keluarga_id = any (${uuidArray(keluargaIds)}) and a.segel = 2`.execute(act.tx)
    if (sealed.length === 0) return () => undefined
    const isTheirs = sql`kode_kabkota = any (${[...new Set(sealed.map((one) => one.kode_kabkota))]}::text[])
      and keluarga_id = any (${sealed.map((one) => one.keluarga_id)}::uuid[])`
    const { rows } = await sql<Paid & { individu_id: string }>`
      select keluarga_id, individu_id, program, periode, 0 as urutan from penetapan_butir where ${isTheirs} and nomor is not null
      union all select keluarga_id, individu_id, program, periode, urutan from hak where ${isTheirs} and berjalan and ${IS_IN_FILE}
      order by periode desc, urutan desc`.execute(act.tx)
    const lines = Map.groupBy(rows, ({ keluarga_id, program }) => `${keluarga_id} ${program}`)
    const arrears = Map.groupBy(await findStayersArrears(act, isTheirs), ({ keluarga_id }) => keluarga_id)
    return ({ keluarga_id, program, periode, named, tanggal }: Reported) => {
      const own = arrears
        .get(keluarga_id)
        ?.filter((one) => one.program === program && one.periode === periode)
      const line = lines.get(`${keluarga_id} ${program}`)?.find((one) => monthOf(one.periode) <= periode)
      const isStayers = (one: SentArrear): boolean => {
        if (one.kode !== named.slice(0, 8).toUpperCase()) return one.individu_id === named
        if (!one.isShared) return true
        // the head pays her, and only once
        const mayBeHers = act.actor.peran === 'kepala_opd' && !one.paid.includes(line?.individu_id ?? '')
        return tanggal >= dateOf(one.waktu) && !mayBeHers
      }
      if (own?.some(isStayers)) return undefined
      return (
        line && sealed.find((one) => one.keluarga_id === keluarga_id && one.individu_id === line.individu_id)
      )
    }
  })
}

interface SentArrear extends Paid {
  individu_id: string
  waktu: Date
  /** It begins the references of its list. */
  kode: string
  /** The head's own list of that month has the same references. */
  isShared: boolean
  /** The members whose own month was paid before the day on which it left. */
  paid: string[]
}

/** The months that went to a bank on top of these families' lines, in the name of a member who is not sealed. */
async function findStayersArrears(act: Act, isTheirs: RawBuilder<unknown>): Promise<SentArrear[]> {
  const { rows } = await withScope(act, SCOPE.allCases, () =>
    sql<SentArrear>`
      select distinct k.keluarga_id, k.individu_id, s.program, s.periode, k.waktu, b.kode, h.berkas_id is not null as "isShared",
        array(select p.individu_id::text from anggota_keluarga a
          join pembayaran p on p.individu_id = a.individu_id and p.kode_kabkota = a.kode_kabkota
          where a.keluarga_id = k.keluarga_id and a.kode_kabkota = s.kode_kabkota and p.program = s.program
            and p.periode = s.periode and p.keadaan = 'dibayar' and p.tanggal < (k.waktu at time zone 'Asia/Jakarta')::date) as paid
      from (select * from susulan_keluar where ${isTheirs} and lewat = 'susulan') k
      join susulan s on s.susulan_id = k.susulan_id and s.kode_kabkota = k.kode_kabkota and s.tambahan
      join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota and i.protection_level = 'biasa'
      join penerima_berkas b on b.berkas_id = k.berkas_id and b.kode_kabkota = k.kode_kabkota
      left join (select * from penerima_berkas where isi_daftar = 'dilindungi') h on h.kode_kabkota = b.kode_kabkota
        and h.kode = b.kode and h.program = s.program and left(h.periode, 7) = s.periode`.execute(act.tx),
  )
  return rows
}
