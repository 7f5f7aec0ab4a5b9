// Loaded only on the proof-of-work page: does the work, then sends the page's form without any action of the reader.
// Own SHA-256 (FIPS 180-4), because the browser's is slow for many short texts and is missing without TLS.
const form = document.querySelector('form[data-tugas]')
const { tugas } = form.dataset
const bits = Number(tugas.split('.')[1])
const A_WHILE = 4_000

const primes = []
for (let n = 2; primes.length < 64; n += 1) if (primes.every((prime) => n % prime)) primes.push(n)
const fraction = (value) => ((value - Math.floor(value)) * 2 ** 32) | 0
const K = primes.map((prime) => fraction(Math.cbrt(prime)))
const START = primes.slice(0, 8).map((prime) => fraction(Math.sqrt(prime)))
const W = new Int32Array(64)
const state = new Int32Array(8)
const words = new Int32Array(64)
const turn = (x, n) => (x >>> n) | (x << (32 - n))

/** The first 32 bits of the SHA-256 of a short ASCII text. */
function firstWord(text) {
  const { length } = text
  const size = ((length + 8) >> 6) + 1
  words.fill(0)
  for (let i = 0; i < length; i += 1) words[i >> 2] |= text.charCodeAt(i) << (24 - (i & 3) * 8)
  words[length >> 2] |= 0x80 << (24 - (length & 3) * 8)
  words[size * 16 - 1] = length * 8
  state.set(START)
  for (let block = 0; block < size; block += 1) mix(block * 16)
  return state[0]
}

function mix(block) {
  let [a, b, c, d] = [state[0], state[1], state[2], state[3]]
  let [e, f, g, h] = [state[4], state[5], state[6], state[7]]
  for (let i = 0; i < 64; i += 1) {
    if (i < 16) W[i] = words[block + i]
    else {
      const x = W[i - 15]
      const y = W[i - 2]
      const s0 = turn(x, 7) ^ turn(x, 18) ^ (x >>> 3)
      const s1 = turn(y, 17) ^ turn(y, 19) ^ (y >>> 10)
      W[i] = (W[i - 16] + s0 + W[i - 7] + s1) | 0
    }
    const s1 = turn(e, 6) ^ turn(e, 11) ^ turn(e, 25)
    const t1 = (h + s1 + ((e & f) ^ (~e & g)) + K[i] + W[i]) | 0
    const s0 = turn(a, 2) ^ turn(a, 13) ^ turn(a, 22)
    const t2 = (s0 + ((a & b) ^ (a & c) ^ (b & c))) | 0
    h = g
    g = f
    f = e
    e = (d + t1) | 0
    d = c
    c = b
    b = a
    a = (t1 + t2) | 0
  }
  state[0] += a
  state[1] += b
  state[2] += c
  state[3] += d
  state[4] += e
  state[5] += f
  state[6] += g
  state[7] += h
}

/** Works in short steps, so that the page keeps responding. */
function work(from) {
  for (let n = from; n < from + A_WHILE; n += 1) {
    if (Math.clz32(firstWord(`${tugas}.${n}`)) < bits) continue
    form.elements.jawaban.value = String(n)
    form.requestSubmit()
    return
  }
  setTimeout(work, 0, from + A_WHILE)
}

document.querySelector('[role=status]').textContent = form.dataset.sebentar
work(0)
