import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { nextPeriode, periodeOf } from '../../../core/periode/wib.ts'
import { isOwnProgram } from '../../../benefits/program/daerah.ts'
import { PROGRAMS } from '../../../benefits/program/load-programs.ts'
import { lookProgram, lookPublished, PROGRAM_PAGE } from '../../../benefits/program/look-program.ts'
import { lookSimulation } from '../../../benefits/program/look-simulation.ts'
import { numbersOf, readNumbers, withNumbers, writeNumbers } from '../../../benefits/program/numbers.ts'
import type { Program } from '../../../benefits/program/program.ts'
import { publishDaerah, recordAngkaDaerah } from '../../../benefits/program/publish-daerah.ts'
import { findLastDecided, publishProgram } from '../../../benefits/program/publish-program.ts'
import { findPublished, readPrograms } from '../../../benefits/program/published-store.ts'
import { simulate } from '../../../benefits/program/simulate.ts'
import { lookTanggapan } from '../../../benefits/program/tanggapan-store.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { hasPart, type OfficeDeps } from '../frame/office.ts'
import { DraftPage, ProgramPage } from './program-page.tsx'

const KodeProgram = Type.String({ pattern: '^[A-Z][A-Z0-9_]{1,23}$' })
const ofProgram = { params: Type.Object({ program: KodeProgram }) }
const draft = {
  ...ofProgram,
  // the new numbers by name, or as the text that was proposed
  querystring: Type.Record(Type.String(), Type.String({ maxLength: 2000 })),
}

/**
 * /petugas/program/:program: who gets it, how much and by
 * which law; .../coba: other numbers, and whom they would change. Rules are no secret: every officer reads them.
 */
export function addProgramPages(scope: FastifyInstance, deps: OfficeDeps): void {
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  typed.get(`${PROGRAM_PAGE}/:program`, { schema: ofProgram }, async (request, reply) => {
    const html = await runAct(deps, requireActor(request), async (act) => {
      const program = await findProgram(act, request.params.program)
      const frame = await readFrame(act, deps, atOf(request))
      const sections = [
        ...lookProgram(program, periodeOf(act.now), (kode) => deps.wilayah.nama(kode)),
        ...lookPublished(program, await findPublished(act, program.program)),
        ...(mayDraft(act, program) ? await lookTanggapan(act, program.program) : []),
      ]
      const canDraft = mayDraft(act, program) && isOpen(program, act)
      return renderPage(<ProgramPage {...{ frame, program, sections, canDraft }} />)
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
  typed.get(`${PROGRAM_PAGE}/:program/coba`, { schema: draft }, async (request, reply) => {
    const actor = requireActor(request)
    const html = await runAct(deps, actor, async (act) => {
      const program = await findProgram(act, request.params.program)
      if (!mayDraft(act, program)) throw new Problem('sesi.peran_salah')
      const frame = await readFrame(act, deps, atOf(request))
      const numbers = numbersOf(program.file)
      const { angka_baru, ...typedNumbers } = request.query
      const text = angka_baru ?? sayTyped(program, typedNumbers)
      const chosen = readNumbers(program.file, text)
      const change = chosen ? writeNumbers(program.file, chosen) : ''
      const periode = nextPeriode(periodeOf(act.now))
      const sections =
        chosen && change !== ''
          ? lookSimulation(
              program,
              await simulate(act, program, withNumbers(program, chosen), periode),
              (kode) => deps.wilayah.nama(kode),
            )
          : []
      const decided = await findLastDecided(act, program.program)
      const shown = { frame, program, numbers, chosen, change, periode, decided, sections }
      return renderPage(
        <DraftPage {...shown} isFirst={text === ''} isRecorded={act.luar.includes('bupati')} />,
      )
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
}

/** The version that is in force, with its published numbers; of a programme that has ended, the last one. */
async function findProgram(act: Act, kode: string): Promise<Program> {
  const isOwn = ({ program }: { program: string }) => program === kode
  const found = (await readPrograms(act, periodeOf(act.now))).find(isOwn) ?? PROGRAMS.findLast(isOwn)
  if (!found) throw new Problem('halaman.tidak_ada')
  return found
}

/** The ministry tries other numbers for any programme; who has a part in publishing them in a regency, for its own. */
function mayDraft(act: Act, program: Program): boolean {
  const { peran } = act.actor
  const isRecorder = act.luar.includes('bupati') && hasPart(recordAngkaDaerah, peran)
  return (
    hasPart(publishProgram, peran) ||
    ((isRecorder || hasPart(publishDaerah, peran)) && isOwnProgram(act, program))
  )
}

function isOpen({ berlaku: { sampai } }: Program, { now }: Act): boolean {
  return sampai === null || sampai > periodeOf(now)
}

/** What was typed into the fields, as the text that is proposed. */
function sayTyped({ file }: Program, typed: Readonly<Record<string, string>>): string {
  return numbersOf(file)
    .flatMap(({ nama }) =>
      typed[nama] === undefined ? [] : [`${nama}: ${typed[nama].replaceAll(/[.\s]/g, '')}`],
    )
    .join('\n')
}
