import { execFile, spawnSync } from 'node:child_process'
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { parse } from 'yaml'
import { findPort } from '../../../src/platform/db/embedded/embedded-process.ts'
import { findRunUser, giveTo, spawnAs } from '../../../src/platform/db/embedded/embedded-user.ts'
import { withClient } from '../../../src/platform/db/prepare-database.ts'
import { root } from '../cluster.ts'
import { freshHome } from './launch.ts'

/** A folder with the programs of a PostgreSQL that has Citus; '' when there is none. */
export const CITUS_BIN = process.env['SETARA_CITUS_BIN'] ?? ''

const SERVICE: { command: string[]; environment: Record<string, string> } = parse(
  readFileSync(join(root, 'deploy', 'compose.klaster.yaml'), 'utf8'),
)['x-simpul']
const { POSTGRES_USER: USER, POSTGRES_DB: DATABASE, POSTGRES_HOST_AUTH_METHOD: AUTH } = SERVICE.environment
/** With the signs that a connection string must escape. */
const PASSWORD = "sandi 'klaster'"
/** Few parts and no waiting for the disk, so that the drill takes minutes. */
const OF_A_TEST = [
  '-ccitus.shard_count=6',
  '-cfsync=off',
  '-clisten_addresses=127.0.0.1',
  '-cunix_socket_directories=',
]

/** A server process that is made and started as a container of deploy/compose.klaster.yaml would be. */
export class CitusNode {
  readonly port: number
  readonly #home = freshHome()
  readonly #data = join(this.#home, 'data')

  private constructor(port: number) {
    this.port = port
  }

  static async create(): Promise<CitusNode> {
    const node = new CitusNode(await findPort(0))
    await node.#init()
    return node
  }

  get name(): string {
    return `127.0.0.1:${this.port}`
  }

  get url(): string {
    return `postgres://${USER}:${encodeURIComponent(PASSWORD)}@${this.name}/${DATABASE}`
  }

  /** What the image does at its first start. */
  async #init(): Promise<void> {
    mkdirSync(this.#data)
    giveTo(findRunUser(), this.#data)
    const passfile = join(this.#home, 'sandi')
    writeFileSync(passfile, PASSWORD)
    const login = [`--username=${USER}`, `--pwfile=${passfile}`, `--auth=${AUTH}`]
    await this.#run('initdb', [...login, '--no-sync', '--encoding=UTF8', '--locale=C'])
    appendFileSync(join(this.#data, 'postgresql.conf'), `shared_preload_libraries='citus'\n`)
    await this.start()
    await withClient(this.url.replace(/\w+$/, 'postgres'), (admin) =>
      admin.query(`create database ${DATABASE}`),
    )
    await withClient(this.url, (admin) => admin.query('create extension citus'))
  }

  async start(): Promise<void> {
    const settings = [...SERVICE.command.slice(1), ...OF_A_TEST, `-cport=${this.port}`]
    const options = settings.map((one) => `'${one}'`).join(' ')
    await this.#run('pg_ctl', ['start', '--timeout=600', `--log=${join(this.#data, 'log')}`, '-o', options])
  }

  /** kill -9 of each of its processes, as when its machine loses power. */
  kill(): void {
    const file = join(this.#data, 'postmaster.pid')
    const main = Number.parseInt(readFileSync(file, 'utf8'), 10)
    process.kill(main, 'SIGSTOP')
    const { stdout } = spawnSync('pgrep', ['-P', String(main)], { encoding: 'utf8' })
    for (const pid of [...stdout.split('\n').filter(Boolean).map(Number), main]) process.kill(pid, 'SIGKILL')
    rmSync(file)
  }

  async remove(): Promise<void> {
    await this.#run('pg_ctl', ['stop', '--mode=immediate']).catch(() => {}) // it may be dead already
    rmSync(this.#home, { recursive: true, force: true })
  }

  #run(program: string, args: readonly string[]): Promise<unknown> {
    const options = { cwd: '/', env: { PGDATA: this.#data }, ...spawnAs(findRunUser()) }
    return promisify(execFile)(join(CITUS_BIN, program), args, options)
  }
}
