import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { assignFamilies } from '../../../records/individu/assign-families.ts'
import { countFamilies } from '../../../records/individu/due-families.ts'
import { lookDue, lookOwnVisits } from '../../../records/individu/look-due.ts'
import { recordKunjungan } from '../../../benefits/kelayakan/record-kunjungan.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { KodeDesa } from '../../../core/perkara/fields.ts'
import type { Choice, Section } from '../../../core/perkara/look.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { readChoices } from '../forms/choices.ts'
import { atOf } from '../forms/form-page.tsx'
import { type Frame, OfficePage } from '../frame/frame.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { hasPart, type OfficeDeps } from '../frame/office.ts'
import { Sections } from '../frame/sections.tsx'
import { say } from '../frame/words.ts'

const schema = { querystring: Type.Object({ kode_desa: Type.Optional(KodeDesa) }) }

/** GET /petugas/giliran: whom to visit next in a village, and for a field officer also the visits that were given to them. */
export function addDuePage(scope: FastifyInstance, deps: OfficeDeps): void {
  scope
    .withTypeProvider<TypeBoxTypeProvider>()
    .get('/petugas/giliran', { schema }, async (request, reply) => {
      const actor = requireActor(request)
      const [mayAssign, isVisitor] = [assignFamilies, recordKunjungan].map((one) => hasPart(one, actor.peran))
      if (!mayAssign && !isVisitor) throw new Problem('sesi.peran_salah')
      const html = await runAct(deps, actor, async (act) => {
        const frame = await readFrame(act, deps, atOf(request))
        const { kode_desa: all = [] } = await readChoices(act, deps, [{ kode_desa: KodeDesa }])
        const isOwn = all.some(({ value }) => value === request.query.kode_desa)
        if (request.query.kode_desa !== undefined && !isOwn) throw new Problem('sesi.di_luar_wilayah')
        const villages = all.length > 1 ? await findLargest(act, all) : all
        const { kode_desa = villages[0]?.value } = request.query
        const sections = [
          ...(isVisitor ? await lookOwnVisits(act) : []),
          ...(kode_desa === undefined ? [] : await lookDue(act, kode_desa)),
        ]
        return renderPage(
          <DuePage {...{ frame, villages, kode_desa, sections }} mayAssign={mayAssign === true} />,
        )
      })
      return sendAnswer(reply, htmlAnswer(html))
    })
}

/** The villages that have families in the register, the largest first: on a new register most have none yet. */
async function findLargest(act: Act, villages: readonly Choice[]): Promise<Choice[]> {
  const counts = await countFamilies(act, act.actor.kabkota.split(','))
  const sizeOf = ({ value }: Choice) => counts.get(value) ?? 0
  return villages
    .filter((one) => sizeOf(one) > 0)
    .toSorted((a, b) => sizeOf(b) - sizeOf(a))
    .map((one) => ({ ...one, text: `${one.text}: ${sizeOf(one)} keluarga` }))
}

function DuePage(props: {
  frame: Frame
  villages: readonly Choice[]
  kode_desa: string | undefined
  sections: readonly Section[]
  mayAssign: boolean
}) {
  const { frame, villages, kode_desa, sections, mayAssign } = props
  return (
    <OfficePage frame={frame} title={say('giliran')}>
      <div class="row">
        <h1>{say('giliran')}</h1>
        {mayAssign && kode_desa !== undefined && (
          <a class="button" href={`/petugas/kunjungan/assignFamilies?kode_desa=${kode_desa}`}>
            {say('assignFamilies')}
          </a>
        )}
      </div>
      <p class="dim">{say('giliran.petunjuk')}</p>
      {villages.length > 1 && (
        <form class="row">
          <label for="kode_desa">{say('kode_desa')}</label>
          <div>
            <select id="kode_desa" name="kode_desa">
              {villages.map(({ value, text }) => (
                <option value={value} selected={value === kode_desa}>
                  {text}
                </option>
              ))}
            </select>
          </div>
          <button class="send">{say('tampilkan')}</button>
        </form>
      )}
      <Sections sections={sections} />
    </OfficePage>
  )
}
