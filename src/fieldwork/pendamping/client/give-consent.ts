import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import type { Database } from '../../../platform/db/pool.ts'
import { enterScope, SCOPE } from '../../../platform/db/scopes.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { getSubjectKey } from '../../../platform/keys/keys-store.ts'
import { crockford } from '../../../platform/lib/codes/crockford.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { recordMaker } from '../../../core/perkara/amend-cases.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import {
  type ConsentTerms,
  findConsentEnd,
  hasBukti,
  type NewPersetujuan,
  type Pendamping,
} from '../pendamping.ts'
import { getClient, sessionOf } from '../run-pendamping.ts'
import { sealTypedClient } from './client-store.ts'
import { notePendampingDay } from './limits-store.ts'
import {
  type ConsentOfCase,
  insertPersetujuan,
  listConsentsOfCase,
  lockConsents,
  NOT_FILED,
  type StoredConsent,
} from './persetujuan-store.ts'
import { sealEvidence } from './seal-evidence.ts'

const CODE_BITS = 40

/** What a client types to let this companion follow her case. It opens nothing by itself. */
export function findPendampingCode(keystore: Keystore, pendamping_id: string): string {
  return crockford(keystore.sharedKey('kode pendamping', pendamping_id).export(), CODE_BITS)
}

/** The companions who may work in a regency today, by name. */
export async function listActivePendamping(db: Database, kode_kabkota: string): Promise<Pendamping[]> {
  const { rows } = await sql<Pendamping>`
    select * from pendamping_kini where kode_kabkota = ${kode_kabkota} order by nama, pendamping_id`.execute(
    db.petugas,
  )
  return rows
}

/** What a client chooses on her own page. */
export interface OwnConsent extends ConsentTerms {
  pendamping: Pendamping
  tiket: string
  /** By which her companion knows her: whoever holds a ticket may be a stranger, who must not learn the register's. */
  nama: string
  bahasa: string
}

/**
 * The holder of a ticket lets a companion follow its case; `act` is her own session, after `notePendampingDay`. Nothing
 * happens while another consent is in force.
 */
export async function giveConsent(act: Act, perkara: PerkaraRow, said: OwnConsent): Promise<void> {
  const { perkara_id, individu_id, kode_desa, kode_kabkota } = perkara
  const { pendamping, tiket, keperluan, sampai, bahasa } = said
  if (individu_id === null) throw new Problem('perkara.tidak_ada')
  await lockConsents(act, perkara_id)
  const earlier = await listConsentsOfCase(act, perkara)
  if (earlier.at(-1)?.isInForce) return
  const { rows } = await sql<{ isSealed: boolean; isFromOfficer: boolean; isHeard: boolean }>`
    select c.segel = 2 or c.jalur = 'khusus' as "isSealed", t.pin_sendiri is false as "isFromOfficer",
      t.boleh_baca is true as "isHeard"
    from perkara c join tiket t on t.perkara_id = c.perkara_id and t.kode_kabkota = c.kode_kabkota
    where t.tiket = ${tiket} and t.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  // a companion who filed the case could withdraw with its PIN, and then give herself this consent
  const wasHeld = earlier.some((one) => one.cara !== 'tiket' && (one.tiket ?? tiket) === tiket)
  const wasHeard = rows[0]?.isHeard === true && earlier[0]?.asal_id === pendamping.lembaga_id
  const isSealed = rows[0]?.isSealed ?? false
  await insertPersetujuan(act, [
    {
      ...NOT_FILED,
      saksi_enc: null,
      bukti_sidik: null,
      bukti_bi: null,
      bantuan: null,
      cara: 'tiket',
      perkara_id,
      individu_id,
      kode_desa,
      kode_kabkota,
      tiket,
      keperluan,
      sampai,
      bahasa,
      urutan: earlier.length + 1,
      pendamping_id: pendamping.pendamping_id,
      // a secret case opens to one companion, never to the coordinator
      lembaga_id: said.isShared && !isSealed ? pendamping.lembaga_id : null,
      tersegel: isSealed,
      didengar: !wasHeld || wasHeard || rows[0]?.isFromOfficer === true,
      klien_enc: sealTypedClient(act, await getSubjectKey(act, individu_id), perkara_id, {
        nama: said.nama,
        orang: null,
      }),
    },
  ])
  enterScope(act, SCOPE.pendamping(pendamping.pendamping_id))
  await recordMaker(act, pendamping, perkara_id, sql`do nothing`)
}

/** She renews on her own page what she gave there; `act` is her own session, after `notePendampingDay`. */
export async function renewOwnConsent(act: Act, perkara: PerkaraRow): Promise<void> {
  const last = await findRenewable(act, perkara)
  if (last?.cara === 'tiket') await insertPersetujuan(act, [continueConsent(act, last)])
}

export type Evidence = Pick<NewPersetujuan, 'cara' | 'saksi' | 'bukti' | 'bahasa'>

/**
 * A companion records that her client has consented again, to the same as before. Problems: persetujuan.bukti_kosong;
 * perkara.tidak_ada, also for a consent that the client gave on her own page.
 */
export async function renewConsent(
  deps: ActDeps,
  pendamping: Pendamping,
  typed: string,
  said: Evidence,
): Promise<void> {
  const client = await getClient(deps, pendamping, typed)
  const { perkara_id, individu_id } = client
  if (!client.isOwn || client.cara === 'tiket') throw new Problem('perkara.tidak_ada')
  if (!hasBukti(said)) throw new Problem('persetujuan.bukti_kosong')
  await notePendampingDay(deps.db, sessionOf(pendamping), pendamping.pendamping_id)
  await runAct(deps, { ...sessionOf(pendamping), perkara: [perkara_id] }, async (act) => {
    const last = await findRenewable(act, client)
    if (last?.pemegang_id !== pendamping.pendamping_id) return
    const evidence = await sealEvidence(act, await getSubjectKey(act, individu_id), perkara_id, said)
    enterScope(act, SCOPE.pendamping(pendamping.pendamping_id))
    await insertPersetujuan(act, [
      { ...continueConsent(act, last), ...evidence, cara: said.cara, bahasa: said.bahasa },
    ])
  })
}

/** The consent in force, unless it was given or renewed today: a form that is sent twice renews once. */
async function findRenewable(
  act: Act,
  perkara: Pick<PerkaraRow, 'perkara_id' | 'kode_kabkota'>,
): Promise<ConsentOfCase | undefined> {
  await lockConsents(act, perkara.perkara_id)
  const last = (await listConsentsOfCase(act, perkara)).at(-1)
  return last?.isInForce && last.sampai < findConsentEnd(last.keperluan, dateOf(act.now)) ? last : undefined
}

function continueConsent({ now }: Act, last: ConsentOfCase): StoredConsent {
  const { perkara_id, individu_id, kode_desa, kode_kabkota, tiket, lembaga_id, keperluan, bahasa, cara } =
    last
  const { tersegel, didengar, klien_enc, bantuan } = last
  return {
    ...NOT_FILED,
    saksi_enc: null,
    bukti_sidik: null,
    bukti_bi: null,
    perkara_id,
    individu_id,
    kode_desa,
    kode_kabkota,
    tiket,
    lembaga_id,
    keperluan,
    bahasa,
    cara,
    tersegel,
    didengar,
    klien_enc,
    bantuan,
    urutan: last.urutan + 1,
    pendamping_id: last.pemegang_id,
    sampai: findConsentEnd(keperluan, dateOf(now)),
  }
}
