import { type Asked, listWorkers, type Node } from './cluster-nodes.ts'

/** A machine that holds regencies, or may. */
export interface NodeState extends Node {
  /** The coordinator can reach it. */
  isUp: boolean
}

/** Tries each worker. It takes as long as `citus.node_connection_timeout` for each one that is silent. */
export async function tryWorkers(coordinator: Asked): Promise<NodeState[]> {
  const states: NodeState[] = []
  for (const { host, port } of await listWorkers(coordinator)) {
    const { rows } = await coordinator.query<{ isUp: boolean }>(
      'select citus_check_connection_to_node($1, $2) as "isUp"',
      [host, port],
    )
    states.push({ host, port, isUp: rows[0]?.isUp === true })
  }
  return states
}

/** Those of these regencies whose rows lie on this machine. Only the coordinator is asked. */
export async function findRegenciesOn(
  coordinator: Asked,
  { host, port }: Node,
  kodeList: readonly string[],
): Promise<string[]> {
  const { rows } = await coordinator.query<{ kode: string }>(
    `select kode from unnest($1::text[]) as kode
     join pg_dist_shard s on s.logicalrelid = to_regclass('individu')
       and hashtext(kode) between s.shardminvalue::int and s.shardmaxvalue::int
     join pg_dist_placement p using (shardid) join pg_dist_node n using (groupid)
     where n.nodename = $2 and n.nodeport = $3 order by kode`,
    [kodeList, host, port],
  )
  return rows.map((row) => row.kode)
}
