import { closePelayanan } from '../../../src/benefits/pelayanan/acts.ts'
import { followPhone } from '../../../src/core/kabar/follow-phone.ts'
import { saveTarget } from '../../../src/core/kabar/sms-target.ts'
import { CONFIDED, tickedKriteria } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { recordHunian262 } from '../../../src/core/penduduk/hunian/record-hunian.ts'
import { submitUsulan } from '../../../src/intake/usulan/submit-usulan.ts'
import { submitKeberatan } from '../../../src/oversight/keberatan/submit-keberatan.ts'
import { submitPengaduan } from '../../../src/oversight/pengaduan/submit-pengaduan.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { submitPerubahan } from '../../../src/records/perubahan/submit-perubahan.ts'
import { holderOf } from '../cases.ts'
import { NOVEMBER, take } from '../aid/kelayakan.ts'
import { playMonth } from '../aid/ministry.ts'
import { askForShelter } from '../aid/pelayanan.ts'
import { act, actor, DESA, WINDOW_OPEN } from '../regency.ts'
import { recordPhone } from '../citizen/way-in.ts'
import { pay, rank, refuse, TODAY } from './history.ts'
import { enterFamily, GRANDMOTHER, HUSBAND, MOTHER, NEIGHBOUR, type Sought } from './people.ts'
import type { Register } from './registers.ts'

export const OLD_PHONE = '6281200000077'
const USUL = {
  kanal: 'web',
  jenis_usulan: 'bansos',
  sumber_usulan: 'warga',
  jalur: 'langsung',
  kode_desa: DESA,
}

/**
 * The same village in both registers, in which letters wait for two women. With `asks`, each has told the social office
 * what the village must not learn, and is not sealed.
 */
export async function liveAndAsk(register: Register, asks: boolean): Promise<Sought[]> {
  const women = [MOTHER, NEIGHBOUR]
  await register.testDb.setJam(WINDOW_OPEN)
  await enterFamily(register, [NEIGHBOUR])
  await enterFamily(register, [HUSBAND, GRANDMOTHER, MOTHER])
  for (const her of women) {
    const { individu_id, keluarga_id } = her
    const usul = { ...USUL, individu_id, keluarga_id }
    await refuse(register, uuidFrom('ditolak', individu_id), { ...usul, program: 'PKH' })
    if (asks) await askInSecret(register, her)
  }
  await rank(register, women)
  await playMonth(register, NOVEMBER)
  await register.work()
  await register.testDb.setJam(`${TODAY}T08:00:00+07:00`)
  await pay(register, [NEIGHBOUR, HUSBAND])
  const { individu_id, keluarga_id } = NEIGHBOUR
  await take(register, uuidFrom('lagi'), 'warga', submitUsulan, {
    ...USUL,
    individu_id,
    keluarga_id,
    program: 'PKH',
  })
  const answers = tickedKriteria(['lantai_tanah', ...(asks ? CONFIDED : [])])
  const home = { ...answers, keluarga_id, sumber: 'verifikasi', tanggal_sumber: TODAY, kode_kabkota: '3201' }
  await act(register, 'sistem', (a) => recordHunian262(a, [home]))
  await answerByPhone(register, asks)
  await register.testDb.setJam(`${TODAY}T09:00:00+07:00`)
  return women
}

/** A safe house, "this is wrong" about a payment, a complaint, and a secret appeal. */
async function askInSecret(register: Register, { individu_id, nama_lengkap }: Sought): Promise<void> {
  const idOf = (what: string): string => uuidFrom(what, individu_id)
  const akar_id = idOf('ditolak')
  await askForShelter(register, individu_id)
  const who = { kanal: 'web', individu_id, nama_lengkap, tanggal_lahir: null, kode_desa: DESA }
  const report = { ...who, jalur: 'laporan_khusus', kolom: 'pembayaran', benar: 'Uangnya dipotong.' }
  await take(register, idOf('keliru'), 'warga', submitPerubahan, report)
  const said = { akar_id, kanal: 'web', isi: 'Diminta uang.' }
  const complaint = { ...said, kode_desa: DESA, jenis_pengaduan: 'suap' }
  const sender = { ...actor('warga'), perkara: [akar_id, idOf('aduan')] }
  await take(register, idOf('aduan'), sender, submitPengaduan, complaint)
  await take(register, idOf('keberatan'), holderOf(akar_id), submitKeberatan, { ...said, tersegel: 'ya' })
}

/** An officer changes the mother's number. Then her request for a safe house is answered. */
async function answerByPhone(register: Register, asks: boolean): Promise<void> {
  const { individu_id } = MOTHER
  await recordPhone(register, individu_id, OLD_PHONE)
  await register.work()
  await act(register, 'sistem', (a) =>
    saveTarget(a, [{ individu_id, kode_kabkota: '3201', nomor: '6281200000076' }]),
  )
  await followPhone(register.setara, actor('sistem'), { individu_id })
  if (asks)
    await take(register, uuidFrom('tempat aman', individu_id), 'budi', closePelayanan, {
      kata: 'Rumah aman penuh.',
    })
}
