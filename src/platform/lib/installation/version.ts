import { readFileSync } from 'node:fs'
import { join } from 'node:path'

const file = join(import.meta.dirname, '..', '..', '..', '..', 'package.json')

/** The version of this program. */
export const VERSI = String(JSON.parse(readFileSync(file, 'utf8')).version)
