import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { createKelompokRow, findKelompok } from '../../records/kelompok/kelompok-store.ts'
import type { SyntheticKeluarga } from './population/make-family.ts'

/** One family in so many lives in the community. The real share would be a handful of people in a demo's regency. */
const ONE_IN = 40

/** Records an invented customary community in a demo's regency: the families generated as such, then those of its poorest villages. */
export async function recordAdat(act: Act, families: readonly SyntheticKeluarga[]): Promise<void> {
  const rankOf = (own: readonly SyntheticKeluarga[]): number =>
    sumBy(own, ({ kebenaran }) => kebenaran[0]?.desil ?? 0) / own.length
  const villages = [...Map.groupBy(families, ({ kode_desa }) => kode_desa).values()]
  const ordered = new Set([
    ...families.filter(({ kebenaran }) => kebenaran[0]?.adat),
    ...villages.toSorted((a, b) => rankOf(a) - rankOf(b)).flat(),
  ])
  const members = [...ordered].slice(0, families.length / ONE_IN)
  if (!members[0]) return
  const { kode_desa, kode_kabkota } = members[0]
  const kelompok_id = uuidFrom('adat', kode_kabkota)
  if ((await findKelompok(act, kelompok_id, 1)).length > 0) return
  await createKelompokRow(act, {
    kelompok_id,
    kode_desa,
    kode_kabkota,
    jenis_kelompok: 'komunitas_adat',
    nama: 'Warga Adat Contoh',
    kontak: 'Ketua adat',
  })
  const people = members.flatMap(({ anggota }) =>
    anggota.map(({ individu_id }) => ({ kelompok_id, individu_id, dari: dateOf(act.now), kode_kabkota })),
  )
  await insertRows(act.tx, 'anggota_kelompok', people)
}
