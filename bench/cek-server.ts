import { Kysely, PostgresDialect } from 'kysely'
import pg from 'pg'
import { isCitus } from '../src/platform/db/citus.ts'
import type { DB } from '../src/platform/db/schema/tables.ts'
import { createSampleApp } from '../test/support/citizen/citizen-app.ts'

// One server process of the benchmark: gets the database URL from its parent, and sends back its own address.
process.once('message', (publicUrl: string) => {
  const publik = new pg.Pool({ connectionString: publicUrl, max: 4 })
  const app = createSampleApp({ publik })
  // as the program does at its start, when it checks its keys
  void new Kysely<DB>({ dialect: new PostgresDialect({ pool: publik }) })
    .transaction()
    .execute(isCitus)
    .then(() => app.listen({ host: '127.0.0.1', port: 0 }))
    .then((address) => process.send?.(address))
})
process.once('disconnect', () => process.exit(0))
