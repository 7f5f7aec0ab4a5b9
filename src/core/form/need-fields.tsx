import { wordsIn } from '../../platform/lib/words/words.ts'
import { Checkboxes } from '../../platform/web/components/checkboxes/checkboxes.tsx'
import type { PageContext } from '../../platform/web/page.tsx'
import { PictureLabel } from '../../platform/web/picture-label.tsx'
import { NEED_PICTURES } from './need-pictures.ts'
import { type Need, NEEDS } from './need-question.ts'

interface NeedProps {
  context: PageContext
  ticked: readonly Need[]
  /** In place of the question's own title. */
  legend?: string
  offered?: readonly Need[]
}

/** The question about needs, for a form of one page. Its field is `akomodasi`. */
export function NeedFields({ context, ticked, legend, offered = NEEDS }: NeedProps) {
  const { judul, petunjuk, pilihan } = wordsIn(context.bahasa).akomodasi
  return (
    <Checkboxes
      name="akomodasi"
      fieldset={{ legend: { text: legend ?? judul, classes: 'govuk-fieldset__legend--m' } }}
      hint={{ text: petunjuk }}
      items={offered.map((value) => ({
        value,
        text: <PictureLabel picture={NEED_PICTURES[value]} text={pilihan[value].teks} />,
        isChecked: ticked.includes(value),
      }))}
    />
  )
}
