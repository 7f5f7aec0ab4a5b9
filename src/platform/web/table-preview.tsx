interface RowTableProps {
  id?: string
  caption: string
  head: readonly string[]
  /** Groups of rows, such as families; a group with a title gets a row for it. */
  groups: readonly { title?: string; rows: readonly (readonly string[])[] }[]
}

/** Rows of a file as they are read. Columns that are empty in every row are not shown. */
export function RowTable({ id, caption, head, groups }: RowTableProps) {
  const all = groups.flatMap(({ rows }) => rows)
  if (all.length === 0) return null
  const filled = head.flatMap((_, n) => (all.some((row) => row[n]) ? [n] : []))
  return (
    <section class="geser preview" id={id} tabIndex={0} aria-label={caption}>
      <table>
        <caption>{caption}</caption>
        <thead>
          <tr>
            {filled.map((n) => (
              <th scope="col">{head[n]}</th>
            ))}
          </tr>
        </thead>
        {groups.map(({ title, rows }) => (
          <tbody>
            {title && (
              <tr>
                <th scope="rowgroup" colSpan={filled.length}>
                  {title}
                </th>
              </tr>
            )}
            {rows.map((row) => (
              <tr>
                {filled.map((n) => (
                  <td>{row[n]}</td>
                ))}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
    </section>
  )
}
