import { addDays } from '../../../platform/lib/date.ts'
import type { Known } from '../cast.ts'
import { giveTicket } from './family.ts'
import { OFFICERS } from './officers.ts'
import { referToPenyedia } from './pelayanan.ts'
import type { Saga } from './stage.ts'
import { dwellingOf } from './visits.ts'

/** A field officer visits the families of a village whose data are old, and writes down what has changed in one of them. */
export async function visitOldData(saga: Saga): Promise<void> {
  const { team, cast, hari: mulai } = saga
  const { head, mother, child } = cast.visited
  const { kode_desa } = head
  const form = await team.operator.download(`/petugas/kunjungan/assignFamilies?kode_desa=${kode_desa}`)
  const officer = new RegExp(`value="([0-9a-f-]{36})"[^>]*>${OFFICERS.lapangan.nama}`).exec(form.toString())
  await team.operator.act('kunjungan', 'assignFamilies', kode_desa, {
    ...{ kode_desa, pengunjung_id: officer?.[1], jumlah_kunjungan: 100 },
  })
  const list = (await team.lapangan.download('/petugas/kunjungan/recordKunjungan')).toString()
  for (const [, kunjungan_id = ''] of list.matchAll(/(?<!peristiwa_id" )value="([0-9a-f-]{36})"/g))
    await team.lapangan.act('kunjungan', 'recordKunjungan', kunjungan_id, {
      ...{ kunjungan_id, hasil: 'ditemui', mulai, kriteria: dwellingOf(kunjungan_id) },
    })
  const note = (tindakan: string, { individu_id }: Known, said: object) =>
    team.lapangan.act('individu', tindakan, individu_id, { individu_id, bukti: 'Kata keluarganya.', ...said })
  await note('recordSekolah', child, { kelas_sekolah: 7, mulai })
  await note('recordKehamilan', mother, { perkiraan_lahir: addDays(mulai, 120) })
  await note('recordDisabilitas', head, { mulai, kesulitan: { melihat: 'sulit_sekali' } })
  await giveTicket(saga, 'kunjungan', mother)
}

const NIK = '3201015507520009'
const NAMA = 'Eem Suhaemi'

/** A village had a list of its own. It comes in when an administrator has seen the findings. */
export async function importOldRegister(saga: Saga): Promise<void> {
  const { team, cast, hari: tanggal } = saga
  const head = 'no_kk,nik,nama_lengkap,tanggal_lahir,jenis_kelamin,hubungan_keluarga,kode_desa,pkh'
  const row = `3201010101520009,${NIK},${NAMA},1952-07-15,P,kepala keluarga,${cast.sheltered.kode_desa},YA`
  const purpose = { tujuan: 'register', asal: 'OpenSID', tanggal }
  const impor_id = await team.admin.importFile('daftar-desa.csv', Buffer.from(`${head}\n${row}\n`), purpose)
  await team.admin.download(`/impor/${impor_id}/hasil.csv`)
  await team.kepala.confirmCatatan(impor_id)
  const individu_id = (await team.verifikator.find(NIK)).split(/[/?]/).at(3) ?? ''
  await giveTicket(saga, 'register', { individu_id, nama_lengkap: NAMA })
  await referToPenyedia(saga.team, individu_id)
}
