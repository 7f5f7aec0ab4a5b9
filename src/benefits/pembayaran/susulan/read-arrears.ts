import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { holderOf } from '../../../core/kepesertaan/hak/entries.ts'
import { findFaktaPenerima } from '../../../core/penduduk/identitas-penerima.ts'
import { findCards } from '../payees/place-cards.ts'
import type { ListAsk, Recipient } from '../payees/recipients.ts'
import type { Mark } from '../list/mark.ts'
import type { Reader } from '../list/send-list.ts'
import { ARREARS_LISTS, type ArrearsList, findBatches, findBatch, findUnfinished } from './susulan-store.ts'
import { type Payable, findPayable, listOf } from './find-payees.ts'
import { fillList } from './arrears-list.ts'
import { findKuasaOrAsked } from '../../../core/kepesertaan/payee/asked-delivery.ts'
import type { Kuasa } from '../../../core/kepesertaan/payee/kuasa.ts'
import { handoverOf } from '../handover.ts'
import { noteOrdered, recordDownload } from '../list/download-store.ts'
import { type ArrearOrder, orderArrears } from './order-arrears.ts'
import { showAddress } from '../payees/shown-address.ts'
import { isKeptToReach } from '../../../platform/db/reach.ts'
import { findPayingReceiver } from '../perintah/paying-receiver.ts'

type Taken = ListAsk & { berkas_id: string; isi_daftar: ArrearsList; kode_kabkota: string }

/**
 * One regency's arrears list in batches: a row for each month owed, with what is outstanding and the payee of today. A row
 * that another download has carried is marked, with its amount apart.
 */
export async function* readArrears(
  taken: Taken,
  { run, asSystem, mark }: Reader,
): AsyncGenerator<Recipient[]> {
  const { kode_kabkota } = taken
  const unfinished = await asSystem(async (act) => {
    await fillList(act, taken)
    await noteOrdered(act, taken)
    return (await findUnfinished(act, kode_kabkota)).map((one) => one.berkas_id)
  })
  // the same link gives the same file, so once that is whole it takes no row that has become payable since
  const isNoNews = sql`(k.berkas_id is not null or not exists (select e.lewat from susulan_keluar e
    where e.kode_kabkota = ${kode_kabkota} and e.periode = ${taken.periode} and e.berkas_id = ${taken.berkas_id}))`
  const isLeftOver = await asSystem((act) => leftOverSql(act, taken))
  const isListed = sql`s.program = ${taken.program} and (k.periode = ${taken.periode} or ${isLeftOver})
    and k.lewat = any (${ARREARS_LISTS}::text[]) and starts_with(k.kode_desa, ${taken.wilayah})
    and ${unfinished.includes(taken.berkas_id) ? sql`true` : isNoNews}`
  for (const ids of await asSystem((act) => findBatches(act, kode_kabkota, isListed))) {
    const payable = await asSystem((act) => findListed(act, taken, ids))
    const own = payable.filter((one) => listOf(one) === taken.isi_daftar)
    if (own.length === 0) continue
    // who collected for somebody before their move does so no longer
    const individuIds = own.flatMap(({ payee }) => (payee.pindah_id === null ? payee.individu_id : []))
    const kuasa = await asSystem((act) => findKuasaOrAsked(act, { kode_kabkota, individuIds }))
    const rows = await run((act) => nameRows(act, own, mark, kuasa))
    const others = await asSystem((act) => orderArrears(act, taken, [...rows.keys()]))
    yield [...rows]
      .map(([id, row]) => markRow(row, others.get(id), unfinished))
      .toSorted((a, b) => a.acuan.localeCompare(b.acuan) || a.periode.localeCompare(b.periode))
  }
}

/** A payer fetches each list once. So it also gets what has come onto an earlier one since, and no download has had. */
async function leftOverSql(act: Act, taken: Taken): Promise<RawBuilder<unknown>> {
  if (!(await findPayingReceiver(act, taken))) return sql`false`
  const files = sql`select berkas_id from penerima_berkas where kode_kabkota = ${taken.kode_kabkota} and program = ${taken.program}`
  return sql`k.periode < ${taken.periode} and (k.berkas_id is null or k.berkas_id = any (array(${files} and periode = ${taken.periode})))`
}

/** Who is cut off may hide by now, so no file names her. The list then has to be taken again. */
async function findListed(act: Act, taken: Taken, ids: readonly string[]): Promise<Payable[]> {
  const arrears = await findBatch(act, taken.kode_kabkota, ids)
  const payable = await findPayable(act, arrears)
  if (isKeptToReach(act.tx) && payable.length < arrears.length)
    await recordDownload(act, {
      ...taken,
      dilindungi: [],
      pasti: true,
      urutan: null,
      tertunda: [],
    })
  return payable
}

function markRow(row: Recipient, order: ArrearOrder | undefined, unfinished: readonly string[]): Recipient {
  if (!order) return row
  const whose = order.lewat === 'susulan' ? 'bank' : 'kepala'
  const sudah_keluar = say(
    `susulan.keluar.${unfinished.includes(order.berkas_id ?? '') ? 'terputus' : whose}`,
  )
  return { ...row, perubahan: 'tetap', jumlah: null, sudah_keluar, jumlah_sudah_keluar: row.jumlah }
}

/** By arrear, in the session of who takes the list. */
async function nameRows(
  act: Act,
  arrears: readonly Payable[],
  mark: Mark,
  kuasa: ReadonlyMap<string, Kuasa>,
): Promise<Map<string, Recipient>> {
  const ids = arrears.map(({ payee }) => payee.individu_id)
  const facts = await findFaktaPenerima(act, ids)
  const cardOf = await findCards(
    act,
    arrears.map(({ payee }) => payee),
  )
  const rows = new Map<string, Recipient>()
  for (const { susulan_id, program, periode, isPersonal, outstanding, payee, guardian, keluar } of arrears) {
    const fakta = facts.get(payee.individu_id)
    if (!fakta || !keluar) continue
    rows.set(susulan_id, {
      acuan: mark.acuanOf(isPersonal ? 'individu' : 'keluarga', holderOf(isPersonal, keluar)),
      perubahan: 'baru',
      program,
      periode,
      kode_desa: keluar.kode_desa,
      nik: fakta.nik,
      no_kk: cardOf(payee),
      nama_lengkap: fakta.nama_lengkap,
      alamat: showAddress(act, fakta),
      jumlah: outstanding,
      per: 'bulan',
      sudah_keluar: null,
      jumlah_tahap: null,
      jumlah_sudah_keluar: null,
      peringatan: null,
      ...handoverOf(guardian ?? kuasa.get(payee.individu_id)),
    })
  }
  return rows
}
