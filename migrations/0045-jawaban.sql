-- The answer of a ministry that is not on this installation: a file, or one person's answer typed from its screen. It is
-- compared with the register first. Two officers record exactly those differences, and a job carries them out.

create table jawaban_kementerian (
  jawaban_id uuid not null,
  -- 'lengkap': the whole list of a region; 'sebagian': answers about some people; 'satu': typed for one person
  cakupan text not null check (cakupan in ('lengkap', 'sebagian', 'satu')),
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  kode_wilayah text not null,
  tanggal date not null,                 -- the day on which it was true at the ministry
  berkas text,                           -- its name in the file store, the same for the same bytes
  tahap text not null default 'dibandingkan'
    check (tahap in ('dibandingkan', 'gagal', 'siap', 'dicatat', 'selesai', 'ditarik', 'batal')),
  galat text,                            -- why it can't be read: a key of the officers' words
  ringkasan jsonb,                       -- counts and warnings; nothing about a person
  jumlah integer not null default 0,     -- of its rows in jawaban_butir
  urutan_dilihat integer,                -- the last change by an answer that the comparison saw
  urutan integer,                        -- its place among these changes: when it was recorded, later when it was taken back
  versi text,                            -- of the deciles that it stores
  kursor integer not null default 0,     -- how many of its rows were carried out, or undone
  pencatatan_id uuid,
  pembatal_id uuid,                      -- the record of the taking back
  dicatat_pada timestamptz,
  petugas_id uuid not null,              -- who sent it
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (jawaban_id, kode_kabkota),
  constraint jawaban_wilayah check (starts_with(kode_wilayah, kode_kabkota)),
  constraint jawaban_berkas check ((cakupan = 'satu') = (berkas is null)),
  constraint jawaban_urutan unique (urutan, kode_kabkota),
  constraint jawaban_tercatat check (
    num_nulls(pencatatan_id, urutan, versi, dicatat_pada) = case when tahap in ('dibandingkan', 'gagal', 'siap') then 4 else 0 end
    and (tahap in ('ditarik', 'batal')) = (pembatal_id is not null)),
  constraint jawaban_pencatatan foreign key (pencatatan_id, kode_kabkota) references pencatatan (pencatatan_id, kode_kabkota),
  constraint jawaban_pembatal foreign key (pembatal_id, kode_kabkota) references pencatatan (pencatatan_id, kode_kabkota)
);
select sebar('jawaban_kementerian', 'kode_kabkota');
create unique index jawaban_sekali on jawaban_kementerian (berkas, cakupan, program, kode_wilayah, tanggal, kode_kabkota)
  where tahap in ('dicatat', 'selesai');

-- One difference between an answer and the register. What is the same in a whole list has no row.
create table jawaban_butir (
  jawaban_id uuid not null,
  nomor integer not null,
  efek text not null,                    -- src/jawaban/efek.ts
  baris integer,                         -- in the file; null: the person is absent from it
  individu_id uuid,
  keluarga_id uuid,
  unit_id uuid,                          -- who receives: the family or the person, as the programme says
  perkara_id uuid,
  semula text,                           -- before: the month of registration, the decile
  menjadi text,                          -- after: the status of the case, the decile
  kata_enc bytea,                        -- the ministry's words, under the person's key
  kode_desa text,
  ditutup_oleh uuid,                     -- a task: who said that it is done
  ditutup_pada timestamptz,
  kode_kabkota text not null,
  primary key (jawaban_id, nomor, kode_kabkota),
  constraint butir_jawaban foreign key (jawaban_id, kode_kabkota) references jawaban_kementerian (jawaban_id, kode_kabkota),
  constraint butir_ditutup check ((ditutup_oleh is null) = (ditutup_pada is null))
);
select sebar('jawaban_butir', 'kode_kabkota');
create index jawaban_butir_efek on jawaban_butir (efek, jawaban_id, nomor);
create index jawaban_butir_unit on jawaban_butir (unit_id) where unit_id is not null;

alter table jawaban_kementerian enable row level security;
create policy baca on jawaban_kementerian for select using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('verifikator', 'kepala_opd', 'admin_kabkota', 'sistem'));
create policy buat on jawaban_kementerian for insert with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'verifikator' and petugas_id = petugas_sesi() and baru_saja(waktu)
  and tahap = 'dibandingkan');
-- A verifikator only ends the comparison. Recording and taking back are the head's.
create policy ubah on jawaban_kementerian for update
  using (dalam_lingkup(kode_kabkota, null) and (current_user = 'setara_pekerja' and peran_sesi() = 'sistem'
    or peran_sesi() = 'verifikator' and tahap = 'dibandingkan' or peran_sesi() = 'kepala_opd' and tahap in ('siap', 'selesai')))
  with check (dalam_lingkup(kode_kabkota, null) and (current_user = 'setara_pekerja'
    or peran_sesi() = 'verifikator' and tahap = 'siap' or peran_sesi() = 'kepala_opd' and tahap in ('dicatat', 'ditarik')));
alter table jawaban_butir enable row level security;
create policy baca on jawaban_butir for select using (
  dalam_lingkup(kode_kabkota, kode_desa) and peran_sesi() in ('verifikator', 'kepala_opd', 'sistem'));
create policy buat on jawaban_butir for insert with check (
  dalam_lingkup(kode_kabkota, kode_desa) and peran_sesi() in ('verifikator', 'sistem') and ditutup_oleh is null);
create policy tutup on jawaban_butir for update
  using (dalam_lingkup(kode_kabkota, kode_desa) and peran_sesi() in ('verifikator', 'kepala_opd') and ditutup_oleh is null)
  with check (ditutup_oleh = petugas_sesi() and baru_saja(ditutup_pada));
grant select, insert on jawaban_kementerian, jawaban_butir to setara_petugas;
grant select on jawaban_kementerian to setara_pekerja;
grant select, insert on jawaban_butir to setara_pekerja;
grant update (tahap, ringkasan, jumlah, urutan_dilihat, urutan, versi, kursor, pencatatan_id, pembatal_id, dicatat_pada)
  on jawaban_kementerian to setara_petugas;
grant update (tahap, galat, ringkasan, jumlah, urutan_dilihat, kursor) on jawaban_kementerian to setara_pekerja;
grant update (ditutup_oleh, ditutup_pada) on jawaban_butir to setara_petugas;

-- No role of a regency may change who is in the register, or remove a decile. This function does both for it, and only as
-- the rows of an answer say that two officers have recorded, or taken back.
create function ikuti_jawaban(jawaban uuid, kabkota text, sesudah integer, sampai integer) returns void
  language plpgsql security definer set search_path = pg_catalog, public as $$
declare
  j record;
begin
  select k.tahap, k.program, k.versi, k.jumlah, k.dicatat_pada, to_char(k.tanggal, 'YYYY-MM') as bulan into j from public.jawaban_kementerian k
  where k.jawaban_id = jawaban and k.kode_kabkota = kabkota and k.tahap in ('dicatat', 'ditarik');
  if not found then
    return;
  end if;
  update public.individu i set terdaftar_sejak = case
      when j.tahap = 'ditarik' then b.semula when b.efek in ('masuk', 'terdaftar') then coalesce(i.terdaftar_sejak, j.bulan) end
  from public.jawaban_butir b
  where b.jawaban_id = jawaban and b.kode_kabkota = kabkota and b.nomor > sesudah and b.nomor <= least(sampai, j.jumlah)
    and (b.efek = 'terdaftar' or j.program = 'DTKS' and b.efek in ('masuk', 'berhenti', 'hilang'))
    and i.individu_id = b.individu_id and i.kode_kabkota = b.kode_kabkota and i.batal_id is null
    -- a later answer about another of their programmes found them registered, and so stored nothing
    and not (j.tahap = 'ditarik' and b.semula is null and exists (
      select from public.kepesertaan f
      join public.jawaban_kementerian l on l.program = f.program and l.kode_kabkota = f.kode_kabkota
      where f.kode_kabkota = b.kode_kabkota and (f.individu_id = b.individu_id or f.keluarga_id = b.keluarga_id)
        and f.status = 'ikut' and l.program <> j.program and l.tahap = 'selesai' and l.dicatat_pada > j.dicatat_pada
        and (f.pencatatan_id = l.pencatatan_id or l.cakupan = 'lengkap' and starts_with(b.kode_desa, l.kode_wilayah))));
  if j.tahap = 'ditarik' and sesudah = 0 then
    delete from public.desil d where d.kode_kabkota = kabkota and d.sumber = 'kementerian' and d.versi = j.versi;
  end if;
end $$;
revoke execute on function ikuti_jawaban(uuid, text, integer, integer) from public;
grant execute on function ikuti_jawaban(uuid, text, integer, integer) to setara_pekerja;
