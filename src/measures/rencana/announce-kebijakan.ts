import { Type } from 'typebox'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Tanggal } from '../../core/perkara/fields.ts'
import { getPenugasan } from '../../core/petugas/petugas-store.ts'
import { BOARD_KEEPERS, keyOfNomor, NomorKebijakan } from './laporan.ts'
import { listKebijakan, regencyOf } from './laporan-store.ts'

const textOf = (maxLength: number) => Type.String({ maxLength, pattern: '^\\s*[^\\s\\u0000][^\\u0000]*$' })

/** Asks every regency of the officer's region to carry out a policy by a day. */
export const announceKebijakan = defineOfficeAct('papan', 'announceKebijakan', {
  correction: { final: 'diumumkan' },
  oleh: BOARD_KEEPERS,
  fields: {
    nomor_surat_kebijakan: NomorKebijakan,
    judul_kebijakan: textOf(200),
    uraian_kebijakan: textOf(2000),
    tenggat_kebijakan: Tanggal,
  },
  async run(act, input) {
    const { peristiwa_id: kebijakan_id, nomor_surat_kebijakan: nomor, tenggat_kebijakan: tenggat } = input
    const penugasan = await getPenugasan(act, act.actor.tugas[0] ?? '')
    const announced = await listKebijakan(act, penugasan.kode_wilayah)
    if (announced.some((one) => one.kebijakan_id === kebijakan_id)) return
    if (announced.some((one) => keyOfNomor(one.nomor) === keyOfNomor(nomor)))
      throw new Problem('papan.nomor_dipakai', { isian: 'nomor_surat_kebijakan' })
    if (tenggat < dateOf(act.now)) throw new Problem('papan.tenggat_lewat', { isian: 'tenggat_kebijakan' })
    const { judul_kebijakan: judul, uraian_kebijakan: uraian } = input
    await insertRows(act.tx, 'kebijakan', [{ kebijakan_id, nomor, judul, uraian, tenggat, ...penugasan }])
    await recordAudit(act, {
      jenis: 'papan.announce_kebijakan',
      kode_kabkota: penugasan.kode_wilayah === '' ? NASIONAL : regencyOf(act),
      subject_id: null,
      isi: { kebijakan_id, nomor, kode_wilayah: penugasan.kode_wilayah },
    })
  },
})
