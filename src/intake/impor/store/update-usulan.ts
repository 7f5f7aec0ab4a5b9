import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { jenisOf } from '../../../platform/audit/entry.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { openedSubjectKey } from '../../../platform/keys/keys-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { changeIndividuBulk } from '../../../core/penduduk/change-individu.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { moveAnggotaBulk } from '../../../core/penduduk/keluarga-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { recordCatatan } from '../../../core/perkara/catatan.ts'
import { usulan } from '../../usulan/steps.ts'
import { messageCell } from '../../usulan/submit-usulan.ts'
import { BIT, changeMask } from '../read/codes.ts'
import { hubunganOf, usulanOf } from '../read/facts.ts'
import type { Known, OpenUsulan } from './known-store.ts'
import type { Again } from './match-rows.ts'
import { newFacts } from './new-facts.ts'
import { renewAnomaliBulk } from '../check/record-anomali.ts'
import type { BatchContext, KeluargaOf } from './store-batch.ts'

interface Context extends BatchContext {
  keluargaOf: KeluargaOf
  holders: ReadonlyMap<string, Known>
}

/** A record about a person with an open proposal, and its new values. */
interface Update extends Again {
  fakta: Partial<IndividuFakta>
  /** The codes, including the one for a NIK that belongs to somebody else. */
  mask: number
}

/**
 * Applies a corrected file to people with open proposals: adds values that are new for the register, puts the person
 * in the family of their card, and closes anomalies that are solved. The status of the case does not change.
 */
export async function updateUsulan(act: Act, again: readonly Again[], context: Context): Promise<void> {
  if (again.length === 0) return
  const updates = await compareFakta(act, again, context)
  const changed = updates.filter(({ fakta }) => Object.keys(fakta).length > 0)
  await changeIndividuBulk(
    act,
    changed.map(({ open: { individu_id }, fakta }) => ({
      ...{ individu_id, fakta, sumber: 'impor', tanggal_sumber: context.impor.tanggal },
    })),
  )
  await moveAnggota(act, updates, context)
  await recordMessages(act, updates, context)
  await renewAnomaliBulk(
    act,
    updates.map(({ open: { perkara_id, kode_kabkota }, mask }) => ({ perkara_id, kode_kabkota, mask })),
  )
  await noteRows(act, updates, context)
}

async function compareFakta(
  act: Act,
  again: readonly Again[],
  { impor, holders }: Context,
): Promise<Update[]> {
  const known = await findFaktaBulk(
    act,
    again.map(({ open }) => open.individu_id),
  )
  return again.map((one) => {
    const { simpan, open } = one
    const before = known.get(open.individu_id)
    const fakta = before ? newFacts(before, simpan.fakta, impor.tanggal) : {}
    const holder = holders.get(simpan.read.nik)?.individu_id
    const mask = doubtsOf(simpan.mask, holder, open.individu_id)
    if (mask & (BIT.A04 | BIT.NIK_DI_TEMPAT_LAIN)) delete fakta.nik
    if (mask & BIT.A13) delete fakta.nama_lengkap
    return { ...one, fakta, mask }
  })
}

/** When the NIK belongs to this same person under another spelling, there are not really two names. */
function doubtsOf(mask: number, holder: string | undefined, individu_id: string): number {
  if (holder === undefined) return mask
  return changeMask(mask, holder === individu_id ? mask & ~BIT.A04 : mask | BIT.NIK_DI_TEMPAT_LAIN)
}

/** Moves people whose family card or relation has changed. */
async function moveAnggota(
  act: Act,
  updates: readonly Update[],
  { impor, keluargaOf }: Context,
): Promise<void> {
  const rows = updates.flatMap(({ simpan, open: { individu_id, kode_kabkota } }) => {
    const keluarga_id = keluargaOf.get(simpan)
    const hubungan_keluarga = hubunganOf(simpan.read)
    return keluarga_id
      ? [{ individu_id, keluarga_id, hubungan_keluarga, dari: impor.tanggal, kode_kabkota }]
      : []
  })
  await moveAnggotaBulk(act, rows)
}

/** The village's reason for proposing the person: a new text is added, and the old ones stay. */
async function recordMessages(act: Act, updates: readonly Update[], { header }: Context): Promise<void> {
  const said = updates.flatMap(({ simpan, open }) => {
    const { pesan } = usulanOf(simpan, header, act.actor.peran)
    return pesan === '' ? [] : [{ open, pesan }]
  })
  const known = await findMessages(
    act,
    said.map(({ open }) => open),
  )
  await recordCatatan(
    act,
    usulan,
    said
      .filter(({ open, pesan }) => known.get(open.perkara_id) !== pesan)
      .map(({ open, pesan }) => ({
        catatan_id: uuidFrom(open.perkara_id, 'impor', pesan),
        perkara: { ...open, akar_id: open.perkara_id },
        ...{ jenis: 'pernyataan', isi: pesan },
      })),
  )
}

/** The texts that came with these proposals. */
async function findMessages(act: Act, list: readonly OpenUsulan[]): Promise<ReadonlyMap<string, string>> {
  const { rows } = await sql<{
    perkara_id: string
    pesan_enc: Buffer
  }>`select perkara_id, pesan_enc from usulan
    where perkara_id = any(${list.map((open) => open.perkara_id)}::uuid[]) and pesan_enc is not null`.execute(
    act.tx,
  )
  const personOf = new Map(list.map((open) => [open.perkara_id, open.individu_id]))
  return new Map(
    rows.map(({ perkara_id, pesan_enc }) => {
      const key = openedSubjectKey(act, personOf.get(perkara_id) ?? '')
      return [perkara_id, act.keystore.decryptField(key, messageCell(perkara_id), pesan_enc)]
    }),
  )
}

/** Records which case each record belongs to, for the import's result and the case's history. */
async function noteRows(act: Act, updates: readonly Update[], { impor }: Context): Promise<void> {
  const { impor_id, kode_kabkota } = impor
  await insertRows(
    act.tx,
    'impor_baris',
    updates.map(({ simpan: { baris }, open: { perkara_id } }) => ({
      impor_id,
      baris,
      perkara_id,
      kode_kabkota,
    })),
    sql`(impor_id, baris, kode_kabkota) do update set perkara_id = excluded.perkara_id`,
  )
  await recordAuditBulk(
    act,
    updates.map(({ simpan: { baris }, open, fakta }) => ({
      jenis: jenisOf(usulan.jenis, 'updateUsulan'),
      ...{ kode_kabkota: open.kode_kabkota, perkara_id: open.perkara_id, subject_id: open.individu_id },
      isi: { impor_id, baris, kolom: Object.keys(fakta).sort() },
    })),
  )
}
