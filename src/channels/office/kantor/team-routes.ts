import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { daerahOf } from '../../../core/petugas/regency-signatures.ts'
import type { Sent, FormBody } from '../../../core/perkara/office/form-state.ts'
import { readChoices } from '../forms/choices.ts'
import { addFormPage } from '../forms/form-page.tsx'
import { takeAlone } from '../forms/take-form.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { requirePart } from '../../../core/perkara/office/declared.ts'
import { listVacancies, BOTH_ROLES } from '../../../administration/kantor/find-lacking.ts'
import { findAppointed } from '../../../administration/kantor/stuck/stuck-store.ts'
import { invitePetugasBulk } from '../../../administration/kantor/petugas/invite-petugas-bulk.ts'
import { invitePetugas } from '../../../administration/kantor/petugas/petugas-acts.ts'
import { chooseListedRoles } from '../../../administration/kantor/petugas/read-petugas-list.ts'
import { showTeam, type TeamProps } from './team-page.tsx'
import { joinRows, splitRows, TEAM_PAGE } from '../../../administration/kantor/petugas/team-rows.ts'

const SPARE_ROWS = 10

/** /petugas/petugas/tim: `invitePetugasBulk` with a row to type for each person. */
export function addTeamPage(app: FastifyInstance, deps: OfficeDeps): void {
  app.register(async (scope) => {
    scope.addHook('preHandler', async (request: FastifyRequest<{ Body: FormBody | undefined }>) => {
      if (request.body && typeof request.body === 'object') request.body = joinRows(request.body)
    })
    addFormPage(scope, deps, {
      path: TEAM_PAGE,
      acts: [invitePetugasBulk],
      show: async (act, { again }) => showTeam(await readTeam(act, deps, again)),
      take: async (act, body) => ({
        verdicts: await takeAlone(act, invitePetugasBulk, body),
        next: async () => '/petugas',
      }),
    })
  })
}

async function readTeam(act: Act, deps: OfficeDeps, again: Sent | undefined): Promise<TeamProps> {
  requirePart(act, invitePetugasBulk)
  const body = { peristiwa_id: uuid7(act.now), mulai: dateOf(act.now), ...again?.body }
  const typed = splitRows(body)
  const kabkota = daerahOf(act)
  const officers = await findAppointed(act, kabkota ?? '')
  const wanted = listVacancies(officers, kabkota === null)
  for (const { peran } of typed) if (wanted.includes(peran)) wanted.splice(wanted.indexOf(peran), 1)
  const spare = Array<string>(SPARE_ROWS).fill(kabkota === null ? 'admin_kabkota' : 'operator_desa')
  const choices = await readChoices(act, deps, [{ kode_wilayah: invitePetugas.fields.kode_wilayah }])
  return {
    body,
    again,
    rows: [...typed, ...[...wanted, ...spare].map((peran) => ({ nama: '', peran, desa: '', surel: '' }))],
    firstSpare: typed.length + wanted.length,
    roles: [{ value: BOTH_ROLES, text: say('tim.staf') }, ...(await chooseListedRoles(act))],
    places: choices['kode_wilayah'] ?? [],
    region: deps.wilayah.find(kabkota ?? '')?.nama ?? say('nasional'),
  }
}
