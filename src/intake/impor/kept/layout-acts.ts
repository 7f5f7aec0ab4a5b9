import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { say } from '../../../platform/lib/language.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { hasNumber } from '../../../core/table/draft-layout.ts'
import { FileField, Uuid } from '../../../core/perkara/fields.ts'
import type { FindChoices, Section } from '../../../core/perkara/look.ts'
import { deleteOfficeLayout, keepOfficeLayout, nameOfficeLayout } from '../../../core/table/office-layout.ts'
import { kabkotaOf } from '../../../core/wilayah/own-office.ts'
import { wrongField, openSentTable } from '../../../core/table/read-table.ts'
import { getOwnLayout, KEEPERS, listOwnLayouts } from './own-layouts.ts'
import { readSentLayout } from './read-sent-layout.ts'
import { lookColumns, nameKept } from './tell-layout.ts'

/** Takes the layout of another office as one's own. Its preview says what each column will mean. Problem masukan.tidak_sah. */
export const takeSusunan = defineOfficeAct('susunan', 'takeSusunan', {
  correction: { by: 'forgetSusunan' },
  oleh: KEEPERS,
  fields: { berkas_susunan: FileField('application/json', 'expires') },
  async preview(act, { berkas_susunan }) {
    const sent = await openSent(act, berkas_susunan)
    return sent.flatMap(({ door, layout, leftOut }): Section[] => {
      const columns = lookColumns(door, layout)
      const rows = [[say('susunan.kata_dibuang', { jumlah: leftOut })]]
      return leftOut > 0 ? [columns, { title: say('susunan.tidak_diambil'), rows }] : [columns]
    })
  },
  async run(act, { berkas_susunan }) {
    const sent = await openSent(act, berkas_susunan)
    for (const { door, mapped, layout } of sent)
      await keepOfficeLayout(act, door, mapped, { nama: layout.name })
    await record(act, 'take', { pintu: sent.map(({ door }) => door) })
  },
})

/** Problem masukan.tidak_sah for another office's layout, and for a name with somebody's number. */
export const nameSusunan = defineOfficeAct('susunan', 'nameSusunan', {
  correction: 'again',
  oleh: KEEPERS,
  isFromRow: true,
  fields: { susunan_id: Uuid, nama_susunan: Type.String({ minLength: 1, maxLength: 80, pattern: '\\S' }) },
  async run(act, { susunan_id, nama_susunan }) {
    await getOwnLayout(act, susunan_id)
    if (hasNumber(nama_susunan)) throw wrongField('nama_susunan', 'galat.susunan_nomor')
    await nameOfficeLayout(act, susunan_id, nama_susunan.trim())
    await record(act, 'name', { susunan_id })
  },
})

/** The next file with its head is asked about anew. Files that were read by it keep their own arrangement. */
export const forgetSusunan = defineOfficeAct('susunan', 'forgetSusunan', {
  correction: { final: 'susunan' },
  oleh: KEEPERS,
  isFromRow: true,
  fields: { susunan_id: Uuid },
  async run(act, { susunan_id }) {
    await getOwnLayout(act, susunan_id)
    await deleteOfficeLayout(act, susunan_id)
    await record(act, 'forget', { susunan_id })
  },
})

export const chooseSusunan: FindChoices = async (act) =>
  (await listOwnLayouts(act)).map((kept) => ({ value: kept.susunan_id, text: nameKept(kept) }))

async function openSent(act: Act, berkas: string) {
  return readSentLayout(await openSentTable(act, 'berkas_susunan', berkas), act.actor.peran)
}

async function record(act: Act, what: string, isi: Record<string, string | string[]>): Promise<void> {
  await recordAudit(act, {
    jenis: `susunan.${what}`,
    kode_kabkota: kabkotaOf(act.actor),
    subject_id: null,
    isi,
  })
}
