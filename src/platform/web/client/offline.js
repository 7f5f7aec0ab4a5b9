// Loaded after the page; no page needs it. It registers the service worker, sends waiting forms when the connection
// is back, and offers to keep one's own case on this telephone.
const kata = document.documentElement.dataset

// The files that the worker caches are larger than a first page may be. So the worker is registered on the second
// page, or when it is already installed.
const isFirst = document.querySelector('link[rel=stylesheet]') === null

if ('serviceWorker' in navigator && (!isFirst || navigator.serviceWorker.controller)) {
  const ready = navigator.serviceWorker.register('/sw.js').then(() => navigator.serviceWorker.ready)
  const send = () => void ready.then((registration) => registration.active?.postMessage('kirim'))
  navigator.serviceWorker.addEventListener('message', ({ data }) => void showRefused(data.refused))
  addEventListener('online', send)
  send()
  void ready.then(offerToSave)
}

/** Kept forms that the server did not accept: each with its text, to send again and read why, or to delete. */
async function showRefused(forms) {
  const { lang } = document.documentElement
  const answer = await fetch(`${lang === 'id' ? '' : `/${lang}`}/luring/ditolak`)
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html')
  for (const old of document.querySelectorAll('[data-ditolak]')) old.remove()
  for (const { id, url, body } of forms) {
    const form = page.querySelector('template').content.firstElementChild.cloneNode(true)
    form.setAttribute('action', url)
    for (const [name, value] of new URLSearchParams(body)) {
      form.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }))
      if (name.startsWith('isi.')) form.querySelector('details p').append(`${value} `)
    }
    form.querySelector('details').hidden = form.querySelector('details p').textContent === ''
    form.querySelector('[type=button]').addEventListener('click', () => {
      navigator.serviceWorker.controller?.postMessage({ hapus: id })
      form.remove()
    })
    document.querySelector('main').prepend(form)
  }
}

/**
 * On the page of a case: a button that saves its text without the forms. On the saved page: a button that deletes it.
 */
function offerToSave() {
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
  for (const element of copy.querySelectorAll(
    'main form, main details, main > button, .govuk-language-navigation',
  ))
    element.remove()
  copy.querySelector('main').dataset.simpan = 'hapus'
  return `<!doctype html>${copy.outerHTML}`
}
