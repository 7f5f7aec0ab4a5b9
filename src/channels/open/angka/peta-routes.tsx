import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { render } from 'preact-render-to-string'
import { type Static, Type } from 'typebox'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { isDemoFile } from '../../../platform/lib/formats/demo-mark.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { addressOf, BAHASA, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { nameCovered } from '../../../measures/peta/pages/coverage.ts'
import { type Area, drawPeta } from '../../../measures/peta/pages/draw-peta.tsx'
import { NATION, pathOf, nameAsPublished } from './angka-words.ts'
import { MAP } from './map.ts'
import { columnsOf, indikatorIn, listMeasures } from './peta-measures.ts'
import { PetaPage, type PetaProps } from './peta-page.tsx'
import { MAPPED, readPeta, type Region } from './read-peta.ts'
import { type AngkaDeps, namesIn } from './read-place.ts'

const KEEP_S = 300
const DESA = 10
const PATH = '/angka/:periode/:kode/peta'

const schema = {
  params: Type.Object({ periode: Type.String({ maxLength: 7 }), kode: Type.String({ maxLength: 10 }) }),
  querystring: Type.Object({
    angka: Type.Optional(Type.String({ maxLength: 80 })),
    /** The digits of the regions' codes. */
    tingkat: Type.Optional(Type.Enum(['2', '4', '6', '10'])),
  }),
}

interface Asked {
  params: Static<typeof schema.params>
  query: Static<typeof schema.querystring>
}

/** The map of a place's figures: as a page, as a picture, and as GeoJSON. No point is ever public. */
export function addPetaRoutes(app: FastifyInstance, deps: AngkaDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  for (const bahasa of BAHASA) {
    routes.get(addressOf(bahasa, PATH), { schema }, async (request, reply) => {
      const page = <PetaPage context={pageContext(request)} {...(await readShown(deps, bahasa, request))} />
      return sendAnswer(reply, htmlAnswer(renderPage(page), 200, KEEP_S))
    })
    routes.get(addressOf(bahasa, `${PATH}.svg`), { schema }, async (request, reply) => {
      const { areas, peta } = await readShown(deps, bahasa, request)
      if (!areas.some(({ bentuk }) => bentuk)) throw new Problem('halaman.tidak_ada')
      const isGenerated = peta.regions.some(({ batas }) => batas?.buatan)
      const { umum, peta: kata } = wordsIn(bahasa)
      const notes = [...(isDemoFile() ? [`${umum.percontohan}.`] : []), ...(isGenerated ? [kata.buatan] : [])]
      const picture = drawPeta(areas, { note: notes.join(' ') })
      return reply
        .type('image/svg+xml')
        .header('cache-control', `public, max-age=${KEEP_S}`)
        .send(render(picture))
    })
  }
  routes.get(`${PATH}.geojson`, { schema }, async (request, reply) => {
    const shown = await readShown(deps, 'id', request, true)
    const name = `setara-peta-${shown.periode}-${request.params.kode}-${shown.peta.digits}.geojson`
    const body = JSON.stringify(featuresOf(shown))
    return sendDownload(reply, { name, type: 'application/geo+json', body, isPublic: true })
  })
}

/** `isWhole`: with all indicators and the finer shapes. */
async function readShown(deps: AngkaDeps, bahasa: Bahasa, { params, query }: Asked, isWhole = false) {
  const { periode } = params
  const kode = params.kode === NATION ? '' : params.kode
  const names = await namesIn(deps, bahasa, periode)
  const peta = await readPeta(deps, {
    periode,
    kode,
    counted: names.coverage('').own,
    digits: query.tingkat && Number(query.tingkat),
    indikator: isWhole ? MAPPED : indikatorIn([query.angka]),
    detail: isWhole ? 'bentuk' : 'bentuk_kasar',
  })
  const measures = listMeasures(bahasa, periode, peta, names)
  // the heading names what is shown, also when this level lacks the number that was asked for
  const measure = measures.find(({ key }) => key === query.angka) ?? measures[0]
  if (!measure) throw new Problem('halaman.tidak_ada')
  const areas = peta.regions.map((region): Area => {
    // villages of one regency share names
    const isAmbiguous = peta.digits === DESA && kode.length < 6
    const nama = names.counted(region.kode) + (isAmbiguous ? `, ${names.place(region.kode.slice(0, 6))}` : '')
    const href = region.figures && addressOf(bahasa, pathOf(periode, region.kode))
    const short = region.figures ? undefined : MAP[region.kode]?.[2]
    const named = nameCovered(short ?? names.place(region.kode), region.coverage)
    return { ...measure.read(region), ...named, nama, href, bentuk: region.batas?.bentuk ?? null }
  })
  return { periode, kode, names, peta, measures, measure, areas }
}

/** A FeatureCollection (RFC 7946) of the counted regions. A number that is not published is null, and so is a missing shape. */
function featuresOf({ periode, names, peta, measures }: Omit<PetaProps, 'context'>) {
  const { angka, peta: kata } = wordsIn('id')
  const columnOf = (key: string) => key.replace('.', '_')
  const features = peta.regions
    .filter(({ figures }) => figures !== null)
    .map((region) => ({
      type: 'Feature',
      properties: {
        kode_wilayah: region.kode,
        wilayah: names.counted(region.kode),
        periode,
        ...(region.coverage && {
          kabkota_dihitung: region.coverage.jumlah,
          kabkota_semua: region.coverage.semua,
        }),
        ...Object.fromEntries(measures.flatMap((one) => columnsOf(columnOf(one.key), one.read(region)))),
        sumber_batas: region.batas && (region.batas.buatan ? kata.buatan : region.batas.sumber),
      },
      geometry: geometryOf(region),
    }))
  const kolom = Object.fromEntries(
    measures.map((one) => [
      columnOf(one.key),
      nameAsPublished(one.key, one.nama) + (one.isPercent ? ' (%)' : ''),
    ]),
  )
  const has = (end: string) =>
    features.some(({ properties }) => Object.keys(properties).some((name) => name.endsWith(end)))
  const keterangan = [
    angka.puluhan,
    `null: ${kata.tertutup}.`,
    ...(has('_bawah') ? [kata.kolomRentang] : []),
    ...(has('_diralat') ? [kata.kolomRalat] : []),
  ]
  return { type: 'FeatureCollection', keterangan, lisensi: angka.lisensi, kolom, features }
}

/** A province's figure is of its counted regencies, so a map program must colour only those. */
function geometryOf({ batas, coverage }: Region) {
  const coordinates = coverage?.covered ?? batas?.bentuk ?? []
  return coordinates.length === 0 ? null : { type: 'MultiPolygon', coordinates }
}
