import type pg from 'pg'

/**
 * Replaces the clock of a demo, practice or test database. Only the owner can do this, not the roles that serve
 * requests.
 */
export async function setClock(owner: pg.Client, expression: string): Promise<void> {
  await owner.query(
    `create or replace function jam() returns timestamptz language sql stable parallel safe return ${expression}`,
  )
}
