-- squawk-ignore-file require-concurrent-index-creation
-- The insert reads the register through, and holds up no reader or writer.
set local statement_timeout = '15min';

-- Earlier versions noted a listing under the file whose job ran first, and not at all for that file's own people. It is noted
-- under each file that caused it, so that it ends with that file. A wrong note may stay: who has aid by another file is listed again.
insert into impor_jejak (impor_id, hal, individu_id, kode_kabkota)
select distinct f.impor_id, 'penerima', i.individu_id, f.kode_kabkota
from (
  select p.bundel_id as impor_id, coalesce(b.individu_id, a.individu_id) as individu_id,
    to_char(b.tanggal_sumber, 'YYYY-MM') as sejak, b.kode_kabkota
  from kepesertaan b
  join catatan_putusan p on p.catatan_id = b.catatan_id and p.kode_kabkota = b.kode_kabkota and p.diterima
  left join anggota_keluarga a on a.keluarga_id = b.keluarga_id and a.kode_kabkota = b.kode_kabkota and a.sampai is null
  where b.status = 'ikut' and b.sumber = 'impor' and b.program in ('BPNT', 'PKH', 'PBI')
  union all
  select impor_id, individu_id, null, kode_kabkota from impor_jejak where hal = 'anggota') s
join impor f on f.impor_id = s.impor_id and f.kode_kabkota = s.kode_kabkota and f.tahap = 'selesai'
join individu i on i.individu_id = s.individu_id and i.kode_kabkota = s.kode_kabkota
-- the file that has claimed the listing
join (
  select j.impor_id, j.individu_id, j.kode_kabkota from impor_jejak j where j.hal = 'penerima'
  union all
  select m.impor_id, o.individu_id, o.kode_kabkota from impor m
  join individu o on o.kode_kabkota = m.kode_kabkota and left(o.individu_id::text, 6) = left(encode(m.sidik_bi, 'hex'), 6)
  where m.tujuan = 'register' and m.berjejak and m.terdaftar_sejak is null) c
  on c.individu_id = s.individu_id and c.kode_kabkota = s.kode_kabkota and c.impor_id <> s.impor_id
-- its job ran when it was stored, and when its aid was confirmed
join (
  select m.impor_id, greatest(max(m.selesai_at), max(p.waktu)) as waktu, m.kode_kabkota from impor m
  left join catatan_putusan p on p.bundel_id = m.impor_id and p.kode_kabkota = m.kode_kabkota and p.diterima
  group by m.impor_id, m.kode_kabkota) r on r.impor_id = c.impor_id and r.kode_kabkota = c.kode_kabkota
where r.waktu >= f.selesai_at and i.terdaftar_sejak = coalesce(s.sejak, i.terdaftar_sejak)
  and left(i.individu_id::text, 6) <> left(encode(f.sidik_bi, 'hex'), 6)
  -- only an installation that has run without the ministry needs to be read through
  and exists (select pihak from pihak_luar where pihak = 'kementerian' union all select hal from impor_jejak where hal = 'penerima')
  -- whom the ministry has listed stays listed
  and not exists (select from impor_jejak t
    where t.individu_id = i.individu_id and t.kode_kabkota = i.kode_kabkota and t.hal = 'terdaftar')
  and not exists (select from jawaban_butir t
    where t.individu_id = i.individu_id and t.kode_kabkota = i.kode_kabkota and t.efek in ('masuk', 'terdaftar'))
  and not exists (select from penetapan_butir t where t.individu_id = i.individu_id and t.kode_kabkota = i.kode_kabkota
    and t.periode = i.terdaftar_sejak and t.alasan = 'dtks.ditetapkan')
on conflict do nothing;
set local statement_timeout = '60s';

-- The few families that have their aid from a split, for its review.
create index if not exists kepesertaan_pecah on kepesertaan (kode_kabkota) where sumber = 'keluarga_asal';
