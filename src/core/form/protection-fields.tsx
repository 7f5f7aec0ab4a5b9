import { COVERS, readProtection, type TypedProtection } from './protection-question.ts'
import { MAX_NAMA } from './read-fields.ts'
import { wordsIn } from '../../platform/lib/words/words.ts'
import { Input } from '../../platform/web/components/input/input.tsx'
import { Radios } from '../../platform/web/components/radios/radios.tsx'
import { Helpline } from '../../platform/web/exit-this-page.tsx'
import type { PageContext } from '../../platform/web/page.tsx'

interface ProtectionProps {
  context: PageContext
  typed: TypedProtection
  /** On a page with several forms: what the names and the ids of its fields begin with. */
  prefix?: { name: string; id: string }
}

/** The question about secrecy and a chosen name, for a form of one page. */
export function ProtectionFields({ context, typed, prefix = { name: '', id: '' } }: ProtectionProps) {
  const { isian, pilihan, sesudahPeriksa, namaKtp } = wordsIn(context.bahasa).lindung
  const wish = readProtection(typed)
  return (
    <>
      <Radios
        name={`${prefix.name}tersegel`}
        idPrefix={`${prefix.id}tersegel`}
        fieldset={{ legend: { text: isian.tersegel.label, classes: 'govuk-fieldset__legend--s' } }}
        hint={{ text: `${isian.tersegel.petunjuk} ${sesudahPeriksa}` }}
        items={COVERS.map((value) => ({
          value,
          text: pilihan[value].teks,
          isChecked: value === wish.tersegel,
        }))}
      />
      <Input
        name={`${prefix.name}nama_pilihan`}
        id={`${prefix.id}nama_pilihan`}
        label={{ children: isian.nama_pilihan.label, classes: 'govuk-label--s' }}
        hint={{ text: `${isian.nama_pilihan.petunjuk} ${namaKtp}` }}
        value={wish.nama_pilihan}
        autocomplete="off"
        spellcheck={false}
        attributes={{ maxlength: String(MAX_NAMA) }}
      />
      {!context.hasExit && <Helpline context={context} />}
    </>
  )
}
