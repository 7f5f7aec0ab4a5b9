import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { say } from '../../platform/lib/language.ts'
import { birthOf, shownName } from '../../core/penduduk/individu.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import type { Look } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { subjectOf } from '../../core/perkara/write-steps.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import type { Rujukan } from './details.ts'
import { hasUsableNik } from './open-rujukan.ts'
import { rujukan } from './steps.ts'

/** The purpose for opening the data, as the person can read it. */
const PURPOSE: Keperluan = 'perbaikan'

/** What the civil registry needs to find or register the person, and who helps. */
export async function lookRujukan(act: Act, perkara: Perkara, wilayah: WilayahList): Promise<Look> {
  const fakta = await openIndividu(act, subjectOf(rujukan, perkara), PURPOSE, perkara.perkara_id)
  const { bukti_kode, tingkat_bukti } = perkara.rinci as Rujukan
  const unknown = say('sebutan.belum_diketahui')
  const isKnown = await hasUsableNik(act, perkara.individu_id)
  return {
    title: shownName(fakta),
    sections: [
      {
        title: isKnown ? say('lihat_rujukan.lupa_nik') : say('lihat_rujukan.orang_tanpa_nik'),
        rows: [
          [say('label.nama'), fakta.nama_lengkap],
          [say('label.lahir'), birthOf(fakta) ?? unknown],
          [
            say('label.jenis_kelamin'),
            { L: say('label.laki_laki'), P: say('label.perempuan'), '': unknown }[fakta.jenis_kelamin ?? ''],
          ],
          [say('label.nama_ibu_kandung'), fakta.nama_ibu_kandung ?? unknown],
          [
            say('lihat_rujukan.tinggal_di'),
            [fakta.alamat, ...wilayah.path(perkara.kode_desa).slice(-2).toReversed()]
              .filter(Boolean)
              .join(', '),
          ],
          [say('label.telepon'), fakta.telepon ?? unknown],
          [
            isKnown ? say('label.nik') : say('lihat_rujukan.nik_disebut'),
            fakta.nik ?? say('sebutan.tidak_ada'),
          ],
          [
            say('label.bukti'),
            `${bukti_kode.map((one) => say(`surat_bukti.${one}`)).join(', ') || say('surat_bukti.belum_ada')} (${tingkat_bukti})`,
          ],
        ],
      },
      {
        title: say('lihat_rujukan.yang_dilakukan'),
        rows: (isKnown ? KNOWN : [perkara.jalur === 'khusus' ? QUIETLY : BY_VILLAGE, ...STEPS]).map(
          (text, n) => [String(n + 1), say(text)],
        ),
      },
    ],
  }
}

const BY_VILLAGE = 'lihat_rujukan.diantar_desa'
const QUIETLY = 'lihat_rujukan.tanpa_desa'

const STEPS = ['lihat_rujukan.tanpa_akta', 'lihat_rujukan.nik_terbit']

/** Who has forgotten the number gets a referral too: the maker must not learn what the register knows. */
const KNOWN = ['lihat_rujukan.sudah_ada_nik', 'lihat_rujukan.salin_nik']
