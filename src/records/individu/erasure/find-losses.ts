import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { findKeluarga } from '../keluarga/enter-keluarga.ts'
import type { Person } from '../open-person.ts'
import { findFamily } from '../keluarga/split-keluarga.ts'
import { isAmong } from './declare.ts'
import { findFollowed } from '../../../core/kepesertaan/follow-payees.ts'
import { findLocalAid } from '../../../core/kepesertaan/local-aid.ts'
import { formatLocalName } from '../aid/look-local-aid.ts'

/** What a person would lose by an erasure. */
interface Losses {
  isListed: boolean
  programs: string[]
  hasCase: boolean
}

/** Whether erasure would end somebody's listing, aid or case. */
export async function isServed(act: Act, person: Person): Promise<boolean> {
  const { isListed, programs, hasCase } = await findLosses(act, person)
  return isListed || programs.length > 0 || hasCase
}

/** Who has moved away is served by the new regency. `request_id`: the case that asks for the erasure, which does not count. */
export async function findLosses(act: Act, person: Person, request_id?: string): Promise<Losses> {
  const { rows: open } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara where ${isAmong('individu_id', person.records)} and kode_kabkota = ${person.kode_kabkota}
      and tenggat is not null`.execute(act.tx)
  return {
    // a village's own register only quotes DTSEN, so its erasure ends no listing
    isListed: !isVillageRegister(act) && person.terdaftar_sejak !== null && person.status_hidup !== 'pindah',
    programs: await findPrograms(act, person),
    hasCase: open.some(({ perkara_id }) => perkara_id !== request_id),
  }
}

/** Their own aid, that of a decided line which names them, and that of a family in which nobody else could be paid. */
async function findPrograms(act: Act, person: Person): Promise<string[]> {
  const { individu_id, records, kode_kabkota } = person
  const isErased = !(await openSubjectKeys(act, [individu_id])).has(individu_id)
  if (isErased || person.status_hidup !== 'hidup') return []
  const keluarga_id = await findKeluarga(act, person)
  const isAlone = (await findFamily(act, person)).length === 0
  const keluargaIds = keluarga_id === null ? [] : [keluarga_id]
  const aid = await findFollowed(act, { kode_kabkota, individuIds: records, keluargaIds })
  const local = await findLocalAid(act, { kode_kabkota, individuIds: records })
  const listed = aid.flatMap((one) => {
    const named = one.individu_id ?? one.penerima_id
    return one.status === 'ikut' && (named === null ? isAlone : records.includes(named)) ? one.program : []
  })
  return [...listed, ...local.flatMap((one) => (one.isReceiving ? formatLocalName(act, one) : []))]
}
