-- What the data protection officer found about an officer who opened people's data. It is a task: it belongs to a role of the
-- region, has a last day, and is closed once. The officer whom it is about neither reads nor closes it. It holds no citizen's data.
create table temuan_bukaan (
  temuan_bukaan_id uuid not null,
  tentang_id uuid not null references petugas (petugas_id),
  petugas_id uuid not null references petugas (petugas_id),
  temuan text not null check (temuan in ('terlalu_banyak', 'tanpa_tugas', 'disebarkan', 'akun_dipakai')),
  hari date not null,                    -- when the data were opened
  lihat_id uuid,                         -- the audit entry of the look-up that led to it; only that names the person
  pemilik text not null check (pemilik in ('kepala_opd', 'pengawas', 'admin_kabkota', 'dpo', 'pusdatin')),
  tenggat date not null,
  waktu timestamptz not null default jam(),
  ditutup_oleh uuid references petugas (petugas_id),
  ditutup_pada timestamptz,
  hasil text check (hasil in ('ditegur', 'diakhiri', 'diteruskan', 'wajar')),
  dasar text,                            -- the number of the letter or minutes
  kode_kabkota text not null,
  primary key (temuan_bukaan_id, kode_kabkota),
  check (num_nulls(ditutup_oleh, ditutup_pada, hasil, dasar) in (0, 4)),
  constraint temuan_bukaan_orang_lain check (tentang_id <> petugas_id and tentang_id <> ditutup_oleh)
);
select sebar('temuan_bukaan', 'kode_kabkota');

alter table temuan_bukaan enable row level security;
create policy baca on temuan_bukaan for select using (dalam_lingkup(kode_kabkota, null)
  and tentang_id is distinct from petugas_sesi() and peran_sesi() in (pemilik, 'dpo', 'auditor', 'pusdatin'));
create policy buat on temuan_bukaan for insert with check (dalam_lingkup(kode_kabkota, null)
  and petugas_id = petugas_sesi() and peran_sesi() in ('dpo', 'pusdatin') and baru_saja(waktu) and ditutup_pada is null);
create policy tutup on temuan_bukaan for update using (dalam_lingkup(kode_kabkota, null) and ditutup_pada is null)
  with check (pemilik = peran_sesi() and ditutup_oleh = petugas_sesi() and baru_saja(ditutup_pada));
grant select, insert, update (ditutup_oleh, ditutup_pada, hasil, dasar) on temuan_bukaan to setara_petugas, setara_nasional;
