import {
  answersBatch,
  createDukcapilClient,
  type DukcapilOptions,
  type FindDukcapil,
} from './dukcapil-client.ts'

export interface DukcapilLine {
  find: FindDukcapil
  /** The service was found to take many people a call, so no daily calls are counted. */
  isBatch(): boolean
}

/**
 * A client for an address whose path may be a method for one person, or mean nothing, as it did up to version 0.9.1. The
 * service is first asked about nobody in the older way; whichever way it answers is kept. `onBatch`: it was the older one.
 */
export function findContract(options: DukcapilOptions, onBatch: () => void): DukcapilLine {
  const flat = createDukcapilClient(options)
  const batch = createDukcapilClient({ ...options, kontrak: 'data', calls: undefined })
  let chosen: FindDukcapil | undefined
  const find: FindDukcapil = async (orangList, urgency) => {
    if (!chosen && (await answersBatch(options)) && !chosen) {
      chosen = batch
      onBatch()
    }
    const answers = await (chosen ?? flat)(orangList, urgency)
    if ([...answers.values()].some(({ keadaan }) => keadaan !== 'gangguan')) chosen ??= flat
    return answers
  }
  return { find, isBatch: () => chosen === batch }
}
