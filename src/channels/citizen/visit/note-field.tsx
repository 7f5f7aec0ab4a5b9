import { LIMITS, sayBytes } from '../../../platform/lib/limits.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { ErrorMessage } from '../../../platform/web/components/error-message/error-message.tsx'
import type { NoteFault } from './visit-notes.ts'

/** The file of a voice or video note. offline.js and sw.js know its ids. */
export function NoteField({ bahasa, fault }: { bahasa: Bahasa; fault: NoteFault | undefined }) {
  const { kunjungi, umum } = wordsIn(bahasa)
  const { rekaman: kata } = kunjungi
  return (
    <details id="bagian-rekaman" class="gambar" open={fault !== undefined}>
      <summary class="govuk-body isyarat">{kata.judul}</summary>
      <div class={fault ? 'govuk-form-group govuk-form-group--error' : 'govuk-form-group'}>
        <label class="govuk-label govuk-label--s" for="rekaman">
          {kata.label}
        </label>
        <div id="rekaman-petunjuk">
          <p class="govuk-body">{fill(kata.petunjuk, { batas: sayBytes(LIMITS.rekamanBytes) })}</p>
          <p class="govuk-body">{kata.bahaya}</p>
          <p class="govuk-body">{kata.jejak}</p>
        </div>
        {fault && (
          <ErrorMessage id="rekaman-galat" prefix={umum.galat} text={formatNoteFault(bahasa, fault)} />
        )}
        <input
          class="berkas"
          id="rekaman"
          name="rekaman"
          type="file"
          accept="audio/*,video/*"
          aria-describedby={fault ? 'rekaman-petunjuk rekaman-galat' : 'rekaman-petunjuk'}
          data-batas={LIMITS.rekamanBytes}
          data-besar={formatNoteFault(bahasa, 'besar')}
          data-sinyal={kata.sinyal}
        />
      </div>
    </details>
  )
}

export function formatNoteFault(bahasa: Bahasa, fault: NoteFault): string {
  return fill(wordsIn(bahasa).kunjungi.rekaman.galat[fault], { batas: sayBytes(LIMITS.rekamanBytes) })
}
