import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { parse } from 'yaml'

const read = (path: string) => readFileSync(path, 'utf8').replace(/^\s*#.*\n/gm, '')

test("the service may list the machine's addresses, as a server on 0.0.0.0 does", () => {
  assert.match(read('deploy/setara.service'), /^RestrictAddressFamilies=.*\bAF_NETLINK\b/m)
})

test('no proxy logs the address of a request, not even of one that fails', () => {
  const [, ...servers] = read('deploy/nginx.conf').split(/^server \{/m)
  assert.equal(servers.length, 2)
  for (const server of servers)
    assert.deepEqual(server.match(/\w+_log .*/g), ['access_log off;', 'error_log /dev/null;'])
  assert.match(
    read('deploy/Caddyfile'),
    /^\{\s+log default \{\s+format filter \{\s+wrap json\s+fields \{\s+request delete\n/,
  )
})

test('the log of every container has a limit', () => {
  const services = globSync('deploy/compose*.yaml').flatMap((path) =>
    Object.entries<{ logging?: { options: object } }>(parse(read(path), { merge: true }).services),
  )
  assert.ok(services.length > 3)
  for (const [name, { logging }] of services)
    assert.deepEqual(Object.keys(logging?.options ?? {}), ['max-size', 'max-file'], name)
})

test('the installer refuses what is no domain, before it looks at the machine', () => {
  for (const domain of [
    'a;id.id',
    '$(id).id',
    'a b.id',
    'a.id\nb.id',
    'a.id/{x}',
    'desaku',
    'https://desaku.id',
  ]) {
    // with no answer to its question, a domain that got through would change nothing
    const { status, stderr } = spawnSync('sh', ['deploy/install.sh', domain], { input: '', encoding: 'utf8' })
    assert.deepEqual([status, stderr.startsWith('Nama situs hanya boleh')], [1, true], domain)
  }
})

test('the installer puts the programs that npm start would install where it looks for them', () => {
  const wanted = /^WANTED='(.*)'$/m.exec(read('deploy/install.sh'))?.[1]?.split(' ') ?? []
  assert.ok(read('bin/setup.mjs').includes(`const WANTED = ['${wanted.join("', '")}']`))
  assert.match(read('deploy/install.sh'), RegExp(`^TOOLS=.*/${wanted.join('-').replaceAll('=', '')}$`, 'm'))
})
