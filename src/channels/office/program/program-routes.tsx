import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { requireAllWorkers } from '../../../platform/db/outage.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { nextPeriode, periodeOf } from '../../../core/periode/wib.ts'
import { isOwnProgram } from '../../../benefits/program/daerah.ts'
import { PROGRAMS, programsOf } from '../../../benefits/program/load-programs.ts'
import { lookProgram, lookPublished, PROGRAM_PAGE } from '../../../benefits/program/look-program.ts'
import { lookSimulation } from '../../../benefits/program/look-simulation.ts'
import { numbersOf, readNumbers, withNumbers, writeNumbers } from '../../../benefits/program/numbers.ts'
import type { Program } from '../../../benefits/program/program.ts'
import { publishDaerah, recordAngkaDaerah } from '../../../benefits/program/publish-daerah.ts'
import { findLastDecided, publishProgram } from '../../../benefits/program/publish-program.ts'
import { findPublished, readPrograms } from '../../../benefits/program/published-store.ts'
import { simulate } from '../../../benefits/program/simulate.ts'
import { lookTanggapan } from '../../../benefits/program/tanggapan-store.ts'
import { addPage } from '../frame/add-page.tsx'
import { hasPart, type OfficeDeps } from '../frame/office.ts'
import { showDraft, showProgram } from './program-page.tsx'
import { PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'

const KodeProgram = Type.String({ pattern: '^[A-Z][A-Z0-9_]{1,23}$' })
const ofProgram = Type.Object({ program: KodeProgram })
/** The new numbers by name, or as the text that was proposed. */
const Draft = Type.Record(Type.String(), Type.String({ maxLength: 2000 }))

/**
 * /petugas/program/:program: who gets it, how much and by
 * which law; .../coba: other numbers, and whom they would change. Rules are no secret: every officer reads them.
 */
export function addProgramPages(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: `${PROGRAM_PAGE}/:program`,
    peran: PERAN_PETUGAS,
    params: ofProgram,
    isIndonesian: true,
    async show(act, { params }) {
      const program = await findProgram(act, params.program)
      const sections = [
        ...lookProgram(program, periodeOf(act.now), (kode) => deps.wilayah.nama(kode)),
        ...lookPublished(program, await findPublished(act, program.program)),
        ...(mayDraft(act, program) ? await lookTanggapan(act, program.program) : []),
      ]
      const canDraft = mayDraft(act, program) && isOpen(program, act)
      return showProgram({ program, sections, canDraft })
    },
  })
  addPage(scope, deps, {
    path: `${PROGRAM_PAGE}/:program/coba`,
    // who may draft depends on the programme
    peran: PERAN_PETUGAS,
    params: ofProgram,
    query: Draft,
    isIndonesian: true,
    async show(act, { params, query, frame }) {
      const program = await findProgram(act, params.program)
      if (!mayDraft(act, program)) throw new Problem('sesi.peran_salah')
      const numbers = numbersOf(program.file)
      const { angka_baru, ...typedNumbers } = query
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
      return showDraft({ ...shown, isFirst: text === '', isRecorded: act.luar.includes('bupati') })
    },
  })
}

/** The version that is in force, with its published numbers; of a programme that has ended, the last one. */
async function findProgram(act: Act, kode: string): Promise<Program> {
  const isOwn = ({ program }: { program: string }) => program === kode
  const inForce = (await readPrograms(act, periodeOf(act.now))).find(isOwn)
  if (!inForce && programsOf(periodeOf(act.now)).some(isOwn)) requireAllWorkers(act.tx)
  const found = inForce ?? PROGRAMS.findLast(isOwn)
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
