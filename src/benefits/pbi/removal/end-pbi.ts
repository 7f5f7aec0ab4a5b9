import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { reachKabar } from '../../../core/kabar/kabar-store.ts'
import { awaitsPersonSql, recordDiberitahu } from '../../kelayakan/public.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { defineAct } from '../../../core/perkara/act.ts'
import { requirePhoneForCalls } from '../../../core/perkara/known-phone.ts'
import { Catatan, Kata, Uuid, CitizenText } from '../../../core/perkara/fields.ts'
import {
  insertVerifikasi,
  KunjunganList,
  requirePast,
  requireSearched,
  requireSearchStands,
  whyUnheard,
} from '../../verifikasi/public.ts'
import { AlasanPbi } from '../alasan.ts'
import { isOwnWishSql, isTreatedSql } from '../details.ts'
import { whyNotYet } from './end-limits.ts'
import { pbi } from '../steps.ts'
import { isDead } from '../../../core/penduduk/kematian/record-kematian.ts'
import { beginFor, handOwnTiket, insertPbi, requireNoOther, WHO } from '../subject.ts'
import { findStanding, notifyRemoval } from '../await-list.ts'
import { isDisputed } from '../../../core/penduduk/kematian/bantahan-kematian.ts'

const Visits = { kunjungan: Type.Optional(Type.Array(KunjunganList.items, { maxItems: 12 })) }

/**
 * Proposes the end of somebody's insurance. The person stays insured, and is told with the reason; if only a waiting list
 * from BPJS names them, once that is confirmed. `pengganti_id`: the
 * case of the person who gets the place (GANTI). Problems: individu.tidak_ada; pbi.bukan_peserta; pbi.sudah_ada;
 * pbi.kematian_belum_pasti; usulan.kunjungan_kurang; pbi.sudah_berpasangan.
 */
export const proposePenghapusan = defineAct(pbi, 'proposePenghapusan', {
  correction: { by: 'stopPenghapusan' },
  ke: { penghapusan_diusulkan: { alasan: AlasanPbi, bukti: Kata, kata: Kata } },
  fields: { ...WHO, ...Visits, pengganti_id: Type.Optional(Uuid) },
  begin: (act, input) => beginFor(act, input, 'hapus'),
  async check(act, { perkara, input: { alasan, kunjungan = [] } }) {
    const { individu_id } = perkara
    await requireNoOther(act, perkara)
    requirePast(act, kunjungan)
    await requirePhoneForCalls(act, perkara, kunjungan)
    if ((await findStanding(act, perkara)) === 'neither') throw new Problem('pbi.bukan_peserta')
    if (alasan === 'tidak_ditemukan') await requireSearched(act, perkara, kunjungan, 'alasan')
    if (alasan === 'meninggal' && !(await isDead(act, individu_id)))
      throw new Problem('pbi.kematian_belum_pasti')
    if (alasan === 'meninggal' && (await isDisputed(act, individu_id))) throw new Problem('kematian.dibantah')
  },
  async write(act, cases) {
    for (const { perkara, input } of cases) {
      const { peristiwa_id, pengganti_id, alasan } = input
      const pasangan_id = pengganti_id === undefined ? null : peristiwa_id
      const awaitsList = (await findStanding(act, perkara)) !== 'insured'
      const rinci = { perubahan: 'hapus', pasangan_id, isOwnWish: alasan === 'menolak', awaitsList } as const
      await insertPbi(act, [{ perkara, rinci }])
      if (!awaitsList) await notifyRemoval(act, { ...perkara, alasan })
    }
    for (const { input } of cases)
      if (input.pengganti_id !== undefined) await pairWith(act, input.pengganti_id, input.peristiwa_id)
    await insertVerifikasi(
      act,
      pbi,
      'meja',
      cases.map((one) => ({ ...one, kunjungan: one.input.kunjungan ?? [] })),
    )
    // it stands in the person's letter, and nobody else gets it
    await handOwnTiket(act, cases)
  },
})

/** One removal pairs with one addition. */
async function pairWith(act: Act, perkara_id: string, pasangan_id: string): Promise<void> {
  const { numAffectedRows } = await sql`
    update pbi set pasangan_id = ${pasangan_id}
    where perkara_id = ${perkara_id} and perubahan = 'tambah' and pasangan_id is null`.execute(act.tx)
  if (numAffectedRows !== 1n) throw new Problem('pbi.sudah_berpasangan')
}

/** What the person says, in any form; the village writes down what was said there. They may answer several times. */
export const answerPbi = defineAct(pbi, 'answerPbi', {
  correction: { final: 'keterangan' },
  ke: { penghapusan_diusulkan: { kata: CitizenText() } },
  aside: true,
  async write(act, cases) {
    const answered = cases.map(({ perkara }) => perkara)
    await reachKabar(act, answered)
    await recordDiberitahu(
      act,
      answered.map(({ perkara_id }) => perkara_id),
    )
  },
})

/**
 * The second officer confirms the end, or the person stays insured, which is possible at once. No end before the person had 14 days to
 * answer, nor while they are under treatment. Who asked for it themselves is called or visited instead. Problems:
 * pbi.daftar_menunggu, pbi.kabar_belum_sampai, pbi.masih_boleh_menjawab, pbi.dalam_perawatan, pbi.belum_dikonfirmasi.
 */
export const confirmPenghapusan = defineAct(pbi, 'confirmPenghapusan', {
  correction: ({ ke }) => ({ by: ke === 'aktif' ? 'proposePenghapusan' : 'stopPenghapusan' }),
  ke: { diusulkan: { ...Visits, bukti: Type.Optional(Catatan) }, aktif: {} },
  noTask: (tx) => sql`(${isTreatedSql(tx)} or ${awaitsPersonSql(tx, sql`not ${isOwnWishSql()}`)})`,
  blocked({ rinci }, { now }, ke) {
    if (ke === 'aktif') return null
    return rinci.awaitsList ? 'pbi.daftar_menunggu' : whyNotYet(rinci, dateOf(now))
  },
  async check(act, { perkara, input }) {
    if (input.ke !== 'diusulkan') return
    const { kunjungan = [] } = input
    requirePast(act, kunjungan)
    await requirePhoneForCalls(act, perkara, kunjungan)
    if (perkara.rinci.isOwnWish && !kunjungan.some(({ cara }) => cara !== 'tetangga'))
      throw new Problem('pbi.belum_dikonfirmasi')
    await requireSearchStands(act, perkara)
  },
  waitsFor: async (act, { perkara, input }) => (input.ke === 'diusulkan' ? whyUnheard(act, perkara) : null),
  async write(act, cases) {
    await insertVerifikasi(
      act,
      pbi,
      'penegasan',
      cases.map(({ perkara, input }) => {
        return { perkara, input, kunjungan: input.ke === 'diusulkan' ? (input.kunjungan ?? []) : [] }
      }),
    )
    const ended = cases.filter(({ input }) => input.ke === 'diusulkan')
    const rows = ended.map(({ perkara: { perkara_id, urutan, kode_kabkota, rinci }, input }) => ({
      ...{ perkara_id, urutan: urutan + 1, hari_tahu: rinci.sampai_pada, keinginan_sendiri: rinci.isOwnWish },
      ...{ dipastikan_id: rinci.isOwnWish ? input.peristiwa_id : null, kode_kabkota },
    }))
    await insertRows(act.tx, 'pbi_setuju', rows)
  },
})

/**
 * The person stays insured. One officer is enough, at any time before the letter. It asks why, so that nobody does it
 * by pressing Enter.
 */
export const stopPenghapusan = defineAct(pbi, 'stopPenghapusan', {
  correction: { by: 'proposePenghapusan' },
  ke: { aktif: { bukti: Kata } },
  aside: true,
  write: (act, cases) => insertVerifikasi(act, pbi, 'penegasan', cases),
})
