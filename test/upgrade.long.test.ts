import { test } from 'node:test'
import { ALONE } from './released/kept-file.ts'
import { upgradeRegister } from './released/upgrade-register.ts'
import { NO_HISTORY, RELEASES } from './support/repository/release.ts'

// Two, because just after a release no migration is newer than the latest.
for (const release of RELEASES.slice(-2))
  test(`a register of ${release.name} is migrated while in use, and opens whole`, { skip: NO_HISTORY }, (t) =>
    upgradeRegister(t, release, { isInUse: true }),
  )

for (const kept of ALONE)
  test(`a register of a regency on its own, of ${kept.name}, opens whole`, (t) => upgradeRegister(t, kept))
