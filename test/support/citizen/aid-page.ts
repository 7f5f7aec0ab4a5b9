/** The HTML inside a programme's card on "Bantuan saya". Empty when it has none. */
export function findCard(page: string, program: string): string {
  return page.split(`id="bantuan-${program}">`)[1]?.split('</article>')[0] ?? ''
}

/** The HTML of a programme's rate and periods under "Semua pembayaran". Empty when it has neither. */
export function findBook(page: string, program: string): string {
  return page.split(`id="buku-${program}">`)[1]?.split('</section>')[0] ?? ''
}
