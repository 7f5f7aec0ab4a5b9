import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'

/** Leaflet with our own script and style, served by us. Their addresses contain a hash of the content. */
export const PETA_FILES = {
  script: join('js', import.meta.resolve('leaflet/dist/leaflet.js'), new URL('peta.js', import.meta.url)),
  style: join(
    'css',
    import.meta.resolve('leaflet/dist/leaflet.css'),
    new URL('../css/peta.css', import.meta.url),
  ),
}

function join(ending: string, library: string, own: URL): { path: string; text: string } {
  const text = [new URL(library), own]
    .map((file) => readFileSync(file, 'utf8').replace(/^\/\/# .*$/m, ''))
    .join('\n')
  return { path: `/peta-${hash('sha256', text).slice(0, 16)}.${ending}`, text }
}
