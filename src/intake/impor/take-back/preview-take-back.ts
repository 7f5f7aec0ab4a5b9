import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { Impor } from '../store/impor-store.ts'
import { findKept } from './find-kept.ts'
import { findReach, findRegencies, sharesLabel } from './find-reach.ts'
import { KEPT_NEXT, KEPT_PROTECTED, namePage } from './list-kept.ts'
import { findTarik, WAITS_DAYS } from './tarik-store.ts'
import { needsTwo } from './needs-two.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { withOwnTitles } from '../../../platform/lib/words/village-wording.ts'

/** For a larger file a page would wait too long for the names; the job finds them. */
const MOST_PREVIEWED = 400_000

type Row = readonly [string, string]

/** What taking a file back will do, and who will stay as far as this officer can see. Problem impor.ditarik. */
export async function previewTakeBack(act: Act, impor: Impor): Promise<Section[]> {
  const tarik = await findTarik(act, impor)
  if (tarik?.menentukan) throw new Problem('impor.ditarik')
  const isLooked = impor.jumlah <= MOST_PREVIEWED
  return withPlan(act, 'hashJoins', async () => {
    let named: readonly string[] = []
    let [isShared, isOnly] = [false, true]
    for (const kode_kabkota of isLooked ? await findRegencies(act, impor) : []) {
      const reach = await findReach(act, impor, kode_kabkota)
      named = named.concat((await findKept(act, reach)).named)
      isShared ||= sharesLabel(reach)
      isOnly &&= reach.isOnly
    }
    const isSecond = tarik !== null && tarik.petugas_id !== act.actor.petugas_id
    const rows = [
      ...(impor.tujuan === 'desil' ? desilRows(impor) : registerRows(impor, isOnly)),
      ...limitRows(impor, isShared),
      ...(isSecond || !(await needsTwo(act, impor))
        ? []
        : [['Petugas kedua', withOwnTitles(SECOND_OFFICER)]]),
      AFTERWARDS,
    ]
    const kept = impor.tujuan === 'desil' || !isLooked ? [] : [await keptSection(act, named)]
    return [{ title: 'Yang akan terjadi', rows }, ...kept]
  })
}

const SECOND_OFFICER = `Berkas ini menetapkan siapa yang terdaftar atau menerima bantuan. Belum ada yang berubah sampai admin atau petugas Pusdatin lain juga menariknya, dalam ${WAITS_DAYS} hari.`
const AFTERWARDS: Row = ['Sesudahnya', 'Berkas yang benar boleh dikirim, juga berkas ini lagi.']

const count = (jumlah: number): string => formatAngka('id', jumlah)

function desilRows({ jumlah_tersimpan, kode_kabkota }: Impor): Row[] {
  const confirmed: Row = [
    'Kecuali',
    'Desil yang sudah disetujui Menteri tetap. Gantilah dengan berkas yang lebih baru.',
  ]
  return [
    [
      `${count(jumlah_tersimpan)} keluarga`,
      'Desil dari berkas ini dihapus. Desil mereka yang sebelumnya berlaku lagi.',
    ],
    ...(kode_kabkota === NASIONAL ? [confirmed] : []),
    ['Keputusan', 'Daftar yang sudah ditetapkan dengan desil ini tidak berubah.'],
  ]
}

function registerRows({ jumlah_tersimpan, jumlah_diperbarui }: Impor, isOnly: boolean): Row[] {
  const known: Row = [
    `${count(jumlah_diperbarui)} baris tentang orang yang sudah tercatat`,
    'Data, keluarga, rumah, desil, bantuan, dan pendaftarannya kembali seperti sebelum berkas ini.',
  ]
  return [
    [
      `${count(jumlah_tersimpan)} orang baru`,
      isOnly
        ? 'Keluar dari register, selain yang dikecualikan di bawah: tidak terdaftar, tidak ditemukan, tidak dihitung, dan tidak ikut keputusan berikutnya. Rujukan, temuan, dan surat yang belum diserahkan dibatalkan.'
        : 'Tetap di register sampai berkas yang sama, kiriman petugas lain, juga ditarik.',
    ],
    ...(jumlah_diperbarui > 0 ? [known] : []),
    [
      'Kecuali',
      'Orang yang sejak itu punya kasus, diubah petugas, masuk keputusan, dibayar, atau disebut berkas yang lebih baru tetap seperti sekarang, bersama keluarganya. Berkas yang lebih baru juga keliru? Tarik berkas itu dahulu.',
    ],
  ]
}

function limitRows({ berjejak, tujuan }: Impor, isShared: boolean): Row[] {
  const untraced: Row = [
    'Disimpan oleh versi lama',
    'Tidak tercatat siapa dari orang lama yang didaftarkan atau dipindah keluarganya oleh berkas ini. Yang mungkin begitu tetap seperti sekarang.',
  ]
  const shared: Row = [
    'Sumber dan tanggal yang sama',
    berjejak
      ? 'Berkas lain bersumber dan bertanggal sama. Bila berkas itu berisi desil keluarga yang sama, kirim lagi sesudahnya.'
      : 'Berkas lain bersumber dan bertanggal sama, jadi desil keluarga lama tidak bisa dibedakan dan tidak dihapus. Kirim desil yang benar dengan tanggal yang lebih baru.',
  ]
  return [...(berjejak || tujuan === 'desil' ? [] : [untraced]), ...(isShared ? [shared] : [])]
}

async function keptSection(act: Act, named: readonly string[]): Promise<Section> {
  const { jumlah, people } = await namePage(act, named)
  const note = `Daftar lengkapnya ada di halaman berkas ini sesudah ditarik. ${KEPT_PROTECTED}`
  if (jumlah === 0) return { title: 'Sejauh yang bisa Anda lihat, tidak ada yang tetap', rows: [[note]] }
  const names = people.map((one) => one.nama_lengkap).join(', ')
  return {
    title: `Paling sedikit ${count(jumlah)} orang tetap seperti sekarang`,
    rows: [[jumlah > people.length ? `${names}, dan lainnya.` : names], [withOwnTitles(KEPT_NEXT)], [note]],
  }
}
