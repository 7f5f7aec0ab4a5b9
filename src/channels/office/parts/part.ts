import type { ComponentChildren } from 'preact'
import type { TProperties } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { UsulView } from '../forms/act-page.tsx'
import type { MenuLink } from '../frame/frame.tsx'

export type PartQuery = Readonly<Record<string, string>>

/** What exists of one subject, and what can be done with it. It is a page by itself, or stands on a joined page. */
export interface Part {
  /** Its address after /petugas/. */
  name: string
  mayOpen(act: Act): boolean
  /**
   * It gives a joined page its heading, and has none of its own. `work` stands first; an `overview` stands after the
   * parts in which something waits.
   */
  lead?: 'work' | 'overview'
  /** A folder that knows nothing of the workbench serves its address, and shows it there when it stands alone. */
  hasOwnRoute?: true
  /** The parameters of its address that are checked before it is shown. */
  takes?: TProperties
  show(act: Act, query: PartQuery): Promise<PartView>
}

export interface PartView {
  title: string
  hint?: string | undefined
  /** The acts that need no row. */
  acts?: readonly MenuLink[]
  /** What is not a table. It stands above them. */
  body?: ComponentChildren
  sections?: readonly Section[]
  /** Acts sent by a first officer that wait for a second one. */
  usulList?: readonly UsulView[]
  /** The search text; undefined when the part has no search. */
  find?: string | undefined
}
