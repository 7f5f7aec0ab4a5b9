import type { VNode } from 'preact'
import type { OfficeBahasa } from '../lib/language.ts'
import { addressOf, formatText, textOf } from '../lib/words/words.ts'

/** The steps of the demo's tour, in their order. */
export const TOUR_STEPS = [
  'usul',
  'kunjungan',
  'verifikasi',
  'bulan',
  'surat',
  'penetapan',
  'program',
  'angka',
  'nama',
  'bantuan',
] as const
export type TourStep = (typeof TOUR_STEPS)[number]

/** The demo's own page, with the tour and the doors. */
export const DEMO_PAGE = '/coba'
/** Holds the step, and after a dot the visitor's proposal. */
export const TOUR_COOKIE = 'tur'

interface Props {
  step: TourStep
  bahasa: OfficeBahasa
  /** The citizens' pages and the workbench have style sheets of their own. */
  classes: { bar: string; button: string; link?: string }
}

/** Above every page of a visitor who is on the tour: what to do here, and the button to the next step. */
export function TourBar({ step, bahasa, classes }: Props): VNode {
  const nomor = TOUR_STEPS.indexOf(step) + 1
  const next = TOUR_STEPS[nomor]
  const to = (name: string): string => addressOf(bahasa, `${DEMO_PAGE}/tur/${name}`)
  const title = formatText(bahasa, 'contoh.depan.langkah', {
    nomor,
    jumlah: TOUR_STEPS.length,
    judul: textOf(bahasa, `contoh.tur.${step}.judul`),
  })
  return (
    <section id="tur-langkah" class={classes.bar} lang={bahasa} aria-label={title}>
      <p>
        <strong>{title}</strong> {textOf(bahasa, `contoh.tur.${step}.kata`)}
      </p>
      {next && (
        <a class={classes.button} href={to(next)}>
          {textOf(bahasa, 'contoh.depan.lanjut')}
        </a>
      )}{' '}
      <a class={classes.link} href={to('selesai')}>
        {textOf(bahasa, 'contoh.depan.selesai')}
      </a>
    </section>
  )
}
