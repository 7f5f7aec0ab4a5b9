import { type RawBuilder, sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { uuid7, uuidFrom } from '../../../platform/lib/uuid.ts'
import { requireLogged } from '../../log/require-logged.ts'
import { type Mitra, mitraActor } from '../mitra.ts'
import { compileFilter, narrow } from './attributes.ts'
import { type Asked, findAsked, findNamed } from './find-asked.ts'
import { findInsuredNews, findUninsured } from './find-insured.ts'
import { findChanged, findGone, findTouched, type Span } from './find-events.ts'
import {
  endOf,
  findRegencies,
  type Found,
  readPeople,
  type Regency,
  type Slice,
  type Wanted,
} from './find-people.ts'
import { postAnswer } from './post-answer.ts'
import { type DciRecord, tellGone, tellPeople } from './records.ts'
import { requireFound } from './require-found.ts'
import { readFilter } from './search.ts'
import { SENDER, signMessage } from './sign-message.ts'
import type { Subscription } from './subscription-store.ts'

/** People in one message. */
const AT_ONCE = 500
const OPENED_AT_ONCE = 1000
/** Transactions that are still running have an earlier time. */
const LATE_MS = 5 * 60_000

interface Telling {
  deps: ActDeps
  mitra: Mitra
  subscription: Subscription
  /** The people or families that the subscription names; null: it has a filter. */
  named: readonly Asked[] | null
  /** What is told now, the same when it must be told again. */
  pesan: string
}

/**
 * Tells a partner what happened since the last time. A message that it does not take is sent again with the next run, so it may come
 * twice, and never not at all.
 */
export async function notifySubscription(
  deps: ActDeps,
  mitra: Mitra,
  subscription: Subscription,
): Promise<void> {
  const { whom, peristiwa, langganan_id, dikabari_sampai } = subscription
  const as = mitraActor(mitra)
  const named =
    whom.filter_type === 'idtype-value'
      ? await runAct(deps, as, (act) => findNamed(act, mitra, whom.filter))
      : null
  const pesan = uuidFrom(langganan_id, dikabari_sampai.toISOString())
  const telling = { deps, mitra, subscription, named, pesan }
  if (peristiwa === 'UPDATE') return tellUpdates(telling)
  for (const list of await runAct(deps, as, (act) => findNewLists(act, telling)))
    await tellList({ ...telling, pesan: uuidFrom(langganan_id, list.kode_kabkota, list.periode ?? '') }, list)
  if (readWanted(mitra, subscription).program.includes('PBI'))
    await tellSince(telling, (regency, span) => tellInsured(telling, regency, span))
}

/** Where the subscription is about anybody. */
function findOwnRegencies(act: Act, { mitra, subscription, named }: Telling): Promise<Regency[]> {
  const wanted = readWanted(mitra, subscription)
  return findRegencies(
    act,
    named ? { ...wanted, wilayah: named.map(({ kode_kabkota }) => kode_kabkota) } : wanted,
  )
}

/** Lists that were written after the partner subscribed and not told yet, the oldest first: a partner may have missed months. */
async function findNewLists(act: Act, telling: Telling): Promise<Regency[]> {
  const { langganan_id, waktu } = telling.subscription
  const regencies = await findOwnRegencies(act, telling)
  const { rows } = await sql<Regency>`
    select p.kode_kabkota, p.periode, p.jumlah as baris from penetapan_kabkota p
    where p.waktu > ${waktu} and p.kode_kabkota = any (${regencies.map((one) => one.kode_kabkota)}::text[])
      and not exists (select from mitra_kabar k where k.langganan_id = ${langganan_id}
        and k.kode_kabkota = p.kode_kabkota and k.periode = p.periode)
    order by p.periode, p.kode_kabkota`.execute(act.tx)
  return rows
}

/** Who got a place by this month's list, or lost it. */
async function tellList(telling: Telling, regency: Regency): Promise<void> {
  const { deps, mitra, subscription } = telling
  const { kode_kabkota, periode } = regency
  if (periode !== null) await requireLogged(deps, [{ kode_kabkota, program: '', months: [periode] }])
  if (subscription.peristiwa === 'DEREGISTER') {
    const wanted = monthly(readWanted(mitra, subscription))
    await tellAll(telling, (act, slice) => readGone(act, telling, { wanted, regency, slice }))
  } else {
    const wanted = monthly(readWanted(mitra, subscription, sql`r.sejak = ${periode}`))
    await tellAll(telling, (act, slice) => readWhom(act, telling, { wanted, regency, slice }))
  }
  const row = { langganan_id: subscription.langganan_id, mitra_id: mitra.mitra_id, kode_kabkota, periode }
  await runAct(deps, mitraActor(mitra), ({ tx }) => insertRows(tx, 'mitra_kabar', [row], sql`do nothing`))
}

/** Health insurance begins and ends on any day. */
const monthly = (wanted: Wanted): Wanted => ({
  ...wanted,
  program: wanted.program.filter((program) => program !== 'PBI'),
})

/** Whose health insurance began or ended. */
async function tellInsured(telling: Telling, regency: Regency, span: Span): Promise<void> {
  const { deps, mitra, subscription } = telling
  const isEnd = subscription.peristiwa === 'DEREGISTER'
  const news = { status: isEnd ? ('berhenti' as const) : ('ikut' as const), only: onlyOf(telling) }
  const ids = await runAct(deps, mitraActor(mitra), (act) => findInsuredNews(act, span, news))
  if (ids.length === 0) return
  const whom = { individu_ids: ids, keluarga_ids: ids }
  const wanted = { ...readWanted(mitra, subscription), program: ['PBI'], whom }
  const read = isEnd ? findUninsured : readPeople
  await tellAll(telling, (act, slice) => read(act, wanted, regency, slice))
}

/** Whose data changed, as far as the partner sees them. */
async function tellUpdates(telling: Telling): Promise<void> {
  const only = onlyOf(telling)
  await tellSince(telling, async (regency, span) => {
    const { deps, mitra } = telling
    const touched = await runAct(deps, mitraActor(mitra), (act) => findTouched(act, span, only))
    // an import changes a whole regency, whose data are not opened at once
    for (let at = 0; at < touched.length; at += OPENED_AT_ONCE)
      await tellChanged(telling, regency, { span, touched: touched.slice(at, at + OPENED_AT_ONCE) })
  })
}

function onlyOf({ named }: Telling): string[] | null {
  return named && named.flatMap(({ individu_id, individu_ids }) => individu_id ?? individu_ids)
}

/** Tells of each regency what happened there since the last time, and remembers until when. */
async function tellSince(
  telling: Telling,
  tell: (regency: Regency, span: Span) => Promise<void>,
): Promise<void> {
  const { deps, mitra, subscription } = telling
  const as = mitraActor(mitra)
  const { regencies, until } = await runAct(deps, as, async (act) => ({
    regencies: await findOwnRegencies(act, telling),
    until: new Date(act.now.getTime() - LATE_MS),
  }))
  const since = subscription.dikabari_sampai
  if (until <= since) return
  for (const regency of regencies) await tell(regency, { kode_kabkota: regency.kode_kabkota, since, until })
  await runAct(deps, as, ({ tx }) =>
    sql`update mitra_langganan set dikabari_sampai = ${until}
      where langganan_id = ${subscription.langganan_id} and mitra_id = ${mitra.mitra_id}`.execute(tx),
  )
}

async function tellChanged(
  telling: Telling,
  regency: Regency,
  { span, touched }: { span: Span; touched: readonly string[] },
): Promise<void> {
  const { deps, mitra, subscription, named } = telling
  const whom = await runAct(deps, mitraActor(mitra), (act) => findChanged(act, mitra, span, touched))
  if (whom.individu_ids.length === 0) return
  // aid for a family is in one member's name, who need not be the one that is named
  const own =
    subscription.rekaman === 'Member' && !named && sql`r.individu_id = any (${whom.individu_ids}::uuid[])`
  const wanted = { ...readWanted(mitra, subscription, own || undefined), whom }
  await tellAll(telling, (act, slice) => readWhom(act, telling, { wanted, regency, slice }))
}

/** Whom the subscription is about, as a search. `more`: another condition on `r` and `i`. */
function readWanted(mitra: Mitra, { whom, rekaman }: Subscription, more?: RawBuilder<unknown>): Wanted {
  const entity = rekaman
  if (whom.filter_type === 'idtype-value')
    return { entity, program: mitra.program, wilayah: mitra.wilayah, filter: more ? () => more : null }
  const filter = readFilter({ query_type: whom.filter_type, query: whom.filter })
  const own = compileFilter(mitra, filter)
  return { ...narrow(mitra, filter), entity, filter: more ? (kode) => sql`(${own(kode)}) and ${more}` : own }
}

interface Part {
  wanted: Wanted
  regency: Regency
  slice: Slice
}

/** People of a regency whom the subscription is about; of somebody named in it only them. */
async function readWhom(
  act: Act,
  { mitra, subscription: { whom } }: Telling,
  { wanted, regency, slice }: Part,
): Promise<Found[]> {
  if (whom.filter_type !== 'idtype-value') return readPeople(act, wanted, regency, slice)
  const asked = slice.after ? [] : await findAsked(act, mitra, wanted.entity, whom.filter)
  const idsOf = (one: Found) => [one.keluarga_id, one.individu_id]
  const found: Found[] = []
  for (const one of asked.filter(({ kode_desa }) => kode_desa.startsWith(regency.kode_kabkota))) {
    const own = { keluarga_ids: idsOf(one), individu_ids: [one.individu_id] }
    const isIn = wanted.whom?.keluarga_ids.some((id) => idsOf(one).includes(id)) ?? true
    if (isIn && (await readPeople(act, { ...wanted, whom: own }, regency, slice)).length > 0) found.push(one)
  }
  return found
}

/** The same of those who lost their place. */
async function readGone(act: Act, { named }: Telling, { wanted, regency, slice }: Part): Promise<Found[]> {
  if (!named) return findGone(act, wanted, regency, slice)
  const found: Found[] = []
  for (const { individu_id, keluarga_ids, individu_ids } of slice.after ? [] : named) {
    const whom = { keluarga_ids, individu_ids: individu_id === null ? individu_ids : [individu_id] }
    const gone = await findGone(act, { ...wanted, whom }, regency, slice)
    found.push(...(individu_id === null ? gone : gone.slice(0, 1).map((one) => ({ ...one, individu_id }))))
  }
  return found
}

/** Sends all of them, some at a time. No connection to the database waits for the partner. */
async function tellAll(
  { deps, mitra, subscription, pesan }: Telling,
  read: (act: Act, slice: Slice) => Promise<Found[]>,
): Promise<void> {
  const { rekaman: entity, peristiwa } = subscription
  let slice: Slice = { skip: 0, limit: AT_ONCE }
  for (;;) {
    const part = await runAct(deps, mitraActor(mitra), async (act) => {
      const found = await read(act, slice)
      const tellThem = peristiwa === 'DEREGISTER' ? tellGone : tellPeople
      const records = await tellThem(act, mitra, { entity, found, pesan })
      return { found, text: found.length > 0 ? tellEvents(act, mitra, subscription, records) : '' }
    })
    await requireFound(deps, part.found)
    if (part.text !== '') await postAnswer(subscription.alamat_balik, part.text)
    const last = part.found.at(-1)
    if (!last || part.found.length < AT_ONCE) return
    slice = { ...slice, after: endOf(entity, last) }
  }
}

/** The standard's message: an event for each record. */
function tellEvents(
  act: Act,
  mitra: Mitra,
  subscription: Subscription,
  records: readonly DciRecord[],
): string {
  const timestamp = act.now.toISOString()
  const header = {
    ...{
      version: '1.0.0',
      message_id: uuid7(act.now),
      message_ts: timestamp,
      action: 'notify',
      status: 'succ',
    },
    ...{ total_count: records.length, sender_id: SENDER, receiver_id: mitra.kode, is_msg_encrypted: false },
  }
  const notify_event = records.map((reg_records) => ({
    ...{ reference_id: subscription.langganan_id, timestamp, locale: 'ind' },
    data: {
      ...{ version: '1.0.0', reg_type: 'ns:org:RegistryType:Social', reg_event_type: subscription.sebutan },
      ...{ reg_record_type: subscription.rekaman, reg_records },
    },
  }))
  const message = { transaction_id: uuid7(act.now), notify_event }
  return signMessage(act.keystore, mitra.cara_tanda, { header, message }, new Date())
}
