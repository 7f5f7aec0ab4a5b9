import { sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { readShownForm } from '../../../core/penduduk/akomodasi/letter-form.ts'
import { findFakta, lockIndividu } from '../../../core/penduduk/open-individu.ts'
import { findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { currentKantor, type Kantor } from '../../../core/petugas/kantor-store.ts'
import { findPerson, type Person } from '../open-person.ts'
import { type SignedSurat, inisialOf } from './sign-surat.ts'
import { lawAt } from '../../../core/periode/law.ts'
import { tellDesil } from '../../../core/penduduk/desil.ts'
import { type FamilyRank, findFamilyRank } from '../ranking/family-rank.ts'
import { tellSource } from '../tell-facts.ts'
import { registerLinesSql } from '../../../core/kepesertaan/ask/list-lines.ts'

/** How long a letter is valid, the first day included. */
const VALID_DAYS = 90

/** A letter as its holder may read it. */
export interface Surat {
  isi: SignedSurat
  /** What the register was called when the letter was issued. */
  nama_register: string
  nama_lengkap: string
  /** YYYY-MM-DD; null: unknown. `presisi_tanggal` says how much of it is known. */
  tanggal_lahir: string | null
  presisi_tanggal: string
  /** The month whose decision listed them, YYYY-MM. Null when a file or a record only said that they were listed by then. */
  terdaftar_sejak: string | null
  kantor: Kantor | null
  nama_kabkota: string
  /** The hours in which somebody checked it, the newest first. */
  diperiksa: readonly Date[]
  /** Who made the ranking of `isi.peringkat`, and the day on which it was copied from the register. */
  kutipan?: { sumber: string; hari: string }
  /** She has asked for large print. */
  isLarge?: boolean
}

interface Listed {
  individu_id: string
  records: readonly string[]
  kode_kabkota: string
  terdaftar_sejak: string
}

/** Somebody who can get a letter: in the register today, alive and not sealed under any of their records. Otherwise null. */
export async function findListed(act: Act, individu_id: string): Promise<Listed | null> {
  const records = (await findSeorangBulk(act, [individu_id])).get(individu_id) ?? []
  const { rows } = await sql<Omit<Listed, 'records'> & { isPlain: boolean; terdaftar_sejak: string | null }>`
    select min(individu_id::text) filter (where digabung_ke is null) as individu_id, min(kode_kabkota) as kode_kabkota,
      min(terdaftar_sejak) as terdaftar_sejak,
      bool_and(status_hidup = 'hidup' and protection_level = 'biasa') as "isPlain"
    from individu where individu_id = any (${records}::uuid[])`.execute(act.tx)
  const [row] = rows
  if (!row?.isPlain || row.terdaftar_sejak === null) return null
  return { ...row, terdaftar_sejak: row.terdaftar_sejak, records }
}

/**
 * The valid letter of a person; without one, or when `isNew` asks for another, a new one that replaces it. `perkara_id`: the case
 * whose ticket was used. Problem surat_terdaftar.belum_terdaftar.
 */
export async function giveSurat(
  act: Act,
  individu_id: string,
  { perkara_id = null, isNew }: { perkara_id?: string | null; isNew: boolean },
): Promise<Surat> {
  const person = await findListed(act, individu_id)
  if (!person) throw new Problem('surat_terdaftar.belum_terdaftar')
  // who presses the button twice gets one letter
  await lockIndividu(act, person.individu_id)
  const found = isNew ? null : await findValid(act, person)
  return readSurat(act, person, found ?? (await createSurat(act, person, perkara_id)))
}

/**
 * The same letter with the family's decile. The copy without it stays valid, for offices that need not know.
 * Problem surat_terdaftar.tanpa_desil.
 */
export function addDesil(surat: Surat, rank: FamilyRank['rank'], now: Date): Surat {
  if (!rank?.desil) throw new Problem('surat_terdaftar.tanpa_desil')
  return {
    ...surat,
    isi: { ...surat.isi, peringkat: { desil: tellDesil(rank), tanggal: rank.tanggal } },
    kutipan: { sumber: tellSource(rank.sumber), hari: dateOf(now) },
  }
}

interface Row {
  surat_id: string
  terbit: string
  sampai: string
  nama_register: string
}

async function findValid(act: Act, { records, kode_kabkota }: Listed): Promise<Row | null> {
  const { rows } = await sql<Row>`
    select surat_id, hari::text as terbit, sampai::text, nama_register from surat_terdaftar
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}
    order by waktu desc limit 1`.execute(act.tx)
  const [row] = rows
  return row && row.sampai >= dateOf(act.now) ? row : null
}

async function createSurat(act: Act, person: Listed, perkara_id: string | null): Promise<Row> {
  const { now, actor } = act
  const { individu_id, kode_kabkota } = person
  const sampai = addDays(dateOf(now), VALID_DAYS - 1)
  const surat_id = uuid7(now)
  const { petugas_id, peran } = actor
  const row = { surat_id, individu_id, sampai, perkara_id, petugas_id, peran, waktu: now, kode_kabkota }
  const { nama_register } = lawAt(now)
  await insertRows(act.tx, 'surat_terdaftar', [{ ...row, nama_register }])
  const isi = { surat_id }
  await recordAudit(act, { jenis: 'surat_terdaftar.create', kode_kabkota, subject_id: individu_id, isi })
  return { surat_id, terbit: dateOf(now), sampai, nama_register }
}

async function readSurat(
  act: Act,
  person: Listed,
  { surat_id, terbit, sampai, nama_register }: Row,
): Promise<Surat> {
  const { individu_id, kode_kabkota } = person
  const terdaftar_sejak = (await wasListedHere(act, person)) ? person.terdaftar_sejak : null
  const { nama_lengkap, tanggal_lahir, presisi_tanggal } = await findFakta(act, individu_id)
  const place = await sql<{ nama: string }>`select nama from wilayah where kode = ${kode_kabkota}`.execute(
    act.tx,
  )
  const checks = await sql<{ pukul: Date }>`
    select pukul from surat_periksa where surat_id = ${surat_id} and kode_kabkota = ${kode_kabkota}
    order by pukul desc limit 50`.execute(act.tx)
  return {
    isi: {
      ...{ surat_id, kode_kabkota, terbit, sampai, inisial: inisialOf(nama_lengkap) },
      tahun_lahir: tanggal_lahir?.slice(0, 4) ?? '',
    },
    ...{ nama_lengkap, tanggal_lahir, presisi_tanggal, terdaftar_sejak },
    nama_register,
    kantor: (await currentKantor(kode_kabkota).execute(act.tx)).rows[0] ?? null,
    nama_kabkota: place.rows[0]?.nama ?? '',
    diperiksa: checks.rows.map(({ pukul }) => pukul),
    isLarge: readShownForm(act, (await findNeeds(act, [individu_id])).of(individu_id)).isLarge,
  }
}

async function wasListedHere(
  { tx }: Act,
  { records, kode_kabkota, terdaftar_sejak }: Listed,
): Promise<boolean> {
  const { rows: families } = await sql<{ keluarga_id: string }>`
    select keluarga_id from anggota_keluarga
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(tx)
  const { rows } = await sql`
    select individu_id from (${registerLinesSql(kode_kabkota)}) l
    where periode = ${terdaftar_sejak} and baru
      and holder_id = any (${[...records, ...families.map(({ keluarga_id }) => keluarga_id)]}::uuid[])
      and individu_id = any (${records}::uuid[]) limit 1`.execute(tx)
  return rows.length > 0
}

/** A new letter for somebody at the counter; an earlier one is no longer valid. The person's page has it as PDF. */
export const createSuratTerdaftar = defineOfficeAct('individu', 'createSuratTerdaftar', {
  correction: 'again',
  oleh: ['operator_desa', 'verifikator'],
  fields: { individu_id: Uuid },
  async run(act, { individu_id }) {
    const person = await findPerson(act, individu_id)
    requireTugas(act, person.kode_desa)
    await giveSurat(act, person.individu_id, { isNew: true })
  },
})

/** On the person's page: the valid letter, as PDF. */
export async function lookSurat(act: Act, record: Person): Promise<Section[]> {
  const { individu_id } = record
  const person = await findListed(act, individu_id)
  const found = person && (await findValid(act, person))
  if (!found) return []
  const href = `/petugas/individu/${individu_id}/surat.pdf`
  const until = `berlaku sampai ${formatTanggal(found.sampai)}`
  const rows = [[{ text: 'Cetak (PDF)', href }, until]]
  if ((await findFamilyRank(act, record)).rank?.desil)
    rows.push([{ text: 'Cetak dengan desil (PDF)', href: `${href}?desil=ya` }, 'hanya bila orangnya meminta'])
  return [{ title: 'Surat keterangan terdaftar', rows }]
}
