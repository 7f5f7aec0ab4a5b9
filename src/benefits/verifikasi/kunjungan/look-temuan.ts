import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say, sayCode } from '../../../platform/lib/language.ts'
import { isPoor } from '../../../platform/lib/fields/position.ts'
import { textOf } from '../../../platform/lib/words/words.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import type { Cell, Section, Tone } from '../../../core/perkara/look.ts'
import { DECIDERS } from '../../../intake/usulan/public.ts'
import { createPositionCell } from './position-cell.ts'
import { findAbsent } from './tindak-lanjut-store.ts'
import { findTemuan, findWhereabouts, type Temuan, type TitikRumah } from './temuan-store.ts'
import { KRITERIA_262 } from '../../../core/penduduk/keluarga/keluarga.ts'
import { formatKriteria } from '../../../records/individu/public.ts'

const TONES: Readonly<Record<string, Tone>> = { layak: 'good', tidak_layak: 'bad', ragu: 'warn' }

/** What visits found about a person's family, for who decides. Of the members, only this person is shown. */
export async function lookTemuan(
  act: Act,
  about: { individu_id: string | null; keluarga_id: string | null; perkara_id?: string; kode_desa: string },
): Promise<(Section & { tanggal: string })[]> {
  if (!DECIDERS.includes(act.actor.peran)) return []
  const sections: (Section & { tanggal: string })[] = []
  const all = await findTemuan(act, about)
  const isAbsent = all.length > 0 && (await findAbsent(act, [about.individu_id ?? []].flat())).size > 0
  for (const temuan of all) {
    const { terima_id, tanggal, kode_desa, isi } = temuan
    // the advice is about who lives there
    const isAdvised = !isAbsent && findWhereabouts(isi, about.individu_id) === undefined
    const rows = [
      ...tellTemuan(isAdvised ? temuan : { ...temuan, isi: { ...isi, rekomendasi: null } }),
      ...(await lookFotoKiriman(act, { terima_id, kode_kabkota: kode_desa.slice(0, 4) }, isi.foto)),
      ...(isi.anggota[about.individu_id ?? ''] ?? []),
      ...isi.rincian.map(restateCriterion),
    ]
    // an earlier visit that advised otherwise is evidence too
    const isRepeated = temuan !== all[0] && isi.rekomendasi === all[0]?.isi.rekomendasi
    sections.push({
      title: `${sayJudul(isi.judul)}, ${formatTanggal(tanggal)}`,
      tanggal,
      rows,
      lead: isRepeated ? 'background' : isAdvised ? 'finding' : 'matter',
    })
  }
  return sections
}

/** "1 dari 3", and the photos that have arrived with what each shows. */
export async function lookFotoKiriman(
  { tx }: Act,
  { terima_id, kode_kabkota }: { terima_id: string; kode_kabkota: string },
  announced: number,
): Promise<Cell[][]> {
  const { rows } = await sql<{ foto_id: string; label: string; rusak: boolean; isAda: boolean }>`
    select foto_id, keterangan as label, rusak, isi_enc is not null as "isAda" from kiriman_foto
    where terima_id = ${terima_id} and kode_kabkota = ${kode_kabkota} order by waktu, keterangan`.execute(tx)
  const pictures = rows.map(({ foto_id, label, rusak, isAda }): Cell[] => {
    const href = `/petugas/kiriman/foto/${foto_id}`
    if (isAda) return [label, { text: label, href, image: `${href}?kecil=ya` }]
    return [label, rusak ? say('lihat_verifikasi.bukan_gambar') : say('sebutan.gambarnya_sudah_dihapus')]
  })
  return announced === 0
    ? pictures
    : [
        [
          say('lihat_verifikasi.foto'),
          say('lihat_verifikasi.foto_sampai', { jumlah: rows.length, semua: announced }),
        ],
        ...pictures,
      ]
}

/** Attached work keeps its criteria as the visit's Indonesian questions, each with a yes or no. */
function restateCriterion([question, answer]: readonly [string, string]): Cell[] {
  const kode = KRITERIA_262.find((one) => textOf('id', `kantor.isi_kolom.${one}`) === question)
  if (!kode || !['Ya', 'Tidak'].includes(answer)) return [question, answer]
  return [formatKriteria(kode, null), formatKriteria(kode, answer === 'Ya')]
}

function tellTemuan({ oleh, isi: { rekomendasi, titik, lampiran } }: Temuan): Cell[][] {
  const rows: Cell[][] = [[say('label.oleh'), oleh]]
  if (lampiran !== null) rows.push([say('lihat_verifikasi.ditahan_lalu_dilampirkan'), lampiran])
  if (rekomendasi !== null)
    rows.push([
      say('lihat_verifikasi.rekomendasi'),
      { text: '', tag: sayCode(rekomendasi), tone: TONES[rekomendasi] ?? 'info' },
    ])
  if (titik !== null) rows.push(tellTitik(titik))
  return rows
}

function tellTitik(titik: TitikRumah): Cell[] {
  const label = titik.isTepat ? say('lihat_verifikasi.letak_tepat') : say('lihat_verifikasi.letak_kasar')
  return [isPoor(titik) ? say('label.di_sekitar') : label, createPositionCell(titik)]
}

/** A finding stores the purpose of its visit as an Indonesian text. */
function sayJudul(judul: string): string {
  const purposes = ['kunjungan', 'wawancara', 'cacah', 'bencana', 'usulan'] as const
  const tujuan = purposes.find((one) => textOf('id', `kantor.tujuan_kiriman.${one}`) === judul)
  return tujuan ? say(`tujuan_kiriman.${tujuan}`) : judul
}
