import { readFileSync } from 'node:fs'
import type { Act } from '../../../platform/audit/act.ts'
import { isProgramBantuan } from '../../../core/kepesertaan/program-bantuan.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { textOf } from '../../../platform/lib/words/words.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { formatPeriode, formatTanggal } from '../../../core/periode/calendar.ts'
import { monthOf, startOfDate } from '../../../core/periode/wib.ts'
import { currentKantor } from '../../../core/petugas/kantor-store.ts'
import { findLembar, type Lembar } from './lembar-pindah.ts'
import { findPerson, findRecord, mayOpen, openPerson } from '../open-person.ts'
import { lawAt } from '../../../core/periode/law.ts'

const TEMPLATE = readFileSync(new URL('pindah.typ', import.meta.url), 'utf8')

/** The texts of the sheet. It is in Indonesian, because an office in Indonesia reads it. */
interface LembarWords {
  hari: string
  nama_register: string
  kantor: string
  alamat: string
  pembuka: string
  orang: string[][]
  keluarga: string
}

/** What the sheet that somebody takes to their new regency says. Problems: individu.tidak_ada, pindah.tidak_ada. */
export async function readLembarWords(act: Act, individu_id: string): Promise<LembarWords> {
  const person = await findPerson(act, individu_id)
  const lembar = await findLembar(act, person)
  if (!lembar) throw new Problem('pindah.tidak_ada')
  const { nama_asal, nama_tujuan, mulai, nomor_dokumen, tanggal_dokumen, hari, keluarga } = lembar
  const [kantor] = (await currentKantor(person.kode_kabkota).execute(act.tx)).rows
  const telepon = kantor?.nomor_telepon && `Telepon ${kantor.nomor_telepon}`
  return {
    hari,
    nama_register: lawAt(startOfDate(hari)).nama_register,
    kantor: kantor?.nama ?? `Dinas Sosial ${nama_asal}`,
    alamat: [kantor?.alamat_kantor, telepon].filter(Boolean).join(' · '),
    pembuka:
      `Pindah dari ${nama_asal} ke ${nama_tujuan} sejak ${formatTanggal(mulai)}, menurut surat pindah nomor ` +
      `${nomor_dokumen} tanggal ${formatTanggal(tanggal_dokumen)}. Ini catatan kami pada ${formatTanggal(hari)}.`,
    orang: await tellPeople(act, lembar),
    keluarga:
      keluarga === null
        ? 'Sebagian keluarganya tidak ikut pindah. Bantuan untuk keluarga tetap pada mereka.'
        : `Bantuan untuk keluarga ini: ${tellAid(keluarga)}.`,
  }
}

/** A protected member of the family is named only by those who may open them. */
async function tellPeople(act: Act, { orang }: Lembar): Promise<string[][]> {
  const rows: string[][] = []
  for (const { individu_id, terdaftar_sejak, program } of orang) {
    if (!(await mayOpen(act, await findRecord(act, individu_id)))) continue
    await openPerson(act, individu_id, 'dilayani')
    const { nama_lengkap, nik } = await findFakta(act, individu_id)
    const sejak = terdaftar_sejak === null ? 'tidak tercatat' : formatPeriode(monthOf(terdaftar_sejak))
    rows.push([nama_lengkap, nik ?? 'belum ada', sejak, tellAid(program)])
  }
  return rows
}

function tellAid(codes: readonly string[]): string {
  const names = codes.map((kode) =>
    isProgramBantuan(kode) ? textOf('id', `kantor.nama_bantuan.${kode}`) : kode.replaceAll('_', ' '),
  )
  return [...new Set(names)].join(', ') || 'tidak ada yang tercatat'
}

/** The sheet as a tagged PDF. */
export function printLembar(words: LembarWords): Buffer {
  return renderPdf(TEMPLATE, { isi: JSON.stringify(words) }, startOfDate(words.hari))
}
