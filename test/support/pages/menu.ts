import { after } from 'node:test'
import { PERAN_PETUGAS, type PeranPetugas } from '../../../src/core/petugas/petugas.ts'
import { createPenugasan, createPetugas } from '../../../src/core/petugas/petugas-store.ts'
import { createToken } from '../../../src/core/petugas/token-store.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { createTestDatabase } from '../database.ts'
import { act, createRegency, DESA, programOf } from '../regency.ts'
import { textOf } from './visitor.ts'
import { createWholeApp } from '../whole-app.ts'

const PLACES: { readonly [P in PeranPetugas]?: string } = {
  operator_desa: DESA,
  camat: DESA.slice(0, 6),
  provinsi: DESA.slice(0, 2),
  pemilik_program: '',
  pusdatin: '',
  menteri: '',
  kemendagri: '',
}

export function placeOfRole(peran: PeranPetugas): string {
  return PLACES[peran] ?? DESA.slice(0, 4)
}

/** The whole program on an empty register, with an officer in each role. */
export async function openEveryRole(settings: Readonly<Record<string, string>> = {}) {
  const testDb = await createTestDatabase()
  const regency = await createRegency(testDb)
  const { app } = createWholeApp(regency, 'nyata', settings)
  after(async () => {
    await app.close()
    await testDb.close()
  })
  const tokens = new Map<string, string>()
  await act(regency, 'sistem', async (sistem) => {
    for (const peran of PERAN_PETUGAS) {
      const petugas_id = uuidFrom('petugas', peran)
      const kode_wilayah = placeOfRole(peran)
      const term = { mulai: '2022-01-01', sampai: null, dasar: 'SK 1/2022' }
      await createPetugas(sistem, { petugas_id, nama: peran })
      await createPenugasan(sistem, { petugas_id, peran, kode_wilayah, ...term, ...programOf(peran) })
      tokens.set(peran, await createToken(sistem, { petugas_id, hari: 30 }))
    }
  })
  let asked = 0

  /** Opens a page, or sends a form. Each request comes from another network, so that no rate limit applies. */
  function ask(peran: PeranPetugas, url: string, payload?: object, cookie = '') {
    asked += 1
    return app.inject({
      method: payload ? 'POST' : 'GET',
      url,
      headers: { accept: 'text/html', authorization: `Bearer ${tokens.get(peran)}`, cookie },
      remoteAddress: `10.${Math.floor(asked / 250)}.${asked % 250}.1`,
      ...(payload && { payload }),
    })
  }
  return { regency, app, tokens, ask }
}

/** The links in a piece of HTML, each without its fragment and its count. */
export function linksOf(html: string): { href: string; text: string }[] {
  return [...html.matchAll(/<a\b[^>]*\bhref="([^"#]*)[^>]*>(.*?)<\/a>/gs)].map(
    ([, href = '', inner = '']) => ({
      href: textOf(href),
      text: textOf(inner.replace(/<span class="count">.*?<\/span>/, '')),
    }),
  )
}

/** The links of the menu, or of the row of a task's pages. */
export function navOf(html: string, name: 'menu' | 'sisters' = 'menu'): ReturnType<typeof linksOf> {
  return linksOf(new RegExp(`<nav class="${name}".*?</nav>`, 's').exec(html)?.[0] ?? '')
}
