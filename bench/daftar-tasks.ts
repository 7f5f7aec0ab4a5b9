/** What `bench daftar` times. */
export interface Task {
  name: string
  rounds: number
  /** A page of the regency's head. `:desa` is the large village, and `:orang` somebody who lives there. */
  address?: string
}

const LIST = '/petugas/bnba?'
const NAMES = '&keperluan=diperiksa'
const PAGE = { rounds: 5 }

export const ACT = "an officer's correction"
export const IMPORT = 'importing a tenth as many'
export const DECISION = 'the monthly decision'

/** The pages come first, because the others change the register. */
export const TASKS: readonly Task[] = [
  {
    ...PAGE,
    name: 'families with PKH, by decile',
    address: `${LIST}unit=keluarga&menerima=PKH&menurut=desil`,
  },
  {
    ...PAGE,
    name: 'families of decile 1 to 5 without aid, with names',
    address: `${LIST}unit=keluarga&desil=1,2,3,4,5&bantuan=tidak${NAMES}`,
  },
  { ...PAGE, name: 'vulnerable people without aid', address: `${LIST}unit=individu&bantuan=tidak&rentan=ya` },
  { ...PAGE, name: 'people of one job, with names', address: `${LIST}unit=individu&pekerjaan=9${NAMES}` },
  { ...PAGE, name: 'coverage', address: '/petugas/cakupan' },
  {
    ...PAGE,
    name: "a large village's families, with names",
    address: `${LIST}unit=keluarga&wilayah=:desa${NAMES}`,
  },
  {
    ...PAGE,
    name: "a large village's recipients, with names",
    address: `${LIST}unit=keluarga&wilayah=:desa&menerima=PKH${NAMES}`,
  },
  {
    ...PAGE,
    name: "a large village's totals by job",
    address: `${LIST}unit=individu&wilayah=:desa&menurut=pekerjaan`,
  },
  {
    name: 'the list behind “paid in full”',
    rounds: 3,
    address: '/petugas/indikator/dibayar_penuh?periode=2026-12&wilayah=3201',
  },
  { ...PAGE, name: "the head's home", address: '/petugas' },
  { ...PAGE, name: "the head's inbox", address: '/petugas/tugas' },
  { ...PAGE, name: 'a family', address: '/petugas/keluarga/:orang?keperluan=diperiksa' },
  { ...PAGE, name: 'a person', address: '/petugas/individu/:orang?keperluan=diperiksa' },
  { name: ACT, rounds: 9 },
  { name: IMPORT, rounds: 3 },
  { name: DECISION, rounds: 3 },
]
