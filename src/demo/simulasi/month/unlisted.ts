import { addDays } from '../../../platform/lib/date.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { usulanOf } from './citizens.ts'
import { idOfAct, type Officer } from './client.ts'
import { personPage, tellOffice } from './family.ts'
import { endorse, printLetter } from './letter.ts'
import type { Saga } from './stage.ts'
import { type Receipt, Visitor } from './visitor.ts'

const KEJADIAN = uuidFrom('month', 'kejadian')
const IN_A_TENT = [
  {
    nama_lengkap: 'Iyah Rokayah',
    jenis_kelamin: 'P',
    umur: 71,
    keterangan: 'Perlu kursi roda.',
    kebutuhan_mendesak: ['obat'],
  },
  { nama_lengkap: 'Ujang Saepudin', jenis_kelamin: 'L', umur: 44 },
  { nama_lengkap: 'Neng Rohimah', jenis_kelamin: 'P', umur: 39 },
]

/** A flood: the ministry opens a list, and the village writes down who is in a tent. A name is enough. */
export async function listByEvent(saga: Saga): Promise<void> {
  const { team, kode_kabkota, hari, cast, stories } = saga
  const { kode_desa } = cast.sheltered
  await team.pusdatin.take(KEJADIAN, 'openKejadian', {
    ...{ kode_kabkota, jenis_kejadian: 'bencana', nama: 'Banjir Ciliwung', nomor_kejadian: 'BNPB 118' },
    ...{ dasar: 'SK Contoh 5/2026 tentang tanggap darurat', berlaku_sampai: addDays(hari, 365) },
  })
  const people = await team.operator.act<{ tiket: string }[]>('pendataan', 'addPeople', hari, {
    ...{ kejadian_id: KEJADIAN, kode_desa, tempat_sekarang: 'Tenda di lapangan desa', orang: IN_A_TENT },
    kerusakan: 'berat',
    ditemui_langsung: true,
  })
  const tiket = people.map((one) => one.tiket)
  const [first = ''] = tiket
  const receipt = await team.verifikator.act<Receipt>('tiket', 'givePin', first, { tiket: first })
  const halaman = await team.verifikator.find(first)
  stories.kejadian = { nama: IN_A_TENT[0]?.nama_lengkap ?? '', halaman, ...receipt }
  const cases = await Promise.all(tiket.map((one) => findCase(team.verifikator, one)))
  for (const perkara_id of cases) await team.verifikator.take(perkara_id, 'verifyUsulan', { ke: 'layak' })
  await printLetter(saga, 'usulan_kemensos')
  await endorse(saga, 'usulan_kemensos')
}

/** The next day two officers give them cash from the regency's second programme, and it is handed out in the tent. */
export async function helpEvacuees({ team, hari, periode, kode_kabkota }: Saga): Promise<void> {
  const [tahun_anggaran, anggaran_id] = [Number(hari.slice(0, 4)), idOfAct('createMendadak', hari)]
  await team.verifikator.act('anggaran', 'createMendadak', hari, {
    nama_program: 'Bantuan Darurat Bencana',
    tahun_anggaran,
    pagu_program: 50_000_000,
    sumber_dana: 'Belanja tidak terduga',
  })
  for (const officer of [team.verifikator, team.kepala])
    await officer.act('anggaran', 'grantKejadian', hari, {
      kejadian_id: KEJADIAN,
      anggaran_id,
      nilai_bantuan: 300_000,
      dihitung_per: 'orang',
      terdata_sampai: `${hari}T00:00:00+07:00`,
    })
  const round = `/petugas/program/D${kode_kabkota}_${tahun_anggaran}_2/tahap/${periode}`
  await team.verifikator.download(`${round}/tanda-terima.pdf`)
  const page = String(await team.verifikator.download(`${round}/tunai`))
  const payees = new Set(page.match(/(?<=name="serah" value="[\d_-]+\.)[\w-]{36}/g))
  await team.verifikator.act('anggaran', 'recordTunai', `banjir ${hari}`, {
    anggaran_id,
    periode,
    tanggal_serah: hari,
    penerima_tunai: [...payees].map((tercantum_id) => ({ tercantum_id, hasil_tunai: 'diserahkan' })),
  })
}

async function findCase(officer: Officer, tiket: string): Promise<string> {
  return (await officer.find(tiket)).split('/').at(-1) ?? ''
}

export async function closeEvent({ team }: Saga): Promise<void> {
  await team.pusdatin.take(KEJADIAN, 'closePendataan')
}

/** Somebody without a NIK proposes themselves. The village passes their papers on to the civil registry. */
export async function proposeWithoutNik({ address, newcomers, stories, team }: Saga): Promise<void> {
  const [one] = newcomers
  if (!one) return
  const receipt = await new Visitor(address).fill('/usul', usulanOf({ ...one, nik: null }))
  const halaman = await team.verifikator.find(receipt.tiket)
  stories.rujukan = { nama: one.nama_lengkap, halaman, ...receipt }
}

export async function sendReferrals({ team }: Saga): Promise<void> {
  await team.operator.takeAll('rujukan', 'sendRujukan', await team.operator.list('rujukan', 'dibuka'))
}

/** Something is missing in the papers. The village brings them again when it is there. */
export async function returnReferrals({ team }: Saga): Promise<void> {
  const kata = 'Mohon bawa surat keterangan lahir atau surat dari ketua RT.'
  for (const { perkara_id } of await team.dukcapil.list('rujukan', 'diproses'))
    await team.dukcapil.take(perkara_id, 'returnRujukan', { kata })
}

/** The civil registry has made the NIK, and the proposal goes on with it. */
export async function giveNik({ team, newcomers, stories }: Saga): Promise<void> {
  const nik = newcomers[0]?.nik
  const perkara_id = await findCase(team.verifikator, stories.rujukan?.tiket ?? '')
  if (nik) await team.dukcapil.take(perkara_id, 'recordNik', { nik })
}

/** A shelter is registered with the people who live there; most of them are in no register yet. */
export async function openShelter(saga: Saga): Promise<void> {
  const { team, cast, hari: mulai, stories } = saga
  const { individu_id, kode_desa, nik, nama_lengkap } = cast.sheltered
  const nama = 'Rumah Singgah Melati'
  const kelompok_id = uuidFrom('month', 'createKelompok', nama)
  await team.verifikator.act('kelompok', 'createKelompok', nama, {
    ...{ jenis_kelompok: 'rumah_singgah', nama, kode_desa, kontak: 'Ibu Tuti Alawiyah, pengelola' },
  })
  await team.verifikator.act('kelompok', 'listAnggota', nama, {
    ...{ kelompok_id, mulai, orang: [{ nama_lengkap: 'Dadang Hidayat' }, { nama_lengkap: 'Imas Masitoh' }] },
  })
  await team.verifikator.act('kelompok', 'enterKelompok', nama, { kelompok_id, nomor_anggota: nik, mulai })
  const receipt = await tellOffice(saga, { individu_id }, { kolom: 'alamat', benar: nama })
  stories.kelompok = { nama: nama_lengkap, halaman: personPage(individu_id), ...receipt }
  for (const { perkara_id } of await team.operator.list('perubahan', 'diajukan'))
    await team.operator.take(perkara_id, 'settlePerubahan', {
      ...{ ke: 'diubah', menurut: 'kunjungan', bukti: 'Pengelola membenarkan.' },
    })
}
