// The field app's service worker. It keeps the app's own files and nothing else: work lists and answers are in the
// encrypted store, and only the open app sends them. The server writes SHELL and VERSI above this text.
const PREFIX = 'lapangan-'
const CACHE = `${PREFIX}${self.VERSI}`

self.addEventListener('install', (event) => event.waitUntil(keepShell()))

self.addEventListener('activate', (event) => event.waitUntil(dropOlder()))

self.addEventListener('fetch', (event) => {
  const { origin, pathname } = new URL(event.request.url)
  if (event.request.method !== 'GET' || origin !== self.location.origin) return
  if (!self.SHELL.includes(pathname)) return
  event.respondWith(caches.match(pathname, { cacheName: CACHE }).then((kept) => kept ?? fetch(event.request)))
})

/** All files or none. The sign-in page of a hotspot also answers 200, so each file must name this version. */
async function keepShell() {
  const answers = await Promise.all(self.SHELL.map((path) => fetch(path, { cache: 'reload' })))
  if (answers.some(({ ok, headers }) => !ok || headers.get('setara-versi') !== self.VERSI))
    throw new Error('not the files of this version')
  const cache = await caches.open(CACHE)
  for (const [at, answer] of answers.entries()) {
    // without Vary, so that signing in or out does not hide the copy
    const headers = new Headers(answer.headers)
    for (const name of ['vary', 'content-encoding', 'content-length']) headers.delete(name)
    await cache.put(self.SHELL[at], new Response(await answer.blob(), { headers }))
  }
  await self.skipWaiting()
}

async function dropOlder() {
  for (const name of await caches.keys())
    if (name.startsWith(PREFIX) && name !== CACHE) await caches.delete(name)
  await self.clients.claim()
}
