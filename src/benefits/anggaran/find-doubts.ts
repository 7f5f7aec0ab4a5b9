import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { say } from '../../platform/lib/language.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { holderOfNama, type Nama } from '../../core/kepesertaan/keputusan.ts'
import { findReceives } from '../../core/kepesertaan/receives.ts'
import { isUnderAge } from '../../core/penduduk/penerima.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import { type AnswerRow, answersSql } from '../program/rules/answers-sql.ts'
import { factsSql } from '../program/facts/facts-sql.ts'
import type { Row } from '../program/rules/judge.ts'
import { nameOfProgram, PROGRAMS } from '../program/load-programs.ts'
import { findMembers } from '../program/facts/members.ts'
import type { Program } from '../program/program.ts'
import { findResidents, findUnjudged, type Resident } from './find-people.ts'

/** The rules of a programme file, for any region. */
export function findRules(aturan: string | null): Program | null {
  const found = PROGRAMS.findLast(({ program }) => program === aturan)
  return found ? { ...found, file: { ...found.file, wilayah: [] } } : null
}

export interface Judged extends Pick<AnswerRow, 'id' | 'jawaban' | 'alasan'> {
  keluarga: Row
}

/** What the rules answer about these people or their families, by holder. */
export async function askRules(
  act: Act,
  { aturan, kode_kabkota }: Anggaran,
  people: readonly Resident[],
): Promise<Map<string, Judged>> {
  const rules = findRules(aturan)
  if (!rules || people.length === 0) return new Map()
  const periode = periodeOf(act.now)
  const families = [...new Set(people.map((one) => one.keluarga_id))].map((keluarga_id) => ({
    keluarga_id,
    kode_kabkota,
  }))
  const members = await findMembers(act, families, `${periode}-01`)
  const family = rules.isPersonal
    ? sql`(select o.keluarga_id from orang o where o.individu_id = j.id)`
    : sql`j.id`
  const { rows } = await withPlan(act, 'hashJoins', () =>
    sql<Judged>`with ${factsSql(members, periode)}, j as materialized (${answersSql(rules)})
      select j.id, j.jawaban, j.alasan, to_json(k) as keluarga from j join keluarga k on k.keluarga_id = ${family}`.execute(
      act.tx,
    ),
  )
  return new Map(rows.map((row) => [row.id, row]))
}

/** What speaks against each of these people, by their id. Only an unjudged pair keeps them off a list. `listed`: all names that the list has. */
export async function findDoubts(
  act: Act,
  anggaran: Anggaran,
  people: readonly Resident[],
  listed: readonly Nama[],
): Promise<Map<string, string[]>> {
  if (people.length === 0) return new Map()
  const judged = await askRules(act, anggaran, people)
  const aid = await findOtherAid(act, anggaran, people)
  const unjudged = await findUnjudged(act, anggaran, people)
  const families = people.map((one) => one.keluarga_id)
  const listedIds = new Set(listed.map((one) => one.individu_id))
  const members = await findResidents(
    act,
    anggaran,
    sql`a.keluarga_id = any (${families}::uuid[]) and i.protection_level = 'biasa'`,
  )
  const relatives = Map.groupBy(
    members.filter((one) => listedIds.has(one.individu_id)),
    (one) => one.keluarga_id,
  )
  return new Map(
    people.map((person) => {
      const { individu_id, keluarga_id, tanggal_lahir, hasNik } = person
      const doubts = [
        ...sayAnswer(judged.get(holderOfNama(anggaran, person))),
        ...new Set([...(aid.get(individu_id) ?? []), ...(aid.get(keluarga_id) ?? [])]),
        relatives.get(keluarga_id)?.some((one) => one.individu_id !== individu_id)
          ? say('anggaran.ragu.sekeluarga')
          : [],
        isUnderAge(tanggal_lahir, dateOf(act.now)) ? say('anggaran.ragu.anak') : [],
        unjudged.has(individu_id) ? say('anggaran.ragu.ganda') : [],
        hasNik ? [] : say('anggaran.ragu.tanpa_nik'),
      ]
      return [individu_id, doubts.flat()]
    }),
  )
}

/** Which condition fails may tell of somebody's health, so only that one does is said. */
function sayAnswer(judged: Judged | undefined): string[] {
  if (!judged || judged.jawaban === 'ya') return []
  if (judged.alasan === 'belum_terdaftar') return [say('anggaran.ragu.belum_terdaftar')]
  return [say(judged.jawaban === 'tidak' ? 'anggaran.ragu.syarat' : 'anggaran.ragu.data')]
}

/** By family or person. */
async function findOtherAid(
  act: Act,
  anggaran: Anggaran,
  people: readonly Resident[],
): Promise<Map<string, string[]>> {
  const { tidak = [], periksa = [] } = findRules(anggaran.aturan)?.file.bersama ?? {}
  const asked = {
    individuIds: people.map((one) => one.individu_id),
    keluargaIds: people.map((one) => one.keluarga_id),
  }
  const receives = await findReceives(act, { ...asked, kode_kabkota: anggaran.kode_kabkota })
  const national = receives
    .filter(({ status, program }) => status === 'ikut' && ['PKH', ...tidak, ...periksa].includes(program))
    .map((one) => ({
      id: one.keluarga_id ?? one.individu_id ?? '',
      text: say('anggaran.ragu.menerima', { nama: nameOfProgram(one.program) }),
    }))
  const local = (await findOtherDecrees(act, anggaran, asked.keluargaIds, asked.individuIds)).flatMap(
    ({ keluarga_id, individu_id, nama, kode_desa }) => {
      // the name of a regency's programme may say what ails somebody
      const text =
        anggaran.kode_desa && !kode_desa
          ? say('anggaran.ragu.sk_daerah')
          : say('anggaran.ragu.sk_lain', { nama })
      return [keluarga_id, individu_id].map((id) => ({ id, text }))
    },
  )
  return new Map(
    [...Map.groupBy([...national, ...local], ({ id }) => id)].map(([id, all]) => [
      id,
      all.map(({ text }) => text),
    ]),
  )
}

type Other = Pick<Nama, 'keluarga_id' | 'individu_id'> & Pick<Anggaran, 'nama' | 'kode_desa'>

/** Only through payees who are here and not protected, and whose place no decree has ended. */
async function findOtherDecrees(
  act: Act,
  anggaran: Anggaran,
  keluargaIds: readonly string[],
  individuIds: readonly string[],
): Promise<Other[]> {
  const { anggaran_id, kode_kabkota, kode_desa, mulai } = anggaran
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<Other>`
      select distinct n.keluarga_id, n.individu_id, g.nama, g.kode_desa from anggaran_nama n
      join anggaran_sk s on s.sk_id = n.sk_id and s.kode_kabkota = n.kode_kabkota
      join anggaran g on g.anggaran_id = n.anggaran_id and g.kode_kabkota = n.kode_kabkota
      join individu i on i.individu_id = n.individu_id and i.kode_kabkota = n.kode_kabkota
      where n.kode_kabkota = ${kode_kabkota} and n.berjalan and s.sah and n.anggaran_id <> ${anggaran_id} and not g.mendadak
        and (n.keluarga_id = any (${keluargaIds}::uuid[]) or n.individu_id = any (${individuIds}::uuid[]))
        and starts_with(g.mulai, ${mulai.slice(0, 4)}) and i.protection_level = 'biasa' and i.status_hidup = 'hidup'
        and starts_with(i.kode_desa, ${kode_desa ?? kode_kabkota}) and not exists (select l.nama_id from anggaran_nama l
          join anggaran_sk t on t.sk_id = l.sk_id and t.kode_kabkota = l.kode_kabkota
          where l.kode_kabkota = n.kode_kabkota and l.anggaran_id = n.anggaran_id and t.sah and t.urutan > s.urutan
            and l.ganti_id in (n.keluarga_id, n.individu_id) and l.sampai_tahap >= g.jumlah_tahap)
      order by g.nama`.execute(act.tx),
  )
  return rows
}
