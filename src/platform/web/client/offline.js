// Loaded after the page; no page needs it. It registers the service worker, sends waiting forms when the connection
// is back, and offers to keep one's own case on this telephone.
const kata = document.documentElement.dataset
const RETRY_MS = 30_000
let shownKept = '[]'

// The files that the worker caches are larger than a first page may be. So the worker is registered on the second
// page, or when it is already installed.
const isFirst = document.querySelector('link[rel=stylesheet]') === null

if ('serviceWorker' in navigator && (!isFirst || navigator.serviceWorker.controller)) {
  const ready = navigator.serviceWorker.register('/sw.js').then(() => navigator.serviceWorker.ready)
  // An earlier worker ignores this message: it would send half forms and tell nobody.
  const send = () =>
    void ready.then((registration) => registration.active?.postMessage({ from: location.href }))
  navigator.serviceWorker.addEventListener('message', ({ data }) => showKept(data))
  navigator.serviceWorker.addEventListener('controllerchange', send)
  addEventListener('online', send)
  // a weak signal comes back without an event
  setInterval(() => document.querySelector('[data-menunggu]') && send(), RETRY_MS)
  send()
  void ready.then(offerToSave)
  document.querySelector('form[action$="/kunjungi"]')?.addEventListener('submit', requireOffline)
}

document.querySelector('#rekaman')?.form.addEventListener('submit', prepareNote)

/** Only a form without a file can wait for a connection. A note that can't arrive is not sent at the reader's cost. */
function prepareNote(event) {
  const form = event.target
  const { rekaman } = form
  const [file] = rekaman.files
  form.enctype = file ? 'multipart/form-data' : 'application/x-www-form-urlencoded'
  const { batas, besar, sinyal } = rekaman.dataset
  if (!file || (navigator.onLine && file.size <= batas)) return
  event.preventDefault()
  rekaman.value = ''
  rekaman.closest('details').open = true
  rekaman.setCustomValidity(file.size > batas ? besar : sinyal)
  rekaman.reportValidity()
  form.addEventListener('click', () => rekaman.setCustomValidity(''), { once: true })
}

/** Without a connection the server can't ask for what is missing. */
function requireOffline(event) {
  const form = event.target
  if (navigator.onLine && !form.querySelector('[data-luring]')) return
  for (const field of form.querySelectorAll('#untuk, #nama_lengkap, #desa')) field.required = true
  if (!form.reportValidity()) event.preventDefault()
}

/** What waits on this telephone, what has arrived, and what the server did not accept. */
function showKept({ list, templates }) {
  const main = document.querySelector('main')
  if (location.pathname.endsWith('/luring/tersimpan')) {
    if (list.every(({ kind }) => kind !== 'antre'))
      location.replace(document.querySelector('.kepala__nama').href)
    return
  }
  if (shownKept === JSON.stringify(list)) return
  shownKept = JSON.stringify(list)
  const page = new DOMParser().parseFromString(templates, 'text/html')
  for (const old of main.querySelectorAll('[data-kiriman]')) old.remove()
  // elsewhere "it has arrived" would be read of the form at hand
  const isFront = location.pathname === document.querySelector('.kepala__nama').pathname
  const notices = list
    .filter(({ kind }) => isFront || ['antre', 'ditolak', 'diteruskan', 'separuh'].includes(kind))
    .map((one) => fillNotice(page.getElementById(one.kind).content.firstElementChild, one))
  // a form and the saved page keep their first screen
  if (!isFront && (main.querySelector('form') || main.dataset.simpan)) main.append(...notices)
  else main.prepend(...notices)
}

function fillNotice(template, kept) {
  const notice = template.cloneNode(true)
  const { id, url, body, href } = kept
  const fields = [...new URLSearchParams(body)]
  if (url) notice.setAttribute('action', url)
  if (href) notice.querySelector('a').href = href
  for (const [name, value] of fields)
    notice.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }))
  const tulisan = fields.flatMap(([name, value]) => (name.startsWith('isi.') ? value : [])).join(' ')
  for (const slot of notice.querySelectorAll('[data-isi]')) {
    slot.textContent = { ...kept, tulisan }[slot.dataset.isi]
    if (slot.textContent === '') slot.closest('details').remove()
  }
  notice.querySelector('[type=button]')?.addEventListener('click', () => {
    navigator.serviceWorker.controller?.postMessage({ hapus: id, isNews: !url })
    notice.remove()
  })
  return notice
}

/**
 * On the page of a case: a button that saves its text without the forms. On the saved page: a button that deletes it.
 * Elsewhere: the link to the saved page.
 */
async function offerToSave() {
  const link = document.querySelector('#salinan')
  if (link) link.hidden = !(await caches.match('/tersimpan'))
  const main = document.querySelector('main[data-simpan]')
  if (main === null || !('caches' in self)) return
  const isKept = main.dataset.simpan === 'hapus'
  const button = document.createElement('button')
  button.type = 'button'
  button.className = 'govuk-button tombol-kedua'
  button.textContent = isKept ? kata.hapus : kata.simpan
  const keep = async () => {
    const saved = await caches.open('setara-tersimpan')
    if (isKept) await saved.delete('/tersimpan')
    else
      await saved.put(
        '/tersimpan',
        new Response(copyOf(), { headers: { 'content-type': 'text/html; charset=utf-8' } }),
      )
    button.textContent = isKept ? kata.terhapus : kata.tersimpan
    button.disabled = true
  }
  button.addEventListener('click', () => void keep())
  main.append(button)
}

function copyOf() {
  const copy = document.documentElement.cloneNode(true)
  for (const book of copy.querySelectorAll('.buku')) book.closest('form').replaceWith(book)
  for (const element of copy.querySelectorAll(
    'main form, main details, main button, #kunci, .suara, .govuk-notification-banner, .kepala details:not(.kontak)',
  ))
    if (!element.querySelector('.buku')) element.remove()
  const day = new Date().toLocaleDateString([copy.lang, 'id'], { dateStyle: 'long' })
  const dated = { className: 'govuk-body-s', textContent: kata.salinan.replace('{}', day) }
  copy.querySelector('main').prepend(Object.assign(document.createElement('p'), dated))
  copy.querySelector('main').dataset.simpan = 'hapus'
  return `<!doctype html>${copy.outerHTML}`
}
