import { checkJawaban } from '../../../src/benefits/jawaban/check-jawaban.ts'
import { continueJawaban } from '../../../src/benefits/jawaban/jawaban-jobs.ts'
import { recordJawaban } from '../../../src/benefits/jawaban/record-jawaban.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { createFamily, listOf, nextVillage } from '../aid/jawaban.ts'
import type { Prepare } from './occasion.ts'
import { act, actor, runWithout } from '../regency.ts'

type Occasion = Parameters<Prepare>[0]

/** A list of a village that leaves out a recipient without NIK, which is a task. `isNew`: it names a new recipient. */
async function fileOf({ regency, periode, hari }: Occasion, isNew = false) {
  const wilayah = nextVillage()
  const listed = await createFamily(regency, `Tercantum ${periode}`, wilayah, {
    ...(!isNew && { program: 'PKH' }),
    head: { terdaftar_sejak: '2026-01' },
  })
  await createFamily(regency, `Tanpa nomor ${periode}`, wilayah, { program: 'PKH', head: { nik: null } })
  const berkas_jawaban = await regency.setara.berkas.put(Buffer.from(listOf(listed)), 'expires')
  return { cakupan: 'lengkap', program_jawaban: 'PKH', wilayah, tanggal_jawaban: hari, berkas_jawaban }
}

async function compared(at: Occasion, isNew = true): Promise<string> {
  const sent = { ...(await fileOf(at, isNew)), peristiwa_id: uuidFrom('jawaban', at.periode) }
  await runWithout(at.regency)
  await act(at.regency, 'budi', (a) => checkJawaban.call(a, sent))
  return sent.peristiwa_id
}

async function applied(at: Occasion, isNew = true): Promise<string> {
  const jawaban_id = await compared(at, isNew)
  const sent = {
    peristiwa_id: uuidFrom('catat', jawaban_id),
    jawaban_id,
    nomor_dokumen: '12/HUK/2026',
    tanggal_dokumen: at.hari,
  }
  for (const who of ['budi', 'hendra'] as const)
    await act(at.regency, who, (a) => recordJawaban.call(a, sent))
  await continueJawaban(at.regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  return jawaban_id
}

/** What the acts on the ministry's answer ask for. */
export const JAWABAN_INPUTS: Readonly<Record<string, Prepare>> = {
  checkJawaban: fileOf,
  async typeJawaban({ regency, periode, hari }) {
    const { individu_id } = await createFamily(regency, `Diketik ${periode}`, nextVillage())
    return { individu_id, program_jawaban: 'PKH', tanggal_jawaban: hari }
  },
  recordJawaban: async (at) => ({ jawaban_id: await compared(at) }),
  takeBackJawaban: async (at) => ({ jawaban_id: await applied(at) }),
  closeTugasJawaban: async (at) => ({ tugas_id: await applied(at, false), nomor_tugas: 1 }),
}
