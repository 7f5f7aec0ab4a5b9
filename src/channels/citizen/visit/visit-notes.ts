import { hash } from 'node:crypto'
import type { FastifyRequest } from 'fastify'
import type { Answers } from '../../../core/form/journey.ts'
import { readNeeds } from '../../../core/form/need-question.ts'
import { openPertolongan, RECEIVER } from '../../../intake/pertolongan/open-pertolongan.ts'
import { hasRoom } from '../../../intake/pertolongan/rekaman/rekaman-store.ts'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { networkOf, type RateLimit } from '../../../platform/http/rate-limit.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { isFileForm, readFormAround } from '../../../platform/http/upload.ts'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import { type Media, readMedia } from '../../../platform/lib/formats/media.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import type { Bahasa } from '../../../platform/lib/words/words.ts'
import { readWriter } from '../danger/watch-draft.ts'
import { isSecretForm } from '../form/secret-form.ts'

/** Why the page asks for the note again. `ulang`: a browser forgets the chosen file when its page comes back. */
export type NoteFault = 'besar' | 'jenis' | 'penuh' | 'ulang'

/** The request for a visit that a note came with. */
interface Filed {
  form_id: string
  perkara_id: string
  answers: Answers
  bahasa: Bahasa
}

/** Notes from one network. Beyond them a request is still filed without its note. */
const AN_HOUR = 20

/** The voice or video notes that come with requests for a visit. */
export class VisitNotes {
  readonly #deps: ActDeps
  readonly #limit: RateLimit
  readonly #sent = new WeakMap<FastifyRequest, Media | NoteFault>()

  constructor(deps: ActDeps, sharedCounts: SharedCounts) {
    this.#deps = deps
    this.#limit = sharedCounts.createLimit('kunjungi.rekaman', { most: AN_HOUR, window_ms: HOUR_MS })
  }

  /** Makes the typed fields of a form with a file its body, whatever the file is. The file's name is never read. */
  async readBody(request: FastifyRequest): Promise<void> {
    if (!isFileForm(request)) return
    // however large the file, it is read to its end: only then does a browser show the page with what was typed
    const { form, isTooLarge } = await readFormAround(request, LIMITS.rekamanBytes, Infinity)
    const { rekaman: file, ...fields } = form
    request.body = fields
    if (isTooLarge) this.#sent.set(request, 'besar')
    else if (Buffer.isBuffer(file)) this.#sent.set(request, readMedia(file) ?? 'jenis')
  }

  /** What keeps this request's note from being stored. `kode_desa` is undefined for a form that will not be filed. */
  async findFault(request: FastifyRequest, kode_desa: string | undefined): Promise<NoteFault | undefined> {
    const note = this.#sent.get(request)
    if (typeof note !== 'object') return note
    if (kode_desa === undefined) return 'ulang'
    if (!this.#limit.take(networkOf(request.ip))) return 'penuh'
    return (await runAct(this.#deps, RECEIVER, (act) => hasRoom(act, kode_desa.slice(0, 4))))
      ? undefined
      : 'penuh'
  }

  /** Puts this request's note, if it has one, into the inbox. Beside a secret one stands nothing but its case. */
  async keep(
    request: FastifyRequest,
    { form_id, perkara_id, answers, bahasa }: Filed,
  ): Promise<NoteFault | undefined> {
    const media = this.#sent.get(request)
    if (typeof media !== 'object') return undefined
    const writer = readWriter(answers)
    const rekaman = { key: hash('sha256', media.bytes), media }
    const about = isSecretForm(answers)
      ? ({
          telepon: null,
          kode_wilayah: writer.kode_wilayah?.slice(0, 4),
          awaits: 'nothing',
          rekaman: { ...rekaman, isSecret: true },
        } as const)
      : ({
          ...writer,
          needs: readNeeds(answers['akomodasi']?.['akomodasi']),
          awaits: 'reply',
          rekaman,
        } as const)
    const asked = { ...about, kanal: 'web', kata: '', bahasa, form_id, perkara_id } as const
    return (await openPertolongan(this.#deps, asked)).isRefused ? 'penuh' : undefined
  }
}
