import { Type } from 'typebox'
import { enqueueRecount } from '../../../../core/kepesertaan/enqueue-recount.ts'
import { changeOrders, lockOrders } from '../../../../core/kepesertaan/perintah/order-store.ts'
import { defineOfficeAct, type Proposer } from '../../../../core/perkara/act.ts'
import { findUsul } from '../../../../core/perkara/approval/usul-store.ts'
import { Uuid } from '../../../../core/perkara/fields.ts'
import { type Act, requireTugas } from '../../../../platform/audit/act.ts'
import { recordAudit } from '../../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { Problem } from '../../../../platform/lib/problem.ts'
import { lockReports } from '../../laporan/sending.ts'
import { periodOfList } from '../find-sent.ts'
import { findLastDownloads, type HandedFile } from '../taken-files.ts'
import type { Reach } from './find-reach.ts'
import { freeWithdrawn } from './free-withdrawn.ts'
import {
  aboutOrders,
  findReach,
  findRequestedFile,
  findRequestedVillage,
  listFetchers,
  OrderRequest,
} from './read-request.ts'
import { findAnggaran, lockAnggaran } from '../../../../core/kepesertaan/anggaran.ts'
import { VILLAGE_PAIR } from '../../reconcile/decide-findings.ts'
import { refreshTotals } from '../../reconcile/recount.ts'
import { findScheme } from '../../reconcile/scheme.ts'

const Words = Type.String({ minLength: 10, maxLength: 500, pattern: '\\S' })
const { penerima_id, kode_kabkota, wilayah } = OrderRequest.properties
const REASONS = { sebab_perintah: Words, keterangan_penyalur: Type.Optional(Words) }

const BY_TWO = {
  isFromRow: true,
  about: aboutOrders,
  kedua: 'kepala_opd',
  oleh: ['verifikator'],
  tanda: () => ({}),
} as const

interface Input extends OrderRequest {
  peristiwa_id: string
  keterangan_penyalur?: string
}

/**
 * Two officers withdraw a hand-over that no payer has paid from, with the later files that repeat it. The next hand-over has
 * its unreported orders and arrears again. Problems: perintah.tidak_ada, perintah.diunduh_lagi, masukan.tidak_sah.
 */
export const withdrawPerintah = defineOfficeAct('penerima', 'withdrawPerintah', {
  ...BY_TWO,
  pairs: [{ ...VILLAGE_PAIR, placeOf: findRequestedVillage }],
  correction: { final: 'perintah' },
  fields: { penerima_id, kode_kabkota, ...REASONS },
  check,
  async run(act, input, first) {
    const reach = await recordDecision(act, 'tarik', input, first)
    await withScope(act, SCOPE.decidedOrders(input.peristiwa_id), () =>
      freeWithdrawn(act, input.peristiwa_id, reach),
    )
    const [file] = reach.files
    const scheme = file.local && (await findScheme(act, file.kode_kabkota, file.program))
    if (scheme)
      await refreshTotals(
        act,
        scheme,
        reach.orders.map(({ periode }) => periode),
      )
  },
})

/** Two officers give a hand-over's unreported orders to another paying partner, as far as its region goes. Problems as above. */
export const reassignPerintah = defineOfficeAct('penerima', 'reassignPerintah', {
  ...BY_TWO,
  correction: 'again',
  fields: { penerima_id, kode_kabkota, penyalur_baru: Uuid, wilayah, ...REASONS },
  check,
  async run(act, input, first) {
    const { peristiwa_id: putusan_id, penyalur_baru: penyalur_id } = input
    const { files, orders: made } = await recordDecision(act, 'alih', input, first)
    const [file] = files
    const dispatch = {
      berkas_id: file.berkas_id,
      daftar: file.periode,
      penyalur_id,
      dilindungi: false,
      waktu: act.now,
    }
    const ended = made.map(({ tempat_id }) => tempat_id)
    await withScope(act, SCOPE.decidedOrders(putusan_id), () =>
      changeOrders(act, periodOfList(file), { jenis: 'alih', putusan_id, dispatch, made, ended }),
    )
  },
})

async function check(act: Act, input: Input): Promise<void> {
  await getReach(act, input)
}

async function getFile(act: Act, input: Input): Promise<HandedFile> {
  const file = await findRequestedFile(act, input)
  if (!file) throw new Problem('perintah.tidak_ada')
  return file
}

async function getReach(act: Act, input: Input): Promise<Reach> {
  const reach = await findReach(act, await getFile(act, input), input)
  if (reach.orders.length + reach.arrears.length === 0) throw new Problem('perintah.tidak_ada')
  if (listFetchers(reach, input).length > 0 && !input.keterangan_penyalur)
    throw new Problem('masukan.tidak_sah', {}, undefined, { keterangan_penyalur: 'galat.tanpa_pernyataan' })
  return reach
}

/** Until the commit no report arrives and no row leaves. */
async function recordDecision(
  act: Act,
  jenis: 'tarik' | 'alih',
  input: Input,
  first: Proposer | null,
): Promise<Reach> {
  const request = await findUsul(act, input.peristiwa_id)
  if (!request || !first) throw new Error('proposed by nobody')
  const region = { kode_kabkota: request.kode_kabkota }
  const meant = await getFile(act, { ...input, ...region })
  const anggaran = meant.local && (await findAnggaran(act, meant.program))
  const tugas = requireTugas(act, anggaran?.kode_desa ?? region.kode_kabkota)
  if (anggaran) await lockAnggaran(act, anggaran.anggaran_id)
  await lockReports(act, region.kode_kabkota)
  await lockOrders(act, meant)
  const reach = await getReach(act, { ...input, ...region })
  const lastDownloadOf = await findLastDownloads(act, reach.files)
  // neither the first officer nor a partner has spoken of such a file
  if (reach.files.some((file) => lastDownloadOf(file) > request.waktu))
    throw new Problem('perintah.diunduh_lagi')
  const decision = {
    putusan_id: input.peristiwa_id,
    berkas_id: input.penerima_id,
    jenis,
    mitra: listFetchers(reach, input),
    dinyatakan: input.keterangan_penyalur !== undefined,
    petugas_pertama: first.petugas_id,
  }
  const { petugas_id, peran } = act.actor
  await insertRows(act.tx, 'perintah_putusan', [{ ...decision, ...region, petugas_id, peran, tugas }])
  await recordAudit(act, { jenis: 'penerima.decide_perintah', ...region, subject_id: null, isi: decision })
  await enqueueRecount(act, region.kode_kabkota, 'perintah')
  return reach
}
