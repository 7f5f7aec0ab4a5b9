import type { ComponentChildren, VNode } from 'preact'
import { type Bahasa, wordsIn } from '../../../../platform/lib/words/words.ts'

/** A report that nobody has to write. The first tap only opens the question; its children send it. */
export function AskFirst(props: { bahasa: Bahasa; title: string; children: ComponentChildren }): VNode {
  return (
    <details class="tindakan">
      <summary>{props.title}</summary>
      <div class="tindakan__isi">
        <p class="govuk-body">{wordsIn(props.bahasa).saya.buku.tanya}</p>
        {props.children}
      </div>
    </details>
  )
}

/** It carries the report, in the officer's language. */
export function ReportButton({ bahasa, isi, about }: { bahasa: Bahasa; isi: string; about?: string }): VNode {
  return (
    <button class="govuk-button tombol-kedua" name="isi" value={isi}>
      {wordsIn(bahasa).saya.buku.kirim}
      {about && `: ${about}`}
    </button>
  )
}
