import { Type } from 'typebox'
import { CARA_TANDA, KOLOM_MITRA } from './mitra.ts'

const Text = Type.String()
const Izin = Type.Object({
  kode: Text,
  nama: Text,
  tujuan: Text,
  program: Type.Array(Text),
  wilayah: Type.Array(Text),
  kolom: Type.Array(Type.Enum(KOLOM_MITRA)),
  batas_semenit: Type.Integer(),
  cara_tanda: Type.Enum([...CARA_TANDA]),
  kunci_publik: Type.Union([Text, Type.Null()]),
  alamat_balik: Type.Array(Text),
})

/** GET /mitra/izin as a path of an OpenAPI document. */
export function describeIzin(): Record<string, object> {
  const get = {
    operationId: 'mitra_izin',
    summary: 'The permission that this key has today',
    tags: ['mitra'],
    security: [{ mitra: [] }],
    responses: {
      200: { description: 'OK', content: { 'application/json': { schema: Izin } } },
      default: { $ref: '#/components/responses/masalah' },
    },
  }
  return { '/mitra/izin': { get } }
}
