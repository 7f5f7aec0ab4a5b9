import { randomUUID } from 'node:crypto'
import { judgePasangan } from '../../../src/records/ganda/judge-pasangan.ts'
import { unmergeIndividu } from '../../../src/records/ganda/merge-individu.ts'
import { type PasanganRow, putPasangan } from '../../../src/records/ganda/pasangan-store.ts'
import type { Putusan } from '../../../src/records/ganda/telaah/telaah.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import type { IndividuFakta } from '../../../src/core/penduduk/individu.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { triagePairs } from '../../../src/records/ganda/triage/triage-pairs.ts'
import { orang } from '../people.ts'
import { act, DESA, type OfficerName, type Regency } from '../regency.ts'

/** The fingerprint of all invented models. */
const SIDIK = 'ab'.repeat(32)
/** The name of an invented model in the database. */
export const modelOf = (nama: string) => `${nama}/${SIDIK.slice(0, 12)}`

/** Creates a pair as the nightly search does. */
export async function createPasangan(
  regency: Regency,
  a: string,
  b: string,
  change: Partial<Pick<PasanganRow, 'bobot' | 'taraf' | 'model'>> = {},
): Promise<string> {
  const [individu_id, individu_id_lain] = a < b ? [a, b] : [b, a]
  const pasangan_id = uuidFrom('pasangan', individu_id, individu_id_lain)
  const {
    bobot = 9.5,
    taraf = { nama_lengkap: 'satu_huruf', nik: 'kosong' },
    model = modelOf('uji'),
  } = change
  await putModel(regency, model)
  const row = { pasangan_id, individu_id, individu_id_lain, asal: 'ganda' as const, bobot, model, taraf }
  await act(regency, 'sistem', (a_) =>
    putPasangan(a_, [{ ...row, kode_kabkota: '3201', kode_kabkota_lain: null }]),
  )
  return pasangan_id
}

/** Two records without a family whose NIK, birth date and mother agree. The second is the one that a merge ends. */
export async function createCertain(
  regency: Regency,
  nama: string,
  nik: string,
  change: Partial<IndividuFakta> = {},
): Promise<{ pasangan_id: string; kept: string; merged: string }> {
  const [kept = '', merged = ''] = [uuidFrom(nama, 'a'), uuidFrom(nama, 'b')].toSorted()
  const fakta = orang(nama, { nik, kode_desa: DESA, tanggal_lahir: '1980-03-15', nama_ibu_kandung: 'Tinah' })
  const records = [
    { ...fakta, individu_id: kept },
    { ...fakta, ...change, individu_id: merged },
  ]
  await act(regency, 'sistem', (own) => createIndividuBulk(own, records))
  return { pasangan_id: await createPasangan(regency, kept, merged), kept, merged }
}

/** Sorts the open pairs, as the nightly search does at its end. */
export function triageAll(regency: Regency): Promise<void> {
  return act(regency, 'sistem', (own) => triagePairs(own, '3201', 'within'))
}

/** Records a model as used, by its full name. */
export async function putModel({ testDb }: Pick<Regency, 'testDb'>, model: string): Promise<void> {
  const [nama, sidik = ''] = model.split('/')
  await testDb.owner.query(
    `insert into model_pemadanan (model, nama, sidik_model, sidik_data, ambang)
     values ($1, $2, decode($3, 'hex'), decode($3, 'hex'), 7.5) on conflict do nothing`,
    [model, nama, sidik.padEnd(64, '0')],
  )
}

/** The parts of the keys that contain any key. Searching all 256 parts would take long and find the same. */
export async function partsOfKeys({ testDb }: Pick<Regency, 'testDb'>): Promise<number[]> {
  const { rows } = await testDb.owner.query<{ part: number }>(
    `select distinct get_byte(key, 0) as part from (
       select nik_bi as key from individu union select lahir_nama_bi from individu) k
     where key is not null order by part`,
  )
  return rows.map(({ part }) => part)
}

/** Records an officer's judgement and returns the pair's status. */
export async function judge(
  regency: Regency,
  nama: OfficerName,
  pasangan_id: string,
  putusan: Putusan,
  peristiwa_id = randomUUID(),
): Promise<unknown> {
  const input = { peristiwa_id, pasangan_id, putusan }
  const [verdict] = await act(regency, nama, (a) => judgePasangan.call(a, input))
  return verdict?.hasil
}

/** Two officers judge a pair to be one person, which merges the records. */
export async function mergePasangan(regency: Regency, pasangan_id: string): Promise<void> {
  for (const nama of ['budi', 'sri'] as const) await judge(regency, nama, pasangan_id, 'sama')
}

export async function unmergePasangan(regency: Regency, pasangan_id: string): Promise<void> {
  const input = { peristiwa_id: randomUUID(), pasangan_id }
  await act(regency, 'sri', (a) => unmergeIndividu.call(a, input))
}
