import type { Act } from '../../platform/audit/act.ts'
import { sql } from 'kysely'
import { withScope, SCOPE } from '../../platform/db/scopes.ts'
import { transferPlace, type Member } from './hak/transfer.ts'
import { findPenerima } from '../penduduk/penerima.ts'
import { PASSED, PASSED_ON, PASSED_ANSWER } from './passed-on.ts'
import {
  type AidHolder,
  type AidWord,
  type AidEvent,
  type EventFact,
  canNoteAid,
  findAidWords,
  noteEventAid,
} from './note-event-aid.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'

interface Left {
  /** Who has left `asal_id` for `keluarga_id`. */
  individu_id: string
  asal_id: string
  keluarga_id: string
  kode_kabkota: string
}

/** When the last member has left a family, the head is asked to pass its recorded aid on. Until then its payee is kept. */
export async function passAid(
  act: Act,
  { individu_id, asal_id, keluarga_id, kode_kabkota }: Left,
): Promise<void> {
  if (!canNoteAid(act)) return
  // somebody may have stayed whom this officer does not see
  await withScope(act, SCOPE.protected, async () => {
    if (await hasMembers(act, asal_id, kode_kabkota)) return
    const words = await findAidWords(act, kode_kabkota, familyOf(asal_id))
    if (words.size === 0) return
    const members: Member[] = [{ individu_id, keluarga_id, umur: null }]
    const payee = (await findPenerima(act, [asal_id])).get(asal_id)?.individu_id ?? individu_id
    const home = await findHome(act, payee, kode_kabkota)
    // a payee whose new family has aid leaves the place to those who stayed longer
    if (home !== null && (await findAidWords(act, kode_kabkota, familyOf(home))).size === 0)
      members.push({ individu_id: payee, keluarga_id: home, umur: null })
    const heir = transferPlace({ keluarga_id: asal_id, individu_id: payee }, members) ?? keluarga_id
    const event = { individu_id: heir === home ? payee : individu_id, bundel_id: asal_id, kode_kabkota }
    const theirs = await findAidWords(act, kode_kabkota, familyOf(heir))
    await noteEventAid(
      act,
      event,
      [...words.values()].flatMap((word) => pass(word, familyOf(heir), theirs.get(word.program))),
    )
  })
}

/** Two records of one person: `individu_id` points to `tujuan_id`. */
interface Merged {
  individu_id: string
  tujuan_id: string
  kode_kabkota: string
}

/** No list names a merged record. So the head is asked to pass on the aid that the person had only through it. */
export async function passMergedAid(
  act: Act,
  { individu_id, tujuan_id, kode_kabkota }: Merged,
): Promise<void> {
  if (!canNoteAid(act)) return
  const old = await findHome(act, individu_id, kode_kabkota)
  const home = await findHome(act, tujuan_id, kode_kabkota)
  const heirs = new Map([[personOf(individu_id), personOf(tujuan_id)]])
  if (old !== null && !(await hasMembers(act, old, kode_kabkota)))
    heirs.set(familyOf(old), home === null ? personOf(tujuan_id) : familyOf(home))
  for (const [holder, heir] of heirs) {
    const theirs = await findAidWords(act, kode_kabkota, heir)
    const facts = [...(await findAidWords(act, kode_kabkota, holder)).values()]
      .filter(({ program }) => theirs.get(program)?.status !== 'ikut')
      .flatMap((word) => pass(word, heir, theirs.get(word.program)))
    await noteEventAid(act, { individu_id: tujuan_id, bundel_id: home ?? tujuan_id, kode_kabkota }, facts)
  }
}

/** An event or a merge was undone: the head is asked to give back what it had passed on from this person or their family. */
export async function returnAid(act: Act, event: AidEvent): Promise<void> {
  if (!canNoteAid(act)) return
  const { individu_id, kode_kabkota } = event
  const home = await findHome(act, individu_id, kode_kabkota)
  const facts: EventFact[] = []
  for (const holder of [personOf(individu_id), ...(home === null ? [] : [familyOf(home)])])
    for (const word of (await findAidWords(act, kode_kabkota, holder)).values()) {
      const { status, sumber, catatan_id } = word
      if (status !== 'berhenti' || !PASSED_ON.includes(sumber) || catatan_id === null) continue
      const { rows: heirs } = await sql<AidHolder>`
        select individu_id, keluarga_id from kepesertaan
        where catatan_id = ${catatan_id} and kode_kabkota = ${kode_kabkota} and program = ${word.program}
          and status = 'ikut'`.execute(act.tx)
      facts.push(
        { holder, word, status: 'ikut', sumber },
        ...heirs.map((heir) => ({ holder: heir, word, status, sumber })),
      )
    }
  await noteEventAid(act, event, facts)
}

/** Who was wrongly recorded dead may return to a family that the others have left with its aid. As after a split, both get it. */
export async function renewAid(
  act: Act,
  { individu_id, kode_kabkota }: Omit<AidEvent, 'bundel_id'>,
): Promise<void> {
  if (!canNoteAid(act)) return
  const home = await findHome(act, individu_id, kode_kabkota)
  if (home === null) return
  const facts = [...(await findAidWords(act, kode_kabkota, familyOf(home))).values()]
    .filter(({ status, sumber }) => status === 'berhenti' && PASSED_ON.includes(sumber))
    .map((word): EventFact => ({ holder: word, word, status: 'ikut', sumber: word.sumber }))
  await noteEventAid(act, { individu_id, bundel_id: uuidFrom('hidup', individu_id), kode_kabkota }, facts)
}

/** An heir who receives already gets no second place, and one who has declined the programme none. */
function pass(word: AidWord, heir: AidHolder, theirs: AidWord | undefined): EventFact[] {
  if (word.status !== 'ikut') return []
  const sumber = word.tegas || theirs?.tegas ? PASSED_ANSWER : PASSED
  const stop: EventFact = { holder: word, word, status: 'berhenti', sumber }
  const isSettled = theirs && theirs.status !== 'berhenti' && theirs.waitsIn === undefined
  return isSettled ? [stop] : [stop, { holder: heir, word, status: 'ikut', sumber }]
}

function familyOf(keluarga_id: string): AidHolder {
  return { keluarga_id, individu_id: null }
}

function personOf(individu_id: string): AidHolder {
  return { keluarga_id: null, individu_id }
}

/** The family of this very record. */
export async function findHome(
  { tx }: Act,
  individu_id: string,
  kode_kabkota: string,
): Promise<string | null> {
  const { rows } = await sql<{ keluarga_id: string }>`
    select keluarga_id from anggota_keluarga
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota} and sampai is null`.execute(tx)
  return rows[0]?.keluarga_id ?? null
}

/** Members in villages that the officer cannot read count too; merged records don't. */
export async function hasMembers({ tx }: Act, keluarga_id: string, kode_kabkota: string): Promise<boolean> {
  const { rows } = await sql`
    select a.individu_id from anggota_keluarga a
    where a.keluarga_id = ${keluarga_id} and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
      and not exists (select i.individu_id from individu i
        where i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota and i.digabung_ke is not null)
    limit 1`.execute(tx)
  return rows.length > 0
}
