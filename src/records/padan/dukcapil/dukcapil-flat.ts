import { type IsChild, readPerson, readRows } from './dukcapil-json.ts'
import type { DukcapilAnswer, PersonAsked } from '../pemadanan.ts'
import { findOfficeFault, type OfficeFault } from './read-service-remarks.ts'

/** The service as its public clients call it: one person a call. `call_nik` gives data, `verify` gives verdicts. */
export type FlatContract = 'call_nik' | 'verify'

export interface FlatAnswer {
  answer: DukcapilAnswer
  fault: OfficeFault | null
  /** The calls that are left today, when the service says so. */
  left: number | null
}

/** Only an equal name agrees, as in our own comparison. A near one comes with its score, and goes to an officer. */
const THRESHOLD = '100'
const SEXES = { L: 'Laki-Laki', P: 'Perempuan' } as const
const OUTAGE: DukcapilAnswer = { keadaan: 'gangguan' }

/** The address without name and password, which go into the body. */
export function writeFlatCall(
  contract: FlatContract,
  { url, ip }: { url: string; ip: string },
  orang: PersonAsked,
): { address: URL; body: object } {
  const address = new URL(url)
  const office = {
    user_id: decodeURIComponent(address.username),
    password: decodeURIComponent(address.password),
    IP_USER: ip,
  }
  address.username = ''
  address.password = ''
  // Some clients of the verify call write these two in capitals and some don't, so both are sent.
  const capitals = { USER_ID: office.user_id, PASSWORD: office.password }
  const person = contract === 'call_nik' ? { nik: orang.nik } : { ...writeElements(orang), ...capitals }
  return { address, body: { ...person, ...office } }
}

function writeElements(orang: PersonAsked): object {
  const day = orang.presisi_tanggal === 'hari' ? orang.tanggal_lahir : null
  return {
    NIK: orang.nik,
    NAMA_LGKP: orang.nama_lengkap,
    ...(day && { TGL_LHR: day.split('-').toReversed().join('-') }),
    ...(orang.jenis_kelamin && { JENIS_KLMIN: SEXES[orang.jenis_kelamin] }),
    ...(orang.no_kk && { NO_KK: orang.no_kk }),
    ...(orang.nama_ibu_kandung && { NAMA_LGKP_IBU: orang.nama_ibu_kandung }),
    TRESHOLD: THRESHOLD,
  }
}

/**
 * Reads the answer to one call. It belongs to the person who was asked about: its `NIK` is a verdict, or is missing. One that
 * names another number is an outage. Throws a SyntaxError for what is no answer of the service.
 */
export function readFlatAnswer(
  contract: FlatContract,
  text: string,
  { body, nik, isChild }: { body: object; nik: string; isChild: IsChild },
): FlatAnswer {
  const { rows, callsLeft } = readRows(text)
  const left = /^-?\d{1,9}$/.test(callsLeft ?? '') ? Number(callsLeft) : null
  const fault = findOfficeFault(rows[0] ?? {})
  const isForeign = rows.some(({ NIK }) => NIK !== nik && /^[1-9]\d*$/.test(NIK ?? ''))
  if (fault || isForeign) return { answer: OUTAGE, fault, left }
  // A verdict on an element that was not sent says nothing about the person.
  const isKept = (name: string): boolean => contract === 'call_nik' || name in body || !ELEMENT.test(name)
  const kept = rows.map((row) => Object.fromEntries(Object.entries(row).filter(([name]) => isKept(name))))
  return { answer: readPerson(contract === 'call_nik' ? 'data' : 'cocok', nik, kept, isChild), fault, left }
}

const ELEMENT = /^(TGL_LHR|JENIS_KLMIN|NO_KK|NAMA_LGKP_IBU)$/
