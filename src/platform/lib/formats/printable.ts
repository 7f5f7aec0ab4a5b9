/** Text for one of our PDFs. The font has Latin letters only, and a PDF for screen readers may hold no sign that it can't draw. */
export function printable(text = ''): string {
  return text
    .normalize('NFC')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[^ -~¡-¬®-ſ‘’“”–]/gu, '?')
}
