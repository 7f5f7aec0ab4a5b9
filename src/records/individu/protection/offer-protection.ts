import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { hasWish, isSecret, type ProtectionWish } from '../../../core/form/protection-question.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { PROTECTION } from '../../../core/perkara/catatan.ts'
import { findChildren } from '../../../core/penduduk/keluarga/find-children.ts'
import { findPerson, type Person } from '../open-person.ts'
import { protectPeople, SEALERS } from './protect-people.ts'
import { findFamily } from '../keluarga/split-keluarga.ts'
import { passWish } from '../../../core/perkara/protection/pass-wish.ts'
import { hidesPersonSql } from '../../../core/perkara/secret.ts'

/** An officer's form that stores where somebody lives, with the answer to the question about secrecy. */
export interface Answered extends ProtectionWish {
  peristiwa_id: string
  sekeluarga?: boolean
  anggota_ikut?: readonly string[]
}

/**
 * The village reads what is stored of somebody who is not sealed. So while she has a secret case open, the question must
 * be answered first. The village office sees no such case, and is not asked. `perkara_id`: a case that is not hers yet.
 * Problem masukan.tidak_sah.
 */
export async function requireOffered(
  { tx }: Act,
  { records, kode_kabkota, isSealed, individu_id }: Person,
  { tersegel }: ProtectionWish,
  perkara_id = individu_id,
): Promise<void> {
  if (tersegel !== undefined || isSealed) return
  const { rows } = await sql`
    select from perkara p
    where (p.individu_id = any (${records}::uuid[]) or p.perkara_id = ${perkara_id}) and p.kode_kabkota = ${kode_kabkota}
      and p.tenggat is not null and ${hidesPersonSql()}
      and (p.jenis = 'usulan' or exists (select from catatan c
        where c.perkara_id = p.perkara_id and c.kode_kabkota = p.kode_kabkota and c.jenis = ${PROTECTION}))
    limit 1`.execute(tx)
  if (rows.length > 0)
    throw new Problem('masukan.tidak_sah', {}, undefined, { tersegel: 'galat.tanyakan_rahasia' })
}

/**
 * Runs `store`, and grants what she asked for in the same transaction: nobody outside ever reads what was stored. Her
 * children are found first, because a move may part her from them. Problem individu.perlu_verifikator.
 */
export async function storeProtected(
  act: Act,
  person: Person,
  said: Answered,
  store: () => Promise<unknown>,
): Promise<void> {
  if (isSecret(said) && !SEALERS.includes(act.actor.peran)) throw new Problem('individu.perlu_verifikator')
  const covered = said.tersegel === 'ya' ? await findCovered(act, person, said) : []
  await store()
  const { individu_id } = person
  if (said.nama_pilihan !== undefined) {
    const fakta = { nama_pilihan: said.nama_pilihan }
    await changeIndividu(act, { individu_id, fakta, sumber: 'warga', tanggal_sumber: dateOf(act.now) })
  }
  if (!isSecret(said)) return
  const perlindungan_id = uuidFrom(said.peristiwa_id, 'perlindungan')
  await protectPeople(act, [individu_id, ...covered], { perlindungan_id, diminta_oleh: 'diri' })
}

/** For a form that stores no facts about her. Who may seal grants the wish at once; any other role passes it on. */
export async function heedWish(act: Act, individu_id: string | null, said: Answered): Promise<void> {
  if (individu_id === null || !hasWish(said)) return
  if (!SEALERS.includes(act.actor.peran)) return passWish(act, individu_id, said.peristiwa_id, said)
  await storeProtected(act, await findPerson(act, individu_id), said, async () => {})
}

async function findCovered(
  act: Act,
  person: Person,
  { sekeluarga, anggota_ikut = [] }: Answered,
): Promise<string[]> {
  const along = sekeluarga ? (await findFamily(act, person)).map((one) => one.individu_id) : anggota_ikut
  return [...(await findChildren(act, person, dateOf(act.now))), ...along]
}
