import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { KRITERIA_262, tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'
import { hasNik } from '../../../core/penduduk/ubahan/ubahan.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { recordHunian262 } from '../../../core/penduduk/hunian/record-hunian.ts'
import { DWELLING } from '../../../core/penduduk/hunian/rumah.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { correctIndividu, findPeristiwa, recordSekolah } from '../../../records/individu/public.ts'
import { confirmNeeds } from '../../../benefits/verifikasi/public.ts'
import { applyHealth, type Seen } from './apply-health.ts'
import { applyPersonal } from './apply-personal.ts'
import { attemptBagian, type Bagian } from '../bagian.ts'
import type { About } from '../find-about.ts'
import { answersOf, findHomes, findMembers } from '../find-known.ts'
import { NEEDS_ANSWERS } from '../instrumen/instrumen-akomodasi.ts'
import { type Jawaban, MEMBER_NIK } from '../instrumen/instrumen.ts'
import type { KirimanRow } from '../kiriman-store.ts'
import { isFinding } from '../findings/open-findings.ts'
import type { Kiriman } from '../protocol.ts'
import { pickAnswers, textOf } from '../read-kiriman.ts'

/**
 * Writes the dwelling, and the jobs and classes that differ from the register's. A member whom the family
 * no longer has is held. `hasCriteria`: a step of the visit has written the criteria.
 */
export async function applyFacts(
  act: Act,
  row: KirimanRow,
  kiriman: Kiriman,
  about: About,
  hasCriteria: boolean,
): Promise<Bagian[]> {
  const bagian = await applyDwelling(act, kiriman, about, hasCriteria)
  const family = await findMembers(act, [about.keluarga_id ?? []].flat())
  const facts = await findFaktaBulk(
    act,
    [...family, ...about.cases].flatMap(({ individu_id }) => individu_id ?? []),
  )
  const seen: Seen = { ...kiriman, terima_id: row.terima_id, isUnseen: true }
  for (const answers of kiriman.anggota.filter((one) => !isFinding(one))) {
    const individu_id = textOf(answers, 'individu_id')
    const fakta = facts.get(individu_id ?? '')
    // the visitor came to meet whoever was proposed; the others may have been out
    const isProposed = about.cases.some((one) => one.individu_id === individu_id)
    const isWitnessed = (answers['dijawab_sendiri'] ?? isProposed) === true
    if (fakta && answers['keberadaan'] === 'tinggal')
      bagian.push(...(await applyMember({ ...act, isWitnessed }, seen, fakta, answers)))
    else bagian.push({ kunci: `anggota/${individu_id}`, sebab: 'anggota' })
  }
  const heard = kiriman.anggota.flatMap((answers) => {
    const individu_id = textOf(answers, 'individu_id') ?? ''
    const cases = about.cases.filter((one) => one.individu_id === individu_id).map((one) => one.perkara_id)
    // the step on her own case confirms her needs
    if (!facts.has(individu_id) || (hasCriteria && cases.length > 0)) return []
    const who = {
      id: uuidFrom(row.terima_id, individu_id),
      individu_id,
      kode_kabkota: about.kode_desa.slice(0, 4),
    }
    return [{ ...who, cases, tanggal: kiriman.tanggal, said: pickAnswers(answers, NEEDS_ANSWERS) }]
  })
  await confirmNeeds(act, heard)
  return bagian
}

/** What was not asked keeps its value. An older observation stays in the findings, and does not become current. */
async function applyDwelling(
  act: Act,
  { tanggal, jawaban }: Kiriman,
  about: About,
  hasCriteria: boolean,
): Promise<Bagian[]> {
  const { keluarga_id, kode_desa } = about
  const seen = pickAnswers(jawaban, hasCriteria ? DWELLING : [...DWELLING, ...KRITERIA_262])
  if (keluarga_id === null || Object.keys(seen).length === 0) return []
  const known = (await findHomes(act, [keluarga_id])).get(keluarga_id)
  if (known && known.tanggal_sumber > tanggal) return []
  const hunian = {
    ...tickedKriteria([]),
    ...pickAnswers(jawaban, KRITERIA_262),
    ...seen,
    keluarga_id,
    kode_kabkota: kode_desa.slice(0, 4),
    sumber: about.cases.length > 0 ? 'verifikasi' : 'kunjungan',
    tanggal_sumber: tanggal,
  }
  return [await attemptBagian(act, 'rumah', () => recordHunian262(act, [hunian]))]
}

/** A member's missing facts, and the job, schooling and health, where they differ from the register's. */
export async function applyMember(
  act: Act,
  seen: Seen,
  fakta: IndividuVersi,
  answers: Jawaban,
): Promise<Bagian[]> {
  const { terima_id, tanggal: mulai } = seen
  const { individu_id, kode_desa } = fakta
  const known = answersOf(fakta, mulai)
  const differs = (nama: string) => answers[nama] !== undefined && answers[nama] !== known[nama]
  const inputOf = (kunci: string) => {
    const bukti = `Kunjungan ${formatTanggal(mulai)}`
    return { peristiwa_id: uuidFrom(terima_id, kunci), individu_id, mulai, bukti }
  }
  const bagian = await applyPersonal(act, seen, individu_id, answers)
  const nik = textOf(answers, MEMBER_NIK.nama)
  if (nik !== undefined && nik !== fakta.nik) {
    const kunci = `nik/${individu_id}`
    const input = { ...inputOf(kunci), nik, menurut: 'kunjungan' }
    // also a verifikator who applies held work must not replace a NIK in passing
    bagian.push(
      hasNik(fakta)
        ? { kunci, sebab: 'individu.perlu_verifikator' }
        : await attemptBagian(act, kunci, () => correctIndividu.call(act, input)),
    )
  }
  const changed = ['pekerjaan', 'pendidikan'].filter(differs)
  if (changed.length > 0) {
    const kunci = `pekerjaan/${individu_id}`
    const input = { ...inputOf(kunci), ...pickAnswers(answers, changed), menurut: 'kunjungan' }
    bagian.push(await attemptBagian(act, kunci, () => correctIndividu.call(act, input)))
  }
  if (differs('kelas')) {
    const kunci = `kelas/${individu_id}`
    const events = await findPeristiwa(act, { records: [individu_id], kode_kabkota: kode_desa.slice(0, 4) })
    const isOlder = events.some((one) => one.jenis === 'sekolah' && !one.dibatalkan && one.mulai > mulai)
    const input = { ...inputOf(kunci), kelas_sekolah: answers['kelas'] }
    bagian.push(
      isOlder
        ? { kunci, sebab: 'lebih_baru' }
        : await attemptBagian(act, kunci, () => recordSekolah.call(act, input)),
    )
  }
  // parts are stored in the clear, so this one names neither the member nor what was said
  if (!(await applyHealth(act, seen, individu_id, answers)))
    bagian.push({ kunci: 'kesehatan', sebab: 'kesehatan' })
  return bagian
}
