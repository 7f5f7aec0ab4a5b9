import { sql } from 'kysely'
import { dropForeignTarget, findTargetsOf } from '../../../core/kabar/sms-target.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { findVersionsBulk, lockIndividu } from '../../../core/penduduk/open-individu.ts'
import { findPopulatedKabkota } from '../../../core/penduduk/populated-kabkota.ts'
import { catatanCell } from '../../../core/perkara/catatan.ts'
import { recordSheetSender } from '../../../core/perkara/citizen/outsider-tickets.ts'
import { newIndividuOf } from '../../../intake/usulan/public.ts'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { findAuditBySubject, openAudit } from '../../../platform/audit/audit-store.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { readFormSender } from './reporter.ts'

const CASES_AT_ONCE = 500

/** A case that a third person may have sent. A sheet's ticket did not always say so. */
interface Sent {
  perkara_id: string
  individu_id: string
  kanal: string
  pengusul: string | null
}

/**
 * Job: takes the number that an earlier version stored from a third person's form off the record of whom he proposed, and
 * stops her notices to it. It stays in the form on the case, and wherever an officer has recorded it since.
 * The ticket of his sheet becomes a neighbour's.
 */
export async function removeReportersNumbers(deps: ActDeps, sistem: Actor): Promise<void> {
  for (const kode of await runAct(deps, sistem, findPopulatedKabkota)) {
    const actor = { ...sistem, kabkota: kode }
    const cases = await runAct(deps, actor, (act) => findSentForOthers(act, kode))
    for (let at = 0; at < cases.length; at += CASES_AT_ONCE)
      await runAct(deps, actor, (act) => removeNumbers(act, kode, cases.slice(at, at + CASES_AT_ONCE)))
  }
}

async function findSentForOthers({ tx }: Act, kode_kabkota: string): Promise<Sent[]> {
  const { rows } = await sql<Sent>`
    select distinct on (p.perkara_id) p.perkara_id, p.individu_id, p.kanal, t.pengusul from perkara p
    join tiket t on t.perkara_id = p.perkara_id and t.kode_kabkota = p.kode_kabkota and t.sebagai = 'pembuat'
    where p.kode_kabkota = ${kode_kabkota} and p.jenis in ('usulan', 'pbi')
      and (p.kanal = 'kertas' and t.pengusul is null or p.kanal = 'web' and t.pengusul = 'lain')
    order by p.perkara_id, t.created_at`.execute(tx)
  return rows
}

async function removeNumbers(act: Act, kode_kabkota: string, cases: readonly Sent[]): Promise<void> {
  const versionsOf = await findVersionsBulk(
    act,
    cases.map(({ individu_id }) => individu_id),
  )
  const forms = await readForms(act, kode_kabkota, cases)
  for (const sent of cases) {
    const versions = versionsOf.get(sent.individu_id) ?? []
    const isNew = sent.individu_id === newIndividuOf(sent.perkara_id)
    // a request for insurance keeps no form, but its number is in the record that it made
    const { untuk, telepon } = readFormSender(forms.get(sent.perkara_id) ?? '') ?? {
      untuk: sent.pengusul,
      telepon: isNew ? versions[0]?.telepon : null,
    }
    if (sent.pengusul === null && (untuk === 'lain' || untuk === 'keluarga'))
      await recordSheetSender(act, { perkara_id: sent.perkara_id, kode_kabkota }, untuk)
    const nomor = readPhoneNumber(telepon ?? '')
    if (untuk !== 'lain' || nomor === null || versions.length === 0) continue
    const isOnRecord = readPhoneNumber(versions.at(-1)?.telepon ?? '') === nomor
    if (isOnRecord && !(isNew && (await removeUnlessRecorded(act, sent.individu_id)))) continue
    if (sent.kanal === 'kertas' && (await findTargetsOf(act, nomor)).includes(sent.individu_id))
      await dropForeignTarget(act, { individu_id: sent.individu_id, kode_kabkota })
  }
}

/** Each case's first statement. Nothing of somebody who was erased. */
async function readForms(
  act: Act,
  kode_kabkota: string,
  cases: readonly Sent[],
): Promise<Map<string, string>> {
  const people = new Map(cases.map(({ perkara_id, individu_id }) => [perkara_id, individu_id]))
  const { rows } = await sql<{ perkara_id: string; catatan_id: string; isi_enc: Buffer }>`
    select distinct on (c.perkara_id) c.perkara_id, c.catatan_id, c.isi_enc from catatan c
    where c.perkara_id = any (${[...people.keys()]}::uuid[]) and c.kode_kabkota = ${kode_kabkota} and c.jenis = 'pernyataan'
    order by c.perkara_id, c.waktu`.execute(act.tx)
  const keys = await openSubjectKeys(act, [...people.values()])
  return new Map(
    rows.flatMap(({ perkara_id, catatan_id, isi_enc }) => {
      const key = keys.get(people.get(perkara_id) ?? '')
      return key ? [[perkara_id, act.keystore.decryptField(key, catatanCell(catatan_id), isi_enc)]] : []
    }),
  )
}

/** Only the audit tells a number that was recorded again from one that a later version merely kept. */
async function removeUnlessRecorded(act: Act, individu_id: string): Promise<boolean> {
  const { sumber, tanggal_sumber } = await lockIndividu(act, individu_id)
  for (const entry of await findAuditBySubject(act, individu_id)) {
    const opened = entry.jenis === 'individu.change' && (await openAudit(act, entry))
    if (!opened) continue
    const { isi }: { isi: { kolom?: string[] } } = JSON.parse(opened.payload)
    if (isi.kolom?.includes('telepon')) return false
  }
  // her other facts keep their source and day
  await changeIndividu(act, { individu_id, sumber, tanggal_sumber, fakta: { telepon: null } })
  return true
}
