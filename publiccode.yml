# Describes this program for catalogues of public software: https://yml.publiccode.tools
publiccodeYmlVersion: "0.4"
name: Setara
softwareVersion: 0.14.0
platforms:
  - web
  - linux
categories:
  - case-management
  - data-collection
developmentStatus: beta
softwareType: standalone/web
usedBy: []
intendedAudience:
  countries:
    - id
  scope:
    - government
    - society
    - welfare
description:
  id:
    shortDescription: Daftar sosial inklusif (New DTKS), dari usulan desa sampai penetapan bulanan.
    longDescription: >
      Setara mencatat siapa yang harus dipertimbangkan program-program sosial Indonesia. Siapa pun bisa bertanya apakah
      ia terdaftar, mengusulkan diri atau orang lain, menyanggah, dan membaca alasan tiap keputusan: tanpa akun, tanpa
      NIK, dan tanpa ponsel pintar. Desa, dinas sosial, dan kementerian mengerjakan kasus yang sama, bulan demi bulan,
      sampai daftar penerima ditetapkan. Satu mesin cukup untuk satu kabupaten atau kota.
    features:
      - Usulan, perbaikan data, sanggahan, keberatan, dan pengaduan lewat web, kertas, dan SMS
      - Surat pengesahan bupati dan penetapan bulanan dengan alasan untuk tiap orang
      - Data tiap orang disandikan dengan kuncinya sendiri
  en:
    shortDescription: Inclusive social registry (New DTKS), from a village's proposal to the monthly decision.
    longDescription: >
      Setara keeps the list of people whom Indonesia's social programmes must consider. Anybody can ask whether they are
      on it, propose themselves or others, object, and read the reason for each decision: without an account, an
      identity number or a smartphone. Villages, social offices and the ministry work on the same cases, month by month,
      until the list of who receives what is decided. One machine serves a regency.
    features:
      - Proposals, corrections, objections, appeals and complaints by web, paper and SMS
      - The regent's signed letter and the monthly decision, with a reason for each person
      - Each person's data are encrypted with a key of their own
legal:
  license: AGPL-3.0-or-later
maintenance:
  type: community
  contacts:
    - name: the contributors of Setara
localisation:
  localisationReady: true
  availableLanguages:
    - id
    - en
    - jv
    - su
dependsOn:
  open:
    - name: PostgreSQL
      versionMin: "15"
      optional: false
    - name: Node.js
      versionMin: "26"
      optional: false
