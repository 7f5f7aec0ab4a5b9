import type { FastifyInstance, FastifyRequest } from 'fastify'
import { requireRole } from '../../../platform/http/session.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { SentBody } from '../../office/forms/take-form.ts'
import { addPage, sendPage, type Shown } from '../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../../office/frame/office.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { INBOX } from '../../../fieldwork/kiriman/look-kiriman.ts'
import { receiveRescue, type Rescued } from '../../../fieldwork/kiriman/read-rescue.ts'
import { RESCUERS } from '../../../fieldwork/kiriman/roles.ts'

const TITLE = 'Unggah berkas penyelamat'

/** /petugas/kiriman/berkas: takes the unsent work of a colleague's phone. */
export function addRescuePage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: `${INBOX}/berkas`,
    peran: RESCUERS,
    isIndonesian: true,
    show: () => showRescue(),
  })
  // the role is asked for before so large a body is read
  const onRequest = async (request: FastifyRequest) => void requireRole(request, RESCUERS)
  const upload = { bodyLimit: LIMITS.rescueBytes, onRequest }
  scope.post(`${INBOX}/berkas`, upload, async (request, reply) => {
    const actor = requireRole(request, RESCUERS)
    const { berkas } = (request.body ?? {}) as SentBody
    const file = Buffer.isBuffer(berkas) ? berkas : Buffer.alloc(0)
    const result = await receiveRescue(deps, actor, file).catch((error: unknown) => {
      if (error instanceof Problem) return error
      throw error
    })
    return sendPage(reply, deps, { isIndonesian: true, show: () => showRescue(result) })
  })
}

function showRescue(result?: Rescued | Problem): Shown {
  const body = (
    <>
      <a href={INBOX}>‹ Kiriman dari lapangan</a>
      <h1>{TITLE}</h1>
      <p class="dim">
        Untuk ponsel yang tidak bisa mengirim sendiri. Isinya ditahan sampai diperiksa. Berkas yang sama boleh
        diunggah lagi.
      </p>
      {result instanceof Problem && (
        <p class="card problem" role="alert">
          {result.pesan} {result.langkah}
        </p>
      )}
      {result && !(result instanceof Problem) && <Result rescued={result} />}
      <form method="post" enctype="multipart/form-data" class="card">
        <div class="field">
          <label for="berkas">Berkas dari aplikasi lapangan</label>
          <input id="berkas" name="berkas" type="file" required />
        </div>
        <button class="send">Unggah</button>
      </form>
    </>
  )
  return { title: TITLE, body, status: result instanceof Problem ? result.status : 200 }
}

function Result({ rescued: { nama, baru, sudah_ada, foto, failed } }: { rescued: Rescued }) {
  const rows = [
    ['Kiriman baru, ditahan', String(baru)],
    ['Sudah diterima sebelumnya', String(sudah_ada)],
    ['Foto', String(foto)],
  ]
  const lost = {
    title: 'Tidak tersimpan: buat lagi berkasnya di ponsel itu, lalu unggah lagi',
    rows: failed.map(({ baris, pesan }) => [`Baris ${baris}`, pesan]),
  }
  return (
    <Sections sections={[{ title: `Dari ponsel ${nama}`, rows }, ...(failed.length > 0 ? [lost] : [])]} />
  )
}
