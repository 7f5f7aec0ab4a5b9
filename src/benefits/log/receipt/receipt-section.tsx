import qrcode from 'qrcode'
import { Button } from '../../../platform/web/components/button/button.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { writeExtra } from './receipt.ts'
import type { LogReceipt } from './receipt-store.ts'

export interface ShownReceipt {
  receipt: LogReceipt | null | undefined
  /** The site's address. */
  alamat: string
}

/** The promise or the proof: one sentence, a QR code that leads to the page that checks it, and a file to keep. */
export function LogReceiptSection({
  context,
  receipt,
  alamat,
  isFolded = true,
}: ShownReceipt & { context: PageContext; isFolded?: boolean }) {
  if (!receipt) return null
  const { bukti: kata } = wordsIn(context.bahasa)
  const { opening, promise } = receipt
  const link = `${addressOf(context.bahasa, '/bukti')}#${fragmentOf(receipt)}`
  const proof = (
    <section class={isFolded ? 'tindakan__isi' : undefined}>
      <p class="govuk-body">{promise === null ? kata.tercatat : kata.dijanjikan}</p>
      <Qr text={alamat + link} label={kata.qr} />
      <p class="govuk-body tak-cetak">
        <a class="govuk-link tautan-besar" href={link}>
          {kata.periksa}
        </a>
      </p>
      {promise === null ? (
        <form class="tak-cetak" method="post" action={addressOf(context.bahasa, '/bukti')}>
          <input type="hidden" name="bukti" value={opening.toString('base64url')} />
          <Button classes="tombol-kedua">{kata.simpan}</Button>
        </form>
      ) : (
        <p class="govuk-body tak-cetak">
          <a
            class="govuk-link tautan-besar"
            download="janji.txt"
            href={`data:text/plain;charset=utf-8,${encodeURIComponent(writeExtra(opening) + promise)}`}
          >
            {kata.simpan}
          </a>
        </p>
      )}
    </section>
  )
  if (!isFolded) return proof
  return (
    <details class="tindakan ikut-cetak">
      <summary>{kata.judul}</summary>
      {proof}
    </details>
  )
}

/** A browser sends no fragment to the server. A promise is whole in it, with its time and signature, so that paper keeps it too. */
function fragmentOf({ opening, promise }: LogReceipt): string {
  if (promise === null) return opening.toString('base64url')
  const [, , , until_s, , line = ''] = promise.split('\n')
  const signature = Buffer.from(line.split(' ')[2] ?? '', 'base64')
  return [opening.toString('base64url'), until_s, signature.toString('base64url')].join('.')
}

const QUIET = 4
const PIXELS = 4

/** Drawn with relative moves, which compress well. Trying all eight masks would cost more than the rest of the page. */
function Qr({ text, label }: { text: string; label: string }) {
  const { size, data } = qrcode.create(text, { errorCorrectionLevel: 'L', maskPattern: 2 }).modules
  const rows = Array.from({ length: size }, (_, y) => {
    const runs = data
      .subarray(y * size, (y + 1) * size)
      .join('')
      .matchAll(/(0*)(1+)/g)
    const steps = [...runs].map(([, light = '', dark = '']) => `m${light.length} 0h${dark.length}`)
    return `M${QUIET} ${QUIET + y}.5${steps.join('')}`
  })
  const side = size + 2 * QUIET
  return (
    <svg
      role="img"
      aria-label={label}
      viewBox={`0 0 ${side} ${side}`}
      width={side * PIXELS}
      height={side * PIXELS}
    >
      <path fill="#fff" d={`M0 0h${side}v${side}H0z`} />
      <path stroke="#000" shape-rendering="crispEdges" d={rows.join('')} />
    </svg>
  )
}
