import { sumBy } from '../../../platform/lib/sum.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { PENDAMPING_COOKIE } from '../../../fieldwork/pendamping/session/session-store.ts'
import { MonthBroken, type WaitingCase } from './client.ts'
import type { Resident, Saga } from './stage.ts'
import { refuseUsulan, visitEach } from './visits.ts'

// An organisation sends four files. The months' other scenes take its clients on, so they end at every stage.

/** The first is the coordinator, as whom a visitor enters. */
export const DEMO_COMPANIONS = ['Neneng Hasanah', 'Dedi Mulyana'] as const
export type DemoPendamping = (typeof DEMO_COMPANIONS)[number]
const [NENENG, DEDI] = DEMO_COMPANIONS

/** Of each file: who sends it, how many of the women who were passed over it has, and how many other families. */
const FILES = [
  [NENENG, 3, 8],
  [DEDI, 0, 5],
  [DEDI, 0, 3],
  [NENENG, 3, 6],
] as const

/** The families of a file are proposed and visited. */
export function accompanyFamilies(file: 0 | 1 | 2): (saga: Saga) => Promise<void> {
  return async (saga) => visitClients(saga, await uploadClients(saga, file))
}

/** Yesterday's file: most still wait for a visit, and two are refused, of whom one has appealed. */
export async function accompanyLatest(saga: Saga): Promise<void> {
  const visited = (await uploadClients(saga, 3)).slice(-4)
  await visitClients(saga, visited)
  const refused = visited.slice(-2).map(({ perkara_id }) => ({ perkara_id, alasan: 'mampu' }) as const)
  await refuseUsulan({ ...saga, team: { ...saga.team, verifikator: saga.team.verifikator_lain } }, refused)
  for (const { tiket } of visited.slice(-1))
    await post(saga, NENENG, `/pendamping/kasus/${tiket}/keberatan`, new URLSearchParams(keberatanOf(tiket)))
}

function keberatanOf(tiket: string): Record<string, string> {
  const isi = 'Penghasilan yang dicatat adalah upah musim panen. Di bulan lain ia tidak bekerja.'
  return { id: uuidFrom('month', 'keberatan', tiket), tentang: 'keputusan', isi, setuju: 'ya' }
}

/** Each tells her visitor that her companion may read the result. */
function visitClients(saga: Saga, cases: readonly WaitingCase[]): Promise<void> {
  return visitEach(saga, saga.team.lapangan, cases, () => ({ pengirim_boleh_baca: true }))
}

async function uploadClients(saga: Saga, file: 0 | 1 | 2 | 3): Promise<(WaitingCase & { tiket: string })[]> {
  const take = (people: readonly Resident[], column: 1 | 2): Resident[] =>
    people
      .filter(({ nik }) => nik !== null)
      .slice(sumBy(FILES.slice(0, file), (one) => one[column]))
      .slice(0, FILES[file][column])
  const people = [...take(saga.passedOver, 1), ...take(saga.clients, 2)]
  if (people.length === 0) return []
  const form = new FormData()
  const said = { keperluan: 'semua', cara: 'dua_saksi', bahasa: 'su', kirim: 'ya' }
  for (const [name, value] of Object.entries(said)) form.set(name, value)
  form.set('berkas', Buffer.from(writeClientList(people)).toString('base64'))
  const slips = await post(saga, FILES[file][0], '/pendamping/unggah', form)
  const tickets = slips.match(/(?<=class="kode">)[\w-]{12,}(?=<)/g)?.map((one) => one.replaceAll('-', ''))
  if (tickets?.length !== people.length) throw new MonthBroken('a client has no ticket')
  const cases = []
  for (const [at, tiket] of tickets.entries()) {
    const perkara_id = (await saga.team.verifikator_lain.find(tiket)).split('/').at(-1) ?? ''
    cases.push({ perkara_id, tiket, kode_desa: people[at]?.kode_desa ?? '' })
  }
  return cases
}

function writeClientList(people: readonly Resident[]): string {
  const rows = people.map(({ nama_lengkap, nik, tanggal_lahir, jenis_kelamin, kode_desa }) =>
    [nama_lengkap, nik, tanggal_lahir, jenis_kelamin, kode_desa, 'kepala keluarga'].join(';'),
  )
  const head = 'nama;nik;tanggal lahir;jenis kelamin;kode desa;hubungan keluarga;setuju;saksi 1;saksi 2'
  return [head, ...rows.map((row) => `${row};ya;Euis Rohaeti;Tuti Alawiyah`)].join('\n')
}

async function post(
  { address, signInPendamping }: Saga,
  who: DemoPendamping,
  path: string,
  body: FormData | URLSearchParams,
): Promise<string> {
  const cookie = `${PENDAMPING_COOKIE}=${await signInPendamping(who)}`
  const headers = { accept: 'text/html', origin: address, cookie }
  const response = await fetch(address + path, { method: 'POST', redirect: 'manual', headers, body })
  const page = await response.text()
  if (response.status >= 400) throw new MonthBroken(`${path}: ${response.status}`)
  return page
}
