// The service worker: pages that open offline, and whole forms that are sent when the connection is back. Its URL never
// changes, so the server writes a new first line whenever the cached files change; the line holds their fingerprint.
const KEEP = self.KEEP
const CACHE = `setara-${self.VERSI}`
/** What belongs to the reader: the saved case, news of sent forms, the round. The quick exit deletes it. */
const SAVED = 'setara-tersimpan'
const LINGUAL = /^\/(?:en|jv|su)(?=\/|$)/
const NEWS = '/kabar/'
const VISIT = '/kunjungi'
const WAY_IN = /^\/(?:kasus|bantuan-saya)$/
const FORMS = /^\/(?:usul|sanggah|aduan|berhenti|kunjungi|kasus|bantuan-saya)(?:\/|$)/
const FORM_TYPE = 'application/x-www-form-urlencoded'
/** Acts on the page of a case that may be sent later. A new PIN or a withdrawal may not. */
const MAY_WAIT = /^(?:addBukti|completeUsulan|answerSanggahan|submitKeberatan|reopenPengaduan|sayUnfinished)$/
const WITH_DRAFT = /^\/(usul|sanggah|aduan|berhenti)(?:\/|$)/
/** Statuses that say nothing about the form. */
const LATER = [408, 429]
const CROCKFORD = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

let sending = Promise.resolve()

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
  const path = pathOf(url)
  const isForm = request.mode === 'navigate' && request.headers.get('content-type') === FORM_TYPE
  if (request.method === 'POST' && isForm && FORMS.test(path)) event.respondWith(sendOrKeep(request, path))
  else if (request.method !== 'GET') return
  else if (path === self.EXIT.path) event.respondWith(leave(event))
  else if (path === '/tersimpan') event.respondWith(fromSaved(request))
  else if (request.mode === 'navigate') event.respondWith(fromNetwork(request, path))
  else if (KEEP.includes(url.pathname))
    event.respondWith(caches.match(request).then((kept) => kept ?? fetch(request)))
})

self.addEventListener('message', (event) => {
  const { data } = event
  if (data.hapus) event.waitUntil(data.isNews ? removeNews(data.hapus) : remove(data.hapus))
  else event.waitUntil(sendQueue().then(() => data.from && tell(event.source, data.from)))
})

// Some browsers wake the worker when the connection is back, and try again if this fails.
self.addEventListener('sync', (event) => {
  event.waitUntil(
    sendQueue().then(async () => {
      if ((await all()).some(({ isRefused }) => !isRefused)) throw new Error('forms still wait')
    }),
  )
})

function pathOf(url) {
  return new URL(url).pathname.replace(LINGUAL, '') || '/'
}

function inLanguageOf(url, path) {
  const [language] = LINGUAL.exec(new URL(url).pathname) ?? []
  return language ? language + path.replace(/\/$/, '') : path
}

/** A kept page in the language of `url`, or else in Indonesian. */
async function findPage(url, path) {
  const cache = await caches.open(CACHE)
  return (await cache.match(inLanguageOf(url, path))) ?? cache.match(path)
}

/** The page with another text, under the same security headers. */
async function rewrite(page, change) {
  const headers = new Headers(page.headers)
  for (const name of ['content-length', 'content-encoding']) headers.delete(name)
  return new Response(change(await page.text()), { headers })
}

/**
 * The quick exit also removes the saved case, tickets and refused forms. Forms that still wait are sent first, because the exit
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

/** The page from the network. Offline: the kept page, or else the page that says there is no connection. */
async function fromNetwork(request, path) {
  try {
    if (FORMS.test(path)) await finishExit()
    const answer = await fetch(request)
    if (answer.ok && /^\/(?:$|bantuan(?:\/|$))/.test(path))
      await keep(CACHE, request.url, answer.clone()).catch(() => null)
    return answer
  } catch {
    const kept =
      path === VISIT
        ? await openVisit(request.url).catch(() => null)
        : await caches.match(request.url, { cacheName: CACHE })
    // a scanned letter has its text behind the question mark, which the kept page reads
    return kept ?? findPage(request.url, path !== VISIT && KEEP.includes(path) ? path : '/luring')
  }
}

/** Each opening needs a code of its own: the server takes two requests with one code for the same. A note can't wait. */
async function openVisit(url) {
  const round = await readRound()
  return rewrite(await findPage(url, VISIT), (html) =>
    html
      .replace(' enctype="multipart/form-data"', '')
      .replace(/<details id="bagian-rekaman".*?<\/details>/s, '')
      .replace(/name="kode"[^>]*/, `name="kode" value="${createCode()}" data-luring`)
      .replace(/name="putaran"[^>]*/, `name="putaran" value="${round}"`),
  )
}

/** As `createCode` in crockford.ts. */
function createCode() {
  const digits = [...crypto.getRandomValues(new Uint8Array(10))].map((byte) => byte % 32)
  const check = digits.reduce((value, digit) => (value * 32 + digit) % 37, 0)
  return check < 32 ? [...digits, check].map((digit) => CROCKFORD[digit]).join('') : createCode()
}

/** Stands in for the server's round (round.ts) on forms that the worker hands out. The quick exit ends it too. */
async function readRound() {
  const known = await findRound()
  if (known) return known
  const round = createCode()
  await keep(SAVED, '/putaran', new Response(round))
  return round
}

async function findRound() {
  return (await caches.match('/putaran', { cacheName: SAVED }))?.text()
}

async function fromSaved(request) {
  const saved = await caches.match('/tersimpan', { cacheName: SAVED })
  if (!saved) return fetch(request).catch(() => findPage(request.url, '/luring'))
  // the copy outlives the style sheet and the module of its release
  const current = (_old, name) => KEEP.find((path) => path.startsWith(name))
  return rewrite(saved, (html) => html.replace(/(\/(?:gaya|ponsel)-)[\w-]+\.(?:css|js)/g, current))
}

/** Without a connection a whole form waits on this telephone. Any other stays in the open page, to be sent again. */
async function sendOrKeep(request, path) {
  const { url } = request
  const typed = await request.clone().text()
  const fields = new URLSearchParams(typed)
  const isOwn = path === VISIT && fields.get('putaran') === (await findRound())
  if (isOwn) fields.delete('putaran')
  const form = { url, body: String(fields) }
  const answer = await (isOwn ? post(url, fields, 'manual') : fetch(request).catch(() => null))
  if (answer !== null) {
    // the answer must reach the reader, also when the storage can't be read
    if (isAccepted(answer)) await forget(form).catch(() => null)
    return answer
  }
  if (WAY_IN.test(path)) return findPage(url, '/luring')
  const id = mayWait(path, fields) ? await put(form).catch(() => null) : null
  if (id === null) return offerAgain(url, typed)
  await forget({ ...form, id }).catch(() => null)
  void self.registration.sync?.register('kirim').catch(() => null)
  return Response.redirect(inLanguageOf(url, '/luring/tersimpan'), 303)
}

/** A request that asks for secrecy, or ticks violence, must leave nothing on the telephone. */
function mayWait(path, fields) {
  if (path !== VISIT) return path === '/kasus/tindakan' && MAY_WAIT.test(fields.get('tindakan'))
  return (fields.get('tersegel') ?? 'tidak') === 'tidak' && !fields.getAll('bahaya').includes('violence')
}

async function offerAgain(url, body) {
  const quote = (text) => text.replace(/[&"<]/g, (sign) => `&#${sign.codePointAt(0)};`)
  const fields = [...new URLSearchParams(body)].map(
    ([name, value]) => `<input type="hidden" name="${quote(name)}" value="${quote(value)}">`,
  )
  return rewrite(await findPage(url, '/luring/penuh'), (html) =>
    html.replace('<form method="post" hidden>', () => `<form method="post">${fields.join('')}`),
  )
}

function post(url, body, redirect = 'follow') {
  const headers = { 'content-type': FORM_TYPE, accept: 'text/html' }
  return fetch(url, { method: 'POST', body, headers, redirect }).catch(() => null)
}

/** One run at a time: every open page asks for one. */
function sendQueue() {
  sending = sending.then(sendWaiting).catch(() => null)
  return sending
}

/**
 * Sends the kept forms in the order in which they were written. A form is removed only when the server has accepted it and
 * its news is kept. One that it refused stays until the reader has seen it, and holds up no other.
 */
async function sendWaiting() {
  for (const form of (await all()).filter(({ isRefused }) => !isRefused)) {
    const answer = await post(form.url, pathOf(form.url) === VISIT ? `${form.body}&tertunda=ya` : form.body)
    if (answer === null || answer.status >= 500 || LATER.includes(answer.status)) return
    const news = answer.ok ? await readNews(form, answer) : null
    // nobody after her may read a ticket, or what was refused
    const hasLeft = (await all()).some((one) => isExit(one) && one.id >= form.id)
    if (news && !hasLeft) await keep(SAVED, NEWS + news.id, new Response(JSON.stringify(news)))
    const isPassed = answer.headers.has('setara-diteruskan')
    await (news || hasLeft ? remove(form.id) : put({ ...form, isRefused: true, isPassed }))
  }
}

/** What came of a form; null if nothing did. */
async function readNews({ id, url, body }, answer) {
  const path = pathOf(url)
  if (path === VISIT) {
    if (answer.redirected) return null
    return {
      id,
      kind: 'tiket',
      nama: new URLSearchParams(body).get('nama_lengkap'),
      ...(await answer.json()),
    }
  }
  const [, draft] = WITH_DRAFT.exec(path) ?? []
  if (!draft) return { id, kind: 'sampai' }
  // Earlier workers kept single pages of a long form. Those reach the draft, which may still have to be finished.
  const href = inLanguageOf(url, `/${draft}/periksa`)
  if (!answer.url.endsWith('/tanda-terima')) return { id: draft, kind: 'separuh', href }
  return path.endsWith('/kirim') ? { id: draft, kind: 'selesai', href } : null
}

function isAccepted(answer) {
  return answer.ok || answer.type === 'opaqueredirect'
}

/** Tells a page what this telephone keeps, and fetches the offline pages of its language. */
async function tell(page, url) {
  const cache = await caches.open(CACHE)
  if (!(await cache.match(inLanguageOf(url, VISIT))))
    await cache.addAll(self.TRANSLATED.map((path) => inLanguageOf(url, path))).catch(() => null)
  const forms = await all()
  const list = await listNews()
  for (const form of forms.filter(({ isRefused }) => isRefused)) {
    const fields = new URLSearchParams(form.body)
    if (pathOf(form.url) === VISIT && !fields.has('putaran')) fields.set('putaran', await readRound())
    list.push({ ...form, body: String(fields), kind: form.isPassed ? 'diteruskan' : 'ditolak' })
  }
  const sinceExit = forms.slice(forms.map(isExit).lastIndexOf(true) + 1)
  if (sinceExit.some(({ isRefused }) => !isRefused)) list.push({ kind: 'antre' })
  const templates = await (await findPage(url, '/luring/ditolak')).text()
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker's client takes none
  page.postMessage({ list, templates })
}

async function listNews() {
  if (!(await caches.has(SAVED))) return []
  const saved = await caches.open(SAVED)
  const keys = (await saved.keys()).filter(({ url }) => pathOf(url).startsWith(NEWS))
  return Promise.all(keys.map(async (key) => (await saved.match(key)).json()))
}

async function removeNews(id) {
  if (await caches.has(SAVED)) await (await caches.open(SAVED)).delete(NEWS + id)
}

async function keep(name, key, answer) {
  await (await caches.open(name)).put(key, answer)
}

/** Removes the other kept copies of a form that is sent again, and the news of a draft that goes on. */
async function forget(form) {
  const keyOf = ({ url, body }) => {
    if (WITH_DRAFT.test(pathOf(url))) return pathOf(url)
    const fields = new URLSearchParams(body)
    return pathOf(url) === VISIT ? fields.get('kode') : `${url} ${fields}`
  }
  for (const kept of await all())
    if (kept.id !== form.id && keyOf(kept) === keyOf(form)) await remove(kept.id)
  const [, draft] = WITH_DRAFT.exec(pathOf(form.url)) ?? []
  if (draft) await removeNews(draft)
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
