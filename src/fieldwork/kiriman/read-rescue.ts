import { createDecipheriv } from 'node:crypto'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { checkLimit, LIMITS } from '../../platform/lib/limits.ts'
import { flatMapPaced } from '../../platform/lib/memory/pace.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { receiveFoto } from './kiriman-foto.ts'
import { lockKiriman, storeKiriman } from './kiriman-store.ts'
import { openFindings } from './findings/open-findings.ts'
import { readHeld } from './read-held.ts'
import { findPonsel, readPonselKey } from './ponsel-store.ts'
import type { RescueHead, RescueLine } from './protocol.ts'
import { readJson } from './read-kiriman.ts'

const Head = Type.Object({ jenis: Type.Literal('setara-lapangan'), ponsel_id: Uuid })
const Line = Type.Object({ jenis: Type.Enum(['kiriman', 'foto']), kiriman_id: Uuid, isi: Type.String() })
const IV_BYTES = 12
const TAG_BYTES = 16

/** What a rescue file brought. `failed`: the lines, counted from 1, that were not stored, each with its reason. */
export interface Rescued {
  nama: string
  baru: number
  sudah_ada: number
  foto: number
  failed: { baris: number; pesan: string }[]
}

/**
 * Stores the work in a phone's rescue file, line by line: a damaged line stops no other. All of it is held, because it
 * did not come from its officer. Problems: kiriman.bukan_berkas, ponsel.tidak_ada, masukan.lewat_batas.
 */
export async function receiveRescue(deps: ActDeps, actor: Actor, file: Buffer): Promise<Rescued> {
  const [first = '', ...rest] = file
    .toString()
    .replace(/^\uFEFF/, '')
    .split('\n', LIMITS.formRows + 2)
  const head = readJson(first)
  if (!Value.Check(Head, head)) throw new Problem('kiriman.bukan_berkas')
  checkLimit('formRows', rest.length)
  const { ponsel_id }: RescueHead = head
  const { ponsel, key } = await runAct(deps, actor, async (act) => {
    const found = await findPonsel(act, ponsel_id)
    if (!found) throw new Problem('ponsel.tidak_ada')
    return { ponsel: found, key: await readPonselKey(act, found) }
  })
  const rescued: Rescued = { nama: ponsel.nama, baru: 0, sudah_ada: 0, foto: 0, failed: [] }
  const lines = await flatMapPaced(rest.entries(), ([n, text]) =>
    text.trim() === '' ? [] : [{ baris: n + 2, line: openLine(key, text) }],
  )
  // answers first: a photo belongs to a stored submission
  const ordered = lines.toSorted(
    (a, b) => Number(a.line?.jenis === 'foto') - Number(b.line?.jenis === 'foto'),
  )
  for (const { baris, line } of ordered) {
    if (line === null) {
      rescued.failed.push({ baris, pesan: 'Rusak atau terpotong.' })
      continue
    }
    const { kiriman_id, bytes } = line
    try {
      if (line.jenis === 'foto') {
        await receiveFoto(deps, actor, { ponsel_id, kiriman_id, bytes })
        rescued.foto += 1
      } else {
        const arrival = { kiriman_id, bytes, ponsel, dari_berkas: true }
        const { isNew, terima_id } = await runAct(deps, actor, (act) => storeKiriman(act, arrival))
        rescued[isNew ? 'baru' : 'sudah_ada'] += 1
        await runAct(deps, actor, (act) => openRescued(act, terima_id))
      }
    } catch (error) {
      if (!(error instanceof Problem)) throw error
      rescued.failed.push({ baris, pesan: error.pesan })
    }
  }
  return rescued
}

/** The work is held, but its findings wait for nothing. */
async function openRescued(act: Act, terima_id: string): Promise<void> {
  const row = await lockKiriman(act, terima_id)
  const read = await readHeld(act, row)
  if (read) await openFindings(act, row, read.kiriman)
}

/** Null when the line is damaged, or sealed with another key. */
function openLine(key: Buffer, text: string): (Omit<RescueLine, 'isi'> & { bytes: Buffer }) | null {
  const line = readJson(text)
  if (!Value.Check(Line, line)) return null
  const sealed = Buffer.from(line.isi, 'base64')
  try {
    const decipher = createDecipheriv('aes-256-gcm', key, sealed.subarray(0, IV_BYTES), {
      authTagLength: TAG_BYTES,
    })
    decipher.setAuthTag(sealed.subarray(-TAG_BYTES))
    const bytes = Buffer.concat([decipher.update(sealed.subarray(IV_BYTES, -TAG_BYTES)), decipher.final()])
    return { jenis: line.jenis, kiriman_id: line.kiriman_id, bytes }
  } catch {
    // the tag does not fit
    return null
  }
}
