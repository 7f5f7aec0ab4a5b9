import { say } from '../../../platform/lib/language.ts'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import type { Account } from '../account/account.ts'
import { AID_COLUMNS } from '../../../core/table/vocabulary/mark-words.ts'
import type { Pending } from '../store/find-pending.ts'
import type { Impor } from '../store/impor-store.ts'
import { withOwnTitles } from '../../../platform/lib/words/village-wording.ts'

export interface StoredProps {
  impor: Impor
  /** Null before the check. */
  account: Account | null
  pending: readonly Pending[]
  /** The ministry is not on the installation. */
  isWithoutMinistry: boolean
  isVillage: boolean
}

interface Awaiting {
  awaited: string
  text: string
}

const PENDING: Readonly<Record<Exclude<Pending, 'desil'>, Awaiting>> = {
  bantuan: {
    awaited: 'kepala dinas',
    text: 'Ada bantuan di berkas ini yang baru berlaku setelah kepala dinas menyetujuinya, di Catatan bantuan.',
  },
  perubahan: {
    awaited: 'verifikator',
    text: 'Ada perubahan atau pertanyaan yang sudah diteruskan kepada verifikator, dan belum berlaku sebelum ia memutuskannya.',
  },
  ragu: {
    awaited: 'kepastian orangnya',
    text: 'Ada baris yang menunggu Anda memastikan orangnya. Daftarnya ada di bawah.',
  },
}

/** The state of a stored file that still waits for somebody. */
export function formatPending(pending: readonly Pending[], impor: Impor): string {
  const awaited = new Set(pending.map((one) => describePending(one, impor).awaited))
  return `Tersimpan, menunggu ${new Intl.ListFormat('id').format(awaited)}`
}

function describePending(pending: Pending, { peran }: Impor): Awaiting {
  if (pending !== 'desil')
    return { awaited: withOwnTitles(PENDING[pending].awaited), text: withOwnTitles(PENDING[pending].text) }
  const awaited = peran === 'pusdatin' ? 'Menteri' : withOwnTitles(PENDING.bantuan.awaited)
  return { awaited, text: say('berkas_desil.menunggu', { peran }) }
}

/** Before storing: whom its deciles will wait for. A register of the ministry is stored by a second officer. */
export function formatRankApproval(impor: Impor, account: Account | null): string {
  const hasRanks = impor.tujuan !== 'usulan' && account?.columns.some(({ kolom }) => kolom === 'desil')
  return hasRanks && impor.terdaftar_sejak === null ? describePending('desil', impor).text : ''
}

/** Who acts next on a stored file, and where its people are. */
export function StoredSection(props: StoredProps) {
  const { impor, pending } = props
  const stored = impor.jumlah_tersimpan + impor.jumlah_diperbarui
  return (
    <>
      {pending.length > 0 && (
        <InsetText>{pending.map((one) => describePending(one, impor).text).join(' ')}</InsetText>
      )}
      {impor.tujuan === 'register' && stored > 0 && (
        <p class="govuk-body">
          {stored < impor.jumlah ? 'Yang barisnya disimpan' : 'Orang-orangnya'} sudah ada di register, dan
          ditemukan petugas di <strong>Cari orang</strong>. Bila ada isian yang keliru atau orang tanpa NIK,
          tempatnya di <strong>Perbaiki data</strong>. {formatListing(props)}
        </p>
      )}
    </>
  )
}

function formatListing({ impor, account, pending, isWithoutMinistry, isVillage }: StoredProps): string {
  if (isVillage) return ''
  if (!isWithoutMinistry)
    return impor.terdaftar_sejak === null
      ? 'Siapa yang ada dalam DTSEN ditetapkan kementerian. Sampai saat itu warga membaca "Belum ditemukan" di Cek status. Berkas ini daftar DTSEN? Minta Pusdatin mengirimnya juga, dengan bulan penetapannya.'
      : ''
  const hasMarks = account?.columns.some(({ kolom }) => AID_COLUMNS.some((one) => one === kolom))
  const sentences = [
    pending.includes('bantuan') &&
      'Penerima PKH, Sembako, atau PBI-JKN dari berkas ini yang disetujui terdaftar di Cek status.',
    hasMarks && 'Bantuan tidak berhenti hanya karena berkas ini tidak menandainya.',
    'Daftar baru dari kementerian dicatat di Jawaban kementerian.',
  ]
  return sentences.filter(Boolean).join(' ')
}
