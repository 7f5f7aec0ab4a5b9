// The service worker: help pages that can be read offline, and forms that are sent when the connection is back. Its
// URL never changes, so the server writes a new first line whenever the cached files change; the line holds their
// fingerprint.
const KEEP = self.KEEP
const CACHE = `setara-${self.VERSI}`
const SAVED = 'setara-tersimpan'
const LINGUAL = /^\/(?:en|jv|su)(?=\/|$)/
const QUEUED = /^\/(?:usul|sanggah|aduan)\/(?!keluar|mulai|lanjut)[a-z_-]+$|^\/kasus\/tindakan$/
/** Acts on the page of a case that may be sent later. A new PIN or a withdrawal may not. */
const MAY_WAIT = /^(?:addBukti|completeUsulan|answerSanggahan|submitKeberatan|reopenPengaduan|sayUnfinished)$/

self.addEventListener('install', (event) => {
  event.waitUntil(
    caches
      .open(CACHE)
      .then((cache) => cache.addAll(KEEP))
      .then(() => self.skipWaiting()),
  )
})

self.addEventListener('activate', (event) => {
  const old = (name) => name.startsWith('setara-') && name !== CACHE && name !== SAVED
  event.waitUntil(
    caches
      .keys()
      .then((names) => Promise.all(names.filter(old).map((name) => caches.delete(name))))
      .then(() => self.clients.claim()),
  )
})

self.addEventListener('fetch', (event) => {
  const { request } = event
  const url = new URL(request.url)
  if (url.origin !== self.location.origin) return
  const path = url.pathname.replace(LINGUAL, '') || '/'
  if (request.method === 'POST' && request.mode === 'navigate' && QUEUED.test(path))
    event.respondWith(sendOrQueue(request))
  else if (request.method !== 'GET') return
  else if (path === '/tersimpan') event.respondWith(fromSaved(request))
  else if (request.mode === 'navigate') event.respondWith(fromNetwork(request, path))
  else if (KEEP.includes(url.pathname))
    event.respondWith(caches.match(request).then((kept) => kept ?? fetch(request)))
})

self.addEventListener('message', (event) => {
  if (event.data === 'kirim') event.waitUntil(sendQueue())
})

/** The page from the network. Offline: the cached help page, or else the page that says there is no connection. */
async function fromNetwork(request, path) {
  try {
    const answer = await fetch(request)
    if (answer.ok && (path === '/' || path.startsWith('/bantuan')))
      await (await caches.open(CACHE)).put(request.url, answer.clone())
    return answer
  } catch {
    // the address of a scanned letter has its text behind the question mark, which the kept page reads
    const kept = path === '/surat' ? '/surat' : request.url
    return (await caches.match(kept)) ?? (await caches.match('/luring'))
  }
}

async function fromSaved(request) {
  return (
    (await caches.match('/tersimpan', { cacheName: SAVED })) ??
    fetch(request).catch(() => caches.match('/luring'))
  )
}

/**
 * Sends the form, or keeps it on this telephone and sends it when the connection is back. It is the same form, so it
 * becomes the same case.
 */
async function sendOrQueue(request) {
  const body = await request.clone().text()
  try {
    return await fetch(request)
  } catch {
    const tindakan = new URLSearchParams(body).get('tindakan')
    if (tindakan !== null && !MAY_WAIT.test(tindakan)) return caches.match('/luring')
    await put({ url: request.url, body })
    return caches.match('/luring/tersimpan')
  }
}

/**
 * Sends the kept forms in the order in which they were written. A form is removed once the server has answered,
 * except after a 429 or a 5xx.
 */
async function sendQueue() {
  for (const { id, url, body } of await all()) {
    const headers = { 'content-type': 'application/x-www-form-urlencoded', accept: 'text/html' }
    const answer = await fetch(url, { method: 'POST', body, headers, credentials: 'same-origin' }).catch(
      () => null,
    )
    if (answer === null || answer.status >= 500 || answer.status === 429) return
    await remove(id)
  }
}

function store(mode) {
  const opening = indexedDB.open('setara', 1)
  opening.addEventListener('upgradeneeded', () =>
    opening.result.createObjectStore('antrean', { keyPath: 'id', autoIncrement: true }),
  )
  return done(opening).then((base) => base.transaction('antrean', mode).objectStore('antrean'))
}

function done(request) {
  return new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result))
    request.addEventListener('error', () => reject(request.error))
  })
}

const put = async (item) => done((await store('readwrite')).add(item))
const all = async () => done((await store('readonly')).getAll())
const remove = async (id) => done((await store('readwrite')).delete(id))
