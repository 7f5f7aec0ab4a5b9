import { Type } from 'typebox'
import { readPhoneNumber } from '../../platform/lib/fields/phone-number.ts'
import { isNone } from '../../platform/lib/text/everyday.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { isWellFormed } from '../../platform/lib/fields/nik.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { RANAH } from '../../core/penduduk/disabilitas.ts'
import { NOT_ASKED } from '../../core/penduduk/individu.ts'
import { pregnantUntil, requireMother } from '../../core/penduduk/kehamilan.ts'
import { tickedKriteria } from '../../core/penduduk/keluarga/keluarga.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Catatan, KodeDesa, Tanggal } from '../../core/perkara/fields.ts'
import { TiketAndPin } from '../../core/perkara/citizen/tiket.ts'
import { proposeIndividu } from './propose-individu.ts'
import { writeForm } from './write-form.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { PROTECTION_FIELDS } from '../../core/perkara/protection/protection-wish.ts'
import { NEEDS } from '../../core/form/need-question.ts'
import { describeCover } from './enter-individu.ts'

const Sixteen = Type.String({ pattern: '^[0-9]{16}$' })

/**
 * A village officer proposes a person for the village's list: somebody who came to the counter or was named in a
 * meeting. Only a NIK together with exactly this name identifies a person in the register. Anybody else is stored as
 * a new person, and linkage later looks for duplicates. The ticket belongs to the proposed person. With secrecy the
 * proposal takes the special path, past the meeting.
 */
export const startUsulan = defineOfficeAct('desa', 'startUsulan', {
  correction: { by: 'usulan/withdrawUsulan' },
  oleh: ['operator_desa'],
  fields: {
    kode_desa: KodeDesa,
    nama_lengkap: Type.String({ minLength: 2, maxLength: 200, pattern: '[A-Za-z]' }),
    nik: Type.Optional(Sixteen),
    no_kk: Type.Optional(Sixteen),
    tanggal_lahir: Type.Optional(Tanggal),
    jenis_kelamin: Type.Optional(Type.Enum(['P', 'L'])),
    nama_ibu_kandung: Type.Optional(Type.String({ maxLength: 200 })),
    alamat: Type.Optional(Type.String({ maxLength: 200 })),
    telepon: Type.Optional(Type.String({ maxLength: 40 })),
    /** What is very difficult or impossible for the person, by functioning and not by diagnosis. */
    disabilitas: Type.Optional(Type.Array(Type.Enum([...RANAH]))),
    /** When a child is expected. */
    perkiraan_lahir: Type.Optional(Tanggal),
    akomodasi: Type.Optional(Type.Array(Type.Enum([...NEEDS]))),
    pesan: Type.Optional(Catatan),
    ...PROTECTION_FIELDS,
  },
  hands: TiketAndPin,
  async run(
    act,
    {
      peristiwa_id,
      no_kk = null,
      telepon: typed,
      pesan,
      akomodasi: needs,
      disabilitas = [],
      perkiraan_lahir,
      tersegel = 'tidak',
      ...said
    },
  ) {
    const { nik = null, tanggal_lahir = null } = said
    const { jenis_kelamin = null, nama_ibu_kandung = null, alamat = null } = said
    if (nik !== null && !isWellFormed(nik)) throw new Problem('masukan.tidak_sah', { isian: 'nik' })
    if (tanggal_lahir !== null && tanggal_lahir > todayOf(act))
      throw new Problem('masukan.tidak_sah', { isian: 'tanggal_lahir' })
    if (perkiraan_lahir !== undefined) requireMother({ jenis_kelamin, tanggal_lahir }, dateOf(act.now))
    const telepon = readPhoneNumber(typed ?? '')
    if (telepon === null && !isNone(typed ?? '')) throw new Problem('masukan.tidak_sah', { isian: 'telepon' })
    const fakta = {
      ...{ ...NOT_ASKED, presisi_tanggal: 'hari' as const },
      ...said,
      disabilitas: disabilitas.length > 0 ? disabilitas : null,
      hamil_sampai: readPregnancy(perkiraan_lahir, dateOf(act.now)),
      nik,
      tanggal_lahir,
      jenis_kelamin,
      nama_ibu_kandung,
      alamat,
      telepon,
    }
    const cover = describeCover({ tersegel })
    const [receipt] = await proposeIndividu(act, [
      {
        ...{ perkara_id: uuidFrom('perkara', peristiwa_id), kanal: 'loket', jalur: 'desa' },
        jenis_usulan: 'masuk_dtks',
        sumber_usulan: cover.tersegel ? 'warga' : 'musdes',
        program: null,
        ...{ fakta, no_kk, kriteria: tickedKriteria([]) },
        ...cover,
        needs,
        bukti: [],
        kenal: 'nik_nama',
        nomor: telepon,
        pernyataan: writeForm({ ...fakta, no_kk }),
        ...(pesan !== undefined && { pesan }),
      },
    ])
    if (!receipt) throw new Error('a proposal without a receipt')
    return { tiket: receipt.tiket, pin: receipt.pin }
  },
})

function readPregnancy(perkiraan_lahir: string | undefined, today: string): string | null {
  if (perkiraan_lahir === undefined) return null
  const until = pregnantUntil(perkiraan_lahir, today)
  if (until === null)
    throw new Problem('masukan.tidak_sah', {}, undefined, { perkiraan_lahir: 'galat.perkiraan_lahir' })
  return until
}
