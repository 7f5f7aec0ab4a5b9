import { headingKey } from '../../platform/lib/formats/table/table-head.ts'
import { nameOfProgram } from './load-programs.ts'

/** What lists call the national programmes, as `headingKey` writes it. */
const CALLED: Readonly<Record<string, string>> = {
  BPNT: 'sembako bpntsembako sembakobpnt kartusembako bantuanpangannontunai bsp',
  PKH: 'keluargaharapan',
  PBI: 'pbijk pbijkn pbiapbn jknpbi kispbi',
  PIP: 'kip indonesiapintar',
  BST: 'bantuansosialtunai',
  BLT_DESA: 'bltdd bltdanadesa',
  DTKS: 'dtsen',
}
const IN_FRONT = /^(status|program|bansos|bantuansosial|bantuan|kepesertaan|penerima)/

/** Returns a function that gives the programme which a whole text names, by its code, its name or what lists call it; '' for none. */
export function programFinder(all: readonly string[]): (text: string) => string {
  const names = new Map<string, string>()
  for (const program of all) for (const key of CALLED[program]?.split(' ') ?? []) names.set(key, program)
  for (const program of all) names.set(headingKey(nameOfProgram(program)), program)
  for (const program of all) names.set(headingKey(program), program)
  const find = (key: string): string =>
    names.get(key) ?? (IN_FRONT.test(key) ? find(key.replace(IN_FRONT, '')) : '')
  // "Program Keluarga Harapan (PKH)"
  const findTwice = (text: string): string => {
    const [name = '', short, more] = text.split('(').map((part) => find(headingKey(part)))
    return name === short && more === undefined ? name : ''
  }
  return (text) =>
    all.find((program) => program === text.toUpperCase()) ??
    (find(headingKey(text.slice(0, 200))) || findTwice(text.slice(0, 200)))
}
