import { Type } from 'typebox'
import { requireTugas } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { recordHunian262 } from '../../core/penduduk/hunian/record-hunian.ts'
import { ASSETS, type Coded, DWELLING_CODES } from '../../core/penduduk/hunian/rumah.ts'
import { tickedKriteria } from '../../core/penduduk/keluarga/keluarga.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import type { FindChoices } from '../../core/perkara/look.ts'
import { findKeluarga, findPerson } from '../../records/individu/public.ts'

const POWERS = [450, 900, 1300, 2200, 3500]
const NO_GOODS = 'tidak_ada'

/** Each has the name of its fact behind a prefix, because choices and labels go by a field's name in all acts. */
// biome-ignore format: a list of names
const FIELDS = [
  'rumah_kepemilikan', 'rumah_lantai', 'rumah_dinding', 'rumah_atap', 'rumah_air', 'rumah_penerangan', 'rumah_bahan_bakar',
  'rumah_jamban', 'rumah_kloset', 'rumah_pembuangan',
] as const satisfies readonly `rumah_${Coded}`[]

const CODED = FIELDS.map((field) => field.slice('rumah_'.length) as Coded)
const fieldOf = (name: string): string => `rumah_${name}`

function listChoices(options: readonly (readonly [value: string | number, text: string])[]): FindChoices {
  return async () => options.map(([value, text]) => ({ value: String(value), text }))
}

export const INTERVIEW_CHOICES: Readonly<Record<string, FindChoices>> = {
  ...Object.fromEntries(
    CODED.map((name) => [
      fieldOf(name),
      listChoices(Object.values<string>(DWELLING_CODES[name]).map((text, n) => [n + 1, text])),
    ]),
  ),
  rumah_daya: listChoices(POWERS.map((power) => [power, power > 2200 ? 'Di atas 2200 VA' : `${power} VA`])),
  rumah_aset: listChoices([...Object.entries(ASSETS), [NO_GOODS, 'Tidak punya satu pun']]),
}

const CODED_FIELDS = Object.fromEntries(
  CODED.map((name) => [
    fieldOf(name),
    Type.Optional(Type.Integer({ minimum: 1, maximum: Object.keys(DWELLING_CODES[name]).length })),
  ]),
)

/**
 * What a family says about its home and goods, in a village's own register. Nobody has checked it, so it is stored as
 * the family's word and not as a visit. Problems: individu.tidak_ada, masukan.tidak_sah.
 */
export const recordInterview = defineOfficeAct('individu', 'recordInterview', {
  correction: 'again',
  pihak: 'dinas',
  oleh: ['verifikator'],
  fields: {
    individu_id: Uuid,
    ...CODED_FIELDS,
    rumah_daya: Type.Optional(Type.Integer({ minimum: 450, maximum: 3500 })),
    rumah_aset: Type.Optional(
      Type.Array(Type.String({ pattern: `^(${[...Object.keys(ASSETS), NO_GOODS].join('|')})$` }), {
        uniqueItems: true,
      }),
    ),
  },
  async run(act, input) {
    const person = await findPerson(act, input.individu_id)
    const { kode_desa, kode_kabkota } = person
    requireTugas(act, kode_desa)
    const keluarga_id = await findKeluarga(act, person)
    if (!keluarga_id) throw new Problem('desa.tanpa_keluarga')
    const sent: Readonly<Record<string, unknown>> = input
    const answers = [...CODED, 'daya'].flatMap((name) =>
      sent[fieldOf(name)] ? [[name, sent[fieldOf(name)]]] : [],
    )
    if (input.rumah_aset?.length) answers.push(['aset', input.rumah_aset.filter((one) => one !== NO_GOODS)])
    if (answers.length === 0) throw new Problem('desa.tanpa_jawaban')
    const source = { keluarga_id, kode_kabkota, sumber: 'warga', tanggal_sumber: todayOf(act) }
    await recordHunian262(act, [{ ...tickedKriteria([]), ...Object.fromEntries(answers), ...source }])
    await recordAudit(act, { jenis: 'hunian.interview', kode_kabkota, subject_id: keluarga_id, isi: {} })
  },
})
