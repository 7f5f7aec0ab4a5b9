import { type TProperties, Type } from 'typebox'
import { PeriodeDaftar, Uuid } from '../../../core/perkara/fields.ts'
import { BENTUK } from './list-file.ts'
import { FILE_RESULT } from '../laporan/record-pembayaran.ts'

const Wilayah = Type.String({ pattern: '^([0-9]{2}){0,3}$|^[0-9]{10}$' })
const Which = Type.Enum(['semua', 'perubahan', 'susulan'])

export const SINCE = { querystring: Type.Object({ sejak: Type.String({ format: 'date-time' }) }) }
export const ASK = {
  params: Type.Object({ bentuk: Type.Enum([...BENTUK]) }),
  querystring: Type.Object({
    ...{ program: Type.String(), periode: PeriodeDaftar },
    ...{ wilayah: Type.Optional(Wilayah), isi_daftar: Type.Optional(Which) },
  }),
}
export const ONE = { params: Type.Object({ berkas_id: Uuid }) }

const Lists = Type.Object({
  daftar: Type.Array(
    Type.Object({
      program: Type.String(),
      periode: PeriodeDaftar,
      wilayah: Type.String(),
      ditulis: Type.String(),
    }),
  ),
  sejak_berikutnya: Type.String({ format: 'date-time' }),
})
const Taken = Type.Object({
  ...{ dicatat: Type.Integer(), sudah_tercatat: Type.Integer() },
  tanpa_orang: Type.Array(Type.Integer()),
  nama_lain: Type.Optional(Type.Array(Type.Integer())),
  ...FILE_RESULT,
})
const answer = (description: string) => Type.Optional(Type.String({ description }))
/** The answers that every file can have; a refusal's `pertanyaan` names those about its own columns, words and sheets. */
const ANSWERS = {
  'semua.program': answer('The programme of all rows, for a file without that column.'),
  'semua.periode': answer('The same for the month or period.'),
  'semua.keadaan': answer('The same for the status.'),
  'semua.tanggal': answer('The same for the day.'),
  'semua.jumlah': answer('The same for the amount of each row, in rupiah.'),
  'semua.ralat': answer(
    '`ya`: a row that differs from one of your earlier rows replaces it. Otherwise it is an addition.',
  ),
  'semua.cicilan': answer(
    '`ya`: a row without a date that equals an earlier one is a second instalment, if as much is still owed, or a second failure, if the money was sent again. Otherwise it is a repeat.',
  ),
  'semua.pengganti': answer('`tidak`: a replacement only collected the money for the first recipient.'),
  'semua.keterangan': answer(
    'For a paid row whose remark says that it failed. `ya`: it is stored as not collected. `tidak`: it is no finding.',
  ),
  keliru: answer('`lewati`: store the sound rows, and name the others in `isian_keliru`.'),
  tersembunyi: answer('`tidak`: leave out hidden rows.'),
  dicoret: answer('`ya`: read rows that are struck through.'),
}
const ORDERS = [
  'If you pay this programme, your first download of a period makes its rows your payment orders.',
  'Later downloads are copies with the same `acuan` and amount: pay each once a period.',
  'Pay nothing where `jumlah_tahap` is 0, or `jumlah` in a monthly programme: that period has gone out under another row or list.',
  'With `cara_terima` `penyalur_lain`, another payer has its order. With `sudah_dibayar`, it was reported as paid before the list went out.',
].join(' ')
const FILE = { '*/*': {} }

/** These routes as paths of an OpenAPI document. */
export function describeMitraLists(): Record<string, object> {
  const json = (schema: object) => ({ 'application/json': { schema } })
  return {
    '/mitra/penerima': { get: describe('daftar_baru', json(Lists), {}, SINCE.querystring.properties) },
    '/mitra/penerima/daftar.{bentuk}': {
      get: {
        ...describe('daftar', FILE, ASK.params.properties, ASK.querystring.properties),
        description: ORDERS,
      },
    },
    '/mitra/penerima/{berkas_id}/sidik': {
      get: describe('sidik', { 'text/plain': {} }, ONE.params.properties, {}),
    },
    '/mitra/pembayaran': {
      post: {
        ...describe('pembayaran', json(Taken), {}, ANSWERS),
        requestBody: { required: true, content: FILE },
      },
    },
  }
}

function describe(name: string, content: object, path: TProperties, query: TProperties) {
  const list = (where: string, schemas: TProperties) =>
    Object.entries(schemas).map(([field, schema]) => ({
      ...{ name: field, in: where, required: !Type.IsOptional(schema), schema },
    }))
  return {
    ...{ operationId: `mitra_${name}`, tags: ['mitra'], security: [{ mitra: [] }] },
    parameters: [...list('path', path), ...list('query', query)],
    responses: {
      200: { description: 'OK', content },
      default: { $ref: '#/components/responses/masalah' },
    },
  }
}
