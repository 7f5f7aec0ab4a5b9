import type { FastifyInstance } from 'fastify'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import type { SmsDoor } from '../../channels/citizen/sms/gateway/smpp.ts'
import { openModelIndividu } from '../../records/linkage/model-individu.ts'
import type { Setara } from '../assembly/setara.ts'
import { endProgram, isEnding } from '../adapters/end-program.ts'
import { explain } from '../adapters/explain.ts'
import { untilStopped } from '../adapters/until-stopped.ts'
import type { Worker } from '../worker/worker.ts'

const STOP_LIMIT_MS = 20_000

/** Starts listening and returns the address. Throws LaunchProblem when another program uses the port. */
export async function listen(setara: Pick<Setara, 'config' | 'log'>, app: FastifyInstance): Promise<string> {
  const { host, port } = setara.config
  openModelIndividu()
  try {
    const address = await app.listen({ host, port })
    setara.log.info({ port: Number(new URL(address).port) }, 'server.siap')
    return address
  } catch (error) {
    throw explainPort(error, host, port, `SETARA_PORT=${port + 1}`)
  }
}

/**
 * Runs what follows `listen`, and ends the program when that fails. Otherwise the open port, and whatever has started
 * since, would keep a program alive that has closed its database and answers 503.
 */
export async function exitOnFailure(
  { config }: Pick<Setara, 'config'>,
  serve: () => Promise<void>,
): Promise<void> {
  try {
    await serve()
  } catch (error) {
    if (isEnding()) throw error
    console.error(explain(error, config.bahasa))
    await endProgram(1)
  }
}

/** Converts the error of an unavailable port to a LaunchProblem; returns any other error unchanged. */
export function explainPort(error: unknown, host: string, port: number, pilihan: string): unknown {
  const code = error instanceof Error && 'code' in error ? error.code : ''
  if (code !== 'EADDRINUSE' && code !== 'EACCES') return error
  return new LaunchProblem(
    [code === 'EACCES' ? 'terminal.galat.portaDilarang' : 'terminal.galat.portaDipakai', { port, host }],
    ['terminal.galat.portaLain', { pilihan }],
    error,
  )
}

/**
 * Runs server and worker until asked to stop, then lets running work finish. It gives up after 20 s, which loses
 * nothing: confirmed data are committed, and an interrupted job is retried. The caller closes the database.
 */
export async function serveUntilStopped(
  { log }: Pick<Setara, 'log'>,
  app: FastifyInstance | null,
  worker: Worker | null,
  sms: SmsDoor | null = null,
): Promise<void> {
  await untilStopped()
  log.info('server.berhenti')
  setTimeout(() => {
    log.error('server.berhenti_paksa')
    void endProgram(1)
  }, STOP_LIMIT_MS).unref()
  await Promise.all([app?.close(), worker?.stop(), sms?.stop()])
}
