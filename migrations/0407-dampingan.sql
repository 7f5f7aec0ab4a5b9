-- squawk-ignore-file ban-drop-constraint, constraint-missing-not-valid, adding-foreign-key-constraint, adding-serial-primary-key-field, ban-drop-not-null
-- A companion organisation follows its cases: consents become a history, and a coordinator reads and hands over cases.
alter table pendamping add column koordinator boolean not null default false;
grant update (koordinator) on pendamping to setara_petugas, setara_pekerja;

create or replace view pendamping_kini as
  select p.pendamping_id, p.nama, p.petugas_id, l.nama as lembaga, l.kecamatan, p.kode_kabkota, p.lembaga_id, p.koordinator
  from pendamping p join lembaga l on l.lembaga_id = p.lembaga_id
  where p.ditangguhkan is null and l.ditangguhkan is null
    and greatest(p.tanggal_kode_etik, p.mulai, l.mulai) <= (jam() at time zone 'Asia/Jakarta')::date
    and coalesce(least(p.sampai, l.sampai), 'infinity') > (jam() at time zone 'Asia/Jakarta')::date;

-- The organisation of a coordinator's session.
create function lembaga_sesi() returns uuid language sql stable parallel safe
  return nullif(current_setting('app.lembaga', true), '')::uuid;

alter table lembaga drop constraint lembaga_batas;
alter table lembaga add constraint lembaga_batas check (batas_harian between 1 and 1000) not valid;
alter table persetujuan drop constraint persetujuan_nomor_hari;
alter table persetujuan add constraint persetujuan_nomor_hari check (nomor_hari between 1 and 1000) not valid;
alter table persetujuan drop constraint persetujuan_nomor_terbuka;
alter table persetujuan add constraint persetujuan_nomor_terbuka check (nomor_terbuka between 1 and 3000) not valid;
alter table dampingan_perubahan drop constraint dampingan_perubahan_nomor;
alter table dampingan_perubahan add constraint dampingan_perubahan_nomor check (nomor_hari between 1 and 1000) not valid;

alter table persetujuan
  add column urutan smallint not null default 1, -- counts the consents of a case; the last one holds
  add column tiket text,                 -- the client's ticket; null: that of the case's maker
  add column lembaga_id uuid,            -- the consent covers this organisation
  add column pemegang_id uuid,           -- the colleague to whom the case was handed
  add column tersegel boolean,           -- she was sealed then, or her form asked for it; false: a sealing ends the consent
  add column didengar boolean not null default false, -- given with a ticket that no companion has held
  add column unggahan_id uuid,           -- the file that she came with
  add column klien_enc bytea,            -- her name and the family's size as they were typed, encrypted with her key
  add column klien_bi bytea,             -- keyed hashes, by which a file's row is known again
  add column klien_nik_bi bytea,
  add column bantuan jsonb;              -- the aid that came of the case, as her page last showed it
alter table persetujuan alter column nomor_hari drop not null;

update persetujuan p set tersegel = c.jalur = 'khusus'
from perkara c where c.perkara_id = p.perkara_id and c.kode_kabkota = p.kode_kabkota;

-- A call-back is about the consent with which a case was filed.
alter table panggilan_balik add column urutan smallint not null default 1;
alter table panggilan_balik drop constraint panggilan_persetujuan;
alter table persetujuan drop constraint persetujuan_pkey;
alter table persetujuan add constraint persetujuan_pkey primary key (perkara_id, urutan, kode_kabkota);
alter table panggilan_balik add constraint panggilan_persetujuan foreign key (perkara_id, urutan, kode_kabkota)
  references persetujuan (perkara_id, urutan, kode_kabkota);

-- `daftar`: a signed list, whose scan others share. `tiket`: given on the client's own page.
alter table persetujuan drop constraint persetujuan_cara_check;
alter table persetujuan add constraint persetujuan_cara_check check (
  cara in ('tanda_tangan', 'cap_jempol', 'rekaman_suara', 'video_isyarat', 'dua_saksi', 'daftar', 'tiket')) not valid;
alter table persetujuan drop constraint persetujuan_bukti;
alter table persetujuan add constraint persetujuan_bukti check (
  (cara = 'dua_saksi') = (saksi_enc is not null) and (cara in ('dua_saksi', 'tiket') or bukti_sidik is not null)) not valid;
-- `petugas`: an officer has sealed her.
alter table persetujuan drop constraint persetujuan_dicabut_lewat_check;
alter table persetujuan add constraint persetujuan_dicabut_lewat_check check (
  dicabut_lewat in ('tiket', 'loket', 'sms', 'telepon', 'surat', 'petugas')) not valid;
-- Only filing a case takes a place of the day.
alter table persetujuan add constraint persetujuan_tempat check (
  (nomor_hari is not null) = (urutan = 1 and cara <> 'tiket')) not valid;
alter table persetujuan add constraint persetujuan_didengar check (cara = 'tiket' or not didengar) not valid;
alter table persetujuan add constraint persetujuan_serah check (pemegang_id is null or lembaga_id is not null) not valid;

create index persetujuan_lembaga on persetujuan (lembaga_id) where lembaga_id is not null;
create index persetujuan_disegel on persetujuan (kode_kabkota) where segel = 2 and not tersegel and dicabut_pada is null;

-- A companion reads only the consents in force: her own, and as coordinator those that cover her organisation.
alter policy baca on persetujuan using (likely(dalam_lingkup(kode_kabkota, null)
  and case when not oleh_pendamping() then perkara_tampak(perkara_id)
    else (coalesce(pemegang_id, pendamping_id) = pendamping_sesi() or lembaga_id = lembaga_sesi())
      and dicabut_pada is null and sampai > (jam() at time zone 'Asia/Jakarta')::date
      and (segel < 2 or tersegel is not false) end
  and segel_tampak(segel)));
alter policy buat on persetujuan with check (
  dalam_lingkup(kode_kabkota, kode_desa) and pendamping_id = pendamping_sesi() and baru_saja(waktu) and sampai > hari
  and dicabut_pada is null and (nomor_terbuka is not null or urutan > 1) and cara <> 'tiket' and perkara_tampak(perkara_id));
-- Only the holder of a ticket consents on her own page.
create policy beri on persetujuan for insert with check (
  dalam_lingkup(kode_kabkota, kode_desa) and cara = 'tiket' and peran_sesi() in ('pembuat', 'subjek') and not oleh_pendamping()
  and perkara_tampak(perkara_id) and baru_saja(waktu) and sampai > hari and dicabut_pada is null);
create policy serahkan on persetujuan for update to setara_petugas
  using (dalam_lingkup(kode_kabkota, null) and oleh_pendamping() and lembaga_id = lembaga_sesi() and dicabut_pada is null)
  with check (oleh_pendamping() and lembaga_id = lembaga_sesi() and dicabut_pada is null);
-- The checks of all policies are alternatives, so none of them may let a companion withdraw a consent.
alter policy cabut on persetujuan with check (baru_saja(dicabut_pada) and not oleh_pendamping());
alter policy bebaskan on persetujuan with check (nomor_terbuka is null and current_user = 'setara_pekerja');
-- The system ends consents, and notes the aid.
create policy akhiri on persetujuan for update to setara_pekerja using (dicabut_pada is null)
  with check (dicabut_lewat = 'petugas' or dicabut_pada is null and bantuan is not null);
grant update (pemegang_id) on persetujuan to setara_petugas;
grant update (dicabut_pada, dicabut_lewat, bantuan, tersegel, klien_bi, klien_nik_bi) on persetujuan to setara_pekerja;

-- She told her visitor that the companion who filed her case may read its result.
alter table tiket add column boleh_baca boolean;
grant update (boleh_baca) on tiket to setara_petugas, setara_pekerja;

alter table isian drop constraint isian_jenis_check;
alter table isian add constraint isian_jenis_check check (jenis in ('usul', 'sanggah', 'aduan', 'berhenti', 'dampingan')) not valid;
