import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import type { Section, Cell } from '../../../core/perkara/look.ts'
import { type Work, defineWork } from '../../../core/work/work.ts'
import { nameOfProgram } from '../../program/load-programs.ts'
import { findUntakenArrears } from './untaken-arrears.ts'
import { findOldDebts } from './decide-susulan.ts'
import { findFailures } from './find-failures.ts'
import { sumBy } from '../../../platform/lib/sum.ts'

const href = '/petugas/penerima'

export const ARREARS_WORK: readonly Work[] = [
  defineWork('susulan', {
    owners: ['kepala_opd'],
    whenLate: [],
    href,
    waiting: async (act) => (await findUntakenArrears(act)).map(({ due }) => ({ due })),
  }),
  defineWork('susulan_lama', {
    owners: ['kepala_opd'],
    whenLate: [],
    href,
    undated: 'The bank may still pay a failed one, and an earlier release stored no day for its debts.',
    waiting: async (act) => (await findUndecided(act)).map(() => ({ due: null })),
  }),
]

/** What the head has to do about arrears: lists to take, and debts to decide. */
export async function lookSusulan(act: Act): Promise<Section[]> {
  const lists = await findUntakenArrears(act)
  const untaken = lists.map(({ ask }): Cell[] => [
    `${nameOfProgram(ask.program)}, ${formatPeriode(ask.periode)}`,
    {
      text: say(ask.isi_daftar === 'susulan' ? 'susulan.ambil.bank' : 'susulan.ambil.kepala'),
      href: `${href}/takePenerima?${new URLSearchParams({ ...ask })}`,
    },
  ])
  const debts = (await findUndecided(act)).map(({ individu_id, program, dari, sampai, why }): Cell[] => [
    nameOfProgram(program),
    say('lihat_kelayakan.rentang', { dari: formatPeriode(dari), until: formatPeriode(sampai) }),
    why,
    { text: say('susulan.lama.orang'), href: `/petugas/individu/${individu_id}` },
    {
      text: say('decideSusulan'),
      href: `${href}/decideSusulan?${new URLSearchParams({ individu_id, program, periode: dari })}`,
    },
  ])
  const next = say('label.selanjutnya')
  const sections: Section[] = [
    { title: say('susulan.belum_diambil'), columns: [say('belum_diambil.daftar'), next], rows: untaken },
    {
      title: say('susulan.belum_diputus'),
      columns: [say('label.program'), say('periode'), say('label.keadaan'), say('label.untuk'), next],
      rows: debts,
    },
  ]
  return sections.filter(({ rows }) => rows.length > 0)
}

type Undecided = Record<'individu_id' | 'program' | 'dari' | 'sampai' | 'why', string>

/** One for each decision, however many months it is about. */
async function findUndecided(act: Act): Promise<Undecided[]> {
  const months = (await findFailures(act)).toSorted((a, b) => b.periode.localeCompare(a.periode))
  const decisions = Map.groupBy(months, (one) => `${one.individu_id} ${one.program} ${one.dari}`)
  const failed = [...decisions.values()].flatMap((own) => {
    const jumlah = sumBy(own, (one) => one.jumlah ?? NaN)
    const why = jumlah > 0 ? say('susulan.gagal_sebesar', { jumlah }) : say('susulan.keadaan.gagal')
    return own.slice(0, 1).map((last) => ({ ...last, sampai: last.periode, why }))
  })
  const debts = (await findOldDebts(act)).map((debt) => ({ ...debt, why: say('susulan.lama') }))
  return [...debts, ...failed.toReversed()]
}
