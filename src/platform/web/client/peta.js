// Draws the maps of officers' pages with Leaflet, which stands before this file. A background is loaded only when the
// operator has named a tile server.
const { L } = self
/** Points are rounded to about 100 m, so a closer look would only mislead. */
const CLOSEST = 17
/** More names than these would cover each other, and appear only under the pointer. */
const MOST_NAMED = 12

for (const element of document.querySelectorAll('[data-peta]')) {
  const show = () => void addTiles(draw(element))
  // a folded map has no size to fit its points into
  const fold = element.closest('details:not([open])')
  if (fold) fold.addEventListener('toggle', show, { once: true })
  else show()
}

function draw(element) {
  const { nama, batas, tetangga, titik, showAll } = JSON.parse(element.dataset.peta)
  element.hidden = false
  const map = L.map(element, { maxZoom: CLOSEST, zoomSnap: 0.25, scrollWheelZoom: false, zoomControl: false })
  map.attributionControl.setPrefix(false)
  L.control.zoom({ zoomInTitle: 'Perbesar', zoomOutTitle: 'Perkecil' }).addTo(map)
  L.control.scale({ imperial: false }).addTo(map)
  const village = batas ? [outlineOf(batas, 'peta__batas')] : []
  // neighbours share a rounded point
  const places = [...Map.groupBy(titik, ({ lintang, bujur }) => `${lintang} ${bujur}`).values()]
  const marks = places.map(markHouses)
  const near = marks.filter((_, n) => !places[n][0].isStray)
  fit(map, [...village, ...near])
  for (const one of tetangga) nameArea(outlineOf(one.batas, 'peta__tetangga').addTo(map), one.nama)
  for (const one of village) nameArea(one.addTo(map), nama, 'peta__desa')
  for (const one of marks) one.addTo(map)
  if (!batas) addCorner(map, 'topright', textIn('strong', nama))
  if (near.length < marks.length) {
    const button = Object.assign(textIn('button', showAll), { type: 'button' })
    button.addEventListener('click', () => fit(map, [...village, ...marks]))
    addCorner(map, 'topright', button)
  }
  return map
}

function outlineOf(coordinates, className) {
  return L.geoJSON({ type: 'MultiPolygon', coordinates }, { className, interactive: false })
}

function fit(map, layers) {
  map.fitBounds(L.featureGroup(layers).getBounds(), { padding: [16, 16], animate: false })
}

/** Leaflet takes a string as HTML. */
function textIn(tag, textContent) {
  return Object.assign(document.createElement(tag), { textContent })
}

function nameArea(area, nama, className = '') {
  const style = { permanent: true, direction: 'center', className: `peta__nama ${className}`, opacity: 1 }
  // below the houses, which must stay visible
  area.getLayers()[0].bindTooltip(textIn('span', nama), { ...style, pane: 'tilePane' })
}

function addCorner(map, position, element) {
  element.className = 'peta__sudut'
  Object.assign(L.control({ position }), { onAdd: () => element }).addTo(map)
}

function markHouses(houses, _at, places) {
  const [{ lintang, bujur, text: first }] = houses
  const isDue = houses.some((one) => one.isDue)
  const list = document.createElement('div')
  for (const { text, href } of houses) list.append(Object.assign(textIn('a', text), { href }))
  const style = { radius: isDue ? 10 : 7, className: isDue ? 'peta__menunggu' : 'peta__selesai' }
  const name = textIn('span', houses.length > 1 ? `${first} +${houses.length - 1}` : first)
  const label = { permanent: places.length <= MOST_NAMED, direction: 'top', offset: [0, -8], opacity: 1 }
  return L.circleMarker([lintang, bujur], style)
    .bindPopup(list, { closeButton: false })
    .bindTooltip(name, label)
}

async function addTiles(map) {
  const { alamat, sumber } = await (await fetch('/petugas/peta/ubin.json')).json()
  if (!alamat) return
  // Leaflet takes the credit as HTML
  const attribution = textIn('span', sumber).outerHTML
  L.tileLayer(alamat, { attribution, referrerPolicy: 'origin' }).addTo(map)
}
