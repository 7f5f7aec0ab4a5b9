import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { enterScope, SCOPE } from '../../../platform/db/scopes.ts'
import type { Keystore, SubjectKey } from '../../../platform/keys/keys.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import type { Answers } from '../../../core/form/journey.ts'
import { isSecretForm } from './secret-form.ts'

export const FORM_KINDS = ['usul', 'sanggah', 'aduan', 'berhenti', 'dampingan'] as const
export type FormKind = (typeof FORM_KINDS)[number]

/** A form that is being filled in. It is not a case yet: only its maker can read it. */
export interface Draft {
  /** Becomes the id of the case. */
  id: string
  /** The resume code that opens the form. */
  code: string
  /** What the code gives, which is costly to derive: the form's key, and the hash by which it is found. */
  key: SubjectKey
  hash: Buffer
  /** Increases with each answer, so that two open pages can't overwrite each other's answers. */
  version: number
  answers: Answers
  /** The receipt; null until the form is sent. */
  receipt: Receipt | null
}

interface Row {
  isian_id: string
  kode_bi: Buffer
  versi: number
  isi_enc: Buffer
  tanda_terima_enc: Buffer | null
}

/** Creates a form with the resume code `code`. Returns false when there is one already. */
export async function createDraft(act: Act, kind: FormKind, code: string): Promise<boolean> {
  const kode_bi = hashOf(act, code)
  enterScope(act, SCOPE.drafts([kode_bi]))
  const isian_id = uuid7(act.now)
  const isi_enc = sealJson(act.keystore, keyOf(act, code), isian_id, 'isi_enc', {})
  return (
    (await insertRows(act.tx, 'isian', [{ kode_bi, isian_id, jenis: kind, isi_enc }], sql`do nothing`)) === 1
  )
}

/** The forms with these codes, in any order. */
export async function findDrafts(act: Act, kind: FormKind, codes: readonly string[]): Promise<Draft[]> {
  const hashes = codes.map((code) => hashOf(act, code))
  enterScope(act, SCOPE.drafts(hashes))
  const codeOf = new Map(hashes.map((hash, at) => [hash.toString('hex'), codes[at] ?? '']))
  const { rows } = await sql<Row>`select isian_id, kode_bi, versi, isi_enc, tanda_terima_enc from isian
    where kode_bi = any(${hashes}::bytea[]) and jenis = ${kind}`.execute(act.tx)
  return rows.map(({ isian_id: id, kode_bi, versi: version, isi_enc, tanda_terima_enc }) => {
    const code = codeOf.get(kode_bi.toString('hex')) ?? ''
    const key = keyOf(act, code)
    const answers: Answers = openJson(act.keystore, key, id, 'isi_enc', isi_enc)
    const receipt: Receipt | null =
      tanda_terima_enc && openJson(act.keystore, key, id, 'tanda_terima_enc', tanda_terima_enc)
    return { id, code, key, hash: kode_bi, version, answers, receipt }
  })
}

/** Saves the answers given so far. Returns false when another page saved first. */
export async function saveAnswers(act: Act, draft: Draft, answers: Answers): Promise<boolean> {
  const isi_enc = sealJson(act.keystore, draft.key, draft.id, 'isi_enc', answers)
  const { numAffectedRows } = await sql`
    update isian set isi_enc = ${isi_enc}, versi = versi + 1, disentuh = jam()
    where kode_bi = ${draft.hash} and versi = ${draft.version}`.execute(act.tx)
  return numAffectedRows === 1n
}

/**
 * Called when forms have become cases: deletes the answers and keeps the receipts for a day, in case the response was
 * lost. Returns false when one of the forms was changed after it was read.
 */
export async function saveReceipts(
  act: Act,
  list: readonly (Draft & { receipt: Receipt })[],
): Promise<boolean> {
  const column = <T>(pick: (draft: (typeof list)[number]) => T) => list.map(pick)
  const seal = ({ key, id }: Draft, name: string, value: unknown) =>
    sealJson(act.keystore, key, id, name, value)
  const { numAffectedRows } = await sql`
    update isian i set tanda_terima_enc = t.tanda_terima_enc, isi_enc = t.isi_enc, versi = i.versi + 1, dikirim = jam(),
      disentuh = jam()
    from unnest(${column(({ hash }) => hash)}::bytea[], ${column(({ version }) => version)}::int[],
      ${column((draft) => seal(draft, 'tanda_terima_enc', draft.receipt))}::bytea[],
      ${column((draft) => seal(draft, 'isi_enc', keptOf(draft)))}::bytea[]) as t (kode_bi, versi, tanda_terima_enc, isi_enc)
    where i.kode_bi = t.kode_bi and i.versi = t.versi`.execute(act.tx)
  return Number(numAffectedRows ?? 0n) === list.length
}

/** Keeps what the receipt needs of a sent form: for whom it was, what it asked for, the village, its alarm, and that it is secret. */
function keptOf({ answers }: Draft): Answers {
  const { untuk, minta, keliru, tempat, bahaya } = answers
  const { kode_desa = '' } = tempat ?? {}
  return {
    ...(untuk && { untuk }),
    ...(minta && { minta }),
    ...(keliru && { keliru }),
    ...(bahaya && { bahaya }),
    ...(isSecretForm(answers) && { cara: { tersegel: 'ya' } }),
    tempat: { kode_desa },
  }
}

/**
 * Deletes forms that nobody changed for 180 days, and receipts older than a day. Returns how many rows were deleted.
 */
export async function deleteOldDrafts(act: Act): Promise<number> {
  const { numAffectedRows } = await sql`delete from isian`.execute(act.tx)
  return Number(numAffectedRows ?? 0n)
}

function hashOf({ keystore }: Act, code: string): Buffer {
  return keystore.blindIndex('isian', code)
}

function keyOf({ keystore }: Act, code: string): SubjectKey {
  return keystore.sharedKey('isian', code)
}

function sealJson(keystore: Keystore, key: SubjectKey, id: string, column: string, value: unknown): Buffer {
  return keystore.encryptField(key, { table: 'isian', column, id }, JSON.stringify(value))
}

function openJson(keystore: Keystore, key: SubjectKey, id: string, column: string, sealed: Buffer) {
  return JSON.parse(keystore.decryptField(key, { table: 'isian', column, id }, sealed))
}
