import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { lookFrozen } from '../../../benefits/kelayakan/look-leaving.ts'
import { warnKuota } from '../../../benefits/pbi/kuota-state.ts'
import { findHandOver } from '../../../benefits/pengesahan/hand-over-state.ts'
import { getPengesahan, type PengesahanRow } from '../../../benefits/pengesahan/pengesahan-store.ts'
import {
  countPlaces,
  findBatchPeople,
  findGone,
  findInVillage,
  findLeftOut,
  findSentLetter,
  noteLook,
} from '../../../benefits/pengesahan/read-batch.ts'
import { findSignedProblem } from '../../../benefits/pengesahan/require-signed.ts'
import { linkCases } from '../../../core/perkara/case-names.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { BatchPage } from './batch-page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { isOffered, isReader, mayTake, type OfficeDeps, officeActsOf, requirePart } from '../frame/office.ts'
import { say } from '../frame/words.ts'

const DESA_LENGTH = 10

/**
 * GET /petugas/pengesahan/:pengesahan_id: one batch and its letter. `wilayah` opens one of its districts or villages.
 */
export function addBatchPage(scope: FastifyInstance, deps: OfficeDeps): void {
  const acts = officeActsOf(deps.acts).filter(({ noun }) => noun === 'pengesahan')
  const endorse = acts.find(({ tindakan }) => tindakan === 'recordPengesahan')
  if (!endorse) throw new Error('no act endorses a batch')
  const wilayah = Type.String({ pattern: '^([0-9]{6}|[0-9]{10})?$' })
  const schema = {
    params: Type.Object({ pengesahan_id: Uuid }),
    querystring: Type.Object({ wilayah: Type.Optional(wilayah) }),
  }
  scope
    .withTypeProvider<TypeBoxTypeProvider>()
    .get('/petugas/pengesahan/:pengesahan_id', { schema }, async (request, reply) => {
      const place = request.query.wilayah ?? ''
      const html = await runAct(deps, requireActor(request), async (act) => {
        const isSignatory = isReader('pengesahan', deps, act)
        if (!isSignatory) requirePart(act, endorse)
        const batch = await getPengesahan(act, request.params.pengesahan_id)
        const sent = batch.status === 'beku' ? await findSentLetter(act, batch) : null
        const isByHand = act.luar.includes('kementerian') && batch.berkas !== null
        const warnings =
          batch.kegiatan === 'pbi' && !isSignatory ? await warnKuota(act, batch.kode_kabkota) : []
        const gone = await findGone(act, batch)
        const leftOut = await findLeftOut(act, batch)
        const changed = batch.status === 'bubar' ? [] : [...gone.cases, ...leftOut.cases]
        const shown = {
          frame: await readFrame(act, deps, atOf(request)),
          ...{ batch, sent, people: await findBatchPeople(act, batch) },
          problem: sent && (await findSignedProblem(act, batch, sent)),
          isMine: sent !== null && mayTake(act, endorse, { ...sent, tindakan: endorse.tindakan }),
          gone,
          leftOut,
          leaving: [...warnings, ...(await lookFrozen(act, batch))],
          handOver: isByHand ? await findHandOver(act, batch) : null,
          places: await openPlace(act, deps, batch, place),
          isPlace: place !== '',
          isVillage: place.length === DESA_LENGTH,
          caseOf: await linkCases(act, changed, 'pengesahan'),
          since: await noteLook(act, batch),
          acts: acts.filter((one) => isPossible(act, one.tindakan, batch) && isOffered(one, act)),
          villageOf: deps.wilayah.nama.bind(deps.wilayah),
        }
        return renderPage(<BatchPage {...shown} />)
      })
      return sendAnswer(reply, htmlAnswer(html))
    })
}

/**
 * Can this act be started with the batch in its current status? A letter is endorsed by confirming what a verifikator
 * sent, not by a new act.
 */
function isPossible({ actor }: Act, tindakan: string, { status, nomor_surat }: PengesahanRow): boolean {
  if (status !== 'beku') return false
  if (tindakan === 'recordPengesahan') return nomor_surat !== null && actor.peran === 'verifikator'
  return tindakan !== 'freezeBatch'
}

/** Districts with their counts; the villages of a district; the cases of a village. */
async function openPlace(act: Act, deps: OfficeDeps, batch: PengesahanRow, place: string): Promise<Cell[][]> {
  if (place.length === DESA_LENGTH) {
    const cases = await findInVillage(act, batch, place)
    const caseOf = await linkCases(act, cases, 'pengesahan')
    return cases.map(({ perkara_id, status }) => [caseOf(perkara_id), say(`status.${status}`)])
  }
  return (await countPlaces(act, batch, place)).map(({ kode, jumlah }) => [
    { text: deps.wilayah.nama(kode), href: `/petugas/pengesahan/${batch.pengesahan_id}?wilayah=${kode}` },
    jumlah.toLocaleString('id'),
  ])
}
