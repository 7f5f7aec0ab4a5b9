import { defineKind } from '../../core/perkara/steps.ts'
import { readUsulan } from './details.ts'
import { citizen } from './citizen.ts'

const MAKER = { pembuat: 'pengisi', operator_desa: 'pengisi' } as const
const HEADS = { kepala_opd: 'kepala_opd' } as const
/**
 * A head of the office who has granted somebody's appeal may still sign for the list that this person is on. Otherwise two heads, each
 * with one appeal, would stop the letter of a whole regency.
 */
const GRANTERS = { kepala_opd: 'pemutus' } as const
const SISTEM = { sistem: 'sistem' } as const
const VERIFIKATOR = { verifikator: 'verifikator' } as const
const DAERAH = ['desa', 'langsung', 'khusus'] as const
/** The statuses of a proposal that stands on no list for the regent yet. */
export const BEFORE_FREEZE: readonly string[] = [
  ...['diajukan', 'perlu_dilengkapi', 'daftar_awal', 'daftar_akhir', 'terverifikasi_lapangan'],
  ...['usul_tidak_layak', 'perlu_verifikasi_ulang', 'layak'],
]
const BEFORE_DISAHKAN = [...BEFORE_FREEZE, 'menunggu_pengesahan']
/** From where a proposal for a regency's own programme turns to the regent's list. All but the first: made before the regency took it over. */
export const BEFORE_DAERAH = ['layak', 'disahkan', 'dikirim', 'padan', 'lolos'] as const
/** The system carries out the decision of a regent who has signed in; that of one who has not is recorded. */
const BUPATI = { sistem: 'sistem', luar: 'bupati' } as const
const DISAHKAN_TO_LOLOS = [
  ...['disahkan', 'dikirim', 'perlu_perbaikan', 'menunggu_nik', 'padan', 'qa', 'lolos'],
] as const

/**
 * The steps of a proposal (docs/panduan/usulan.md). Pages, acts, tests and the database use this
 * table; a step that is not in it is impossible.
 */
export const usulan = defineKind('usulan', {
  jalur: ['desa', 'langsung', 'khusus', 'kemensos'],
  subject: 'individu',
  work: {
    kind: 'putusan',
    minutes: 12,
    statuses: {
      diajukan: { kind: 'putusan', minutes: 2 },
      daftar_awal: { kind: 'putusan', minutes: 2 },
      usul_tidak_layak: { kind: 'persetujuan', minutes: 2 },
      menunggu_nik: { kind: 'identitas', minutes: 5 },
      perlu_perbaikan: { kind: 'identitas', minutes: 5 },
    },
  },
  family: {
    jalur: ['desa', 'langsung', 'kemensos'],
    acts: [
      'listUsulan',
      'decideMusyawarah',
      'recordTyping',
      'recordVerifikasiLapangan',
      'missVisit',
      'verifyUsulan',
      'confirmTidakLayak',
      'requestCompletion',
      'completeUsulan',
      'withdrawUsulan',
      'acceptWithoutNik',
    ],
  },
  details: readUsulan,
  passing: ['freezeBatch', 'dissolveBatch', 'rollOver', 'referDaerah', 'holdUsulan', 'releaseUsulan'],
  tempo: {
    diajukan: { desa: 3, '': 10 },
    perlu_dilengkapi: 14,
    daftar_awal: 14,
    daftar_akhir: 7,
    terverifikasi_lapangan: 7,
    usul_tidak_layak: 3,
    perlu_verifikasi_ulang: 7,
    layak: 'close',
    lolos_daerah: 'month',
    menunggu_pengesahan: 'close',
    disahkan: 1,
    dikirim: 1,
    perlu_perbaikan: 7,
    menunggu_nik: 30,
    padan: 1,
    qa: 7,
    lolos: 'month',
  },
  kabar: {
    perlu_dilengkapi: 'usulan.perlu_dilengkapi',
    layak: 'usulan.layak',
    tidak_disepakati: 'usulan.tidak_disepakati',
    tidak_layak: 'usulan.tidak_layak',
    disahkan: 'usulan.disahkan',
    perlu_perbaikan: 'usulan.perlu_perbaikan',
    menunggu_nik: 'usulan.menunggu_nik',
    ditarik: 'usulan.ditarik',
    duplikat: 'usulan.duplikat',
  },
  citizen,
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'submitUsulan', oleh: { ...MAKER, verifikator: 'pengisi', pusdatin: 'pengisi' }, ke: { diajukan: '' }, jalur: DAERAH },
    { dari: ['belum_ada'], tindakan: 'submitUsulan', oleh: { pusdatin: 'pengisi' }, ke: { diajukan: '' }, jalur: ['kemensos'] },
    { dari: ['belum_ada'], tindakan: 'submitLapangan', oleh: { petugas_lapangan: 'pengisi', verifikator: 'pengisi' }, ke: { diajukan: '' }, jalur: ['langsung', 'khusus'] },
    { dari: ['belum_ada'], tindakan: 'submitPendataan', oleh: { petugas_lapangan: 'pengisi', operator_desa: 'pengisi', verifikator: 'pengisi', pusdatin: 'pengisi' }, ke: { diajukan: '' }, jalur: ['kemensos'] },
    { dari: ['diajukan'], tindakan: 'skipVisit', oleh: { petugas_lapangan: 'pengisi', operator_desa: 'pengisi', verifikator: 'pengisi', pusdatin: 'pengisi' }, ke: { terverifikasi_lapangan: '' }, jalur: ['kemensos'] },
    { dari: ['diajukan', 'daftar_awal', 'daftar_akhir', 'terverifikasi_lapangan'], tindakan: 'requestCompletion', oleh: { operator_desa: 'pengisi', ...VERIFIKATOR }, ke: { perlu_dilengkapi: 'kata' } },
    { dari: ['perlu_dilengkapi'], tindakan: 'completeUsulan', oleh: { ...MAKER, petugas_lapangan: 'lapangan' }, ke: { diajukan: '', daftar_awal: '', daftar_akhir: '', terverifikasi_lapangan: '' }, syarat: 'kembali' },
    { dari: ['diajukan'], tindakan: 'listUsulan', oleh: { operator_desa: 'pengisi' }, ke: { daftar_awal: '' }, jalur: ['desa'] },
    { dari: ['daftar_awal'], tindakan: 'decideMusyawarah', oleh: { operator_desa: 'pengisi' }, ke: { daftar_akhir: '', tidak_disepakati: 'alasan+kata' }, jalur: ['desa'] },
    { dari: ['diajukan', 'daftar_awal'], tindakan: 'skipMusyawarah', oleh: { operator_desa: 'pengisi' }, ke: { daftar_akhir: '' }, jalur: ['desa'], tanpa: 'dinas' },
    { dari: ['daftar_akhir'], tindakan: 'recordTyping', oleh: { operator_desa: 'pengisi' }, ke: { diketik: '' }, jalur: ['desa'], tanpa: 'dinas' },
    // only for protected people, whose cases the village and the university don't see
    { dari: ['diajukan', 'daftar_awal'], tindakan: 'passOn', oleh: SISTEM, ke: { daftar_akhir: '' }, jalur: ['desa'] },
    { dari: ['qa'], tindakan: 'passOn', oleh: SISTEM, ke: { lolos: '' } },
    { dari: ['daftar_akhir'], tindakan: 'recordVerifikasiLapangan', oleh: { petugas_lapangan: 'lapangan' }, ke: { terverifikasi_lapangan: '' }, jalur: ['desa'], syarat: 'sekali' },
    { dari: ['diajukan'], tindakan: 'recordVerifikasiLapangan', oleh: { petugas_lapangan: 'lapangan' }, ke: { terverifikasi_lapangan: '' }, jalur: ['langsung', 'khusus', 'kemensos'], syarat: 'sekali' },
    { dari: ['perlu_verifikasi_ulang'], tindakan: 'recordVerifikasiLapangan', oleh: { petugas_lapangan: 'lapangan' }, ke: { terverifikasi_lapangan: '' }, syarat: 'sekali' },
    { dari: ['daftar_akhir'], tindakan: 'missVisit', oleh: { petugas_lapangan: 'lapangan' }, ke: { daftar_akhir: '' }, jalur: ['desa'] },
    { dari: ['diajukan'], tindakan: 'missVisit', oleh: { petugas_lapangan: 'lapangan' }, ke: { diajukan: '' }, jalur: ['langsung', 'khusus', 'kemensos'] },
    { dari: ['perlu_verifikasi_ulang'], tindakan: 'missVisit', oleh: { petugas_lapangan: 'lapangan' }, ke: { perlu_verifikasi_ulang: '' } },
    { dari: ['daftar_akhir'], tindakan: 'arrangeVisit', oleh: VERIFIKATOR, ke: { daftar_akhir: '' }, jalur: ['desa'] },
    { dari: ['diajukan'], tindakan: 'arrangeVisit', oleh: VERIFIKATOR, ke: { diajukan: '' }, jalur: ['langsung', 'khusus', 'kemensos'] },
    { dari: ['perlu_verifikasi_ulang'], tindakan: 'arrangeVisit', oleh: VERIFIKATOR, ke: { perlu_verifikasi_ulang: '' } },
    { dari: ['terverifikasi_lapangan'], tindakan: 'verifyUsulan', oleh: VERIFIKATOR, ke: { layak: '', usul_tidak_layak: 'alasan+kata', perlu_verifikasi_ulang: '' } },
    { dari: ['usul_tidak_layak'], tindakan: 'confirmTidakLayak', oleh: HEADS, ke: { tidak_layak: 'alasan+kata', perlu_verifikasi_ulang: '' } },
    { dari: ['layak', 'lolos_daerah'], tindakan: 'holdUsulan', oleh: SISTEM, ke: { terverifikasi_lapangan: '' } },
    { dari: ['terverifikasi_lapangan'], tindakan: 'releaseUsulan', oleh: SISTEM, ke: { layak: '', lolos_daerah: '' }, syarat: 'kembali' },
    { dari: BEFORE_DAERAH, tindakan: 'referDaerah', oleh: SISTEM, ke: { lolos_daerah: '' } },
    { dari: ['lolos_daerah'], tindakan: 'determineDaerah', oleh: BUPATI, ke: { ditetapkan_daerah: '', tidak_ditetapkan_daerah: 'alasan' } },
    { dari: ['tidak_ditetapkan_daerah'], tindakan: 'determineDaerah', oleh: BUPATI, ke: { ditetapkan_daerah: '', lolos_daerah: '' } },
    { dari: ['tidak_ditetapkan_daerah'], tindakan: 'grantKeberatan', oleh: GRANTERS, ke: { lolos_daerah: '' }, kedua: { verifikator: 'penelaah' } },
    { dari: ['lolos_daerah'], tindakan: 'withdrawUsulan', oleh: MAKER, ke: { ditarik: '' } },
    { dari: ['layak'], tindakan: 'freezeBatch', oleh: HEADS, ke: { menunggu_pengesahan: '' }, jalur: DAERAH, jendela: 'usulan' },
    { dari: ['layak'], tindakan: 'freezeBatch', oleh: SISTEM, ke: { menunggu_pengesahan: '' }, jalur: DAERAH, jendela: 'pengesahan' },
    { dari: ['layak'], tindakan: 'freezeBatch', oleh: { ...HEADS, ...SISTEM }, ke: { menunggu_pengesahan: '' }, jalur: ['kemensos'] },
    { dari: ['menunggu_pengesahan'], tindakan: 'dissolveBatch', oleh: HEADS, ke: { layak: '' } },
    { dari: ['menunggu_pengesahan'], tindakan: 'recordPengesahan', oleh: HEADS, ke: { disahkan: '' }, jalur: DAERAH, jendela: 'pengesahan' },
    { dari: ['menunggu_pengesahan'], tindakan: 'recordPengesahan', oleh: HEADS, ke: { disahkan: '' }, jalur: ['kemensos'] },
    { dari: ['layak'], tindakan: 'freezeBatch', oleh: GRANTERS, ke: { menunggu_pengesahan: '' }, jalur: DAERAH, jendela: 'usulan' },
    { dari: ['layak'], tindakan: 'freezeBatch', oleh: GRANTERS, ke: { menunggu_pengesahan: '' }, jalur: ['kemensos'] },
    { dari: ['menunggu_pengesahan'], tindakan: 'dissolveBatch', oleh: GRANTERS, ke: { layak: '' } },
    { dari: ['menunggu_pengesahan'], tindakan: 'recordPengesahan', oleh: GRANTERS, ke: { disahkan: '' }, jalur: DAERAH, jendela: 'pengesahan' },
    { dari: ['menunggu_pengesahan'], tindakan: 'recordPengesahan', oleh: GRANTERS, ke: { disahkan: '' }, jalur: ['kemensos'] },
    { dari: ['menunggu_pengesahan', 'layak'], tindakan: 'rollOver', oleh: SISTEM, ke: { layak: '' }, jalur: DAERAH },
    { dari: ['disahkan'], tindakan: 'sendBatch', oleh: SISTEM, ke: { dikirim: '' }, dengan: 'kementerian' },
    { dari: ['disahkan', 'dikirim'], tindakan: 'recordPenyerahan', oleh: { luar: 'kementerian' }, ke: { dikirim: '' } },
    // stored proposals that went on although they never left
    { dari: ['perlu_perbaikan'], tindakan: 'recordPenyerahan', oleh: { luar: 'kementerian' }, ke: { perlu_perbaikan: '' } },
    { dari: ['menunggu_nik'], tindakan: 'recordPenyerahan', oleh: { luar: 'kementerian' }, ke: { menunggu_nik: '' } },
    { dari: ['padan'], tindakan: 'recordPenyerahan', oleh: { luar: 'kementerian' }, ke: { padan: '' } },
    { dari: ['qa'], tindakan: 'recordPenyerahan', oleh: { luar: 'kementerian' }, ke: { qa: '' } },
    { dari: ['lolos'], tindakan: 'recordPenyerahan', oleh: { luar: 'kementerian' }, ke: { lolos: '' } },
    { dari: ['dikirim'], tindakan: 'holdBatch', oleh: SISTEM, ke: { disahkan: '' }, tanpa: 'kementerian' },
    { dari: ['dikirim'], tindakan: 'recordPemadanan', oleh: SISTEM, ke: { padan: '', perlu_perbaikan: '', menunggu_nik: '', dikirim: '' } },
    { dari: ['dikirim'], tindakan: 'recordPemadanan', oleh: { luar: 'dukcapil' }, ke: { padan: '', perlu_perbaikan: '' } },
    { dari: ['perlu_perbaikan'], tindakan: 'recordPemadanan', oleh: { ...SISTEM, luar: 'dukcapil' }, ke: { padan: '' } },
    { dari: ['dikirim'], tindakan: 'skipPemadanan', oleh: SISTEM, ke: { lolos: '', qa: '', menunggu_nik: '' }, dengan: 'kementerian' },
    { dari: ['perlu_perbaikan'], tindakan: 'repairUsulan', oleh: MAKER, ke: { dikirim: '' } },
    { dari: ['perlu_perbaikan'], tindakan: 'acceptMatch', oleh: { pusdatin: 'pusdatin' }, ke: { padan: '' }, kedua: VERIFIKATOR },
    { dari: ['perlu_perbaikan'], tindakan: 'acceptMatch', oleh: HEADS, ke: { padan: '' }, kedua: VERIFIKATOR, tanpa: 'kementerian' },
    { dari: ['menunggu_nik'], tindakan: 'recordNik', oleh: { operator_desa: 'pengisi', dukcapil: 'dukcapil', ...SISTEM, luar: 'dukcapil' }, ke: { dikirim: '' } },
    { dari: ['menunggu_nik'], tindakan: 'acceptWithoutNik', oleh: HEADS, ke: { lolos: '' }, kedua: VERIFIKATOR },
    { dari: ['padan'], tindakan: 'drawSample', oleh: SISTEM, ke: { qa: '', lolos: '' }, dengan: 'perguruan_tinggi' },
    { dari: ['padan', 'qa'], tindakan: 'skipSample', oleh: SISTEM, ke: { lolos: '' }, tanpa: 'perguruan_tinggi' },
    { dari: ['qa'], tindakan: 'recordQa', oleh: { perguruan_tinggi: 'perguruan_tinggi' }, ke: { lolos: '', perlu_verifikasi_ulang: '' } },
    { dari: ['lolos'], tindakan: 'determine', oleh: { menteri: 'menteri' }, ke: { ditetapkan: '', tidak_ditetapkan: 'alasan' } },
    // by a correction of the month that refused it
    { dari: ['tidak_ditetapkan'], tindakan: 'determine', oleh: { menteri: 'menteri' }, ke: { ditetapkan: '', lolos: '' } },
    { dari: DISAHKAN_TO_LOLOS, tindakan: 'determine', oleh: { luar: 'kementerian' }, ke: { ditetapkan: '', tidak_ditetapkan: 'alasan' } },
    { dari: ['ditetapkan', 'tidak_ditetapkan'], tindakan: 'takeBackDecision', oleh: { luar: 'kementerian' }, ke: { disahkan: '', dikirim: '', perlu_perbaikan: '', menunggu_nik: '', padan: '', qa: '', lolos: '' } },
    { dari: BEFORE_DISAHKAN, tindakan: 'withdrawUsulan', oleh: MAKER, ke: { ditarik: '' } },
    { dari: ['diajukan'], tindakan: 'withdrawUsulan', oleh: { verifikator: 'pengisi' }, ke: { ditarik: '' } },
    { dari: DISAHKAN_TO_LOLOS, tindakan: 'withdrawUsulan', oleh: MAKER, ke: { ditarik: '' }, kedua: VERIFIKATOR },
    { dari: BEFORE_DISAHKAN, tindakan: 'mergeUsulan', oleh: HEADS, ke: { duplikat: '' }, kedua: VERIFIKATOR },
    { dari: [...BEFORE_FREEZE, ...DISAHKAN_TO_LOLOS], tindakan: 'closeDeceased', oleh: SISTEM, ke: { ditarik: '' } },
    { dari: ['ditarik'], tindakan: 'reopenDeceased', oleh: SISTEM, ke: { diajukan: '', perlu_dilengkapi: '', daftar_awal: '', daftar_akhir: '', terverifikasi_lapangan: '', usul_tidak_layak: '', perlu_verifikasi_ulang: '', layak: '', disahkan: '', dikirim: '', perlu_perbaikan: '', menunggu_nik: '', padan: '', qa: '', lolos: '' }, syarat: 'kembali' },
    { dari: ['tidak_disepakati'], tindakan: 'grantKeberatan', oleh: GRANTERS, ke: { daftar_akhir: '' }, jalur: ['desa'], kedua: { verifikator: 'penelaah' } },
    { dari: ['tidak_layak'], tindakan: 'grantKeberatan', oleh: GRANTERS, ke: { layak: '' }, kedua: { verifikator: 'penelaah' } },
    { dari: ['tidak_ditetapkan'], tindakan: 'grantKeberatan', oleh: { pusdatin: 'pemutus' }, ke: { lolos: '' }, kedua: { pusdatin: 'penelaah' } },
    { dari: ['tidak_ditetapkan'], tindakan: 'grantKeberatan', oleh: { luar: 'kementerian' }, ke: { lolos: '' } },
  ],
})
