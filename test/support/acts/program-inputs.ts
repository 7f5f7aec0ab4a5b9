import { getFileStore } from '../../../src/platform/audit/act.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { nextPeriode } from '../../../src/core/periode/wib.ts'
import { proposeAct } from '../../../src/core/perkara/approval/usul-store.ts'
import { DAERAH_INPUTS } from '../aid/daerah.ts'
import { FINDING_INPUTS } from './finding-inputs.ts'
import { prepareMonth, send } from '../aid/ministry.ts'
import { idOfMitra, IZIN } from '../aid/mitra.ts'
import type { Occasion, Prepare } from './occasion.ts'
import { createPenerima } from '../aid/recipients.ts'
import { act, createCitizen, DESA } from '../regency.ts'
import { SALINAN_INPUTS } from './salinan.ts'
import { sendOffice } from '../cases.ts'
import { recordKepesertaan } from '../../../src/records/individu/aid/record-kepesertaan.ts'
import { openRancangan } from '../../../src/benefits/program/rancangan/open-rancangan.ts'
import { publishProgram } from '../../../src/benefits/program/publish/publish-program.ts'
import { tellKematian } from '../../../src/records/padan/kematian/settle-kematian.ts'
import { confirmCatatan } from '../../../src/benefits/pembayaran/catatan/decide-catatan.ts'
import { reportDeath } from '../records/kematian.ts'
import { ORDER_INPUTS } from './order-inputs.ts'

const BOGOR = { kode_kabkota: '3201' }
const MONTH = { benih: 'benih-uji', kuota: 1, dasar: 'SK 9/2026' }

/** A family about whose aid a note waits. */
async function noteOf({ regency, periode, hari }: Occasion, name: string) {
  const { individu_id, keluarga_id } = await createCitizen(regency, `Catatan ${name} ${periode}`)
  const said = { program_bantuan: 'PKH', status_kepesertaan: 'ikut', mulai: hari, bukti: 'Kartunya.' }
  await sendOffice(regency, 'budi', recordKepesertaan, { peristiwa_id: keluarga_id, individu_id, ...said })
  return { catatan_dipilih: [keluarga_id] }
}

/** A draft of the ministry that is open to comments. `isDecided`: it is published already, without a reason. */
async function draftOf({ regency, periode }: Occasion, isDecided: boolean) {
  const angka_baru = `jumlah: ${periode.replace('-', '')}${Number(isDecided)}`
  const change = { kode_program: 'PBI', periode: nextPeriode(periode), angka_baru }
  const rancangan_id = uuidFrom('rancangan', angka_baru)
  const asked = { sebab_rancangan: 'Biaya berobat naik.', tanggapan_sampai: `${periode}-28` }
  await send(regency, 'ratna', openRancangan, { ...change, ...asked, peristiwa_id: rancangan_id })
  if (isDecided)
    for (const who of ['ratna', 'lestari'] as const)
      await send(regency, who, publishProgram, { ...change, dasar: 'SK 9/2026' })
  return {
    rancangan_id,
    jawaban_rancangan: 'Semua pendapat sudah dibaca.',
    sebab_dini: 'Anggarannya mendesak.',
  }
}

/** What the acts about programmes, monthly decisions and other systems need (office-inputs.ts). */
export const PROGRAM_INPUTS: Readonly<Record<string, Prepare>> = {
  async recordPembayaran({ regency, periode, hari }) {
    const table = `nik,program,periode,keadaan,tanggal,jumlah,lewat\n3201015708610001,PKH,${periode},SI,${hari},,\n`
    return { berkas_pembayaran: await getFileStore(regency.setara).put(Buffer.from(table), 'expires') }
  },
  async takePenerima({ regency, periode }) {
    await regency.testDb.owner.query(
      `insert into penetapan_program (periode, program, kuota, dipegang, penerima, kode_kabkota)
       values ($1, 'BLT_DESA', 0, 0, 0, '3201')`,
      [periode],
    )
    return { program: 'BLT_DESA', periode }
  },
  async decideSusulan({ regency, periode }) {
    const { individu_id } = await createCitizen(regency, `Terutang ${periode}`)
    await reportDeath(regency, individu_id)
    await regency.testDb.owner.query(
      `insert into kelayakan_utang (individu_id, program, dari, sampai, kematian_id, kode_kabkota)
       select individu_id, 'BPNT', $2, $2, kematian_id, kode_kabkota from kematian where individu_id = $1`,
      [individu_id, periode],
    )
    return { individu_id, program: 'BPNT', periode }
  },
  async decideSusulanBulk({ regency, periode }) {
    const { individu_id } = await createCitizen(regency, `Terutang bersama ${periode}`)
    await reportDeath(regency, individu_id)
    await regency.testDb.owner.query(
      `insert into kelayakan_utang (individu_id, program, dari, sampai, kematian_id, kode_kabkota)
       select individu_id, 'BPNT', $2, $2, kematian_id, kode_kabkota from kematian where individu_id = $1`,
      [individu_id, periode],
    )
    const alive = { individu_id, arah: 'hidup', sumber: 'keluarga', bukti: 'Ia datang ke loket.' }
    await send(regency, 'rina', tellKematian, alive)
    await send(regency, 'hendra', confirmCatatan, { catatan_dipilih: [uuidFrom('hidup', individu_id)] })
    const round = { program: 'BPNT', periode, sebab_susulan: 'lama', jumlah_susulan: 10 }
    return { ...round, keterangan_temuan: 'Belum pernah dibayar.' }
  },
  takeBnba: () => ({ saringan_bnba: 'unit=keluarga', kolom_bnba: ['nama', 'nik'] }),
  confirmCatatan: (at) => noteOf(at, 'disetujui'),
  refuseCatatan: (at) => noteOf(at, 'ditolak'),
  ...DAERAH_INPUTS,
  ...FINDING_INPUTS,
  ...ORDER_INPUTS,
  ...SALINAN_INPUTS,
  traceDaftar: () => ({ potongan: `K7QF93MX-${'0'.repeat(32)}` }),
  recordKuota: ({ periode }) => ({ ...BOGOR, periode }),
  publishProgram: ({ periode }) => ({
    ...{ kode_program: 'BPNT', periode: nextPeriode(periode) },
    // another amount each month, so that something changes
    angka_baru: `jumlah: ${periode.replace('-', '')}`,
  }),
  openRancangan: ({ periode }) => ({
    ...{
      kode_program: 'BPNT',
      periode: nextPeriode(periode),
      angka_baru: `jumlah: ${periode.replace('-', '')}`,
    },
    ...{ sebab_rancangan: 'Harga beras naik sejak tahun lalu.', tanggapan_sampai: `${periode}-25` },
  }),
  answerRancangan: (at) => draftOf(at, false),
  explainRancangan: (at) => draftOf(at, true),
  promiseBenih: ({ periode }) => ({ periode }),
  async openBenih({ regency, periode }) {
    await prepareMonth(regency, { ...MONTH, periode })
    return { periode, benih: 'benih-uji' }
  },
  previewMonth: ({ periode }) => ({ periode }),
  async repeatList({ regency, periode }) {
    await createPenerima(regency, DESA, periode, [])
    return { periode, ...BOGOR }
  },
  async determineMonth({ regency, periode }) {
    await prepareMonth(regency, { ...MONTH, periode })
    return { periode }
  },
  async correctMonth({ regency, periode }) {
    await createPenerima(regency, DESA, periode, [])
    return { periode, kabkota_daftar: BOGOR.kode_kabkota }
  },
  decideDaftar: () => BOGOR,
  async refuseUsul({ regency, periode }) {
    const usul_id = uuidFrom('usul', periode)
    const proposed = { noun: 'individu', tindakan: 'openDarurat', input: { peristiwa_id: usul_id } }
    await act(regency, 'sri', (a) => proposeAct(a, proposed))
    return { usul_id }
  },
  recordMitra: ({ periode, hari }) => ({ ...IZIN, kode_mitra: `mitra-${periode}`, hari_terakhir: hari }),
  renewKunciMitra: async ({ regency, periode, isStandIn }) => ({
    mitra_id: await idOfMitra(regency, `mitra-${periode}`, isStandIn),
  }),
  stopMitra: async ({ regency, periode }) => ({ mitra_id: await idOfMitra(regency, `mitra-${periode}`) }),
}
