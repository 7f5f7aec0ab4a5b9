import { read as readShapefile } from 'shapefile'
import { feature as expandTopology } from 'topojson-client'
import yauzl, { type Entry, type ZipFile } from 'yauzl'
import { checkLimit } from '../../platform/lib/limits.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { BatasProblem, textOf } from './batas-problem.ts'
import { type Bentuk, type Box, boxOf, type Point } from './bentuk.ts'
import { type DumpRow, isDump, readDump } from './read-dump.ts'

/** One shape of a file. `bentuk` is null for a line, a point, or damaged coordinates. */
export interface Shape {
  fields: ReadonlyMap<string, string>
  bentuk: Bentuk | null
}

/** Shapes with the same columns: a GeoJSON, a shapefile, an object of a TopoJSON. */
export type Layer = readonly Shape[]

/** Degrees that differ from WGS 84 by a metre or so: Indonesia's DGN95 and SRGI2013 too. */
const SAME_DATUM =
  /CRS:*84|WGS[ _]?(19)?84|DGN[ _]?(19)?95|SRGI|Geodesi|Geospasial|EPSG\D.*\b(4326|4979|4755|9470)$/i
const PROJECTED = /^\s*PROJ(CS|CRS)|UTM|Mercator/i
const RATIO_MATTERS_BYTES = 5_000_000

/**
 * The layers of a GeoJSON, a TopoJSON, an SQL file of wilayah_boundaries, or a ZIP with those or shapefiles; the format
 * follows from the content. Problems: batas.tidak_terbaca, batas.proyeksi_lain (when the file says so itself), masukan.lewat_batas.
 */
export async function readLayers(bytes: Buffer): Promise<Layer[]> {
  try {
    if (bytes.subarray(0, 2).toString() === 'PK') return await readZip(bytes)
    if (!isDump(bytes)) return readJson(bytes)
    const layer = readDump(bytes).map(shapeOf)
    if (layer.length > 0) return [layer]
    throw new BatasProblem(
      'batas.tidak_terbaca',
      'SQL ini tidak berisi INSERT. Pakai berkas dari folder prov, kab, kec, atau kel.',
    )
  } catch (error) {
    if (error instanceof Problem) throw error
    throw new BatasProblem('batas.tidak_terbaca', 'Isinya rusak, terpotong, atau dalam format lain.')
  }
}

function readJson(bytes: Buffer): Layer[] {
  const json = fieldsOf(JSON.parse(new TextDecoder().decode(bytes)))
  const crs = textOf(fieldsOf(fieldsOf(json['crs'])['properties'])['name'])
  if (crs !== '') requireDegrees(crs, crs)
  if (json['type'] === 'Topology') return readTopology(json)
  if (json['type'] === 'FeatureCollection' || json['type'] === 'Feature') return [layerOf(json)]
  throw new BatasProblem('batas.tidak_terbaca', 'JSON ini bukan FeatureCollection dan bukan Topology.')
}

function readTopology(json: Readonly<Record<string, unknown>>): Layer[] {
  const objects = Object.values(fieldsOf(json['objects']))
  const lengths = listOf(json['arcs']).map((arc) => listOf(arc).length)
  // a small file can use one long arc many times
  const used = objects.flatMap((one) => [one, ...listOf(fieldsOf(one)['geometries'])])
  const arcs = used.flatMap((one) => listOf(fieldsOf(one)['arcs']).flat(2)).map(Number)
  checkLimit(
    'shapePoints',
    sumBy(arcs, (arc) => lengths[arc < 0 ? ~arc : arc] ?? 0),
  )
  // what does not fit these types throws, or gives coordinates that `layerOf` refuses
  const expand = expandTopology as (topology: unknown, object: unknown) => unknown
  return objects.map((one) => layerOf(expand(json, one)))
}

async function readZip(bytes: Buffer): Promise<Layer[]> {
  const zip = await yauzl.fromBufferPromise(bytes, { lazyEntries: true, autoClose: false })
  checkLimit('workbookParts', zip.entryCount)
  const entries = new Map<string, Entry>()
  let unpacked = 0
  for await (const entry of zip.eachEntry()) {
    const { uncompressedSize, compressedSize, fileName } = entry
    unpacked += uncompressedSize
    checkLimit('unpackedBytes', unpacked)
    if (uncompressedSize > RATIO_MATTERS_BYTES) checkLimit('packRatio', uncompressedSize / compressedSize)
    if (!fileName.startsWith('__MACOSX/')) entries.set(fileName.toLowerCase(), entry)
  }
  const layers: Layer[] = []
  let points = 0
  for (const name of entries.keys()) {
    const part = (ending: string) => unpack(zip, entries.get(name.replace(/shp$/, ending)))
    if (name.endsWith('.shp')) layers.push(await readShapes(textOf(name), part))
    else if (/\.(geo|topo)json$/.test(name)) layers.push(...readJson(await part('')))
    else if (/wilayah_boundaries[^/]*\.sql$/.test(name)) {
      const layer = readDump(await part(''), textOf(name.split('/').at(-1))).map(shapeOf)
      points += countPoints(layer)
      checkLimit('shapePoints', points)
      if (layer.length > 0) layers.push(layer)
    }
  }
  if (layers.length === 0)
    throw new BatasProblem(
      'batas.tidak_terbaca',
      'Di dalam ZIP ini tidak ada berkas .shp atau data wilayah_boundaries.',
    )
  return layers
}

async function readShapes(name: string, part: (ending: string) => Promise<Buffer>): Promise<Layer> {
  const [shp, dbf, prj] = [await part('shp'), await part('dbf'), (await part('prj')).toString()]
  if (dbf.length === 0) throw new BatasProblem('batas.tidak_terbaca', `Berkas .dbf untuk ${name} tidak ada.`)
  if (prj.trim() !== '') requireDegrees(prj, textOf(/"([^"]*)"/.exec(prj)?.[1]))
  checkLimit('shapePoints', shp.length / 32)
  const encoding = /utf/i.test((await part('cpg')).toString()) ? 'utf-8' : 'windows-1252'
  const layer = layerOf(await readShapefile(new Uint8Array(shp), new Uint8Array(dbf), { encoding }))
  // the library stops without a word where a file is cut off
  if (layer.length !== dbf.readUInt32LE(4))
    throw new BatasProblem(
      'batas.tidak_terbaca',
      `Jumlah bentuk di ${name} tidak sama dengan baris .dbf-nya.`,
    )
  return layer
}

async function unpack(zip: ZipFile, entry: Entry | undefined): Promise<Buffer> {
  return Buffer.concat(entry ? await (await zip.openReadStreamPromise(entry)).toArray() : [])
}

function requireDegrees(definition: string, name: string): void {
  if (PROJECTED.test(definition) || !SAME_DATUM.test(definition))
    throw new BatasProblem('batas.proyeksi_lain', `Berkasnya menyebut ${name}.`)
}

function layerOf(json: unknown): Layer {
  const { type, features } = fieldsOf(json)
  const layer = (type === 'Feature' ? [json] : listOf(features)).map((one): Shape => {
    const { id, properties, geometry } = fieldsOf(one)
    const said = Object.entries({ ...fieldsOf(properties), ...(id !== undefined && { id }) })
    return { fields: new Map(said.map(([name, value]) => [name, textOf(value)])), bentuk: bentukOf(geometry) }
  })
  checkLimit('shapePoints', countPoints(layer))
  return layer
}

function countPoints(layer: Layer): number {
  const rings = layer.flatMap(({ bentuk }) => bentuk?.flat() ?? [])
  return sumBy(rings, (ring) => ring.length)
}

function shapeOf({ kode, nama, path }: DumpRow): Shape {
  const fields = new Map(Object.entries({ kode: textOf(kode), nama: textOf(nama) }))
  const written = parsePath(path)
  const parts = [written, [written]].find(isBentuk)
  const turn = ([lintang, bujur]: Point): Point => [bujur, lintang]
  return {
    fields,
    bentuk: parts?.flatMap((rings) => splitIslands(rings.map((ring) => ring.map(turn)))) ?? null,
  }
}

/** Null when it is empty or damaged, which costs only that row. */
function parsePath(path: string): unknown {
  try {
    return JSON.parse(path)
  } catch {
    return null
  }
}

/** That source lists some islands, and Sorong's mainland, as holes. A ring that reaches beyond its outline is none. */
function splitIslands([outline = [], ...others]: Bentuk[number]): Bentuk {
  const { west, south, east, north } = boxOf([[outline]])
  const isWithin = (box: Box): boolean =>
    box.west >= west && box.east <= east && box.south >= south && box.north <= north
  const { holes = [], islands = [] } = Object.groupBy(others, (ring) =>
    isWithin(boxOf([[ring]])) ? 'holes' : 'islands',
  )
  return [[outline, ...holes], ...islands.map((ring) => [ring])]
}

function bentukOf(geometry: unknown): Bentuk | null {
  const parts = polygonsOf(geometry)
  return isBentuk(parts) ? parts : null
}

function polygonsOf(geometry: unknown): readonly unknown[] {
  const { type, coordinates, geometries } = fieldsOf(geometry)
  if (type === 'GeometryCollection') return listOf(geometries).flatMap(polygonsOf)
  if (type === 'Polygon') return [coordinates]
  return type === 'MultiPolygon' ? listOf(coordinates) : []
}

function isBentuk(parts: unknown): parts is Bentuk {
  const isAll = (list: unknown, isFit: (one: unknown) => boolean) =>
    listOf(list).length > 0 && listOf(list).every(isFit)
  const isPoint = (point: unknown) => Number.isFinite(listOf(point)[0]) && Number.isFinite(listOf(point)[1])
  return isAll(parts, (rings) => isAll(rings, (ring) => isAll(ring, isPoint)))
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}
