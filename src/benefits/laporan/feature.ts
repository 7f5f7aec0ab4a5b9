import type { Feature } from '../../core/perkara/declare-feature.ts'
import { LAPORAN_EXPORTS } from './export-laporan.ts'

export const feature: Feature = { exports: LAPORAN_EXPORTS }
