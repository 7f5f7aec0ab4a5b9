import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { handToTeam } from '../../core/kabar/kabar-store.ts'
import { sealIndividu as seal, unsealIndividu as unseal } from '../../core/penduduk/change-individu.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { findPerson, type Person } from './open-person.ts'

/**
 * Takes a person's name out of every list, out of the search and the village office, at once. Who did it, and who works on the
 * person's cases, still open their page. Nobody is asked why: the reason would give away what is to be protected.
 */
export const sealIndividu = defineOfficeAct('individu', 'sealIndividu', {
  correction: { by: 'unsealIndividu' },
  oleh: ['verifikator', 'kepala_opd'],
  fields: { individu_id: Uuid, diminta_oleh: Type.Enum(['diri', 'wali', 'petugas']) },
  async run(act, { peristiwa_id, individu_id, diminta_oleh }) {
    const person = await findPerson(act, individu_id)
    await record(act, person, { perlindungan_id: peristiwa_id, arah: 'tersegel', diminta_oleh })
    if (person.isSealed) return
    for (const one of person.records) await seal(act, { ...sourceOf(act), individu_id: one })
    await handToTeam(act, person.records)
  },
})

/** Lets the name stand in lists again, because the person wishes it: one of their case team says so, another human confirms it. */
export const unsealIndividu = defineOfficeAct('individu', 'unsealIndividu', {
  correction: { by: 'sealIndividu' },
  oleh: ['kepala_opd'],
  kedua: 'verifikator',
  fields: { individu_id: Uuid, diminta_oleh: Type.Enum(['diri', 'wali']) },
  async check(act, { individu_id }) {
    await findPerson(act, individu_id)
  },
  async run(act, { peristiwa_id, individu_id, diminta_oleh }, first) {
    const person = await findPerson(act, individu_id)
    const petugas_pertama = first?.petugas_id ?? null
    await record(act, person, { perlindungan_id: peristiwa_id, arah: 'biasa', diminta_oleh, petugas_pertama })
    if (person.isSealed)
      for (const one of person.records) await unseal(act, { ...sourceOf(act), individu_id: one })
  },
})

function sourceOf({ now }: Act) {
  return { sumber: 'petugas', tanggal_sumber: dateOf(now) }
}

interface Protection {
  perlindungan_id: string
  arah: 'tersegel' | 'biasa'
  diminta_oleh: string
  petugas_pertama?: string | null
}

async function record(
  act: Act,
  person: Person,
  { petugas_pertama = null, ...said }: Protection,
): Promise<void> {
  const { individu_id, kode_desa, kode_kabkota } = person
  const { petugas_id, peran } = act.actor
  const tugas = requireTugas(act, kode_desa)
  const row = { ...said, individu_id, petugas_pertama, petugas_id, peran, tugas, kode_kabkota }
  await insertRows(act.tx, 'perlindungan', [row], sql`do nothing`)
}
