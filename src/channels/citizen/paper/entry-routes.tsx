import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Database } from '../../../platform/db/pool.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { requireRole } from '../../../platform/http/session.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { describeError } from '../../../platform/lib/describe-error.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { readDigits } from '../../../platform/lib/fields/nik.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findSimilar, type Similar } from '../../../records/ganda/search/find-similar.ts'
import type { OpenModel } from '../../../records/linkage/score-online.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { takeHanded } from '../../../core/perkara/act.ts'
import { type Koreksi, requestPerubahan } from '../../../records/perubahan/submit-perubahan.ts'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { CariDesa, type FoundVillage } from '../../../core/wilayah/village-search.ts'
import { scopeOf } from '../../../core/wilayah/scope.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { showBirthBack } from '../../../platform/lib/words/say-birth.ts'
import { takesNoCase } from '../place/outside-pages.tsx'
import { type Declared, declareUsulan } from '../../../intake/usulan/public.ts'
import { type EntryFaults, type TypedSheet, SHEET_FIELDS, isScanned, readEntry, YA } from './entry.ts'
import { promiseTicket } from '../../../benefits/log/receipt/receipt-store.ts'
import { EntryPage } from './entry-pages.tsx'
import { readNomorFormulir, caseOfFormulir, writeNomorFormulir } from './form-words.ts'
import { getMakerTiket, givePin } from '../../../administration/loket/give-pin.ts'
import { KnownSheetPage, ReceiptPage } from './receipt-pages.tsx'
import { SimilarPage, SOMEBODY_ELSE } from './similar-pages.tsx'

export interface EntryDeps {
  db: Database
  keystore: Keystore
  wilayah: WilayahList
  /** The telephone number for SMS, printed on the receipt; '' when there is none. */
  sms: string
  /**
   * The linkage model that finds similar people to show to the officer. Without it the form is saved without this
   * check.
   */
  padan: () => OpenModel
}

/** Who types in paper forms. */
export const CLERKS: readonly string[] = ['operator_desa', 'verifikator']
const Short = Type.String({ maxLength: 200 })
// every box of the paper is text; a box that was not ticked is missing from the request
const Body = Type.Object(
  Object.fromEntries([...SHEET_FIELDS, 'sama', 'ditunjukkan'].map((name) => [name, Type.Optional(Short)])),
)
const NomorBody = Type.Object({ nomor: Short })

/**
 * GET and POST /petugas/formulir (token of an operator_desa or a verifikator), in each language: an officer types in a paper form,
 * which becomes a normal case. POST /petugas/formulir/pin: a new PIN for its maker.
 */
export function addEntryRoutes(app: FastifyInstance, deps: EntryDeps): void {
  for (const bahasa of BAHASA) {
    const path = addressOf(bahasa, '/petugas/formulir')
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(path, async (request, reply) =>
      sendAnswer(reply, formAnswer(request, startIsian(requireRole(request, CLERKS)))),
    )
    routes.post(path, { schema: { body: Body } }, async (request, reply) => {
      const actor = requireRole(request, CLERKS)
      const { ditunjukkan, sama = ditunjukkan === YA ? '' : null, ...typed } = request.body
      return sendAnswer(reply, await keyIn(deps, actor, request, { ...EMPTY, ...typed }, sama))
    })
    routes.post(`${path}/pin`, { schema: { body: NomorBody } }, async (request, reply) => {
      const actor = requireRole(request, CLERKS)
      const nomor = readNomorFormulir(request.body.nomor)
      if (nomor === null) throw new Problem('masukan.tidak_sah', { isian: 'nomor' })
      const receipt = await runAct(deps, actor, async (act) => {
        const tiket = await getMakerTiket(act, caseOfFormulir(nomor))
        return takeHanded(act, givePin, { peristiwa_id: uuid7(act.now), tiket })
      })
      return sendAnswer(reply, await receiptAnswer(deps, request, receipt))
    })
  }
}

/** An empty form; the village is filled in when the officer has only one. */
function startIsian({ tugas: [only = '', ...others] }: Actor): TypedSheet {
  const isVillage = others.length === 0 && only.length === DESA_DIGITS
  return { ...EMPTY, kode_desa: isVillage ? only : '' }
}

const DESA_DIGITS = 10
const EMPTY = Object.fromEntries(SHEET_FIELDS.map((name) => [name, ''])) as TypedSheet

/** `sama`: the similar person that the officer chose; '' means none of them, null means that none were shown yet. */
async function keyIn(
  deps: EntryDeps,
  actor: Actor,
  request: FastifyRequest,
  typed: TypedSheet,
  sama: string | null,
) {
  if (isScanned(typed)) return formAnswer(request, typed)
  const named = findVillage(deps.wilayah, actor, typed.kode_desa)
  if (Array.isArray(named)) {
    const page = (
      <EntryPage context={pageContext(request)} isian={typed} galat={{ desa: true }} desa={named} />
    )
    return htmlAnswer(renderPage(page), 422)
  }
  const isian = { ...typed, kode_desa: named }
  const kode_desa = readDigits(isian.kode_desa.trim())
  if (deps.wilayah.isDesa(kode_desa) && takesNoCase(pageContext(request), kode_desa))
    return formAnswer(request, isian, { desa: true }, deps.wilayah.nama(kode_desa.slice(0, 4)))
  const isInScope = scopeOf(actor)
  const today = dateOf(await runAct(deps, actor, async ({ now }) => now))
  const read = readEntry(isian, {
    today,
    isDesa: (kode) => deps.wilayah.isDesa(kode) && isInScope(kode),
  })
  if ('galat' in read) return formAnswer(request, isian, read.galat)
  const context = pageContext(request)
  const shown = showBirthBack(context.bahasa, isian, today)
  if (shown) return htmlAnswer(renderPage(<EntryPage context={context} {...shown} />))
  const { pernyataan, koreksi } = read
  if (koreksi === null && sama !== SOMEBODY_ELSE) {
    const mirip = await findSimilarRecords(deps, actor, request, pernyataan)
    const isChosen = mirip.some(({ individu_id }) => individu_id === sama)
    if (mirip.length > 0 && !isChosen) return similarAnswer(deps, request, isian, mirip, sama !== null)
  }
  const dipilih = sama === null || sama === '' || sama === SOMEBODY_ELSE ? undefined : sama
  const done = await runAct(deps, actor, async (act) => {
    // sent twice at once: the second one waits, and finds what the first has made
    await sql`select pg_advisory_xact_lock(hashtext(${pernyataan.perkara_id}))`.execute(act.tx)
    // this number was typed in before: it is the same sheet, or a copy of it filled in for somebody else
    const known = await findKnown(act, pernyataan.perkara_id)
    if (known) return known
    return koreksi ? requestOne(act, koreksi) : declareUsulan(act, { ...pernyataan, dipilih })
  })
  if ('pin' in done) return receiptAnswer(deps, request, done)
  const nomor = writeNomorFormulir(readNomorFormulir(isian.nomor) ?? '')
  return htmlAnswer(renderPage(<KnownSheetPage context={pageContext(request)} nomor={nomor} {...done} />))
}

/** The paper has the village's name, and a code only if it was printed for one. Returns the code, or the officer's villages that may be meant. */
function findVillage(wilayah: WilayahList, actor: Actor, typed: string): string | FoundVillage[] {
  if (!/\p{L}/u.test(typed)) return typed
  const isInScope = scopeOf(actor)
  const search = new CariDesa(wilayah)
  const found = actor.tugas.map((near) => search.find(typed, near))
  const all = new Map(found.flatMap(({ desa }) => desa).map((one) => [one.kode, one]))
  const own = [...all.values()].filter(({ kode }) => isInScope(kode))
  const [only, other] = own
  if (!only) return search.findOnly(typed)?.kode ?? typed
  return other || !search.isNamed(typed, only.kode) ? own : only.kode
}

async function requestOne(act: Act, koreksi: Koreksi): Promise<Receipt> {
  const [receipt] = await requestPerubahan(act, [koreksi])
  if (!receipt) throw new Error('a correction without a receipt')
  return receipt
}

/**
 * People who may be the one on the form. Empty when the form is already a case, or when the search fails: saving
 * works without it.
 */
async function findSimilarRecords(
  deps: EntryDeps,
  actor: Actor,
  request: FastifyRequest,
  pernyataan: Declared,
): Promise<Similar[]> {
  const { perkara_id, nik, nama_lengkap, nama_ibu_kandung, kode_desa, alamat } = pernyataan
  const tanggal_lahir = pernyataan.presisi_tanggal === 'hari' ? pernyataan.tanggal_lahir : null
  try {
    return await runAct(deps, actor, async (act) => {
      if ((await findKnown(act, perkara_id)) !== null) return []
      const fakta = { nik, nama_lengkap, nama_ibu_kandung, tanggal_lahir, kode_desa, alamat }
      return findSimilar(act, deps.padan(), fakta)
    })
  } catch (error) {
    request.log.error(describeError(error), 'entri.mirip')
    return []
  }
}

function similarAnswer(
  deps: EntryDeps,
  request: FastifyRequest,
  isian: TypedSheet,
  mirip: readonly Similar[],
  hasError: boolean,
) {
  const namaDesa = (kode: string) => deps.wilayah.nama(kode)
  const page = <SimilarPage context={pageContext(request)} {...{ isian, mirip, namaDesa, hasError }} />
  return htmlAnswer(renderPage(page), hasError ? 422 : 200)
}

/** The case that a sheet has become. For a case on the special path the village office sees only the ticket. */
async function findKnown(act: Act, id: string): Promise<{ tiket: string; isVisible: boolean } | null> {
  const { rows } = await sql<{ tiket: string; isVisible: boolean }>`
    select t.tiket, p.perkara_id is not null as "isVisible"
    from tiket t left join perkara p on p.perkara_id = t.perkara_id and p.kode_kabkota = t.kode_kabkota
    where t.perkara_id = ${id} and t.sebagai = 'pembuat'
    order by t.created_at, t.pengusul is not distinct from 'diri'`.execute(act.tx)
  return rows[0] ?? null
}

function formAnswer(request: FastifyRequest, isian: TypedSheet, galat?: EntryFaults, outside?: string) {
  const page = (
    <EntryPage context={pageContext(request)} isian={isian} outside={outside} {...(galat && { galat })} />
  )
  return htmlAnswer(renderPage(page), galat ? 422 : 200)
}

export async function receiptAnswer(
  deps: EntryDeps,
  request: FastifyRequest,
  receipt: Pick<Receipt, 'tiket' | 'pin'>,
) {
  const { tiket, pin } = receipt
  const logged = {
    receipt: await promiseTicket(deps, tiket),
    alamat: `${request.protocol}://${request.host}`,
  }
  return htmlAnswer(
    renderPage(
      <ReceiptPage
        context={pageContext(request)}
        tiket={tiket}
        pin={pin ?? ''}
        sms={deps.sms}
        logged={logged}
      />,
    ),
  )
}
