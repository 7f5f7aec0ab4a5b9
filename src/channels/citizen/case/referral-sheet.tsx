import { Button } from '../../../platform/web/components/button/button.tsx'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import type { RujukanPart } from './own-case.ts'

/** Statuses of a referral that is still in progress. A finished one needs no sheet. */
const BERJALAN: readonly string[] = ['dibuka', 'diproses']

interface SectionProps {
  context: PageContext
  rujukan: RujukanPart | null
  /** Ticket and PIN, encrypted. */
  session: string
}

/** On the case page: the button to the sheet, while help to get a NIK is in progress. Its words hold too for
 * somebody who only does not know the number: the page must not tell whether the register has it. */
export function RujukanSection({ context, rujukan, session }: SectionProps) {
  if (!hasSheet(rujukan)) return null
  const { lembar } = wordsIn(context.bahasa).kasus.tindakan
  return (
    <section class="kartu">
      <h2 class="govuk-heading-m">{lembar.judul}</h2>
      {rujukan?.kurang && (
        <InsetText>
          <strong>{wordsIn(context.bahasa).kasus.diminta}:</strong> <span lang="id">{rujukan.kurang}</span>
        </InsetText>
      )}
      <p class="govuk-body">{lembar.petunjuk}</p>
      <form method="post" action={addressOf(context.bahasa, '/kasus/rujukan')}>
        <input type="hidden" name="sesi" value={session} />
        <Button classes="tombol-kedua">{lembar.tombol}</Button>
      </form>
    </section>
  )
}

export function hasSheet(rujukan: RujukanPart | null): boolean {
  return rujukan !== null && BERJALAN.includes(rujukan.status)
}

/**
 * The sheet that a person without a NIK takes to the civil registry (Permendagri 96/2019). Name and number are
 * written by hand, so that a lost sheet identifies nobody. The part for the registry is in Indonesian.
 */
export function RujukanPage({ context, tiket }: { context: PageContext; tiket: string }) {
  const { kasus } = wordsIn(context.bahasa)
  const { lembar } = kasus.tindakan
  return (
    <Page context={{ ...context, path: '/kasus' }} judul={lembar.judul}>
      <h1 class="govuk-heading-l">{lembar.judul}</h1>
      <ul class="govuk-list govuk-list--bullet">
        {lembar.untukAnda.map((kalimat) => (
          <li>{kalimat}</li>
        ))}
      </ul>
      <section lang="id">
        <h2 class="govuk-heading-m">Kepada Dinas Kependudukan dan Pencatatan Sipil</h2>
        <p class="govuk-body">
          Pemegang lembar ini sedang dilayani Dinas Sosial, dan NIK-nya belum diketahui. Mohon dicarikan. Jika
          belum punya, mohon dibantu pendataan dan penerbitan NIK, dengan mendatanginya bila perlu.
        </p>
        <p class="govuk-body">
          Dasar: UU 23/2006 yang diubah dengan UU 24/2013, PP 40/2019, dan Permendagri 96/2019. Pengurusan dan
          penerbitan dokumen kependudukan tidak dipungut biaya.
        </p>
        <p class="govuk-body">
          Setelah NIK ditemukan atau terbit, kantor desa atau Dinas Sosial memasukkannya ke usulan dengan
          tiket di bawah ini.
        </p>
        <dl class="tanda-terima">
          <dt>Tiket</dt>
          <dd>{`${tiket.slice(0, 4)} ${tiket.slice(4, 8)} ${tiket.slice(8)}`}</dd>
          {['Nama', 'NIK', 'Tanggal', 'Nama dan tanda tangan petugas'].map((isian) => (
            <>
              <dt>{isian}</dt>
              <dd class="lembar__garis" />
            </>
          ))}
        </dl>
      </section>
    </Page>
  )
}
