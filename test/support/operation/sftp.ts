import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

export const NO_RCLONE = spawnSync('rclone', ['version']).error && 'rclone is not installed'

/** Serves `dir/isi` over SFTP on loopback. `config` is an rclone.conf that names it `jauh`. */
export async function serveSftp(dir: string) {
  const served = join(dir, 'isi')
  mkdirSync(served, { recursive: true })
  const flags = ['--addr=127.0.0.1:0', '--user=desa', '--pass=sandi-uji', `--cache-dir=${dir}`]
  const child = spawn('rclone', ['serve', 'sftp', served, '--dir-cache-time=0', ...flags], {
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  const pass = spawnSync('rclone', ['obscure', 'sandi-uji'], { encoding: 'utf8' }).stdout.trim()
  for await (const line of createInterface(child.stderr)) {
    const port = /listening on 127\.0\.0\.1:(\d+)/.exec(line)?.[1]
    if (!port) continue
    child.stderr.resume()
    const config = `[jauh]\ntype = sftp\nhost = 127.0.0.1\nport = ${port}\nuser = desa\npass = ${pass}\n`
    return { served, config, close: () => void child.kill() }
  }
  throw new Error('rclone did not start to serve')
}
