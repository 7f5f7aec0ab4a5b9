/** An address in parts, each as it was written. What it does not say is ''. */
interface Parts {
  /** What is left without RT, RW and "Dusun ...". */
  jalan: string
  /** The same with the hamlet. */
  tanpa_rt_rw: string
  dusun: string
  rw: string
  rt: string
}

const HAMLET =
  /\b(?:dusun|dsn|kampung|kp|kmp|lingkungan|lingk|dukuh|dk|banjar|br|jorong)\b[ .:]*(.+?)(?=[,;(]|\s+(?:rt|rw|no|nomor|jl|jalan|gg|gang)(?![a-z])|$)/i
/** A kampung may lie in a dusun, so this word wins. */
const DUSUN = /\b(?:dusun|dsn)\b/i
/** "RT 02/05", "RT/RW 02/05", "RT.2/RW.5" */
const BOTH = /\brt(?: ?\/ ?rw)?[ .:]*(\d+) ?\/ ?(?:rw[ .:]*)?(\d+)/i
const RT = /\brt[ .:]*(\d+)/i
const RW = /\brw[ .:]*(\d+)/i

/** The register keeps an address as one text. This undoes how an import joins street, hamlet, RT and RW. */
export function splitAddress(alamat: string | null): Parts {
  const text = (alamat ?? '').replace(/\s+/g, ' ')
  const [, rt = RT.exec(text)?.[1] ?? '', rw = RW.exec(text)?.[1] ?? ''] = BOTH.exec(text) ?? []
  const at = text.search(DUSUN)
  const [said = '', dusun = ''] = HAMLET.exec(text.slice(Math.max(at, 0))) ?? []
  const jalan = withoutNeighbourhood(at < 0 ? text : text.replace(said, ''))
  return { jalan, tanpa_rt_rw: withoutNeighbourhood(text), dusun: dusun.trim(), rw, rt }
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
