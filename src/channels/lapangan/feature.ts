import { runAct } from '../../platform/audit/act.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import type { OfficeDeps } from '../office/frame/office.ts'
import { catchUpFindings } from '../../fieldwork/kiriman/findings/catch-up-findings.ts'
import { settleTindakLanjut } from '../../fieldwork/kiriman/findings/settle-finding.ts'
import { eraseOldKiriman } from '../../fieldwork/kiriman/erase-old.ts'
import { INBOX, lookKiriman } from '../../fieldwork/kiriman/look-kiriman.ts'
import { SENDERS, SUPERVISORS } from '../../fieldwork/kiriman/roles.ts'
import { settleKiriman } from '../../fieldwork/kiriman/settle-kiriman.ts'
import { findingsWork, heldWork, phonesWork, returnedWork } from '../../fieldwork/kiriman/work.ts'

export const feature: Feature<unknown, { office: OfficeDeps }> = {
  acts: [settleTindakLanjut, settleKiriman],
  nouns: { kiriman: lookKiriman },
  work: [findingsWork, heldWork, phonesWork, returnedWork],
  menu: [
    {
      path: INBOX,
      isDerived: true,
      isRare: true,
      nama: 'menu.kiriman',
      keterangan: 'menu.kiriman.petunjuk',
      peran: [...new Set([...SENDERS, ...SUPERVISORS])],
    },
  ],
  jobs: (deps, sistem) => ({
    'kiriman.temuan': {
      about:
        'Opens the findings of visits that an earlier version held or attached, and ends those that are recorded.',
      cron: '45 17 * * *',
      atStart: true,
      run: () => catchUpFindings(deps, sistem),
    },
    'kiriman.hapus': {
      about: 'Erases old tickets, remarks and photos of the field app’s uploads.',
      cron: '50 17 * * *',
      run: () => runAct(deps, sistem, eraseOldKiriman),
    },
  }),
  routes: async () => {
    const { apiRoutes } = await import('./api-routes.ts')
    const { pageRoutes } = await import('./page-routes.ts')
    const { shellRoutes } = await import('./app/shell-routes.ts')
    return ({ office }) => [apiRoutes(office), pageRoutes(office), shellRoutes]
  },
}
