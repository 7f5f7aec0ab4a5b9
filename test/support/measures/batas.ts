import { generateBentuk } from '../../../src/demo/simulasi/generate-batas.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import type { Point } from '../../../src/measures/peta/bentuk.ts'

/** A region with a generated shape. `move` changes each of its points. */
export function featureOf(kode: string, properties: object = {}, move = (point: Point) => point) {
  const coordinates = generateBentuk(kode).map((rings) => rings.map((ring) => ring.map(move)))
  return {
    type: 'Feature',
    properties: { kode, nama: loadWilayah().nama(kode), ...properties },
    geometry: { type: 'MultiPolygon', coordinates },
  }
}

/** A GeoJSON file of these features, or of the generated shapes of these codes. */
export function geojsonOf(list: readonly (string | object)[], more: object = {}): Buffer {
  const features = list.map((one) => (typeof one === 'string' ? featureOf(one) : one))
  return Buffer.from(JSON.stringify({ type: 'FeatureCollection', features, ...more }))
}
