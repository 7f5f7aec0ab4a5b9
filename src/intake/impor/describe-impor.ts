import { type TProperties, Type } from 'typebox'
import { Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { AskedSchema } from './susunan/answer-program.ts'
import { DIFFERENCE_KINDS } from '../../core/perkara/differences.ts'
import { MOST_ROWS } from './store/row-ids.ts'
import { TableQuestionSchema } from '../../platform/lib/formats/table/table-question.ts'

const YesOrNo = (description: string) => Type.Optional(Type.Enum(['ya', 'tidak'], { description }))
const Answer = Type.String({ maxLength: 2_000 })

const QUERY = {
  nama_berkas: Type.Optional(Type.String({ maxLength: 200 })),
  tanggal: Type.Optional(Tanggal),
  kamus: Type.Optional(Type.Union([Type.Literal('siak'), Type.Literal('dtks')])),
  tujuan: Type.Optional(Type.Enum(['register', 'desil'])),
  asal: Type.Optional(Type.String()),
  terdaftar_sejak: Type.Optional(Type.String()),
  lembar: Type.Optional(
    Type.String({ maxLength: 2_000, description: 'Only these sheets, by name; semicolons separate them.' }),
  ),
  tersembunyi: YesOrNo('Read hidden rows too.'),
  kode_desa: Type.Optional(
    Type.String({ maxLength: 20, description: 'The village of rows that name none.' }),
  ),
  daftar: Type.Optional(
    Type.String({
      description:
        'What holds for every row: a programme, such as `pkh`; for a register also `meninggal` or `pindah`.',
    }),
  ),
  kolom_benar: YesOrNo('Columns with other names were recognised correctly. It answers no other question.'),
}

/** The parameters of a file's questions, such as `kolom.4`, stand beside the declared ones. */
export const ImporQuery = Type.Object(QUERY, { additionalProperties: true })

const ANSWERS = {
  name: 'jawaban',
  in: 'query',
  style: 'form',
  explode: true,
  description: 'Answers, each under the `parameter` of its question: `kolom.4=status_dasar`.',
  schema: Type.Object({}, { additionalProperties: Answer }),
}

const PRIVATE_ANSWERS = {
  name: 'Setara-Jawaban',
  in: 'header',
  description: 'More answers, written as a query string. A card (`rentang.0.5.9.no_kk`) is taken only here.',
  schema: Type.String(),
}

const Text = Type.String()
const Count = Type.Integer()
const Kind = Type.Enum([...DIFFERENCE_KINDS])
const Ringkasan = Type.Partial(Type.Object(Object.fromEntries(DIFFERENCE_KINDS.map((kind) => [kind, Count]))))
const Line = Type.Object({
  jenis: Kind,
  baris: Count,
  hal: Text,
  beda_id: Uuid,
  siapa: Text,
  semula: Text,
  menjadi: Text,
  akibat: Text,
})

/** One kind of difference, from a row on. */
export const BedaQuery = Type.Object({
  jenis: Type.Optional(Kind),
  dari: Type.Optional(Type.Integer({ minimum: 0, maximum: MOST_ROWS })),
})

const PROGRESS = {
  impor_id: Uuid,
  nama_berkas: Text,
  tahap: Text,
  tanggal: Tanggal,
  kamus: Text,
  kursor: Count,
  jumlah: Count,
  jumlah_tersimpan: Count,
  jumlah_diperbarui: Count,
  jumlah_ditolak: Count,
  ringkasan: Type.Optional(Ringkasan),
  bantuan_ditahan: Type.Optional(
    Type.Boolean({
      description:
        'Only for a file that 0.13.0 or earlier took. Proposals of the rows that `rincian` names enter no list until they are answered.',
    }),
  ),
  belum_dipastikan: Type.Optional(
    Type.Array(TableQuestionSchema, {
      description: 'For the sender: answer on its page, or send the file again with the answers.',
    }),
  ),
  // only when the whole file is refused
  ...Type.Partial(Type.Object({ alasan: Text, pesan: Text, langkah: Text, kolom: Text, baris: Count }))
    .properties,
  // only for the sender, while `tahap` is `disusun`
  ...Type.Partial(AskedSchema).properties,
}

const Warnings = Type.Array(Text, {
  description: 'What the page would say about this reading. It holds nothing.',
})

/** Sending a file and asking how far it is, as paths of an OpenAPI document. */
export function describeImpor(): Record<string, object> {
  const query = Object.entries(ImporQuery.properties).map(([name, schema]) => ({ name, in: 'query', schema }))
  const post = {
    operationId: 'post_impor_usulan',
    summary:
      'Kirim berkas usulan, register, atau desil. Berkasnya diperiksa dan disimpan sesudah jawaban ini, kecuali masih ada `pertanyaan` yang terbuka.',
    tags: ['impor'],
    parameters: [...query, ANSWERS, PRIVATE_ANSWERS],
    requestBody: { required: true, content: { 'text/csv': {}, 'application/octet-stream': {} } },
    responses: responsesOf(202, { ...PROGRESS, peringatan: Type.Optional(Warnings) }),
  }
  const get = {
    operationId: 'get_impor',
    summary: 'Sampai di mana sebuah berkas, dan bagaimana ia dibaca.',
    tags: ['impor'],
    parameters: [{ name: 'impor_id', in: 'path', required: true, schema: Uuid }],
    responses: responsesOf(200, { ...PROGRESS, rincian: Type.Array(Text) }),
  }
  const beda = {
    operationId: 'get_impor_beda',
    summary: 'Apa yang berbeda antara sebuah berkas dan register. `lanjut`: alamat baris berikutnya.',
    tags: ['impor'],
    parameters: [
      ...get.parameters,
      ...Object.entries(BedaQuery.properties).map(([name, schema]) => ({ name, in: 'query', schema })),
    ],
    responses: responsesOf(200, { ringkasan: Ringkasan, beda: Type.Array(Line), lanjut: Type.Array(Text) }),
  }
  return { '/impor/usulan': { post }, '/impor/{impor_id}': { get }, '/impor/{impor_id}/beda': { get: beda } }
}

function responsesOf(status: number, answer: TProperties): object {
  return {
    [status]: { description: 'OK', content: { 'application/json': { schema: Type.Object(answer) } } },
    default: { $ref: '#/components/responses/masalah' },
  }
}
