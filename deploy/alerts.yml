# Alerts for Prometheus. Its configuration: a job named `setara` with the target 127.0.0.1:8080.
groups:
  - name: setara
    rules:
      - alert: SetaraDown
        expr: up{job="setara"} == 0 or setara_database_up == 0
        for: 2m
        annotations:
          summary: Situs atau basis datanya tidak menjawab. Lihat docs/operasi/gangguan.md, "Situs tidak terbuka".
      - alert: SetaraWorkerDown
        expr: setara_cluster_workers_down > 0
        for: 1m
        annotations:
          summary: Ada simpul klaster yang tidak menjawab. Lihat docs/operasi/klaster.md, "Bila satu simpul mati".
      - alert: SetaraErrors
        expr: increase(setara_answers_total{status="5xx"}[10m]) > 5
        annotations:
          summary: Ada halaman yang gagal. Baca catatan program.
      - alert: SetaraJobsWaiting
        expr: setara_jobs_oldest_seconds > 1800
        for: 5m
        annotations:
          summary: Pekerjaan latar tidak berjalan. Jalankan situs dengan server --pekerja.
      - alert: SetaraJobsFailed
        expr: setara_jobs_failed > 0
        for: 30m
        annotations:
          summary: Ada pekerjaan latar yang gagal. Administrator melihatnya di menu Kantor.
      - alert: SetaraServiceDown
        expr: setara_dukcapil_up == 0 or setara_sms_up == 0 or setara_surel_up == 0 or setara_whatsapp_up == 0
        for: 1h
        annotations:
          summary: Dukcapil, SMS, atau surel tidak menjawab. Tidak ada warga yang dirugikan; administrator melihatnya di menu Kantor.
      - alert: SetaraBackupOld
        expr: setara_backup_age_seconds > 180000 or (setara_database_up == 1 unless setara_backup_age_seconds)
        for: 1h
        annotations:
          summary: Tidak ada cadangan yang utuh dari dua malam terakhir.
      - alert: SetaraDiskFull
        expr: setara_disk_free_bytes < 5e9
        for: 10m
        annotations:
          summary: Sisa disk kurang dari 5 GB.
      - alert: SetaraStatusBad
        expr: setara_status{check=~"worker|backup|copy|trial|space|saksi_.*"} == 2 or setara_status{check="expiry"} > 0
        for: 10m
        annotations:
          summary: Pemeriksaan {{ $labels.check }} gagal. Jalankan setara status.
      - alert: SetaraCertificateEnds
        expr: setara_certificate_seconds < 14 * 86400
        for: 1h
        annotations:
          summary: Sertifikat situs habis dalam dua minggu, atau sudah ditolak peramban. Periksa proxy.
      - alert: SetaraWindowCloses
        expr: setara_window_seconds < 2 * 86400 and setara_window_cases > 0
        for: 10m
        annotations:
          summary: Jendela {{ $labels.window }} ditutup dalam dua hari, dan masih ada yang menunggu. Hubungi kepala dinas.
