import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { isSilenced } from '../../../core/kabar/silence.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import type { Pengusul } from '../../../core/perkara/citizen/tiket.ts'
import { newIndividuOf } from '../../../intake/usulan/public.ts'
import type { Person } from '../../../records/individu/public.ts'
import { isAskerKnown } from '../ticket/own-surat.ts'
import { hasStopped } from '../../../core/kabar/find-subscribers.ts'

/**
 * The number to which a code for this person may go, or null. A protected person has none: her number may be in other
 * hands, and she must look like somebody who has moved away. A secret request alone changes nothing, as anybody can send one.
 */
export async function findPhoneOnRecord(act: Act, person: Person): Promise<string | null> {
  const { individu_id, isSealed, status_hidup } = person
  if (isSealed || status_hidup !== 'hidup') return null
  const versions = (await findVersionsBulk(act, [individu_id])).get(individu_id) ?? []
  const numbers = versions.map(({ telepon }) => readPhoneNumber(telepon ?? ''))
  const nomor = numbers.at(-1) ?? null
  const [first] = versions
  if (nomor === null || !first || (await isSilenced(act, nomor)) || (await hasStopped(act, nomor)))
    return null
  // after the first version, only an officer's act or file changes a number
  const isFirst = numbers.every((one) => one === nomor)
  return isFirst && (await isMerelyTyped(act, person, first)) ? null : nomor
}

type Made = PerkaraRow & { pengusul: Pengusul | null }

/** Sources that don't say who gave a number: a citizen's form, and the record from before a move. */
const UNCHECKED: readonly string[] = ['warga', 'daerah_asal']

/** Did a form create this record, and has no officer made sure that its sender is the person or their family? */
async function isMerelyTyped(act: Act, person: Person, { sumber }: IndividuVersi): Promise<boolean> {
  const { individu_id, kode_kabkota } = person
  const { rows } = await sql<Made>`
    select p.*, t.pengusul from perkara p
    join tiket t on t.perkara_id = p.perkara_id and t.kode_kabkota = p.kode_kabkota and t.sebagai = 'pembuat'
    where p.individu_id = ${individu_id} and p.kode_kabkota = ${kode_kabkota}
    order by t.created_at, t.pengusul is not distinct from 'diri'`.execute(act.tx)
  const form = rows.find(({ perkara_id }) => newIndividuOf(perkara_id) === individu_id)
  if (!form) return UNCHECKED.includes(sumber)
  if (form.kanal === 'impor') return false
  return !(await isAskerKnown(act, form, { sebagai: 'pembuat', pengusul: form.pengusul }))
}

/** Does another member whom the village knows have this number too? Then whoever reads the code may be any of them. */
export async function isShared(act: Act, person: Person, nomor: string): Promise<boolean> {
  const { individu_id, kode_kabkota } = person
  const { rows } = await sql<{ individu_id: string }>`
    select i.individu_id from anggota_keluarga own
    join anggota_keluarga a on a.keluarga_id = own.keluarga_id and a.kode_kabkota = own.kode_kabkota and a.sampai is null
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where own.individu_id = ${individu_id} and own.kode_kabkota = ${kode_kabkota} and own.sampai is null
      and i.individu_id <> ${individu_id} and i.protection_level = 'biasa' and i.status_hidup = 'hidup'`.execute(
    act.tx,
  )
  const others = await findVersionsBulk(
    act,
    rows.map((row) => row.individu_id),
  )
  return [...others.values()].some((all) => readPhoneNumber(all.at(-1)?.telepon ?? '') === nomor)
}
