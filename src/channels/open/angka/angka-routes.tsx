import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { SERVED_SQL } from '../../../platform/db/installation/layanan.ts'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { addressOf, BAHASA, type Bahasa } from '../../../platform/lib/words/words.ts'
import { placeWords } from '../../../core/wilayah/place-name.ts'
import { CariDesa } from '../../../core/wilayah/village-search.ts'
import { findIndikator } from '../../../measures/indikator/indikator.ts'
import { addBantuanRoutes } from '../bantuan/bantuan-routes.tsx'
import { JENIS_BERKAS, writeAngka } from './angka-files.ts'
import { HowPage, NoAngkaPage, SearchPage, UncountedPage } from './angka-pages.tsx'
import { findInside, findMonths, findPenduduk } from '../../../measures/published/angka/angka-store.ts'
import { COMPARE_BY, NATION, pathOf } from './angka-words.ts'
import { IndikatorPage } from './indikator-pages.tsx'
import { addKebutuhanRoutes } from './kebutuhan-routes.ts'
import { type AngkaDeps, findBusy, namesIn, readPlace } from './read-place.ts'
import { PartPage } from './part-page.tsx'
import { hasPart, PARTS } from './parts.ts'
import { addPetaRoutes } from './peta-routes.tsx'
import { SummaryPage } from './summary-page.tsx'

const KEEP_S = 300
const MOST_FOUND = 20
const [KABKOTA, KECAMATAN, DESA] = [4, 6, 10]

const Periode = Type.String({ maxLength: 7 })
const Kode = Type.String({ maxLength: 10 })
const Compare = Type.Object({
  menurut: Type.Optional(Type.Enum([...COMPARE_BY])),
  bagian: Type.Optional(Type.Enum([...PARTS])),
})
const Month = Type.Object({ periode: Periode })
const Place = Type.Object({ periode: Periode, kode: Kode })
const One = Type.Object({ periode: Periode, kode: Kode, nama: Type.String({ maxLength: 40 }) })
const File = Type.Object({ periode: Periode, kode: Kode, jenis: Type.Enum([...JENIS_BERKAS]) })
const Search = Type.Object({ periode: Periode, nama: Type.Optional(Type.String({ maxLength: 60 })) })

/** /angka in each language: finished months by place, a search for places, files, and how the numbers are made. */
export function addAngkaRoutes(app: FastifyInstance, deps: AngkaDeps): void {
  addPetaRoutes(app, deps)
  addKebutuhanRoutes(app, deps)
  addBantuanRoutes(app, deps)
  for (const bahasa of BAHASA) {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    const path = addressOf(bahasa, '/angka')
    routes.get(path, async (request, reply) => {
      const start = await findStart(deps)
      if (start !== null) return sendAnswer(reply, redirectAnswer(addressOf(bahasa, start)))
      const { rows } = await deps.publik.query<{ kode: string }>(`${SERVED_SQL} order by 1`)
      const served = rows.map(({ kode }) => ({ kode, nama: deps.wilayah.nama(kode) }))
      const page = <NoAngkaPage context={pageContext(request)} served={served} />
      return sendAnswer(reply, htmlAnswer(renderPage(page), 200, KEEP_S))
    })
    routes.get(`${path}/cara`, async (request, reply) =>
      sendAnswer(reply, htmlAnswer(renderPage(<HowPage context={pageContext(request)} />), 200, KEEP_S)),
    )
    routes.get(`${path}/cari`, { schema: { querystring: Search } }, async (request, reply) => {
      const { periode, nama = '' } = request.query
      const found = await searchPlaces(deps, periode, nama)
      const [only] = found
      if (found.length === 1 && only)
        return sendAnswer(reply, redirectAnswer(addressOf(bahasa, pathOf(periode, only.kode))))
      const page = <SearchPage context={pageContext(request)} {...{ periode, found }} typed={nama} />
      return sendAnswer(reply, htmlAnswer(renderPage(page)))
    })
    addPlaceRoutes(app, deps, bahasa)
    addIndikatorRoute(app, deps, bahasa)
    addFileRoute(app, deps, bahasa)
  }
}

function addPlaceRoutes(app: FastifyInstance, deps: AngkaDeps, bahasa: Bahasa): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const path = addressOf(bahasa, '/angka')
  for (const [route, params] of [
    [`${path}/:periode`, Month],
    [`${path}/:periode/:kode`, Place],
  ] as const)
    routes.get(route, { schema: { params, querystring: Compare } }, async (request, reply) => {
      const { periode, kode = '' } = request.params as { periode: string; kode?: string }
      // the page of the nation has no name of a place in its address
      if (JENIS_BERKAS.some((one) => one === kode))
        return sendAnswer(reply, redirectAnswer(`${path}/${periode}/${NATION}/${kode}`))
      const newest = await findOther(deps, periode, kode)
      if (newest !== null) {
        const none = (
          <UncountedPage context={pageContext(request)} periode={periode} kode={kode} newest={newest} />
        )
        return sendAnswer(reply, htmlAnswer(renderPage(none), 404))
      }
      const { menurut, bagian = menurut && 'wilayah' } = request.query
      const props = {
        ...(await readPlace(deps, periode, kode, bahasa)),
        context: pageContext(request),
        compareBy: menurut ?? 'bantuan',
      }
      const page =
        bagian && hasPart(props, bagian) ? (
          <PartPage {...props} bagian={bagian} />
        ) : (
          <SummaryPage {...props} />
        )
      return sendAnswer(reply, htmlAnswer(renderPage(page), 200, KEEP_S))
    })
}

function addFileRoute(app: FastifyInstance, deps: AngkaDeps, bahasa: Bahasa): void {
  const route = addressOf(bahasa, '/angka/:periode/:kode/:jenis')
  app
    .withTypeProvider<TypeBoxTypeProvider>()
    .get(route, { schema: { params: File } }, async (request, reply) => {
      const { periode, kode, jenis } = request.params
      const wilayah = kode === NATION ? '' : kode
      const asked = [periode, wilayah, wilayah.length < KABKOTA ? KECAMATAN : DESA] as const
      const inside = await findInside(deps.publik, ...asked)
      if (inside.size === 0) throw new Problem('halaman.tidak_ada')
      const people = await findPenduduk(deps.publik, ...asked)
      const places = new Map(
        [...inside].map(([one, figures]) => [one, { ...figures, penduduk: people.get(one)?.jumlah }]),
      )
      const { type, body } = writeAngka(jenis, { periode, places, names: await namesIn(deps, 'id', periode) })
      const name = `setara-angka-${periode}-${kode}.${jenis}`
      return sendDownload(reply, { name, type, body, isPublic: true })
    })
}

function addIndikatorRoute(app: FastifyInstance, deps: AngkaDeps, bahasa: Bahasa): void {
  const route = addressOf(bahasa, '/angka/:periode/:kode/indikator/:nama')
  app
    .withTypeProvider<TypeBoxTypeProvider>()
    .get(route, { schema: { params: One } }, async (request, reply) => {
      const { periode, kode, nama } = request.params
      const indikator = findIndikator(nama)
      const wilayah = kode === NATION ? '' : kode
      if (!indikator || wilayah.length > KABKOTA) throw new Problem('halaman.tidak_ada')
      const props = await readPlace(deps, periode, wilayah, bahasa, [indikator.kode, 'mutakhir'])
      const page = <IndikatorPage context={pageContext(request)} {...props} indikator={indikator} />
      return sendAnswer(reply, htmlAnswer(renderPage(page), 200, KEEP_S))
    })
}

/** The newest month of a place that has figures, but none for this month. Null: it has that month, or none, or that is no month. */
async function findOther(
  { publik, wilayah }: AngkaDeps,
  periode: string,
  kode: string,
): Promise<string | null> {
  if (!/^2\d{3}-(0[1-9]|1[0-2])$/.test(periode) || (kode !== '' && wilayah.find(kode) === null)) return null
  const months = await findMonths(publik, kode.slice(0, KABKOTA))
  return months.has(periode) ? null : ([...months.keys()][0] ?? null)
}

/** The page to begin with: the newest month, of the only regency where there is no other. Null: no month is over. */
async function findStart({ publik }: AngkaDeps): Promise<string | null> {
  const [periode] = (await findMonths(publik, '')).keys()
  if (periode === undefined) return null
  const [only = '', ...more] = await findBusy(publik, periode)
  return pathOf(periode, more.length === 0 ? only : '')
}

/**
 * Provinces, regencies and subdistricts that were counted in this month. The first word that was typed is in their own name, the others
 * may be in the names of what they lie in: "ciawi bogor". Villages are searched when no larger place has the name.
 */
async function searchPlaces({ publik, wilayah }: AngkaDeps, periode: string, typed: string) {
  const [first, ...more] = placeWords(typed)
  if (first === undefined) return []
  const counted = await findInside(publik, periode, '', KABKOTA)
  const has = (text: string, word: string) => placeWords(text).some((one) => one.startsWith(word))
  const found = [...wilayah.values()]
    .filter(({ kode, nama }) => {
      const isCounted = kode.length <= KECAMATAN && counted.has(kode.slice(0, KABKOTA))
      return isCounted && has(nama, first) && more.every((word) => has(wilayah.path(kode).join(' '), word))
    })
    .toSorted((a, b) => a.kode.length - b.kode.length || (a.kode < b.kode ? -1 : 1))
    .slice(0, MOST_FOUND)
  const villages = () =>
    new CariDesa(wilayah).find(typed).desa.filter(({ kode }) => counted.has(kode.slice(0, KABKOTA)))
  return (found.length > 0 ? found : villages()).map(({ kode }) => ({
    kode,
    nama: wilayah.path(kode).toReversed().join(', '),
  }))
}
