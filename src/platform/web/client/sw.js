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
const WITH_DRAFT = /^\/(?:usul|sanggah|aduan|berhenti)(?:\/|$)/
/** Statuses that say nothing about the form. */
const LATER = [408, 429]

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
  else if (path === self.EXIT.path) event.respondWith(leave(event))
  else if (path === '/tersimpan') event.respondWith(fromSaved(request))
  else if (request.mode === 'navigate') event.respondWith(fromNetwork(request, path))
  else if (KEEP.includes(url.pathname))
    event.respondWith(caches.match(request).then((kept) => kept ?? fetch(request)))
})

self.addEventListener('message', (event) => {
  if (event.data === 'kirim') event.waitUntil(sendQueue().then(() => tellRefused(event.source)))
  else if (event.data.hapus) event.waitUntil(remove(event.data.hapus))
})

/**
 * The quick exit also removes the saved case and the refused forms. Forms that still wait are sent first, because the exit
 * ends the cookie that they need: it then waits behind them, as it does without a connection.
 */
async function leave(event) {
  await caches.delete(SAVED)
  const kept = await all().catch(() => [])
  for (const { id, isRefused } of kept) if (isRefused) await remove(id)
  const answer = kept.every(({ isRefused }) => isRefused)
    ? await fetch(event.request).catch(() => null)
    : null
  if (answer !== null) return answer
  event.waitUntil(put({ url: event.request.url, body: '' }).then(sendQueue))
  return Response.redirect(self.EXIT.to, 303)
}

/** Whoever opens a page after an exit without a connection finds it carried out. */
async function finishExit() {
  if ((await all().catch(() => [])).some(isExit)) await sendQueue()
}

function isExit({ url }) {
  return new URL(url).pathname === self.EXIT.path
}

/** The page from the network. Offline: the cached help page, or else the page that says there is no connection. */
async function fromNetwork(request, path) {
  try {
    if (WITH_DRAFT.test(path)) await finishExit()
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
  const form = { url: request.url, body: await request.clone().text() }
  const answer = await fetch(request).catch(() => null)
  if (answer !== null) {
    // the answer must reach the reader, also when the storage can't be read
    if (isAccepted(answer)) await forget(form).catch(() => null)
    return answer
  }
  const tindakan = new URLSearchParams(form.body).get('tindakan')
  if (tindakan !== null && !MAY_WAIT.test(tindakan)) return caches.match('/luring')
  try {
    await put(form)
    return await caches.match('/luring/tersimpan')
  } catch {
    return caches.match('/luring/penuh')
  }
}

/**
 * Sends the kept forms in the order in which they were written. A form is removed only when the server has accepted it.
 * One that it refused stays until the reader has seen it, and holds up no other.
 */
async function sendQueue() {
  for (const form of (await all()).filter(({ isRefused }) => !isRefused)) {
    const headers = { 'content-type': 'application/x-www-form-urlencoded', accept: 'text/html' }
    const sent = { method: 'POST', body: form.body, headers, credentials: 'same-origin' }
    const answer = await fetch(form.url, sent).catch(() => null)
    if (answer === null || answer.status >= 500 || LATER.includes(answer.status)) return
    await (isAccepted(answer) ? remove(form.id) : put({ ...form, isRefused: true }))
    // nobody after her may read what was refused
    if (isExit(form)) for (const { id, isRefused } of await all()) if (isRefused) await remove(id)
  }
}

function isAccepted(answer) {
  return answer.ok || answer.type === 'opaqueredirect'
}

async function tellRefused(page) {
  const refused = (await all()).filter(({ isRefused }) => isRefused)
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker's client takes none
  if (refused.length > 0) page.postMessage({ refused })
}

/** Removes the kept copies of a form that is sent again. */
async function forget({ url, body }) {
  const plain = (text) => String(new URLSearchParams(text))
  for (const kept of await all())
    if (kept.url === url && plain(kept.body) === plain(body)) await remove(kept.id)
}

/** Resolves after the commit: a request succeeds before the browser finds that the storage is full. */
async function transact(mode, ask) {
  const opening = indexedDB.open('setara', 1)
  opening.addEventListener('upgradeneeded', () =>
    opening.result.createObjectStore('antrean', { keyPath: 'id', autoIncrement: true }),
  )
  await until(opening, 'success', 'error')
  try {
    const transaction = opening.result.transaction('antrean', mode, { durability: 'strict' })
    const request = ask(transaction.objectStore('antrean'))
    await until(transaction, 'complete', 'abort')
    return request.result
  } finally {
    opening.result.close()
  }
}

function until(target, done, failed) {
  return new Promise((resolve, reject) => {
    target.addEventListener(done, resolve)
    target.addEventListener(failed, () => reject(target.error))
  })
}

const put = (form) => transact('readwrite', (store) => store.put(form))
const all = () => transact('readonly', (store) => store.getAll())
const remove = (id) => transact('readwrite', (store) => store.delete(id))
