// One button reads the page aloud: with a voice on the reader's own device if there is one for the page's language,
// otherwise by playing the page's recording. No text is sent to a server.
const { dengar, berhenti } = document.documentElement.dataset
const PARTS = 'h1, h2, h3, p, li, legend, label, dt, dd, th, td, summary, .govuk-hint, .govuk-error-message'
const player = document.querySelector('details.suara')
const recording = player?.querySelector('audio')
const listenButton = Object.assign(document.createElement('button'), {
  type: 'button',
  className: 'suara dengar',
})
let isReading = false

offerToRead()
self.speechSynthesis?.addEventListener?.('voiceschanged', offerToRead)
addEventListener('pagehide', stopReading)
listenButton.addEventListener('click', () => (isReading ? stopReading() : startReading()))
recording?.addEventListener('pause', stopReading)

function offerToRead() {
  if (!recording && !findVoice()) return
  showReading(isReading)
  player?.replaceWith(listenButton)
  // on a case's page the recording speaks only the forms, but a voice reads from the top
  const main = document.querySelector('main')
  if (!listenButton.isConnected || (findVoice() && main.dataset.simpan)) main?.prepend(listenButton)
}

function findVoice() {
  return self.speechSynthesis
    ?.getVoices()
    .filter((voice) => voice.localService)
    .find((voice) => voice.lang.toLowerCase().split(/[-_]/)[0] === document.documentElement.lang)
}

/** The recording's own label says when it speaks another language. */
function showReading(isOn) {
  isReading = isOn
  const label = findVoice() ? dengar : player?.querySelector('summary').textContent
  listenButton.textContent = isOn ? berhenti : label
}

function stopReading() {
  if (!isReading) return
  self.speechSynthesis?.cancel()
  recording?.pause()
  showReading(false)
}

function startReading() {
  showReading(true)
  const voice = findVoice()
  if (voice) return speak(voice)
  // from the start, and anew after a lost connection
  recording.load()
  recording.play().catch(({ name }) => {
    if (name === 'AbortError') return
    showReading(false)
    listenButton.textContent = player.dataset.gagal
  })
}

/** One part at a time: some browsers stop in the middle of a long text. */
function speak(voice) {
  const parts = [...document.querySelector('main').querySelectorAll(PARTS)].filter(
    (part) => part.parentElement.closest(PARTS) === null && (part.checkVisibility?.() ?? true),
  )
  const texts = parts.map((part) => part.innerText.trim()).filter((text) => text !== '')
  const rest = () => showReading(false)
  for (const [at, text] of texts.entries()) {
    const speech = new SpeechSynthesisUtterance(text)
    speech.voice = voice
    speech.lang = voice.lang
    speech.addEventListener('error', rest)
    if (at === texts.length - 1) speech.addEventListener('end', rest)
    speechSynthesis.speak(speech)
  }
}
