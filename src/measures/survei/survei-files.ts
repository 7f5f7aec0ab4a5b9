import { readFileSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import type { Act } from '../../platform/audit/act.ts'
import { renderPdf } from '../../platform/lib/formats/render-pdf.ts'
import { type Sheet, writeXlsx, XLSX_TYPE } from '../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { titleOf } from './look-survei.ts'
import type { Survei } from './published-store.ts'
import { ANSWER_COLUMNS } from './read-wawancara.ts'
import { findFrame, listBlok, listDrawn, openAddresses, type StoredBlok } from './survei-store.ts'

type Write = (act: Act, survei: Survei, blok?: number) => Promise<{ type: string; body: Buffer }>

/** What the researchers download, by name. None says what the register knows of a family. */
export const FILES = {
  'kerangka.xlsx': writeFrame,
  'cacah.pdf': printListingSheets,
  'cacah.xlsx': writeListingTable,
  'wawancara.pdf': printInterviewSheets,
  'wawancara.xlsx': writeAnswerTable,
} as const satisfies Record<string, Write>

/** The frame with the drawn areas' numbers and chances; before there is one, a row to fill in for each village. */
async function writeFrame(act: Act, survei: Survei) {
  const { frame } = await findFrame(act, survei)
  const wilayah = loadWilayah()
  const head = ['strata', 'psu', 'kode_desa', 'jumlah_keluarga', 'jatah', 'desa']
  if (frame.length === 0) {
    const villages = wilayah.children(survei.kode_kabkota).flatMap(({ kode }) => wilayah.children(kode))
    return tableOf('Kerangka', [head, ...villages.map(({ kode, nama }) => ['', '', kode, '', '', nama])])
  }
  const drawn = new Map((await listBlok(act, survei)).map((area) => [`${area.strata}\0${area.psu}`, area]))
  const rows = frame.map(({ strata, psu, kode_desa, jumlah_keluarga, jatah }) => {
    const { blok = null, peluang = null } = drawn.get(`${strata}\0${psu}`) ?? {}
    return [strata, psu, kode_desa, jumlah_keluarga, jatah, wilayah.nama(kode_desa), blok, peluang]
  })
  return tableOf('Kerangka', [[...head, 'blok', 'peluang'], ...rows])
}

async function printListingSheets(act: Act, survei: Survei) {
  const open = (await listBlok(act, survei)).filter(({ terpilih }) => !terpilih)
  const lembar = open.map((area) => ({ blok: area.blok, tempat: placeOf(area) }))
  return print('cacah.typ', act, survei, lembar)
}

async function writeListingTable(act: Act, survei: Survei) {
  const open = (await listBlok(act, survei)).filter(({ terpilih }) => !terpilih)
  const rows = open.map((area) => [area.blok, '', '', '', placeOf(area)])
  return tableOf('Cacah', [['blok', 'nomor', 'nama_kepala', 'alamat', 'tempat'], ...rows])
}

async function printInterviewSheets(act: Act, survei: Survei, blok?: number) {
  const areas = (await listBlok(act, survei)).filter((area) => area.blok === blok)
  const tempat = areas.map(placeOf).join()
  const lembar = (await listToVisit(act, survei, areas)).map(({ nomor, nama_kepala, alamat }) => {
    return { blok, nomor, nama_kepala, alamat, tempat }
  })
  return print('wawancara.typ', act, survei, lembar)
}

async function writeAnswerTable(act: Act, survei: Survei) {
  const families = await listToVisit(act, survei, await listBlok(act, survei))
  const rows = families
    .filter(({ answer }) => !answer)
    .map(({ blok, nomor, nama_kepala, alamat }) => [
      blok,
      nomor,
      nama_kepala,
      alamat,
      ...ANSWER_COLUMNS.map(() => ''),
    ])
  return tableOf('Wawancara', [['blok', 'nomor', 'nama_kepala', 'alamat', ...ANSWER_COLUMNS], ...rows])
}

async function listToVisit(act: Act, survei: Survei, areas: readonly StoredBlok[]) {
  const drawn = await listDrawn(act, survei, areas)
  const addresses = await openAddresses(
    act,
    survei,
    drawn.map((one) => one.cacah_id),
  )
  return drawn.map((one) => ({ ...one, nama_kepala: '', alamat: '', ...addresses.get(one.cacah_id) }))
}

function placeOf({ psu, kode_desa }: StoredBlok): string {
  return [psu, ...loadWilayah().path(kode_desa).slice(-2).toReversed()].join(', ')
}

async function tableOf(nama: string, rows: readonly (readonly (string | number | null)[])[]) {
  const sheet: Sheet = { nama, widths: rows[0]?.map(() => 20) ?? [], rows }
  return { type: XLSX_TYPE, body: await buffer(writeXlsx(sheet)) }
}

function print(template: string, { asal }: Act, survei: Survei, lembar: readonly object[]) {
  if (lembar.length === 0) throw new Problem('survei.tanpa_berkas')
  const { pelaksana, definisi } = survei
  const isi = JSON.stringify({
    judul: titleOf(survei),
    pelaksana,
    definisi,
    situs: asal?.origin ?? '',
    lembar,
  })
  return {
    type: 'application/pdf',
    body: renderPdf(readFileSync(new URL(template, import.meta.url), 'utf8'), { isi }),
  }
}
