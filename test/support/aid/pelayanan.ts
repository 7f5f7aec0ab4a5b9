import { askPelayanan } from '../../../src/benefits/pelayanan/ask-pelayanan.ts'
import { addPenyedia } from '../../../src/benefits/pelayanan/keep-penyedia.ts'
import { addAnswerRoutes, addSheetRoute } from '../../../src/benefits/pelayanan/penyedia-routes.tsx'
import type { JenisPelayanan } from '../../../src/benefits/pelayanan/penyedia-store.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { openAkses } from '../../../src/records/individu/akses.ts'
import { caseWeb } from '../citizen/case-web.ts'
import { createSampleApp } from '../citizen/citizen-app.ts'
import { createOfficeApp, doorsOf } from '../office-client.ts'
import { act, type Citizen, type Regency } from '../regency.ts'

export const CONTACT = 'Bu Tini, Jalan Rahasia 7'

/** Puts a service into the directory, and returns its id. */
export async function offer(
  regency: Regency,
  jenis_pelayanan: JenisPelayanan,
  nama_penyedia = 'Sentra Harapan',
): Promise<string> {
  const peristiwa_id = uuidFrom('penyedia', jenis_pelayanan, nama_penyedia)
  const nama_pelayanan = jenis_pelayanan === 'alat_bantu' ? 'Kursi roda' : 'Layanan khusus'
  const entry = { peristiwa_id, jenis_pelayanan, nama_pelayanan, nama_penyedia, kontak_penyedia: CONTACT }
  await act(regency, 'agus', (a) => addPenyedia.run(a, entry, null))
  return peristiwa_id
}

/** The village operator records a request at the counter. Returns the person's ticket. */
export async function askFor(
  regency: Regency,
  perkara_id: string,
  { individu_id }: Citizen,
  jenis_pelayanan: JenisPelayanan,
) {
  const said = { individu_id, jenis_pelayanan, kebutuhan: 'Tidak bisa berjalan.', boleh_dibagi: [] }
  const ids = { perkara_id, peristiwa_id: uuidFrom(perkara_id, 'minta') }
  const [made] = await act(regency, 'rina', (a) =>
    askPelayanan.take(a, [{ ...ids, ...said, cara_setuju: 'lisan', ke: 'diajukan' }]),
  )
  return { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
}

/** A verifier records a request for a safe house. Returns the id of its case. */
export async function askForShelter(regency: Regency, individu_id: string): Promise<string> {
  const perkara_id = uuidFrom('tempat aman', individu_id)
  const ids = { individu_id, perkara_id, peristiwa_id: perkara_id }
  const said = { jenis_pelayanan: 'tempat_aman', kebutuhan: 'Dipukuli suami.', cara_setuju: 'lisan' } as const
  await act(regency, 'budi', (a) =>
    askPelayanan.take(a, [{ ...ids, ...said, boleh_dibagi: [], ke: 'diajukan' }]),
  )
  return perkara_id
}

/** The ticket for one's own data, as the counter hands it out. */
export async function giveOwnTicket(regency: Regency, { individu_id }: Pick<Citizen, 'individu_id'>) {
  const id = uuidFrom('akses', individu_id)
  const said = { perkara_id: id, peristiwa_id: id, individu_id, dikenal: 'KTP' }
  const [made] = await act(regency, 'budi', (a) => openAkses.take(a, [{ ...said, ke: 'diserahkan' }]))
  return { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
}

/** The officers' pages with the sheet, and the public ones with the providers' page. */
export function createReferralApps(regency: Regency) {
  const { setara } = regency
  const sheet = { ...setara, wilayah: loadWilayah(), alamat: 'https://setara.example.go.id' }
  return {
    office: createOfficeApp(doorsOf(regency), (app) => addSheetRoute(app, sheet)),
    site: createSampleApp({
      setara,
      cases: caseWeb(setara),
      deps: { routes: [(app) => addAnswerRoutes(app, setara)] },
    }),
  }
}
