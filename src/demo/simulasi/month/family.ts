import { addDays } from '../../../platform/lib/date.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Known } from '../cast.ts'
import { MonthBroken } from './client.ts'
import { neighbourOf } from './officers.ts'
import type { Saga, Stage, StoryName } from './stage.ts'
import { type Receipt, Visitor } from './visitor.ts'

/** The officers' page about a person, for somebody who checks their data. */
export const personPage = (individu_id: string) => `/petugas/individu/${individu_id}?keperluan=diperiksa`

/** Somebody finds that the register has a wrong birth date, and asks for a correction with the public form. */
export async function askCorrection(saga: Saga): Promise<void> {
  const { individu_id, nama_lengkap, tanggal_lahir, kode_desa, nik, salah } = saga.cast.misdated
  const [tahun = '', bulan = '', hari = ''] = tanggal_lahir.split('-')
  const receipt = await new Visitor(saga.address).fill('/usul', {
    ...{ untuk: { untuk: 'diri' }, minta: { minta: 'perubahan' }, keliru: { keliru: 'tanggal_lahir' } },
    tempat: { kode_desa, alamat_jenis: 'tetap', alamat: 'RT 01 RW 03' },
    nama: { nama_lengkap },
    lahir: { hari, bulan, tahun, umur: '' },
    ...{ punya_nik: { punya_nik: 'ada' }, nik: { nik } },
    tunjuk: { salah, tunjuk: 'Akta kelahiran saya.' },
    kabar: { telepon: '' },
  })
  saga.stories.perubahan = { nama: nama_lengkap, halaman: personPage(individu_id), ...receipt }
}

/** The Dinas Sosial does what people have asked for. */
export async function settleCorrections({ team }: Stage): Promise<void> {
  for (const { perkara_id } of await team.verifikator.list('perubahan', 'diajukan'))
    await team.verifikator.take(perkara_id, 'checkPerubahan', {
      ...{ ke: 'diubah', menurut: 'dokumen', bukti: 'Aslinya dilihat di kantor.' },
    })
}

/** Somebody tells the village office what has changed, and gets a ticket for the answer. */
export function tellOffice(
  { team }: Stage,
  { individu_id }: Pick<Known, 'individu_id'>,
  said: { kolom: string; benar: string },
): Promise<Receipt> {
  const asked = { individu_id, kanal: 'loket', ...said }
  return team.operator.act('individu', 'startPerubahan', `${individu_id} ${said.kolom}`, asked)
}

/** A verifier's ticket opens the person's own data and the amounts, which one from the village does not. */
export async function giveTicket(
  { team, stories }: Saga,
  story: StoryName,
  { individu_id, nama_lengkap: nama }: Pick<Known, 'individu_id' | 'nama_lengkap'>,
): Promise<void> {
  const { hasil } = await team.verifikator.take<Receipt>(
    uuidFrom('month', 'akses', individu_id),
    'openAkses',
    {
      individu_id,
      dikenal: 'KTP-nya dilihat di Dinas Sosial.',
    },
  )
  if (!hasil) throw new MonthBroken('akses tanpa tiket')
  const { tiket, pin } = hasil
  stories[story] = { nama, halaman: personPage(individu_id), tiket, pin }
}

async function tellChange(saga: Saga, story: StoryName, who: Known, benar: string): Promise<void> {
  const receipt = await tellOffice(saga, who, { kolom: story === 'pindah' ? 'pindah' : 'keluarga', benar })
  saga.stories[story] = { nama: who.nama_lengkap, halaman: personPage(who.individu_id), ...receipt }
}

/** A child of an insured mother, who is insured by the birth itself. */
export async function bear(saga: Saga): Promise<void> {
  const { mother } = saga.cast
  await tellChange(saga, 'kelahiran', mother, 'Anak saya lahir di puskesmas.')
  await saga.team.operator.act('individu', 'reportKelahiran', mother.individu_id, {
    ...{ individu_id: mother.individu_id, mulai: saga.hari, bukti: 'Surat keterangan lahir dari bidan.' },
    ...{ nama_lengkap: 'Putri Lestari', jenis_kelamin: 'P' },
  })
  await settleCorrections(saga)
}

/** A husband dies. His wife is the head of the family from that day. */
export async function mourn(saga: Saga): Promise<void> {
  const { dead, heir } = saga.cast.mourning
  await tellChange(saga, 'janda', heir, 'Suami saya meninggal.')
  const said = { individu_id: dead.individu_id, arah: 'meninggal', tanggal_meninggal: saga.hari }
  await saga.team.operator.act('individu', 'tellKematian', dead.individu_id, {
    ...{ ...said, sumber: 'keluarga', bukti: 'Surat kematian dari desa, dibawa istrinya.' },
  })
  await saga.team.lapangan.act('individu', 'tellKematian', `${dead.individu_id} kunjungan`, {
    ...said,
    sumber: 'kunjungan',
    bukti: 'Melihat makamnya, dan bertemu ketua RT.',
  })
  await settleCorrections(saga)
  await giveTicket(saga, 'janda', heir)
}

export async function marry(saga: Saga): Promise<void> {
  const [groom, bride] = saga.cast.couple
  await tellChange(saga, 'perkawinan', bride, 'Saya sudah menikah dan punya rumah sendiri.')
  await saga.team.operator.act('individu', 'recordPerkawinan', groom.individu_id, {
    ...{ individu_id: groom.individu_id, nomor_pasangan: bride.nik, tinggal: 'keluarga_baru' },
    ...{ mulai: saga.hari, bukti: 'Buku nikah.' },
  })
  await settleCorrections(saga)
}

/** A couple divorces: she has a family of her own. */
export async function divorce(saga: Saga): Promise<void> {
  const { divorced } = saga.cast
  await tellChange(saga, 'perceraian', divorced, 'Saya sudah bercerai.')
  await saga.team.operator.act('individu', 'recordPerceraian', divorced.individu_id, {
    ...{ individu_id: divorced.individu_id, mulai: saga.hari, bukti: 'Akta cerai dari pengadilan agama.' },
  })
  await settleCorrections(saga)
}

/** A husband works abroad for two years. He stays in the family, and his wife is its head. */
export async function leaveForWork(saga: Saga): Promise<void> {
  const { away, home } = saga.cast.migrant
  await tellChange(saga, 'kepergian', home, 'Suami saya bekerja di Malaysia.')
  await saga.team.operator.act('individu', 'recordKepergian', away.individu_id, {
    ...{ individu_id: away.individu_id, kepergian: 'pekerja_migran', mulai: saga.hari },
    ...{ kembali_pada: addDays(saga.hari, 730), bukti: 'Perjanjian kerja, dibawa istrinya.' },
  })
  await settleCorrections(saga)
}

/** A family moves to another regency. Both regencies agree, and it is carried out in the next night. */
export async function moveAway(saga: Saga): Promise<void> {
  const { team, cast, hari: mulai, kode_kabkota } = saga
  const { individu_id } = cast.mover
  const there = neighbourOf(kode_kabkota)
  await tellChange(saga, 'pindah', cast.mover, 'Rumah kontrakan dekat pasar')
  await team.verifikator.act('individu', 'sendPindah', individu_id, {
    ...{ individu_id, kode_kabkota_tujuan: there.kode, sekeluarga: true, mulai },
    bukti: 'Surat keterangan pindah.',
  })
  await team.tetangga.act('individu', 'answerPindah', individu_id, {
    ...{ pindah_id: uuidFrom('month', 'sendPindah', individu_id), setuju: true, kode_desa: there.kode_desa },
    bukti: 'Sudah tinggal di rumah kontrakan di desa ini.',
  })
  for (const { perkara_id } of await team.verifikator.list('perubahan', 'diajukan'))
    await team.verifikator.take(perkara_id, 'movePerubahan', {
      ke: 'menunggu_pindah',
      kode_kabkota_tujuan: there.kode,
      sekeluarga: true,
      mulai,
      bukti: 'Surat keterangan pindah.',
      kata: 'Daerah tujuan sudah setuju.',
    })
}
