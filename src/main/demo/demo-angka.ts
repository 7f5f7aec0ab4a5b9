import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { type MonthCounts, publishAngka } from '../../channels/open/angka/angka.ts'
import { insertAngka } from '../../channels/open/angka/angka-store.ts'
import { addPeriode } from '../../core/periode/periode.ts'

/** Together with the months that are played, a year. */
const MONTHS = 10
/** Of the people in the register, in percent: who received, who waited, and who proposed somebody in a month. */
const SHARES = { penerima: 12, menunggu: 11, masuk: 8 } as const
const percent = (whole: number, share: number) => Math.round((whole * share) / 100)

/**
 * The numbers of the months before the demo begins, so that /angka has a year to compare. They follow from the people who are in the
 * register; a little less each month that lies further back.
 */
export async function writeOldAngka(act: Act, kode_kabkota: string, first: string): Promise<void> {
  const { rows } = await sql<{ kode_wilayah: string; jumlah: number }>`
    select kode_desa as kode_wilayah, count(*)::int as jumlah from individu
    where kode_kabkota = ${kode_kabkota} and terdaftar_sejak is not null group by 1`.execute(act.tx)
  for (let back = 1; back <= MONTHS; back += 1)
    await insertAngka(act, addPeriode(first, -back), publishAngka([inventMonth(kode_kabkota, rows, back)]))
}

function inventMonth(
  kode_kabkota: string,
  people: readonly { kode_wilayah: string; jumlah: number }[],
  back: number,
): MonthCounts {
  const listed = people.map((one) => ({ ...one, hal: 'terdaftar', jumlah: percent(one.jumlah, 100 - back) }))
  const all = listed.reduce((sum, { jumlah }) => sum + jumlah, 0)
  // every third month more people come
  const masuk = percent(all, SHARES.masuk + (back % 3) * 2)
  const [mampu, ganda] = [percent(masuk, 6), percent(masuk, 5)]
  const aid = (hal: 'penerima' | 'menunggu') =>
    listed.map((one) => ({ ...one, hal: `${hal}.BPNT`, jumlah: percent(one.jumlah, SHARES[hal]) }))
  return {
    kode_kabkota,
    jumlah: {
      ...{ masuk, ditetapkan: percent(masuk, 85), ditarik: percent(masuk, 2) },
      ...{ keberatan: percent(masuk, 6), dikabulkan: percent(masuk, 4) },
      ...{ jatuh_tempo: masuk, tanpa_putusan: percent(masuk, 5 + back) },
      ...{ individu_awal: all, diperbarui: percent(all, 24 - back) },
    },
    tidak: { mampu, ganda },
    median_hari: 25 + back,
    desa: people.map(({ kode_wilayah }) => kode_wilayah),
    program: [...listed, ...aid('penerima'), ...aid('menunggu')],
  }
}
