import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { KodeKabkota, TableField, Tanggal } from '../../../core/perkara/fields.ts'
import {
  accountSection,
  handAccount,
  handMisnamed,
  handWrong,
  MISNAMED,
  WRONG_ROWS,
  FILE_ACCOUNT,
  tellSkipped,
  wrongSections,
} from '../../../core/perkara/tell-table.ts'
import { openPeserta, PESERTA_FIELD, readPeserta } from './read-peserta.ts'
import { insureBeside, takePlaces } from '../tempat.ts'
import { answerWaiting, MENUNGGU, noteKepesertaan } from '../../../core/kepesertaan/note-kepesertaan.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { say, showIn } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { lookComparison, summarizeRows } from '../../../core/perkara/unggahan/compared-rows.ts'
import { findUnggahan, insertUnggahan } from '../../../core/perkara/unggahan/unggahan-store.ts'
import { type ComparedMember, comparePeserta, markPeserta } from './compare-peserta.ts'
import { notePeserta } from './note-peserta.ts'
import { unmaskPeserta } from './unmask-peserta.ts'
import { markWrong } from '../../../core/perkara/unggahan/mark-rows.ts'
import { type Figures, requireLetter } from '../../../core/table/checks/require-letter.ts'

/**
 * BPJS's own list of whom the state insures in a regency: a table with the column `nik`. Once confirmed, it fills the
 * ledger when a regency begins, and adds who is missing later. It ends nobody's insurance. People who are not in the register are
 * counted, and so are those whom the list calls inactive. A wrong row, or one with a stranger's name, is named, and the others are recorded. Problem masukan.tidak_sah.
 */
export const recordPeserta = defineOfficeAct('peserta', 'recordPeserta', {
  correction: { by: 'takeBackBpjs' },
  oleh: ['verifikator', 'kepala_opd'],
  fields: {
    kode_kabkota: KodeKabkota,
    tanggal: Tanggal,
    peserta_bpjs: TableField,
  },
  hands: Type.Object({
    peserta_dicatat: Type.Integer(),
    peserta_belum_tercatat: Type.Integer(),
    baris_dilewati: Type.Integer(),
    peserta_nonaktif: Type.Optional(Type.Integer()),
    ...MENUNGGU,
    ...MISNAMED,
    ...WRONG_ROWS,
    ...FILE_ACCOUNT,
  }),
  table: {
    field: PESERTA_FIELD,
    open(act, input) {
      requireTugas(act, input.kode_kabkota)
      return openPeserta(act, input)
    },
  },
  async preview(act, input, sheet) {
    const { inactive, wrong, account, compared } = await readSent(act, input)
    if (sheet) {
      markWrong(sheet, wrong)
      await markPeserta(act, sheet, input, compared)
      notePeserta(sheet, { inactive, compared })
      sheet.addLetter(countInsured(compared))
    }
    return [
      ...wrongSections(wrong),
      ...(await lookComparison(act, summarizeRows(compared))),
      accountSection(account, tellSkipped(inactive, 'menurut daftar ini bukan peserta PBI yang aktif')),
    ]
  },
  async run(act, input) {
    const { peristiwa_id: bundel_id, kode_kabkota, tanggal } = input
    const { inactive, wrong, account, compared } = await readSent(act, input)
    requireLetter(PESERTA_FIELD, input, countInsured(compared))
    const active = compared.filter(({ isActive }) => isActive)
    const { baru = [], sama = [], ragu = [], tak_ada = [] } = Object.groupBy(active, ({ kind }) => kind)
    const isTakenBack = (await findUnggahan(act, bundel_id))?.penarik_id
    const fresh = isTakenBack ? [] : [...new Set(baru.flatMap(({ individu_id }) => individu_id ?? []))]
    const said = { program: 'PBI', status: 'ikut', keluarga_id: null, sumber: 'bpjs' } as const
    const facts = fresh.map((individu_id) => {
      const kepesertaan_id = uuidFrom(bundel_id, individu_id)
      return { ...said, kepesertaan_id, individu_id, tanggal_sumber: tanggal, kode_kabkota }
    })
    await noteKepesertaan(act, { jenis: 'bpjs', bundel_id }, facts)
    await insertUnggahan(act, {
      unggahan_id: bundel_id,
      tindakan: 'recordPeserta',
      judul: say('unggahan.peserta.judul', { hari: formatTanggal(tanggal) }),
      perbedaan: summarizeRows(compared),
      diulang: sama.flatMap(({ individu_id }) => individu_id ?? []),
      kode_kabkota,
    })
    const [peserta_dicatat, peserta_belum_tercatat] = [fresh.length, tak_ada.length]
    const baris_dilewati = compared.length - fresh.length - tak_ada.length + wrong.length
    const hasil = { peserta_dicatat, peserta_belum_tercatat, baris_dilewati }
    const isi = { ...hasil, tanggal }
    await recordAudit(act, { jenis: 'pbi.record_peserta', kode_kabkota, subject_id: null, isi })
    return {
      ...hasil,
      ...(inactive.length > 0 && { peserta_nonaktif: inactive.length }),
      ...(await answerWaiting(act, bundel_id)),
      ...handMisnamed(ragu),
      ...handWrong(wrong),
      ...handAccount(account),
    }
  },
})

function countInsured(compared: readonly ComparedMember[]): Figures {
  return {
    count: compared.filter(({ isActive, kind }) => isActive && (kind === 'baru' || kind === 'sama')).length,
  }
}

/** Gives places in the ledger to the people of these confirmed notes. Whose insurance BPJS has ended since then gets none. */
export async function seatPeserta(
  act: Act,
  kode_kabkota: string,
  catatanIds: readonly string[],
): Promise<void> {
  const { rows } = await sql<{ individu_id: string; aktif_sejak: string }>`
    select b.individu_id, b.tanggal_sumber as aktif_sejak from kepesertaan b
    join individu i on i.individu_id = b.individu_id and i.kode_kabkota = b.kode_kabkota
    where b.kode_kabkota = ${kode_kabkota} and b.catatan_id = any (${catatanIds}::uuid[]) and i.status_hidup <> 'pindah'
      and not exists (select e.kepesertaan_id from kepesertaan e
        where e.individu_id = b.individu_id and e.kode_kabkota = b.kode_kabkota and e.dasar_ke = 'nonaktif'
          and e.created_at > b.created_at)`.execute(act.tx)
  const people = [...new Map(rows.map((row) => [row.individu_id, { ...row, perkara_id: null }])).values()]
  const seated = await takePlaces(act, kode_kabkota, people)
  const others = people.filter(({ individu_id }) => !seated.has(individu_id))
  await insureBeside(act, kode_kabkota, 'di_luar', others)
}

async function readSent(act: Act, input: Parameters<typeof readPeserta>[1] & { kode_kabkota: string }) {
  requireTugas(act, input.kode_kabkota)
  const read = await unmaskPeserta(act, await readPeserta(act, input))
  return { ...read, compared: await showIn('id', () => comparePeserta(act, input.kode_kabkota, read)) }
}
