-- Seals whom the register first met through the special path, and the children of all who are sealed, and gives the
-- stored rows their `segel`. The name stays in the person's ciphertext, so this needs no key. Somebody whose protection
-- two officers have ended stays as she is.
do $$
declare
  baru uuid[];
  mereka uuid[] := '{}';
  daerah text;
  orang uuid[];
  tujuan uuid[];
  anak record;
  asal record;
  sidik bytea;
begin
  -- A form enters its person, her family and her case in one transaction, and so within a second.
  baru := array(select i.individu_id from perkara p
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where right(p.jalur, 6) = 'khusus' and p.akar_id = p.perkara_id and p.kanal <> 'sistem'
      and p.jenis in ('usulan', 'pelayanan') and i.created_at > p.created_at - interval '1 second'
      and not exists (select from perlindungan s
        where s.individu_id = i.individu_id and s.kode_kabkota = i.kode_kabkota and s.arah = 'biasa'));
  if cardinality(baru) > 0 then
    -- those who were entered with her, or were first met in that household since
    baru := baru || array(select m.individu_id from individu i
      join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota
      join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
      join anggota_keluarga b on b.keluarga_id = k.keluarga_id and b.kode_kabkota = k.kode_kabkota
      join individu m on m.individu_id = b.individu_id and m.kode_kabkota = b.kode_kabkota
      where i.individu_id = any (baru) and abs(extract(epoch from k.created_at - i.created_at)) < 1
        and m.created_at > i.created_at - interval '1 second'
        and b.dari <= (m.created_at at time zone 'Asia/Jakarta')::date);
  end if;
  -- their other records: merged ones, and those that a move made in another regency (uuidFrom() in carry-out-pindah.ts)
  while cardinality(baru) > 0 loop
    mereka := mereka || baru;
    tujuan := array(select encode(set_byte(set_byte(h.b, 6, get_byte(h.b, 6) & 15 | 128), 8, get_byte(h.b, 8) & 63 | 128), 'hex')::uuid
      from (select substring(sha256(decode('pindah\000' || i.pindah_id || '\000' || i.individu_id || '\000', 'escape')) for 16) as b
        from individu i where i.individu_id = any (baru) and i.pindah_id is not null) h);
    tujuan := tujuan || array(select i.digabung_ke from individu i where i.individu_id = any (baru) and i.digabung_ke is not null);
    tujuan := tujuan || array(select i.individu_id from individu i where i.digabung_ke = any (baru));
    baru := array(select distinct t from unnest(tujuan) as t where t <> all (mereka));
  end loop;
  orang := array(select s.individu_id from perlindungan s where s.arah = 'biasa');
  update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null, lahir_nama_bi = null
  where individu_id = any (mereka) and individu_id <> all (orang) and protection_level = 'biasa';

  -- Children as findChildren() has them: `a` is the parent's place in the family, `b` the child's. Erasure also seals.
  mereka := '{}';
  for anak in select coalesce(m.digabung_ke, m.individu_id) as id, coalesce(i.digabung_ke, i.individu_id) as induk,
        i.kode_kabkota, a.keluarga_id, a.individu_id, a.hubungan_keluarga as sendiri, b.hubungan_keluarga as hubungan
      from individu i
      join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
      join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota and b.sampai is null
      join individu m on m.individu_id = b.individu_id and m.kode_kabkota = b.kode_kabkota
      where i.protection_level = 'tersegel' and exists (select from keys.subject_key k
          where k.subject_id = i.individu_id and k.kode_kabkota = i.kode_kabkota)
        and m.protection_level = 'biasa' and m.individu_id <> all (orang)
        and (b.hubungan_keluarga is null or (coalesce(a.hubungan_keluarga, 1), b.hubungan_keluarga)
          in ((1, 4), (2, 4), (3, 4), (4, 6), (5, 6), (7, 1), (8, 2), (8, 3)))
        and case when m.tanggal_lahir is null then b.hubungan_keluarga is not null
          else m.tanggal_lahir + interval '18 years' > (jam() at time zone 'Asia/Jakarta')::date
            and coalesce(m.tanggal_lahir >= i.tanggal_lahir + interval '12 years', true) end loop
    -- a grandchild is hers only where no other couple of her generation lives
    continue when anak.hubungan = 6 and (select count(*) > 1 or bool_or(s.hubungan_keluarga = anak.sendiri)
      from anggota_keluarga s where s.keluarga_id = anak.keluarga_id and s.kode_kabkota = anak.kode_kabkota
        and s.sampai is null and s.hubungan_keluarga in (4, 5) and s.individu_id <> anak.individu_id);
    mereka := mereka || anak.id;
    -- Her sealing now covers the child (coveredIdOf()): who sealed her opens its page, and it ends with hers.
    for asal in select s.* from perlindungan s join individu i on i.individu_id = s.individu_id and i.kode_kabkota = s.kode_kabkota
        where s.kode_kabkota = anak.kode_kabkota and anak.induk in (i.individu_id, i.digabung_ke) and s.arah = 'tersegel'
        order by s.waktu desc limit 1 loop
      sidik := substring(sha256(decode('perlindungan\000' || asal.perlindungan_id || '\000' || anak.id || '\000', 'escape')) for 16);
      sidik := set_byte(set_byte(sidik, 6, get_byte(sidik, 6) & 15 | 128), 8, get_byte(sidik, 8) & 63 | 128);
      insert into perlindungan (perlindungan_id, individu_id, arah, diminta_oleh, petugas_id, peran, tugas, waktu, kode_kabkota)
      values (encode(sidik, 'hex')::uuid, anak.id, 'tersegel', asal.diminta_oleh, asal.petugas_id, asal.peran, asal.tugas,
        asal.waktu, asal.kode_kabkota) on conflict do nothing;
    end loop;
  end loop;
  update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null, lahir_nama_bi = null
  where (individu_id = any (mereka) or digabung_ke = any (mereka)) and protection_level = 'biasa';

  for daerah, orang in select i.kode_kabkota, array_agg(i.individu_id) from individu i
      where i.protection_level = 'tersegel' or i.pindah_id is not null group by i.kode_kabkota loop
    perform ikuti_segel(daerah, '{}', '{}', '{}', orang);
  end loop;
end $$;
