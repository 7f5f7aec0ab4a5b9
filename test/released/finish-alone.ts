import type { OpenCase } from './choose-moves.ts'
import { findOpenCases } from './finish-cases.ts'
import { answerByHand, recordOutside } from './outside-parties.ts'
import { lookUp, type Site } from './site.ts'
import { kata, takeMove } from './take-move.ts'

type Step = (site: Site, perkara_id: string) => Promise<void>

const record =
  (tindakan: string, input: object = {}): Step =>
  (site, id) =>
    recordOutside(site, 'finish', `perkara/${id}/${tindakan}`, input)

/** By kind and status, in the order in which a case meets them. */
const NEXT: Readonly<Record<string, Step>> = {
  'keberatan diajukan': (site, id) => takeMove(site, 'finish', id, 'verifikator_lain reviewKeberatan'),
  'keberatan ditelaah': record('forwardKeberatan'),
  'keberatan diteruskan': record('answerKeberatan', { ke: 'dikabulkan', kata }),
  'pbi didaftarkan_bpjs': record('recordJawabanBpjs', { ke: 'aktif' }),
  'usulan dikirim': async (site, id) => {
    const [individu_id = ''] = await lookUp(site, 'select individu_id from perkara where perkara_id = $1', id)
    await answerByHand(site, 'DTKS', individu_id, 'menerima')
  },
}

/** The office records that the absent parties have granted these cases. Returns those that did not end. */
export async function finishAlone(site: Site, cases: readonly OpenCase[]): Promise<OpenCase[]> {
  const ids = new Set(cases.map(({ perkara_id }) => perkara_id))
  const findLeft = async () => (await findOpenCases(site)).filter(({ perkara_id }) => ids.has(perkara_id))
  for (const [state, step] of Object.entries(NEXT))
    for (const { jenis, status, perkara_id } of await findLeft())
      if (`${jenis} ${status}` === state) await step(site, perkara_id)
  return findLeft()
}
