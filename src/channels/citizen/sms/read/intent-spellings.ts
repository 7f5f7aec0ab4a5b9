import { createSpeller } from '../../../../platform/lib/text/phrases.ts'

/** Spellings, translations and kinds of one thing that the rules of intent know by one word. */
export const respell = createSpeller({
  bansos: `bantuan bantuanku bantuane bantuanipun bntuan bantun bantosan bantosanna bansosnya bansosku pkh pkhnya pkhku bpnt blt
    blsm bst bsm pip kip kjp rasta sembako raskin rastra beras berasnya beas dana dananya tunjangan aid benefit benefits assistance payment`,
  bpjs: 'bpjsnya bpjsku bpjse bpjsna bjps kis kisnya pbi jkn jamkesmas jamkesda insurance',
  kartu: 'kartunya kartuku kartuna kertu kertune krtu kks kksnya kps atm atmnya rekening card',
  penerima: 'panampi penampi kpm recipient',
  termasuk: 'kalebet klebu',
  dtks: 'dtsen mbr gakin gamis pramiskin',
  saya: 'sy sya aku ak aq gw gue abdi kulo kula kami beta sa i my me',
  tidak: 'seng sonde tra indak gaada isnt hasnt havent didnt',
  pernah: 'prnh prnah pernh perna nate kantos',
  dapat: `dpt dapet dpat dapa mendapat mendapatkan mndapatkan mndpt mendapatkn dapatkan menerima terima nerima trima diterima
    memperoleh entuk oleh olih angsal pikantuk kenging meunang nampi nampa kebagian merasakan rasakan tersentuh get got receive received`,
  cair: 'caer cairnya cairan pencairan dicairkan dicairin calair turun diturunkan keluar kluar metu medal mudun kaluar disalurkan paid arrived',
  dicabut: `distop disetop stop berhenti brenti berenti dihentikan diberhentikan terhenti dihapus terhapus dicoret tercoret kecoret
    diputus terputus dikeluarkan mandeg mandek eureun dieureunkeun macet stopped removed`,
  daftar: `dftr dftar daptar ndaftar ndaptar mendaftar mendaftarkan daftarkan daftarin didaftarkan ndaftaraken ndaftarke pendaftaran
    ngadaptar ngadaftar daptarkeun ngadaptarkeun usul usulkan mengusulkan diusulkan ngusul ngusulake ngusulkeun ajukan mengajukan
    ngajuin ngajukan ngajukeun diajuin diajukan pengusulan daftarnya pendataan didata apply register`,
  terdaftar: 'terdata tercatat tercantum kedaftar kadaptar kedaptar terdaptar kadata listed registered',
  usulan:
    'berkas pangajuan usulane usulanku usulannya pengajuan pengajuanku ajuan permohonan laporan aduan pengaduan sanggahan application proposal',
  mau: 'mo mw ingin pengen pengin pingin pgn arep ajeng badhe bade hoyong hayang want',
  minta: 'mohon mhn tolong tlg butuh perlu nyuwun njaluk nyuhunkeun need please',
  cara: 'caranya carane carana caranipun syarat syaratnya sarat persyaratan kriteria kriterianya kreteria how',
  gimana: 'gmn gmna gmana bagaimana bgmn piye kepiye pripun kumaha',
  kenapa: 'knp knpa mengapa ngopo kunaon kok ko why',
  kapan: 'kpn iraha when',
  apakah: 'apa apkh opo nopo napa menapa punapa naha am',
  sudah: 'sdh udah udh dah wis wes sampun tos parantos geus',
  lagi: 'lg maneh meneh malih deui anymore',
  yang: 'yg sing nu',
  orang: 'org orng wong jalma tiyang warga masyarakat',
  tetangga: 'tetanggaku ttangga tonggo tonggoku tatangga tatanggi neighbour neighbor',
  kaya: 'sugih beunghar benghar tajir berada berkecukupan bermobil rich',
  cek: 'cekin cekkan ngecek mengecek periksa priksa pariksa check',
  nama: 'namanya namaku nami jeneng jenengku ngaran name',
  salah: 'slh keliru kliru klentu lepat beda berbeda perbedaan tertukar wrong',
  ubah: 'rubah merubah mengubah diubah ganti mengganti gentos ralat koreksi betulkan perubahan perbarui change',
  hilang: 'ilang hlg leungit ical kehapus lost',
  lupa: 'lali supe kesupen hilap poho forgot forgotten',
  aktif: 'aktip active',
  dipotong:
    'dipotongi dipotongin dptong dipotng potongan pemotongan motong memotong kepotong disunat dikurangi disudo diteukteuk deducted',
  meninggal: 'mninggal wafat pupus sedo seda ngantunkeun tilar died',
})
