import { test } from 'node:test'
import { upgradeRegister } from './released/upgrade-register.ts'
import { RELEASES } from './support/repository/release.ts'

// The last two are in upgrade.long.test.ts, so that another lane can take them.
for (const release of RELEASES.slice(0, -2).filter(({ format }) => format === 2))
  test(`a register of ${release.name} opens whole`, (t) => upgradeRegister(t, release))
