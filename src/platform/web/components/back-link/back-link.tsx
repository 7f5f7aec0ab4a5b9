import type { ComponentChildren } from 'preact'
import { type Base, joinClass } from '../attributes.ts'

/** A link to the previous step of a form. */
export function BackLink(props: Base & { href: string; children?: ComponentChildren }) {
  return (
    <a href={props.href} class={joinClass('govuk-back-link', props.classes)} {...props.attributes}>
      {props.children}
    </a>
  )
}
