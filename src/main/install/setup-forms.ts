import { formatVillageName } from '../../core/export/letterhead.ts'
import { CariDesa, type VillageSearch } from '../../core/wilayah/village-search.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import type { Setara } from '../assembly/setara.ts'
import { writeCommand } from '../commands/write-command.ts'
import { readParties, recordReach, tellReach } from './install-parties.ts'
import {
  ANSWERS,
  appointAdmin,
  formatClockQuestion,
  recordInstallation,
  storeAddress,
} from './install-register.ts'
import {
  formatNameQuestion,
  installVillage,
  readPostName,
  type VillageInvitation,
} from './install-village.ts'
import { findOnlyVillage } from './read-place.ts'

// The questions of `setara pasang` as the first start's forms. The same functions read and store the answers.

export type SetupAnswers = Readonly<Record<string, string | undefined>>

export interface SetupQuestion {
  name: string
  label: string
  hint?: string
  options?: readonly { value: string; text: string }[]
}

/** Reads one answer, so that a refusal is shown at its question. */
export type ReadSetupAnswer = <T>(name: string, reader: (typed: string) => T | Promise<T>) => Promise<T>

export interface SetupForm {
  /** The last part of its address. */
  name: string
  title: string
  about: string
  listQuestions(typed: SetupAnswers): SetupQuestion[]
  /** Stores nothing. Throws LaunchProblem. */
  read(answer: ReadSetupAnswer): Promise<SetupPlan>
}

export interface SetupPlan {
  /** The region, with those that contain it. */
  place: string
  install(setara: Setara): Promise<SetupResult>
}

export interface SetupResult {
  title: string
  notes: string[]
  invitations: VillageInvitation[]
  /** What to do after signing in. */
  steps: string[]
}

const VILLAGE_FORM: SetupForm = {
  name: 'desa',
  title: 'Register satu desa',
  about: 'Untuk operator desa dan kepala desa: BLT Dana Desa, dan usulan warga.',
  listQuestions: (typed) => [
    askClock(),
    { name: 'desa', label: 'Desa atau kelurahan mana?', hint: 'Misalnya: Pasiraman Kidul, Pekuncen' },
    ...askWhichVillage(typed['desa'] ?? ''),
    { name: 'operator', label: formatNameQuestion('operator') },
    { name: 'head', label: formatNameQuestion('head') },
  ],
  async read(answer) {
    await answer('jam', ANSWERS.jam)
    const found = await answer('desa', searchVillages)
    const only = await answer('desa', () => findOnlyVillage(found))
    const kode_desa = only?.kode ?? (await answer('kode_desa', (typed) => getChosenVillage(found, typed)))
    const operator = await answer('operator', readPostName)
    const head = await answer('head', (typed) => readPostName(typed, operator))
    return {
      place: formatPlace(kode_desa),
      install: async (setara) => ({
        title: `Register ${formatVillageName(kode_desa)} terpasang`,
        notes: [],
        invitations: await installVillage(setara, kode_desa, { operator, head }),
        steps: ['Sesudah masuk, ikuti lima langkah di beranda. Di sana juga ada tombol Unduh cadangan.'],
      }),
    }
  },
}

const REGENCY_FORM: SetupForm = {
  name: 'kabupaten',
  title: 'Register kabupaten atau kota',
  about: 'Untuk Dinas Sosial, dengan situs yang dibuka warga.',
  listQuestions: () => [
    askClock(),
    { name: 'wilayah', label: 'Kabupaten atau kota', hint: 'Misalnya: Kabupaten Bogor' },
    {
      name: 'pengelola',
      label: 'Siapa yang mengelola mesin ini?',
      hint: 'Nama orang atau bagiannya. Petugas melihatnya.',
    },
    { name: 'kontak', label: 'Telepon atau surelnya' },
    { name: 'alamat', label: 'Alamat situs', hint: 'Seperti yang nanti diketik warga.' },
    { name: 'nama', label: 'Nama administrator pertama' },
    { name: 'dasar', label: 'Nomor surat keputusan yang mengangkatnya', hint: 'Misalnya: SK 821/1/2026' },
    {
      name: 'pihak',
      label: 'Siapa yang bekerja di sini?',
      options: [
        { value: 'sendiri', text: 'Dinas Sosial sendiri, hanya untuk kabupaten atau kota ini' },
        { value: 'semua', text: 'Juga kementerian dan semua pihak lain, dengan akunnya sendiri' },
      ],
    },
  ],
  async read(answer) {
    await answer('jam', ANSWERS.jam)
    const wilayah = await answer('wilayah', ANSWERS.wilayah)
    const pengelola = await answer('pengelola', ANSWERS.pengelola)
    const kontak = await answer('kontak', ANSWERS.kontak)
    const address = await answer('alamat', ANSWERS.alamat)
    const nama = await answer('nama', ANSWERS.nama)
    const dasar = await answer('dasar', ANSWERS.dasar)
    const luar = await answer('pihak', readParties)
    return {
      place: formatPlace(wilayah),
      async install(setara) {
        const reach = await recordReach(setara, wilayah, { luar })
        storeAddress(setara.config, address)
        const link = await appointAdmin(setara, { nama, dasar, wilayah, alamat: address.alamat })
        await recordInstallation(setara, { kode_wilayah: wilayah, pengelola, kontak })
        return {
          title: 'Terpasang',
          notes: [...(address.kurang ? [`Masih kurang: ${address.kurang}`] : []), ...tellReach(reach)],
          invitations: [{ who: `${nama}, administrator`, link }],
          steps: listRegencySteps(setara.config.data),
        }
      },
    }
  },
}

export const SETUP_FORMS: readonly SetupForm[] = [VILLAGE_FORM, REGENCY_FORM]

function askClock(): SetupQuestion {
  const options = [
    { value: 'ya', text: 'Ya' },
    { value: 'tidak', text: 'Tidak' },
  ]
  return {
    name: 'jam',
    label: formatClockQuestion(),
    hint: 'WITA satu jam lebih cepat, WIT dua jam.',
    options,
  }
}

/** Only where the name does not tell. */
function askWhichVillage(typed: string): SetupQuestion[] {
  const found = searchVillages(typed)
  if (found.desa.length === 0 || findOnlyVillage(found)) return []
  const options = found.desa.map(({ kode, nama, tempat }) => ({ value: kode, text: `${nama}, ${tempat}` }))
  return [{ name: 'kode_desa', label: 'Pilih desanya', options }]
}

function searchVillages(typed: string): VillageSearch {
  return new CariDesa(loadWilayah()).find(typed)
}

function getChosenVillage(found: VillageSearch, typed: string): string {
  if (found.desa.some(({ kode }) => kode === typed)) return typed
  throw new LaunchProblem(
    'Desa yang mana?',
    'Pilih salah satu. Bila tidak ada, tulis lagi bersama kecamatannya.',
  )
}

function formatPlace(kode: string): string {
  return loadWilayah().path(kode).toReversed().join(', ')
}

function listRegencySteps(home: string): string[] {
  return [
    `Sesudah kepala dinas diundang dan masuk, akui akunnya: ${writeCommand('petugas akui "NAMA"', home)}`,
    `Salin cadangannya ke luar mesin: ${writeCommand('cadangkan --jauh TUJUAN --kunci-jauh TUJUAN', home)}`,
    `Sambungkan Dukcapil, surel, dan SMS kapan saja: ${writeCommand('pasang', home)}`,
  ]
}
