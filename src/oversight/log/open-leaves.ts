import { sidikOf } from '../../platform/keys/file-store.ts'
import type { JsonObject } from '../../platform/lib/jcs.ts'
import { hashOf } from '../../benefits/penetapan/close-list.ts'
import { PROGRAMS } from '../../benefits/program/load-programs.ts'
import { type Logged, writeOpenLeaf } from './leaves.ts'

/**
 * What an audit entry about nobody says in public, beside its commitment. Each field is named here, so that no count and no
 * officer's text gets out.
 */
export function openLeavesOf({ jenis, isi, kode_kabkota }: Logged): Buffer[] {
  const say = OPEN.get(jenis)
  if (!say || isi === null) return []
  const entry: JsonObject = JSON.parse(isi).isi ?? {}
  const [t, said] = say(entry)
  return [writeOpenLeaf(t, { ...said, kode_kabkota, periode: entry['periode'] ?? null })]
}

type Say = (entry: JsonObject) => [t: string, said: JsonObject]

const OPEN = new Map<string, Say>([
  // Not the letter's activity: that one exists would tell "a few" from "nobody". `sidik` is the hash of the signed file.
  ['pengesahan.record_pengesahan', ({ akar = null, sidik = null }) => ['surat', { akar, sidik }]],
  ['penetapan.write_list', sayList],
  ['daerah.write_list', sayList],
  ['program.publish', ({ program = null, nilai = null }) => ['aturan', { program, nilai }]],
])

function sayList({ akar = null, manifes, program }: JsonObject): [string, JsonObject] {
  const text = typeof manifes === 'string' ? manifes : '{}'
  const listed: { program: string; aturan?: string }[] = JSON.parse(text).program ?? []
  const aturan = Object.fromEntries([listed].flat().map((one) => [one.program, one.aturan ?? null]))
  return ['daftar', { akar, manifes: sidikOf(Buffer.from(text)), aturan, ...(program && { program }) }]
}

/** The programme files that this installation has loaded. A changed file makes a new leaf. */
export function ruleLeaves(): Buffer[] {
  return PROGRAMS.map((rule) => writeOpenLeaf('aturan', { program: rule.program, sidik: hashOf(rule) }))
}
