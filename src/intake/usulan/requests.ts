import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'
import { bahasaShown, say } from '../../platform/lib/language.ts'
import { sayProgram } from '../../core/aturan/program-name.ts'
import { splitPrograms } from './family-program.ts'

/** In a village's own register, these two requests are proposals, with these codes in place of a programme. */
export const DESIL_REQUEST = 'DESIL'
export const BPJS_REQUEST = 'PBI'
export const VILLAGE_REQUESTS: readonly string[] = [DESIL_REQUEST, BPJS_REQUEST]

/** Whether the case `p` is one of these two requests. */
export function isVillageRequestSql(act: Pick<Act, 'tx' | 'luar'>): RawBuilder<boolean> {
  if (!isVillageRegister(act)) return sql`false`
  return sql`exists (select from usulan u where u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    and u.program = any (${VILLAGE_REQUESTS}::text[]))`
}

/** What one proposal asks for. */
export interface UsulanRequest {
  program: string | null
  /** Its person is sick, so it has passed no meeting. */
  isSick: boolean
  text: string
}

/** By case. */
export async function findUsulanRequests(
  act: Act,
  perkaraIds: readonly string[],
): Promise<ReadonlyMap<string, UsulanRequest>> {
  const { rows } = await sql<Omit<UsulanRequest, 'text'> & { perkara_id: string; jenis_usulan: string }>`
    select u.perkara_id, u.jenis_usulan, u.program, exists (select from peristiwa e where e.perkara_id = u.perkara_id
      and e.kode_kabkota = u.kode_kabkota and e.tindakan = 'skipMusyawarah') as "isSick"
    from usulan u where u.perkara_id = any (${perkaraIds}::uuid[]) and ${inRegency(act.tx, 'u')}`.execute(
    act.tx,
  )
  return new Map(
    rows.map(({ perkara_id, jenis_usulan, program, isSick }) => {
      const listing = jenis_usulan === 'masuk_dtks' ? [say('macam_usulan.masuk_dtks')] : []
      const asked = Object.values(splitPrograms(program)).flat()
      const parts = asked.map((one) => formatRequested(act, one))
      const text = [...listing, ...parts, ...(isSick ? [say('permintaan_desa.sakit')] : [])].join(', ')
      return [perkara_id, { program, isSick, text }]
    }),
  )
}

/** What these proposals ask for, each thing once. */
export function joinRequests(
  requests: ReadonlyMap<string, UsulanRequest>,
  cases: readonly { perkara_id: string }[],
): string {
  return [...new Set(cases.flatMap(({ perkara_id }) => requests.get(perkara_id)?.text ?? []))]
    .toSorted()
    .join('; ')
}

function formatRequested(act: Act, program: string): string {
  const isOwn = isVillageRegister(act) && VILLAGE_REQUESTS.includes(program)
  return isOwn ? say(`permintaan_desa.${program}`) : sayProgram(bahasaShown(), program)
}
