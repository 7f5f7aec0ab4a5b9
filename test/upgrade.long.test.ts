import { test } from 'node:test'
import { readOwnMigrations } from '../src/main/assembly/setara.ts'
import { listKept } from './released/kept-file.ts'
import { upgradeRegister } from './released/upgrade-register.ts'
import { upgradeVillage } from './released/upgrade-village.ts'
import { IS_FULL } from './support/pairwise.ts'
import { listMigrations, NO_HISTORY, RELEASES } from './support/repository/release.ts'

// Just after a release no migration is newer than the latest, so then the one before it serves too.
const latest = RELEASES.at(-1)
const isJustReleased =
  !NO_HISTORY && listMigrations(latest?.commit ?? '').length === readOwnMigrations().length
for (const release of RELEASES.slice(-2)) {
  const isInUse = IS_FULL || isJustReleased || release === latest
  const title = `a register of ${release.name} ${isInUse ? 'is migrated while in use, and ' : ''}opens whole`
  test(title, { skip: isInUse && NO_HISTORY }, (t) => upgradeRegister(t, release, { isInUse }))
}

for (const kept of listKept('alone'))
  test(`a register of a regency on its own, of ${kept.name}, opens whole`, (t) => upgradeRegister(t, kept))

for (const kept of listKept('village'))
  test(`a village's register of ${kept.name} opens whole, and pays its next round`, (t) =>
    upgradeVillage(t, kept))
