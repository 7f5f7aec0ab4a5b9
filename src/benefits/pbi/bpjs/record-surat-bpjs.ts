import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { CsvSplitter } from '../../../platform/lib/formats/csv/csv-splitter.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import { defineRecordedAct } from '../../../core/perkara/recorded/pencatatan.ts'
import { hasWaitingSql } from '../../../core/perkara/approval/prepared-store.ts'
import type { Change } from './bpjs-file.ts'
import { openBpjsFile } from './bpjs-store.ts'
import { formatBerkasBpjs, isDelivered } from './deliver-bpjs.ts'
import { recordJawabanBpjs } from './record-jawaban.ts'

/**
 * Two officers record the letter in which a BPJS that is not on this installation says that it has done what a file asked. It counts
 * for every case of the file that has no answer of its own, recorded or prepared. Problem pbi.sudah_dijawab.
 */
export const recordSuratBpjs = defineRecordedAct('peserta', 'recordSuratBpjs', {
  correction: { final: 'jawaban_bpjs' },
  pihak: 'bpjs',
  fields: { berkas_dijawab_id: Uuid },
  hands: Type.Object({ jawaban_dicatat: Type.Integer() }),
  async check(act, { berkas_dijawab_id, peristiwa_id }) {
    const { rows } = await sql`select from pencatatan where pencatatan_id = ${peristiwa_id}`.execute(act.tx)
    const isRetry = rows.length > 0
    if (!isRetry && (await findUnanswered(act, berkas_dijawab_id)).length === 0)
      throw new Problem('pbi.sudah_dijawab')
  },
  async run(act, { berkas_dijawab_id, peristiwa_id: acuan }) {
    const { isi } = await openBpjsFile(act, berkas_dijawab_id)
    const removed = readRemoved(isi)
    const inputs = (await findUnanswered(act, berkas_dijawab_id)).map(({ perkara_id, urutan }) => {
      const ke = removed.has(`${perkara_id}-${urutan}`) ? ('nonaktif' as const) : ('aktif' as const)
      return { perkara_id, peristiwa_id: uuidFrom(acuan, perkara_id), acuan, ke }
    })
    await recordJawabanBpjs.take(act, inputs)
    return { jawaban_dicatat: inputs.length }
  },
})

/** The references of the rows in which a file asked to remove a member. */
function readRemoved(isi: string): Set<string | undefined> {
  const splitter = new CsvSplitter(',')
  const [headings = [], ...rows] = [...splitter.push(isi.replace(/^\uFEFF/, '')), ...splitter.end()]
  const [acuan, perubahan] = [headings.indexOf('acuan'), headings.indexOf('perubahan')]
  return new Set(rows.filter((row) => row[perubahan] === ('HAPUS' satisfies Change)).map((row) => row[acuan]))
}

/** Rows `b` of files whose case `p` still waits for the answer to that row. Its delivery is one more step than the file knew. */
function unansweredSql({ tx }: Act) {
  return sql`bpjs_butir b join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
    join bpjs_berkas f on f.berkas_id = b.berkas_id and f.kode_kabkota = b.kode_kabkota
    where p.jenis = 'pbi' and p.status = 'didaftarkan_bpjs' and p.tenggat is not null and not ${hasWaitingSql(tx)}
      and (p.urutan = b.urutan or p.urutan = b.urutan + 1 and ${isDelivered})`
}

async function findUnanswered(
  act: Act,
  berkas_id: string,
): Promise<{ perkara_id: string; urutan: number }[]> {
  const { rows } = await sql<{ perkara_id: string; urutan: number }>`
    select b.perkara_id, b.urutan from ${unansweredSql(act)} and b.berkas_id = ${berkas_id}`.execute(act.tx)
  return rows
}

/** The files for BPJS with cases that wait for its answer, oldest first. */
export async function chooseUnanswered(act: Act): Promise<Choice[]> {
  const { rows } = await sql<{ berkas_id: string; waktu: Date; jumlah: number }>`
    select f.berkas_id, f.waktu, count(*)::int as jumlah from ${unansweredSql(act)}
    group by f.berkas_id, f.waktu order by f.waktu, f.berkas_id`.execute(act.tx)
  return rows.map(formatBerkasBpjs)
}
