import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { IndividuVersi } from '../../core/penduduk/individu.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { compareAddress } from './address-order.ts'
import type { Kunjungan } from './verifikasi.ts'

/** The act that ends a visit, for roles that go to people's homes. The university interviews those who were drawn. */
export const VISIT_OF: Readonly<Record<string, string>> = {
  petugas_lapangan: 'recordVerifikasiLapangan',
  perguruan_tinggi: 'recordQa',
}

/** Somebody to visit. */
export interface VisitPerson {
  perkara: Perkara
  /** Null for a sealed person, who must not be in any list; their name is only on the page of the case. */
  fakta: IndividuVersi | null
  /** Earlier attempts without success. */
  tries: readonly Kunjungan[]
}

/** The purpose for opening the data, as the person can read it. */
const PURPOSE: Keperluan = 'kunjungan'

/** The people of these cases in the order of a route: by village, with neighbours together. */
export async function findVisitPeople(act: Act, cases: readonly Perkara[]): Promise<VisitPerson[]> {
  const tries = await findTries(act, cases)
  const facts = await openFacts(act, cases)
  return cases
    .map((perkara) => ({
      perkara,
      fakta: facts.get(perkara.individu_id ?? '') ?? null,
      tries: tries.get(perkara.perkara_id) ?? [],
    }))
    .toSorted(
      (a, b) =>
        a.perkara.kode_desa.localeCompare(b.perkara.kode_desa) ||
        compareAddress(a.fakta?.alamat ?? null, b.fakta?.alamat ?? null),
    )
}

async function openFacts(act: Act, cases: readonly Perkara[]): Promise<ReadonlyMap<string, IndividuVersi>> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu where protection_level = 'biasa'
      and individu_id = any (${cases.map((one) => one.individu_id)}::uuid[])`.execute(act.tx)
  const open = new Set(rows.map((row) => row.individu_id))
  const facts = await findFaktaBulk(act, [...open])
  const entries = cases.flatMap(({ individu_id: subject_id, kode_kabkota, perkara_id }) =>
    subject_id !== null && facts.has(subject_id)
      ? [
          {
            ...{ jenis: 'individu.open', kode_kabkota, subject_id, perkara_id },
            isi: { keperluan: PURPOSE },
          },
        ]
      : [],
  )
  await recordAuditBulk(act, entries)
  return facts
}

async function findTries(act: Act, cases: readonly Perkara[]): Promise<ReadonlyMap<string, Kunjungan[]>> {
  const { rows } = await sql<{ perkara_id: string; kunjungan: Kunjungan[] }>`
    select perkara_id, kunjungan from verifikasi
    where perkara_id = any (${cases.map((one) => one.perkara_id)}::uuid[]) and jenis = 'lapangan'
      and hasil = 'tidak_ditemukan' order by waktu`.execute(act.tx)
  return new Map(
    [...Map.groupBy(rows, (row) => row.perkara_id)].map(([id, own]) => [
      id,
      own.flatMap((row) => row.kunjungan),
    ]),
  )
}
