import type { Act } from '../../../platform/audit/act.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { recordSenderAnswer, recordVisitFacts } from '../../../benefits/verifikasi/public.ts'
import { attemptBagian, type Bagian } from '../bagian.ts'
import { FACT_QUESTIONS, SENDER_QUESTION } from '../instrumen/instrumen-anggota.ts'
import type { Jawaban } from '../instrumen/instrumen.ts'
import { textOf } from '../read-kiriman.ts'
import type { Seen } from './apply-health.ts'

/** Where she can be reached waits for a verifikator when she may be hiding. Her birth must not wait with it. */
const PARTS = {
  identitas: ['tanggal_lahir', 'umur', 'jenis_kelamin', 'nama_ibu_kandung'],
  kontak: ['alamat', 'telepon'],
} as const

/** Stores what the register lacked about a member, after her word about the sender, who must get no notice of it. */
export async function applyPersonal(
  act: Act,
  { terima_id, tanggal }: Seen,
  individu_id: string,
  answers: Jawaban,
): Promise<Bagian[]> {
  const telepon = readPhoneNumber(textOf(answers, FACT_QUESTIONS.telepon.nama) ?? '') ?? undefined
  const mayRead = answers[SENDER_QUESTION.nama]
  if (typeof mayRead === 'boolean') await recordSenderAnswer(act, { individu_id, tanggal, telepon }, mayRead)
  const bagian: Bagian[] = []
  for (const [part, names] of Object.entries(PARTS)) {
    const said = names.flatMap((name) => {
      const nilai = name === 'telepon' ? telepon : answers[FACT_QUESTIONS[name].nama]
      return nilai === undefined ? [] : [[name, nilai] as const]
    })
    if (said.length === 0) continue
    const kunci = `${part}/${individu_id}`
    const tersegel = part === 'kontak' ? textOf(answers, 'tersegel') : undefined
    const heard = { peristiwa_id: uuidFrom(terima_id, kunci), individu_id, tanggal, tersegel }
    bagian.push(await attemptBagian(act, kunci, () => recordVisitFacts(act, heard, Object.fromEntries(said))))
  }
  return bagian
}
