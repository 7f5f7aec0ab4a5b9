import { conform, content } from '../../../../../test/support/pages/conformance.tsx'
import { fieldset } from '../../../../../test/support/pages/fixture-field.tsx'
import { Fieldset } from './fieldset.tsx'

conform('fieldset', (o) => <Fieldset {...fieldset(o)}>{content({ html: o['html'] })}</Fieldset>, {
  role: 'only the role that a form uses, group',
})
