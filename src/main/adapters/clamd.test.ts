import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { openScanner } from './clamd.ts'

/** Speaks the protocol of clamd, and finds EICAR’s harmless test virus. */
const clamd = createServer((socket) => {
  let sent = Buffer.alloc(0)
  socket.on('data', (chunk: Buffer) => {
    sent = Buffer.concat([sent, chunk])
    const body = sent.subarray('zINSTREAM\0'.length)
    const length = body.length < 4 ? Infinity : body.readUInt32BE()
    if (body.length < 4 + length + 4) return
    assert.equal(sent.toString('latin1', 0, 10), 'zINSTREAM\0')
    assert.equal(body.readUInt32BE(4 + length), 0)
    const file = body.toString('latin1', 4, 4 + length)
    const said = file.includes('EICAR')
      ? 'Eicar-Test-Signature FOUND'
      : file === 'besar'
        ? 'size ERROR'
        : 'OK'
    socket.end(`stream: ${said}\0`)
  })
})
await new Promise<void>((done) => clamd.listen(0, '127.0.0.1', done))
after(() => clamd.close())
const address = `127.0.0.1:${(clamd.address() as AddressInfo).port}`

test('a file with a virus is not taken; neither is one that could not be examined', async () => {
  const scan = openScanner(address)
  assert.ok(scan)
  await scan(Buffer.alloc(3_000_000, 'x'))
  await assert.rejects(scan(Buffer.from('X5O!P%@AP-EICAR-STANDARD')), { code: 'berkas.berbahaya' })
  await assert.rejects(scan(Buffer.from('besar')), { code: 'berkas.belum_diperiksa' })
  const silent = openScanner('127.0.0.1:1')
  await assert.rejects(Promise.resolve(silent?.(Buffer.from('x'))), { code: 'berkas.belum_diperiksa' })
})

test('without an address nothing is scanned; a wrong one is refused at the start', () => {
  assert.equal(openScanner(''), undefined)
  assert.throws(() => openScanner('clamd'), /SETARA_CLAMD/)
})

const CLAMD = '/usr/sbin/clamd'
test('ClamAV itself is asked by its Unix socket', {
  skip: existsSync(CLAMD) ? false : 'ClamAV is not installed',
}, async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'setara-clamd-'))
  const socket = join(folder, 'clamd.ctl')
  const harmful = Buffer.from('what our one signature names')
  const hash = createHash('sha256').update(harmful).digest('hex')
  writeFileSync(join(folder, 'own.hsb'), `${hash}:${harmful.length}:Setara.Test\n`)
  writeFileSync(join(folder, 'conf'), `LocalSocket ${socket}\nDatabaseDirectory ${folder}\nForeground yes\n`)
  const child = spawn(CLAMD, ['--config-file', join(folder, 'conf')], { stdio: 'ignore' })
  t.after(() => {
    child.kill('SIGKILL')
    rmSync(folder, { recursive: true })
  })
  while (!existsSync(socket)) {
    assert.equal(child.exitCode, null)
    await sleep(50)
  }
  for (const written of [socket, `unix:${socket}`]) {
    const scan = openScanner(written)
    assert.ok(scan)
    await scan(Buffer.from('a letter'))
    await assert.rejects(scan(harmful), { code: 'berkas.berbahaya' })
  }
})
