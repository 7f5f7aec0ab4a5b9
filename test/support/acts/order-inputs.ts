import { randomUUID } from 'node:crypto'
import { beginHandOver } from '../../../src/benefits/pembayaran/list/hand-over.ts'
import { takePenerima } from '../../../src/benefits/pembayaran/list/take-penerima.ts'
import { findSplit } from '../../../src/benefits/pembayaran/list/split-list.ts'
import { bookDownload } from '../../../src/benefits/pembayaran/recorded/book-download.ts'
import { createFamily } from '../aid/jawaban.ts'
import { idOfMitra } from '../aid/mitra.ts'
import { sendOffice } from '../cases.ts'
import { act, actor, DESA, runWithout } from '../regency.ts'
import type { Occasion, Prepare } from './occasion.ts'

/** A hand-over with one order. It is not downloaded, because other samples forge months, which holds every list. */
async function handOver({ regency, periode }: Occasion): Promise<Record<string, string>> {
  await runWithout(regency)
  const family = await createFamily(regency, `Diserahkan ${periode}`, DESA, { program: 'BPNT' })
  const berkas_id = randomUUID()
  const list = { program: 'BPNT', periode, wilayah: '3201', isi_daftar: 'semua' } as const
  await sendOffice(regency, 'hendra', takePenerima, { ...list, peristiwa_id: berkas_id, bentuk: 'csv' })
  await act(regency, actor('sistem'), async (own) => {
    const taken = { ...list, berkas_id }
    const part = {
      ...taken,
      ...(await bookDownload(own, taken, { kode_kabkota: '3201', periode_lalu: null, isRecorded: true })),
    }
    const order = await beginHandOver(own, part, await findSplit(own, part))
    await order(own, [
      { ...family, id: family.keluarga_id, kode_desa: DESA, jumlah: 200_000, rupiah: 200_000 },
    ])
  })
  return { penerima_id: berkas_id, sebab_perintah: 'Berkasnya hilang di jalan.' }
}

export const ORDER_INPUTS: Readonly<Record<string, Prepare>> = {
  withdrawPerintah: handOver,
  async reassignPerintah(at) {
    const sent = await handOver(at)
    return { ...sent, penyalur_baru: await idOfMitra(at.regency, `penyalur-${at.periode}`, true) }
  },
}
