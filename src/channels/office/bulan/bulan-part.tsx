import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Part } from '../parts/part.ts'
import { tellAidSteps } from './aid-steps.ts'
import { BULAN_SECTION, type MonthStep } from './bulan.ts'
import { MonthSteps } from './bulan-page.tsx'
import { readMonth } from './bulan-store.ts'
import { tellCaseSteps } from './case-steps.ts'
import { tellLetterSteps } from './letter-steps.ts'
import { tellMinistrySteps } from './ministry-steps.ts'

/** The steps of this month in their order, for the head. */
export function bulanPart({ wilayah }: OfficeDeps): Part {
  return {
    name: 'bulan',
    mayOpen: ({ actor }) => BULAN_SECTION.peran.includes(actor.peran),
    async show(act) {
      const regencies = []
      for (const kode of act.actor.kabkota.split(','))
        regencies.push({ nama: wilayah.nama(kode), steps: await tellSteps(act, kode) })
      return {
        title: `${say('bulan.judul')}: ${formatPeriode(periodeOf(act.now))}`,
        body: <MonthSteps regencies={regencies} now={act.now} />,
      }
    },
  }
}

async function tellSteps(act: Act, kode_kabkota: string): Promise<MonthStep[]> {
  const { month, taken } = await readMonth(act, kode_kabkota)
  return [
    ...tellCaseSteps(month, taken),
    ...(await tellLetterSteps(act, month)),
    ...(await tellMinistrySteps(act, month, taken)),
    ...(await tellAidSteps(act, month)),
  ]
}
