import { conform, content, string } from '../../../../../test/support/conformance.tsx'
import { label } from '../../../../../test/support/fixture-field.tsx'
import { Label } from './label.tsx'

conform('label', (o) => (content(o) ? <Label {...label(o)} for={string(o['for'])} /> : null))
