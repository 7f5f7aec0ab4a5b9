import assert from 'node:assert/strict'
import { KABAR_PDF } from '../../../src/administration/surat/kabar-address.ts'
import { NEEDS } from '../../../src/core/form/need-question.ts'
import { dwellingOf } from '../../../src/demo/simulasi/month/visits.ts'
import { BUKTI } from '../years/life-events.ts'
import { drawFamily, getRow, type Handler, idOf, linkedId, queryOf } from './world.ts'
import { READING_PAGE } from '../../../src/intake/pertolongan/pertolongan.ts'
import { fieldsOf } from '../files/impor.ts'

/** Visits, answers and letters. */
export const FAMILY_HANDLERS: Readonly<Record<string, Handler>> = {
  async dibagikan(world, nama, { keluarga_id }) {
    const { office } = world
    const visit = await getRow(
      world,
      'select kunjungan_id from kunjungan_keluarga where hasil is null and keluarga_id = $1',
      keluarga_id,
    )
    await office.post(nama, 'kunjungan/recordKunjungan', {
      ...visit,
      hasil: 'ditemui',
      mulai: office.today,
      kriteria: dwellingOf(office.newId()),
    })
  },
  janji: ({ office }, nama, matter) =>
    office.post(nama, `perkara/${linkedId(matter)}/arrangeVisit`, {
      ke: 'daftar_akhir',
      hari_janji: office.today,
      juru_bahasa: 'Bu Imas',
      nama_pendamping: 'Pak Ujang',
    }),
  belum_terpenuhi: ({ office }, _, matter) =>
    office.post('asep', 'kunjungan/recordPertemuan', {
      perkara_id: linkedId(matter),
      hasil: 'ditemui',
      kunjungan: [{ tanggal: office.today, cara: 'kunjungan' }],
      terpenuhi: NEEDS,
      dijawab_sendiri: true,
    }),
  pengasuhan: ({ office }, nama, matter) =>
    office.post(nama, 'pengasuhan/recordPengasuhan', {
      individu_id: matter.individu_id,
      hasil_pengasuhan: 'diasuh',
      bukti: BUKTI,
    }),
  kuasa: ({ office }, nama, matter) =>
    office.post(nama, 'individu/recordKuasa', {
      individu_id: matter.individu_id,
      cara_terima: queryOf(matter)['cara_terima'] ?? 'sendiri',
      ditanya_sendirian: true,
    }),
  async penahanan(world, nama, { individu_id }) {
    const { office } = world
    const held = await office.query(
      `select from penahanan where individu_id = $1 and sebab = 'anak'`,
      individu_id,
    )
    assert.ok(held.length > 0, 'only the next list replaces a dead payee')
    const [guardian] = drawFamily(world, ({ members }) => !members[0]?.slip).members
    await office.post(nama, 'individu/recordKuasa', {
      individu_id,
      cara_terima: 'wali',
      wakil_id: idOf(world, guardian),
    })
  },
  ditanya({ office, residents }, nama, { individu_id }) {
    const born = residents.get(individu_id ?? '')?.tanggal_lahir ?? office.today
    const age = Number.parseInt(office.today, 10) - Number.parseInt(born, 10)
    const kelas_sekolah = Math.min(Math.max(age - 6, 1), 12)
    return office.post(nama, 'individu/recordSekolah', {
      individu_id,
      kelas_sekolah,
      mulai: office.today,
      bukti: BUKTI,
    })
  },
  async pesan(world, nama) {
    const oldest = await getRow(
      world,
      'select pertolongan_id from pertolongan where selesai is null and not bacaan order by tenggat',
    )
    await world.office.post(nama, 'pertolongan/answerPertolongan', {
      ...oldest,
      hasil_pertolongan: 'terhubung',
      catatan: 'Sudah ditelepon.',
    })
  },
  async bacaan({ office }, nama) {
    const { daftar_bacaan } = fieldsOf(await office.get(nama, READING_PAGE))
    await office.post(nama, 'pertolongan/recordBacaan', { daftar_bacaan })
  },
  surat_keputusan: ({ office }, nama) =>
    office.download(nama, `${KABAR_PDF}?untuk=desa&cetakan=${office.newId()}`),
  async kabar({ office }, nama, matter) {
    const { cetakan: printed, ...village } = queryOf(matter)
    const cetakan = printed ?? office.newId()
    if (!printed) await office.download(nama, `${KABAR_PDF}?${new URLSearchParams({ ...village, cetakan })}`)
    const letters = await office.query<{ surat_id: string }>(
      'select distinct surat_id from kabar where cetakan_id = $1',
      cetakan,
    )
    await office.post(nama, 'kabar/handCetakan', {
      ...village,
      cetakan_id: cetakan,
      sudah_dibacakan: letters.map(({ surat_id }) => surat_id),
    })
  },
}
