import type { ComponentChildren } from 'preact'
import type { TProperties } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import type { Link, Section } from '../../../core/perkara/look.ts'
import type { MenuLink } from '../../../core/perkara/office/pages.ts'
import type { Card } from '../../../core/perkara/approval/card.ts'

export type PartQuery = Readonly<Record<string, string>>

/** A page that shows what exists of one subject, and what can be done with it. */
export interface Part {
  /** Its address after /petugas/. */
  name: string
  mayOpen(act: Act): boolean
  /** The parameters of its address that are checked before it is shown. */
  takes?: TProperties
  show(act: Act, query: PartQuery): Promise<PartView>
}

export interface PartView {
  title: string
  hint?: string | undefined
  /** The acts that need no row. */
  acts?: readonly MenuLink[]
  /** They stand beside the acts. */
  menus?: ComponentChildren
  /** What is not a table. It stands above them. */
  body?: ComponentChildren
  sections?: readonly Section[]
  /** Acts sent by a first officer that wait for a second one. */
  usulList?: readonly Card[]
  /** The pages of cards before and after this one. */
  pages?: readonly Link[]
  /** The search text; undefined when the part has no search. */
  find?: string | undefined
  /** The parameters of the address that a search keeps. */
  kept?: Readonly<Record<string, string | undefined>>
  /** It stands below the tables. */
  footer?: ComponentChildren
}
