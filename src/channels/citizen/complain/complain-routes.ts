import type { FastifyInstance } from 'fastify'
import { submitPengaduan } from '../../../oversight/pengaduan/submit-pengaduan.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { Form } from '../form/form.ts'
import { addFormRoutes } from '../form/form-routes.ts'
import { PlaceChooser } from '../place/choose-place.tsx'
import type { FormRoutesDeps } from '../propose/propose-routes.ts'
import { findClosedPage } from './closed-page.tsx'
import { PENGADUAN_FORM, complaintOf } from './questions.ts'

/**
 * /aduan in each language: complaints about bribes, cuts in payments, or an officer's conduct. The ticket opens at
 * /kasus.
 */
export function addPengaduanRoutes(app: FastifyInstance, deps: FormRoutesDeps): void {
  const { setara, wilayah, now, sharedCounts, batas } = deps
  const form = new Form(setara, {
    kind: 'aduan',
    questions: PENGADUAN_FORM,
    desaOf: (answers) => answers['tempat']?.['kode_desa'] ?? '',
    atOnce: 1,
    send: async (act, list) => {
      const verdicts = await submitPengaduan.take(
        act,
        list.map(({ perkara_id, answers }) => complaintOf(perkara_id, answers)),
      )
      return verdicts.flatMap(({ perkara_id, hasil }) => (hasil ? [{ perkara_id, ...hasil }] : []))
    },
  })
  addFormRoutes(app, {
    form,
    dasar: '/aduan',
    wordsIn: (bahasa) => wordsIn(bahasa).aduan,
    tempat: new PlaceChooser(wilayah),
    sayWilayah: ({ kode }) => wilayah.path(kode).toReversed().join(', '),
    findClosed: (context, kode) => findClosedPage(setara, context, kode),
    now,
    sharedCounts,
    ...(batas && { batas }),
  })
}
