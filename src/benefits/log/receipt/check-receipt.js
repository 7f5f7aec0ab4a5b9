// The script of /bukti: the same checks as receipt.ts. Most telephones in use lack Ed25519 in their browser, so a library has it.
import { verifyAsync } from '@noble/ed25519'

const result = document.getElementById('hasil')
const kata = JSON.parse(result.dataset.kata)
const KEYS = result.dataset.kunci.split(' ').filter(Boolean).map(readKey)
const SALT_BYTES = 16
const PROOF = /^c2sp\.org\/tlog-proof@v1\nextra (\S+)\nindex (0|[1-9]\d*)\n((?:\S{44}\n)*)\n([^]+)$/
const PROMISE = /^extra (\S+)\n(setara janji v1\n[^]+)$/
const STATEMENT_HEAD = 'setara catatan v1\n'
const STATEMENT = /^([^\n]+)\n([0-9a-f]{64})\n((?:[0-9a-f]{64})+)\n([^]+)$/

function bytesOf(base64) {
  return Uint8Array.from(atob(base64.replace(/-/g, '+').replace(/_/g, '/')), (one) => one.charCodeAt(0))
}
const base64Of = (bytes) => btoa(String.fromCharCode(...bytes))
const encode = (text) => new TextEncoder().encode(text)
const sha256 = async (...bytes) =>
  new Uint8Array(await crypto.subtle.digest('SHA-256', Uint8Array.from(bytes)))

function readKey(vkey) {
  const [, name, key] = /^([^+]+)\+[^+]+\+(.+)$/.exec(vkey)
  return { name, key: bytesOf(key).slice(1) }
}

async function hashLeaf(opening) {
  const salt = opening.slice(0, SALT_BYTES)
  const key = await crypto.subtle.importKey('raw', salt, { name: 'HMAC', hash: 'SHA-256' }, false, ['sign'])
  const c = new Uint8Array(await crypto.subtle.sign('HMAC', key, opening.slice(SALT_BYTES)))
  return sha256(0, ...encode(`{"c":"${base64Of(c)}","v":1}`))
}

/** The lines of a note that the log has signed; otherwise none. */
async function openNote(note) {
  const text = note.slice(0, note.lastIndexOf('\n\n') + 1)
  for (const [, signer, signature] of note.slice(text.length).matchAll(/^— (\S+) (\S{92})$/gm))
    for (const { name, key } of KEYS)
      if (
        name === signer &&
        (await verifyAsync(bytesOf(signature).slice(4), encode(text), key, { zip215: false }))
      )
        return text.split('\n')
  return []
}

/** The root that a proof leads to (RFC 9162 section 2.1.3.2); '' when its length does not fit. */
async function findRoot(leaf, index, size, proof) {
  let [hash, at, last] = [leaf, BigInt(index), BigInt(size) - 1n]
  if (at > last) return ''
  for (const sibling of proof) {
    if (last === 0n) return ''
    const isRight = at % 2n === 1n || at === last
    hash = await (isRight ? sha256(1, ...sibling, ...hash) : sha256(1, ...hash, ...sibling))
    if (isRight) while (at % 2n === 0n && at > 0n) [at, last] = [at / 2n, last / 2n]
    ;[at, last] = [at / 2n, last / 2n]
  }
  return last === 0n ? base64Of(hash) : ''
}

/** What a receipt says: its opening, and of a promise its end. Null or an error when it is not valid. */
async function openReceipt(file) {
  const [, extra, index, lines, note] = PROOF.exec(file) ?? []
  if (extra) {
    const [origin, size, root] = await openNote(note)
    if (origin !== KEYS[0].name) return null
    const proof = lines.split('\n').filter(Boolean).map(bytesOf)
    const opening = bytesOf(extra)
    return (await findRoot(await hashLeaf(opening), index, size, proof)) === root ? { opening } : null
  }
  const [, promised, signed] = PROMISE.exec(file) ?? []
  if (!promised) return null
  const [, , hash, until_s] = await openNote(signed)
  const opening = bytesOf(promised)
  return hash === base64Of(await hashLeaf(opening)) ? { opening, until: until_s * 1000 } : null
}

/** The site's proof; '' when it has none, null when it can't be asked. */
async function fetchProof(opening) {
  const body = new URLSearchParams({ bukti: base64Of(opening) })
  const answer = await fetch(location.pathname, { method: 'POST', body }).catch(() => null)
  if (answer?.status === 404) return ''
  return answer?.ok && location.protocol !== 'file:' ? answer.text() : null
}

function show(judul, text, file) {
  const add = (tag, className, textContent) =>
    result.appendChild(Object.assign(document.createElement(tag), { className, textContent }))
  result.textContent = ''
  add('h2', 'govuk-heading-m', judul)
  add('p', 'govuk-body', text)
  if (!file) return
  const link = add('p', 'govuk-body', '').appendChild(add('a', 'govuk-link tautan-besar', kata.simpan))
  link.href = `data:application/octet-stream,${encodeURIComponent(file)}`
  link.download = PROOF.test(file) ? 'bukti.tlog-proof' : 'janji.txt'
}

const hashText = async (text) =>
  Array.from(await sha256(...encode(text)), (byte) => byte.toString(16).padStart(2, '0')).join('')

/** A file of steps and places: the same checks as statement-tree.ts. */
async function checkStatements(file) {
  const texts = []
  for (const part of file.split(STATEMENT_HEAD).slice(1)) {
    const [, text, salt, path, proof] = STATEMENT.exec(part)
    let root = await hashText(`0${salt}${text}`)
    for (const other of path.match(/.{64}/g))
      root = await hashText(root < other ? `1${root}${other}` : `1${other}${root}`)
    const said = await openReceipt(proof)
    const expected = base64Of(root.match(/../g).map((pair) => Number.parseInt(pair, 16)))
    if (!said || said.until || new TextDecoder().decode(said.opening.slice(SALT_BYTES)) !== expected)
      return show(kata.tidakSah, kata.rusak)
    texts.push(text)
  }
  show(kata.sah, kata.langkah)
  for (const textContent of texts)
    result.appendChild(
      Object.assign(document.createElement('p'), { className: 'govuk-body-s', lang: 'id', textContent }),
    )
}

async function checkFile(typed) {
  const file = `${typed.replace(/\r/g, '').trim()}\n`
  if (file.startsWith(STATEMENT_HEAD)) return checkStatements(file)
  const said = await openReceipt(file)
  if (!said) return show(kata.tidakSah, kata.rusak)
  const tiket = new TextDecoder().decode(said.opening.slice(SALT_BYTES)).replace(/(.{4})(?=.)/g, '$1 ')
  const say = (judul, text) => show(judul, text.replace('{tiket}', tiket), file)
  if (!said.until) return say(kata.sah, kata.tercatat)
  const proof = await fetchProof(said.opening)
  // only a proof of this very ticket takes the promise's place
  if (proof?.includes(`\nextra ${base64Of(said.opening)}\n`) && PROOF.test(proof)) return checkFile(proof)
  return proof === '' && Date.now() > said.until
    ? say(kata.lewatJudul, kata.lewat)
    : say(kata.janjiSah, kata.dijanjikan)
}

/** The QR code's link: the opening, and of a promise its end and signature. */
async function checkLink() {
  const [extra, until_s, signature] = location.hash.slice(1).split('.')
  const opening = bytesOf(extra)
  if (signature) {
    const { name } = KEYS[0]
    const text = `setara janji v1\n${name}\n${base64Of(await hashLeaf(opening))}\n${until_s}\n`
    return checkFile(`extra ${base64Of(opening)}\n${text}\n— ${name} ${base64Of(bytesOf(signature))}`)
  }
  const proof = await fetchProof(opening)
  return proof === null ? show(kata.belum, kata.luring) : checkFile(proof)
}

function run(check) {
  if (!crypto.subtle) show(kata.belum, kata.peramban)
  else check().catch(() => show(kata.tidakSah, kata.rusak))
}

function followLink() {
  // a shorter fragment is the page's own "skip to content"
  if (location.hash.length > 8) run(checkLink)
}

document.getElementById('berkas').addEventListener('change', ({ target: { files } }) => {
  if (files[0]) run(async () => checkFile(await files[0].slice(0, 1_000_000).text()))
})
addEventListener('hashchange', followLink)
followLink()
