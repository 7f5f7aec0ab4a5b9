import { base, conform, content, string } from '../../../../../test/support/pages/conformance.tsx'
import { Hint } from './hint.tsx'

conform('hint', (o) => (
  <Hint id={string(o['id'])} {...base(o)}>
    {content(o)}
  </Hint>
))
