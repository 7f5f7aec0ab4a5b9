import { base, conform, content } from '../../../../../test/support/pages/conformance.tsx'
import { Tag } from './tag.tsx'

conform('tag', (o) => <Tag {...base(o)}>{content(o)}</Tag>)
