import type { Matter } from '../../../src/administration/tugas/matters.ts'
import { getJawaban } from '../../../src/benefits/jawaban/jawaban-store.ts'
import { countStops } from '../../../src/benefits/jawaban/jawaban.ts'
import { findTasks } from '../../../src/benefits/jawaban/tasks.ts'
import { chooseBerkasBpjs } from '../../../src/benefits/pbi/bpjs/deliver-bpjs.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { findUnranked } from '../../../src/records/individu/ranking/unranked-store.ts'
import { BUPATI, readSurat, sign } from '../aid/pengesahan.ts'
import { act } from '../regency.ts'
import { BUKTI } from '../years/life-events.ts'
import { type Officer, signIn } from '../years/office.ts'
import { HOME } from '../years/story.ts'
import { feedInsurer, payArrears } from './feed-outside.ts'
import { createDokumen, getRow, type Handler, linkedId, queryOf, upload, type World } from './world.ts'

const OWED = {
  putusan_susulan: 'terutang',
  keterangan_temuan: 'Bank membenarkan bahwa uangnya tidak sampai.',
}

/** From freezing the list to the bank's report. */
export const MONTH_HANDLERS: Readonly<Record<string, Handler>> = {
  bekukan: ({ office }, nama, matter) =>
    office.post(nama, 'pengesahan/freezeBatch', {
      ...queryOf(matter),
      penjelasan: 'Pabrik baru memberi pekerjaan tetap.',
    }),
  cetak_surat: ({ office }, nama, matter) =>
    office.post(nama, 'pengesahan/printSurat', {
      ...queryOf(matter),
      penandatangan_id: BUPATI,
      nomor_surat: `460/${linkedId(matter).slice(0, 8)}`,
      tanggal_surat: office.today,
    }),
  tanda_tangan: ({ office }, _, matter) => readSurat(office.regency, linkedId(matter)),
  async unggah_surat(world, _, matter) {
    const pengesahan_id = linkedId(matter)
    const berkas = await upload(world, sign(await readSurat(world.office.regency, pengesahan_id)))
    const batch = await getRow(
      world,
      'select kode_cek from pengesahan where pengesahan_id = $1',
      pengesahan_id,
    )
    // not the verifier who has decided its cases
    await world.office.post('sri', 'pengesahan/recordPengesahan', {
      ...batch,
      pengesahan_id,
      berkas,
      tanda_tangan: 'elektronik',
    })
  },
  siapkan_berkas: ({ office }, nama, matter) =>
    office.post(nama, 'penyerahan/preparePenyerahan', { ...queryOf(matter), kode_kabkota: HOME }),
  serahkan_berkas: ({ office }, nama, { href }) => office.get(nama, href),
  tanda_terima: (world, nama, matter) =>
    world.office.post(nama, 'penyerahan/recordPenyerahan', { ...queryOf(matter), ...createDokumen(world) }),
  async catat_jawaban(world, nama, matter) {
    const { office } = world
    const jawaban_id = linkedId(matter)
    const jumlah_berhenti = countStops(
      await act(office.regency, signIn(nama), (own) => getJawaban(own, jawaban_id)),
    )
    await office.post(nama, 'jawaban/recordJawaban', {
      jawaban_id,
      jumlah_berhenti,
      penegasan_jawaban: 'Sudah dipastikan lewat telepon.',
      ...createDokumen(world),
    })
  },
  async sisa_jawaban({ office, listed }, nama, { individu_id }) {
    const open = await act(office.regency, signIn(nama), (own) => findTasks(own, listed.length))
    const task = open.find((one) => one.individu_id === individu_id)
    await office.post(nama, 'jawaban/closeTugasJawaban', {
      tugas_id: task?.jawaban_id,
      nomor_tugas: task?.nomor,
      hasil_tugas: BUKTI,
    })
  },
  async bpjs(world, nama, { drawn }) {
    // asked for an overdue answer, BPJS gives it
    if (drawn !== undefined) return feedInsurer(world)
    const files = await act(world.office.regency, signIn(nama), chooseBerkasBpjs)
    for (const { value: berkas_bpjs_id } of files)
      await world.office.post(nama, 'peserta/deliverBerkasBpjs', { berkas_bpjs_id, ...createDokumen(world) })
  },
  mutasi_bpjs: ({ office }, nama) => office.post(nama, 'peserta/reportMutasi', { kode_kabkota: HOME }),
  tanya_desil: ({ office }, nama) => office.post(nama, 'desil/askDesil', {}),
  async desil({ office, listed }, nama) {
    const waiting = await act(office.regency, signIn(nama), (own) => findUnranked(own, listed.length))
    // the same four deciles as in the imported file
    for (const [at, { individu_id }] of waiting.entries())
      await office.post(nama, 'desil/rankKeluarga', {
        individu_id,
        desil: 1 + (at % 4),
        sumber_desil: 'DTSEN',
      })
  },
  temuan_bayar: answerFindings,
  tanya_penyalur: answerFindings,
  susulan: (world, _, matter) =>
    payArrears(world, programOf(matter), queryOf(matter)['periode'] ?? world.office.periode),
  susulan_lama: ({ office }, nama, matter) =>
    office.post(nama, 'penerima/decideSusulan', { ...queryOf(matter), ...OWED }),
  susulan_tahap: ({ office }, nama, matter) =>
    office.post(nama, 'penerima/decideSusulanBulk', {
      ...queryOf(matter),
      ...OWED,
      jumlah_susulan: matter.jumlah,
    }),
}

/** Each finding costs its minutes, and one answer goes to the head for all of a cause. */
async function answerFindings({ office }: World, nama: Officer, matter: Matter): Promise<void> {
  const { periode, jenis: jenis_temuan } = queryOf(matter)
  const peristiwa_id = uuidFrom(matter.href, office.today)
  const sent = await office.query('select from usul_tindakan where usul_id = $1', peristiwa_id)
  if (sent.length > 0) return
  await office.post(nama, 'pembayaran/resolveTemuan', {
    peristiwa_id,
    program: programOf(matter),
    periode,
    jenis_temuan,
    jawaban_temuan: 'dibawa',
    keterangan_temuan: 'Bank sudah disurati.',
  })
}

function programOf({ href }: Matter): string {
  return /program[/=](\w+)/.exec(href)?.[1] ?? ''
}
