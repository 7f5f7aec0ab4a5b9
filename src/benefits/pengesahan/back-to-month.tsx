import type { VNode } from 'preact'
import { say } from '../../platform/lib/language.ts'
import { MONTH_PAGE } from './month-turn.ts'
import { withQuery } from '../../core/perkara/queue/queue-address.ts'

/** The way back from the page of a list, a hand-over or an answer. */
export function BackToMonth({ kegiatan }: { kegiatan?: string }): VNode {
  return <a href={withQuery(MONTH_PAGE, { kegiatan })}>{`‹ ${say('bulan.kembali')}`}</a>
}
