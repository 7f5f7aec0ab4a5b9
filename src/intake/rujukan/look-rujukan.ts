import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { phrase } from '../../platform/lib/language.ts'
import { birthOf } from '../../core/penduduk/individu.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import type { Look } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { subjectOf } from '../../core/perkara/write-steps.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import type { Bukti } from './bukti.ts'
import type { Rujukan } from './details.ts'
import { hasUsableNik } from './open-rujukan.ts'
import { rujukan } from './steps.ts'

/** The purpose for opening the data, as the person can read it. */
const PURPOSE: Keperluan = 'perbaikan'

const PAPERS: Readonly<Record<Bukti, string>> = {
  kk: 'Kartu Keluarga',
  akta_lahir: 'akta lahir',
  surat_pengganti: 'surat pengganti tanda identitas',
  surat_lain: 'surat lain',
  surat_lembaga: 'surat lembaga',
  dua_saksi: 'dua saksi',
  belum_ada: 'belum ada',
}

/** What the civil registry needs to find or register the person, and who helps. */
export async function lookRujukan(act: Act, perkara: Perkara, wilayah: WilayahList): Promise<Look> {
  const fakta = await openIndividu(act, subjectOf(rujukan, perkara), PURPOSE, perkara.perkara_id)
  const { bukti_kode, tingkat_bukti } = perkara.rinci as Rujukan
  const unknown = phrase('belum diketahui')
  const isKnown = await hasUsableNik(act, perkara.individu_id)
  return {
    title: fakta.nama_lengkap,
    sections: [
      {
        title: isKnown ? phrase('Orang yang tidak ingat NIK-nya') : phrase('Orang tanpa NIK'),
        rows: [
          [phrase('Nama'), fakta.nama_lengkap],
          [phrase('Lahir'), birthOf(fakta) ?? unknown],
          [
            phrase('Jenis kelamin'),
            { L: phrase('Laki-laki'), P: phrase('Perempuan'), '': unknown }[fakta.jenis_kelamin ?? ''],
          ],
          [phrase('Nama ibu kandung'), fakta.nama_ibu_kandung ?? unknown],
          [
            phrase('Tinggal di'),
            [fakta.alamat, ...wilayah.path(perkara.kode_desa).slice(-2).toReversed()]
              .filter(Boolean)
              .join(', '),
          ],
          [phrase('Telepon'), fakta.telepon ?? unknown],
          [isKnown ? phrase('NIK') : phrase('NIK yang pernah disebut'), fakta.nik ?? phrase('tidak ada')],
          [
            phrase('Bukti'),
            `${bukti_kode.map((one) => phrase(PAPERS[one])).join(', ') || phrase(PAPERS.belum_ada)} (${tingkat_bukti})`,
          ],
        ],
      },
      {
        title: phrase('Yang dilakukan'),
        rows: (isKnown ? KNOWN : [perkara.jalur === 'khusus' ? QUIETLY : BY_VILLAGE, ...STEPS]).map(
          (text, n) => [String(n + 1), phrase(text)],
        ),
      },
    ],
  }
}

const BY_VILLAGE =
  'Kantor desa mengantar berkasnya ke Dukcapil. Yang sakit, tua, atau jauh didatangi Dukcapil.'
const QUIETLY =
  'Kantor desa tidak tahu tentang rujukan ini. Dukcapil menemui orangnya di tempat yang ia pilih, dan tidak menghubungi keluarga atau alamat lamanya.'

const STEPS = [
  'Tanpa akta atau KK pun bisa: Dukcapil memakai pernyataan dan dua saksi (Permendagri 96/2019).',
  'NIK yang terbit dicatat di sini. Usulan yang menunggu langsung berjalan lagi.',
]

/** Who has forgotten the number gets a referral too: the maker must not learn what the register knows. */
const KNOWN = [
  'Tidak perlu ke Dukcapil: NIK orang ini sudah tercatat.',
  'Pastikan orangnya sama, lalu pilih "NIK sudah terbit, catat" dan salin nomornya.',
]
