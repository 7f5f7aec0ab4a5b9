import type { SignVideo } from '../../../core/petugas/video-isyarat.ts'
import { sayBytes } from '../../../platform/lib/limits.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { PageContext } from '../../../platform/web/page.tsx'

export const VIDEO_PATH = '/isyarat'

/** What a help page shows in sign language. */
export interface ShownSigns {
  video: SignVideo | undefined
  /** Where the reader's regency is not known: the offices that have a video for this page. */
  offers: readonly { kode_kabkota: string; nama: string }[]
}

/** The office's video with its signer and transcript; loaded only when it is played. Nothing without one. */
export function SignSection({ context, signs }: { context: PageContext; signs: ShownSigns }) {
  const { isyarat } = wordsIn(context.bahasa).bantuan
  const { video, offers } = signs
  if (!video && offers.length === 0) return null
  if (!video)
    return (
      <details class="gambar">
        <summary class="govuk-body isyarat">{isyarat.judul}</summary>
        <ul class="govuk-list">
          {offers.map(({ kode_kabkota, nama }) => (
            <li>
              <a class="govuk-link tautan-besar" href={`?wilayah=${kode_kabkota}`}>
                {nama}
              </a>
            </li>
          ))}
        </ul>
      </details>
    )
  const { kode_kabkota, video_id, bita, nama_pengisyarat: nama, transkrip } = video
  return (
    <figure class="gambar">
      <figcaption class="govuk-body">
        <strong>{isyarat.judul}.</strong> {fill(isyarat.oleh, { nama, ukuran: sayBytes(bita) })}
      </figcaption>
      <video
        controls
        playsInline
        preload="none"
        src={`${VIDEO_PATH}/${kode_kabkota}/${video_id}`}
        aria-label={isyarat.judul}
      />
      <details>
        <summary class="govuk-body isyarat">{isyarat.transkrip}</summary>
        {transkrip.split(/[\r\n]+/).map((line) => (
          <p class="govuk-body" lang="id">
            {line}
          </p>
        ))}
      </details>
    </figure>
  )
}
