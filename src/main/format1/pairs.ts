import { sql } from 'kysely'
import { copy, type Part } from './part.ts'

/** Today undoing a merge is a judgement too, which follows the one that caused the merge. */
const JUDGEMENTS = `(
  select *, row_number() over (partition by pasangan_id order by lama, putusan = 'lepas')::int as urutan from (
    select pasangan_id, urutan as lama, telaah_id, putusan, petugas_pertama, catatan_enc, petugas_id, peran, waktu, kode_kabkota
    from telaah
    union all
    select pasangan_id, urutan, penggabungan_id, 'lepas', null, null, dilepas_oleh, (
        select max(g.peran) from penugasan g where g.petugas_id = m.dilepas_oleh and g.peran in ('verifikator', 'pusdatin')
          and (starts_with(m.kode_kabkota, g.kode_wilayah) or starts_with(g.kode_wilayah, m.kode_kabkota))),
      dilepas_pada, kode_kabkota
    from penggabungan m where dilepas_pada is not null) t) t`

/** Records that may be one person, what officers said about them, and the merges. */
export const PAIRS: readonly Part[] = [
  copy({ nama: 'model pemadanan', from: 'model_pemadanan', into: 'model_pemadanan' }),
  copy({
    nama: 'pasangan yang mungkin ganda',
    from: 'pasangan',
    into: 'pasangan',
    select: `select pasangan_id, individu_id, individu_id_lain, case when asal = 'nik' then asal else 'ganda' end as asal, bobot, model,
        taraf, c.peluang, c.kelompok, c.benih, p.created_at, kode_kabkota_lain, kode_kabkota
      from pasangan p left join pasangan_contoh c using (pasangan_id, kode_kabkota)`,
  }),
  {
    nama: 'pasangan yang diundi',
    table: 'pasangan_contoh',
    before: 'pasangan_contoh',
    after: 'pasangan where peluang is not null',
    write: async () => {},
  },
  copy({
    nama: 'telaah pasangan',
    from: 'telaah',
    into: 'telaah',
    after: `telaah where putusan <> 'lepas'`,
    select: `select pasangan_id, t.urutan, telaah_id, telaah_id as _id, p.individu_id as _subject, putusan, petugas_pertama, catatan_enc,
        p.kode_kabkota_lain is not null as lintas, petugas_id, peran, waktu, kode_kabkota
      from ${JUDGEMENTS} join pasangan p using (pasangan_id, kode_kabkota) order by pasangan_id, t.urutan`,
    sealed: { catatan_enc: 'catatan_enc' },
    isSigned: true,
    finish: ({ act }) =>
      sql`update pasangan p set urutan = t.urutan, status = t.hasil
        from (select distinct on (pasangan_id, kode_kabkota) * from telaah order by pasangan_id, kode_kabkota, urutan desc) t
        where t.pasangan_id = p.pasangan_id and t.kode_kabkota = p.kode_kabkota`.execute(act.tx),
  }),
  copy({
    nama: 'penggabungan',
    from: 'penggabungan',
    into: 'penggabungan',
    select: `select m.penggabungan_id, m.pasangan_id, m.individu_id, m.individu_id_tujuan, t.urutan, m.ikut_tersegel, m.versi_tersegel,
        case when m.dilepas_pada is not null then t.urutan + 1 end as urutan_lepas, m.kode_kabkota
      from penggabungan m join ${JUDGEMENTS} on t.telaah_id = m.telaah_id`,
    finish: ({ act }) =>
      sql`update individu i set penggabungan_id = m.penggabungan_id, digabung_ke = m.individu_id_tujuan from penggabungan m
        where m.individu_id = i.individu_id and m.kode_kabkota = i.kode_kabkota and m.urutan_lepas is null`.execute(
        act.tx,
      ),
  }),
  copy({
    nama: 'tugas antardaerah',
    from: 'tugas_lintas',
    into: 'tugas_lintas',
    select: `select l.*, case when l.individu_id = p.individu_id then p.individu_id_lain else p.individu_id end as individu_id_lain,
        case when p.status in ('sama', 'beda') then p.status else 'terbuka' end as status,
        (select max(t.waktu) from telaah t where t.pasangan_id = p.pasangan_id and p.status = 'sama') as diputuskan
      from tugas_lintas l join pasangan p using (pasangan_id)`,
  }),
  copy({ nama: 'jawaban antardaerah', from: 'lintas_keterangan', into: 'lintas_keterangan', isSigned: true }),
]
