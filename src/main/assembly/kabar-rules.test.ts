import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KABAR_RULES } from '../../core/kabar/kabar-rules.ts'
import type { CaseAct } from '../../core/perkara/act.ts'
import { ACTS } from './features.ts'

test('each notice is true in every status that sends it, or it would be dropped at once', () => {
  const sent = ACTS.filter((act): act is CaseAct => 'kind' in act).flatMap(({ kind, tindakan, kabar }) =>
    kind.steps.flatMap((step) => {
      const kode = kabar ?? kind.kabar?.[step.ke]
      return step.tindakan === tindakan && kode ? [{ kode, ke: step.ke }] : []
    }),
  )
  assert.ok(sent.length > 0)
  const untrue = sent.filter(({ kode, ke }) => {
    const { during, duringUnrefused = [] } = KABAR_RULES[kode]
    return during !== null && ![...during, ...duringUnrefused].includes(ke)
  })
  assert.deepEqual([...new Set(untrue.map(({ kode, ke }) => `${kode} ${ke}`))], [])
})
