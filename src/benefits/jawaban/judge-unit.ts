import type { Butir } from './efek.ts'
import type { Waiting } from './find-stored.ts'
import type { Jawaban } from './jawaban.ts'

/** What an answer says about a unit: the family or the person that a programme is given to. */
export interface Said {
  /** `absen`: a whole list does not name the unit. */
  mark: 'ikut' | 'tidak' | 'ditolak' | 'absen'
  baris: number | null
  /** Who is told. */
  individu_id: string
  keluarga_id: string | null
  kode_desa: string
  terdaftar_sejak: string | null
  kata: string
}

/** What the register holds about the unit. */
export interface Held {
  unit_id: string
  isRecipient: boolean
  cases: readonly Waiting[]
  /** It knows something of a later day. */
  isNewer: boolean
}

type Scope = Pick<Jawaban, 'cakupan' | 'tanggal'>

/** The differences that an answer makes for one unit and its cases. A case that gets no row here goes on waiting. */
export function judgeUnit(scope: Scope, said: Said, held: Held): Butir[] {
  const { mark, baris, individu_id, keluarga_id, kode_desa } = said
  const who = { baris, individu_id, keluarga_id, kode_desa, unit_id: held.unit_id, kata: said.kata }
  if (held.isNewer) return [{ ...who, efek: 'lama' }]
  const ended = held.cases.flatMap((one): Butir[] => {
    const menjadi = endOf(scope, said, one)
    const about = { perkara_id: one.perkara_id, individu_id: one.individu_id }
    return menjadi ? [{ ...who, ...about, efek: 'perkara', menjadi }] : []
  })
  if (held.isRecipient === (mark === 'ikut'))
    return scope.cakupan === 'lengkap' ? ended : [{ ...who, efek: 'tetap' }, ...ended]
  if (mark === 'ikut') return [{ ...who, efek: 'masuk' }, ...ended]
  // a second proposal may be refused because the first one was granted
  const isDoubtful = mark === 'ditolak' && held.cases.some(({ isRemoval }) => !isRemoval)
  if (isDoubtful) return [{ ...who, efek: 'bertentangan' }, ...ended]
  const asked = held.cases.find((one) => one.isRemoval && !one.isPart && endOf(scope, said, one) !== null)
  const efek = mark === 'absen' ? 'hilang' : 'berhenti'
  return [{ ...who, efek, semula: said.terdaftar_sejak, perkara_id: asked?.perkara_id ?? null }, ...ended]
}

/** The status that an answer gives to a case; null: it still waits. */
export function endOf(
  { cakupan, tanggal }: Scope,
  { mark }: Pick<Said, 'mark'>,
  one: Waiting,
): string | null {
  // a list only shows how things stand, and an answer of an earlier day was about an earlier request
  const isReply = cakupan !== 'lengkap' && tanggal >= one.disahkan
  if (one.isRemoval) {
    if (mark !== 'ikut') return one.jenis === 'pbi' ? 'ditetapkan' : 'dikecualikan'
    // in a file, "aktif" may only mean that the ministry has not come to it yet
    if (!isReply || cakupan !== 'satu') return null
    return one.jenis === 'pbi' ? 'aktif' : 'layak'
  }
  if (mark === 'ikut') return 'ditetapkan'
  const isRefused = mark === 'ditolak' ? tanggal >= one.disahkan : mark === 'tidak' && isReply
  if (!isRefused) return null
  return one.jenis === 'pbi' ? 'ditolak' : 'tidak_ditetapkan'
}
