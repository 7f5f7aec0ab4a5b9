import formbody from '@fastify/formbody'
import { type TypeBoxTypeProvider, TypeBoxValidatorCompiler } from '@fastify/type-provider-typebox'
import fastify, { type FastifyBaseLogger, type FastifyInstance, LogController } from 'fastify'
import type { Service } from '../web/page.tsx'
import { checkJsonLimits } from '../lib/json-limits.ts'
import { uuid7 } from '../lib/uuid.ts'
import { networkOf, RateLimit, takeOrRefuse } from './rate-limit.ts'
import { addErrorHandler, answerBadAddress } from './error-handler.ts'
import { addStyleRoute, addHeaders } from './headers.ts'
import { addHealthRoute, type Health } from './health.ts'
import { addUploadLimit, TIME_LIMITS, type UploadLimits } from './upload-limit.ts'
import { addSession, type FindActor, type FindExpiry } from './session.ts'

export interface AppDeps {
  /** Writes only declared fields and no personal data (created in main). */
  logger: FastifyBaseLogger
  findActor: FindActor
  findExpiry?: FindExpiry
  checkHealth: () => Promise<Health>
  /** Asked after a failure that names no cause. */
  hasFullDisk?: () => boolean
  /** All routes except /sehat and the style sheet. main puts this list together. */
  routes: readonly ((app: FastifyInstance) => void)[]
  /** The register contains invented people. */
  isDemo: boolean
  /** They are there to practise with. */
  isPractice?: boolean
  /** The day that the demo's month has reached; null when the month is over. */
  demoDay?: () => string | null
  /** Who runs the service. */
  service?: () => Service
  /** How many proxies stand before the server. Their X-Forwarded-For and -Proto are trusted, no others. */
  proxies: number
  /** Rate limit: requests per minute for one network. */
  perMinute?: number
  /** How many uploads may be under way, and how long a sender may be silent. */
  uploads?: UploadLimits
}

/** For forms and JSON. An upload route sets its own limit. */
const BODY_LIMIT_BYTES = 16 * 1024
const PARAM_LIMIT_CHARACTERS = 64
const REQUESTS_A_MINUTE = 600

/** Creates the HTTP server of the program. It does not listen yet. */
export function createApp(deps: AppDeps): FastifyInstance {
  const app = fastify({
    loggerInstance: deps.logger,
    // Fastify's own log lines contain the address with its query, and the reader's IP address.
    logController: new LogController({ disableRequestLogging: true }),
    genReqId: () => uuid7(new Date()),
    bodyLimit: BODY_LIMIT_BYTES,
    http: TIME_LIMITS,
    requestTimeout: TIME_LIMITS.requestTimeout,
    routerOptions: { maxParamLength: PARAM_LIMIT_CHARACTERS },
    // The client is who our outermost proxy saw, never an address that a client wrote into the header.
    trustProxy: deps.proxies > 0 && ((_address, hop) => hop < deps.proxies),
    frameworkErrors: answerBadAddress,
    return503OnClosing: true,
    // A start asks the database, which has its own limits: its silence is no fault of the program.
    pluginTimeout: 0,
  }).withTypeProvider<TypeBoxTypeProvider>()
  app.setValidatorCompiler(compileOnFirstUse)
  app.decorate('isDemo', deps.isDemo)
  app.decorate('isPractice', deps.isPractice ?? false)
  app.decorate('demoDay', deps.demoDay ?? (() => null))
  app.decorateRequest('bench', null)
  app.decorate('service', deps.service ?? (() => ({ kantor: null, home: null, nomorSms: '' })))
  app.register(formbody, { bodyLimit: BODY_LIMIT_BYTES })
  addJsonParser(app)
  addHeaders(app)
  addAccessLog(app)
  addErrorHandler(app, deps.hasFullDisk)
  addNetworkLimit(app, deps.perMinute ?? REQUESTS_A_MINUTE)
  addUploadLimit(app, BODY_LIMIT_BYTES, deps.uploads)
  addSession(app, deps.findActor, deps.findExpiry)
  addHealthRoute(app, deps.checkHealth)
  addStyleRoute(app)
  for (const route of deps.routes) route(app)
  return app
}

/** Compiling the schemas of all routes would slow down every start. */
const compileOnFirstUse: typeof TypeBoxValidatorCompiler = (route) => {
  let validate: ReturnType<typeof TypeBoxValidatorCompiler> | undefined
  return (value: unknown) => (validate ??= TypeBoxValidatorCompiler(route))(value)
}

/** Fastify's own parser, after a look at the limits. */
function addJsonParser(app: FastifyInstance): void {
  const parse = app.getDefaultJsonParser('error', 'error')
  app.addContentTypeParser('application/json', { parseAs: 'string' }, (request, body: string, done) => {
    try {
      checkJsonLimits(body)
    } catch (error) {
      return done(error as Error)
    }
    return parse(request, body, done)
  })
}

/** Not allowed, and too often: the log says which officer it was, under a pseudonym. */
const REFUSED: readonly number[] = [403, 429]

/**
 * Writes one log line per request with the route's pattern instead of its address, and without IP address, query and
 * body.
 */
function addAccessLog(app: FastifyInstance): void {
  app.addHook('onRequest', (request, reply, done) => {
    reply.header('x-request-id', request.id)
    done()
  })
  app.addHook('onResponse', (request, reply, done) => {
    const rute = `${request.method} ${request.routeOptions.url ?? '(tidak ada)'}`
    const { statusCode: status, elapsedTime } = reply
    const petugas = REFUSED.includes(status) ? request.actor?.samaran : undefined
    request.log.info({ rute, status, lama_ms: Math.round(elapsedTime), petugas }, 'permintaan')
    done()
  })
}

/** A partner has a limit of its own, so what its key opened does not count for its network; wrong keys do. */
function addNetworkLimit(app: FastifyInstance, perMinute: number): void {
  const batas = new RateLimit({ most: perMinute, window_ms: 60_000 })
  app.addHook('onRequest', (request, _reply, done) => {
    if (request.routeOptions.url !== '/sehat') takeOrRefuse(batas, request.ip)
    done()
  })
  app.addHook('onSend', (request, { statusCode }, _payload, done) => {
    if (request.routeOptions.config.isForMitra && statusCode < 400) batas.giveBack(networkOf(request.ip))
    done()
  })
}
