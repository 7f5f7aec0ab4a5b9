import { type TProperties, Type } from 'typebox'
import { Tanggal, Uuid } from '../../core/perkara/fields.ts'

export const ImporQuery = Type.Object({
  nama_berkas: Type.Optional(Type.String({ maxLength: 200 })),
  tanggal: Type.Optional(Tanggal),
  kamus: Type.Optional(Type.Union([Type.Literal('siak'), Type.Literal('dtks')])),
  tujuan: Type.Optional(Type.Enum(['register', 'desil'])),
  asal: Type.Optional(Type.String()),
  terdaftar_sejak: Type.Optional(Type.String()),
})

const Text = Type.String()
const Count = Type.Integer()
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
  // only when the whole file is refused
  ...Type.Partial(Type.Object({ alasan: Text, pesan: Text, langkah: Text, kolom: Text, baris: Count }))
    .properties,
}

/** Sending a file and asking how far it is, as paths of an OpenAPI document. */
export function describeImpor(): Record<string, object> {
  const query = Object.entries(ImporQuery.properties).map(([name, schema]) => ({ name, in: 'query', schema }))
  const post = {
    operationId: 'post_impor_usulan',
    summary:
      'Kirim berkas usulan, register, atau desil. Berkasnya diperiksa dan disimpan sesudah jawaban ini.',
    tags: ['impor'],
    parameters: query,
    requestBody: { required: true, content: { 'text/csv': {}, 'application/octet-stream': {} } },
    responses: responsesOf(202, PROGRESS),
  }
  const get = {
    operationId: 'get_impor',
    summary: 'Sampai di mana sebuah berkas, dan bagaimana ia dibaca.',
    tags: ['impor'],
    parameters: [{ name: 'impor_id', in: 'path', required: true, schema: Uuid }],
    responses: responsesOf(200, { ...PROGRESS, rincian: Type.Array(Text) }),
  }
  return { '/impor/usulan': { post }, '/impor/{impor_id}': { get } }
}

function responsesOf(status: number, answer: TProperties): object {
  return {
    [status]: { description: 'OK', content: { 'application/json': { schema: Type.Object(answer) } } },
    default: { $ref: '#/components/responses/masalah' },
  }
}
