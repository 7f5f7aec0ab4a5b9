import type { Act } from '../../../platform/audit/act.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { say, sayCode } from '../../../platform/lib/language.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { openIndividu } from '../../../core/penduduk/open-individu.ts'
import type { Look } from '../../../core/perkara/look.ts'
import type { Perkara } from '../../../core/perkara/perkara-store.ts'
import { subjectOf } from '../../../core/perkara/write-steps.ts'
import { tellAnswer } from '../look-pemadanan.ts'
import type { Perbaikan } from './perbaikan-store.ts'
import { perbaikan } from '../steps.ts'
import { DIFFERING_ANSWERS } from '../tasks.ts'

/** The purpose for opening the data, as the person can read it. */
const PURPOSE: Keperluan = 'perbaikan'

/** The task, the columns that differ, and the data in the register as initial values for a correction. */
export async function lookPerbaikan(act: Act, perkara: Perkara): Promise<Look> {
  const { kolom_beda } = perkara.rinci as Perbaikan
  const fakta = await openIndividu(act, subjectOf(perbaikan, perkara), PURPOSE, perkara.perkara_id)
  const jawaban = DIFFERING_ANSWERS.find((one) => one === perkara.jalur)
  const known = [
    [say('label.nik'), fakta.nik],
    [say('label.nama'), fakta.nama_lengkap],
    [say('lihat_padan.tanggal_lahir'), fakta.tanggal_lahir],
    [say('label.jenis_kelamin'), fakta.jenis_kelamin && sayCode(fakta.jenis_kelamin)],
    [say('label.nama_ibu_kandung'), fakta.nama_ibu_kandung],
  ] as const
  return {
    title: shownName(fakta),
    sections: [
      {
        title: say(perkara.status === 'terbuka' ? 'lihat_padan.yang_perlu_dilakukan' : 'lihat_padan.ditutup'),
        rows: jawaban ? tellAnswer({ status: jawaban, kolom_beda }) : [],
      },
      {
        title: say('lihat_padan.data_di_sini'),
        rows: known.map(([nama, isi]) => [nama, isi ?? say('sebutan.tidak_diketahui')]),
      },
    ],
  }
}
