-- More acts of one officer get a note for a second human (src/core/penduduk/catatan-bantuan.ts names the kinds).
-- The new columns are empty in every stored row, and no stored row is of a new kind.
-- squawk-ignore-file ban-drop-constraint, constraint-missing-not-valid, require-concurrent-index-creation

alter table catatan_bantuan add column tujuan_id uuid; -- 'pisah': the record that it had been merged into
create index catatan_bantuan_tujuan on catatan_bantuan (tujuan_id) where tujuan_id is not null;
alter table catatan_bantuan drop constraint catatan_bantuan_jenis_check;
alter table catatan_bantuan add constraint catatan_bantuan_jenis_check check (jenis in ('petugas', 'impor', 'pembayaran', 'bpjs',
  'penerima', 'identitas', 'lama', 'hidup', 'pisah', 'pulih', 'kelahiran', 'reaktivasi', 'batal_lahir', 'jawaban_aktif',
  'jawaban_nonaktif', 'segel')) not valid;
alter table catatan_bantuan drop constraint catatan_bantuan_utuh;
alter table catatan_bantuan add constraint catatan_bantuan_utuh check ((jenis = 'penerima') = (keluarga_id is not null)
  and (jenis = 'identitas') = (versi is not null) and (jenis = 'pisah') = (tujuan_id is not null)
  and (jenis in ('impor', 'pembayaran', 'bpjs', 'lama')) = (individu_id is null)) not valid;
-- A note without facts only holds something back or shows it, so any account's act must leave one.
alter table catatan_bantuan drop constraint catatan_bantuan_diakui;
alter table catatan_bantuan add constraint catatan_bantuan_diakui
  check (jenis not in ('petugas', 'impor', 'pembayaran', 'bpjs', 'lama') or diakui_sesi()) not valid;

-- A refusal would end nothing here, and would only take the note off the page.
alter table catatan_putusan add constraint catatan_tak_ditolak
  check (diterima or jenis not in ('hidup', 'pisah', 'pulih', 'kelahiran', 'reaktivasi', 'segel')) not valid;

-- The report came while the person's own "I am alive" was open, and completes no proof of the death.
alter table kematian_keterangan add column ditahan boolean not null default false;
