import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { say } from '../../../platform/lib/language.ts'
import { FROM_SPLIT } from '../../../core/kepesertaan/passed-on.ts'
import { toldSql } from '../../../core/kepesertaan/receives.ts'
import { confirmedNotesSql } from '../../../core/penduduk/catatan-bantuan.ts'
import { findPenerima } from '../../../core/penduduk/penerima.ts'
import type { Cell, LookNoun, Section } from '../../../core/perkara/look.ts'
import { kabkotaOf } from '../../../core/wilayah/own-office.ts'
import { defineWork, type Work } from '../../../core/work/work.ts'
import { lookBeda, openNames } from '../../../intake/impor/public.ts'

/** A programme that a new family has from its old one, with the payees of both. */
interface Split {
  program: string
  individu_id: string
  asal_id: string | undefined
}

/**
 * Earlier versions gave a village's split families the aid of both halves. Without this question the new half is never among
 * the poor without aid. Any later word about its aid ends it.
 */
export const splitsWork: Work = defineWork('bantuan_pisah', {
  cost: { kind: 'berkas', class: 'batch', unit: 'file', minutes: 1 },
  owners: ['verifikator'],
  whenLate: [],
  href: '/petugas/beda',
  tanpa: 'dinas',
  undated: 'It is asked once after an upgrade, and no payment waits for it.',
  waiting: async (act) => [{ due: null, jumlah: (await findSplits(act)).length }],
})

/** The differences of files, below the splits that wait for an answer. */
export const lookBedaWithSplits: LookNoun = async (act, find) => {
  const look = await lookBeda(act, find)
  const splits = find === '' && isVillageRegister(act) ? await lookSplits(act) : []
  return { ...look, sections: [...splits, ...look.sections] }
}

async function lookSplits(act: Act): Promise<Section[]> {
  const splits = await findSplits(act)
  if (splits.length === 0) return []
  const names = await openNames(
    act,
    splits.flatMap(({ individu_id, asal_id }) => [individu_id, asal_id ?? individu_id]),
  )
  const nameOf = (id = ''): string => names.get(id)?.nama_lengkap ?? ''
  const person = (id = ''): Cell => nameOf(id) && { text: nameOf(id), href: `/petugas/individu/${id}` }
  const rows = splits.map(({ program, individu_id, asal_id }): Cell[] => [
    person(individu_id),
    person(asal_id),
    say(`nama_bantuan.${program}`),
    ...['berhenti', 'ikut'].map((status_kepesertaan) => ({
      text: say(`beda.pisah.${status_kepesertaan}`),
      hiddenText: nameOf(individu_id),
      href: `/petugas/individu/recordKepesertaan?${new URLSearchParams({ individu_id, program_bantuan: program, status_kepesertaan })}`,
    })),
  ])
  const columns = ['pisah.baru', 'pisah.asal', 'absen.bantuan', 'pisah.tidak', 'pisah.ya'].map((key) =>
    say(`beda.${key}`),
  )
  return [
    { title: say('tugas.bantuan_pisah'), rows: [[say('beda.pisah.petunjuk')]], isWordy: true },
    { title: say('beda.pisah.tanya'), columns, rows },
  ]
}

async function findSplits(act: Act): Promise<Split[]> {
  const kode_kabkota = kabkotaOf(act.actor)
  // an answer ends the question while it waits for the head
  const { rows } = await sql<Record<'program' | 'keluarga_id' | 'bundel_id', string>>`
    select t.program, t.keluarga_id, p.bundel_id from (${toldSql({ kode_kabkota, assumed: 'waiting' })}) t
    join (${confirmedNotesSql(kode_kabkota)}) p on p.catatan_id = t.catatan_id and p.kode_kabkota = t.kode_kabkota
    where t.sumber = ${FROM_SPLIT} and t.status = 'ikut' order by t.keluarga_id, t.program`.execute(act.tx)
  const payees = await findPenerima(
    act,
    rows.flatMap(({ keluarga_id, bundel_id }) => [keluarga_id, bundel_id]),
    'changes',
  )
  return rows.flatMap(({ program, keluarga_id, bundel_id }) => {
    const individu_id = payees.get(keluarga_id)?.individu_id
    return individu_id ? { program, individu_id, asal_id: payees.get(bundel_id)?.individu_id } : []
  })
}
