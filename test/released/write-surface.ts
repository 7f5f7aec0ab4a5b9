// Renews surface.tsv, at a release or with a break that the changelog explains:
//   node --import ./bin/tsx-hook.mjs test/released/write-surface.ts
import { readSurface, writeKeptSurface } from './surface.ts'

writeKeptSurface(await readSurface())
