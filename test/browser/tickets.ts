import { submitKeberatan } from '../../src/oversight/keberatan/submit-keberatan.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { submitPengaduan } from '../../src/oversight/pengaduan/submit-pengaduan.ts'
import { askAnswer } from '../../src/oversight/sanggahan/answer-sanggahan.ts'
import { screenSanggahan } from '../../src/oversight/sanggahan/screen-sanggahan.ts'
import { requestCompletion } from '../../src/intake/usulan/small-acts.ts'
import { createCase, holderOf } from '../support/cases.ts'
import { objectTo } from '../support/citizen/sanggahan.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../support/citizen/pendamping.ts'
import { act, createCitizen, DESA, listCitizen, type Regency } from '../support/regency.ts'

interface Ticket {
  tiket: string
  pin: string | null
}

/** Ticket and PIN of each kind of case. */
export interface Tickets {
  /** Refused. */
  ditolak: Ticket
  /** Refused and contested. */
  keberatan: Ticket
  /** Something is missing; a companion assists, and help to get a NIK is in progress. */
  kurang: Ticket
  /** The objector, and the person objected to. */
  penyanggah: Ticket
  sasaran: Ticket
  aduan: Ticket
}

export async function createTickets(regency: Regency): Promise<Tickets> {
  return {
    ditolak: await createCase(regency, 'Pak Wagiman', 'tidak_layak', 'langsung'),
    keberatan: await contest(regency),
    kurang: await createIncomplete(regency),
    ...(await objectToKarto(regency)),
    aduan: await complain(regency),
  }
}

async function contest(regency: Regency): Promise<Ticket> {
  const kasus = await createCase(regency, 'Bu Ratmi', 'tidak_layak', 'langsung')
  const { perkara_id: akar_id } = kasus
  const ids = { perkara_id: uuidFrom(akar_id, 'keberatan'), peristiwa_id: uuidFrom(akar_id, 'ajukan') }
  const isi = 'Rumah itu bukan milik saya.'
  await act(regency, holderOf(akar_id), (a) =>
    submitKeberatan.take(a, [{ ...ids, akar_id, isi, ke: 'diajukan', kanal: 'web' }]),
  )
  return kasus
}

async function createIncomplete(regency: Regency): Promise<Ticket> {
  const pendamping = await createPendampingForTest(regency, 'Bu Ningsih')
  const kasus = await dampingi(regency, regency.setara.berkas, pendamping, dampinganOf('Pak Budi'))
  const { perkara_id } = kasus
  const ask = { perkara_id, peristiwa_id: uuidFrom(perkara_id, 'tanya'), ke: 'perlu_dilengkapi' } as const
  await act(regency, 'budi', (a) =>
    requestCompletion.take(a, [{ ...ask, kata: 'Nama ibu kandung belum terbaca.' }]),
  )
  return kasus
}

async function objectToKarto(regency: Regency): Promise<Pick<Tickets, 'penyanggah' | 'sasaran'>> {
  const { individu_id } = await createCitizen(regency, 'Karto')
  await listCitizen(regency, individu_id, '2026-09')
  const perkara_id = uuidFrom('sanggahan', 'Karto')
  const penyanggah = await objectTo(regency, 'Karto', { perkara_id })
  const step = (what: string) => ({ perkara_id, peristiwa_id: uuidFrom(perkara_id, what) })
  await act(regency, 'budi', (a) => screenSanggahan.take(a, [{ ...step('saring'), ke: 'disaring' }]))
  const [asked] = await act(regency, 'budi', (a) =>
    askAnswer.take(a, [{ ...step('tanya'), ke: 'menunggu_jawaban' }]),
  )
  if (!asked?.hasil) throw new Error('nobody was asked')
  return { penyanggah, sasaran: asked.hasil }
}

async function complain(regency: Regency): Promise<Ticket> {
  const perkara_id = uuidFrom('pengaduan', 'potongan')
  const ids = { perkara_id, peristiwa_id: uuidFrom(perkara_id, 'adukan') }
  const said = { jenis_pengaduan: 'potongan', kode_desa: DESA, isi: 'Bantuan dipotong Rp50.000.' } as const
  const [made] = await act(regency, holderOf(perkara_id), (a) =>
    submitPengaduan.take(a, [{ ...ids, ...said, ke: 'diterima', kanal: 'web' }]),
  )
  if (!made?.hasil) throw new Error('a complaint without a receipt')
  return made.hasil
}
