import { sql } from 'kysely'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { holderOf } from '../../../core/kepesertaan/hak/entries.ts'
import { findFaktaPenerima } from '../../../core/penduduk/identitas-penerima.ts'
import { findCards } from '../payees/place-cards.ts'
import { runAsSystem, requireLogged, SISTEM } from '../../log/require-logged.ts'
import type { ListAsk, Written, Recipient } from '../payees/recipients.ts'
import type { Mark } from '../list/mark.ts'
import type { Sending } from '../list/send-list.ts'
import {
  ARREARS_LISTS,
  type ArrearsList,
  findBatches,
  findBatch,
  findUnfinished,
  recordSent,
} from './susulan-store.ts'
import { type Payable, findPayable, listOf } from './find-payees.ts'
import { fillList } from './arrears-list.ts'
import { findKuasaOrAsked } from '../../../core/kepesertaan/payee/asked-delivery.ts'
import type { Kuasa } from '../../../core/kepesertaan/payee/kuasa.ts'
import { handoverOf } from '../handover.ts'
import { mirrorSent } from './earlier-release.ts'

type Taken = ListAsk & { berkas_id: string; isi_daftar: ArrearsList }

/**
 * An arrears list in batches: a row for each month owed, with what is outstanding and the payee of today. The ledger
 * names the payees, so it is compared with the log before and after. A row that another download has carried is marked,
 * with its amount apart. Problem log.selisih.
 */
export async function readArrears(taken: Taken, sending: Sending): Promise<AsyncGenerator<Recipient[]>> {
  const { deps, written } = sending
  const open = async ({ kode_kabkota }: Written): Promise<void> => {
    await requireLogged(deps, [{ kode_kabkota, isLedger: true }])
    // not in one snapshot, which would be older than the lock
    await runAct(deps, SISTEM, (act) => fillList(act, { ...taken, kode_kabkota }))
  }
  // before the answer begins, so that a refusal can still be shown
  if (written[0]) await open(written[0])
  async function* readAll(): AsyncGenerator<Recipient[]> {
    for (const [n, regency] of written.entries()) {
      if (n > 0) await open(regency)
      yield* readRegency(taken, regency, sending)
    }
  }
  return readAll()
}

async function* readRegency(
  taken: Taken,
  { kode_kabkota }: Written,
  { deps, run, mark }: Sending,
): AsyncGenerator<Recipient[]> {
  // the same link gives the same file, so it takes no row that has become payable since
  const isListed = sql`s.program = ${taken.program} and k.periode = ${taken.periode}
    and k.lewat = any (${ARREARS_LISTS}::text[]) and starts_with(k.kode_desa, ${taken.wilayah})
    and (k.berkas_id is not null or not exists (select e.lewat from susulan_keluar e
      where e.kode_kabkota = ${kode_kabkota} and e.periode = ${taken.periode} and e.berkas_id = ${taken.berkas_id}))`
  const sent: string[] = []
  const unfinished = (await runAsSystem(deps, (act) => findUnfinished(act, kode_kabkota))).map(
    (one) => one.berkas_id,
  )
  for (const ids of await runAsSystem(deps, (act) => findBatches(act, kode_kabkota, isListed))) {
    const payable = await runAsSystem(deps, async (act) =>
      findPayable(act, await findBatch(act, kode_kabkota, ids)),
    )
    const own = payable.filter((one) => listOf(one) === taken.isi_daftar)
    if (own.length === 0) continue
    // who collected for somebody before their move does so no longer
    const individuIds = own.flatMap(({ payee }) => (payee.pindah_id === null ? payee.individu_id : []))
    const kuasa = await runAsSystem(deps, (act) => findKuasaOrAsked(act, { kode_kabkota, individuIds }))
    const rows = await run((act) => nameRows(act, taken, own, { mark, kuasa, unfinished }))
    yield [...rows.values()].toSorted(
      (a, b) => a.acuan.localeCompare(b.acuan) || a.periode.localeCompare(b.periode),
    )
    for (const [id, row] of rows) if (row.sudah_keluar === null) sent.push(id)
  }
  await requireLogged(deps, [{ kode_kabkota, isLedger: true }])
  await runAct(deps, SISTEM, async (act) => {
    const download = { ...taken, kode_kabkota }
    await mirrorSent(act, download, await recordSent(act, download, sent))
  })
}

/** By arrear, in the session of who takes the list. */
async function nameRows(
  act: Act,
  taken: Taken,
  arrears: readonly Payable[],
  {
    mark,
    kuasa,
    unfinished,
  }: { mark: Mark; kuasa: ReadonlyMap<string, Kuasa>; unfinished: readonly string[] },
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
    const isOut = ![null, taken.berkas_id].includes(keluar.berkas_id)
    const whose = keluar.lewat === 'susulan' ? 'bank' : 'kepala'
    const earlier = say(`susulan.keluar.${unfinished.includes(keluar.berkas_id ?? '') ? 'terputus' : whose}`)
    rows.set(susulan_id, {
      acuan: mark.acuanOf(isPersonal ? 'individu' : 'keluarga', holderOf(isPersonal, keluar)),
      perubahan: isOut ? 'tetap' : 'baru',
      program,
      periode,
      kode_desa: keluar.kode_desa,
      nik: fakta.nik,
      no_kk: cardOf(payee),
      nama_lengkap: fakta.nama_lengkap,
      alamat: fakta.alamat,
      jumlah: isOut ? null : outstanding,
      per: 'bulan',
      sudah_keluar: isOut ? earlier : null,
      jumlah_tahap: null,
      jumlah_sudah_keluar: isOut ? outstanding : null,
      ...handoverOf(guardian ?? kuasa.get(payee.individu_id)),
    })
  }
  return rows
}
