// The order of what the features declare. A name that is not listed comes last, in the order of the folders.
// The menu bar has its own order: see ENTRIES in src/channels/office/frame/menu.ts.

/** Kinds of case, as the inbox, the home page and the API list them. */
// biome-ignore format: a list to read
export const KIND_ORDER: readonly string[] = [
  'usulan', 'perbaikan', 'rujukan', 'perubahan', 'kelayakan', 'akses', 'sanggahan', 'keberatan', 'pengaduan',
  'pbi', 'pelayanan', 'kejadian',
]

/** Acts that are not about a case, as their buttons stand on a page. */
// biome-ignore format: related acts share a line
export const ACT_ORDER: readonly string[] = [
  'startKeluarga', 'proposeKeluarga', 'proposePerson', 'startPerubahan',
  'correctIndividu', 'recordKepesertaan', 'joinKeluarga', 'leaveKeluarga', 'moveIndividu', 'shareHunian',
    'mendIndividu', 'addAnggota',
  'reportKelahiran', 'recordPerkawinan', 'recordPerceraian', 'recordKepergian', 'recordKepulangan',
    'recordSekolah', 'recordKehamilan', 'recordDisabilitas', 'recordAkomodasi', 'undoPeristiwa', 'createSuratTerdaftar',
  'sendPindah', 'askPindah', 'answerPindah', 'withdrawPindah', 'recordPindahKeluar', 'recordPindahMasuk',
  'assignFamilies', 'recordKunjungan', 'recordMedan',
  'tellKematian', 'sealIndividu', 'unsealIndividu', 'openDarurat',
  'createKelompok', 'enterKelompok', 'listAnggota', 'proposeAnggota', 'leaveKelompok',
  'referDesa', 'referTerhalang', 'takeDaftarPadan', 'recordBerkasPadan',
  'compareHolder', 'judgePasangan', 'judgePasanganPasti', 'unmergeIndividu', 'tellLintas',
  'extendWindow', 'recordWindowDecree',
  'recordMusyawarah', 'allowMusyawarah', 'recordIzinMusyawarah', 'assignVisits', 'recordBeritaAcara',
    'settleKiriman', 'settleTindakLanjut',
  'freezeBatch', 'dissolveBatch', 'printSurat', 'recordPengesahan', 'recordPenandatangan', 'endPenandatangan',
  'recordIzin', 'preparePenyerahan', 'recordPenyerahan', 'assignPenyerahan', 'uploadTemplat', 'mapTemplat',
  'recordPerawatan', 'recordBerkasBpjs', 'deliverBerkasBpjs', 'recordDaftarBpjs', 'recordSuratBpjs',
    'recordPeserta', 'proposePbi',
  'revokeConsent', 'recordPanggilan', 'answerLuar', 'startUsulan', 'addPeople', 'givePin',
  'handKabar', 'handCetakan', 'undoHandKabar', 'recordKantorDesa',
  'approveImpor', 'takeBackImpor', 'takeBackRegister', 'handOverImpor',
  'proposeDaerah', 'previewDaerah', 'decideDaerah', 'recordDaerah', 'repeatDaerah', 'publishDaerah',
    'recordAngkaDaerah',
  'recordDesil', 'recordKuota', 'recordKuotaDecree', 'rankKeluarga', 'openRancangan', 'publishProgram',
    'answerRancangan', 'explainRancangan',
  'promiseBenih', 'openBenih', 'previewMonth', 'repeatList', 'determineMonth', 'correctMonth', 'decideDaftar',
  'checkJawaban', 'typeJawaban', 'recordJawaban', 'takeBackJawaban', 'closeTugasJawaban',
  'confirmCatatan', 'refuseCatatan', 'recordPembayaran', 'takePenerima', 'decideSusulan', 'decideSusulanBulk',
    'withdrawPerintah', 'reassignPerintah', 'traceDaftar',
  'extendBukaan', 'checkBukaan', 'findBukaan', 'recordTemuanBukaan', 'closeTemuanBukaan',
  'appointAdmin', 'confirmPetugas', 'invitePenelaah', 'invitePetugas', 'invitePetugasBulk', 'renewUndangan',
    'recoverPetugas', 'appointPetugas', 'endPenugasan', 'createToken', 'revokeToken', 'handOverWork',
    'recordAbsence', 'endAbsence',
  'recordMitra', 'renewKunciMitra', 'stopMitra',
  'recordKantor', 'recordVideoIsyarat', 'removeVideoIsyarat',
  'askKuota', 'askPerpanjangan', 'refusePermintaan', 'retryKerja', 'discardKerja',
  'addPenyedia', 'changePenyedia', 'endPenyedia',
  'recordPenduduk', 'recordPenjangkauan', 'requestSalinan', 'releaseSalinan', 'acceptSelisih',
  'announceSurvei', 'recordKerangka', 'drawBlok', 'uploadCacah', 'addCacah', 'drawKeluarga',
    'uploadWawancara', 'addWawancara', 'reviewTautan', 'publishSurvei', 'recordTawaran',
  'loadBatas', 'addHoliday', 'removeHoliday', 'testSambungan',
  'recordRencana', 'recordSarana', 'recordMedanKecamatan', 'uploadMedan',
  'recordHambatan', 'reportKebijakan', 'announceKebijakan', 'takeLaporan',
]

/** Scheduled jobs, as the demo's clock runs them after it has been moved. The queue ignores this order. */
// biome-ignore format: a list to read
export const JOB_ORDER: readonly string[] = [
  'jawaban.lanjut', 'verifikasi.tahan', 'pengesahan.beku', 'pengesahan.bergeser', 'pengesahan.kirim',
  'sampel.undi', 'penetapan.tulis', 'penetapan.daerah', 'kemajuan.hitung', 'bulan.hitung', 'angka.hitung',
  'indikator.hitung', 'individu.pindah', 'kematian.perkara', 'usulan.foto_hapus', 'keluarga.menunggu_desil',
  'bukaan.hapus', 'isian.buang', 'pendamping.undi', 'sanggahan.lanjut', 'kejadian.tinjau',
  'pengaduan.tutup', 'perubahan.ikuti', 'pemadanan.ganda', 'pemadanan.lintas',
  'pbi.tempat', 'pbi.kirim', 'pendamping.bantuan',
]
