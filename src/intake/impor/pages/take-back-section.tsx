import { dateOf } from '../../../core/periode/wib.ts'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { formatAngka, formatTanggal } from '../../../platform/lib/words/format.ts'
import type { Impor } from '../store/impor-store.ts'
import { KEPT_NEXT, KEPT_PROTECTED, type KeptPage } from '../take-back/list-kept.ts'
import { type Tarik, WAITS_DAYS } from '../take-back/tarik-store.ts'
import { WAITING_PAGE } from '../../../core/perkara/approval/approval-work.ts'
import { withOwnTitles } from '../../../platform/lib/words/village-wording.ts'

/** How far taking a register back is. */
export interface TakeBack {
  /** Null: nobody has asked for it. */
  tarik: Tarik | null
  /** Why this officer's own request was ended. */
  refusal: string | null
  /** Null until it is done. */
  kept: KeptPage | null
  villageOf: (kode_desa: string) => string
}

/** The way to take a stored register back, or what became of that. `at`: the path of all imports. */
export function TakeBackSection({
  at,
  impor,
  tarik,
  refusal,
  kept,
  villageOf,
}: TakeBack & { at: string; impor: Impor }) {
  const form = `${at}/takeBackRegister?impor_id=${impor.impor_id}`
  const page = `${at}/${impor.impor_id}`
  if (!tarik)
    return (
      <p class="govuk-body">
        {refusal && `Permintaan Anda untuk menariknya tidak dijalankan (${refusal}). `}
        Salah berkas?{' '}
        <a class="govuk-link" href={form}>
          Tarik kembali berkas ini
        </a>
        . Anda melihat dahulu apa yang akan terjadi.
      </p>
    )
  const day = formatTanggal('id', dateOf(tarik.waktu))
  return (
    <>
      <InsetText>
        <p class="govuk-body">{`${tarik.menentukan ? 'Ditarik' : 'Diminta ditarik'} pada ${day}. Sebabnya: ${tarik.sebab}`}</p>
        {!tarik.menentukan && (
          <p class="govuk-body">
            {withOwnTitles(
              `Belum ada yang berubah. Admin atau petugas Pusdatin lain harus ikut menariknya dalam ${WAITS_DAYS} hari. `,
            )}
            <a class="govuk-link" href={WAITING_PAGE}>
              Buka permintaannya
            </a>
          </p>
        )}
        {tarik.menentukan && !kept && (
          <p class="govuk-body" data-follow="">
            Penarikannya belum selesai. Halaman ini boleh ditutup.{' '}
            <a class="govuk-link" href={page}>
              Lihat kemajuannya
            </a>
          </p>
        )}
        {kept && (
          <p class="govuk-body">
            <a class="govuk-link" href={`${at}/register`}>
              Kirim berkas yang benar
            </a>
          </p>
        )}
      </InsetText>
      {kept && impor.tujuan === 'register' && <KeptPeople page={page} kept={kept} villageOf={villageOf} />}
    </>
  )
}

function KeptPeople({
  page,
  kept,
  villageOf,
}: Pick<TakeBack, 'villageOf'> & { page: string; kept: KeptPage }) {
  const { jumlah, people, next } = kept
  if (jumlah === 0)
    return <p class="govuk-body">{`Yang disimpan berkas ini sudah dibatalkan. ${KEPT_PROTECTED}`}</p>
  return (
    <>
      <h2 class="govuk-heading-m">{`${formatAngka('id', jumlah)} orang tidak ikut ditarik`}</h2>
      <p class="govuk-body">
        {`Sejak berkas ini disimpan, ada kasus, perubahan, keputusan, pembayaran, atau berkas lain tentang mereka atau keluarganya. ${withOwnTitles(KEPT_NEXT)} ${KEPT_PROTECTED}`}
      </p>
      <ul class="govuk-list govuk-list--bullet">
        {people.map(({ nama_lengkap, kode_desa }) => (
          <li>{`${nama_lengkap}, ${villageOf(kode_desa)}`}</li>
        ))}
      </ul>
      {next !== null && (
        <p class="govuk-body">
          <a class="govuk-link" href={`${page}?sesudah=${next}`}>
            Nama berikutnya
          </a>
        </p>
      )}
    </>
  )
}
