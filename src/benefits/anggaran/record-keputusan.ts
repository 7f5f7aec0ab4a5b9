import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { getDecrees, type Keputusan, recordSigned, signKeputusan } from '../../core/kepesertaan/keputusan.ts'
import { tellDecree } from '../pembayaran/public.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Dasar, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { DOKUMEN } from '../../core/perkara/recorded/pencatatan.ts'
import { bookRounds } from './book-rounds.ts'
import { checkOpenRounds, getCommitted } from './check-ruling.ts'
import { aboutAnggaran } from './look-anggaran.ts'
import { BY_TWO, findServed, lockState, refuse, type State } from './own-anggaran.ts'
import { noteStale } from '../../platform/db/stale/note-stale.ts'

interface Paper {
  draf_id: string
  nomor_sk: string
  tanggal_sk: string
  tanggal_musdes?: string
  belum_diserahkan?: boolean
}

/**
 * One officer records the signed decree, and a second confirms that it matches the frozen draft with the digest `draf_id`. From then
 * on its names are payable, and open rounds follow it. Problems: anggaran.draf_lain, anggaran.penyusun, those of check-ruling.ts.
 */
export const recordKeputusan = defineOfficeAct('anggaran', 'recordKeputusan', {
  ...BY_TWO,
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'changePenerima' },
  fields: {
    anggaran_id: Uuid,
    draf_id: Uuid,
    nomor_sk: Dasar,
    tanggal_sk: Tanggal,
    tanggal_musdes: Type.Optional(Tanggal),
    belum_diserahkan: Type.Optional(Type.Boolean()),
    berkas_dokumen: Type.Optional(DOKUMEN.berkas_dokumen),
  },
  async check(act, input) {
    await getMatching(act, await lockState(act, input.anggaran_id), input)
  },
  async barsSecond(act, { anggaran_id }) {
    const anggaran = await findServed(act, anggaran_id)
    const frozen = anggaran && (await getDecrees(act, anggaran)).frozen
    return frozen ? isAuthorOf(act, frozen) : false
  },
  async run(act, input, first) {
    const state = await lockState(act, input.anggaran_id, 'second')
    const frozen = await getMatching(act, state, input)
    if (isAuthorOf(act, frozen)) throw new Problem('anggaran.penyusun')
    const paper = {
      nomor: input.nomor_sk,
      tanggal: input.tanggal_sk,
      tanggal_musyawarah: input.tanggal_musdes ?? null,
    }
    const by = { usul_id: input.peristiwa_id, petugas_pertama: first?.petugas_id ?? null }
    await bookRounds(act, await confirmFrozen(act, state, { ...frozen, ...paper, ...by }))
  },
})

function isAuthorOf({ actor }: Act, { penyusun_id, names }: Keputusan): boolean {
  return penyusun_id === actor.petugas_id || names.some((one) => one.petugas_id === actor.petugas_id)
}

async function getMatching(act: Act, state: State, paper: Paper): Promise<Keputusan> {
  const { anggaran, frozen, signed } = state
  const { tanggal_sk, tanggal_musdes } = paper
  if (frozen?.sidik !== paper.draf_id) throw new Problem('anggaran.draf_lain')
  if (tanggal_sk > todayOf(act)) throw refuse('tanggal_sk', 'galat.sk_nanti')
  if (signed.some(({ nomor, tanggal }) => nomor === paper.nomor_sk && tanggal === tanggal_sk))
    throw refuse('nomor_sk', 'galat.sk_dipakai')
  if (anggaran.kode_desa && !anggaran.mendadak && !tanggal_musdes)
    throw refuse('tanggal_musdes', 'galat.required')
  if (tanggal_musdes && tanggal_musdes > tanggal_sk) throw refuse('tanggal_musdes', 'galat.musdes_sesudah')
  getCommitted(state, frozen)
  if ((await checkOpenRounds(act, state, frozen)) && !paper.belum_diserahkan)
    throw refuse('belum_diserahkan', 'galat.belum_diserahkan')
  return frozen
}

/**
 * Signs a frozen decree that has its paper and first officer, as the second one. Returns the programme under it. Aid that
 * `isHandedNow` needs no letter.
 */
export async function confirmFrozen(
  act: Act,
  state: State,
  frozen: Keputusan,
  { isHandedNow = false } = {},
): Promise<State> {
  const { program, kode_kabkota } = state.anggaran
  const sk = { ...frozen, sah: true, petugas_id: act.actor.petugas_id, disahkan: act.now }
  const { sk_id, nilai, pagu } = sk
  await withScope(act, SCOPE.localLedger(program), async () => {
    await sql`update anggaran_sk set sah = true, nomor = ${sk.nomor}, tanggal = ${sk.tanggal},
        tanggal_musyawarah = ${sk.tanggal_musyawarah}, usul_id = ${sk.usul_id}, petugas_pertama = ${sk.petugas_pertama},
        petugas_id = ${sk.petugas_id}, disahkan = ${sk.disahkan}, tanda = ${signKeputusan(act, sk)}
      where sk_id = ${sk_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    await sql`update anggaran set ditetapkan = true, nilai = ${nilai}, pagu = ${pagu}
      where program = ${program} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  })
  const names = [...state.signed, sk].flatMap((one) => one.names)
  noteStale(
    act.tx,
    kode_kabkota,
    names.flatMap(({ individu_id, keluarga_id }) => [individu_id, keluarga_id]),
  )
  await recordSigned(act, state.anggaran, sk)
  const anggaran = { ...state.anggaran, ditetapkan: true, nilai, pagu }
  if (!isHandedNow) await tellDecree(act, anggaran, [...state.signed, sk])
  return { ...state, anggaran, signed: [...state.signed, sk], frozen: null }
}
