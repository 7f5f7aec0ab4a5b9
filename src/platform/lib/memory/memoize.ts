/** Computes once for each object and name. Only for what derives from declarations, which never change. */
export function createMemo<V>(): (owner: object, name: string, compute: () => V) => V {
  const owners = new WeakMap<object, Map<string, V>>()
  return (owner, name, compute) => {
    let values = owners.get(owner)
    if (!values) owners.set(owner, (values = new Map()))
    let value = values.get(name)
    if (value === undefined) values.set(name, (value = compute()))
    return value
  }
}
