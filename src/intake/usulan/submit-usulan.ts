import { Type } from 'typebox'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { openedSubjectKey, openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { requirePlain } from '../../core/penduduk/open-individu.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { KodeDesa, Uuid, CitizenText, Catatan } from '../../core/perkara/fields.ts'
import { handTiket, PENGUSUL, TiketAndPin } from '../../core/perkara/citizen/tiket.ts'
import { usulan } from './steps.ts'
import { findTargetMonth } from './target-month.ts'

/**
 * Submits a proposal for a person who is in the register. All channels use it: the citizen's form, paper, SMS, an
 * import, a companion. (`proposeIndividu` finds or creates the person first.)
 */
export const submitUsulan = defineAct(usulan, 'submitUsulan', {
  correction: { by: 'withdrawUsulan' },
  ke: { diajukan: {} },
  fields: {
    individu_id: Uuid,
    keluarga_id: Type.Optional(Type.Union([Uuid, Type.Null()])),
    kode_desa: KodeDesa,
    kanal: Type.Enum(['web', 'kertas', 'sms', 'loket', 'suara', 'impor', 'pendamping']),
    jalur: Type.Enum(['desa', 'langsung', 'khusus', 'kemensos']),
    jenis_usulan: Type.Enum(['masuk_dtks', 'bansos']),
    sumber_usulan: Type.Enum(['musdes', 'warga', 'pendamping', 'dinsos', 'kemensos']),
    program: Type.Optional(Type.Union([Type.String({ maxLength: 40 }), Type.Null()])),
    pengusul: Type.Optional(Type.Enum([...PENGUSUL])),
    impor_id: Type.Optional(Uuid),
    baris: Type.Optional(Type.Integer()),
    pesan: Type.Optional(CitizenText(Catatan)),
    /** Six digits that the maker chose; null: no PIN is issued now. */
    pin: Type.Optional(Type.Union([Type.String(), Type.Null()])),
  },
  hands: TiketAndPin,
  admit: requirePlain,
  begin: async (act, { individu_id, keluarga_id = null, kode_desa, kanal, jalur }) => ({
    ...{ individu_id, keluarga_id, kode_desa, kanal, jalur },
    periode: await findTargetMonth(act, kode_desa.slice(0, 4)),
  }),
  async write(act, cases) {
    const worded = cases.flatMap(({ input }) => (input.pesan?.trim() ? [input.individu_id] : []))
    await openSubjectKeys(act, worded)
    const rows = cases.map(({ perkara: { perkara_id, kode_kabkota }, input }) => {
      const { jenis_usulan, sumber_usulan, program = null, impor_id = null, baris = null, pesan } = input
      const pesan_enc = pesan?.trim()
        ? act.keystore.encryptField(openedSubjectKey(act, input.individu_id), messageCell(perkara_id), pesan)
        : null
      return { perkara_id, jenis_usulan, sumber_usulan, program, impor_id, baris, pesan_enc, kode_kabkota }
    })
    await insertRows(act.tx, 'usulan', rows)
  },
  async hand(act, cases) {
    const list = await handTiket(act, cases.map(tiketOf))
    return list.map(({ tiket, pin }) => ({ tiket, pin }))
  },
})

export function tiketOf({
  perkara: { perkara_id, kode_kabkota },
  input: { peristiwa_id, pengusul, pin },
}: {
  perkara: { perkara_id: string; kode_kabkota: string }
  input: { peristiwa_id: string; pengusul?: 'diri' | 'keluarga' | 'lain'; pin?: string | null }
}) {
  return {
    ...{ perkara_id, kode_kabkota, kiriman_id: peristiwa_id, sebagai: 'pembuat' as const },
    ...{ pengusul: pengusul ?? null, ...(pin !== undefined && { pin }) },
  }
}

/** The place where the maker's message to the officers is stored. */
export function messageCell(perkara_id: string) {
  return { table: 'usulan', column: 'pesan_enc', id: perkara_id }
}
