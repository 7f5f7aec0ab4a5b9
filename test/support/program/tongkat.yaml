program: TONGKAT
nama: Tongkat untuk lansia
kata: Tongkat dari kabupaten untuk lansia.
unit: individu
wilayah: ["3201011001"]
berlaku: { dari: 2026-01, sampai: 2027-01 }
dasar:
  perbup: { kata: Peraturan Bupati (contoh), kekuatan: usul }
syarat:
  - kode: diperiksa
    cel: individu.pernah_terdaftar || individu.usulan_lolos
    dasar: perbup
    tidak: { alasan: belum_diusulkan }
jumlah: { nilai: 150000, per: bulan, dasar: perbup }
urutan:
  - { kode: desil, cel: keluarga.desil, arah: naik, belum: 5 }
kuota: { tingkat: kabkota, jumlah: 3, dasar: perbup }
bentuk: barang
penyaluran: { irama: bulan, lewat: [desa] }
