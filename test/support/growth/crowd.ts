import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { inventName } from '../acts/occasion.ts'
import { storeEarlier } from '../aid/catatan-bantuan.ts'
import { orang } from '../people.ts'
import { act, type Regency } from '../regency.ts'

/** What a row says about somebody. */
export interface Row {
  nik: string
  no_kk: string
  nama: string
  lahir: string
}

/** The ways in which many rows are alike: each makes a row of the first one, and of somebody who is like nobody else. */
export const SHAPES = {
  equal: (first) => first,
  oneNik: (first, own) => ({ ...own, nik: first.nik }),
  oneName: (first) => ({ nik: '', no_kk: '', nama: first.nama, lahir: '' }),
  oneBirth: (first, own) => ({ ...own, nama: first.nama, lahir: first.lahir }),
  family: (first, own) => ({ ...own, no_kk: first.no_kk }),
  cardOnly: (first, own) => ({ ...own, nik: '', no_kk: first.no_kk }),
} satisfies Record<string, (first: Row, own: Row) => Row>
export type Shape = keyof typeof SHAPES

let serial = 0

/** So many rows of each shape, about people whom no other call has. */
export function inventRows(shapes: readonly Shape[], count: number): Row[] {
  return shapes.flatMap((shape) => {
    const first = inventRow()
    return Array.from({ length: count }, (_, n) => SHAPES[shape](first, n === 0 ? first : inventRow()))
  })
}

const DAYS = 12_000

function inventRow(): Row {
  serial += 1
  const lahir = new Date(Date.UTC(1960, 0, 1 + ((serial * 7919) % DAYS))).toISOString().slice(0, 10)
  const [year = '', month, day] = lahir.split('-')
  const last = `${day}${month}${year.slice(2)}${String(1 + Math.floor(serial / DAYS)).padStart(4, '0')}`
  return { nik: `320102${last}`, no_kk: `320103${last}`, nama: inventName(`baris ${serial}`), lahir }
}

/** Registers the first row about each person in the family of their card, which receives BPNT. */
export async function registerRows(regency: Regency, rows: readonly Row[], kode_desa: string) {
  const holders = [...Map.groupBy(rows, ({ nik, nama }) => nik || nama).values()].flatMap(
    ([row]) => (row?.no_kk && row) || [],
  )
  const people = holders.map(({ nik, no_kk, nama, lahir }) => ({
    no_kk,
    individu: orang(nama, {
      individu_id: uuidFrom(nik || nama),
      nik: nik || null,
      kode_desa,
      tanggal_lahir: lahir,
    }),
  }))
  const cards = [...Map.groupBy(people, ({ no_kk }) => no_kk)]
  await act(regency, 'sistem', async (sistem) => {
    await createIndividuBulk(
      sistem,
      people.map(({ individu }) => individu),
    )
    await createKeluargaBulk(
      sistem,
      cards.map(([no_kk]) => ({ keluarga_id: uuidFrom(no_kk), no_kk, kode_desa, sumber: 'impor' })),
    )
    await addAnggotaBulk(
      sistem,
      cards.flatMap(([no_kk, members]) =>
        members.map(({ individu: { individu_id } }, n) => ({
          individu_id,
          keluarga_id: uuidFrom(no_kk),
          hubungan_keluarga: n === 0 ? 1 : 3,
          dari: '2020-01-01',
          kode_kabkota: kode_desa.slice(0, 4),
        })),
      ),
    )
  })
  const aid = { program: 'BPNT', status: 'ikut', sumber: 'impor', tanggal_sumber: '2026-09-01' } as const
  await storeEarlier(
    regency,
    cards.map(([no_kk]) => ({
      ...aid,
      kepesertaan_id: uuidFrom(no_kk),
      keluarga_id: uuidFrom(no_kk),
      individu_id: null,
      kode_kabkota: kode_desa.slice(0, 4),
    })),
  )
}
