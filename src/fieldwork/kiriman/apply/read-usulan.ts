import { isWellFormed } from '../../../platform/lib/fields/nik.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { isSecret, readProtection } from '../../../core/form/protection-question.ts'
import { type IndividuFakta, NOT_ASKED } from '../../../core/penduduk/individu.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import type { Jawaban } from '../instrumen/instrumen.ts'
import type { Kiriman } from '../protocol.ts'
import { numberOf, textOf } from '../read-kiriman.ts'

export interface ProposedPerson {
  fakta: IndividuFakta
  hubungan_keluarga: number | null
  tersegel: boolean
}

export interface ProposedFamily {
  kode_desa: string
  /** Empty when a family that was offered a proposal does not take it. */
  people: readonly ProposedPerson[]
}

/** The people of a proposal from the field, in the order of the form. */
export function readProposedFamily({ sasaran, jawaban, anggota, tanggal }: Kiriman): ProposedFamily {
  const kode_desa = textOf(jawaban, 'kode_desa') ?? sasaran.kode_wilayah
  const isAllSecret = anggota.some((one) => one['tersegel'] === 'ya')
  const head = anggota.find((one) => one['hubungan_keluarga'] === HUBUNGAN.kepala_keluarga)
  const people = anggota.map((one): ProposedPerson => {
    const tersegel = isAllSecret || isSecret(one)
    // a member who is not covered must not lead to her door
    const home = tersegel || !anggota.some(isSecret) ? jawaban : {}
    const said = numberOf(one, 'hubungan_keluarga') ?? null
    const { nama_pilihan } = readProtection(one)
    const nik = textOf(one, 'nik') ?? ''
    const fakta: IndividuFakta = {
      ...NOT_ASKED,
      ...readBirth(one, tanggal),
      ...(nama_pilihan && { nama_pilihan }),
      nama_lengkap: textOf(one, 'nama_lengkap') ?? '',
      nik: isWellFormed(nik) ? nik : null,
      jenis_kelamin: one['jenis_kelamin'] === 'L' ? 'L' : 'P',
      nama_ibu_kandung: null,
      kode_desa,
      alamat: textOf(home, 'alamat') ?? null,
      telepon: readPhoneNumber(textOf(home, 'telepon') ?? ''),
    }
    const isSecondHead = said === HUBUNGAN.kepala_keluarga && one !== head
    return { fakta, tersegel, hubungan_keluarga: isSecondHead ? null : said }
  })
  // a row that was typed twice is one person
  const keys = people.map(keyOf)
  return { kode_desa, people: people.filter((one, n) => keys.indexOf(keyOf(one)) === n) }
}

function keyOf({
  fakta: { nama_lengkap, tanggal_lahir, jenis_kelamin, nik },
  tersegel,
}: ProposedPerson): string {
  return [normalizeNama(nama_lengkap).norm, tanggal_lahir, jenis_kelamin, nik, tersegel].join()
}

function readBirth(one: Jawaban, hari: string): Pick<IndividuFakta, 'tanggal_lahir' | 'presisi_tanggal'> {
  const tanggal_lahir = textOf(one, 'tanggal_lahir')
  if (tanggal_lahir !== undefined) return { tanggal_lahir, presisi_tanggal: 'hari' }
  const year = Number(hari.slice(0, 4)) - (numberOf(one, 'umur') ?? 0)
  return { tanggal_lahir: `${year}-01-01`, presisi_tanggal: 'perkiraan' }
}
