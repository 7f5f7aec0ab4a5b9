import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import { PROTECTION_NAMES } from '../../form/protection-question.ts'
import { osaDistance } from '../../../platform/lib/text/similar-text.ts'
import { type Column, COLUMNS } from './header.ts'
import { AID_COLUMNS } from './mark-words.ts'
import { DWELLING_COLUMNS } from './dwelling-words.ts'

const PLACE_NAMES = ['nama_kabkota', 'nama_kecamatan', 'nama_desa'] as const

/** Columns beside those of a proposal: where somebody lives by name, aid, dwelling, rank, a wish for secrecy. */
export const REGISTER_COLUMNS = [
  ...PLACE_NAMES,
  'id_keluarga',
  'status_dasar',
  'desil',
  ...AID_COLUMNS,
  ...DWELLING_COLUMNS,
  'aset',
  ...PROTECTION_NAMES,
] as const

/** A date of birth in three columns. */
export const BIRTH_PARTS = ['hari_lahir', 'bulan_lahir', 'tahun_lahir'] as const

/** Columns whose cells go into ours: a part of the address, two facts in one cell, a mark for the sex, a death. */
export const PART_COLUMNS = [
  'dusun',
  'rt_rw',
  'tempat_tanggal_lahir',
  ...BIRTH_PARTS,
  'laki_laki',
  'perempuan',
  'tanggal_meninggal',
  'tanggal_mulai_hamil',
] as const

/** One column with the names of the programmes that somebody receives. */
export const RECEIVED = 'program_diterima'

/** What a column of any file can be for us. */
export type Kolom =
  Column | (typeof REGISTER_COLUMNS)[number] | (typeof PART_COLUMNS)[number] | typeof RECEIVED
export const KOLOM: readonly Kolom[] = [...COLUMNS, ...PART_COLUMNS, ...REGISTER_COLUMNS, RECEIVED]

/** Several columns of a file may say these, and all are read: BPNT beside Sembako, one column for each difficulty. */
export const ADDED_UP: readonly (Kolom | '')[] = ['disabilitas', ...AID_COLUMNS]
/** A family's number may be that of its household with its own. */
export const JOINED: readonly (Kolom | '')[] = [...ADDED_UP, 'id_keluarga', 'aset']
/** Texts that a sender may put together from several columns. No guess does. */
export const JOINED_TEXTS = ['alamat', 'alasan'] as const
export const REPEATABLE: readonly (Kolom | '')[] = [...JOINED, ...JOINED_TEXTS]

/** What is chosen for several columns, though only one can be read so. */
export function listDoubled(kolom: readonly (Kolom | '')[]): Kolom[] {
  const used = kolom.filter((one) => one !== '')
  return [...new Set(used.filter((one, at) => used.indexOf(one) !== at && !REPEATABLE.includes(one)))]
}

/** These harm somebody when they are misread. */
export const HARMFUL = ['status_dasar', 'tanggal_meninggal', 'disabilitas', 'desil'] as const

/** How SIKS-NG, OpenSID, older DTKS exports, the civil registry and villages name the same columns, without spaces. */
const NAMES: Readonly<Record<Kolom, string>> = {
  nik: 'nonik nomornik nikktp noktp nomorktp nikanggota nikart nikpenerima nikpm nikpenduduk nomorindukkependudukan noindukkependudukan',
  no_kk: 'nokk nomorkk nokartukeluarga nomorkartukeluarga nkk nomerkk',
  nama_lengkap:
    'nama namalgkp namaart namaanggota namaanggotakeluarga namaanggotarumahtangga namapenerima namapm namapenduduk namawarga',
  tempat_lahir: 'tempatlahir tmptlhr tmptlahir tmplahir tmplhr tptlahir tempatlhr tempatkelahiran',
  tanggal_lahir: 'tanggallahir tgllahir tgllhr tanggallhr tgllahirart tanggalkelahiran tglkelahiran',
  jenis_kelamin: 'jk jnskelamin jenisklmin jeniskel jenkel kelamin sex gender lp',
  nama_ibu_kandung:
    'namaibu ibukandung namagadisibukandung namagadisibu namalgkpibu namalengkapibu namaorangtuaibu orangtuaibu namaortuibu',
  hubungan_keluarga:
    'hubkeluarga hubungan shdk stathbkel kklevel hubungandalamkeluarga statushubungandalamkeluarga statushubungan hubungandengankepalakeluarga hubkepalakeluarga hubkrt hubkel hubdlmkeluarga hubdalamkeluarga kedudukandalamkeluarga statusdalamkeluarga',
  status_kawin: 'statusperkawinan statkawin stskawin kawin statusnikah statuspernikahan',
  pendidikan: 'pendidikanterakhir pddkakh pendidikankkid pendidikandlmkk pendidikandalamkk',
  pekerjaan: 'jenispekerjaan jenispkrjn pekerjaanid pekerjaanutama matapencaharian',
  alamat: 'alamatlengkap alamatrumah alamattinggal alamatdomisili alamatsekarang',
  dusun:
    'namadusun dsn kampung namakampung dusunkampung kampungdusun lingkungan dusunlingkungan dukuh pedukuhan padukuhan banjar jorong',
  rt_rw: 'nortrw rtdanrw',
  tempat_tanggal_lahir:
    'ttl tempattgllahir tempatdantanggallahir tempatdantgllahir tmpttgllahir tmptgllahir tempattgllhr tmpttgllhr tempatlahirtanggallahir',
  hari_lahir: '',
  bulan_lahir: '',
  tahun_lahir: '',
  laki_laki: 'jeniskelaminl jeniskelaminlk jeniskelaminlakilaki kelaminl jkl',
  perempuan: 'jeniskelaminp jeniskelaminpr jeniskelaminperempuan kelaminp jkp',
  tanggal_meninggal: 'tglmeninggal tanggalkematian tglkematian tanggalwafat tglwafat tanggalmati tglmati',
  tanggal_mulai_hamil: 'tglmulaihamil mulaihamil hpht',
  rt: 'nort',
  rw: 'norw',
  kode_desa:
    'kodekelurahan kodekel kodewilayah kodedesakelurahan kodekelurahandesa kodekemendagri idkelurahan',
  program_usulan: 'program programbansos jenisbansos',
  program_diterima: '',
  alasan: 'alasanusulan',
  sumber_usulan: '',
  disabilitas:
    'cacat cacatid jeniscacat pnydngcct jenisdisabilitas ragamdisabilitas kecacatan penyandangcacat penyandangdisabilitas',
  hamil: 'statushamil',
  telepon: 'nohp hp nomorhp notelp notelepon nomortelepon nomorhandphone telp',
  nama_kabkota: 'kabupaten kabupatenkota kabkota nmkab namakab namakabupaten',
  nama_kecamatan: 'kecamatan nmkec namakec kec',
  nama_desa:
    'desa kelurahan desakelurahan kelurahandesa namakelurahan nmkel namakel nmdesa desakel dskel keldesa namadesakelurahan namakelurahandesa',
  id_keluarga:
    'idkeluargap3ke idkel idkk kodekeluarga nourutkeluarga nomorurutkeluarga nourutkk idbdt idruta idrumahtangga koderumahtangga nourutruta nourutrumahtangga parentindex parentkey',
  status_dasar: 'statuspenduduk statushidup statuskeberadaan keberadaan',
  desil:
    'desilkesejahteraan desilnasional desildtsen desilkeluarga peringkatkesejahteraan peringkatkesejahteraankeluarga',
  bpnt: 'sembako programsembako penerimabpnt penerimasembako penerimaprogramsembako bpntsembako sembakobpnt',
  pkh: 'penerimapkh',
  bst: 'penerimabst',
  blt_desa: 'bltdesa bltdd bltdanadesa penerimabltdesa penerimabltdd',
  pbi: 'pbijk pbijkn penerimapbi penerimapbijk pbiapbn',
  pip: 'penerimapip kip penerimakip',
  lantai: 'jenislantai jenislantaiterluas',
  dinding: 'jenisdinding jenisdindingterluas',
  atap: 'jenisatap jenisatapterluas',
  air: 'sumberair sumberairminum',
  penerangan: 'sumberpenerangan',
  daya: 'dayalistrik dayaterpasang',
  jamban: 'fasilitasbab fasilitastempatbab',
  luas_lantai: 'luaslantai',
  kepemilikan: 'statuskepemilikanrumah',
  bahan_bakar: 'bahanbakarutamamemasak',
  kloset: 'jeniskloset',
  pembuangan: 'pembuanganakhirtinja',
  aset: '',
  tersegel: 'rahasia rahasiakan dirahasiakan perludirahasiakan',
  nama_pilihan: '',
}

/** Alone, these names stand in people's rows more often than in a head, or mean something only beside each other or when chosen. */
const MARKS: readonly Kolom[] = ['laki_laki', 'perempuan', ...BIRTH_PARTS, RECEIVED]

/** As a heading, these may be about land, rubbish or a part of the goods. */
const VAGUE: readonly Kolom[] = ['kepemilikan', 'pembuangan', 'aset']

const KOLOM_OF: ReadonlyMap<string, Kolom> = new Map(
  KOLOM.flatMap((kolom) =>
    [MARKS.includes(kolom) || VAGUE.includes(kolom) ? '' : headingKey(kolom), ...NAMES[kolom].split(' ')]
      .filter((name) => name !== '')
      .map((name) => [name, kolom]),
  ),
)

/** The column that this text names, or ''. Any case; spaces, dots and underscores don't matter. */
export function findKolom(judul: string): Kolom | '' {
  return KOLOM_OF.get(headingKey(judul)) ?? ''
}

/** The same in a head that carries our own names, as an arranged file's does. */
export function findArrangedKolom(judul: string): Kolom | '' {
  return VAGUE.find((one) => one === judul) ?? findKolom(judul)
}

/** What stops or gives aid, says who is dead, or hides somebody is never read from a heading that only looks like its name. */
const EXACT: readonly (Kolom | '')[] = [
  ...JOINED,
  'status_dasar',
  'tanggal_meninggal',
  'desil',
  'hamil',
  'program_usulan',
  ...PROTECTION_NAMES,
]
/** From so many letters on, a heading may have one slip, and two. Numbers' names are close: `Nomor KKS` is no `Nomor KK`. */
const SLIPS = { one: 7, two: 13, ofNumber: 14 }

/** The one harmless column whose name a heading misses by a letter or two, as `DESA/KELUARAHAN` does; else ''. */
export function findMisspelt(judul: string): Kolom | '' {
  const key = Buffer.from(headingKey(judul))
  if (key.length < SLIPS.one || /\d/.test(judul) || findKolom(judul) !== '') return ''
  const most = key.length < SLIPS.two ? 1 : 2
  const near = [...KOLOM_OF].filter(([name]) => {
    const known = Buffer.from(name)
    // a longer heading may say whose it is: `Tanggal Lahir KK`
    const hasMore = key.length - known.length > 1
    return !hasMore && osaDistance(key, 0, key.length, known, 0, known.length, most) <= most
  })
  const [kolom = '', other] = new Set(near.map(([, one]) => one))
  const isShort = (kolom === 'nik' || kolom === 'no_kk') && key.length < SLIPS.ofNumber
  return other || isShort || EXACT.includes(kolom) ? '' : kolom
}

/** Is this one of our own names, and not another word for it? */
export function isOwnName(judul: string): boolean {
  const kolom = findKolom(judul)
  return kolom !== '' && headingKey(judul) === headingKey(kolom)
}

/** Columns that say where somebody lives by name. */
export const PLACES: readonly (Kolom | '')[] = PLACE_NAMES

/** What the columns of a file can be, by its purpose. */
export function kolomOf(tujuan: 'usulan' | 'register' | 'desil'): readonly Kolom[] {
  if (tujuan === 'register')
    return KOLOM.filter((kolom) => !['program_usulan', 'alasan', 'sumber_usulan'].includes(kolom))
  if (tujuan === 'desil') return ['nik', 'no_kk', 'nama_lengkap', 'desil', 'kode_desa']
  return [...COLUMNS, ...PART_COLUMNS, ...PLACE_NAMES, 'id_keluarga', 'status_dasar', ...PROTECTION_NAMES]
}

/** A record must name a person, or a family and its rank. */
export function isReadable(kolom: readonly (Kolom | '')[]): boolean {
  const isRanked = kolom.includes('no_kk') && kolom.includes('desil')
  return kolom.includes('nama_lengkap') || kolom.includes('nik') || isRanked
}

const SHORT = ['nik', 'rt', 'rw', 'rt rw', 'bpnt', 'pkh', 'bst', 'pbi', 'pip']

const LABELS: Readonly<Record<string, string>> = {
  'Blt desa': 'BLT Desa',
  'Laki laki': 'Laki-laki',
  'Nama kabkota': 'Nama kabupaten atau kota',
  'RT RW': 'RT/RW',
  'Tempat tanggal lahir': 'Tempat dan tanggal lahir',
  Tersegel: 'Perlu dirahasiakan',
}

/** The name of a column on a page, from its code or its `columnWords`. */
export function columnLabel(kolom: string): string {
  return LABELS[columnWords(kolom)] ?? columnWords(kolom)
}

/** The name of a column as commands and the API give it: "Nama lengkap", "NIK". */
export function columnWords(kolom: string): string {
  if (kolom === 'id_keluarga') return 'Nomor keluarga (bukan KK)'
  const words = kolom.replaceAll('_', ' ').replace(/^no kk$/, 'nomor KK')
  return SHORT.includes(words) ? words.toUpperCase() : words.replace(/^./, (first) => first.toUpperCase())
}
