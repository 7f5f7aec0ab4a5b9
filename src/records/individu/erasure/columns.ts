import { CASES } from './columns-cases.ts'
import { FILES } from './columns-files.ts'
import { OFFICE } from './columns-office.ts'
import { PEOPLE } from './columns-people.ts'
import type { Declarations } from './declare.ts'

/** How erasure reaches each column that can hold text or bytes, by table. */
export const ERASURE: Declarations = { ...FILES, ...CASES, ...OFFICE, ...PEOPLE }
