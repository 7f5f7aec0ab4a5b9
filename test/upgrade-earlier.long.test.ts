import { test } from 'node:test'
import { upgradeRegister } from './released/upgrade-register.ts'
import { RELEASES } from './support/repository/release.ts'

// The releases between the oldest (upgrade-format1.long.test.ts) and the last two (upgrade.long.test.ts).
for (const release of RELEASES.slice(0, -2).filter(({ format }) => format === 2))
  test(`a register of ${release.name} opens whole`, (t) => upgradeRegister(t, release))
