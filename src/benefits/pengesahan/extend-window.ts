import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { addDays } from '../../platform/lib/date.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct, type OfficeInput } from '../../core/perkara/act.ts'
import { Dasar, KodeKabkota, Periode, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { defineRecordedAct } from '../../core/perkara/recorded/pencatatan.ts'
import { addPeriode } from '../../core/periode/periode.ts'
import { WINDOWED_KEGIATAN } from '../../core/periode/rezim.ts'
import { answerPermintaan } from '../../core/petugas/permintaan-store.ts'
import { getPenugasan } from '../../core/petugas/petugas-store.ts'

const DAYS = {
  jendela: Type.Enum([...WINDOWED_KEGIATAN]),
  periode: Periode,
  hari_pertama: Tanggal,
  hari_terakhir: Tanggal,
}

/**
 * Opens a month's window on additional days, based on a decree: in one regency, or in the whole nation without
 * `kode_kabkota`. This is the only way to open a window. The days must be in that month or the next one.
 * `permintaan_id`: the regency's request that is granted with it. Problems masukan.tidak_sah, permintaan.tidak_ada.
 */
export const extendWindow = defineOfficeAct('perpanjangan', 'extendWindow', {
  correction: { final: 'berakhir_sendiri' },
  oleh: ['pusdatin'],
  fields: {
    nomor_surat: Dasar,
    ...DAYS,
    kode_kabkota: Type.Optional(KodeKabkota),
    permintaan_id: Type.Optional(Uuid),
  },
  async run(act, { permintaan_id, kode_kabkota = NASIONAL, nomor_surat, ...days }) {
    checkDays(days)
    if ((await openDays(act, days, nomor_surat, kode_kabkota)) && permintaan_id)
      await answerPermintaan(act, permintaan_id, { dikabulkan: true, sebab: nomor_surat })
  },
})

/** The same for one regency, from the decree of a ministry that is not on this installation. Problem masukan.tidak_sah. */
export const recordWindowDecree = defineRecordedAct('perpanjangan', 'recordWindowDecree', {
  correction: { final: 'berakhir_sendiri' },
  pihak: 'kementerian',
  fields: { ...DAYS, kode_kabkota: KodeKabkota },
  async check(act, input) {
    checkDays(input)
    const { rows } = await sql`select from perpanjangan
      where nomor_surat = ${input.nomor_dokumen} and jendela = ${input.jendela} and periode = ${input.periode}
        and kode_wilayah = ${input.kode_kabkota} and perpanjangan_id <> ${input.peristiwa_id}`.execute(act.tx)
    if (rows.length > 0)
      throw new Problem('masukan.tidak_sah', {}, undefined, { nomor_dokumen: 'galat.surat_tercatat' })
  },
  async run(act, input) {
    await openDays(act, input, input.nomor_dokumen, input.kode_kabkota)
  },
})

type Days = OfficeInput<typeof DAYS>

function checkDays({ periode, hari_pertama, hari_terakhir }: Days): void {
  if (hari_pertama < `${periode}-01`) throw wrong('hari_pertama')
  if (hari_terakhir < hari_pertama || hari_terakhir >= `${addPeriode(periode, 2)}-01`)
    throw wrong('hari_terakhir')
}

/** Returns false when the decree is stored already. */
async function openDays(act: Act, input: Days, nomor_surat: string, kode_wilayah: string): Promise<boolean> {
  const { peristiwa_id: perpanjangan_id, jendela, periode, hari_pertama, hari_terakhir } = input
  const sampai = addDays(hari_terakhir, 1)
  const surat = { perpanjangan_id, jendela, kode_wilayah, periode, dari: hari_pertama, sampai }
  const own = await getPenugasan(act, kode_wilayah === NASIONAL ? '' : kode_wilayah)
  const row = {
    ...surat,
    nomor_surat,
    penugasan_id: own.penugasan_id,
    petugas_id: own.petugas_id,
    peran: act.actor.peran,
    wilayah_tugas: own.kode_wilayah,
    pencatatan_id: act.pencatatan?.pencatatan_id ?? null,
  }
  if ((await insertRows(act.tx, 'perpanjangan', [row], sql`(perpanjangan_id) do nothing`)) === 0) return false
  const days = []
  for (let hari = hari_pertama; hari < sampai; hari = addDays(hari, 1)) days.push({ ...surat, hari })
  await insertRows(act.tx, 'jendela_hari', days, sql`do nothing`)
  const isi = { nomor_surat, jendela, periode, hari_pertama, hari_terakhir, perpanjangan_id }
  const jenis = 'perpanjangan.extend_window'
  await recordAudit(act, { jenis, kode_kabkota: kode_wilayah, subject_id: null, isi })
  return true
}

const wrong = (field: string) =>
  new Problem('masukan.tidak_sah', {}, undefined, { [field]: 'galat.hari_perpanjangan' })
