import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ComponentChildren, VNode } from 'preact'
import type { TProperties } from 'typebox'
import type { Act, ActDeps } from '../../../platform/audit/act.ts'
import type { OfficeAct } from '../act.ts'
import type { Routes } from '../declare-feature.ts'
import type { Declared } from './declared.ts'
import type { FormState, Sent } from './form-state.ts'
import type { Card } from '../approval/card.ts'
import type { Waiting } from '../queue/queue-store.ts'
import type { OpenWork } from '../../work/read-work.ts'

/** What the office channel lends to a feature's own pages: its frame, and the parts of forms that know all features. */
export interface PageDeps<Frame = unknown> extends ActDeps, Declared {
  /** For `officePages`: pages made with `addPage`, and the targets of their forms. */
  mount(...pages: ((scope: FastifyInstance, deps: PageDeps) => void)[]): Routes
  openFrame(act: Act, request: FastifyRequest): Promise<Frame>
  drawFrame(frame: Frame, title: string, body: ComponentChildren): VNode
  /** What the frame has read of the officer's work. */
  workOf(frame: Frame): {
    waiting: readonly Waiting[]
    work: readonly OpenWork[]
    readSupervised(): Promise<OpenWork[]>
  }
  /** The requests for these acts that wait for a second officer. `isMeant` gets each one's input. */
  readUsul(act: Act, acts: readonly OfficeAct[], isMeant?: (isi: object) => Promise<boolean>): Promise<Card[]>
  Fields: (props: { properties: TProperties; at: string; form: FormState }) => ComponentChildren
  Again: (props: { sent: Sent; errors: FormState['errors'] }) => ComponentChildren
  readChoices(act: Act, fields: readonly TProperties[]): Promise<FormState['choices']>
}
