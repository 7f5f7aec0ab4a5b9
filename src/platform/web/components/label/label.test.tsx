import { conform, content, string } from '../../../../../test/support/pages/conformance.tsx'
import { label } from '../../../../../test/support/pages/fixture-field.tsx'
import { Label } from './label.tsx'

conform('label', (o) => (content(o) ? <Label {...label(o)} for={string(o['for'])} /> : null))
