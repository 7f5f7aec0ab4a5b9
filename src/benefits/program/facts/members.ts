import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { readTogether } from '../../../platform/db/read-together.ts'
import { findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import { openRuleFacts, type RuleFacts } from '../../../core/penduduk/protection/rentan.ts'
import { isEdgeClass, levelOn } from './school.ts'
import { findBarred } from '../../../records/individu/public.ts'
import { FOR_PEOPLE } from '../../../core/aturan/load-programs.ts'

/** A family, or a person without one, by whose id it is then known. */
export interface Family {
  keluarga_id: string
  kode_kabkota: string
}

/** A member with what is stored encrypted, opened for the length of one transaction. */
export interface Member extends Family {
  individu_id: string
  /** All records of this person. */
  records: readonly string[]
  /** The programmes from which an exclusion bars this person or their family. */
  barred: readonly string[]
  disabilitas: boolean | null
  disabilitas_berat: boolean | null
  hamil: boolean
  sakit_menahun: boolean
  pekerjaan: number | null
  jenjang_sekolah: string | null
  kelas_ujung: boolean | null
}

/** Everybody in these families, each person once, however many records they have. `awal`: first day of the month. */
export async function findMembers(
  act: Pick<Act, 'tx' | 'keystore'>,
  families: readonly Family[],
  awal: string,
): Promise<Member[]> {
  const ids = families.map(({ keluarga_id }) => keluarga_id)
  const regencies = families.map(({ kode_kabkota }) => kode_kabkota)
  const { rows } = await sql<Family & { individu_id: string }>`
    with f as (select * from unnest(${ids}::uuid[], ${regencies}::text[]) as f (keluarga_id, kode_kabkota))
    select a.individu_id, f.keluarga_id, f.kode_kabkota
    from f join anggota_keluarga a on a.keluarga_id = f.keluarga_id and a.kode_kabkota = f.kode_kabkota
    where a.sampai is null
    union all
    select i.individu_id, f.keluarga_id, f.kode_kabkota
    from f join individu i on i.individu_id = f.keluarga_id and i.kode_kabkota = f.kode_kabkota`.execute(
    act.tx,
  )
  const recordsOf = await findSeorangBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  const people = new Map(
    rows.map((row) => {
      const records = recordsOf.get(row.individu_id) ?? [row.individu_id]
      return [records[0] ?? row.individu_id, { ...row, records }]
    }),
  )
  const query = {
    regencies: [...new Set(regencies)],
    periode: awal.slice(0, 7),
    ids: { records: [...recordsOf.values()].flat(), families: ids },
  }
  const [sealed, bars] = await readTogether(act, [
    () => openAll(act, [...people.keys()]),
    () => findBarred(act, query, (kode) => FOR_PEOPLE.includes(kode)),
  ])
  const barred = Map.groupBy(bars, ({ id }) => id)
  const programsOf = (id: string, isPersonal: boolean): string[] =>
    (barred.get(id) ?? []).filter((one) => one.isPersonal === isPersonal).map(({ program }) => program)
  return [...people].map(([individu_id, { keluarga_id, kode_kabkota, records }]) => ({
    ...{ individu_id, keluarga_id, kode_kabkota, records },
    barred: [...programsOf(individu_id, true), ...programsOf(keluarga_id, false)],
    ...openedFacts(awal, sealed.get(individu_id)),
  }))
}

type Opened = RuleFacts & { tanggal_lahir: string | null }

async function openAll(
  act: Pick<Act, 'tx' | 'keystore'>,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Opened>> {
  const { rows } = await sql<{ individu_id: string; tanggal_lahir: string | null; rentan: Buffer }>`
    select individu_id, tanggal_lahir::text, uuid_send(individu_id) || rentan_enc as rentan
    from individu where individu_id = any (${ids}::uuid[]) and rentan_enc is not null`.execute(act.tx)
  const bornOf = new Map(rows.map((row) => [row.individu_id, row.tanggal_lahir]))
  const opened = openRuleFacts(act.keystore, Buffer.concat(rows.map(({ rentan }) => rentan)))
  return new Map(
    opened.map((one) => [one.individu_id, { ...one, tanggal_lahir: bornOf.get(one.individu_id) ?? null }]),
  )
}

function openedFacts(awal: string, opened: Opened | undefined) {
  if (!opened)
    return {
      disabilitas: null,
      disabilitas_berat: null,
      hamil: false,
      sakit_menahun: false,
      pekerjaan: null,
      jenjang_sekolah: null,
      kelas_ujung: null,
    }
  const { tanggal_lahir: born, disabilitas, disabilitas_berat, hamil_sampai, pekerjaan } = opened
  const umur = born === null ? null : Number(awal.slice(0, 4)) - Number(born.slice(0, 4))
  return {
    ...{ disabilitas, disabilitas_berat, pekerjaan, hamil: hamil_sampai !== null && hamil_sampai >= awal },
    sakit_menahun: opened.sakit_menahun,
    jenjang_sekolah: levelOn(awal, { ...opened, umur }),
    kelas_ujung: isEdgeClass(awal, opened),
  }
}
