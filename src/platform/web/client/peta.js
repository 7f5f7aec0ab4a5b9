// Draws the maps of officers' pages with Leaflet, which stands before this file. A background is loaded only when the
// operator has named a tile server.
const { L } = self
/** Points are rounded to about 100 m, so a closer look would only mislead. */
const CLOSEST = 17

for (const element of document.querySelectorAll('[data-peta]')) void addTiles(draw(element))

function draw(element) {
  const { batas, titik } = JSON.parse(element.dataset.peta)
  element.hidden = false
  const map = L.map(element, { maxZoom: CLOSEST, zoomSnap: 0.25, scrollWheelZoom: false, zoomControl: false })
  map.attributionControl.setPrefix(false)
  L.control.zoom({ zoomInTitle: 'Perbesar', zoomOutTitle: 'Perkecil' }).addTo(map)
  L.control.scale({ imperial: false }).addTo(map)
  const outline = { className: 'peta__batas', interactive: false }
  const village = batas ? [L.geoJSON({ type: 'MultiPolygon', coordinates: batas }, outline)] : []
  // neighbours share a rounded point
  const places = Map.groupBy(titik, ({ lintang, bujur }) => `${lintang} ${bujur}`)
  const all = L.featureGroup([...village, ...[...places.values()].map(markHouses)])
  map.fitBounds(all.getBounds(), { padding: [16, 16] })
  all.addTo(map)
  return map
}

function markHouses(houses) {
  const [{ lintang, bujur }] = houses
  const isDue = houses.some((one) => one.isDue)
  const list = document.createElement('div')
  for (const { text, href } of houses)
    list.append(Object.assign(document.createElement('a'), { textContent: text, href }))
  const style = { radius: isDue ? 10 : 7, className: isDue ? 'peta__menunggu' : 'peta__selesai' }
  return L.circleMarker([lintang, bujur], style).bindPopup(list, { closeButton: false })
}

async function addTiles(map) {
  const { alamat, sumber } = await (await fetch('/petugas/peta/ubin.json')).json()
  if (!alamat) return
  // Leaflet takes the credit as HTML
  const attribution = Object.assign(document.createElement('span'), { textContent: sumber }).outerHTML
  L.tileLayer(alamat, { attribution, referrerPolicy: 'origin' }).addTo(map)
}
