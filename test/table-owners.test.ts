import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { COLUMNS } from '../src/platform/db/schema/columns.ts'
import { AID_READERS, findOwner, getAccess, TABLES_BY_OWNER } from '../src/platform/db/schema/table-owners.ts'
import { root } from './support/cluster.ts'
import { findQueriedNames } from './support/repository/queried-tables.ts'
import { listFiles } from './support/repository/source.ts'

const LIST = 'test/table-crossings.txt'
/** Lower it with each line that leaves the list. Never raise it. */
const LIST_LENGTH = 263

/** Erasure, backup and format conversion need every table as it is stored. */
const EXEMPT: readonly string[] = [
  'src/records/individu/erasure',
  // erasure within stored files
  'src/records/individu/files',
  'src/platform/cadangan',
  'src/main/format1',
]

const read = (path: string): string => readFileSync(join(root, path), 'utf8')
const listed =
  read(LIST)
    .match(/^[^#\r\n].*/gm)
    ?.slice() ?? []
const found = listFiles()
  .filter((path) => /^src\/.*\.tsx?$/.test(path) && !/\.test\.|-for-test\./.test(path))
  .flatMap((path) => findCrossings(path, read(path)))

/** A file's queries on tables that are not open to it, as lines of the list. */
function findCrossings(path: string, text: string): string[] {
  const isIn = (folder: string): boolean => path.startsWith(`${folder}/`)
  if (EXEMPT.some(isIn)) return []
  const mayRead = { shared: true, aid: AID_READERS.some(isIn), private: false }
  return findQueriedNames(text).flatMap(({ name, isWritten }) => {
    const owner = findOwner(name)
    if (owner === undefined || isIn(owner) || (!isWritten && mayRead[getAccess(name)])) return []
    return `${path} ${isWritten ? 'writes' : 'reads'} ${name} of ${owner}`
  })
}

test('every table has one owner in src/platform/db/schema/table-owners.ts', () => {
  assert.deepEqual(Object.values(TABLES_BY_OWNER).flat().toSorted(), Object.keys(COLUMNS).toSorted())
})

test('every owner and every exempt folder exists', () => {
  const folders = [...Object.keys(TABLES_BY_OWNER), ...AID_READERS, ...EXEMPT]
  assert.deepEqual(
    folders.filter((folder) => !existsSync(join(root, folder))),
    [],
  )
})

test('no new query reads another folder’s private table, or writes another folder’s table', () => {
  const added = found.filter((line) => !listed.includes(line))
  assert.equal(added.length, 0, `use a function or an SQL fragment of the owner:\n${added.join('\n')}`)
})

test('the list of crossings only shortens', () => {
  const gone = listed.filter((line) => !found.includes(line))
  assert.equal(gone.length, 0, `delete from ${LIST}:\n${gone.join('\n')}`)
  assert.ok(listed.length <= LIST_LENGTH, `${LIST} takes no new line`)
  assert.equal(LIST_LENGTH, listed.length, `lower LIST_LENGTH to ${listed.length}`)
})

const STRANGER = 'src/oversight/saran/store.ts'

test('a crossing is found wherever a table can stand, and names the owner', () => {
  const samples = {
    reads: [
      'exists (select from kuasa k)',
      'from individu i left join\n  kuasa k on true',
      'from individu i, keluarga f, kuasa k',
      'sql`kuasa where true`',
      "sql.table('kuasa')",
      "db.selectFrom('kuasa as k')",
    ],
    writes: [
      'insert into kuasa(a)',
      'update kuasa set',
      'delete from kuasa',
      "insertRows(\n act.tx, 'kuasa', rows)",
    ],
  }
  for (const [verb, texts] of Object.entries(samples))
    for (const text of texts)
      assert.deepEqual(
        findCrossings(STRANGER, text),
        [`${STRANGER} ${verb} kuasa of ${findOwner('kuasa')}`],
        text,
      )
})

test('a comment, a column and an import are no crossing', () => {
  for (const text of ['// from kuasa', '/** from kuasa */', 'a is distinct from kuasa', "from './kuasa.ts'"])
    assert.deepEqual(findCrossings(STRANGER, text), [], text)
})

test('anybody reads a shared table, and only its owner writes it', () => {
  assert.deepEqual(findCrossings(STRANGER, 'select from individu'), [])
  assert.deepEqual(findCrossings('src/core/penduduk/store.ts', 'update individu set'), [])
  assert.deepEqual(findCrossings(STRANGER, 'update individu set'), [
    `${STRANGER} writes individu of src/core/penduduk`,
  ])
})

test('only the aid folders read the ledger', () => {
  assert.deepEqual(findCrossings('src/benefits/pembayaran/store.ts', 'select from hak'), [])
  assert.deepEqual(findCrossings(STRANGER, 'select from hak'), [
    `${STRANGER} reads hak of src/core/kepesertaan`,
  ])
})
