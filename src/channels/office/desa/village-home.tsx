import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import { findOwnVillageIn } from '../../../platform/db/installation/installation-store.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { say } from '../../../platform/lib/language.ts'
import { EmptyState, OfficeCard } from '../../../platform/web/office/card.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { formatDay } from '../../../core/periode/clock.ts'
import { villagePostOf } from '../../../core/petugas/village-preset.ts'
import { listInbox } from '../../../administration/tugas/inbox.ts'
import type { OfficeFrame } from '../frame/frame-store.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { BackupCard, readBackupState } from '../cadangan/backup-card.tsx'
import { MachineCard } from '../home/machine-card.tsx'
import { dropSharedWork, type RoleWork } from '../inbox/other-roles.ts'
import { readInboxRows } from '../inbox/read-rows.ts'
import { TaskButtons } from '../inbox/role-work.tsx'
import { countSickRequests, readVillageSteps, type VillageStep } from './read-village-steps.ts'
import { VILLAGE_GUIDE } from '../frame/guides.ts'

/** How many tasks of each role the home page names. */
export const VILLAGE_HOME_TASKS = 5

/** The home page of a village's own register: what waits, and its five steps. The head only reads the steps. */
export async function showVillageHome(
  act: Act,
  deps: OfficeDeps,
  frame: OfficeFrame,
  others: readonly RoleWork[],
): Promise<Shown> {
  const isOperator = villagePostOf(act.actor) === 'operator'
  const tasks = listInbox(frame.matters)
  const rows = await readInboxRows(act, deps, tasks.slice(0, VILLAGE_HOME_TASKS))
  const roles = [{ peran: act.actor.peran, tasks, rows }, ...dropSharedWork(frame.matters, others)]
  const more = roles.some((one) => one.tasks.length > one.rows.length)
  const kode_desa = (await findOwnVillageIn(act.tx)) ?? ''
  const steps = await readVillageSteps(act, kode_desa)
  const sick = isOperator ? await countSickRequests(act, kode_desa) : 0
  const backup = isOperator ? await readBackupState(act) : null
  const body = (
    <>
      <PageHeading title={frame.place} lead={formatDay(act.now)} />
      {sick > 0 && (
        <p class="card problem">
          <a href="/petugas/usulan/recordTyping">{say('register_desa.usulan.sakit', { jumlah: sick })}</a>
        </p>
      )}
      <MachineCard
        lines={(isOperator && (await deps.lookMachine?.())) || []}
        isFaults
        href={`/petugas/panduan/${VILLAGE_GUIDE}`}
      />
      {backup && backup.reasons.length > 0 && <BackupCard {...backup} />}
      <div class="split">
        <div>
          <OfficeCard
            title={say('kotak_tugas')}
            aside={more && <a href="/petugas/tugas">{say('register_desa.semua_tugas')}</a>}
          >
            {roles.every((one) => one.tasks.length === 0) && (
              <EmptyState icon="check" title={say('register_desa.tanpa_tugas')} />
            )}
            {roles.map((one) => (
              <TaskButtons peran={one.peran} rows={one.rows} now={act.now} />
            ))}
          </OfficeCard>
          {backup?.reasons.length === 0 && <BackupCard {...backup} />}
        </div>
        <ol class="card village-steps">
          {steps.map((step, n) => (
            <Step {...step} number={n + 1} hasButton={isOperator} />
          ))}
        </ol>
      </div>
    </>
  )
  return { title: say('menu.beranda'), body }
}

function Step(props: VillageStep & { number: number; hasButton: boolean }): VNode {
  const { title, state, button, number, hasButton } = props
  return (
    <li>
      <div class="row">
        <h2>{`${number}. ${title}`}</h2>
        {hasButton && (
          <a class="button quiet last" href={button.href}>
            {button.text}
          </a>
        )}
      </div>
      <p class="dim">{state}</p>
    </li>
  )
}
