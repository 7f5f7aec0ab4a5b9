import { sql } from 'kysely'
import { type Static, type TObject, type TProperties, type TSchema, Type } from 'typebox'
import { type Act, getFileStore, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { Pihak } from '../../../platform/db/installation/pihak.ts'
import type { JsonObject } from '../../../platform/lib/codes/jcs.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct, type OfficeInput, type Proposer } from '../act.ts'
import type { Correction } from '../undo/correction.ts'
import { Dasar, FileField, Tanggal } from '../fields.ts'
import type { LookAbout, Section } from '../look.ts'
import type { ActTable } from '../../table/table-act.ts'
import { todayOf } from '../../periode/local-day.ts'
import type { SheetResults } from '../../table/sheet-results.ts'
import type { BarsSecond } from '../approval/approval.ts'

/** The document by which a party that is not on this installation acted. */
export const DOKUMEN = {
  nomor_dokumen: Dasar,
  tanggal_dokumen: Tanggal,
  berkas_dokumen: Type.Optional(FileField('application/pdf', 'destroyed')),
}
export type Dokumen = Static<TObject<typeof DOKUMEN>>

type RecordedInput<F> = OfficeInput<F> & Dokumen

/**
 * Declares what an outside party does as an act that a verifikator prepares and a head confirms. In `run` the act
 * carries the record, so it may take the steps that the step tables give to that party (`oleh: { luar: pihak }`).
 */
export function defineRecordedAct<F extends TProperties, R extends TSchema = TSchema>(
  noun: string,
  tindakan: string,
  spec: {
    pihak: Pihak
    correction?: Exclude<Correction, 'takeBack'>
    fields: F
    hands?: R
    isFromRow?: true
    about?: LookAbout
    barsSecond?: BarsSecond
    table?: ActTable<NoInfer<OfficeInput<F>>>
    /** As in `defineOfficeAct`: both officers sign what reaches far. */
    tanda?: (act: Act, input: RecordedInput<F>) => Promise<JsonObject> | JsonObject
    preview?: (act: Act, input: RecordedInput<F>, sheet?: SheetResults) => Promise<readonly Section[]>
    /** Runs for each of the two officers, and throws a Problem. */
    check?: (act: Act, input: RecordedInput<F>) => Promise<void>
    run: (act: RecordingAct, input: RecordedInput<F>) => Promise<Static<R> | void>
  },
) {
  const check = async (act: Act, input: RecordedInput<F>) => {
    checkDokumen(act, spec.pihak, input)
    await checkBerkas(act, input)
    await spec.check?.(act, input)
  }
  const { tanda, preview, ...plain } = spec
  // `fields` holds the document's fields, so every input that passed has them
  const whole = (input: OfficeInput<F>) => input as RecordedInput<F>
  return defineOfficeAct<F, R>(noun, tindakan, {
    ...plain,
    ...(tanda && { tanda: (act, input) => tanda(act, whole(input)) }),
    ...(preview && { preview: (act, input, sheet) => preview(act, whole(input), sheet) }),
    oleh: ['kepala_opd'],
    kedua: 'verifikator',
    fields: { ...spec.fields, ...DOKUMEN },
    check: (act, input) => check(act, whole(input)),
    run: async (act, sent, first) => {
      if (!first) throw new Error('a record needs its first officer')
      const input = whole(sent)
      await check(act, input)
      const prepared = { ...input, pencatatan_id: input.peristiwa_id, pihak: spec.pihak }
      return spec.run(await confirmPencatatan(act, prepared, first), input)
    },
  })
}

/** Refuses a record for a party that acts here itself, and a document of a day that has not come. */
export function checkDokumen(act: Act, pihak: Pihak, { tanggal_dokumen }: Dokumen): void {
  if (!act.luar.includes(pihak)) throw new Problem('perkara.pihak_hadir')
  if (tanggal_dokumen > todayOf(act))
    throw new Problem('perkara.dokumen_mendatang', {}, undefined, { tanggal_dokumen: 'galat.belum_tiba' })
}

/** Refuses the name of a file that was never uploaded: the record would promise a document that nobody can open. */
export async function checkBerkas(act: Act, { berkas_dokumen }: Dokumen): Promise<void> {
  if (berkas_dokumen !== undefined && !(await getFileStore(act).get(berkas_dokumen)))
    throw new Problem('masukan.tidak_sah', {}, undefined, { berkas_dokumen: 'galat.belum_diunggah' })
}

export type RecordingAct = Act & Required<Pick<Act, 'pencatatan'>>

/** Stores the record as the confirming head, once for each id. Returns the act that may take the party's steps. */
export async function confirmPencatatan(
  act: Act,
  { pencatatan_id, pihak, untuk = '', ...dokumen }: Dokumen & RecordingAct['pencatatan'],
  first: Pick<Proposer, 'petugas_id' | 'tugas'>,
): Promise<RecordingAct> {
  const kode_kabkota = first.tugas.slice(0, 4)
  const named = { pihak, nomor: dokumen.nomor_dokumen, tanggal: dokumen.tanggal_dokumen }
  const row = {
    ...named,
    pencatatan_id,
    pihak_luar: pihak,
    untuk,
    berkas: dokumen.berkas_dokumen ?? null,
    petugas_kedua_id: first.petugas_id,
    peran_kedua: 'verifikator',
    petugas_id: act.actor.petugas_id,
    peran: act.actor.peran,
    tugas: requireTugas(act, kode_kabkota),
    kode_kabkota,
  }
  if ((await insertRows(act.tx, 'pencatatan', [row], sql`do nothing`)) > 0) {
    const isi = { ...named, pencatatan_id }
    await recordAudit(act, { jenis: 'pencatatan.confirm', kode_kabkota, subject_id: null, isi })
  }
  return withPencatatan(act, { pencatatan_id, pihak, untuk })
}

/** For a job that carries out a confirmed record. The database refuses steps whose record does not exist. */
export function withPencatatan(act: Act, pencatatan: RecordingAct['pencatatan']): RecordingAct {
  return { ...act, pencatatan }
}
