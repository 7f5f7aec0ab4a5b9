import { type TProperties, type TSchema, Type } from 'typebox'
import { KEPERLUAN_ORANG } from '../../../platform/audit/keperluan.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { listAskedAid, readAidBasis } from '../../../measures/bnba/aid-basis.ts'
import { type Column, COLUMNS } from '../../../measures/bnba/columns.ts'
import {
  CONDITION_KEYS,
  type ConditionKey,
  conditionOf,
  listDimensions,
  READERS,
} from '../../../measures/bnba/conditions.ts'
import { filterQuery, UNITS } from '../../../measures/bnba/filter.ts'
import { listBnba } from '../../../measures/bnba/rows.ts'
import { SHOWN_COLUMNS, showNames } from '../../../measures/bnba/show-names.ts'
import { type Cell, type Count, countBnba, LEVELS } from '../../../measures/bnba/totals.ts'
import { sayCondition, sayFilter, sayValue } from '../../../measures/bnba/words.ts'
import type { Operation } from '../api/operations.ts'
import { readAddress } from '../../../measures/bnba/pages/address.ts'
import { sayCounted } from '../../../measures/bnba/pages/places.ts'

const PATH = '/api/v1/bnba'
const Text = Type.String()
const orNull = (schema: TSchema): TSchema => Type.Union([schema, Type.Null()])
/** The documentation shows what the widest role may ask. */
const WIDEST = { peran: 'pusdatin', tugas: [''] }

/** The page's totals and names for programs, with the same address and the same costs. */
export function bnbaOperations(): Operation[] {
  return [totalsOperation(), namesOperation()]
}

function describeFilter(): TProperties {
  return {
    unit: Type.Optional(Type.Enum([...UNITS])),
    wilayah: Type.Optional(Type.String({ description: say('api.bnba.wilayah') })),
    dilindungi: Type.Optional(Type.Literal('ya', { description: say('bnba.hanya_dilindungi') })),
    ...Object.fromEntries(CONDITION_KEYS.map((key) => [key, Type.Optional(describeCondition(key))])),
  }
}

function describeCondition(key: ConditionKey): TSchema {
  const { kind, choices } = conditionOf(key)
  const description = say(`api.bnba.${kind}`, {
    syarat: sayCondition(key),
    nilai: choices(WIDEST).join(', '),
  })
  return Type.String({ description })
}

function totalsOperation(): Operation {
  const count = { jumlah: Type.Integer(), saringan: Type.String({ description: say('api.bnba.saringan') }) }
  const rincian = Type.Array(Type.Object({ nilai: Text, nama: Text, ...count }))
  const parts = Type.Partial(Type.Object({ dusun: Text, rw: Text, rt: Text })).properties
  return {
    method: 'GET',
    path: PATH,
    tag: 'bnba',
    summary: say('api.bnba'),
    roles: READERS,
    query: {
      ...describeFilter(),
      per: Type.Optional(Type.Enum(Object.keys(LEVELS), { description: say('api.bnba.per') })),
      menurut: Type.Optional(Type.Enum(listDimensions(WIDEST, 'individu'))),
    },
    answer: Type.Object({
      ...count,
      kata: Type.Array(Text),
      rincian,
      tempat: Type.Array(Type.Object({ kode: Text, nama: Text, ...parts, ...count, rincian })),
      daftar_bantuan: Type.Array(
        Type.Object({
          program: Text,
          periode: orNull(Text),
          desa: Type.Integer(),
          semua_desa: Type.Integer(),
        }),
        { description: say('api.bnba.daftar_bantuan') },
      ),
    }),
    async run(act, { query }) {
      const { filter, view } = readAddress(query, act.actor)
      const totals = await countBnba(act, filter, { by: view.per, and: view.menurut })
      const tempat = totals.places.map((place) => {
        return {
          kode: place.kode,
          nama: sayCounted(place),
          ...place.parts,
          ...formatSplit(place, view.menurut),
        }
      })
      const { known } = await readAidBasis(act, filter.wilayah, listAskedAid(filter, view.menurut))
      return { ...formatSplit(totals, view.menurut), kata: sayFilter(filter), tempat, daftar_bantuan: known }
    },
  }
}

function formatSplit(count: Count & { cells: readonly Cell[] }, menurut: ConditionKey | undefined) {
  const format = ({ total, filter }: Count) => ({ jumlah: total, saringan: filterQuery(filter) })
  const rincian = menurut
    ? count.cells.map((cell) => ({ nilai: cell.value, nama: sayValue(menurut, cell.value), ...format(cell) }))
    : []
  return { ...format(count), rincian }
}

const SCHEMAS: Readonly<Record<Column['type'], TSchema>> = {
  text: Text,
  digits: Text,
  date: Text,
  number: Type.Integer(),
  boolean: Type.Boolean(),
  code: Type.Union([Text, Type.Integer()]),
  programs: Type.Array(Text),
}

function namesOperation(): Operation {
  const columns = Object.values(SHOWN_COLUMNS)
    .flat()
    .map((key) => [key, Type.Optional(orNull(SCHEMAS[COLUMNS[key].type]))])
  const ids = { individu_id: Uuid, keluarga_id: orNull(Uuid), kode_desa: Text }
  return {
    method: 'GET',
    path: `${PATH}/nama`,
    tag: 'bnba',
    summary: say('api.bnba.nama'),
    roles: READERS,
    query: { ...describeFilter(), keperluan: Type.Enum([...KEPERLUAN_ORANG]), sesudah: Type.Optional(Text) },
    answer: Type.Object({
      baris: Type.Array(Type.Object({ ...ids, ...Object.fromEntries(columns) })),
      sesudah: orNull(Text),
    }),
    async run(act, { query }) {
      const { filter, view } = readAddress(query, act.actor)
      if (!view.keperluan) throw new Problem('masukan.tidak_sah', { isian: 'keperluan' })
      const { rows, next } = await showNames(
        act,
        filter,
        { keperluan: view.keperluan, after: view.sesudah },
        listBnba,
      )
      const baris = rows.map(({ individu_id, keluarga_id, kode_desa, values }) => {
        return { individu_id, keluarga_id, kode_desa, ...values }
      })
      return { baris, sesudah: next }
    },
  }
}
