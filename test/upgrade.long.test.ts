import { test } from 'node:test'
import { listKept } from './released/kept-file.ts'
import { upgradeRegister } from './released/upgrade-register.ts'
import { upgradeVillage } from './released/upgrade-village.ts'
import { NO_HISTORY, RELEASES } from './support/repository/release.ts'

// Two, because just after a release no migration is newer than the latest.
for (const release of RELEASES.slice(-2))
  test(`a register of ${release.name} is migrated while in use, and opens whole`, { skip: NO_HISTORY }, (t) =>
    upgradeRegister(t, release, { isInUse: true }),
  )

for (const kept of listKept('alone'))
  test(`a register of a regency on its own, of ${kept.name}, opens whole`, (t) => upgradeRegister(t, kept))

for (const kept of listKept('village'))
  test(`a village's register of ${kept.name} opens whole, and pays its next round`, (t) =>
    upgradeVillage(t, kept))
