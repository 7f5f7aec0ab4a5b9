import { sql } from 'kysely'
import { type Static, type TObject, Type } from 'typebox'
import { type Act, requireTugas } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { KodeDesa, KodeProgram, Uuid } from '../../core/perkara/fields.ts'
import { ownKabkota } from '../../core/perkara/approval/usul-store.ts'
import { PROGRAMS } from '../../core/aturan/load-programs.ts'
import { deleteDraft } from './draft-store.ts'
import { aboutAnggaran } from './look-anggaran.ts'
import { findServed, lockDraft, OWNERS, recordChange, refuse } from './own-anggaran.ts'
import { findSuggestingRules } from './suggesting-rules.ts'

const MONTHS = 12
const MOST_CODES = 999
const Months = Type.Integer({ minimum: 1, maximum: MONTHS })
const Words = Type.String({ minLength: 3, maxLength: 100, pattern: '\\S' })
export const Nilai = Type.Integer({ minimum: 1, maximum: 100_000_000 })
export const Pagu = Type.Integer({ minimum: 1, maximum: 10_000_000_000_000 })
const Tahun = Type.Integer({ minimum: 2000, maximum: 2100 })

const TERMS = {
  nilai_tahap: Nilai,
  bulan_pertama: Months,
  bulan_tahap: Months,
  jumlah_tahap: Months,
  pagu_program: Pagu,
  disalurkan: Type.Enum(['tunai', 'bank']),
  barang: Type.Optional(Words),
  sumber_dana: Words,
  aturan_saran: Type.Optional(KodeProgram),
}

/** Only an operator of several villages has to say which. */
const OWNER = { desa_pemilik: Type.Optional(KodeDesa) }
const MADE = Type.Object({ anggaran_id: Uuid })

/** Makes the draft of a programme of the officer's regency or village. Its id is the act's. Problem masukan.tidak_sah. */
export const createAnggaran = defineOfficeAct('anggaran', 'createAnggaran', {
  correction: { by: 'updateAnggaran' },
  oleh: OWNERS,
  fields: {
    nama_program: Words,
    tahun_anggaran: Tahun,
    untuk_siapa: Type.Enum(['keluarga', 'individu']),
    ...TERMS,
    ...OWNER,
  },
  hands: MADE,
  run(act, input) {
    const terms = readTerms(input, input.tahun_anggaran, input.untuk_siapa)
    return insertAnggaran(act, input, { ...terms, unit: input.untuk_siapa, mendadak: false })
  },
})

/** The same for unplanned aid, which has only a budget and is handed over in cash or goods. Each month is a round. */
export const createMendadak = defineOfficeAct('anggaran', 'createMendadak', {
  correction: { by: 'discardAnggaran' },
  oleh: OWNERS,
  fields: {
    nama_program: Words,
    tahun_anggaran: Tahun,
    pagu_program: Pagu,
    barang: TERMS.barang,
    sumber_dana: Words,
    ...OWNER,
  },
  hands: MADE,
  run(act, input) {
    const yearly = {
      nilai_tahap: 0,
      bulan_pertama: 1,
      bulan_tahap: 1,
      jumlah_tahap: MONTHS,
      disalurkan: 'tunai',
    } as const
    const terms = readTerms({ ...input, ...yearly }, input.tahun_anggaran, 'individu')
    return insertAnggaran(act, input, { ...terms, unit: 'individu', mendadak: true })
  },
})

/** Corrects a programme that no decree has fixed. Problems: anggaran.ditetapkan, anggaran.beku, masukan.tidak_sah. */
export const updateAnggaran = defineOfficeAct('anggaran', 'updateAnggaran', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: 'again',
  oleh: OWNERS,
  fields: { anggaran_id: Uuid, nama_program: Words, ...TERMS },
  async run(act, input) {
    const { anggaran, draft } = await lockDraft(act, input.anggaran_id)
    if (anggaran.ditetapkan) throw new Problem('anggaran.ditetapkan')
    if (anggaran.mendadak) throw refuse('anggaran_id', 'galat.anggaran_mendadak')
    const terms = readTerms(input, Number(anggaran.mulai.slice(0, 4)), anggaran.unit)
    if (draft.some(({ mulai_tahap }) => mulai_tahap > terms.jumlah_tahap))
      throw refuse('jumlah_tahap', 'galat.tahap_dipakai')
    const changes = Object.entries(terms).map(([name, value]) => sql`${sql.ref(name)} = ${value}`)
    await sql`update anggaran set ${sql.join(changes)}
      where anggaran_id = ${anggaran.anggaran_id} and kode_kabkota = ${anggaran.kode_kabkota}`.execute(act.tx)
    await recordChange(act, anggaran, 'update_anggaran', { nilai: terms.nilai, pagu: terms.pagu })
  },
})

/** Discards such a programme with its names. Problems as above. */
export const discardAnggaran = defineOfficeAct('anggaran', 'discardAnggaran', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'createAnggaran' },
  oleh: OWNERS,
  fields: { anggaran_id: Uuid },
  async run(act, { anggaran_id }) {
    const { anggaran, draft } = await lockDraft(act, anggaran_id)
    if (anggaran.ditetapkan) throw new Problem('anggaran.ditetapkan')
    await deleteDraft(act, anggaran, draft)
    await sql`update anggaran set dibuang = true
      where anggaran_id = ${anggaran_id} and kode_kabkota = ${anggaran.kode_kabkota}`.execute(act.tx)
    await recordChange(act, anggaran, 'discard_anggaran')
  },
})

type Fixed = 'anggaran_id' | 'program' | 'kode_desa' | 'kode_kabkota' | 'ditetapkan'
type Terms = Omit<Anggaran, Fixed | 'unit' | 'mendadak'>

function readTerms(
  input: Static<TObject<typeof TERMS>> & { nama_program: string },
  tahun: number,
  unit: Anggaran['unit'],
): Terms {
  const {
    nilai_tahap: nilai,
    bulan_pertama,
    bulan_tahap,
    jumlah_tahap,
    pagu_program: pagu,
    disalurkan: lewat,
  } = input
  const { barang = null, aturan_saran: aturan = null } = input
  if (bulan_pertama - 1 + bulan_tahap * jumlah_tahap > MONTHS)
    throw refuse('jumlah_tahap', 'galat.lewat_tahun')
  if (nilai * jumlah_tahap > pagu) throw refuse('pagu_program', 'galat.pagu_kecil')
  if (barang !== null && lewat === 'bank') throw refuse('disalurkan', 'galat.barang_bank')
  if (aturan !== null && findSuggestingRules(aturan)?.isPersonal !== (unit === 'individu'))
    throw refuse('aturan_saran', 'galat.aturan_lain')
  const mulai = `${tahun}-${String(bulan_pertama).padStart(2, '0')}`
  const words = { nama: input.nama_program.trim(), sumber_dana: input.sumber_dana.trim() }
  return { ...words, nilai, pagu, mulai, bulan_tahap, jumlah_tahap, barang, lewat, aturan }
}

interface Sent {
  peristiwa_id: string
  tahun_anggaran: number
  desa_pemilik?: string
}

async function insertAnggaran(
  act: Act,
  sent: Sent,
  terms: Omit<Anggaran, Fixed>,
): Promise<Static<typeof MADE>> {
  const { peristiwa_id: anggaran_id, tahun_anggaran: tahun } = sent
  if (await findServed(act, anggaran_id)) return { anggaran_id }
  if (Math.abs(tahun - Number(periodeOf(act.now).slice(0, 4))) > 1)
    throw refuse('tahun_anggaran', 'galat.tahun_jauh')
  const kode_desa = act.actor.peran === 'operator_desa' ? getVillage(act, sent) : null
  const kode_kabkota = ownKabkota(act)
  requireTugas(act, kode_desa ?? kode_kabkota)
  const program = await findFreeCode(act, kode_kabkota, `D${kode_desa ?? kode_kabkota}_${tahun}_`)
  const anggaran = { ...terms, anggaran_id, program, kode_desa, ditetapkan: false, kode_kabkota }
  await insertRows(act.tx, 'anggaran', [anggaran])
  await recordChange(act, anggaran, 'create_anggaran', { nilai: terms.nilai, pagu: terms.pagu })
  return { anggaran_id }
}

function getVillage({ actor: { tugas } }: Act, { desa_pemilik }: Sent): string {
  const kode = desa_pemilik ?? (tugas.length === 1 ? tugas[0] : undefined)
  if (kode?.length !== 10) throw refuse('desa_pemilik', 'galat.required')
  return kode
}

async function findFreeCode({ tx }: Act, kode_kabkota: string, start: string): Promise<string> {
  const { rows } = await sql<{ program: string }>`
    select program from anggaran where kode_kabkota = ${kode_kabkota} and starts_with(program, ${start})`.execute(
    tx,
  )
  const taken = new Set([...rows, ...PROGRAMS].map(({ program }) => program))
  for (let nomor = 1; nomor <= MOST_CODES; nomor++) if (!taken.has(start + nomor)) return start + nomor
  throw refuse('tahun_anggaran', 'galat.program_penuh')
}
