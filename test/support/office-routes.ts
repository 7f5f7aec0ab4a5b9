import assert from 'node:assert/strict'
import { feature as bukaan } from '../../src/administration/bukaan/feature.ts'
import { feature as kemajuan } from '../../src/administration/kemajuan/feature.ts'
import { feature as perbaikan } from '../../src/administration/perbaikan/feature.ts'
import { feature as surat } from '../../src/administration/surat/feature.ts'
import { feature as anggaran } from '../../src/benefits/anggaran/feature.ts'
import { feature as jawaban } from '../../src/benefits/jawaban/feature.ts'
import { feature as laporan } from '../../src/benefits/laporan/feature.ts'
import { feature as pembayaran } from '../../src/benefits/pembayaran/feature.ts'
import { feature as penyerahan } from '../../src/benefits/penyerahan/feature.ts'
import { feature as verifikasi } from '../../src/benefits/verifikasi/feature.ts'
import { feature as pertolongan } from '../../src/intake/pertolongan/feature.ts'
import { feature as bnba } from '../../src/measures/bnba/feature.ts'
import { feature as indikator } from '../../src/measures/indikator/feature.ts'
import { feature as rencana } from '../../src/measures/rencana/feature.ts'
import { officeRoutes } from '../../src/channels/office/office-routes.ts'
import { inBench } from '../../src/channels/office/forms/bench.tsx'
import type { OfficeDeps } from '../../src/channels/office/frame/office.ts'
import type { Routes } from '../../src/core/perkara/declare-feature.ts'
import { openFileStore } from '../../src/platform/keys/file-store.ts'

/** The features whose pages need nothing but the office's dependencies. */
const FEATURES = [
  bukaan,
  kemajuan,
  perbaikan,
  surat,
  anggaran,
  jawaban,
  laporan,
  pembayaran,
  penyerahan,
  verifikasi,
  pertolongan,
  bnba,
  indikator,
  rencana,
]
const PAGES = await Promise.all(FEATURES.map(async ({ officePages }) => officePages?.()))

/** The pages and API of all acts, and those features' own pages. */
export function allOfficeRoutes(office: OfficeDeps): Routes {
  const berkas = openFileStore(office.db, office.keystore)
  const deps = { berkas, ...office, office, findMitra: () => assert.fail('no page asks for a partner') }
  return (app) => {
    officeRoutes(office)(app)
    inBench(
      office,
      PAGES.flatMap((create) => create?.(deps) ?? []),
    )(app)
  }
}
