// @ts-check
// The quick exit is a link. This empties the page at once, replaces it in the history, and lets three presses of Shift do
// the same, as in GOV.UK Frontend.
const SHIFTS = 3
const SHIFTS_MS = 5000

const exitLink = document.querySelector('a.govuk-exit-this-page__button')
if (exitLink instanceof HTMLAnchorElement) offerExit(exitLink)

/** @param {HTMLAnchorElement} link */
function offerExit(link) {
  /** @param {string} address */
  const leaveFor = (address) => {
    document.title = ''
    // silences a voice that is reading, before the next page has arrived
    dispatchEvent(new Event('pagehide'))
    document.body.replaceChildren()
    location.replace(address)
  }
  link.addEventListener('click', (event) => {
    event.preventDefault()
    leaveFor(link.href)
  })
  /** @type {number[]} */
  let presses = []
  addEventListener('keyup', ({ key, shiftKey, timeStamp }) => {
    presses =
      key === 'Shift' && !shiftKey ? [...presses.filter((at) => timeStamp - at < SHIFTS_MS), timeStamp] : []
    if (presses.length >= SHIFTS) leaveFor(link.href)
  })
  // a page that the back button brings from memory is asked for again
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted) leaveFor(location.pathname + location.search)
  })
}
