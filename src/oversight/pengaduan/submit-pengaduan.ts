import { Type } from 'typebox'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { openedSubjectKey } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { KodeDesa, Kata, Uuid } from '../../core/perkara/fields.ts'
import { handTiket, type NewTiket, TiketAndPin } from '../../core/perkara/citizen/tiket.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { JENIS_PENGADUAN } from './details.ts'
import { hasPengawas } from './pengawas.ts'
import { pengaduan } from './steps.ts'

/**
 * Submits a complaint. It needs no name: the person follows it with ticket and PIN. When an objection turns out to be
 * a complaint, it is submitted with `akar_id`, and is shown on the ticket that the person already has.
 */
export const submitPengaduan = defineAct(pengaduan, 'submitPengaduan', {
  ke: { diterima: {} },
  through: 'sanggahan/divertSanggahan',
  fields: {
    kanal: Type.Enum(['web', 'kertas', 'sms', 'loket', 'suara']),
    /** Where it happened. */
    kode_desa: KodeDesa,
    jenis_pengaduan: Type.Enum([...JENIS_PENGADUAN]),
    isi: Kata,
    akar_id: Type.Optional(Uuid),
  },
  hands: TiketAndPin,
  begin: (act, { kanal, kode_desa, akar_id }) => ({
    ...{ jalur: 'umum', individu_id: null, keluarga_id: null, kode_desa, periode: periodeOf(act.now), kanal },
    ...(akar_id !== undefined && { akar_id }),
  }),
  async check(act, { perkara }) {
    if (!(await hasPengawas(act, perkara.kode_desa))) throw new Problem('pengaduan.tanpa_pengawas')
  },
  async write(act, cases) {
    const rows = cases.map(({ perkara: { perkara_id, akar_id, kode_kabkota }, input }) => {
      const key = openedSubjectKey(act, perkara_id)
      const isi_enc = act.keystore.encryptField(key, textCell(perkara_id), input.isi)
      return { perkara_id, akar_id, jenis_pengaduan: input.jenis_pengaduan, isi_enc, kode_kabkota }
    })
    await insertRows(act.tx, 'pengaduan', rows)
    await handTiket(act, cases.map(tiketOf))
  },
  hand: (act, cases) => handTiket(act, cases.map(tiketOf)),
})

/** The officer who changes an objection into a complaint gets no PIN, because it would open the complaint. */
function tiketOf({
  perkara: { perkara_id, akar_id, kode_kabkota },
  input: { peristiwa_id },
}: {
  perkara: { perkara_id: string; akar_id: string; kode_kabkota: string }
  input: { peristiwa_id: string }
}): NewTiket {
  const isOwn = akar_id === perkara_id
  return {
    perkara_id,
    kiriman_id: peristiwa_id,
    sebagai: 'pembuat',
    kode_kabkota,
    ...(!isOwn && { pin: null }),
  }
}

/** Names the encrypted field with the text of the complaint. */
export function textCell(perkara_id: string) {
  return { table: 'pengaduan', column: 'isi_enc', id: perkara_id }
}
