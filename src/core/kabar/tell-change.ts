import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { CLOSED_CHANGE, type StoredChange } from './changes.ts'
import { insertKabar } from './kabar-store.ts'
import type { IndividuFakta } from '../penduduk/individu.ts'
import { NO_SCHOOL } from '../penduduk/sekolah.ts'
import { dateOf, periodeOf, startOfDate } from '../periode/wib.ts'
import { hasWaitingChangeSql } from './find-told.ts'

/** Tells people what has changed in their data. Who has an unprinted notice that says the same needs no second one. */
export async function tellChange(
  act: Act,
  kode_kabkota: string,
  people: readonly string[],
  berubah: readonly StoredChange[],
  { isNews } = { isNews: false },
): Promise<void> {
  // a letter that names a change also names its day
  const since = berubah.length > 0 ? startOfDate(dateOf(act.now)) : new Date(0)
  const { rows } = await sql<{ individu_id: string; kode_desa: string }>`
    select individu_id, kode_desa from individu i
    where individu_id = any (${people}::uuid[]) and kode_kabkota = ${kode_kabkota} and status_hidup = 'hidup'
      and digabung_ke is null and not ${hasWaitingChangeSql(berubah, since)}`.execute(act.tx)
  const notice = { kode: 'individu.berubah', pembawa: 'desa', periode: periodeOf(act.now), berubah } as const
  await insertKabar(
    act,
    rows.map((row) => ({ ...notice, ...row, kode_kabkota, isNews })),
  )
}

const CHANGE_OF: Readonly<Record<keyof IndividuFakta, StoredChange>> = {
  nama_lengkap: 'nama_lengkap',
  nama_pilihan: 'nama_pilihan',
  nik: 'nik',
  nama_ibu_kandung: 'nama_ibu_kandung',
  tempat_lahir: 'tempat_lahir',
  tanggal_lahir: 'tanggal_lahir',
  jenis_kelamin: 'jenis_kelamin',
  telepon: 'telepon',
  alamat: 'alamat',
  status_kawin: 'status_kawin',
  pendidikan: 'pendidikan',
  pekerjaan: 'pekerjaan',
  presisi_tanggal: 'tanggal_lahir',
  kode_desa: 'pindah_desa',
  mulai_sekolah: 'sekolah',
  disabilitas: CLOSED_CHANGE,
  disabilitas_berat: CLOSED_CHANGE,
  sakit_menahun: CLOSED_CHANGE,
  hamil_sampai: CLOSED_CHANGE,
}

/** How each fact says "none". The codes are those of no school, no work and never married. */
const NONE: Readonly<Partial<Record<keyof IndividuFakta, unknown>>> = {
  disabilitas: [],
  disabilitas_berat: false,
  sakit_menahun: false,
  mulai_sekolah: NO_SCHOOL.mulai_sekolah,
  pendidikan: 1,
  pekerjaan: 1,
  status_kawin: 1,
}

/** Facts that never change. Recording one for the first time is no change, and sends no notice. */
const FIXED_FACTS: readonly (keyof IndividuFakta)[] = ['nik', 'nama_ibu_kandung', 'tempat_lahir']

/** The facts in which two versions of a person differ. Between unknown and none there is nothing to tell her. */
export function listChanges(before?: Partial<IndividuFakta>, after?: Partial<IndividuFakta>): StoredChange[] {
  const facts = (Object.keys(CHANGE_OF) as (keyof IndividuFakta)[]).filter(
    (one) => !FIXED_FACTS.includes(one) || before?.[one],
  )
  const changed = facts.filter(
    (one) => !isDeepStrictEqual(before?.[one] ?? NONE[one] ?? null, after?.[one] ?? NONE[one] ?? null),
  )
  return [...new Set(changed.map((one) => CHANGE_OF[one]))]
}
