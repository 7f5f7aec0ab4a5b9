import { Type } from 'typebox'
import { type Act, requireDuty } from '../../../platform/audit/act.ts'
import { recordAudit, recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { holdLists } from '../../../core/kepesertaan/lock-lists.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { enqueueRecipients } from '../../../intake/impor/public.ts'
import { openStops, resumeStops } from '../../kelayakan/public.ts'
import { BPJS_JOB } from '../../pbi/judge-pbi.ts'
import { enqueueAwaiting } from '../../pbi/pbi-jobs.ts'
import { seatPeserta } from '../../pbi/peserta/record-peserta.ts'
import { type Catatan, findDecided, insertPutusan, withRefused } from './catatan-store.ts'
import { findChanges, followsPeople } from './find-changes.ts'
import { findChosen } from './find-chosen.ts'
import { previewConfirm, previewRefuse } from './preview-catatan.ts'
import { requireReportsStand } from '../laporan/store/note-served.ts'
import { findActNote } from './act-notes.ts'
import { requireConfirmed } from '../../../core/perkara/approval/approval.ts'
import { settleNoted } from '../../../core/penduduk/ubahan/settle-changes.ts'
import { enqueueRecount } from '../../../core/kepesertaan/enqueue-recount.ts'
import { enqueuePassing } from '../../../core/kepesertaan/passed-on.ts'
import { enqueueComparison } from '../../../core/penduduk/ubahan/ubahan.ts'
import { findShown } from '../../penetapan/public.ts'

const DECIDERS = ['kepala_opd', 'verifikator'] as const
/** Families and files, by their `bundel_id`. */
const CHOSEN = { catatan_dipilih: Type.Array(Uuid, { minItems: 1, maxItems: 1000 }) }

interface Decision {
  peristiwa_id: string
  catatan_dipilih: string[]
}

/**
 * The second human lets the waiting notes of these families and files count: the head, or a verifikator for what a head has noted.
 * Whoever is taken off a list gets a case with a letter. Problems: catatan.tidak_menunggu, petugas.belum_diakui.
 */
export const confirmCatatan = defineOfficeAct('catatan_bantuan', 'confirmCatatan', {
  correction: { final: 'catatan_disetujui' },
  oleh: DECIDERS,
  fields: CHOSEN,
  tanda: signNotes,
  preview: async (act, input) => previewConfirm(act, await withRefused(act, await getWaiting(act, input))),
  async run(act, input) {
    const { peristiwa_id: putusan_id } = input
    const notes = await withRefused(act, await lockWaiting(act, input))
    for (const [kode_kabkota, own] of Map.groupBy(notes, (note) => note.kode_kabkota)) {
      const { added, removed, joined, replaced } = await findChanges(act, kode_kabkota, own)
      await insertPutusan(act, { putusan_id, diterima: true }, own)
      await compareAgain(act, own, true)
      await followNotes(act, kode_kabkota, own)
      await openStops(act, putusan_id, removed)
      if (added.length > 0) await resumeStops(act, putusan_id, kode_kabkota)
      const isi = {
        putusan_id,
        masuk: added.length,
        keluar: removed.length + joined.length,
        diganti: replaced.length,
      }
      const jenis = 'catatan_bantuan.confirm_catatan'
      await recordAudit(act, { jenis, kode_kabkota, subject_id: null, isi })
    }
  },
})

/**
 * The notes never count, and no list changes. Problems: catatan.tidak_menunggu, petugas.belum_diakui; catatan.lama for the notes from
 * before the upgrade, which count already; catatan.perlu_dibetulkan for an act that only its correction ends.
 */
export const refuseCatatan = defineOfficeAct('catatan_bantuan', 'refuseCatatan', {
  correction: { final: 'catatan_ditolak' },
  oleh: DECIDERS,
  fields: CHOSEN,
  preview: async (act, input) => previewRefuse(act, requireNew(await getWaiting(act, input, 'refuse'))),
  async run(act, input) {
    const { peristiwa_id: putusan_id } = input
    const notes = requireNew(await lockWaiting(act, input, 'refuse'))
    await insertPutusan(act, { putusan_id, diterima: false }, notes)
    await compareAgain(act, notes, false)
    for (const { jenis, kode_kabkota } of notes)
      if (jenis === 'bpjs') await enqueueAwaiting(act, kode_kabkota)
    await recordAuditBulk(
      act,
      [...Map.groupBy(notes, (note) => note.kode_kabkota)].map(([kode_kabkota, own]) => {
        const isi = { putusan_id, jumlah: own.length }
        return { jenis: 'catatan_bantuan.refuse_catatan', kode_kabkota, subject_id: null, isi }
      }),
    )
  },
})

const signed = new WeakMap<Act['tx'], readonly string[]>()

/** The signature covers the notes that were shown, so that one which arrives meanwhile is not confirmed unseen. */
async function signNotes(act: Act, input: Decision): Promise<{ catatan: string[] }> {
  const { peristiwa_id, catatan_dipilih } = input
  const done = await findDecided(act, peristiwa_id, catatan_dipilih)
  const notes = done.length > 0 ? done : (await getWaiting(act, input)).map(({ catatan_id }) => catatan_id)
  signed.set(act.tx, notes)
  return { catatan: notes.toSorted() }
}

async function getWaiting(act: Act, { catatan_dipilih }: Decision, to?: 'refuse'): Promise<Catatan[]> {
  requireConfirmed(act)
  const { notes, isWhole } = await findChosen(act, catatan_dipilih, to)
  if (!isWhole) throw new Problem('catatan.tidak_menunggu', { isian: 'catatan_dipilih' })
  if (to !== 'refuse') await requireReportsStand(act, notes)
  return notes
}

/** The notes to decide, once no list is being written and nobody else decides any. None when the decision was sent before. */
async function lockWaiting(act: Act, input: Decision, to?: 'refuse'): Promise<Catatan[]> {
  const { notes: first } = await findChosen(act, input.catatan_dipilih, to)
  for (const kode_kabkota of new Set(first.map((note) => note.kode_kabkota).toSorted())) {
    requireDuty(act, kode_kabkota)
    await holdLists(act, kode_kabkota)
  }
  if ((await findDecided(act, input.peristiwa_id, input.catatan_dipilih)).length > 0) return []
  const seen = new Set(signed.get(act.tx) ?? first.map(({ catatan_id }) => catatan_id))
  const notes = (await getWaiting(act, input, to)).filter(({ catatan_id }) => seen.has(catatan_id))
  if (notes.length === 0) throw new Problem('catatan.tidak_menunggu', { isian: 'catatan_dipilih' })
  return notes
}

function requireNew(notes: Catatan[]): Catatan[] {
  if (notes.some(({ jenis }) => jenis === 'lama'))
    throw new Problem('catatan.lama', { isian: 'catatan_dipilih' })
  if (notes.some((note) => findActNote(note)?.isCorrected))
    throw new Problem('catatan.perlu_dibetulkan', { isian: 'catatan_dipilih' })
  return notes
}

/** A decision about a rank may put another family's change at stake, and a refusal in the sample opens other changes. */
async function compareAgain(act: Act, notes: readonly Catatan[], diterima: boolean): Promise<void> {
  const changes = notes.filter(({ jenis }) => jenis === 'ubahan')
  for (const [kode_kabkota, own] of Map.groupBy(changes, (note) => note.kode_kabkota)) {
    const shown = await findShown(
      act,
      own.map(({ catatan_id }) => catatan_id),
    )
    const reachesOthers = [...shown.values()].some(
      ({ effects, tinjauan }) => effects.some(({ stake }) => stake) || (!diterima && tinjauan === 'sampel'),
    )
    if (reachesOthers) await enqueueComparison(act, kode_kabkota, 'all')
  }
}

/** What had to wait with the notes: places in the ledger, the listing of a file's recipients, rows for BPJS. */
async function followNotes(act: Act, kode_kabkota: string, notes: readonly Catatan[]): Promise<void> {
  const { bpjs = [], impor = [], ubahan = [], identitas, hidup } = Object.groupBy(notes, ({ jenis }) => jenis)
  await settleNoted(
    act,
    kode_kabkota,
    ubahan.map(({ catatan_id }) => catatan_id),
  )
  const lists = bpjs.map(({ catatan_id }) => catatan_id)
  if (lists.length > 0) {
    await seatPeserta(act, kode_kabkota, lists)
    await enqueueAwaiting(act, kode_kabkota)
  }
  for (const impor_id of new Set(impor.map(({ bundel_id }) => bundel_id)))
    await enqueueRecipients(act, impor_id, kode_kabkota)
  if (followsPeople(act, notes)) await enqueuePassing(act, kode_kabkota)
  if (hidup) await enqueueRecount(act, kode_kabkota, 'kematian')
  if (identitas) await enqueue(act.tx, { nama: BPJS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
  for (const note of notes) await findActNote(note)?.follow?.(act, note)
}
