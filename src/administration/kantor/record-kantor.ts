import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, getFileStore, requireTugas } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct, type OfficeInput } from '../../core/perkara/act.ts'
import { FileField, KodeDesa, KodeKabkota } from '../../core/perkara/fields.ts'
import { splitInterpreters } from '../../core/petugas/find-interpreters.ts'
import { shrinkFoto } from '../../core/foto/recode-foto.ts'
import { asksDtsen } from '../../core/petugas/asks-dtsen.ts'

const Line = Type.String({ minLength: 1, maxLength: 200, pattern: '\\S' })
const Nomor = Type.Optional(Type.String({ pattern: '^[+(]?[0-9][0-9 ().-]{2,24}$', maxLength: 25 }))
const CONTACT = {
  nama_kantor: Line,
  alamat_kantor: Line,
  jam_buka: Line,
  nomor_telepon: Nomor,
  whatsapp: Nomor,
}

/** Shown with half as many pixels, so that it is sharp on good screens too. */
const LOGO_PX = 88

/**
 * Records how people reach the regency's social office, and its logo; the public pages show it from then on. Without a new
 * logo the one before stays, and so does `tanya_dtsen`. Problem masukan.tidak_sah: the logo is no picture.
 */
export const recordKantor = defineOfficeAct('kantor', 'recordKantor', {
  correction: 'again',
  oleh: ['admin_kabkota'],
  fields: {
    kode_kabkota: KodeKabkota,
    ...CONTACT,
    nomor_sms: Nomor,
    juru_isyarat: Type.Optional(Type.String({ maxLength: 200 })),
    tanya_dtsen: Type.Optional(Type.Enum(['ya', 'tidak'])),
    logo: Type.Optional(FileField('image/png,image/jpeg,image/webp', 'nobody')),
  },
  async run(act, { kode_kabkota, logo: berkas, tanya_dtsen: asked, ...said }) {
    const logo = berkas === undefined ? await keepLogo(act, kode_kabkota) : await readLogo(act, berkas)
    const tanya_dtsen = asked ? asked === 'ya' : await asksDtsen(act, kode_kabkota)
    await insertKantor(act, { kode_kabkota, kode_desa: null }, { ...said, tanya_dtsen }, logo)
  },
})

async function keepLogo({ tx }: Act, kode_kabkota: string): Promise<Buffer | null> {
  const { rows } = await sql<{ logo: Buffer | null }>`
    select logo from kantor where kode_kabkota = ${kode_kabkota} and kode_desa is null
    order by waktu desc, kantor_id desc limit 1`.execute(tx)
  return rows[0]?.logo ?? null
}

async function readLogo(act: Act, berkas: string): Promise<Buffer> {
  const logo = await shrinkFoto((await getFileStore(act).get(berkas)) ?? Buffer.alloc(0), LOGO_PX)
  if (logo === null) throw new Problem('masukan.tidak_sah', {}, undefined, { logo: 'galat.gambar' })
  return logo
}

/** The same for the office of a village: people are sent there when they need help. */
export const recordKantorDesa = defineOfficeAct('desa', 'recordKantorDesa', {
  correction: 'again',
  oleh: ['operator_desa'],
  fields: { kode_desa: KodeDesa, ...CONTACT },
  run: (act, { kode_desa, ...said }) =>
    insertKantor(act, { kode_kabkota: kode_desa.slice(0, 4), kode_desa }, said),
})

async function insertKantor(
  act: Act,
  place: { kode_kabkota: string; kode_desa: string | null },
  said: OfficeInput<typeof CONTACT> & { nomor_sms?: string; juru_isyarat?: string; tanya_dtsen?: boolean },
  logo: Buffer | null = null,
): Promise<void> {
  const { peristiwa_id: kantor_id, nama_kantor: nama, alamat_kantor, jam_buka, tanya_dtsen = true } = said
  const { petugas_id, peran } = act.actor
  const numbers = {
    nomor_telepon: digitsOf(said.nomor_telepon),
    whatsapp: digitsOf(said.whatsapp),
    sms: digitsOf(said.nomor_sms),
  }
  const shown = { nama, alamat_kantor, jam_buka, ...numbers }
  const tugas = requireTugas(act, place.kode_desa ?? place.kode_kabkota)
  const juru_isyarat = splitInterpreters(said.juru_isyarat ?? '').join('; ') || null
  const interpreters = { juru_isyarat, ada_juru_isyarat: juru_isyarat !== null }
  const row = { kantor_id, ...shown, ...interpreters, tanya_dtsen, logo, ...place, petugas_id, peran, tugas }
  const ralat_jam = place.kode_desa === null ? 0 : await countClockFaults(act, place.kode_desa)
  if ((await insertRows(act.tx, 'kantor', [{ ...row, ralat_jam }], sql`do nothing`)) === 0) return
  await recordAudit(act, {
    ...{ jenis: 'kantor.record', kode_kabkota: place.kode_kabkota, subject_id: null },
    isi: { kantor_id, ...shown, ...(place.kode_desa !== null && { kode_desa: place.kode_desa }) },
  })
}

/** One more than that of a row which a clock ahead has dated, so that the new row stands before it for good. */
async function countClockFaults({ tx }: Act, kode_desa: string): Promise<number> {
  const { rows } = await sql<{ faults: number | null }>`
    select max(ralat_jam + (waktu > jam())::int) as faults from kantor
    where kode_desa = ${kode_desa} and kode_kabkota = ${kode_desa.slice(0, 4)}`.execute(tx)
  return rows[0]?.faults ?? 0
}

/** Numbers are stored as they are dialled in Indonesia: 0812 instead of +62 812. */
function digitsOf(typed: string | undefined): string | null {
  if (typed === undefined) return null
  return typed
    .replace(/^\+62\D*0?/, '0')
    .replace(/\D/g, '')
    .replace(/^62(?=8)/, '0')
}
