import { sql } from 'kysely'
import { Type } from 'typebox'
import { DAY_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { JsonObject } from '../../platform/lib/codes/jcs.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { BY_HEAD, defineOfficeAct, type Proposer } from '../../core/perkara/act.ts'
import { Dasar, Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { absentOf, daerahOf, findDeciders } from '../../core/petugas/regency-signatures.ts'
import { derivedToken, hashToken } from '../../core/petugas/token.ts'
import { CARA_TANDA } from './mitra.ts'
import { type IzinInput, readIzin } from './read-izin.ts'
import { requireAllCopies } from '../../platform/db/outage.ts'

/** Officers sign what opens the register to others; the signature covers the form. */
const TANDA = () => ({})
/** One of the choices that the form offers; readIzin checks it. */
const Kode = Type.String({ minLength: 2, maxLength: 40 })
const Nama = Type.String({ minLength: 1, maxLength: 200, pattern: '\\S' })

/**
 * Gives another system a permission, or a new one in place of the old. Two officers of the ministry decide it. A partner without a key,
 * because it is new or was stopped, gets one, which is shown once. Problems: mitra.kode_dipakai; masukan.tidak_sah with what is wrong beside each field.
 */
export const recordMitra = defineOfficeAct('mitra', 'recordMitra', {
  correction: { by: 'stopMitra' },
  tanda: TANDA,
  oleh: ['pusdatin'],
  kedua: 'pusdatin',
  instead: BY_HEAD,
  fields: {
    mitra_id: Type.Optional(Uuid),
    nama_mitra: Nama,
    kode_mitra: Type.String({ pattern: '^[a-z][a-z0-9-]{2,39}$' }),
    tujuan_data: Nama,
    dasar: Dasar,
    program_mitra: Type.Array(Kode, { minItems: 1 }),
    wilayah_mitra: Type.String({ minLength: 2, maxLength: 20_000 }),
    kolom_mitra: Type.Array(Kode),
    membayar: Type.Optional(Type.Enum(['ya', 'tidak'])),
    hari_terakhir: Tanggal,
    batas_semenit: Type.Integer({ minimum: 1, maximum: 6000 }),
    cara_tanda: Type.Enum([...CARA_TANDA]),
    kunci_publik: Type.Optional(Type.String({ maxLength: 5000 })),
    alamat_balik: Type.Optional(Type.String({ maxLength: 4000 })),
  },
  askedOnForm: ['membayar'],
  hands: Type.Object({ kunci_mitra: Type.String() }),
  async check(act, input) {
    await requireOwn(act, input.mitra_id)
    await readIzin(act, input)
  },
  async run(act, input, first) {
    if (!first) throw new Error('proposed by nobody')
    const { peristiwa_id: izin_id, mitra_id: known, kode_mitra: kode, dasar } = input
    await requireOwn(act, known)
    const izin = await readIzin(act, input)
    const { membayar } = izin
    const mitra_id = known ?? uuidFrom('mitra', izin_id)
    if (known === undefined)
      await insertRows(
        act.tx,
        'mitra',
        [{ mitra_id, kode, daerah: daerahOf(act), pihak_luar: absentOf(act) }],
        sql`(mitra_id) do nothing`,
      )
    const row = {
      ...{ ...izin, izin_id, mitra_id, dasar },
      ...(await findDeciders(act, first)),
      daerah: daerahOf(act),
      waktu: act.now,
    }
    if (await insertRows(act.tx, 'mitra_izin', [row], sql`do nothing`))
      await recordMitraAudit(act, 'mitra.record', { ...tellIzin(input), mitra_id, membayar })
    if (known !== undefined && (await hasKunci(act, mitra_id, { except: izin_id }))) return
    return { kunci_mitra: await createKunci(act, { mitra_id, from: izin_id, first }) }
  },
})

/** What everybody may know of a permission. */
function tellIzin(input: IzinInput): JsonObject {
  const { nama_mitra, kode_mitra, tujuan_data, dasar, wilayah_mitra, hari_terakhir } = input
  const [program_mitra, kolom_mitra] = [[...input.program_mitra], [...input.kolom_mitra]]
  return {
    ...{ nama_mitra, kode_mitra, tujuan_data, dasar, wilayah_mitra, hari_terakhir },
    ...{ program_mitra, kolom_mitra },
  }
}

/** A new key for a partner who lost the old one, or changes it from time to time. The old one ends now or in a week. */
export const renewKunciMitra = defineOfficeAct('mitra', 'renewKunciMitra', {
  correction: 'again',
  isFromRow: true,
  tanda: TANDA,
  oleh: ['pusdatin'],
  kedua: 'pusdatin',
  instead: BY_HEAD,
  fields: { mitra_id: Uuid, kunci_lama: Type.Enum(['seminggu', 'sekarang']) },
  hands: Type.Object({ kunci_mitra: Type.String() }),
  check: (act, { mitra_id }) => requireOwn(act, mitra_id),
  async run(act, { peristiwa_id, mitra_id, kunci_lama }, first) {
    if (!first) throw new Error('proposed by nobody')
    await requireOwn(act, mitra_id)
    const days = kunci_lama === 'sekarang' ? 0 : 7
    const kunci_mitra = await createKunci(act, { mitra_id, from: peristiwa_id, first })
    const end = new Date(act.now.getTime() + days * DAY_MS)
    await endKunci(act, mitra_id, { end, except: kunci_mitra })
    await recordMitraAudit(act, 'mitra.renew', { mitra_id, kunci_lama })
    return { kunci_mitra }
  },
})

/** Shuts a partner out at once, and ends its keys. One officer is enough; to let it in again takes two, with a new permission. */
export const stopMitra = defineOfficeAct('mitra', 'stopMitra', {
  correction: { by: 'recordMitra' },
  isFromRow: true,
  tanda: TANDA,
  oleh: ['pusdatin'],
  instead: { tanpa: 'kementerian', oleh: ['kepala_opd'] },
  fields: { mitra_id: Uuid, sebab_henti: Type.String({ minLength: 3, maxLength: 500, pattern: '\\S' }) },
  async run(act, { mitra_id, sebab_henti }) {
    requireAllCopies(act.tx)
    const { numAffectedRows } =
      await sql`update mitra set dihentikan = ${act.now}, pihak_luar = ${absentOf(act)}
      where mitra_id = ${mitra_id}`.execute(act.tx)
    if (numAffectedRows === 0n && daerahOf(act) !== null) throw new Problem('mitra.daerah_lain')
    await endKunci(act, mitra_id, { end: act.now })
    await recordMitraAudit(act, 'mitra.stop', { mitra_id, sebab_henti })
  },
})

/** A regency changes only partners that it admitted, and whose permission the ministry has not replaced since. */
async function requireOwn(act: Act, mitra_id: string | undefined): Promise<void> {
  const daerah = daerahOf(act)
  if (daerah === null || mitra_id === undefined) return
  const { rows } = await sql<{ daerah: string | null }>`
    select daerah from mitra_izin where mitra_id = ${mitra_id} order by waktu desc limit 1`.execute(act.tx)
  if (rows[0]?.daerah !== daerah) throw new Problem('mitra.daerah_lain')
}

/** Ends the partner's keys at this time, also those that had a few days left. */
async function endKunci(
  act: Act,
  mitra_id: string,
  { end, except = '' }: { end: Date; except?: string },
): Promise<void> {
  await sql`update mitra_kunci set kedaluwarsa = ${end}, pihak_luar = ${absentOf(act)}
    where mitra_id = ${mitra_id} and (kedaluwarsa is null or kedaluwarsa > ${end})
      and kunci_hash <> ${hashToken(except)}`.execute(act.tx)
}

/** Has the partner a key that works, besides the one that this permission gave? */
async function hasKunci(act: Act, mitra_id: string, { except }: { except: string }): Promise<boolean> {
  const { rows } = await sql`select from mitra_kunci
    where mitra_id = ${mitra_id} and (kedaluwarsa is null or kedaluwarsa > ${act.now})
      and kunci_hash <> ${hashToken(kunciFrom(act, except))}`.execute(act.tx)
  return rows.length > 0
}

async function createKunci(
  act: Act,
  { mitra_id, from, first }: { mitra_id: string; from: string; first: Proposer },
): Promise<string> {
  const kunci = kunciFrom(act, from)
  const row = {
    ...{ kunci_hash: hashToken(kunci), mitra_id },
    ...(await findDeciders(act, first)),
    daerah: daerahOf(act),
    created_at: act.now,
  }
  await insertRows(act.tx, 'mitra_kunci', [row], sql`do nothing`)
  return kunci
}

/** The same act gives the same key again, so that a lost answer can be asked for twice. */
function kunciFrom({ actor: { petugas_id }, keystore }: Act, from: string): string {
  if (petugas_id === null) throw new Problem('sesi.tidak_ada')
  return derivedToken(keystore, `mitra/${from}/${petugas_id}`)
}

async function recordMitraAudit(act: Act, jenis: string, isi: JsonObject): Promise<void> {
  await recordAudit(act, { jenis, kode_kabkota: daerahOf(act) ?? NASIONAL, subject_id: null, isi })
}
