import type { Query } from '../src/measures/bnba/filter.ts'
import type { ConditionKey } from '../src/measures/bnba/conditions.ts'
import { PERIODE } from './bnba-register.ts'

/** A question of a head, split by district and by `and`. */
export interface Question {
  nama: string
  query: Query
  and: ConditionKey
  /**
   * The same as somebody with the owner's rights would write it: the rows as `from … where …` with the person or head as `i`, and
   * the expression of `and`. It knows that this register has no merged record.
   */
  plain?: { rows: string; and: string }
}

const LIVING = `i.status_hidup = 'hidup' and i.digabung_ke is null and i.protection_level = 'biasa'`

const FAMILIES = `from (
    select distinct on (a.keluarga_id) a.keluarga_id, i.individu_id, i.kode_desa, i.nama_norm, i.nama_lengkap, i.tanggal_lahir
    from anggota_keluarga a join individu i using (individu_id, kode_kabkota)
    where a.sampai is null and ${LIVING}
    order by a.keluarga_id, a.hubungan_keluarga, i.tanggal_lahir) i
  left join (select distinct on (keluarga_id) keluarga_id, desil from desil order by keluarga_id, tanggal desc, versi desc) d
    using (keluarga_id)`

const lines = (program = 'program'): string => `select from penetapan_butir b
  where b.periode = '${PERIODE}' and b.program = ${program} and b.nomor is not null and b.keluarga_id = i.keluarga_id`

export const QUESTIONS: readonly Question[] = [
  {
    nama: 'people of 60 and older',
    query: { umur_dari: '60' },
    and: 'jenis_kelamin',
    plain: {
      rows: `from individu i where ${LIVING} and i.tanggal_lahir <= date '${PERIODE}-01' - interval '60 years'`,
      and: 'i.jenis_kelamin',
    },
  },
  {
    nama: 'everybody',
    query: {},
    and: 'jenis_kelamin',
    plain: { rows: `from individu i where ${LIVING}`, and: 'i.jenis_kelamin' },
  },
  {
    nama: 'families with PKH',
    query: { unit: 'keluarga', menerima: 'PKH' },
    and: 'desil',
    plain: { rows: `${FAMILIES} where exists (${lines("'PKH'")})`, and: 'd.desil' },
  },
  {
    nama: 'families of decile 1 to 5 without aid',
    query: { unit: 'keluarga', desil: '1,2,3,4,5', bantuan: 'tidak' },
    and: 'desil',
    plain: {
      rows: `${FAMILIES} where d.desil <= 5 and not exists (${lines()}) and not exists (
        select from anggota_keluarga a join kepesertaan k using (individu_id, kode_kabkota)
        where a.keluarga_id = i.keluarga_id and a.sampai is null and k.program = 'PBI' and k.status = 'ikut')`,
      and: 'd.desil',
    },
  },
  { nama: 'disabled people without aid', query: { disabilitas: 'ya', bantuan: 'tidak' }, and: 'umur' },
  { nama: 'everybody by job', query: {}, and: 'pekerjaan' },
]
