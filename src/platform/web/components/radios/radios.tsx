import { ChoiceGroup, type ChoiceProps } from '../choice/choice.tsx'

/** One answer from a few options that are all visible. */
export function Radios(props: ChoiceProps) {
  return <ChoiceGroup {...props} kind="radios" />
}
