import assert from 'node:assert/strict'
import sharp from 'sharp'
import { addPenerima } from '../../../src/benefits/anggaran/add-penerima.ts'
import { createAnggaran, createMendadak } from '../../../src/benefits/anggaran/create-anggaran.ts'
import { freezeKeputusan } from '../../../src/benefits/anggaran/freeze-keputusan.ts'
import { attachTandaTerima } from '../../../src/benefits/anggaran/foto/attach-sheet.ts'
import { openTahap, openTahapDesa } from '../../../src/benefits/anggaran/open-tahap.ts'
import { findServed, getState } from '../../../src/benefits/anggaran/own-anggaran.ts'
import { recordKeputusan } from '../../../src/benefits/anggaran/record-keputusan.ts'
import { endPenerima } from '../../../src/benefits/anggaran/change-penerima.ts'
import { takeHanded } from '../../../src/core/perkara/act.ts'
import { sealIndividu } from '../../../src/records/individu/protection/seal-individu.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { sendOffice } from '../cases.ts'
import { createFamily } from './jawaban.ts'
import { reportDeath } from '../records/kematian.ts'
import type { Occasion, Prepare } from '../acts/occasion.ts'
import { act, actor, DESA, type OfficerName, type Regency } from '../regency.ts'
import { createPasangan, mergePasangan } from '../records/pasangan.ts'
import { addPeriode, dateOf } from '../../../src/core/periode/wib.ts'
import { recordTunai } from '../../../src/benefits/anggaran/record-tunai.ts'
import { drawRecipients } from '../../../src/benefits/anggaran/sampel/draw-recipients.ts'
import { listDrawn } from '../../../src/benefits/anggaran/sampel/sampel-store.ts'
import type { Step } from '../../../src/core/perkara/steps.ts'
import { addPeople } from '../../../src/intake/kejadian/add-people.ts'
import { kejadian } from '../../../src/intake/kejadian/steps.ts'
import { beginCase } from '../acts/first-case.ts'

/** The form of a programme that pays each family Rp300,000 a month. */
export function termsOf(tahun_anggaran: number) {
  return {
    nama_program: 'Bantuan Uji',
    tahun_anggaran,
    untuk_siapa: 'keluarga',
    nilai_tahap: 300_000,
    bulan_pertama: 1,
    bulan_tahap: 1,
    jumlah_tahap: 12,
    pagu_program: 36_000_000,
    disalurkan: 'tunai',
    sumber_dana: 'Anggaran sendiri',
  }
}

const STAGES = ['kosong', 'draf', 'beku', 'sah'] as const

const yearOf = ({ periode }: Occasion): number => Number(periode.slice(0, 4))

/** A programme with one family, at a stage. Rina's is her village's. */
export async function prepareAnggaran(
  at: Occasion,
  stage: (typeof STAGES)[number],
  owner: OfficerName = 'budi',
) {
  const { regency, periode, hari } = at
  const anggaran_id = uuidFrom('anggaran', owner, periode)
  const idOf = (step: string) => ({ anggaran_id, peristiwa_id: uuidFrom(anggaran_id, step) })
  const { individu_id, nik } = await createFamily(regency, `Penerima ${owner} ${periode}`, DESA)
  const reached = STAGES.indexOf(stage)
  await sendOffice(regency, owner, createAnggaran, { ...termsOf(yearOf(at)), peristiwa_id: anggaran_id })
  if (reached >= 1)
    await sendOffice(regency, owner, addPenerima, { ...idOf('nama'), calon_dipilih: [individu_id] })
  if (reached >= 2) await sendOffice(regency, owner, freezeKeputusan, idOf('beku'))
  const { frozen, anggaran } = await act(regency, owner, async (own) =>
    getState(own, (await findServed(own, anggaran_id)) ?? assert.fail()),
  )
  const paper = { draf_id: frozen?.sidik, nomor_sk: 'SK 1/uji', tanggal_sk: hari, tanggal_musdes: hari }
  if (reached >= 3)
    for (const officer of [owner, owner === 'rina' ? 'darma' : 'hendra'] as const)
      await sendOffice(regency, officer, recordKeputusan, { ...idOf('sah'), ...paper })
  return { anggaran_id, program: anggaran.program, sk_id: frozen?.sk_id, individu_id, nik, paper }
}

export interface Made {
  anggaran_id: string
  program: string
}

type Owner = 'budi' | 'rina'

/** A programme of 2026, unless `terms` say otherwise, whose first decree names these people. Rina's is her village's. */
export async function decreeFor(
  regency: Regency,
  owner: Owner,
  people: readonly { individu_id: string }[],
  terms: object = {},
): Promise<Made> {
  const anggaran_id = uuidFrom('anggaran', owner, JSON.stringify(terms))
  await sendOffice(regency, owner, createAnggaran, { ...termsOf(2026), ...terms, peristiwa_id: anggaran_id })
  const calon_dipilih = people.map(({ individu_id }) => individu_id)
  await sendOffice(regency, owner, addPenerima, {
    anggaran_id,
    peristiwa_id: uuidFrom(anggaran_id, 'nama'),
    calon_dipilih,
  })
  return signDraft(regency, owner, { anggaran_id })
}

/** Freezes a programme's draft, and has two officers record its decree. */
export async function signDraft(
  regency: Regency,
  owner: Owner,
  { anggaran_id }: Pick<Made, 'anggaran_id'>,
  more: object = {},
  whileWaiting?: () => Promise<void>,
): Promise<Made> {
  const { anggaran, signed, hari } = await act(regency, owner, async (own) => ({
    ...(await getState(own, (await findServed(own, anggaran_id)) ?? assert.fail())),
    hari: dateOf(own.now),
  }))
  const nomor_sk = `SK ${signed.length + 1}/uji`
  const idOf = (step: string) => ({ anggaran_id, peristiwa_id: uuidFrom(anggaran_id, nomor_sk, step) })
  const { draf_id } = await act(regency, owner, (own) => takeHanded(own, freezeKeputusan, idOf('beku')))
  const paper = { ...idOf('sah'), draf_id, nomor_sk, tanggal_sk: hari, tanggal_musdes: hari, ...more }
  await sendOffice(regency, owner, recordKeputusan, paper)
  await whileWaiting?.()
  await sendOffice(regency, owner === 'rina' ? 'darma' : 'hendra', recordKeputusan, paper)
  return { anggaran_id, program: anggaran.program }
}

/** Two records in one decree may be one person. Returns their pair. */
export async function listAlike(at: Occasion, nama = 'Mirip'): Promise<string> {
  const { regency, periode } = at
  const one = await createFamily(regency, `${nama} ${periode}`, DESA)
  const other = await createFamily(regency, `${nama}h ${periode}`, DESA, { head: { nik: null } })
  await decreeFor(regency, 'budi', [one, other], {
    tahun_anggaran: yearOf(at),
    nama_program: `${nama} ${periode}`,
  })
  return createPasangan(regency, one.individu_id, other.individu_id)
}

/** A disaster with one household on its list. Returns the event. */
export async function listEvacuee({ regency, periode }: Occasion): Promise<string> {
  const kejadian_id = await beginCase(regency, kejadian, kejadian.steps[0] as Step, `Gempa ${periode}`)
  const list = { kejadian_id, kode_desa: DESA, orang: [{ nama_lengkap: `Pengungsi ${periode}` }] }
  await sendOffice(regency, 'asep', addPeople, { ...list, peristiwa_id: uuidFrom(kejadian_id, 'tenda') })
  return kejadian_id
}

/** They turn out to be. */
export async function listTwice(at: Occasion): Promise<void> {
  await mergePasangan(at.regency, await listAlike(at, 'Ganda'))
}

/** A village's decree waits for its second officer. */
export async function recordForVillage(at: Occasion): Promise<void> {
  const { anggaran_id, paper } = await prepareAnggaran(at, 'beku', 'rina')
  await sendOffice(at.regency, 'rina', recordKeputusan, {
    ...paper,
    anggaran_id,
    peristiwa_id: uuidFrom(anggaran_id, 'sah'),
  })
}

/** A village opens a round whose recipient has died. */
export async function openForDead(at: Occasion): Promise<void> {
  const { anggaran_id, individu_id } = await prepareAnggaran(at, 'sah', 'rina')
  await reportDeath(at.regency, individu_id)
  await sendOffice(at.regency, 'rina', openTahapDesa, {
    anggaran_id,
    peristiwa_id: uuidFrom(anggaran_id, 'tahap'),
    nomor_tahap: 1,
  })
}

/** A village ends the aid of somebody who has been sealed. */
export async function dropSealed(at: Occasion): Promise<void> {
  const { regency } = at
  const { anggaran_id, individu_id, paper } = await prepareAnggaran(at, 'sah', 'rina')
  const idOf = (step: string) => ({ anggaran_id, peristiwa_id: uuidFrom(anggaran_id, 'dicoret', step) })
  await sendOffice(regency, 'budi', sealIndividu, {
    peristiwa_id: individu_id,
    individu_id,
    diminta_oleh: 'diri',
  })
  await sendOffice(regency, 'rina', endPenerima, { ...idOf('nama'), tercantum_id: individu_id })
  const { draf_id } = await act(regency, 'rina', (own) => takeHanded(own, freezeKeputusan, idOf('beku')))
  for (const officer of ['rina', 'darma'] as const)
    await sendOffice(regency, officer, recordKeputusan, {
      ...idOf('sah'),
      ...paper,
      draf_id,
      nomor_sk: 'SK 2/uji',
    })
}

/** A village ticked somebody off last month, and this month's sample is drawn. */
export async function drawPaid({ regency, periode, hari }: Occasion): Promise<void> {
  const before = addPeriode(periode, -1)
  const tanggal_serah = `${before}-28`
  await regency.testDb.setJam(`${tanggal_serah}T09:00:00+07:00`)
  const payee = await createFamily(regency, `Diundi ${periode}`, DESA)
  const [tahun_anggaran, bulan_pertama] = before.split('-').map(Number)
  const { anggaran_id } = await decreeFor(regency, 'rina', [payee], {
    nama_program: `Tunai ${before}`,
    tahun_anggaran,
    bulan_pertama,
    jumlah_tahap: 1,
  })
  const idOf = (step: string) => ({ anggaran_id, peristiwa_id: uuidFrom(anggaran_id, step) })
  await sendOffice(regency, 'rina', openTahapDesa, { ...idOf('tahap'), nomor_tahap: 1 })
  const penerima_tunai = [{ tercantum_id: payee.individu_id, hasil_tunai: 'diserahkan' }]
  await sendOffice(regency, 'rina', recordTunai, {
    ...idOf('tunai'),
    periode: before,
    tanggal_serah,
    penerima_tunai,
  })
  await regency.testDb.setJam(`${hari}T09:00:00+07:00`)
  await drawRecipients(regency.setara, actor('sistem'))
}

/** A picture in base64, in which the camera has noted its make. */
export async function photographSheet(background = 'white'): Promise<string> {
  const picture = sharp({ create: { width: 60, height: 40, channels: 3, background } })
  return (
    await picture
      .withExif({ IFD0: { Make: 'Kamera Rina' } })
      .jpeg()
      .toBuffer()
  ).toString('base64')
}

type Prepared = Awaited<ReturnType<typeof prepareAnggaran>>

function inputAt(
  stage: (typeof STAGES)[number],
  more: (made: Prepared, at: Occasion) => object = () => ({}),
  owner?: OfficerName,
): Prepare {
  return async (at) => {
    const made = await prepareAnggaran(at, stage, owner)
    return { anggaran_id: made.anggaran_id, tercantum_id: made.individu_id, ...more(made, at) }
  }
}

/** What the acts of programmes made by form need (office-inputs.ts). */
export const ANGGARAN_INPUTS: Readonly<Record<string, Prepare>> = {
  createAnggaran: async (at) => termsOf(yearOf(at)),
  createMendadak: async (at) => termsOf(yearOf(at)),
  updateAnggaran: inputAt('kosong', (_, at) => termsOf(yearOf(at))),
  discardAnggaran: inputAt('draf'),
  addPenerima: inputAt('kosong', ({ individu_id }) => ({ calon_dipilih: [individu_id] })),
  uploadPenerima: inputAt('kosong', ({ nik }) => ({ tabel: `nik\n${nik}\n` })),
  changePenerima: inputAt('sah', () => ({ nilai_penerima: 200_000 })),
  endPenerima: inputAt('sah'),
  dropPenerima: inputAt('draf'),
  freezeKeputusan: inputAt('draf'),
  reopenKeputusan: inputAt('beku'),
  recordKeputusan: inputAt('beku', ({ paper }) => paper),
  openTahap: inputAt('sah', () => ({ nomor_tahap: 1 })),
  openTahapDesa: inputAt('sah', () => ({ nomor_tahap: 1 }), 'rina'),
  async recordTunai(at) {
    const { anggaran_id, individu_id } = await prepareAnggaran(at, 'sah')
    const round = { anggaran_id, peristiwa_id: uuidFrom(anggaran_id, 'tahap'), nomor_tahap: 1 }
    for (const officer of ['budi', 'hendra'] as const) await sendOffice(at.regency, officer, openTahap, round)
    const penerima_tunai = [{ tercantum_id: individu_id, hasil_tunai: 'diserahkan' }]
    return { anggaran_id, periode: `${yearOf(at)}-01`, tanggal_serah: at.hari, penerima_tunai }
  },
  attachTandaTerima: prepareSheet,
  async withdrawTandaTerima(at) {
    const sheet = await prepareSheet(at)
    const { program, periode } = sheet
    await sendOffice(at.regency, 'budi', attachTandaTerima, {
      ...sheet,
      peristiwa_id: uuidFrom(program, 'foto'),
    })
    return { program, periode, nomor_foto: 1 }
  },
  async answerSampel(at) {
    await drawPaid(at)
    const [drawn] = await act(at.regency, 'budi', listDrawn)
    return { jawaban_sampel: [{ sampel_id: drawn?.sampel_id, kata_penerima: 'tidak' }] }
  },
  async grantKejadian(at) {
    const anggaran_id = uuidFrom('darurat', at.periode)
    const { nama_program, tahun_anggaran, pagu_program, sumber_dana } = termsOf(yearOf(at))
    const form = { nama_program, tahun_anggaran, pagu_program, sumber_dana }
    await sendOffice(at.regency, 'budi', createMendadak, { ...form, peristiwa_id: anggaran_id })
    const kejadian_id = await listEvacuee(at)
    const terdata_sampai = await act(at.regency, 'budi', async ({ now }) => now.toISOString())
    return { kejadian_id, anggaran_id, nilai_bantuan: 500_000, dihitung_per: 'keluarga', terdata_sampai }
  },
  async grantBantuan(at) {
    const anggaran_id = uuidFrom('mendadak', at.periode)
    const { nama_program, tahun_anggaran, pagu_program, sumber_dana } = termsOf(yearOf(at))
    const form = { nama_program, tahun_anggaran, pagu_program, sumber_dana }
    await sendOffice(at.regency, 'budi', createMendadak, { ...form, peristiwa_id: anggaran_id })
    const { individu_id } = await createFamily(at.regency, `Terbakar ${at.periode}`, DESA)
    return { anggaran_id, individu_id, nilai_bantuan: 500_000, nomor_permohonan: '470/1' }
  },
}

async function prepareSheet(at: Occasion) {
  const { anggaran_id, program } = await prepareAnggaran(at, 'sah')
  const round = { anggaran_id, peristiwa_id: uuidFrom(anggaran_id, 'tahap'), nomor_tahap: 1 }
  for (const officer of ['budi', 'hendra'] as const) await sendOffice(at.regency, officer, openTahap, round)
  return { program, periode: `${yearOf(at)}-01`, desa_lembar: DESA, foto_lembar: await photographSheet() }
}
