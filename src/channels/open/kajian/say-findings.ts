import { formatShare } from '../../../core/disclosure/share.ts'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { TAHAP } from '../../../measures/indikator/indikator.ts'
import { sayIndikator, sayLabel } from '../../../measures/indikator/indikator-words.ts'
import { cakupanOf } from '../../../measures/indikator/pages/cakupan.ts'
import type { Study } from './blocks.ts'
import {
  findGroupsBehind,
  findMissedGroups,
  findProgramGaps,
  findRegencyGaps,
  findStops,
  findUncovered,
  type Gap,
  pickChanges,
  rankChanges,
  type Side,
  widestFirst,
} from '../../../measures/published/kajian/findings.ts'
import type { Surveyed } from './kajian-store.ts'

/** A finding in words. `lead` says what it is about. */
export interface Finding {
  lead: string
  text: string
}

export const TOPICS = ['terlewat', 'selisih', 'berhenti', 'berubah'] as const

/** So many of each kind fit on one page. */
const MOST = { uncovered: 2, surveys: 2, missed: 2, regencies: 2, programs: 1, behind: 2 }

/** The findings by topic. A topic is empty when the figures prove nothing about it. */
export function sayFindings(study: Study): Record<(typeof TOPICS)[number], Finding[]> {
  return {
    terlewat: [...sayUncovered(study), ...sayMissed(study)],
    selisih: sayGaps(study),
    berhenti: sayStops(study),
    berubah: sayChanges(study),
  }
}

export function nameSurvey({ bahasa, names }: Study, { kode_kabkota, program, periode }: Surveyed): string {
  return `${names.place(kode_kabkota)}, ${names.program(program)}, ${formatPeriode(bahasa, periode)}`
}

function sayUncovered(study: Study): Finding[] {
  const { bahasa, all, periode } = study
  const cakupan = cakupanOf(all, periode)
  if (!cakupan) return []
  const lead = sayIndikator(bahasa, cakupan.kode).nama
  return findUncovered(cakupan)
    .slice(0, MOST.uncovered)
    .map((gap) => ({ lead, text: sayGap(study, gap, (nama) => sayLabel(bahasa, nama)) }))
}

function sayMissed(study: Study): Finding[] {
  const { bahasa, surveyed } = study
  const { angka, survei } = wordsIn(bahasa)
  const estimated = surveyed.flatMap((one) => (one.semua.eksklusi ? [{ ...one, ...one.semua.eksklusi }] : []))
  const shown = estimated.slice(0, MOST.surveys)
  const gaps = shown.flatMap((one) => findMissedGroups(one.groups, one).map((gap) => ({ ...gap, of: one })))
  const widest = widestFirst(gaps).slice(0, MOST.missed)
  const groups: Readonly<Record<string, string>> = survei.golongan
  const nameOf = (nama: string) => groups[nama] ?? angka.kajian.semuaMiskin
  return shown.flatMap((one) => {
    const { persen, bawah, atas, mutu } = one
    const said = fill(angka.kajian.temuan.terlewat, { persen, selang: fill(survei.selang, { bawah, atas }) })
    return [
      { lead: nameSurvey(study, one), text: mutu === 'andal' ? said : `${said} ${survei.hatiHati}` },
      ...widest
        .filter(({ of }) => of === one)
        .map((gap) => ({
          lead: angka.kajian.temuan.lebihTerlewat,
          text: sayGap(study, gap, nameOf, 'high'),
        })),
    ]
  })
}

function sayGaps(study: Study): Finding[] {
  const { bahasa, all, periode, regencies, own, names } = study
  const { temuan } = wordsIn(bahasa).angka.kajian
  const between = [
    [temuan.antarDaerah, findRegencyGaps(regencies, own).slice(0, MOST.regencies), names.place],
    [temuan.antarProgram, findProgramGaps(all, periode).slice(0, MOST.programs), names.program],
  ] as const
  const gaps = between.flatMap(([words, found, nameOf]) =>
    found.map((gap) => ({
      ...gap,
      nameOf,
      lead: fill(words, { indikator: sayIndikator(bahasa, gap.kode).nama }),
    })),
  )
  return widestFirst(gaps).map((gap) => ({ lead: gap.lead, text: sayGap(study, gap, gap.nameOf) }))
}

function sayStops(study: Study): Finding[] {
  const { bahasa, funnels } = study
  const [corong] = funnels
  if (!corong) return []
  const { temuan } = wordsIn(bahasa).angka.kajian
  const nameOf = (nama: string) => sayLabel(bahasa, nama)
  const behind = findGroupsBehind(corong)
    .slice(0, MOST.behind)
    .map((gap) => ({
      lead: fill(corong.isRunning ? temuan.sampaiKini : temuan.sampai, { tahap: nameOf(gap.tahap) }),
      text: sayGap(study, gap, nameOf),
    }))
  const inOrder = findStops(corong).toSorted((a, b) => TAHAP.indexOf(a.tahap) - TAHAP.indexOf(b.tahap))
  const stops = [...Map.groupBy(inOrder, ({ tahap }) => tahap)].map(([tahap, own]) => ({
    lead: fill(corong.isRunning ? temuan.menunggu : temuan.berhenti, { tahap: nameOf(tahap) }),
    text: `${own.map(({ kelompok, share }) => `${nameOf(kelompok)}: ${formatShare(bahasa, share)}`).join('; ')}.`,
  }))
  return [...behind, ...stops]
}

function sayChanges({ bahasa, periode, changes }: Study): Finding[] {
  const { kajian, t } = wordsIn(bahasa).angka
  return pickChanges(rankChanges(changes)).map(({ kode, low, high, isBetter }) => {
    const [before, now] = high.nama === periode ? [low, high] : [high, low]
    return {
      lead: `${isBetter ? t.membaik : t.memburuk}: ${sayIndikator(bahasa, kode).nama}`,
      text: fill(kajian.temuan.berubah, {
        dulu: formatShare(bahasa, before.share),
        bulan_dulu: formatPeriode(bahasa, before.nama),
        kini: formatShare(bahasa, now.share),
        bulan: formatPeriode(bahasa, now.nama),
      }),
    }
  })
}

/** `worse` comes first. */
function sayGap(
  { bahasa }: Study,
  gap: Gap,
  nameOf: (nama: string) => string,
  worse: 'low' | 'high' = 'low',
) {
  const say = ({ nama, share }: Side) => `${nameOf(nama)}: ${formatShare(bahasa, share)}`
  const [satu, lain] = [say(gap[worse]), say(gap[worse === 'low' ? 'high' : 'low'])]
  return fill(wordsIn(bahasa).angka.kajian.temuan.beda, { satu, lain, poin: gap.poin })
}
