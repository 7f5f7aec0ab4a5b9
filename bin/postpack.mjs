// @ts-check
// After `npm pack`: takes back what prepack.mjs has done.
import { rmSync } from 'node:fs'
import { COMPILED_FOLDER } from './compile.mjs'
import { restoreLibraries } from './trim-libraries.mjs'

restoreLibraries()
rmSync(COMPILED_FOLDER, { recursive: true })
