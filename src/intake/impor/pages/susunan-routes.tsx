import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { requireActor } from '../../../platform/http/session.ts'
import type { TableQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { Uuid } from '../../../core/perkara/fields.ts'
import { scopeOf } from '../../../core/wilayah/scope.ts'
import { withPlaces } from '../../../core/table/table-choose.ts'
import { tellBriefly } from '../account/tell-account.ts'
import { leadImpor } from '../lead-impor.ts'
import { doorOf } from '../list-kinds.ts'
import { kolomOf } from '../read/layout/column-names.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { arrangeImpor, openWaiting } from '../susunan/arrange-impor.ts'
import { applyAnswers, pickAnswers } from '../susunan/apply-answers.ts'
import { askImpor } from '../susunan/ask-impor.ts'
import type { Waiting } from '../account/survey-file.ts'
import { SusunanPage } from './susunan-page.tsx'
import { villagesOf } from './village-field.tsx'

type Opened = { run: ImporRun; impor: Impor }
type OpenRun = (request: FastifyRequest, impor_id: string) => Promise<Opened>

/** The page on which an officer confirms how a file is read, at `path`/:impor_id/kolom. */
export function addSusunanPage(app: FastifyInstance, path: string, openRun: OpenRun): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const schema = { params: Type.Object({ impor_id: Uuid }) }
  const url = `${path}/:impor_id/kolom`
  routes.get(url, { schema }, async (request, reply) => {
    const opened = await openOwn(openRun, request, request.params.impor_id)
    const waiting = await openWaiting(opened.run, opened.impor)
    return sendAnswer(reply, htmlAnswer(renderPage(pageOf(request, path, { ...opened, waiting }, null))))
  })
  const body = Type.Record(Type.String(), Type.String({ maxLength: 80 }))
  routes.post(url, { schema: { ...schema, body } }, async (request, reply) => {
    const { run, impor } = await openOwn(openRun, request, request.params.impor_id)
    // the first form, sent twice, starts no second import
    if (impor.tahap !== 'disusun' && !request.body['ulang']) throw new Problem('impor.tidak_ada')
    const waiting = await openWaiting(run, impor, (proposed, layout) =>
      applyAnswers(withPlaces(pickAnswers(request.body)), proposed, layout),
    )
    const kind = waiting.susunan.jawaban?.['daftar'] ?? ''
    if ((doorOf(kind) ?? impor.tujuan) !== impor.tujuan)
      return sendAnswer(reply, redirectAnswer(await leadImpor(run, requireActor(request), impor, kind)))
    let galat: Problem | null = null
    if (request.body['lihat'] === undefined)
      try {
        const { impor_id } = await arrangeImpor(run, requireActor(request), impor, waiting)
        return sendAnswer(reply, redirectAnswer(`${path}/${impor_id}`))
      } catch (error) {
        if (!(error instanceof Problem) || error.code !== 'masukan.tidak_sah') throw error
        galat = error
      }
    const page = pageOf(request, path, { run, impor, waiting }, galat)
    return sendAnswer(reply, htmlAnswer(renderPage(page), galat === null ? 200 : 422))
  })
}

/** Problem impor.tidak_ada for a file that another officer has sent. */
async function openOwn(openRun: OpenRun, request: FastifyRequest, impor_id: string): Promise<Opened> {
  const { run, impor } = await openRun(request, impor_id)
  if (impor.petugas_id !== requireActor(request).petugas_id) throw new Problem('impor.tidak_ada')
  return { run, impor }
}

function pageOf(
  request: FastifyRequest,
  path: string,
  { run: { wilayah }, impor, waiting }: Opened & { waiting: Waiting },
  galat: Problem | null,
) {
  const actor = requireActor(request)
  const { susunan, account } = waiting
  const isOwn = scopeOf(actor)
  const villages = villagesOf(wilayah, actor).filter(({ value }) => isOwn(value))
  const questions = askImpor(waiting, { ...impor, wilayah, isProgram: false })
  return (
    <SusunanPage
      context={pageContext(request)}
      at={`${path}/${impor.impor_id}`}
      tahap={impor.tahap}
      nama_berkas={impor.nama_berkas}
      waiting={impor.tujuan === 'desil' ? { ...waiting, families: [] } : waiting}
      questions={questions.map((question) => offerVillages(question, villages))}
      told={tellBriefly(account, { susunan, tujuan: impor.tujuan, wilayah })}
      choices={kolomOf(impor.tujuan)}
      isStoredNext={impor.tujuan === 'usulan'}
      galat={galat}
    />
  )
}

/** The nation's officer has none to choose from, and types the code. */
function offerVillages(
  question: TableQuestion,
  villages: readonly { value: string; text: string }[],
): TableQuestion {
  if (question.tentang !== 'desa') return question
  if (villages.length === 0) return { ...question, contoh: ['Kode desanya, 10 angka.'] }
  const none = question.bawaan === null ? [] : [{ nilai: '', label: 'pilih desanya' }]
  return {
    ...question,
    pilihan: [...none, ...villages.map(({ value, text }) => ({ nilai: value, label: text }))],
  }
}
