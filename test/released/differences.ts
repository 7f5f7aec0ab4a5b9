import type { Release } from '../support/release.ts'

/** Something that a release's client is no longer told, on purpose. */
interface Difference {
  /** Matches the names of the releases. */
  releases: RegExp
  /** Matches lines of `findLosses`. */
  loss: RegExp
  reason: string
}

const FIRST = /^0\.1\.0$/
const UNTIL_5A3374C4 = /^0\.9\.[01](\+0db321e4|\+5a3374c4)?$/

/** docs/reference/older-programs.md tells each of these to those who run such a client. */
const DIFFERENCES: readonly Difference[] = [
  {
    releases: FIRST,
    loss: /^list: (kepala GET \/sanggahan|lapangan GET \/keberatan) -> HTTP 200, now HTTP 403$/,
    reason: 'Only its examiners may know of an objection or an appeal.',
  },
  {
    releases: FIRST,
    loss: /^answerSanggahan: (operator .* now HTTP 403|lapangan .* now HTTP 204)$/,
    reason: 'The village may be the objector, so a field officer takes the reply.',
  },
  {
    releases: FIRST,
    loss: /^letter: .*\/(bandingkan\S+ -> HTTP 200, now HTTP 403|unggah\S+ -> HTTP 200, now HTTP 409)$/,
    reason: 'A stolen token must not endorse a list: in a real register both officers sign with a passkey.',
  },
  {
    releases: FIRST,
    loss: /^setara daftar .* -> exit 0, now exit 1$/,
    reason: 'Publishing the names of recipients takes two officers.',
  },
  {
    releases: FIRST,
    loss: /^setara pemadanan laporan .* -> # \w+ padan\.\w+ \(lewat batas/,
    reason: 'Every later release prints these codes without "padan.", and one line cannot have both forms.',
  },
  {
    releases: UNTIL_5A3374C4,
    loss: /^pbi hapus: .*\/proposePenghapusan -> HTTP 200, now HTTP 409$/,
    reason:
      'No officer alone decides who is insured: the members of recordPeserta count after confirmCatatan.',
  },
  {
    releases: /^0\.9\.0$/,
    loss: /\/proposePenghapusan -> hasil\.(tiket|pin):string$/,
    reason: 'With the ticket and PIN, who proposes a removal could answer in the name of its person.',
  },
  {
    releases: /^0\.9\.[01](\+0db321e4)?$/,
    loss: /^reused id: .* -> HTTP 200, now HTTP 409$/,
    reason: 'An id that comes again with other input is no retry, and must not be answered as one.',
  },
  {
    releases: /\+5a3374c4$/,
    loss: /^locale (en|id|id-ID): .* -> HTTP 400, now HTTP 200$/,
    reason: 'The releases before it took these tags.',
  },
  {
    releases: UNTIL_5A3374C4,
    loss: /^pbi (tambah|darurat|miskin): verifikator GET .* -> langkah\[\]\.masalah\.(code="perkara.peran_lain"|data\.peran:string)$/,
    reason:
      'A verifier may now withdraw their own entry, so the 403 for any other no longer blames the role.',
  },
  {
    releases: /\+5a3374c4$/,
    loss: /^setara impor usulan .* --uji -> (Keluarga \w+, KK|.*; NIK) #/,
    reason: 'People are printed only to a terminal, so that the log of a script holds no names.',
  },
]

/** The losses that nothing declares, and the reasons of declarations that match none. */
export function compareDeclared(
  { name }: Release,
  losses: readonly string[],
): { undeclared: string[]; outdated: string[] } {
  const own = DIFFERENCES.filter(({ releases }) => releases.test(name))
  return {
    undeclared: losses.filter((line) => !own.some(({ loss }) => loss.test(line))),
    outdated: own.filter(({ loss }) => !losses.some((line) => loss.test(line))).map(({ reason }) => reason),
  }
}
