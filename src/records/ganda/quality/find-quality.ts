import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { OpenModel } from '../../linkage/score-online.ts'
import { findDipakaiSejak } from '../model-store.ts'
import { type Counts, type LevelCounts, measure, edgesOf, type Ukuran } from './quality.ts'

/** Quality figures of one model, and the number of pairs that are not included. */
export interface UkuranModel extends Ukuran {
  model: string
  /** Null when this model has not scored anything yet. */
  dipakai_sejak: Date | null
  /** Judged pairs that were scored by other models. */
  model_lain: number
}

/**
 * Measures how good the model is, from the judgements within the session's scope: precision by score band, recall
 * from the random sample, and changes since the training. The judgements are the labels; there is no separate label
 * data. Only pairs scored by this model are included, because the scores of different models can't be compared. Pairs
 * across two regencies are not included, because they are found in another way and have no sample below the
 * threshold.
 */
export async function findUkuran(
  act: Act,
  { model, nama }: Pick<OpenModel, 'model' | 'nama'>,
): Promise<UkuranModel> {
  const ambang = Math.fround(model.ambang) // the database stores scores in 32 bits
  const edges = edgesOf(ambang)
  const hitungan = await sql<Counts>`
    select width_bucket(bobot, ${edges}::real[]) as pita, benih is not null as contoh,
      count(*)::int as jumlah,
      count(*) filter (where status = 'sama')::int as sama,
      count(*) filter (where status = 'beda')::int as beda,
      count(*) filter (where status = 'ragu')::int as ragu,
      coalesce(sum(1 / (1 + exp(-ln(2) * least(bobot, 60))))
        filter (where status in ('sama', 'beda')), 0)::float8 as harapan
    from pasangan
    where model = ${nama} and not lintas
    group by 1, 2`.execute(act.tx)
  const taraf = await sql<LevelCounts>`
    select t.key as bidang, t.value as taraf, count(*)::int as jumlah
    from pasangan p, jsonb_each_text(p.taraf) t
    where p.model = ${nama} and not p.lintas and p.bobot >= ${ambang}::real group by 1, 2`.execute(act.tx)
  // the newest draw of each regency says how many pairs the sample represents
  const drawn = await sql<{ kelompok: number | null }>`
    select sum(kelompok)::int as kelompok from (
      select distinct on (kode_kabkota) kelompok from pasangan
      where model = ${nama} and benih is not null order by kode_kabkota, created_at desc) c`.execute(act.tx)
  const shares = new Map(
    model.bidang.map(({ kolom, taraf: levels }) => [
      kolom,
      new Map(Object.entries(levels).map(([name, { m }]) => [name, m])),
    ]),
  )
  const kelompok = drawn.rows[0]?.kelompok ?? null
  const others = await sql<{ jumlah: number }>`
    select count(*)::int as jumlah from pasangan
    where model <> ${nama} and not lintas and status in ('sama', 'beda')`.execute(act.tx)
  return {
    ...measure(hitungan.rows, taraf.rows, { ambang, taraf: shares }, kelompok),
    model: nama,
    dipakai_sejak: await findDipakaiSejak(act, nama),
    model_lain: others.rows[0]?.jumlah ?? 0,
  }
}
