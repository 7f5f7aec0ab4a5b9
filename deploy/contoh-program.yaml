# Contoh untuk disalin ke folder program/ dalam SETARA_DATA. Petunjuknya: docs/operasi/program.md
program: BERAS
nama: Beras untuk lansia
kata: Beras dari kabupaten untuk keluarga dengan lansia.
unit: keluarga
wilayah: ["3201"] # diapit kutip: kode adalah teks
berlaku: { dari: 2027-01, sampai: null } # dari: ganti dengan bulan pertama program Anda
dasar:
  perbup: { kata: Peraturan Bupati (contoh), kekuatan: usul }
parameter:
  umur_min: { nilai: 70, dasar: perbup, batas: [55, 80], arti: umur paling muda }
syarat:
  - kode: diperiksa
    cel: anggota.exists(a, a.pernah_terdaftar || a.usulan_lolos)
    dasar: perbup
    tidak: { alasan: belum_diusulkan }
  - kode: lansia
    cel: anggota.exists(a, a.umur >= umur_min)
    dasar: perbup
    tidak:
      alasan: tanpa_lansia
      kata: Beras ini untuk keluarga dengan lansia.
      ubah: Jika tanggal lahirnya keliru, minta diperbaiki.
jumlah: { nilai: 150000, per: bulan, dasar: perbup }
urutan:
  - { kode: desil, cel: keluarga.desil, arah: naik, belum: 5 }
kuota: { tingkat: kabkota, jumlah: 100, dasar: perbup }
bentuk: barang
penyaluran: { irama: bulan, lewat: [desa] }
bersama: { boleh: [PBI, PIP], tidak: [PKH], periksa: [BPNT] } # periksa: boleh, tetapi bantuan gandanya diperlihatkan dulu
