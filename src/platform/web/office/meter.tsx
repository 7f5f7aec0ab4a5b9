import type { VNode } from 'preact'

/** A part of a whole. Its figures stand in words beside it, so screen readers skip it. */
export function PartMeter({ value, max }: { value: number; max: number }): VNode {
  return <progress class="meter" value={value} max={max || 1} aria-hidden="true" />
}

/** One mark for each step. Words beside it name the current one. */
export function StepMeter({ steps }: { steps: readonly ('done' | 'now' | 'stop' | undefined)[] }): VNode {
  return (
    <span class="meter">
      {steps.map((state) => (
        <i class={state} />
      ))}
    </span>
  )
}
