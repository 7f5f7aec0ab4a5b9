import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { digestRuling, type Keputusan, type Nama, type Ruling } from '../../core/kepesertaan/keputusan.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { checkOpenRounds, getCommitted, requireSingle } from './check-ruling.ts'
import { Nilai, Pagu } from './create-anggaran.ts'
import { deleteDraft, insertDraft } from './draft-store.ts'
import { findNameable } from './find-people.ts'
import { aboutAnggaran } from './look-anggaran.ts'
import { lockState, OWNERS, recordChange, refuse, type State } from './own-anggaran.ts'

/**
 * Freezes the draft for printing, with each payee's identity of today. A new rate holds from the first round that is not open.
 * Problems: anggaran.beku, anggaran.kosong, anggaran.ada_meninggal, and those of check-ruling.ts.
 */
export const freezeKeputusan = defineOfficeAct('anggaran', 'freezeKeputusan', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'reopenKeputusan' },
  oleh: OWNERS,
  fields: { anggaran_id: Uuid, nilai_baru: Type.Optional(Nilai), pagu_baru: Type.Optional(Pagu) },
  hands: Type.Object({ draf_id: Uuid }),
  async run(act, { peristiwa_id: sk_id, anggaran_id, nilai_baru, pagu_baru }) {
    const state = await lockState(act, anggaran_id)
    const { anggaran, signed, frozen, draft, opened } = state
    const again = [...signed, frozen].find((one) => one?.sk_id === sk_id)
    if (again) return { draf_id: again.sidik }
    if (frozen) throw new Problem('anggaran.beku')
    const [nilai, pagu] = [nilai_baru ?? anggaran.nilai, pagu_baru ?? anggaran.pagu]
    const isRepriced = nilai !== anggaran.nilai
    if (isRepriced && (anggaran.mendadak || opened.length === anggaran.jumlah_tahap))
      throw refuse('nilai_baru', 'galat.tanpa_tahap_baru')
    if (draft.length === 0 && (signed.length === 0 || (!isRepriced && pagu === anggaran.pagu)))
      throw new Problem('anggaran.kosong')
    const ruling = {
      nilai,
      pagu,
      mulai_tahap: opened.length + 1,
      keperluan: null,
      names: await refreshNames(act, state),
    }
    requireSingle(state, ruling)
    await checkOpenRounds(act, state, ruling)
    await deleteDraft(act, anggaran, draft)
    const { sidik } = await insertFrozen(act, state, {
      ...ruling,
      sk_id,
      penyusun_id: act.actor.petugas_id ?? '',
    })
    await recordChange(act, anggaran, 'freeze_keputusan', { sk_id, sidik })
    return { draf_id: sidik }
  },
})

/** Makes a frozen draft void, and gives its names back to the draft. Who reopens it becomes their author. */
export const reopenKeputusan = defineOfficeAct('anggaran', 'reopenKeputusan', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'freezeKeputusan' },
  oleh: OWNERS,
  fields: { anggaran_id: Uuid },
  async run(act, { peristiwa_id, anggaran_id }) {
    const { anggaran, frozen } = await lockState(act, anggaran_id)
    if (!frozen) return
    const { sk_id, sidik, names } = frozen
    await withScope(act, SCOPE.decrees, () =>
      sql`update anggaran_sk set batal = true where sk_id = ${sk_id} and kode_kabkota = ${anggaran.kode_kabkota}`.execute(
        act.tx,
      ),
    )
    const own = { sk_id: null, petugas_id: act.actor.petugas_id ?? '' }
    await insertDraft(
      act,
      names.map((one) => ({ ...one, ...own, nama_id: uuidFrom(peristiwa_id, one.nama_id) })),
    )
    await recordChange(act, anggaran, 'reopen_keputusan', { sk_id, sidik })
  },
})

/** Somebody whom the officer can no longer see keeps the version that she saw. */
async function refreshNames(act: Act, { anggaran, draft }: State): Promise<Nama[]> {
  const people = await findNameable(
    act,
    anggaran,
    draft.map((one) => one.individu_id),
  )
  return draft.map((nama) => {
    const person = nama.berjalan ? people.get(nama.individu_id) : undefined
    if (person?.status_hidup === 'meninggal') throw new Problem('anggaran.ada_meninggal')
    return person?.individu_id === nama.individu_id
      ? { ...nama, versi: person.versi, kode_desa: person.kode_desa }
      : nama
  })
}

const UNSIGNED = {
  sah: false,
  nomor: null,
  tanggal: null,
  tanggal_musyawarah: null,
  usul_id: null,
  petugas_pertama: null,
  petugas_id: null,
  disahkan: null,
  tanda: null,
} as const

/** Stores the next decree with its names, which must not be in the draft. Problem anggaran.lewat_pagu. */
export async function insertFrozen(
  act: Act,
  state: State,
  ruling: Ruling & Pick<Keputusan, 'sk_id' | 'penyusun_id'>,
): Promise<Keputusan> {
  const { anggaran, signed } = state
  const { anggaran_id, kode_kabkota } = anggaran
  const { names, ...terms } = ruling
  const sidik = digestRuling(act, anggaran, ruling, signed.at(-1))
  const row = {
    ...terms,
    sidik,
    terikat: getCommitted(state, ruling),
    urutan: signed.length + 1,
    waktu: act.now,
  }
  await withScope(act, SCOPE.decrees, async () => {
    await insertRows(act.tx, 'anggaran_sk', [{ ...row, anggaran_id, kode_kabkota }])
    await insertDraft(act, names)
    await sql`update anggaran_nama set sk_id = ${row.sk_id}
      where kode_kabkota = ${kode_kabkota} and nama_id = any (${names.map((one) => one.nama_id)}::uuid[])`.execute(
      act.tx,
    )
  })
  return { ...row, ...UNSIGNED, names }
}
