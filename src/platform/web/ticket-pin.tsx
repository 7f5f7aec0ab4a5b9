import { Input } from './components/input/input.tsx'
import { wordsIn } from '../lib/words/words.ts'
import type { PageContext } from './page.tsx'
import { RoundField } from './exit-this-page.tsx'

/** The ticket and PIN fields that open a case. A typed PIN is never shown again. */
export function TiketPin(props: {
  context: PageContext
  tiket?: string | undefined
  /** Which of the two has an invalid format. */
  galat?: { tiket?: boolean; pin?: boolean }
}) {
  const { context, tiket, galat } = props
  const { kasus, umum } = wordsIn(context.bahasa)
  return (
    <>
      <RoundField context={context} />
      <Input
        name="tiket"
        label={{ children: kasus.tiket, classes: 'govuk-label--s' }}
        hint={{ text: kasus.tiketPetunjuk }}
        value={tiket}
        autocomplete="off"
        spellcheck={false}
        error={galat?.tiket ? { text: kasus.tiketGalat, prefix: umum.galat } : undefined}
      />
      <Input
        name="pin"
        label={{ children: kasus.pin, classes: 'govuk-label--s' }}
        hint={{ text: kasus.pinPetunjuk }}
        inputmode="numeric"
        autocomplete="off"
        error={galat?.pin ? { text: kasus.pinGalat, prefix: umum.galat } : undefined}
      />
    </>
  )
}
