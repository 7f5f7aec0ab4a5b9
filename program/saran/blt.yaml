# Aturan untuk menyarankan nama pada BLT yang dibuat dengan formulir. Formulirnya memilih desil tertinggi.
# Ini bukan program: tidak ada daftar yang ditetapkan dengannya, dan yang memutuskan tetap musyawarah desa.
program: BLT_DESIL
nama: BLT Dana Desa
kata: Uang dari dana desa untuk keluarga miskin di desa ini.
unit: keluarga
berlaku: { dari: 2026-01, sampai: null }
dasar:
  musdes: { kata: Musyawarah desa, kekuatan: usul }
parameter:
  desil_maks: { nilai: 4, dasar: musdes, batas: [1, 10], arti: peringkat tertinggi yang masih disarankan }
syarat:
  - kode: desil
    cel: keluarga.desil <= desil_maks
    dasar: musdes
    tidak:
      alasan: tidak_masuk_kriteria
jumlah: { nilai: 300000, per: bulan, dasar: musdes }
urutan:
  - { kode: desil, cel: keluarga.desil, arah: naik, belum: 5 }
  - { kode: kriteria, cel: hunian.kriteria_262, arah: turun, belum: 0 }
kuota: { tingkat: tanpa }
bentuk: uang
kartu: null
penyaluran: { irama: bulan, lewat: [desa] }
bersama: { boleh: [PBI, PIP], tidak: [PKH], periksa: [BPNT] }
