import type { Act } from '../../src/platform/audit/act.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import type { AnyAct, CaseAct, CaseInput, Sent } from '../../src/core/perkara/act.ts'
import { dateOf } from '../../src/core/periode/wib.ts'
import { type Kind, type Peran, type Step, stepsOn } from '../../src/core/perkara/steps.ts'
import { takeAll } from '../../src/core/perkara/take.ts'
import { usulan } from '../../src/intake/usulan/steps.ts'
import { submitUsulan } from '../../src/intake/usulan/submit-usulan.ts'
import { decideMusyawarah } from '../../src/benefits/verifikasi/musyawarah/decide-musyawarah.ts'
import { recordMusyawarah } from '../../src/benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { recordVerifikasiLapangan } from '../../src/benefits/verifikasi/record-verifikasi-lapangan.ts'
import { confirmTidakLayak, verifyUsulan } from '../../src/benefits/verifikasi/verify-usulan.ts'
import { act, actor, createCitizen, DESA, type OfficerName, type Regency, type Citizen } from './regency.ts'
import { issuePin } from '../../src/core/perkara/citizen/tiket.ts'

export type Jalur = 'desa' | 'langsung' | 'khusus' | 'kemensos'
export type Status = string
/** An officer by name or as an actor in a role; `warga` is the holder of the case's ticket. */
export type Who = OfficerName | 'warga' | 'sistem' | Actor

export interface TestCase {
  perkara_id: string
  tiket: string
  pin: string
  warga: Citizen
}

export const WORDS = 'Kami sudah memeriksa keterangan Anda.'
/** The fields of a refusal: reason, evidence, text for the person. */
export const WELL_OFF = { alasan: 'mampu', bukti: 'Rumah dua lantai, dua mobil.', kata: WORDS } as const

/** A citizen whose session contains this case, as after entering ticket and PIN. */
export function holderOf(perkara_id: string): Actor {
  return { ...actor('warga'), perkara: [perkara_id] }
}

/** Runs an act on a case as this person. */
export function actOn<T>(regency: Regency, perkara_id: string, who: Who, fn: (a: Act) => Promise<T>) {
  return act(regency, who === 'warga' ? holderOf(perkara_id) : who, fn)
}

/**
 * Creates a proposal for a new person and takes it to the given status, while the windows are open. The ids are
 * derived from the name.
 */
export async function createCase(
  regency: Regency,
  nama: string,
  status: Status = 'diajukan',
  jalur: Jalur = 'desa',
  desa = DESA,
): Promise<TestCase> {
  const kasus = await submitCase(regency, nama, jalur, operatorOf(desa, MAKER[jalur]), desa)
  await advanceCase(regency, kasus.perkara_id, status, jalur, desa)
  return kasus
}

/** Takes a proposal that was just submitted to the given status. */
export async function advanceCase(
  regency: Regency,
  perkara_id: string,
  status: Status,
  jalur: Jalur = 'desa',
  desa = DESA,
): Promise<void> {
  for (const one of pathTo(status, jalur)) await play(regency, { perkara_id, desa }, one)
}

const MAKER = { desa: 'rina', langsung: 'warga', khusus: 'warga', kemensos: 'ratna' } as const

/** Submits a proposal for a new person. */
export async function submitCase(
  regency: Regency,
  nama: string,
  jalur: Jalur,
  maker: Who,
  desa = DESA,
): Promise<TestCase> {
  const warga = await createCitizen(regency, nama, desa)
  const perkara_id = uuidFrom('usulan', nama)
  const sumber_usulan = jalur === 'kemensos' ? 'kemensos' : 'warga'
  const [made] = await actOn(regency, perkara_id, maker, (a) =>
    submitUsulan.take(a, [
      {
        ...{ ...warga, perkara_id, peristiwa_id: uuidFrom(perkara_id, 'submitUsulan'), ke: 'diajukan' },
        ...{ jalur, kanal: 'web', jenis_usulan: 'masuk_dtks', sumber_usulan },
      },
    ]),
  )
  const { tiket = '', pin = '' } = made?.hasil ?? {}
  return { perkara_id, tiket, pin: pin ?? '', warga }
}

/** The social office hands the PIN itself, so that the ticket has more than a card's rights. */
export async function handAtOffice(regency: Regency, kasus: TestCase): Promise<TestCase> {
  const { perkara_id, tiket, pin, warga } = kasus
  const perkara = { perkara_id, individu_id: warga.individu_id, kode_kabkota: tiket.slice(0, 4) }
  await act(regency, 'budi', (a) => issuePin(a, usulan, perkara, { tiket, pin }))
  return kasus
}

/** Each village has its own operator. */
function operatorOf<N>(desa: string, nama: N): N | 'mimin' {
  return nama === 'rina' && desa !== DESA ? 'mimin' : nama
}

/** The shortest way through the step table that does not need a second officer. */
function pathTo(status: Status, jalur: Jalur): readonly Step[] {
  const ways = new Map<string, readonly Step[]>([['diajukan', []]])
  const steps = stepsOn(usulan, []).filter(
    (row) =>
      row.jalur === jalur &&
      row.peran_kedua === '' &&
      row.syarat !== 'kembali' &&
      !['skipPemadanan', 'passOn'].includes(row.tindakan) &&
      // village officers can't see cases on this path
      (jalur !== 'khusus' || row.peran !== 'operator_desa'),
  )
  for (const [at, way] of ways)
    for (const row of steps) if (row.dari === at && !ways.has(row.ke)) ways.set(row.ke, [...way, row])
  const way = ways.get(status)
  if (!way) throw new Error(`no way is known to ${status} on ${jalur}`)
  return way
}

/** The person who plays each role of the step table. */
const OFFICER: { readonly [P in Peran]?: OfficerName | 'warga' | 'sistem' } = {
  pembuat: 'warga',
  operator_desa: 'rina',
  petugas_lapangan: 'asep',
  verifikator: 'budi',
  kepala_opd: 'hendra',
  pusdatin: 'ratna',
  menteri: 'lestari',
  perguruan_tinggi: 'wayan',
  dukcapil: 'putri',
  sistem: 'sistem',
}

async function play(
  regency: Regency,
  { perkara_id, desa }: { perkara_id: string; desa: string },
  { tindakan, ke, peran }: Step,
): Promise<void> {
  const who = operatorOf(desa, OFFICER[peran as Peran] ?? 'yanto')
  switch (tindakan) {
    case 'decideMusyawarah':
      return decide(regency, perkara_id, ke, { desa })
    case 'recordVerifikasiLapangan':
      return visit(regency, perkara_id, 'asep')
    case 'verifyUsulan':
    case 'confirmTidakLayak':
      return verify(regency, perkara_id, ke)
    default:
      await step(regency, perkara_id, who, tindakan, ke)
  }
}

/** A meeting of Pondok Rajeg with the required groups present. Its id and number are derived from `kunci`. */
export function meeting(kunci: string, desa = DESA) {
  return {
    ...{ peristiwa_id: uuidFrom('musyawarah', kunci), kode_desa: desa, dasar: 'berita_acara' as const },
    ...{ nomor: `BA/${kunci}`, tanggal: '2026-11-05', hadir_perempuan: 12, hadir_laki_laki: 20 },
    kehadiran: [
      { kelompok: 'perempuan' as const, hadir: true, keterangan: 'PKK Pondok Rajeg' },
      { kelompok: 'disabilitas' as const, hadir: true, keterangan: 'PPDI ranting Cibinong' },
      { kelompok: 'lansia' as const, hadir: true, keterangan: 'Posyandu lansia RW 03' },
      { kelompok: 'ormas' as const, hadir: false, keterangan: 'Diundang dengan surat, berhalangan' },
    ],
  }
}

/** Records a meeting about this case only, and its decision. */
async function decide(regency: Regency, perkara_id: string, ke: string, { desa }: { desa: string }) {
  const input = { perkara_id, peristiwa_id: uuidFrom(perkara_id, 'decideMusyawarah', ke) }
  await act(regency, operatorOf(desa, 'rina'), async (a) => {
    const said = { ...meeting(perkara_id, desa), tanggal: dateOf(a.now) }
    await recordMusyawarah.call(a, said)
    const musyawarah_id = said.peristiwa_id
    const { alasan, kata } = WELL_OFF
    await decideMusyawarah.take(a, [
      ke === 'tidak_disepakati'
        ? { ...input, ke, musyawarah_id, alasan, kata }
        : { ...input, ke: 'daftar_akhir', musyawarah_id },
    ])
  })
}

/** A field officer visits the person at home today. */
export async function visit(regency: Regency, perkara_id: string, nama: OfficerName): Promise<void> {
  await act(regency, actor(nama, 'petugas_lapangan'), (a) =>
    recordVerifikasiLapangan.take(a, [
      {
        ...{
          perkara_id,
          peristiwa_id: uuidFrom(perkara_id, 'kunjungan', nama),
          ke: 'terverifikasi_lapangan',
        },
        ...{ hasil: 'ditemui', kunjungan: [{ tanggal: dateOf(a.now), cara: 'kunjungan' }] },
        bukti: 'Ditemui di rumah bersama ketua RT.',
      },
    ]),
  )
}

/** Records the result of the desk check, or the second officer's (hendra's) decision about a refusal. */
export async function verify(
  regency: Regency,
  perkara_id: string,
  ke: string,
  who: Who = 'budi',
): Promise<void> {
  const input = { perkara_id, peristiwa_id: uuidFrom(perkara_id, 'verifikasi', ke) }
  if (ke === 'tidak_layak')
    await act(regency, who === 'budi' ? 'hendra' : who, (a) =>
      confirmTidakLayak.take(a, [{ ...input, ke, ...WELL_OFF }]),
    )
  else if (ke === 'usul_tidak_layak')
    await act(regency, who, (a) => verifyUsulan.take(a, [{ ...input, ke, ...WELL_OFF }]))
  else if (ke === 'layak' || ke === 'perlu_verifikasi_ulang')
    await act(regency, who, (a) => verifyUsulan.take(a, [{ ...input, ke }]))
}

/** Takes a step of the table without the record (batch, answer, decision ...) that its act would write. */
export function step(
  regency: Regency,
  perkara_id: string,
  who: Who,
  tindakan: string,
  ke: Status,
  more: Partial<CaseInput & { alasan: string; kata: string }> = {},
) {
  const needs = usulan.steps.find((row) => row.tindakan === tindakan && row.ke === ke)?.beralasan ?? ''
  const input = {
    ...{ perkara_id, peristiwa_id: uuidFrom(perkara_id, tindakan, ke), ke },
    ...(needs.startsWith('alasan') && { alasan: WELL_OFF.alasan }),
    ...(needs.endsWith('kata') && { kata: WORDS }),
    ...more,
  }
  return actOn(regency, perkara_id, who, (a) => takeBare(a, usulan, tindakan, [input]))
}

/** Takes steps for any kind of case, as an act that writes no rows of its own. */
export function takeBare(a: Act, kind: Kind, tindakan: string, inputs: readonly CaseInput[]) {
  const bare: CaseAct = {
    ...{ kind, tindakan, noun: 'perkara', fields: {}, ke: {} },
    call: () => Promise.resolve([]),
  }
  return takeAll(a, bare, inputs)
}

/** The first of two officers initials an act on the current state of a case. */
export function paraf(regency: Regency, perkara_id: string, who: Who, tindakan: string, ke: Status) {
  return step(regency, perkara_id, who, tindakan, ke, {
    peristiwa_id: uuidFrom(perkara_id, 'paraf', tindakan),
  })
}

/** Reads a case as the database owner. */
export async function readCase(regency: Regency, perkara_id: string) {
  const { rows } = await regency.testDb.owner.query<{ status: Status; urutan: number; periode: string }>(
    'select status, urutan, periode from perkara where perkara_id = $1',
    [perkara_id],
  )
  const [row] = rows
  if (!row) throw new Error('no such case')
  return row
}

/** Runs an act that is not about a case. Returns its result, or nothing when a second officer must follow. */
export async function sendOffice<R>(
  regency: Regency,
  who: Who,
  declared: { call: AnyAct['call']; run(...all: never[]): Promise<R> },
  sent: object,
): Promise<Exclude<R, void>> {
  const [verdict] = await act(regency, who, (a) => declared.call(a, sent as Sent))
  return verdict?.hasil as Exclude<R, void>
}
