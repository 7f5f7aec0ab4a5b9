import { type Static, type TObject, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { Kriteria262 } from '../../core/penduduk/keluarga/keluarga.ts'
import { recordHunian262 } from '../../core/penduduk/hunian/record-hunian.ts'
import { type Case, type CaseAct, defineAct, withCall } from '../../core/perkara/act.ts'
import { requirePhoneForCalls } from '../../core/perkara/known-phone.ts'
import { Catatan } from '../../core/perkara/fields.ts'
import { usulan } from '../../intake/usulan/public.ts'
import { VISIT_FACTS } from '../../records/individu/public.ts'
import { recordSenderAnswer } from './kunjungan/exclude-sender.ts'
import { recordVisitFacts } from './kunjungan/record-visit-facts.ts'
import { isAbsentSql } from './kunjungan/tindak-lanjut-store.ts'
import { CONFIRMING, MEETING, recordMeetings } from './pertemuan/record-meetings.ts'
import { requireSearched } from './pertemuan/unmet-needs.ts'
import { KunjunganList, requirePast } from './verifikasi.ts'
import { findVisits, insertVerifikasi } from './verifikasi-store.ts'
import { hidesPerson } from '../../core/perkara/secret.ts'

/** Where a visit was: latitude and longitude to three decimals, which is about 100 m. */
const Titik = Type.String({ pattern: '^-?[0-9]{1,2}\\.[0-9]{3}, ?[0-9]{2,3}\\.[0-9]{3}$' })

const Jawaban = Type.Optional(Type.Boolean())
/**
 * The first question (no place to live) and the eight others of Kepmensos 262/HUK/2022. A missing answer means that
 * it was not asked or not seen.
 */
export const Kriteria = Type.Object({
  tanpa_tempat_tinggal: Jawaban,
  kepala_tidak_bekerja: Jawaban,
  khawatir_makan: Jawaban,
  pangan_lebih_separuh: Jawaban,
  tanpa_belanja_pakaian: Jawaban,
  lantai_tanah: Jawaban,
  dinding_bambu: Jawaban,
  tanpa_jamban: Jawaban,
  listrik_450: Jawaban,
})

/** What one person told her visitor. Without `pengirim_boleh_baca` the sender of her proposal keeps what he has. */
const PERSONAL = { ...VISIT_FACTS, pengirim_boleh_baca: Jawaban }

/**
 * Records a field officer's visit, with earlier visits and attempts: the answers of Kepmensos 262, or other evidence
 * (a homeless person has no floor to look at), or that the person was not found. The answers become a
 * version of the family's dwelling. Problems: masukan.tidak_sah (a day to come, or long ago), usulan.bukti_kurang,
 * usulan.kunjungan_kurang (not found after too few attempts: missVisit records each attempt until then), and those of
 * recordVisitFacts.
 */
export const recordVerifikasiLapangan = defineAct(usulan, 'recordVerifikasiLapangan', {
  correction: { final: 'kunjungan' },
  ke: { terverifikasi_lapangan: PERSONAL },
  // the family's form asks these member by member
  unasked: () => Object.keys(PERSONAL),
  rests: isAbsentSql,
  fields: {
    hasil: Type.Enum(['ditemui', 'tidak_ditemukan']),
    kunjungan: KunjunganList,
    kriteria: Type.Optional(Kriteria),
    bukti: Type.Optional(Catatan),
    titik: Type.Optional(Titik),
    /** How far off the phone said that `titik` may be, in metres. */
    akurasi_m: Type.Optional(Type.Integer({ minimum: 0, maximum: 10_000_000 })),
    ...CONFIRMING,
    ...MEETING,
  },
  async check(act, { perkara, input: { hasil, kunjungan, kriteria, bukti } }) {
    requirePast(act, kunjungan)
    if (!isAnswered(kriteria) && !bukti?.trim()) throw new Problem('usulan.bukti_kurang', { isian: 'bukti' })
    if (hasil !== 'tidak_ditemukan') return
    await requirePhoneForCalls(act, perkara, kunjungan)
    await requireSearched(act, perkara, [...(await findVisits(act, perkara)), ...kunjungan], 'kunjungan')
  },
  async write(act, cases) {
    const hunian = await recordHunian(act, cases)
    const seen = cases.map((one) => ({
      ...{ ...one, hasil: one.input.hasil, kunjungan: one.input.kunjungan },
      // nobody on the special path is to be found by a place
      titik: hidesPerson(one.perkara) ? null : (one.input.titik ?? null),
      akurasi_m: one.input.akurasi_m ?? null,
      kriteria: 'isCopied' in one ? null : (one.input.kriteria ?? {}),
      hunian_id: hunian.get(one.perkara.keluarga_id ?? '') ?? null,
    }))
    await insertVerifikasi(act, usulan, 'lapangan', seen)
    await recordMeetings(act, cases)
    for (const one of cases) await recordPersonal(act, one)
  },
})

/** The same step with answers copied from the dwelling. Some may be older than the visit, so none is kept as its own. */
export const recordCopiedVisit: CaseAct = withCall({
  ...recordVerifikasiLapangan,
  async write(act, cases) {
    const copied = cases.map((one) => ({ ...one, isCopied: true }))
    await recordVerifikasiLapangan.write?.(act, copied)
  },
})

type Visit = Case & { input: { kunjungan: readonly { tanggal: string }[]; kriteria?: Answers } }
type Answers = { [K in keyof Kriteria262]?: boolean }

type Personal = Static<TObject<typeof PERSONAL>> & { hasil: string; dijawab_sendiri?: boolean }

async function recordPersonal(act: Act, { perkara, input }: Visit & { input: Personal }): Promise<void> {
  const { individu_id } = perkara
  if (individu_id === null) return
  const tanggal = lastDayOf(input.kunjungan)
  const heard = { peristiwa_id: uuidFrom(input.peristiwa_id, individu_id), individu_id, tanggal }
  const isWitnessed = input.hasil === 'ditemui' && input.dijawab_sendiri !== false
  const mayRead = input.pengirim_boleh_baca
  if (mayRead !== undefined)
    await recordSenderAnswer(
      { ...act, isWitnessed },
      { individu_id, tanggal, telepon: input.telepon },
      mayRead,
    )
  await recordVisitFacts({ ...act, isWitnessed }, heard, input)
}

function lastDayOf(visits: readonly { tanggal: string }[]): string {
  return visits.reduce((last, { tanggal }) => (tanggal > last ? tanggal : last), '')
}

function isAnswered(kriteria: Answers | undefined): boolean {
  return Object.keys(kriteria ?? {}).length > 0
}

/**
 * Writes a new version of each family's dwelling and returns its id by family. For two visits to one family in one
 * call, the last one counts.
 */
function recordHunian(act: Act, cases: readonly Visit[]): Promise<ReadonlyMap<string, string>> {
  const seen = new Map(
    cases.flatMap(({ perkara: { keluarga_id, kode_kabkota }, input: { kriteria, kunjungan } }) => {
      if (keluarga_id === null || !isAnswered(kriteria)) return []
      const tanggal_sumber = lastDayOf(kunjungan)
      const row = {
        ...NOT_SEEN,
        ...kriteria,
        keluarga_id,
        kode_kabkota,
        sumber: 'verifikasi',
        tanggal_sumber,
      }
      return [[keluarga_id, row]]
    }),
  )
  return recordHunian262(act, [...seen.values()])
}

const NOT_SEEN: Kriteria262 = {
  ...{ tanpa_tempat_tinggal: null, kepala_tidak_bekerja: null, khawatir_makan: null },
  ...{ pangan_lebih_separuh: null, tanpa_belanja_pakaian: null, lantai_tanah: null },
  ...{ dinding_bambu: null, tanpa_jamban: null, listrik_450: null },
}
