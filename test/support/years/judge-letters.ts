import assert from 'node:assert/strict'
import { sayAid } from '../../../src/channels/citizen/case/aid/aid-sms.ts'
import { openTicket } from '../../../src/administration/akses/ticket/holder.ts'
import { sayStatus } from '../../../src/channels/citizen/sms/sms.ts'
import { MOST_LETTERS } from '../../../src/administration/surat/surat.ts'
import { insertKabar } from '../../../src/core/kabar/kabar-store.ts'
import { caseWeb } from '../citizen/case-web.ts'
import { readLetterTexts } from '../files/pdf-text.ts'
import { act } from '../regency.ts'
import { type Office, officersOf } from './office.ts'
import { type Person, type Place, type Program, PROGRAMS, regencyOf } from './story.ts'

/** What a family is known to get of a programme. */
export interface Expected {
  places: readonly Place[]
  /** Its amount could tell of somebody who hides. */
  mayHide: boolean
  /** What each period is owed, newest first, on the page that was compared with the bank's list. */
  owed: readonly (number | null)[]
  isHeld: boolean
}

type Expect = (program: Program) => Expected

export function readRupiah(text: string | undefined): number | null {
  return text ? Number(text.replaceAll(/\D/g, '')) : null
}

/** The office's letter names the programmes that the lists pay, with the ledger's rate and what the period is owed. */
export function* judgeLetter(letter: string, expect: Expect): Generator<string> {
  for (const program of PROGRAMS) {
    const { places, mayHide, owed, isHeld } = expect(program)
    const said = new RegExp(
      `\\(${program}\\): (?:Menerima|Ditetapkan, menunggu NIK) (.*?Dibayar.*?)(?:\\): |$)`,
    ).exec(letter)?.[1]
    if (places.length === 0) continue
    if (isHeld) {
      if (!letter.includes(`(${program}): Ada kendala`))
        yield `letter hides that ${program} is held: ${letter}`
      continue
    }
    const rate = readRupiah(said?.match(/Rp[\d.]+(?= per )/)?.[0])
    const period = readRupiah(said?.match(/Rp[\d.]+(?= untuk )/)?.[0])
    const isRate = places.some(({ jumlah }) => jumlah === rate) || (rate === null && mayHide)
    const isPeriod =
      period === null ? mayHide || !owed[0] || places.every((one) => !one.instalment) : period === owed[0]
    if (said === undefined || !isRate || !isPeriod) yield `letter says of ${program}: ${said ?? letter}`
  }
}

const NAMES: Record<Program, string> = { PKH: 'PKH', BPNT: 'Sembako' }
const INSTALMENTS: Record<Program, number> = { PKH: 4, BPNT: 1 }

/** The reply to STATUS has what a period is owed, or else one instalment of the ledger's rate. A held payment takes its room. */
export function* judgeSms(reply: string, expect: Expect): Generator<string> {
  const [given = ''] = reply.split('Dibayar: ')
  const hasRoom = PROGRAMS.every((one) => !expect(one).isHeld) && !reply.includes('dibayar setelah NIK')
  for (const program of PROGRAMS) {
    const { places, mayHide, owed } = expect(program)
    if (places.length === 0) continue
    const said = readRupiah(new RegExp(`${NAMES[program]} (Rp[\\d.]+)`).exec(given)?.[1])
    const isRate = places.some(({ jumlah }) => said === (jumlah && Math.round(jumlah / INSTALMENTS[program])))
    if (!isRate && !(said === null ? mayHide || !hasRoom : owed.includes(said)))
      yield `SMS says of ${program}: ${reply}`
  }
}

/** Returns what gives a person's letter of this month. Whom the month has not written to gets a notice, so that a letter can be judged. */
export function createLetterReader(office: Office): (reader: Person) => Promise<string> {
  const stacks = new Map<string, string[]>()
  return async ({ nama, individu_id, family }) => {
    const [kode_kabkota, { periode }] = [regencyOf(family), office]
    const isHers = (sheet: string): boolean =>
      new RegExp(`^Kabar untuk (?:[^,]+, tentang )?${nama} .*: ((Belum m|M)enerima|Ditetapkan)`).test(sheet)
    const stack = stacks.get(kode_kabkota + periode) ?? (await printAll(office, kode_kabkota))
    stacks.set(kode_kabkota + periode, stack)
    const own = stack.find(isHers)
    if (own) return own
    const notice = { kode: 'penetapan.hasil', pembawa: 'desa', kode_desa: family.kode_desa } as const
    await act(office.regency, 'sistem', (a) =>
      insertKabar(a, [{ ...notice, individu_id, periode, kode_kabkota }]),
    )
    return (await printAll(office, kode_kabkota)).join(' ')
  }
}

async function printAll(office: Office, kode_kabkota: string): Promise<string[]> {
  const pdf = await office.download(officersOf(kode_kabkota).verifier, '/petugas/kabar/surat.pdf?untuk=desa')
  const sheets = readLetterTexts(pdf)
  return sheets.length < MOST_LETTERS ? sheets : [...sheets, ...(await printAll(office, kode_kabkota))]
}

export async function readSms(
  { regency }: Office,
  { tiket, pin }: { tiket: string; pin: string },
): Promise<string> {
  const holder = (await openTicket(regency.setara, tiket, pin)) ?? assert.fail('the ticket opens nothing')
  const own = await caseWeb(regency.setara).desk.read(holder)
  return sayAid('id', own, sayStatus('id', own))
}
