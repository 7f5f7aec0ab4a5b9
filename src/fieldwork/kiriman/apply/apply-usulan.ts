import { sql } from 'kysely'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { kodeOf, uuidFrom } from '../../../platform/lib/uuid.ts'
import { formatText } from '../../../platform/lib/words/words.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { insertTemuan } from '../../../benefits/verifikasi/public.ts'
import { listFieldOffers, recordTawaran } from '../../../measures/survei/tawaran.ts'
import { attempt } from '../../../core/perkara/attempt.ts'
import { holdAll } from '../bagian.ts'
import type { Applied } from '../judge-kiriman.ts'
import type { KirimanRow } from '../kiriman-store.ts'
import { type Known, matchFamily } from './match-family.ts'
import { proposeFamily } from './propose-family.ts'
import type { Kiriman } from '../protocol.ts'
import { type Read, textOf } from '../read-kiriman.ts'
import { readProposedFamily } from './read-usulan.ts'
import { titikOf } from './record-temuan.ts'

interface NewCase {
  perkara_id: string
  individu_id: string
  keluarga_id: string | null
  jalur: string
  kode_desa: string
}

/** A family that an officer met on the way, or went to with a survey's offer. Its tickets go back to the phone. */
export async function applyUsulan(act: Act, row: KirimanRow, { kiriman }: Read): Promise<Applied> {
  const applied = await attempt(act, async (): Promise<Applied> => {
    const { kode_desa, people } = readProposedFamily(kiriman)
    if (!loadWilayah().isDesa(kode_desa)) throw new Problem('sesi.di_luar_wilayah')
    requireTugas(act, kode_desa)
    const said = await closeOffer(act, row, kiriman)
    const bagian = [{ kunci: 'semua', sebab: null }]
    if (people.length === 0) return { bagian, balasan: { pesan: said } }
    const { cases, known, balasan } = await proposeFamily(act, row.terima_id, kiriman)
    const { rows } = await sql<NewCase>`
      select perkara_id, individu_id, keluarga_id, jalur, kode_desa from perkara
      where perkara_id = any (${cases}::uuid[]) and kode_kabkota = ${kode_desa.slice(0, 4)}
      order by array_position(${cases}::uuid[], perkara_id)`.execute(act.tx)
    await recordPlace(act, row, kiriman, rows)
    return { bagian, balasan, tentang: [...known, ...rows.map((one) => one.individu_id)] }
  })
  return applied instanceof Problem ? { bagian: holdAll(applied.code) } : applied
}

/** Who of the register a proposal's people may be. */
export async function findDoubtful(act: Act, { kiriman, faults }: Read): Promise<readonly Known[]> {
  const isUsulan = kiriman.sasaran.tujuan === 'usulan' || kiriman.sasaran.tujuan === 'tawaran'
  if (!isUsulan || faults.length > 0 || kiriman.anggota.length === 0) return []
  return (await matchFamily(act, readProposedFamily(kiriman))).doubtful
}

export async function lookDoubtful(act: Act, read: Read): Promise<Section> {
  const people = new Map((await findDoubtful(act, read)).map((one) => [one.individu_id, one.perkara_id]))
  const rows = [...people].map(([individu_id, perkara_id]) => [
    perkara_id === null
      ? {
          text: `Keluarga ${kodeOf(individu_id)}`,
          href: `/petugas/keluarga/${individu_id}?keperluan=diperbaiki`,
        }
      : { text: `Usulan ${kodeOf(perkara_id)}`, href: `/petugas/kasus/${perkara_id}` },
    'Bila orangnya sama, sisihkan kiriman ini, atau kembalikan supaya namanya dibetulkan. Bila lain, terapkan.',
  ])
  return { title: 'Mungkin sudah diusulkan', rows }
}

/** An offer that has ended meanwhile stops no proposal. Returns what to tell the officer. */
async function closeOffer(act: Act, row: KirimanRow, { sasaran, jawaban }: Kiriman): Promise<string[]> {
  if (sasaran.tujuan !== 'tawaran') return []
  const offers = await listFieldOffers(act, [sasaran.kode_wilayah], 0)
  const offer = offers.find(({ tugas_id }) => tugas_id === sasaran.tawaran_id)
  if (!offer) return ['Tawaran ini sudah ditutup sebelum kiriman tiba, jadi hasilnya tidak diubah.']
  const input = {
    peristiwa_id: uuidFrom(row.terima_id, 'tawaran'),
    tawaran_id: offer.cacah_id,
    hasil_tawaran: textOf(jawaban, 'hasil_tawaran'),
  }
  await recordTawaran.call(act, input)
  return []
}

/** For the colleague who visits. Nobody on the special path is to be found by a place, nor by that of her household. */
async function recordPlace(
  act: Act,
  { terima_id, petugas_id }: KirimanRow,
  { jawaban, tanggal }: Kiriman,
  cases: readonly NewCase[],
): Promise<void> {
  const [first] = cases
  const titik = titikOf(jawaban)
  if (!first || titik === null || cases.some(({ jalur }) => jalur === 'khusus')) return
  const { keluarga_id, kode_desa } = first
  const judul = formatText('id', 'kantor.tujuan_kiriman.usulan')
  await insertTemuan(act, {
    terima_id,
    keluarga_id,
    perkara: cases.map((one) => one.perkara_id),
    petugas_id,
    tanggal: [tanggal, todayOf(act)].toSorted()[0] ?? tanggal,
    kode_desa,
    isi: { judul, rekomendasi: null, titik, rincian: [], anggota: {}, foto: 0, lampiran: null },
  })
}
