import { sealIndividu } from '../../../src/core/penduduk/change-individu.ts'
import { visit } from '../cases.ts'
import { createWaitingFamily } from './lapangan.ts'
import { act, type Regency } from '../regency.ts'

export interface Member {
  perkara_id: string
  individu_id: string
}

/** A family whose proposals wait for the verifikator. The first name is its head's. */
export async function createVisitedFamily<const N extends readonly string[]>(
  regency: Regency,
  names: N,
): Promise<{ [K in keyof N]: Member }> {
  const { members } = await createWaitingFamily(regency, names)
  for (const { perkara_id } of members) await visit(regency, perkara_id, 'asep')
  return members as { [K in keyof N]: Member }
}

export async function sealMember(regency: Regency, { individu_id }: Member): Promise<void> {
  await act(regency, 'budi', (a) =>
    sealIndividu(a, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
  )
}
