import type { Need } from '../../../core/form/need-question.ts'
import type { Resident, Stage, TryOut } from './stage.ts'
import { type Answers, Visitor } from './visitor.ts'

/** People who propose themselves with the public form. */
export async function proposeThemselves({ address, residents, receipts }: Stage): Promise<void> {
  for (const [at, resident] of residents.entries()) {
    const answers = { ...usulanOf(resident), ...DIFFICULTIES[at] }
    receipts.push([resident, await new Visitor(address).fill('/usul', answers)])
  }
}

/** What a few of them, by their place in the row, say is hard and would help. */
const DIFFICULTIES: Readonly<Record<number, Answers>> = {
  2: askFor('melihat', 'huruf_besar'),
  5: askFor('mendengar', 'tulisan'),
  8: askFor('melihat', 'huruf_besar'),
}

function askFor(kesulitan: string, akomodasi: Need): Answers {
  // the two questions share a page, which has the name of the first
  return { akomodasi: { akomodasi, kesulitan, hamil_bulan: '' } }
}

/** One ticket for each status that these cases have reached, to try the pages with. */
export async function pickTryOuts({ address, receipts }: Stage): Promise<TryOut[]> {
  const byStatus = new Map<string, TryOut>()
  for (const [resident, receipt] of receipts) {
    const status = await new Visitor(address).readStatus(receipt)
    if (byStatus.has(status)) continue
    const status_en = await new Visitor(address).readStatus(receipt, '/en/kasus')
    byStatus.set(status, { ...resident, ...receipt, status, status_en })
  }
  return [...byStatus.values()]
}

/** What somebody types who proposes themselves. */
export function usulanOf({ nama_lengkap, tanggal_lahir, jenis_kelamin, kode_desa, nik }: Resident): Answers {
  const [tahun = '', bulan = '', hari = ''] = tanggal_lahir.split('-')
  return {
    untuk: { untuk: 'diri' },
    minta: { minta: 'masuk_dtks' },
    tempat: { kode_desa, alamat_jenis: 'tetap', alamat: 'RT 02 RW 05' },
    nama: { nama_lengkap },
    lahir: { hari, bulan, tahun, umur: '' },
    kelamin: { kelamin: jenis_kelamin },
    punya_nik: { punya_nik: nik ? 'ada' : 'belum' },
    nik: { nik: nik ?? '' },
    bukti: { bukti: ['dua_saksi'] },
    ibu: { nama_ibu_kandung: '' },
    kk: { no_kk: '' },
    keadaan: { keadaan: ['khawatir_makan', 'lantai_tanah'] },
    kesulitan: { kesulitan: [], hamil_bulan: '' },
    cara: { cara: [], cerita: '' },
    kabar: { telepon: '' },
  }
}

/** One person reports that another has moved away, and one complains about a cut in payments. Officers examine both. */
export async function objectAndComplain({ address, residents }: Stage): Promise<void> {
  const [about] = residents
  if (!about) return
  const [tahun = '', bulan = '', hari = ''] = about.tanggal_lahir.split('-')
  const { kode_desa, nama_lengkap } = about
  await new Visitor(address).fill('/sanggah', {
    alasan: { alasan: 'pindah' },
    tempat: { kode_desa, alamat: '' },
    nama: { nama_lengkap },
    lahir: { hari, bulan, tahun },
    cerita: { cerita: 'Rumahnya kosong sejak Lebaran.' },
    pelapor: { nama_pelapor: 'Euis Rohaeti', telepon: '' },
  })
  await new Visitor(address).fill('/aduan', {
    jenis: { jenis: 'potongan' },
    tempat: { kode_desa },
    cerita: { cerita: 'Bantuan dipotong Rp20.000 untuk "administrasi".' },
  })
}
