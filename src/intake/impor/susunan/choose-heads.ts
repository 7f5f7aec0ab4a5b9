import type { SheetCheck, SheetField } from '../../../platform/lib/formats/table/sheet.ts'
import { HEAD_WITHIN } from '../../../platform/lib/formats/table/table-head.ts'
import { askQuestion, type TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { listDoorLayouts } from '../../../core/table/office-layout.ts'
import type { Waiting } from '../account/survey-file.ts'
import type { SheetLayout } from '../read/layout/lay-out.ts'
import {
  formatHeads,
  headParameter,
  listWideRows,
  NO_HEADINGS,
  pickHeads,
} from '../read/layout/said-heads.ts'
import { type ImporRun, openKept } from '../store/impor-run.ts'
import { type Impor, mayReread } from '../store/impor-store.ts'
import { knownFinder } from './keep-mapping.ts'
import { proposeSusunan } from './propose-susunan.ts'

/** The form's field with the heads by which its columns are numbered. */
export const SHOWN_HEADS = 'kepala_tampil'

/** Answers that name a column, or a row by its count through the sheets, and guesses that follow from the columns. */
const BY_NUMBER =
  /^(kolom|saring|keterangan|baris|pengisi|periksa\.(nomor|orang|nik)|bulan_dulu|kk_turun|kamus|tanpa_kk|dua_suami)(\.|$)/
const MOST_OFFERED = 2 * HEAD_WITHIN

/** Another head numbers the columns anew, so what the form says by their numbers lapses. A sheet that gets a head is read. */
export function withoutRenumbered(answers: TableAnswers, shown: string | undefined): TableAnswers {
  if (shown === undefined || shown === formatHeads(answers)) return answers
  const before = new URLSearchParams(shown)
  const opened = Object.keys(pickHeads(answers))
    .filter((name) => !before.has(name))
    .map((name) => [`lembar.${name.split('.')[1]}`, 'ya'])
  const kept = Object.entries(answers).filter(([name]) => !BY_NUMBER.test(name))
  return Object.fromEntries([...kept, ...opened])
}

/** The import as it would have been proposed with the heads that these answers name. It stores nothing. */
export async function withHeads(run: ImporRun, impor: Impor, answers: TableAnswers): Promise<Impor> {
  const { susunan, tujuan } = impor
  const heads = pickHeads({ ...susunan?.jawaban, ...answers })
  const isOpen = impor.tahap === 'disusun' || mayReread(impor)
  if (!susunan || !isOpen || formatHeads(heads) === formatHeads(susunan.jawaban)) return impor
  const { jenis, kode_desa } = susunan
  const plan = await proposeSusunan(await openKept(run, impor), {
    ...impor,
    wilayah: run.wilayah,
    layouts: await run.act((act) => listDoorLayouts(act, tujuan, impor)),
    said: { jawaban: heads, ...(jenis && { jenis }), ...(kode_desa && { kode_desa }) },
    canAsk: true,
    findKnown: knownFinder(run, impor),
  })
  if (!plan) return impor
  return { ...impor, susunan: plan.susunan, kamus: plan.kamus, rincian_enc: null }
}

/** For each sheet, the field that says which row names its columns. */
export function listHeadFields({ layout, susunan }: Waiting): SheetField[] {
  return layout.sheets.flatMap((one, sheet) => {
    const [first] = one.sample
    if (!first) return []
    const row = { sheet, baris: one.head?.baris || first.baris }
    const isResult = Boolean(one.head?.baris)
    return { ...askHead(one, sheet, susunan.jawaban), row, isResult }
  })
}

/** A line for each table that is not read because its head was not recognised. */
export function noteHeadless({ layout, susunan }: Waiting): SheetCheck[] {
  return layout.sheets.flatMap((one, sheet): SheetCheck | [] => {
    const isParent = layout.sheets.some((other) => other.sheet.join?.parent.sheet === one.sheet)
    if (one.head || one.sheet.isHidden || isParent || listWideRows(one).length < 2) return []
    return {
      state: 'perhatikan',
      isAbove: true,
      text: say('isi_lembar.tanpa_kepala', { nama: one.sheet.nama }),
      row: { sheet, baris: one.sample[0]?.baris ?? 1 },
      fields: [askHead(one, sheet, susunan.jawaban)],
    }
  })
}

function askHead({ sample, head }: SheetLayout, sheet: number, answers: TableAnswers = {}): SheetField {
  const parameter = headParameter(sheet)
  const isGuessed = head !== null && !(parameter in pickHeads(answers))
  const rows = sample.slice(0, MOST_OFFERED).map(({ baris }) => baris)
  const pilihan = [
    {
      nilai: '',
      label:
        isGuessed && head.baris > 0
          ? say('lembaran.kepala')
          : say('isi_lembar.kepala_kolom.tebakan', { hal: isGuessed ? 'tanpa' : head ? 'tebak' : 'belum' }),
    },
    ...rows.map((baris) => ({ nilai: String(baris), label: say('isi_lembar.kepala_kolom', { baris }) })),
    { nilai: NO_HEADINGS, label: say('isi_lembar.kepala_kolom', { baris: 0 }) },
  ]
  const teks = say('isi_lembar.kepala_kolom.tanya')
  return { ...askQuestion({ tentang: 'lembar', parameter, teks, pilihan, bawaan: '' }, answers), label: teks }
}
