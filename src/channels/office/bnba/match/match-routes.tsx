import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { runAct } from '../../../../platform/audit/act.ts'
import { jsonAnswer, sendAnswer } from '../../../../platform/http/answer.ts'
import { requireActor, requireRole } from '../../../../platform/http/session.ts'
import { limitToFile } from '../../../../platform/http/upload.ts'
import { LIMITS } from '../../../../platform/lib/limits.ts'
import { Problem } from '../../../../platform/lib/problem.ts'
import { MAIN_PROGRAMS, readAidBasis } from '../../../../measures/bnba/aid-basis.ts'
import { READERS } from '../../../../measures/bnba/conditions.ts'
import { checkList } from '../../../../measures/bnba/match/check-list.ts'
import { NoPeople } from '../../../../measures/bnba/match/read-list.ts'
import type { SentBody } from '../../forms/take-form.ts'
import { addPage, sendPage } from '../../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../../frame/office.ts'
import {
  MATCH_PATH,
  MOST_ON_PAGE,
  showChooser,
  showMatches,
  showTooLong,
  showUpload,
} from './match-pages.tsx'
import { readUpload, textsOf } from './read-upload.ts'
import { sendMatchFile } from './send-match-file.tsx'

type Sent = FastifyRequest<{ Body: SentBody | undefined }>

/**
 * GET /petugas/bnba/cocokkan: the form. POST checks the list and answers with a page, with JSON for a client that accepts only
 * that, or with a file if `bentuk` names one. The list is kept nowhere: a page that offers the file carries it in its form.
 */
export function addMatchPages(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, { path: MATCH_PATH, peran: READERS, show: (act) => showUpload(act, deps) })
  scope.post(MATCH_PATH, limitToFile(LIMITS.matchBytes, 'asText'), async (request: Sent, reply) => {
    requireRole(request, READERS)
    try {
      return await answer(request, reply, deps)
    } catch (error) {
      if (!(error instanceof Problem) || error.status === 403 || isJson(request)) throw error
      if (error instanceof NoPeople) {
        const berkas = request.body?.['berkas'] ?? ''
        const carried = {
          ...textsOf(request.body),
          berkas: Buffer.isBuffer(berkas) ? berkas.toString('base64') : String(berkas),
        }
        return sendPage(reply, deps, {
          show: () => ({ ...showChooser(error.list, carried), status: error.status }),
        })
      }
      const again = { body: textsOf(request.body), verdicts: [{ perkara_id: '', masalah: error }] }
      return sendPage(reply, deps, {
        show: (act) => ({ ...showUpload(act, deps, again), status: error.status }),
      })
    }
  })
}

async function answer(request: Sent, reply: FastifyReply, deps: OfficeDeps): Promise<FastifyReply> {
  const actor = requireActor(request)
  const upload = await readUpload(deps, actor, request.body ?? {})
  if (upload.bentuk !== undefined) return sendMatchFile(reply, deps, upload, isJson(request))
  if (upload.list.rows.length > MOST_ON_PAGE) {
    if (isJson(request)) throw new Problem('cocok.terlalu_panjang', { paling_banyak: MOST_ON_PAGE })
    return sendPage(reply, deps, { show: (act) => showTooLong(act, upload) })
  }
  if (!isJson(request))
    return sendPage(reply, deps, {
      async show(act) {
        const checked = await checkList(act, deps.padan(), upload, 'cocok')
        return showMatches(act, upload, checked, await readAidBasis(act, upload.kode_wilayah, MAIN_PROGRAMS))
      },
    })
  const baris = await runAct(deps, actor, (act) => checkList(act, deps.padan(), upload, 'cocok'))
  return sendAnswer(reply, jsonAnswer({ kolom: upload.list.headings, baris, dibaca: upload.list.account }))
}

function isJson({ headers }: FastifyRequest): boolean {
  return headers.accept === 'application/json'
}
