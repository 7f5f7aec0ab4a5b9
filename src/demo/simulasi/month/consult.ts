import { addDays } from '../../../platform/lib/date.ts'
import { nextPeriode } from '../../../core/periode/periode.ts'
import { idOfAct } from './client.ts'
import type { Stage } from './stage.ts'
import { Visitor } from './visitor.ts'

/** The ministry asks about serving fewer families, and a reader objects. */
export async function openNarrowing(stage: Stage): Promise<void> {
  await openDraft(
    stage,
    'desil_maks: 2',
    4,
    'Kuota tidak cukup untuk semua. Kami ingin mendahulukan yang paling miskin.',
  )
  await comment(
    stage,
    'desil_maks: 2',
    'Banyak lansia di desa kami ada di peringkat 3. Mereka masih butuh bantuan ini.',
  )
}

/** It withdraws that draft with a reply, and opens another, which the demo's visitors may comment on and decide. */
export async function answerNarrowing(stage: Stage): Promise<void> {
  await stage.team.menteri.act('program', 'answerRancangan', 'desil_maks: 2', {
    rancangan_id: idOfAct('openRancangan', 'desil_maks: 2'),
    jawaban_rancangan:
      'Warga mengingatkan bahwa lansia di peringkat 3 akan terkena. Kami setuju, dan batasnya tetap.',
    tarik_rancangan: true,
  })
  await openDraft(stage, 'jumlah: 225000', 21, 'Harga beras naik, sedangkan besar bantuannya tetap.')
  await comment(stage, 'jumlah: 225000', 'Setuju. Mohon dibayar tiap bulan, jangan dirapel.')
}

async function openDraft(
  { team, hari }: Stage,
  angka_baru: string,
  days: number,
  sebab: string,
): Promise<void> {
  const tanggapan_sampai = addDays(hari, days)
  await team.pusdatin.act('program', 'openRancangan', angka_baru, {
    kode_program: 'BPNT',
    angka_baru,
    periode: nextPeriode(tanggapan_sampai.slice(0, 7)),
    sebab_rancangan: `(Contoh) ${sebab}`,
    tanggapan_sampai,
  })
}

function comment({ address }: Stage, angka_baru: string, isi: string): Promise<void> {
  return new Visitor(address).comment(idOfAct('openRancangan', angka_baru), isi)
}
