import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { LIMITS } from '../../platform/lib/limits.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { ERASURE } from '../../core/perkara/fields.ts'
import type { Choice } from '../../core/perkara/look.ts'
import {
  accountSection,
  handAccount,
  handWrong,
  FILE_ACCOUNT,
  WRONG_ROWS,
  wrongSections,
  tellSkipped,
} from '../../core/perkara/tell-table.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { insertMedan, listMedan, type Medan, type MedanDesa } from '../../core/wilayah/medan.ts'
import { refreshKebutuhan } from './kebutuhan-store.ts'
import { PLANNERS } from './laporan.ts'
import { regencyOf } from './laporan-store.ts'
import { listVillages, openMedanFile, readMedanFile } from './medan-file.ts'
import { MEDAN_KINDS } from './medan-words.ts'
import { say } from '../../platform/lib/language.ts'
import { markWrong } from '../../core/perkara/unggahan/mark-rows.ts'

/** The terrain of a village, a district or the whole regency. */
interface Place {
  kode: string
  medan: Medan
}

const timpa_desa = Type.Optional(Type.Boolean())
const HANDS = { desa_dicatat: Type.Integer(), desa_tetap: Type.Integer(), desa_belum: Type.Integer() }

/** One terrain for all villages of some districts, or of the regency. A village with its own record keeps it, unless `timpa_desa`. */
export const recordMedanKecamatan = defineOfficeAct('rencana', 'recordMedanKecamatan', {
  correction: 'again',
  oleh: PLANNERS,
  fields: {
    medan: Type.Enum(MEDAN_KINDS),
    kecamatan_medan: Type.Array(Type.String({ pattern: '^[0-9]{4}([0-9]{2})?$' }), {
      minItems: 1,
      maxItems: 100,
    }),
    timpa_desa,
  },
  hands: Type.Object(HANDS),
  run(act, input) {
    const known = new Set(chooseKecamatan(act).map(({ value }) => value))
    if (!input.kecamatan_medan.every((kode) => known.has(kode)))
      throw new Problem('masukan.tidak_sah', {}, undefined, { kecamatan_medan: 'galat.kecamatan_medan' })
    const places = input.kecamatan_medan.map((kode) => ({ kode, medan: input.medan }))
    return storePlaces(act, input, places)
  },
})

/** Terrain from a table of districts and villages, by code or name. With one error a program stores nothing: Problem masukan.tidak_sah. */
export const uploadMedan = defineOfficeAct('rencana', 'uploadMedan', {
  correction: 'again',
  oleh: PLANNERS,
  fields: {
    tabel_medan: Type.String({
      minLength: 1,
      maxLength: LIMITS.fileBytes,
      contentMediaType: 'text/csv',
      [ERASURE]: 'nobody',
    }),
    timpa_desa,
  },
  hands: Type.Object({ ...HANDS, ...WRONG_ROWS, ...FILE_ACCOUNT }),
  table: { field: 'tabel_medan', open: openMedanFile },
  async preview(act, input, sheet) {
    const { places, account, empty, wrong } = await readMedanFile(act, input)
    const { counts } = await spreadPlaces(act, places, input.timpa_desa)
    const wilayah = loadWilayah()
    const desa = (count: number) => `${formatAngka('id', count)} desa`
    const effect = [
      `${desa(counts.desa_dicatat)} mendapat medan dari berkas ini.`,
      ...(counts.desa_tetap > 0 ? [`${desa(counts.desa_tetap)} tetap dengan catatannya sendiri.`] : []),
      `Sesudahnya, medan ${desa(counts.desa_belum)} belum dicatat.`,
    ]
    sheet?.set(empty, () => ({ kind: 'keluar', text: say('hasil_baris.kosong') }))
    sheet?.set(places, ({ kode, medan }) => ({
      kind: 'ikut',
      text: `${kode.length === 6 ? 'Kecamatan ' : ''}${wilayah.nama(kode)}, ${medan}`,
    }))
    if (sheet) markWrong(sheet, wrong)
    return [
      ...wrongSections(wrong),
      accountSection(account, [...tellSkipped(empty, 'medannya kosong'), ...effect]),
    ]
  },
  async run(act, input) {
    const { places, account, empty, wrong } = await readMedanFile(act, input)
    const notes = [...account.notes, ...tellSkipped(empty, 'medannya kosong')]
    return {
      ...(await storePlaces(act, input, places)),
      ...handWrong(wrong),
      ...handAccount({ ...account, notes }),
    }
  },
})

/** The whole regency, then its districts by name. */
export function chooseKecamatan(act: Act): Choice[] {
  const wilayah = loadWilayah()
  const kode_kabkota = regencyOf(act)
  const districts = wilayah.children(kode_kabkota).map(({ kode, nama }) => ({ value: kode, text: nama }))
  return [
    { value: kode_kabkota, text: `Seluruh ${wilayah.nama(kode_kabkota)}` },
    ...districts.toSorted((a, b) => a.text.localeCompare(b.text, 'id')),
  ]
}

async function storePlaces(
  act: Act,
  input: { peristiwa_id: string; timpa_desa?: boolean },
  places: readonly Place[],
) {
  const { peristiwa_id: medan_id } = input
  const kode_kabkota = regencyOf(act)
  const { changed, counts } = await spreadPlaces(act, places, input.timpa_desa)
  await insertMedan(act, medan_id, kode_kabkota, changed)
  const isi = { medan_id, desa: changed.length }
  await recordAudit(act, { jenis: 'rencana.record_medan', kode_kabkota, subject_id: null, isi })
  await refreshKebutuhan(act, kode_kabkota)
  return counts
}

/** Gives each village the terrain of the smallest place that it lies in. */
async function spreadPlaces(act: Act, places: readonly Place[], replacesOwn = false) {
  const kode_kabkota = regencyOf(act)
  const said = new Map(places.map(({ kode, medan }) => [kode, medan]))
  const recorded = await listMedan(act, kode_kabkota)
  const counts = { desa_dicatat: 0, desa_tetap: 0, desa_belum: 0 }
  const changed: MedanDesa[] = []
  for (const { kode: kode_desa } of listVillages(kode_kabkota)) {
    const medan = said.get(kode_desa) ?? said.get(kode_desa.slice(0, 6)) ?? said.get(kode_kabkota)
    const sewilayah = !said.has(kode_desa)
    const before = recorded.get(kode_desa)
    if (!medan) counts.desa_belum += before ? 0 : 1
    else if (sewilayah && before && !before.sewilayah && before.medan !== medan && !replacesOwn)
      counts.desa_tetap += 1
    else {
      counts.desa_dicatat += 1
      // a list that was downloaded and sent back does not turn a district's terrain into each village's own
      if (before?.medan !== medan) changed.push({ kode_desa, medan, sewilayah })
    }
  }
  return { changed, counts }
}
