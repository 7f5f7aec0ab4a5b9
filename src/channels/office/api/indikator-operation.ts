import { Type } from 'typebox'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { FIGURES } from '../../../measures/indikator/indikator.ts'
import { describeAll, findLines } from '../../../measures/indikator/indikator-files.ts'
import { PERIODE_PATTERN } from '../../../measures/indikator/triwulan.ts'
import type { OfficeDeps } from '../frame/office.ts'
import type { Operation } from './operations.ts'

const Kode = Type.Enum(FIGURES.map(({ kode }) => kode))
const Count = Type.Union([Type.Number(), Type.Null()])
const Text = Type.String()

/** The published indicators: the same as the public's JSON file. */
export function indikatorOperation({ wilayah }: OfficeDeps): Operation {
  const place = { periode: Text, kode_wilayah: Text, indikator: Kode, program: Text, kelompok: Text }
  return {
    method: 'GET',
    path: '/api/v1/indikator',
    tag: 'indikator',
    summary: say('api.indikator'),
    query: {
      wilayah: Type.Optional(Text),
      periode: Type.Optional(Type.String({ pattern: PERIODE_PATTERN })),
      ralat: Type.Optional(Type.Literal('ya')),
    },
    answer: Type.Object({
      indikator: Type.Array(
        Type.Object({
          nomor: Type.Integer(),
          indikator: Kode,
          nama: Text,
          arti: Text,
          cara: Text,
          pembulatan: Text,
        }),
      ),
      nilai: Type.Array(
        Type.Object({
          ...place,
          bagian: Count,
          dari: Count,
          persen: Count,
          bawah: Count,
          atas: Count,
          keadaan: Text,
        }),
      ),
    }),
    async run(act, { query: { wilayah: kode = '', periode, ralat } }) {
      if (periode !== undefined && !new RegExp(PERIODE_PATTERN).test(periode))
        throw new Problem('masukan.tidak_sah', { isian: 'periode' })
      if (ralat !== undefined && ralat !== 'ya') throw new Problem('masukan.tidak_sah', { isian: 'ralat' })
      const found = await findLines(act, wilayah, kode, { periode, ralat })
      if (found === null) throw new Problem('masukan.tidak_sah', { isian: 'wilayah' })
      return { indikator: describeAll(found.isEarlier, found.definisi), nilai: found.lines }
    },
  }
}
