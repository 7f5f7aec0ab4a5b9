/** An address in parts, each as it was written. What it does not say is ''. */
interface Parts {
  /** What is left without RT, RW and "Dusun ...". */
  jalan: string
  /** The same with the hamlet. */
  tanpa_rt_rw: string
  dusun: string
  /** The hamlet with its label: "Dsn. Krajan". */
  dusun_tertulis: string
  rw: string
  rt: string
}

/** In "Jl. Kampung Baru 3" the word begins a street's name. */
const NO_STREET = String.raw`\b(?<!\b(?:jl|jln|jalan|gg|gang)[ .]+)`
const LABELLED =
  /\b(?:dusun|dsn|kampung|kp|kmp|lingkungan|lingk|dukuh|dk|banjar|br|jorong)\b[ .:]*(.+?)(?=[,;(]|\s+(?:rt|rw|no|nomor|jl|jalan|gg|gang)(?![a-z])|$)/i
const HAMLET = new RegExp(NO_STREET + LABELLED.source, 'i')
/** A kampung may lie in a dusun, so this word wins. */
const DUSUN = new RegExp(String.raw`${NO_STREET}\b(?:dusun|dsn)\b`, 'i')
/** "RT 02/05", "RT/RW 02/05", "RT.2/RW.5" */
const BOTH = /\brt(?: ?\/ ?rw)?[ .:]*(\d+) ?\/ ?(?:rw[ .:]*)?(\d+)/i
const RT = /\brt[ .:]*(\d+)/i
const RW = /\brw[ .:]*(\d+)/i

/** The register keeps an address as one text. This undoes how an import joins street, hamlet, RT and RW. */
export function splitAddress(alamat: string | null): Parts {
  const text = (alamat ?? '').replace(/\s+/g, ' ')
  const [, rt = RT.exec(text)?.[1] ?? '', rw = RW.exec(text)?.[1] ?? ''] = BOTH.exec(text) ?? []
  const { at, said, dusun } = findHamlet(text)
  const jalan = withoutNeighbourhood(at < 0 ? text : text.slice(0, at) + text.slice(at).replace(said, ''))
  return {
    jalan,
    tanpa_rt_rw: withoutNeighbourhood(text),
    dusun: dusun.trim(),
    dusun_tertulis: said.trim(),
    rw,
    rt,
  }
}

/** The `dusun` of `splitAddress`, for each row of a file. */
export function readHamlet(alamat: string): string {
  return findHamlet(alamat.replace(/\s+/g, ' ')).dusun.trim()
}

function findHamlet(text: string): { at: number; said: string; dusun: string } {
  const at = text.search(DUSUN)
  const [said = '', dusun = ''] = HAMLET.exec(text.slice(Math.max(at, 0))) ?? []
  return { at, said, dusun }
}

function withoutNeighbourhood(text: string): string {
  return text
    .replace(BOTH, '')
    .replace(RT, '')
    .replace(RW, '')
    .split(',')
    .map((part) => part.replace(/ +/g, ' ').trim())
    .filter(Boolean)
    .join(', ')
}
