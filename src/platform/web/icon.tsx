import type { VNode } from 'preact'

const RING = 'M12 2a10 10 0 100 20 10 10 0 000-20'

/** Lines on a field of 24 by 24. */
const ICONS = {
  book: 'M12 7c-1-3-4-3-10-3v14c6 0 9 0 10 3 1-3 4-3 10-3V4c-6 0-9 0-10 3v14',
  calendar: 'M3 5h18v16H3zM3 10h18M8 2v5M16 2v5M8 14h.1M12 14h.1M16 14h.1M8 17h.1M12 17h.1',
  chart: 'M5 20v-6M12 20V4M19 20V10',
  close: 'M6 6l12 12M18 6L6 18',
  done: `${RING}M8 12l3 3 5-6`,
  hand: 'M7 14V5a1.5 1.5 0 013 0v7h6V7a1.5 1.5 0 013 0v8c0 4-2 7-6 7s-5-2-6-4l-4-4c1-2 2-2 4 0M13 11v3',
  language: 'M2 5h12M8 2v3M12 5c-1 4-4 8-8 10M5 9l5 5M12 22l5-11 5 11M14 18h6',
  letters: 'M2 19L7 5l5 14M4 14h6M15 19l3.5-9 3.5 9M16 17h5',
  listen: 'M2 9h4l5-5v16l-5-5H2zM15 9c2 2 2 4 0 6M19 5c4 4 4 10 0 14',
  lock: 'M4 11h16v10H4zM8 11V7a4 4 0 018 0v4',
  paper: 'M4 2h10l6 6v14H4zM14 2v6h6M8 13h8M8 17h8',
  person: 'M12 3a4 4 0 100 8 4 4 0 000-8M5 21c0-8 14-8 14 0',
  phone: 'M3 3h5l2 5-2 2q2 4 6 6l2-2 5 2v5C11 22 2 13 3 3',
  place: 'M12 22c-5-4-8-8-8-12a8 8 0 0116 0c0 4-3 8-8 12M12 7a3 3 0 100 6 3 3 0 000-6',
  propose: 'M9 3a4 4 0 100 8 4 4 0 000-8M2 21c0-8 14-8 14 0M19 8v6M16 11h6',
  search: 'M11 3a8 8 0 100 16 8 8 0 000-16M17 17l4 4M8 11l2 2 4-4',
  visit: 'M3 10l9-8 9 8v11H3zM12 10v7M8.5 13.5h7',
  wallet: 'M18 7V3H5a2 2 0 000 4h16v14H5a2 2 0 01-2-2V5M21 12h-4a2 2 0 000 4h4',
  wheelchair: 'M10 2a1.5 1.5 0 100 3 1.5 1.5 0 000-3M10 8v6h7l3 6h2M10 10h6M6 11a6 6 0 109 7',
  wrong: 'M8 20a9 9 0 10-4-4l-2 6zM12 8v4M12 16h.1',
} as const
export type IconName = keyof typeof ICONS

/** A drawing in the colour of the text. Words always go with it, so screen readers skip it. */
export function Icon({ name }: { name: IconName }): VNode {
  return (
    <svg class="ikon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  )
}
