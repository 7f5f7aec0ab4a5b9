import { AsyncLocalStorage } from 'node:async_hooks'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { ROOT_CONTEXT, type Span, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api'
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http'
import { resourceFromAttributes } from '@opentelemetry/resources'
import { BatchSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { describeError } from '../../platform/lib/describe-error.ts'
import { traceWith } from '../../platform/lib/span.ts'
import { VERSI } from '../../platform/lib/installation/version.ts'

/** A collector that is away must not delay the end of the program. */
const LIMIT_MS = 3_000
const QUEUE = 20_000

export interface Traces {
  /** Sends what is left. */
  stop(): Promise<void>
}

/**
 * Sends a span for each request, act, job and transaction to an OpenTelemetry collector. They have only names of the
 * program, the pattern of a route, and codes: no address, no SQL, and no message of an error, because these contain
 * personal data. Imported only when a collector is configured.
 */
export function startTraces(collector: string): Traces {
  const url = `${collector.replace(/\/$/, '')}/v1/traces`
  const exporter = new OTLPTraceExporter({ url, timeoutMillis: LIMIT_MS })
  const limits = { maxQueueSize: QUEUE, exportTimeoutMillis: LIMIT_MS }
  const provider = new TracerProvider({
    resource: resourceFromAttributes({ 'service.name': 'setara', 'service.version': VERSI }),
    spanProcessors: [new BatchSpanProcessor({ exporter, ...limits })],
  })
  const tracer = provider.getTracer('setara')
  const current = new AsyncLocalStorage<Span>()
  const begin = (nama: string, kind = SpanKind.INTERNAL) => {
    const outer = current.getStore()
    return tracer.startSpan(nama, { kind }, outer ? trace.setSpan(ROOT_CONTEXT, outer) : ROOT_CONTEXT)
  }
  traceWith((nama, fn) => {
    const span = begin(nama)
    return current.run(span, async () => {
      try {
        return await fn()
      } catch (error) {
        const { kode, galat } = describeError(error)
        span.setStatus({ code: SpanStatusCode.ERROR, message: kode || galat })
        throw error
      } finally {
        span.end()
      }
    })
  })
  const traceApp = (message: unknown) => {
    const { fastify } = message as { fastify: FastifyInstance }
    traceRequests(fastify, current, (nama) => begin(nama, SpanKind.SERVER))
  }
  subscribe('fastify.initialization', traceApp)
  return {
    stop: async () => {
      unsubscribe('fastify.initialization', traceApp)
      traceWith()
      await provider.shutdown().catch(() => {}) // the collector is away: its traces are lost, nothing else
    },
  }
}

function traceRequests(
  app: FastifyInstance,
  current: AsyncLocalStorage<Span>,
  begin: (nama: string) => Span,
): void {
  const spans = new WeakMap<FastifyRequest, Span>()
  app.addHook('onRequest', (request, _reply, done) => {
    const route = request.routeOptions.url ?? '(tidak ada)'
    const span = begin(`${request.method} ${route}`)
    span.setAttributes({ 'http.request.method': request.method, 'http.route': route })
    spans.set(request, span)
    current.run(span, done)
  })
  // The body arrives in events of the connection, which know nothing of the request's span.
  app.addHook('preValidation', (request, _reply, done) => {
    const span = spans.get(request)
    if (span) current.run(span, done)
    else done()
  })
  app.addHook('onResponse', async (request, { statusCode }) => {
    const span = spans.get(request)
    span?.setAttribute('http.response.status_code', statusCode)
    if (statusCode >= 500) span?.setStatus({ code: SpanStatusCode.ERROR })
    span?.end()
  })
}
