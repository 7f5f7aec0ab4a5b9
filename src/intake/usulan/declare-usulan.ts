import type { Act } from '../../platform/audit/act.ts'
import { type IndividuFakta, NOT_ASKED } from '../../core/penduduk/individu.ts'
import { type Kriteria262, tickedKriteria } from '../../core/penduduk/keluarga/keluarga.ts'
import type { Pengusul, Receipt } from '../../core/perkara/citizen/tiket.ts'
import { proposeIndividu } from './propose-individu.ts'
import type { Bahasa } from '../../platform/lib/words/words.ts'
import type { ProtectionWish } from '../../core/form/protection-question.ts'
import type { Need } from '../../core/form/need-question.ts'
import { describeCover } from './enter-individu.ts'

/**
 * What somebody declares about a person who should be in the register, on paper or by SMS. Everything except the name
 * may be unknown.
 */
export interface Declared
  extends ProtectionWish,
    Partial<Pick<IndividuFakta, 'disabilitas' | 'hamil_sampai'>> {
  /** Chosen by the caller: sending the same id twice gives one case. */
  perkara_id: string
  kanal: 'kertas' | 'sms'
  /** Only when it says that somebody else sent it. */
  pengusul?: Exclude<Pengusul, 'diri'>
  kode_desa: string
  nama_lengkap: string
  tanggal_lahir: string | null
  presisi_tanggal: IndividuFakta['presisi_tanggal']
  alamat: string | null
  nik: string | null
  nama_ibu_kandung: string | null
  /** Digits, starting with the country code. Notices are sent there by SMS, unless it is a third person's. */
  telepon: string | null
  kriteria: Kriteria262 | null
  jalur: 'langsung' | 'khusus'
  needs?: readonly Need[]
  /** In the maker's own words; encrypted with the person's key. */
  pesan?: string
  /** The PIN that the maker chose; without one, a random PIN is created. */
  pin?: string
  /**
   * The complete declaration. For a known person it does not change the data in the register, so it is stored here
   * and nothing is lost.
   */
  isi?: string
  /** A person in the register whom the officer chose from the similar people. */
  dipilih?: string | undefined
  /** The language of the conversation by SMS. A paper form does not tell it. */
  bahasa?: Bahasa
}

/**
 * Creates a case from a declaration on paper or by SMS, with the same act as the web form. It is linked to a known
 * person only when an officer typed the NIK and the same name from a card. Everybody else becomes a new person, which
 * the matching compares later: knowing only a name and a birth date must not give access to somebody else's case.
 */
export async function declareUsulan(act: Act, input: Declared): Promise<Receipt> {
  const { perkara_id, kanal, jalur, kriteria, isi, dipilih, telepon, pesan, pin, bahasa, ...told } = input
  const { tersegel = 'tidak', needs, pengusul, ...known } = told
  const [receipt] = await proposeIndividu(act, [
    {
      ...{ perkara_id, kanal, jalur, dipilih, jenis_usulan: 'masuk_dtks', sumber_usulan: 'warga' },
      ...describeCover({ tersegel }),
      needs,
      ...(pengusul && { pengusul }),
      program: null,
      no_kk: null,
      bukti: [],
      ...(pesan !== undefined && { pesan }),
      ...(pin !== undefined && { pin }),
      fakta: { ...NOT_ASKED, jenis_kelamin: null, ...known, telepon },
      kriteria: kriteria ?? tickedKriteria([]),
      kenal: act.actor.petugas_id === null ? 'tidak' : 'nik_nama',
      nomor: pengusul === 'lain' ? null : telepon,
      bahasa,
      pernyataan: isi ?? null,
    },
  ])
  if (!receipt) throw new Error('a proposal without a receipt')
  return receipt
}
