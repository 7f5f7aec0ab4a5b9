// Keyboard shortcuts for the officers' pages, prepared text for a chosen reason, and a warning before typed text is
// lost. Every page works without this script. A control or link names its own key in aria-keyshortcuts.
const OFF = 'pintasan-mati'
const root = document.documentElement
const isOff = () => localStorage.getItem(OFF) !== null
const toggle = document.querySelector('[data-pintasan]')
root.classList.add('script')
showKeys()

const TYPING = 'textarea, select, input:not([type=radio], [type=checkbox])'

addEventListener('keydown', (event) => {
  const { target, key, ctrlKey, altKey, metaKey } = event
  if (ctrlKey && key === 'Enter') target.form?.requestSubmit()
  // the reader can switch them off (WCAG 2.1.4): speech input types letters too
  if (isOff() || ctrlKey || altKey || metaKey || target.matches(TYPING)) return
  const name = key.toUpperCase()
  const found = document.querySelector(`[aria-keyshortcuts="${CSS.escape(name)}"]`) ?? findInQueue(name)
  if (!found) return
  event.preventDefault()
  found.focus()
  // a row of a queue is only pointed at, and Enter opens it
  if (found.closest('.queue') === null || name === 'X') found.click()
})

/** In a queue, J and K go to the next and the previous row, and X selects the row. */
function findInQueue(name) {
  const rows = [...document.querySelectorAll('.queue :is(tbody tr, li)')]
  const at = rows.findIndex((row) => row.contains(document.activeElement))
  if (name === 'X') return rows[at]?.querySelector('[name=pilih]')
  const step = { J: 1, K: -1 }[name]
  return step && rows[Math.max(0, at + step)]?.querySelector('a')
}

function showKeys() {
  root.classList.toggle('keys', !isOff())
  if (toggle) toggle.checked = !isOff()
}
toggle?.addEventListener('change', () => {
  if (toggle.checked) localStorage.removeItem(OFF)
  else localStorage.setItem(OFF, '1')
  showKeys()
})

// The button says what the chosen step does.
for (const step of document.querySelectorAll('[data-tombol]')) {
  const name = () => {
    if (step.checked) step.form.querySelector('.send').textContent = step.dataset.tombol
  }
  step.addEventListener('change', name)
  // a browser restores the choice when one comes back to the page
  addEventListener('pageshow', name)
}

// Of two boxes in a row that contradict each other, ticking one clears the other.
addEventListener('change', ({ target }) => {
  if (!target.checked || !target.dataset.lawan) return
  target.closest('li').querySelector(`[name=${target.dataset.lawan}]`).checked = false
})

// The text changes with the chosen reason until the officer edits it.
for (const select of document.querySelectorAll('select[name$=alasan]')) {
  const words = select.form.elements[select.name.replace(/alasan$/, 'kata')]
  const prepared = () => select.selectedOptions[0]?.dataset.kata ?? ''
  let last = ''
  select.addEventListener('change', () => {
    if (!words || (words.value !== '' && words.value !== last)) return
    last = prepared()
    words.value = last
  })
}

// A section whose newest data take longer: the page shows the older ones until they are here.
for (const link of document.querySelectorAll('a[data-load]')) void load(link)

async function readPage(href) {
  const answer = await fetch(href, { headers: { accept: 'text/html' } })
  return new DOMParser().parseFromString(await answer.text(), 'text/html')
}

// A village's line is slow: the form says how much of a large file has arrived.
for (const form of document.querySelectorAll('form:has(progress)')) form.addEventListener('submit', sendFile)
function sendFile(event) {
  const form = event.currentTarget
  const bar = form.querySelector('progress')
  const request = new XMLHttpRequest()
  event.preventDefault()
  bar.hidden = false
  request.upload.addEventListener('progress', ({ loaded, total }) => {
    bar.value = loaded / total
  })
  // the browser itself shows why a file was refused, and tries once more when the line broke
  request.addEventListener('loadend', () =>
    request.status >= 200 && request.status < 400 ? location.assign(request.responseURL) : form.submit(),
  )
  request.open('POST', form.action)
  request.setRequestHeader('accept', 'text/html')
  request.send(new FormData(form))
}

// A sheet shows what a choice does at once. Its button does the same without this script.
let edits = 0
for (const kind of ['input', 'submit'])
  addEventListener(kind, () => {
    edits += 1
  })
addEventListener('change', ({ target }) => {
  if (target.matches('.sent select:not(.sent-range *)')) void reread(target.form)
})
const REREAD_MS = 400
async function reread(form) {
  const edit = edits
  // arrow keys pass through every choice
  await new Promise((resolve) => setTimeout(resolve, REREAD_MS))
  if (edit !== edits) return
  const fields = new FormData(form, form.querySelector('[data-reread]'))
  const body = form.enctype === 'multipart/form-data' ? fields : new URLSearchParams(fields)
  const sent = { method: 'POST', body, headers: { accept: 'text/html' } }
  const answer = await fetch(form.action, sent).catch(() => null)
  if (answer?.redirected) return location.assign(answer.url)
  const page = new DOMParser().parseFromString((await answer?.text()) ?? '', 'text/html')
  if (edit !== edits || !page.querySelector('.sent-grid')) return
  const focused = document.activeElement.id
  const { scrollLeft, scrollTop } = form.querySelector('.sent-grid')
  document.querySelector('main').replaceChildren(...page.querySelector('main').childNodes)
  document.querySelector('.sent-grid').scrollTo(scrollLeft, scrollTop)
  const control = document.getElementById(focused)
  control?.closest('details')?.setAttribute('open', '')
  control?.focus({ preventScroll: true })
}

// In a wide sheet, the column that a failed check is about is usually out of sight.
const doubted = document.querySelector('.sent-checks .gagal[data-column]')?.dataset.column
const doubtedHead = document.getElementById(`kolom.${doubted}`)?.closest('.sent-grid th')
if (doubtedHead) {
  const grid = doubtedHead.closest('.sent-grid')
  const hidden = doubtedHead.getBoundingClientRect().right - grid.getBoundingClientRect().right
  grid.classList.toggle('scrolled', hidden > 0)
  grid.scrollLeft += Math.max(0, hidden)
}

// While a file is checked and stored, its page follows.
const FOLLOW_MS = 2000
void follow()
async function follow() {
  while (document.querySelector('[data-follow]')) {
    await new Promise((resolve) => setTimeout(resolve, FOLLOW_MS))
    // without a connection, the next time may work
    const page = await readPage(location.href).catch(() => document)
    const newer = page.querySelector('.plain-page')
    if (page !== document) document.querySelector('.plain-page').replaceChildren(...(newer?.childNodes ?? []))
  }
}

async function load(link) {
  const section = link.closest('section')
  const { ariaLabel } = section
  try {
    const page = await readPage(link.href)
    const newer = page.querySelector(`section[aria-label="${CSS.escape(ariaLabel)}"]`)
    if (!newer) return
    const fold = section.closest('.fold')
    const gist = newer.closest('.fold')?.querySelector('.hint')
    if (fold && !gist) {
      // the answer shows a difference, which is never folded
      fold.parentElement.remove()
      document.querySelector('.evidence').prepend(newer)
      return
    }
    if (fold) fold.querySelector('.hint').replaceWith(gist)
    section.replaceChildren(...newer.childNodes)
  } catch {
    // the link stays, for another attempt
  }
}

// The place of a visit, rounded before it is typed in. A form that asks for consent gets it to about a metre.
const DECIMALS = 3
const EXACT_DECIMALS = 5
/** As GOOD_M in src/platform/lib/fields/position.ts. */
const GOOD_M = 50
for (const button of document.querySelectorAll('[data-titik]')) {
  button.hidden = !navigator.geolocation
  const note = document.createElement('p')
  note.setAttribute('role', 'status')
  button.after(note)
  let stop
  button.addEventListener('click', () => {
    stop?.()
    stop = seekPlace(button, note)
  })
}

/** Fills in each better position, until one is good or the officer types. Returns how to stop. */
function seekPlace({ dataset }, note) {
  const field = document.getElementById(dataset.titik)
  const accuracyField = document.getElementById(dataset.titik.replace(/titik$/, 'akurasi_m'))
  const stop = () => navigator.geolocation.clearWatch(watch)
  let best_m = Infinity
  const keep = ({ coords: { latitude, longitude, accuracy } }) => {
    if (accuracy >= best_m) return
    best_m = Math.round(accuracy)
    const isExact = 'tepat' in dataset
    const place = [latitude, longitude].map((one) => one.toFixed(isExact ? EXACT_DECIMALS : DECIMALS))
    field.value = place.join(', ') + (isExact ? ` (±${best_m} m)` : '')
    if (accuracyField) accuracyField.value = best_m
    note.textContent = best_m > GOOD_M ? dataset.kasar : ''
    if (best_m <= GOOD_M) stop()
  }
  const fail = () => {
    if (best_m === Infinity) note.textContent = dataset.gagal
  }
  const watch = navigator.geolocation.watchPosition(keep, fail, { enableHighAccuracy: true, maximumAge: 0 })
  field.addEventListener('input', stop)
  return stop
}

// Copies the value beside the button, for a system that takes only typing. The last one copied stays marked.
const copyButtons = [...document.querySelectorAll('[data-salin]')]
const copyWord = copyButtons[0]?.textContent
for (const button of copyButtons) {
  button.hidden = !navigator.clipboard
  button.addEventListener('click', () => void copyBeside(button))
}
async function copyBeside(button) {
  await navigator.clipboard.writeText(button.previousElementSibling.textContent)
  for (const one of copyButtons) one.textContent = one === button ? one.dataset.salin : copyWord
}

// An open menu closes at Escape, and when the reader goes elsewhere.
const OPEN_MENU = ':is(.menu-button, .who)[open]'
addEventListener('keydown', ({ key }) => {
  const menu = key === 'Escape' && document.querySelector(OPEN_MENU)
  if (!menu) return
  menu.open = false
  menu.querySelector('summary').focus()
})
for (const kind of ['click', 'keyup'])
  addEventListener(kind, ({ target }) => {
    for (const menu of document.querySelectorAll(OPEN_MENU)) menu.open = menu.contains(target)
  })

// An older browser cannot open a fold by its style sheet alone.
addEventListener('beforeprint', () => {
  for (const fold of document.querySelectorAll('.fold')) fold.open = true
})

// Without this script, the page names the browser's keys for printing.
for (const button of document.querySelectorAll('[data-print]')) {
  button.hidden = false
  button.addEventListener('click', () => print())
}

// A download leaves its page open, and the next person at the desk would find the password in it.
addEventListener('submit', ({ target }) => {
  const secrets = target.querySelectorAll('[type=password], [autocomplete=one-time-code]')
  // by then the browser has read the form
  setTimeout(() => {
    for (const field of secrets) field.value = ''
  })
})

let isTyped = false
addEventListener('input', ({ target }) => {
  if (target.matches('textarea')) isTyped = true
})
addEventListener('submit', () => {
  isTyped = false
})
addEventListener('beforeunload', (event) => {
  if (isTyped) event.preventDefault()
})
