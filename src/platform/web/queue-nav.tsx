import { formatAngka } from '../lib/words/format.ts'
import { fill, type Words, wordsIn } from '../lib/words/words.ts'

interface Filter {
  href: string
  text: string
  jumlah: number
  isCurrent: boolean
}

/** Filters of an officers' queue, each with its number of rows. */
export function FilterNav({ list }: { list: readonly Filter[] }) {
  return (
    <nav aria-label="Yang ditampilkan">
      <ul class="govuk-list">
        {list.map(({ href, text, jumlah, isCurrent }) => (
          <li>
            <a class="govuk-link tautan-besar" href={href} {...(isCurrent && { 'aria-current': 'page' })}>
              {`${text} (${formatAngka('id', jumlah)})`}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  )
}

/** Links to the previous and the next page, for lists with more than one page. */
export function PageNav(props: {
  halaman: number
  /** The total number of rows, and the number per page. */
  jumlah: number
  perPage: number
  hrefOf(halaman: number): string
  /** Officers' pages are in Indonesian. */
  kata?: Words['daftar']
}) {
  const { halaman, jumlah, perPage, hrefOf, kata = wordsIn('id').daftar } = props
  const pages = Math.ceil(jumlah / perPage)
  if (pages <= 1) return null
  const links = [
    ...(halaman > 1 ? [{ page: halaman - 1, text: kata.sebelumnya }] : []),
    ...(halaman < pages ? [{ page: halaman + 1, text: kata.berikutnya }] : []),
  ]
  const where = fill(kata.halaman, { halaman: String(halaman), semua: String(pages) })
  return (
    <nav aria-label={where}>
      <p class="govuk-body">{where}</p>
      <ul class="govuk-list">
        {links.map(({ page, text }) => (
          <li>
            <a class="govuk-link tautan-besar" href={hrefOf(page)}>
              {text}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  )
}
