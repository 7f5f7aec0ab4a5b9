import type { Feature } from '../../core/perkara/declare-feature.ts'
import { createKelompok, enterKelompok, leaveKelompok, listAnggota, proposeAnggota } from './acts.ts'
import { chooseKelompok, lookKelompok } from './look-kelompok.ts'

export const feature: Feature = {
  acts: [createKelompok, enterKelompok, listAnggota, proposeAnggota, leaveKelompok],
  nouns: { kelompok: lookKelompok },
  choices: { kelompok_id: chooseKelompok },
}
