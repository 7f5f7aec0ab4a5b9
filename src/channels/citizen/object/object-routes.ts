import type { FastifyInstance } from 'fastify'
import { dateOf } from '../../../core/periode/wib.ts'
import { submitSanggahan } from '../../../oversight/sanggahan/submit-sanggahan.ts'
import { Form } from '../form/form.ts'
import { addFormRoutes } from '../form/form-routes.ts'
import { PlaceChooser } from '../place/choose-place.tsx'
import type { FormRoutesDeps } from '../propose/propose-routes.ts'
import { sanggahanOf, SANGGAHAN_FORM } from './questions.ts'
import { saySanggahan } from './say-sanggahan.ts'

/** /sanggah in each language: an objection, on two pages. The ticket opens at /kasus. */
export function addSanggahanRoutes(app: FastifyInstance, deps: FormRoutesDeps): void {
  const { setara, wilayah, now, sharedCounts, batas } = deps
  const form = new Form(setara, {
    kind: 'sanggah',
    questions: SANGGAHAN_FORM,
    desaOf: (answers) => answers['tempat']?.['kode_desa'] ?? '',
    atOnce: 1,
    send: async (act, list) => {
      const inputs = list.map(({ perkara_id, answers }) => sanggahanOf(perkara_id, answers, dateOf(act.now)))
      const verdicts = await submitSanggahan.take(act, inputs)
      return verdicts.flatMap(({ perkara_id, hasil }) => (hasil ? [{ perkara_id, ...hasil }] : []))
    },
  })
  addFormRoutes(app, {
    form,
    dasar: '/sanggah',
    wordsIn: saySanggahan,
    tempat: new PlaceChooser(wilayah),
    sayWilayah: ({ kode }) => wilayah.path(kode).toReversed().join(', '),
    now,
    sharedCounts,
    ...(batas && { batas }),
  })
}
