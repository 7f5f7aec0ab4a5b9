import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { test } from 'node:test'
import { AID_READERS } from '../src/platform/db/schema/table-owners.ts'
import { type Bahasa, listWordKeys, textOf } from '../src/platform/lib/words/words.ts'
import { root } from './support/cluster.ts'
import { bannedIn, readGlossary, wordsOf } from './support/repository/glossary.ts'
import { needsBrowser } from './support/plan-run.ts'
import {
  findCycles,
  folderOf,
  functionsOf,
  importsOf,
  layerOf,
  listFiles,
  loadsOf,
  packagesOf,
  readSource,
  type SourceFile,
} from './support/repository/source.ts'

// A folder imports only folders above it in the manual's table.
const MANUAL = readFileSync(join(root, 'docs', 'manual', 'reading-the-code.md'), 'utf8')
const FOLDERS = MANUAL.match(/(?<=^\| `)src\/(main|\w+\/\w+)(?=` \|)/gm) ?? []
const ORDER = FOLDERS.map((path) => basename(path))
// Folders that are all HTTP and HTML.
const EDGE = [
  'web',
  'http',
  'office',
  'lapangan',
  'citizen',
  'companion',
  'open',
  'released',
  'latihan',
  'main',
]
const DECLARATION =
  /^(?:export )?(?:default )?(?:async )?(?:function\*?|class|interface|type|const|let) +([A-Za-z_$][\w$]*)/gm
const MAX_FUNCTION = 60

const files = listFiles()
const isTest = (path: string) => /\.test\.tsx?$/.test(path) || path.startsWith('test/')
const isData = (path: string) =>
  /^(data|migrations)\/|package-lock\.json$|\.(br|png|pdf|opus|woff2?|ttf)$/.test(path)
const documents = files.filter((path) => path.endsWith('.md'))
const sources = files.filter((path) => /\.(tsx?|mjs)$/.test(path)).map(readSource)
const program = sources.filter((file) => file.path.startsWith('src/') && !isTest(file.path))

/** Asserts that a check found nothing, and says all that it found. */
function assertNone(found: readonly string[], why: string): void {
  assert.equal(found.length, 0, `${why}:\n${found.join('\n')}`)
}

const NO_FILE: SourceFile = { path: '', text: '', code: '' }
const rank = (folder: string) => ORDER.indexOf(folder)

test('the table in docs/manual/reading-the-code.md names every folder, once', () => {
  const found = program.map(({ path }) => /^src\/(main(?=\/)|\w+\/\w+(?=\/))/.exec(path)?.[0] ?? path)
  assert.deepEqual(FOLDERS.toSorted(), [...new Set(found)].sort())
  assert.equal(new Set(ORDER).size, ORDER.length, 'two folders have the same name')
})

test('each folder imports only folders that come before it', () => {
  const broken = program.flatMap((file) => {
    const own = folderOf(file.path)
    return importsOf(file)
      .filter((path) => folderOf(path) !== own && !(rank(folderOf(path)) < rank(own)))
      .map((path) => `${file.path} imports ${path}`)
  })
  assertNone(broken, 'walls')
})

test('oversight looks at benefits, never the other way', () => {
  const broken = program
    .filter(({ path }) => path.startsWith('src/benefits/'))
    .filter((file) => importsOf(file).some((path) => path.startsWith('src/oversight/')))
    .map(({ path }) => path)
  assertNone(broken, 'imports of src/oversight')
})

/** Who may name the tables of aid. */
const AID_OWNERS: readonly string[] = [
  // these erase, convert or describe rows as they are stored
  'records/individu/erasure/',
  'main/format1/',
  'platform/db/schema/',
  // these ask whom a changed row names, not who receives
  'platform/db/stale/',
  'measures/bnba/derived/touched.ts',
  // guards on changes to people, which core/kepesertaan imports and which therefore cannot import it
  'core/penduduk/catatan-bantuan.ts',
  'core/penduduk/identitas-penerima.ts',
  'core/penduduk/kematian/void-misread.ts',
  'core/penduduk/ubahan/mark-changes.ts',
]
  .map((path) => `src/${path}`)
  .concat(AID_READERS.map((folder) => `${folder}/`))

const INSTEAD_OF: Readonly<Record<string, string>> = {
  penetapan_butir: 'receivesSql, listPlacesSql or listLinesSql',
  kepesertaan: 'receivesSql, historySql or statementsSql',
  anggaran_nama: 'findLocalAid or decreedSql',
  pbi_tempat: 'receivesSql or insuredPlacesSql',
  hak: 'findMonthsLines or findEntries',
  perintah: 'perintah/order-store.ts',
}

/** A name without an underscore is also a plain word, so it counts only where a table stands. */
function findAidTables(text: string): string[] {
  const inSql = String.raw`\b(from|join|into|update|using)\s+|\bsql\x60\s*`
  const inCall = String.raw`\b(table|byIdsSql|insert\w+|\w+Join|(select|delete)From|updateTable)\(\s*([\w.]+,\s*)?'`
  return Object.keys(INSTEAD_OF)
    .filter((table) => text.includes(table))
    .filter(
      (table) => table.includes('_') || new RegExp(String.raw`(${inSql}|${inCall})${table}\b`).test(text),
    )
}

test('outside the aid folders, only core/kepesertaan is asked who receives what', () => {
  for (const sample of [
    'join hak h',
    'sql`kepesertaan where',
    "insertRows(act.tx, 'perintah'",
    "['pbi_tempat']",
  ])
    assert.equal(findAidTables(sample).length, 1, sample)
  assert.deepEqual(findAidTables("topik === 'hak'; from '../kepesertaan/receives.ts'"), [])
  const found = program.flatMap(({ path, text }) =>
    findAidTables(text).map((table) => `${path} names ${table}: use ${INSTEAD_OF[table]}`),
  )
  assertNone(
    found.filter((one) => !AID_OWNERS.some((start) => one.startsWith(start))),
    'ask src/core/kepesertaan; see "Who receives what" in docs/manual/data-model.md',
  )
  assertNone(
    AID_OWNERS.filter((start) => !found.some((one) => one.startsWith(start))),
    'no longer needed in AID_OWNERS',
  )
})

test('the platform has no rule about danger, the wish for secrecy or disclosure', () => {
  const rule = /danger(?!ously)|violen|disclos|small-?cell|\bSENSITIVE\b|protection-?(wish|question|fields)/i
  const paths = program.filter(({ path, code }) => rule.test(`${path} ${code}`)).map(({ path }) => path)
  for (const home of ['bahaya', 'form', 'disclosure']) assert.ok(paths.map(folderOf).includes(home), home)
  assertNone(
    paths.filter((path) => path.startsWith('src/platform/')),
    'these belong in src/core',
  )
})

test('no channel declares an act or work', () => {
  const own = program.filter(({ path }) => path.startsWith('src/channels/'))
  assertNone(
    own.filter(({ code }) => /\bdefine(Act|OfficeAct|Work)\(/.test(code)).map(({ path }) => path),
    'these belong to a feature',
  )
})

test('only its command loads the converter of format 1', () => {
  const isOwn = (path: string) => path.startsWith('src/main/format1/')
  const users = sources.filter(
    (file) => !isOwn(file.path) && /['/]format1\//.test(file.text) && !isTest(file.path),
  )
  assert.deepEqual(
    users.map((file) => file.path),
    ['src/main/commands/operator-commands.ts'],
  )
})

test('no file imports itself through others, types aside', () => {
  assertNone(findCycles(sources), 'import cycles')
})

test('layers: pages and routes are nobody’s to import, and only they speak HTTP and HTML', () => {
  const isEdge = (path: string) => ['routes', 'pages'].includes(layerOf(path)) || path.endsWith('.tsx')
  const broken = program.flatMap((file) => {
    const own = folderOf(file.path)
    if (EDGE.includes(own)) return []
    return importsOf(file)
      .filter((path) => {
        if (['http', 'web'].includes(folderOf(path))) return !isEdge(file.path)
        const mayMount = isEdge(file.path) || basename(file.path) === 'feature.ts'
        return ['routes', 'pages'].includes(layerOf(path)) && !(mayMount && folderOf(path) === own)
      })
      .map((path) => `${file.path} imports ${path}`)
  })
  assertNone(broken, 'layers')
})

test('only the page helpers read and render the officers’ frame', () => {
  const owners = ['forms/bench.tsx', 'frame/frame-store.ts', 'frame/frame.tsx']
  const isUser = (file: SourceFile) =>
    /\bOfficePage\b/.test(file.code) ||
    (/\breadFrame\b/.test(file.code) && /\/frame-store\.ts/.test(file.path + file.text))
  assert.deepEqual(
    program
      .filter(isUser)
      .map(({ path }) => path)
      .toSorted(),
    owners.map((path) => `src/channels/office/${path}`),
    'use addPage, sendPage or addFeaturePage',
  )
})

test('no route repeats the role check of `requireRole`', () => {
  const repeated = /= requireActor\(request\)\s+if \([^\n]*\)\s+throw new Problem\('sesi\.peran_salah'/
  assert.deepEqual(
    program.filter(({ text }) => repeated.test(text)).map(({ path }) => path),
    ['src/platform/http/session.ts'],
    'declare `peran`, or call requireRole',
  )
})

test('the simulation takes no act itself: it comes through the doors, like everybody', () => {
  const byPath = new Map(program.map((file) => [file.path, file]))
  const reached = new Set([...byPath.keys()].filter((path) => folderOf(path) === 'simulasi'))
  for (const path of reached) for (const next of importsOf(byPath.get(path) ?? NO_FILE)) reached.add(next)
  const pathsOf = (pattern: RegExp) =>
    program.filter(({ text }) => pattern.test(text)).map(({ path }) => path)
  const acts = pathsOf(/\bdefine(Office)?Act\(/)
  const stores = pathsOf(/(, '|insert into |update |delete from )(perkara|peristiwa|paraf)\b/)
  assert.ok(acts.length > 0 && reached.size > 0)
  assert.ok(stores.includes('src/core/perkara/write-steps.ts'))
  assertNone(
    [...acts, ...stores].filter((path) => reached.has(path)),
    'acts, and stores that write cases, which src/demo/simulasi imports, itself or through others',
  )
})

/** The programmes are known before any function runs, so nobody can tell it the folder of an office's own ones. */
const EARLY = 'src/core/aturan/file/program-folder.ts'

/** rclone inherits the environment, in which its remotes may be defined. Nothing of it is read there. */
const RCLONE = 'src/platform/cadangan/rclone.ts'

const START_CHILD = 'src/platform/lib/installation/start-child.ts'

test('only one module starts a process or a thread of our own code', () => {
  const starts =
    /\b(fork|execArgv)\b|\bnew (\w+\.)?Worker\(|\bWorker as\b|\bprocess\.(execPath|argv0|argv\[0\])/
  const byName = /\b(spawn|exec)\w*\(\s*['`](node|npx)\b/
  assert.deepEqual(
    program.filter(({ code, text }) => starts.test(code) || byName.test(text)).map(({ path }) => path),
    [
      // runs the launcher of another version, which is plain JavaScript
      'src/main/commands/operate/command-perbarui.ts',
      // looks for PostgreSQL beside Node
      'src/platform/db/embedded/find-postgres.mjs',
      START_CHILD,
    ],
    'use startProcess or startThread, and let test/package.long.test.ts reach it',
  )
})

test('lib knows neither database nor network, and the environment is read in main only', () => {
  const impure = /^(node:(net|https?|tls|dgram|child_process)|pg|kysely|fastify)/
  const lib = program.filter((file) => folderOf(file.path) === 'lib' && file.path !== START_CHILD)
  assertNone(
    lib.flatMap((file) =>
      packagesOf(file).flatMap((name) => (impure.test(name) ? `${file.path} imports ${name}` : [])),
    ),
    'lib is to be known everywhere',
  )
  const env = ['process', 'env'].join('.')
  assertNone(
    program
      .filter((file) => file.code.includes(env) && folderOf(file.path) !== 'main' && file.path !== EARLY)
      .filter((file) => file.path !== RCLONE || file.code.replace(`...${env},`, '').includes(env))
      .map((file) => file.path),
    'the environment',
  )
})

/** Pages and replies that serve the tickets of every kind of case. They read the kind's `citizen` entry. */
const FOR_ALL_KINDS = [
  'channels/citizen/case/',
  'channels/citizen/pelayanan/',
  'channels/citizen/sms/',
  'administration/akses/ticket/',
  'administration/loket/give-pin',
  'channels/citizen/paper/enter-contest',
  'fieldwork/pendamping/',
  'channels/companion/',
].map((path) => `src/${path}`)

test('no page for the tickets of all kinds asks for a kind by its name', () => {
  const kinds = program.flatMap(({ text }) => text.match(/(?<=defineKind\(')\w+/g) ?? []).join('|')
  const name = String.raw`('(${kinds})'|(${kinds})\.jenis)`
  const asks = new RegExp(
    [
      String.raw`\bjenis ([!=]==|=|<>|in|not in) \(?${name}`,
      String.raw`case ${name}`,
      String.raw`\.includes\([\w.?]*\bjenis\)`,
    ].join('|'),
  )
  for (const sample of ["own.jenis !== 'akses'", "jenis in ('pbi')", 'NAMELESS.includes(own.jenis)'])
    assert.match(sample, asks)
  assertNone(
    program
      .filter(({ path }) => FOR_ALL_KINDS.some((start) => path.startsWith(start)))
      .flatMap(({ path, text }) => asks.exec(text)?.map((found) => `${path}: ${found}`)[0] ?? []),
    'declare it in the `citizen` entry of the kind',
  )
})

test('functions fit on a screen', () => {
  const tall = program.flatMap((file) =>
    functionsOf(file.text)
      .filter(({ lines }) => lines > MAX_FUNCTION)
      .map(({ name, line, lines }) => `${file.path}:${line} ${name} ${lines}`),
  )
  assertNone(tall, `functions over ${MAX_FUNCTION} lines`)
})

test('a day, a sum and the formats of dates and numbers are each defined once', () => {
  const copies = [
    [
      'duration.ts',
      /\b(86_?400_?000|3_?600_?000|24 \* (HOUR_MS|60|3_?600)|365 \* 86_?400|const (DAY|HOUR)_MS)\b/,
    ],
    ['sum.ts', /\.reduce\(\s*\((\w+), [^)]*\) => \1 \+ .*,\s+0,?\s*\)|function sum\(/],
    ['words/format.ts', /Intl\.(Number|DateTime)Format|\.toLocale(Date|Time)?String\(|'Januari'/],
  ] as const
  // the field app runs in a browser, and format.ts needs Node
  const own = program.filter(({ path }) => path !== 'src/channels/lapangan/app/days.ts')
  const found = copies.flatMap(([home, pattern]) =>
    own
      .filter(({ path, text }) => path !== `src/platform/lib/${home}` && pattern.test(text))
      .map(({ path }) => `${path}: use src/platform/lib/${home}`),
  )
  assertNone(found, 'copies')
})

test('no file is an attic', () => {
  const attic =
    /^(utils?|helpers?|common|services?|managers?|index)\.|(utils?|helpers?|services?|managers?)\.tsx?$/
  const folder = /(^|\/)(utils?|helpers?|common|services?|managers?)\//
  assertNone(
    sources.map((file) => file.path).filter((path) => attic.test(basename(path)) || folder.test(path)),
    'names that say nothing',
  )
})

test('names are words of the glossary, not their synonyms', () => {
  const { bannedAnywhere } = readGlossary()
  assert.ok(bannedAnywhere.length > 10, 'the glossary was read')
  const found = sources.flatMap((file) => {
    const names = new Set(file.code.match(/[A-Za-z_$][\w$]*/g))
    return [...names].flatMap((name) => {
      const word = bannedIn(name, bannedAnywhere)
      return word === undefined ? [] : `${file.path}: ${name} (${word})`
    })
  })
  assertNone(found, 'banned words; see docs/reference/glossary.md')
})

test('an Indonesian word in the name of a function, type or constant stands in the glossary', () => {
  const catalogue = (bahasa: Bahasa) =>
    listWordKeys()
      .filter((key) => !key.startsWith('indikator.')) // the statistics have a vocabulary of their own
      .map((key) => textOf(bahasa, key))
      .join(' ')
  const wordsIn = (text: string) => new Set(text.toLowerCase().match(/[a-z]{3,}/g))
  const [indonesian, english] = [wordsIn(catalogue('id')), wordsIn(catalogue('en'))]
  // also words of every programmer
  for (const word of ['admin', 'api', 'bearer', 'menu', 'operator', 'per']) english.add(word)
  const known = new Set(readGlossary().terms.flatMap((term) => term.split('_')))
  const found = program.flatMap(({ path, text }) =>
    [...text.matchAll(DECLARATION)].flatMap(([, name = '']) => {
      const odd = wordsOf(name).find((word) => indonesian.has(word) && !english.has(word) && !known.has(word))
      return odd === undefined ? [] : `${path}: ${name} (${odd})`
    }),
  )
  assertNone(found, 'a word that is neither English nor in docs/reference/glossary.md')
})

test('types are not silenced', () => {
  const silenced = [
    [/[:<(,|&] ?any\b(?!\()|\bas any\b|\bany\[\]/, 'any'],
    [/as unknown as/, 'as unknown as'],
  ] as const
  const comment = new RegExp(['@ts-', '(ignore|nocheck|expect-error)'].join(''))
  // the second says what must not compile
  const exempt = ['test/tidy.test.ts', 'src/intake/usulan/types.test.ts']
  const others = sources.filter((file) => !exempt.includes(file.path))
  const found = others.flatMap((file) => [
    ...silenced.flatMap(([pattern, name]) => (pattern.test(file.code) ? `${file.path}: ${name}` : [])),
    ...(comment.test(file.text) ? [`${file.path}: @ts- comment`] : []),
  ])
  assertNone(found, 'silenced types')
})

/** Written before scripts were checked. This list only gets shorter. */
const UNCHECKED_SCRIPTS = [
  /^bin\/(help|serve|setara|setup|tsx-hook)\.mjs$/,
  /^src\/platform\/db\/embedded\/(find-postgres|install-advice)\.mjs$/,
  /^src\/platform\/web\/client\/(office|offline|passkey|peta|proof-of-work|read-aloud|surat|sw|village-search)\.js$/,
  /^src\/(channels\/lapangan\/app\/sw|benefits\/log\/receipt\/check-receipt)\.js$/,
]

test('new browser and launcher scripts are type-checked', () => {
  assertNone(
    files
      .filter((path) => /^(bin|src)\/.*\.[cm]?js$/.test(path))
      .filter((path) => !UNCHECKED_SCRIPTS.some((old) => old.test(path)))
      .filter((path) => !/^\/\/ @ts-check$/m.test(readSource(path).text)),
    'scripts without the line "// @ts-check"',
  )
})

test('no browser test waits for a fixed time', () => {
  const waiting = sources.filter(({ text }) => /\.waitForTimeout\(/.test(text)).map(({ path }) => path)
  assertNone(waiting, 'wait for what the page shows instead')
})

test('no file names a place outside the project', () => {
  const slash = '/'
  const places = new RegExp(
    [
      String.raw`(^|[^.\w-])${slash}(farm|work|tmp|home)${slash}[a-z]`,
      String.raw`\.\.?${slash}\.library`,
      String.raw`\.\.${slash}shared`,
      String.raw`https?:${slash}${slash}[^\s"')]*(registry|npmjs\.org|/artifactory)`,
      String.raw`"resolved": *"https?:`,
    ].join('|'),
    'm',
  )
  const texts = files.filter((path) => !/\.(br|png|pdf|opus|xlsx|woff2?|ttf)$/.test(path))
  const found = texts.flatMap((path) => {
    const hit = places.exec(readFileSync(join(root, path), 'utf8'))
    return hit ? `${path}: ${hit[0].trim()}` : []
  })
  assertNone(found, 'paths and hosts of a machine')
})

test('every relative link in the documents leads somewhere', () => {
  const dead = documents
    .filter((path) => !isData(path))
    .flatMap((path) => {
      const text = readFileSync(join(root, path), 'utf8').replace(/```[\s\S]*?```/g, '')
      const links = [...text.matchAll(/\]\(([^)\s]+)\)/g)].flatMap((match) => match[1] ?? [])
      return links
        .filter((link) => !/^([a-z]+:|#)/.test(link))
        .filter((link) => !existsSync(join(root, dirname(path), decodeURI(link.split('#')[0] ?? ''))))
        .map((link) => `${path}: ${link}`)
    })
  assertNone(dead, 'dead links')
})

test('every picture of the documents is shown in one', () => {
  const shown = documents.flatMap((path) =>
    [...readFileSync(join(root, path), 'utf8').matchAll(/\]\(([^)\s]+)\)/g)].map(([, link = '']) =>
      join(dirname(path), link),
    ),
  )
  const pictures = files.filter((path) => /^docs\/.*\.(png|jpe?g|svg|webp)$/.test(path))
  assert.ok(pictures.length > 0)
  assertNone(
    pictures.filter((path) => !shown.includes(path)),
    'pictures that no document shows; delete them, also in test/browser/pictures.ts',
  )
})

/** The documents that a text names and that no file's path ends in. Addresses elsewhere are left out. */
function findMissingDocuments(text: string): string[] {
  const named = text.replace(/[a-z]+:\/\/\S+/g, '').match(/(?<![\w$}*>./-])[\w./-]*\w\.md\b/g) ?? []
  return [...new Set(named)].filter((name) => {
    const end = `/${name.replace(/^(\.*\/)+/, '')}`
    return !documents.some((path) => `/${path}`.endsWith(end))
  })
}

test('every document that a file cites is in the clone', () => {
  // a migration can't be changed, not even in a comment
  const texts = files.filter((path) => path.endsWith('.md') || !isData(path))
  const found = texts.flatMap((path) =>
    findMissingDocuments(readFileSync(join(root, path), 'utf8')).map((name) => `${path}: ${name}`),
  )
  assertNone(found, 'documents that a reader cannot open')
})

test('only the tests in test/browser open Chromium, so a machine without it can run all others', () => {
  const users = sources.filter((file) => loadsOf(file).includes('test/support/chromium.ts'))
  assert.ok(users.length > 0)
  assertNone(
    users.map((file) => file.path).filter((path) => !needsBrowser(path)),
    'outside test/browser',
  )
})

test('every dependency is wanted: exact, and with its reason', () => {
  const manifest: Record<string, Record<string, string>> = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  )
  const runtime = Object.entries(manifest['dependencies'] ?? {})
  const dev = Object.entries(manifest['devDependencies'] ?? {})
  const all = [...runtime, ...dev, ...Object.entries(manifest['optionalDependencies'] ?? {})]
  const reasons = readFileSync(join(root, 'docs', 'reference', 'dependencies.md'), 'utf8')
  assertNone(
    all.filter(([name]) => !reasons.includes(`\`${name}\``)).map(([name]) => name),
    'without a reason in docs/reference/dependencies.md',
  )
  assertNone(
    all.filter(([, version]) => !/^\d+\.\d+\.\d+(-[\w.]+)?$/.test(version)).map(([name]) => name),
    'not an exact version',
  )
  // only a developer runs the stylesheet's build
  const shipped = program.filter(({ path }) => !/-for-test\.|^src\/platform\/web\/css\/pick/.test(path))
  assertNone(
    shipped.flatMap((file) =>
      packagesOf(file)
        .filter((name) => dev.some(([one]) => `${name}/`.startsWith(`${one}/`)))
        .map((name) => `${file.path} imports ${name}`),
    ),
    'an installed package has no development dependencies',
  )
})

test('the checks of this file can fail', () => {
  const odd: SourceFile = {
    path: 'src/platform/lib/a.ts',
    text: "import { x } from '../../main/cli.ts'",
    code: '',
  }
  assert.deepEqual(importsOf(odd), ['src/main/cli.ts'])
  assert.equal(bannedIn('createProposalList', ['proposal']), 'proposal')
  assert.equal(bannedIn('proposals', ['proposal']), undefined)
  const tall = `export function long(a: number): void {\n${'  a\n'.repeat(70)}}\n`
  assert.deepEqual(functionsOf(tall), [{ name: 'long', line: 1, lines: 72 }])
  const circle = (back: string) =>
    findCycles([
      { path: 'a.ts', text: "import {\n  b,\n} from './b.ts'", code: '' },
      { path: 'b.ts', text: `${back} { a } from './a.ts'`, code: '' },
    ])
  assert.deepEqual(circle('export'), ['a.ts > b.ts > a.ts'])
  assert.deepEqual(circle('import type'), [])
  const gone = ['gone', 'md'].join('.')
  assert.deepEqual(findMissingDocuments(`(${gone} 12), ../README.md, https://example.org/x/${gone}`), [gone])
})
