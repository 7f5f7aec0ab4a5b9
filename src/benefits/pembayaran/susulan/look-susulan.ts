import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import type { Section, Cell } from '../../../core/perkara/look.ts'
import { type Work, defineWork } from '../../../core/work/work.ts'
import { nameOfProgram } from '../../program/load-programs.ts'
import { findUntakenArrears } from './untaken-arrears.ts'
import { findOldDebts } from './decide-susulan.ts'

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
    undated: 'An earlier release stored no day on which they fell due.',
    waiting: async (act) => (await findOldDebts(act)).map(() => ({ due: null })),
  }),
]

/** What the head has to do about arrears: lists to take, and old debts to decide. */
export async function lookSusulan(act: Act): Promise<Section[]> {
  const lists = await findUntakenArrears(act)
  const untaken = lists.map(({ ask }): Cell[] => [
    `${nameOfProgram(ask.program)}, ${formatPeriode(ask.periode)}`,
    {
      text: say(ask.isi_daftar === 'susulan' ? 'susulan.ambil.bank' : 'susulan.ambil.kepala'),
      href: `${href}/takePenerima?${new URLSearchParams({ ...ask })}`,
    },
  ])
  const debts = (await findOldDebts(act)).map(({ individu_id, program, dari, sampai }): Cell[] => [
    nameOfProgram(program),
    say('lihat_kelayakan.rentang', { dari: formatPeriode(dari), until: formatPeriode(sampai) }),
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
      title: say('susulan.lama'),
      columns: [say('label.program'), say('periode'), say('label.untuk'), next],
      rows: debts,
    },
  ]
  return sections.filter(({ rows }) => rows.length > 0)
}
