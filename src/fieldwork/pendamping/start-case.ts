import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { enterScope, SCOPE, withScope } from '../../platform/db/scopes.ts'
import { sidikOf } from '../../platform/keys/file-store.ts'
import { openedSubjectKey, openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { canonicalJson } from '../../platform/lib/codes/jcs.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findSensitive } from '../../core/form/sensitive-text.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { BAHASA } from '../../platform/lib/words/words.ts'
import { findSameForPublic, type Same } from '../../core/penduduk/search/find-same.ts'
import { type IndividuFakta, shownName } from '../../core/penduduk/individu.ts'
import { findFirstPin, pinIndex, type Receipt } from '../../core/perkara/citizen/tiket.ts'
import { recordMaker } from '../../core/perkara/amend-cases.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { proposeIndividu, type UsulIndividu } from '../../intake/usulan/public.ts'
import { requireServed } from '../../core/wilayah/require-served.ts'
import {
  type ConsentTerms,
  hasBukti,
  isUntilFit,
  type Pendamping,
  type NewPersetujuan,
} from './pendamping.ts'
import { sealTypedClient } from './client/client-store.ts'
import { hashClient } from './client/hash-client.ts'
import { findPlaces, freePlaces, notePendampingDay, type Places } from './client/limits-store.ts'
import { insertPersetujuan, type StoredConsent } from './client/persetujuan-store.ts'
import { sealEvidence } from './client/seal-evidence.ts'
import { runPendamping, sessionOf } from './run-pendamping.ts'

/** A family's proposal as a form or a file states it, with the consent. */
export interface ClientFiling {
  usul: UsulIndividu
  persetujuan: NewPersetujuan
  /** The file that it came with. */
  unggahan_id?: string
}

/**
 * A companion submits clients' cases together with their consents, in one transaction. For everybody else each looks like
 * a citizen's own case, with the same rows and the same audit entries; only the statement, encrypted with the
 * client's key, contains a hash of the consent. Returns ticket and PIN of those that were not sent before. Problems:
 * catatan.peka, persetujuan.bukti_kosong, persetujuan.sampai_salah, pendamping.di_luar_wilayah, pendamping.belum_masuk,
 * pendamping.penuh, pendamping.sehari.
 */
export async function startDampingan(
  deps: ActDeps,
  pendamping: Pendamping,
  list: readonly ClientFiling[],
): Promise<Receipt[]> {
  const perkara = list.map(({ usul }) => usul.perkara_id)
  await freePlaces(deps.db, pendamping)
  await notePendampingDay(deps.db, sessionOf(pendamping), pendamping.pendamping_id)
  return runAct(deps, { ...sessionOf(pendamping), perkara }, async (act) => {
    const sent = await readFiled(act, perkara)
    const fresh = list.filter(({ usul }) => !sent.has(usul.perkara_id))
    if (fresh.length === 0) return []
    for (const one of fresh) requireFit(act, pendamping, one)
    const places = await findPlaces(act, pendamping.pendamping_id, fresh.length)
    const receipts = await propose(act, pendamping, fresh)
    const filed = await readFiled(act, perkara)
    await openSubjectKeys(
      act,
      [...filed.values()].map(({ individu_id }) => individu_id),
    )
    const rows: StoredConsent[] = []
    for (const [at, one] of fresh.entries()) {
      const [made, place, receipt] = [filed.get(one.usul.perkara_id), places[at], receipts[at]]
      if (!made || !place || !receipt) throw new Error('a proposal without a receipt')
      rows.push(await sealConsent(act, pendamping, one, { ...made, ...place, tiket: receipt.tiket }))
    }
    enterScope(act, SCOPE.pendamping(pendamping.pendamping_id))
    await insertPersetujuan(act, rows)
    for (const { perkara_id } of receipts) await recordMaker(act, pendamping, perkara_id)
    return receipts
  })
}

/**
 * Tickets, first PINs and terms of those of these cases that she has filed today, for a print that was lost. One whose PIN
 * has changed, whose consent has ended, or that a colleague has now, is left out.
 */
export function findReceiptsAgain(
  deps: ActDeps,
  pendamping: Pendamping,
  perkaraIds: readonly string[],
): Promise<Map<string, Receipt & { terms: ConsentTerms }>> {
  return runPendamping(deps, pendamping, async (act) => {
    const { rows } = await withScope(act, SCOPE.consentedCases, () =>
      sql<ConsentTerms & { perkara_id: string; tiket: string; kiriman_id: string; pin_bi: Buffer | null }>`
        select p.perkara_id, p.keperluan, p.sampai, p.lembaga_id is not null as "isShared", t.tiket, t.kiriman_id, t.pin_bi
        from persetujuan p join tiket t on t.tiket = p.tiket and t.kode_kabkota = p.kode_kabkota
        where p.perkara_id = any (${perkaraIds}::uuid[]) and p.kode_kabkota = ${pendamping.kode_kabkota}
          and p.pendamping_id = ${pendamping.pendamping_id} and p.pemegang_id is null
          and p.nomor_hari is not null and p.hari = ${dateOf(act.now)}::date`.execute(act.tx),
    )
    return new Map(
      rows.flatMap(({ perkara_id, tiket, kiriman_id, pin_bi, ...terms }) => {
        const pin = findFirstPin(act.keystore, { kiriman_id, sebagai: 'pembuat' })
        return pin_bi?.equals(pinIndex(act.keystore, tiket, pin))
          ? [[perkara_id, { perkara_id, tiket, pin, terms }] as const]
          : []
      }),
    )
  })
}

/** The id of a case that a companion begins. Her own id is part of it, so nobody can produce the id of another's case. */
export function caseOf({ pendamping_id }: Pick<Pendamping, 'pendamping_id'>, id: string): string {
  return uuidFrom('dampingan', pendamping_id, id)
}

function requireFit(act: Act, pendamping: Pendamping, { usul, persetujuan }: ClientFiling): void {
  const { kode_desa } = usul.fakta
  requireServed(act, kode_desa)
  if (findSensitive(usul.pesan ?? '').length > 0) throw new Problem('catatan.peka')
  if (!hasBukti(persetujuan)) throw new Problem('persetujuan.bukti_kosong')
  if (!isUntilFit(persetujuan.sampai, dateOf(act.now))) throw new Problem('persetujuan.sampai_salah')
  if (!pendamping.kecamatan.includes(kode_desa.slice(0, 6))) throw new Problem('pendamping.di_luar_wilayah')
}

interface Filed {
  perkara_id: string
  individu_id: string
  jalur: string
}

async function readFiled(act: Act, ids: readonly string[]): Promise<Map<string, Filed>> {
  const { rows } = await withScope(act, SCOPE.allCases, () =>
    sql<Filed>`select perkara_id, individu_id, jalur from perkara
      where perkara_id = any (${ids}::uuid[]) and kode_kabkota = ${act.actor.kabkota}`.execute(act.tx),
  )
  return new Map(rows.map((row) => [row.perkara_id, row]))
}

/** Creates the cases in the same way as a citizen's own form. */
async function propose(act: Act, pendamping: Pendamping, list: readonly ClientFiling[]): Promise<Receipt[]> {
  const facts = list.map(({ usul }) => usul.fakta)
  const found = await findSameForPublic(act, facts)
  const known = await findKnownClients(act, facts, found)
  const described = list.map(
    (one, at): UsulIndividu => ({
      ...one.usul,
      // a protected client who forgot to ask for secrecy gets a sealed record too
      jalur: found[at]?.isSealed ? 'khusus' : one.usul.jalur,
      sumber_usulan: 'pendamping',
      kenal: 'tidak',
      dipilih: known.get(at),
      bahasa: BAHASA.find((bahasa) => bahasa === one.persetujuan.bahasa),
      pernyataan: addConsentHash(pendamping, one),
    }),
  )
  return proposeIndividu(act, described)
}

/**
 * The people in the register with the same NIK, name, birth date and village, by their place in `facts`. The companion
 * gets the same answer with or without a match, so this can't be used to look up a NIK.
 */
async function findKnownClients(
  act: Act,
  facts: readonly IndividuFakta[],
  found: readonly (Same | null)[],
): Promise<Map<number, string>> {
  const ids = found.map((sama) => (sama?.cocok === 'nik_nama' ? sama.individu_id : null))
  const { rows } = await sql<{ at: number; individu_id: string }>`
    select d.at::int - 1 as at, i.individu_id
    from unnest(${ids}::uuid[], ${facts.map(({ kode_desa }) => kode_desa)}::text[],
      ${facts.map(({ tanggal_lahir }) => tanggal_lahir)}::date[]) with ordinality as d (individu_id, kode_desa, lahir, at)
    join individu i on i.individu_id = d.individu_id and i.kode_desa = d.kode_desa and i.tanggal_lahir = d.lahir
    where i.status_hidup = 'hidup' and ${inRegency(act.tx, 'i')}`.execute(act.tx)
  return new Map(rows.map(({ at, individu_id }) => [at, individu_id]))
}

/** The client's statement, with a hash of the consent. */
function addConsentHash(pendamping: Pendamping, { usul, persetujuan }: ClientFiling): string {
  const { bukti, keperluan, saksi, ...rest } = persetujuan
  const said = canonicalJson({
    ...rest,
    keperluan: [...keperluan],
    saksi: [...saksi],
    bukti: bukti && sidikOf(bukti),
    pendamping: pendamping.pendamping_id,
    perkara: usul.perkara_id,
  })
  const asked = { jalur: usul.jalur, tersegel: usul.tersegel ? 'ya' : '' }
  return JSON.stringify({
    ...JSON.parse(usul.pernyataan ?? '{}'),
    persetujuan: sidikOf(Buffer.from(said)),
    ...asked,
  })
}

async function sealConsent(
  act: Act,
  { pendamping_id, lembaga_id, kode_kabkota }: Pendamping,
  { usul, persetujuan, unggahan_id }: ClientFiling,
  { jalur, ...made }: Filed & Places & { tiket: string },
): Promise<StoredConsent> {
  const { perkara_id, fakta, anggota = [] } = usul
  const { keperluan, sampai, bahasa, cara, isShared } = persetujuan
  const key = openedSubjectKey(act, made.individu_id)
  const typed = { nama: shownName(fakta), orang: anggota.length + 1 }
  return {
    ...made,
    urutan: 1,
    pendamping_id,
    kode_kabkota,
    kode_desa: fakta.kode_desa,
    keperluan,
    sampai,
    bahasa,
    cara,
    didengar: false,
    bantuan: null,
    unggahan_id: unggahan_id ?? null,
    // by what the form asked: that the register hides her must not show in what the coordinator sees
    lembaga_id: isShared && usul.jalur !== 'khusus' ? lembaga_id : null,
    tersegel: jalur === 'khusus',
    klien_enc: sealTypedClient(act, key, perkara_id, typed),
    ...(await sealEvidence(act, key, perkara_id, persetujuan)),
    ...hashClient(act, fakta),
  }
}
