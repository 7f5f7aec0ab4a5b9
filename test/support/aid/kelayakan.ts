import { handKabar } from '../../../src/administration/surat/hand-kabar.ts'
import { answerKelayakan, assessKelayakan } from '../../../src/benefits/kelayakan/assess-kelayakan.ts'
import { confirmKelayakan } from '../../../src/benefits/kelayakan/end-kelayakan.ts'
import { openKelayakan } from '../../../src/benefits/kelayakan/open-kelayakan.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { freeze, print, sign, upload } from './pengesahan.ts'
import { recordPengesahan } from '../../../src/benefits/pengesahan/record-pengesahan.ts'
import type { CaseAct, CaseInput } from '../../../src/core/perkara/act.ts'
import { takeAll } from '../../../src/core/perkara/take.ts'
import { actOn, createCase, sendOffice, WELL_OFF, type Who } from '../cases.ts'
import { type Month, playMonth } from './ministry.ts'
import { actor, type Citizen, createCitizen, DESA, listCitizen, type Regency } from '../regency.ts'
import { storeEarlier } from './catatan-bantuan.ts'

export const NOVEMBER: Month = {
  ...{ periode: '2026-11', benih: 'padi menguning', dasar: 'Kepmensos 210/HUK/2026', kuota: 100 },
}
export const individuOf = (nama: string) => uuidFrom('individu', nama)

/** Families that receive Sembako since November: each of these people is a family. */
export async function createRecipients(regency: Regency, names: readonly string[]): Promise<void> {
  const { owner } = regency.testDb
  for (const nama of names) {
    await createCase(regency, nama, 'lolos')
    await owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
       values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
      [uuidFrom('keluarga', nama)],
    )
  }
  await owner.query('update individu set nik_bi = sha256(individu_id::text::bytea) where nik_bi is null')
  await playMonth(regency, NOVEMBER)
}

/** Somebody in the register whose family receives Sembako, before any month is decided. */
export async function createRecipient(regency: Regency, nama: string): Promise<Citizen> {
  const warga = await createCitizen(regency, nama)
  await listCitizen(regency, warga.individu_id, '2026-10')
  await giveAid(regency, nama, 'BPNT')
  return warga
}

/** The family of this person receives a programme by the lists of others. */
export async function giveAid(regency: Regency, nama: string, program: string): Promise<void> {
  const fact = { program, status: 'ikut', sumber: 'siks', tanggal_sumber: '2026-10-01' } as const
  const whose = { individu_id: null, keluarga_id: uuidFrom('keluarga', nama), kode_kabkota: DESA.slice(0, 4) }
  await storeEarlier(regency, [{ ...fact, ...whose, kepesertaan_id: uuidFrom('bantuan', nama, program) }])
}

/** Takes a step of a case through its own act. */
export function take(
  regency: Regency,
  perkara_id: string,
  who: Who,
  declared: CaseAct,
  input: Partial<CaseInput> & Readonly<Record<string, unknown>>,
) {
  const ke = input.ke ?? Object.keys(declared.ke)[0] ?? ''
  const peristiwa_id = uuidFrom(perkara_id, declared.tindakan, ke, JSON.stringify(input))
  return actOn(regency, perkara_id, who, (a) =>
    takeAll(a, declared, [{ perkara_id, peristiwa_id, ...input, ke }]),
  )
}

/** A verifikator has somebody's eligibility examined. The id of the case is derived from the name. */
export async function examine(
  regency: Regency,
  nama: string,
  program: string = 'BPNT',
  sumber_kelayakan = 'lapangan',
): Promise<string> {
  const perkara_id = uuidFrom('kelayakan', nama, program)
  const said = { individu_id: individuOf(nama), program, sumber_kelayakan, bukti: 'Ada mobil di halaman.' }
  await take(regency, perkara_id, 'sri', openKelayakan, said)
  return perkara_id
}

/** The desk check proposes that the person leaves. */
export const propose = (regency: Regency, perkara_id: string) =>
  take(regency, perkara_id, 'budi', assessKelayakan, { ke: 'diusulkan_tidak_layak', ...WELL_OFF })

export const confirm = (regency: Regency, perkara_id: string, ke = 'disetujui', who: Who = 'hendra') =>
  take(regency, perkara_id, who, confirmKelayakan, { ke, ...(ke === 'disetujui' && WELL_OFF) })

export const answer = (regency: Regency, perkara_id: string, who: Who, kata: string) =>
  take(regency, perkara_id, who, answerKelayakan, { kata })

/** The village office hands over the waiting letter of this case. */
export async function handLetter(regency: Regency, perkara_id: string): Promise<void> {
  const { rows } = await regency.testDb.owner.query<{ kabar_id: string }>(
    "select kabar_id from kabar where perkara_id = $1 and status = 'antre'",
    [perkara_id],
  )
  const kabar_id = rows.map((row) => row.kabar_id)
  await sendOffice(regency, 'rina', handKabar, { peristiwa_id: uuidFrom(...kabar_id), kabar_id })
}

/** Freezes the month's list of people who leave, and endorses its letter. Returns the batch. */
export async function signLetter(regency: Regency, periode: string, hari: string): Promise<string> {
  const { pengesahan_id, kode_cek } = await freeze(regency, `keluar ${periode}`, {
    periode,
    kegiatan: 'kelayakan',
    penjelasan: 'Pabrik baru memberi pekerjaan tetap.',
  })
  const letter = await print(regency, pengesahan_id, { tanggal_surat: hari, nomor_surat: `461/${periode}` })
  const signed = {
    ...{ peristiwa_id: uuidFrom('sah', pengesahan_id), pengesahan_id, tanda_tangan: 'elektronik' },
    ...{ berkas: await upload(regency, sign(letter)), kode_cek },
  }
  await sendOffice(regency, 'sri', recordPengesahan, signed)
  await sendOffice(regency, actor('yanto', 'kepala_opd'), recordPengesahan, signed)
  return pengesahan_id
}
