# Contoh program sebuah desa, yang sudah berakhir. Daftar lama dihitung ulang dengannya, dan BLT Dana Desa yang dibuat
# dengan formulir memakai syaratnya untuk menyarankan nama. Untuk program baru, salin deploy/contoh-program.yaml.
program: BLT_DESA
nama: Bantuan Langsung Tunai Desa
kata: Uang dari dana desa untuk keluarga miskin di desa ini.
unit: keluarga
wilayah: ["3201011001"] # diapit kutip: kode adalah teks
berlaku: { dari: 2026-01, sampai: 2026-12 }
dasar:
  kriteria:
    { kata: "Kriteria dana desa, menurut berita desa; Permendes 2/2024 belum dibaca", kekuatan: berita }
  nominal: { kata: "Rp300.000 sebulan; PMK 108/2024 belum dibaca", kekuatan: ingatan }
  musdes: { kata: "Musyawarah desa (contoh)", kekuatan: usul }
parameter:
  desil_maks: { nilai: 4, dasar: kriteria, batas: [1, 10], arti: peringkat tertinggi yang masih dilayani }
syarat:
  - kode: terdaftar
    cel: keluarga.terdaftar
    dasar: musdes
    tidak:
      alasan: belum_terdaftar
  - kode: miskin_atau_rentan
    cel: |-
      keluarga.desil <= desil_maks
      || hunian.kepala_tidak_bekerja
      || anggota.exists(a, a.disabilitas)
      || anggota.all(a, a.umur >= 60)
    dasar: kriteria
    tidak:
      alasan: tidak_masuk_kriteria
jumlah: { nilai: 300000, per: bulan, dasar: nominal }
urutan:
  - { kode: desil, cel: keluarga.desil, arah: naik, belum: 5 }
  - { kode: kriteria, cel: hunian.kriteria_262, arah: turun, belum: 0 }
kuota: { tingkat: desa, jumlah: 13, dasar: musdes }
bentuk: uang
kartu: null
penyaluran: { irama: bulan, lewat: [desa] }
bersama: { boleh: [PBI, PIP], tidak: [PKH], periksa: [BPNT] } # periksa: boleh, tetapi bantuan gandanya diperlihatkan dulu
