import type { SharedCounts } from '../../platform/http/shared-count.ts'
import type { RouteDeps, Routes } from '../../core/perkara/declare-feature.ts'
import { requireLogged } from '../../benefits/log/require-logged.ts'
import { addAngkaRoutes } from './angka/angka-routes.tsx'
import { addBulanRoutes } from './bulan/bulan-routes.tsx'
import { findBulan, findCurrentPeriode, findKabkotaList } from '../../measures/published/bulan/bulan-store.ts'
import { addDaftarRoutes } from './daftar/daftar-routes.tsx'
import { findDasar, listRecipients } from '../../measures/published/daftar/daftar-store.ts'
import { addKajianRoutes } from './kajian/kajian-routes.ts'
import { addRancanganRoutes } from './rancangan/rancangan-routes.tsx'
import { addSuratRoutes } from './surat/surat-routes.tsx'

export interface OpenDeps {
  sharedCounts: SharedCounts
}

/** What anybody may read and check: figures, lists, letters, and rules that may change. */
export function openRoutes({ db, keystore, wilayah, sharedCounts }: RouteDeps & OpenDeps): Routes[] {
  const setara = { db, keystore }
  return [
    (app) => addAngkaRoutes(app, { publik: db.publik, wilayah }),
    (app) => addKajianRoutes(app, { publik: db.publik, wilayah }),
    (app) => addSuratRoutes(app, { publik: db.publik, keystore }),
    (app) => addRancanganRoutes(app, { setara, publik: db.publik, sharedCounts }),
    (app) =>
      addDaftarRoutes(app, {
        wilayah,
        sharedCounts,
        findDasar: (kode_kabkota) => findDasar(db.publik, kode_kabkota),
        async listRecipients(kode_desa, halaman) {
          await requireLogged(setara, [{ kode_kabkota: kode_desa.slice(0, 4), villages: [kode_desa] }])
          return listRecipients(db.publik, kode_desa, halaman)
        },
      }),
    (app) =>
      addBulanRoutes(app, {
        wilayah,
        findBulan: (periode, kode_kabkota) => findBulan(db.publik, wilayah, periode, kode_kabkota),
        findKabkotaList: (periode) => findKabkotaList(db.publik, periode),
        findCurrentPeriode: () => findCurrentPeriode(db.publik),
      }),
  ]
}
