import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { requireConfirmed } from '../../../core/perkara/approval/approval.ts'
import { KodeProgram, Periode, Tanggal } from '../../../core/perkara/fields.ts'
import { listPeriod } from '../../../core/aturan/owed-months.ts'
import { findScheme } from '../reconcile/scheme.ts'
import { endJadwal, lockJadwal, type RoundRegion } from './jadwal-store.ts'
import { aboutJadwal, ANNOUNCERS } from './look-jadwal.ts'
import { JADWAL_JOB } from './tell-jadwal.ts'
import { addDays } from '../../../platform/lib/date.ts'

const ROUND = {
  program: KodeProgram,
  periode: Periode,
  wilayah: Type.String({ pattern: '^[0-9]{4}([0-9]{2}([0-9]{4})?)?$' }),
}

/** A later day is a slip in the year. */
const MOST_DAYS_AHEAD = 180
/** One officer's words go out in the office's name, and must fit one SMS: no link, no telephone number, no rare character. */
const NO_PLACE = /[^a-z\d .,:()'/&-]|:\/\/|www\.|\w\.(com|net|org|id|ly|me)\b|(\d[ -]?){9}/i

/** One officer says when and where a round is paid. It moves no aid. Problem masukan.tidak_sah. */
export const announceJadwal = defineOfficeAct('pembayaran', 'announceJadwal', {
  isFromRow: true,
  about: aboutJadwal,
  correction: 'again',
  oleh: ANNOUNCERS,
  fields: {
    ...ROUND,
    hari_salur: Tanggal,
    tempat_salur: Type.String({ minLength: 3, maxLength: 60, pattern: '\\S' }),
  },
  async run(act, input) {
    const { peristiwa_id: jadwal_id, hari_salur: tanggal } = input
    const meant = await getMeant(act, input)
    const { rows: sent } = await sql`select from jadwal_bayar
      where jadwal_id = ${jadwal_id} and kode_kabkota = ${meant.kode_kabkota}`.execute(act.tx)
    if (sent.length > 0) return
    const today = dateOf(act.now)
    const tempat = input.tempat_salur
      .replaceAll(/\s+/g, ' ')
      .replace(/(?<![. ])[. ]+$/, '')
      .trim()
    if (tanggal < today) throw refuse('hari_salur', 'galat.tempo_lewat')
    if (tanggal < `${meant.periode}-01` || tanggal > addDays(today, MOST_DAYS_AHEAD))
      throw refuse('hari_salur', 'galat.hari_salur')
    if (tempat === '' || NO_PLACE.test(tempat)) throw refuse('tempat_salur', 'galat.tempat_salur')
    const before = await lockJadwal(act, meant)
    if (before?.tanggal === tanggal && before.tempat === tempat) return
    if (before) await endJadwal(act, before)
    await insertRows(act.tx, 'jadwal_bayar', [{ ...meant, jadwal_id, tanggal, tempat }])
    await followChange(act, 'pembayaran.announce_jadwal', meant, jadwal_id)
  },
})

/** Takes an announcement back. That of a wider region then holds again. Problem masukan.tidak_sah. */
export const withdrawJadwal = defineOfficeAct('pembayaran', 'withdrawJadwal', {
  isFromRow: true,
  about: aboutJadwal,
  correction: { by: 'announceJadwal' },
  oleh: ANNOUNCERS,
  fields: ROUND,
  async run(act, input) {
    const meant = await getMeant(act, input)
    const before = await lockJadwal(act, meant)
    if (!before) return
    await endJadwal(act, before)
    await followChange(act, 'pembayaran.withdraw_jadwal', meant, before.jadwal_id)
  },
})

async function getMeant(
  act: Act,
  { program, periode: month, wilayah }: Record<keyof typeof ROUND, string>,
): Promise<RoundRegion> {
  requireConfirmed(act)
  requireTugas(act, wilayah)
  const kode_kabkota = wilayah.slice(0, 4)
  const scheme = await findScheme(act, kode_kabkota, program)
  if (!scheme) throw refuse('program', 'galat.program_lain')
  const { anggaran } = scheme
  const kode_wilayah = anggaran?.kode_desa ?? wilayah
  const { rows } = await sql`select from wilayah where kode = ${wilayah}`.execute(act.tx)
  if (rows.length === 0 || !kode_wilayah.startsWith(wilayah)) throw refuse('wilayah', 'galat.wilayah_salur')
  const months = anggaran
    ? listRounds(anggaran).find((one) => one.includes(month))
    : listPeriod(program, month)
  if (!months?.[0]) throw refuse('periode', 'galat.tahap_salur')
  return { kode_kabkota, program, periode: months[0], kode_wilayah }
}

async function followChange(act: Act, jenis: string, meant: RoundRegion, jadwal_id: string): Promise<void> {
  const { kode_kabkota } = meant
  await recordAudit(act, { jenis, kode_kabkota, subject_id: null, isi: { ...meant, jadwal_id } })
  await enqueue(act.tx, { nama: JADWAL_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

function refuse(field: string, fault: string): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, { [field]: fault })
}
