import type pg from 'pg'

/** A machine of a Citus cluster, under the name by which the site and the other machines reach it. */
export interface Node {
  host: string
  port: number
}

export type Asked = Pick<pg.ClientBase, 'query'>

/** Whether this database has Citus. */
export async function hasCitus(client: Asked): Promise<boolean> {
  return (await client.query(`select from pg_extension where extname = 'citus'`)).rowCount !== 0
}

/** The workers that the coordinator knows, in the order in which they were added; none without Citus. */
export async function listWorkers(coordinator: Asked): Promise<Node[]> {
  if (!(await hasCitus(coordinator))) return []
  const { rows } = await coordinator.query<Node>(
    `select nodename as host, nodeport as port from pg_dist_node
     where groupid <> 0 and noderole = 'primary' and isactive order by nodeid`,
  )
  return rows
}

export function nameNode({ host, port }: Node): string {
  return `${host}:${port}`
}

/** The same role, password and database on another machine. */
export function urlOnNode(url: string, { host, port }: Node): string {
  const changed = new URL(url)
  changed.hostname = host
  changed.port = String(port)
  return changed.href
}

/** The same server and role, in another database. */
export function urlInDatabase(url: string, database: string): string {
  const changed = new URL(url)
  changed.pathname = `/${database}`
  return changed.href
}

/** Passwords by the name of the role. */
export type Logins = Readonly<Record<string, string>>

/**
 * Whether this machine knows the passwords with which Citus logs in at the others. Only a superuser may see them; for
 * anybody else they are the business of whoever runs the servers.
 */
export async function knowsLogins(node: pg.Client, logins: Logins): Promise<boolean> {
  const { rows: me } = await node.query<{ is_superuser: string }>('show is_superuser')
  if (me[0]?.is_superuser !== 'on') return true
  const { rows } = await node.query<{ rolename: string; authinfo: string }>(
    'select rolename, authinfo from pg_dist_authinfo where nodeid = 0',
  )
  const known = new Map(rows.map((row) => [row.rolename, row.authinfo]))
  return Object.entries(logins).every(([role, password]) => known.get(role) === authinfoOf(password))
}

/** Citus copies roles to each machine, but not these passwords. */
export async function storeLogins(node: pg.Client, logins: Logins): Promise<void> {
  for (const [role, password] of Object.entries(logins))
    await node.query(
      `insert into pg_dist_authinfo (nodeid, rolename, authinfo) values (0, $1, $2)
       on conflict (rolename, nodeid) do update set authinfo = excluded.authinfo`,
      [role, authinfoOf(password)],
    )
}

function authinfoOf(password: string): string {
  return `password='${password.replace(/['\\]/g, '\\$&')}'`
}
