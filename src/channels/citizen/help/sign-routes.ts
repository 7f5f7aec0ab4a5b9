import { Readable } from 'node:stream'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { KodeKabkota, Uuid } from '../../../core/perkara/fields.ts'
import type { HelpPageName, Signs } from '../../../core/petugas/video-isyarat.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { readRange } from '../../../platform/http/range.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { type ShownSigns, VIDEO_PATH } from './sign-section.tsx'

export interface SignDeps {
  signs: Signs
  wilayah: WilayahList
}

/** Short, because a signer may take back her consent. */
const KEEP_S = 3600
/** A help page must open while the database does not answer. */
const WAIT_MS = 3000
const Chosen = Type.Object({ wilayah: KodeKabkota })

/** An office's video, or the part that a player asks for. */
export function addVideoRoute(app: FastifyInstance, { signs }: SignDeps): void {
  const schema = { params: Type.Object({ kode_kabkota: KodeKabkota, video_id: Uuid }) }
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(`${VIDEO_PATH}/:kode_kabkota/:video_id`, { schema }, async (request, reply) => {
    const video = await signs.findVideoById(request.params.kode_kabkota, request.params.video_id)
    if (!video) throw new Problem('halaman.tidak_ada')
    const { status, headers, start, end } = readRange(request, video.bita)
    reply.code(status).type(video.jenis).headers(headers)
    reply.header('content-length', end - start).header('cache-control', `public, max-age=${KEEP_S}`)
    return reply.send(Readable.from(signs.readBytes(video, start, end), { objectMode: false }))
  })
}

/** The video of the reader's regency for this page, or the regencies to choose from. */
export async function readSigns(
  { signs, wilayah }: SignDeps,
  request: FastifyRequest,
  halaman: HelpPageName,
): Promise<ShownSigns> {
  const kode = findRegency(request)
  if (kode !== undefined) return { video: await askBriefly(signs.findVideo(kode, halaman)), offers: [] }
  const regencies = (await askBriefly(signs.listRegencies(halaman))) ?? []
  return {
    video: undefined,
    offers: regencies.map((one) => ({ kode_kabkota: one, nama: wilayah.nama(one) })),
  }
}

/** False also where the reader's regency is not known. */
export async function hasInterpreter({ signs }: SignDeps, request: FastifyRequest): Promise<boolean> {
  const kode = findRegency(request)
  return kode !== undefined && (await askBriefly(signs.hasInterpreter(kode))) === true
}

/** True only when it is known that no page has a video. */
export async function lacksVideos({ signs }: SignDeps): Promise<boolean> {
  return (await askBriefly(signs.listRegencies()))?.length === 0
}

/** The one in the address, or the only one that this installation serves. */
function findRegency(request: FastifyRequest): string | undefined {
  const { query } = request
  return Value.Check(Chosen, query) ? query.wilayah : pageContext(request).service?.home?.kode_kabkota
}

/** Undefined when the database fails or is slow. */
function askBriefly<T>(asked: Promise<T>): Promise<T | undefined> {
  const { promise, resolve } = Promise.withResolvers<T | undefined>()
  const timer = setTimeout(resolve, WAIT_MS, undefined)
  void asked.then(resolve, () => resolve(undefined))
  return promise.finally(() => clearTimeout(timer))
}
