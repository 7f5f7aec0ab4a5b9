import type { Kept } from './kept-file.ts'

/** Something that a release's client is no longer told, or no longer brings about, on purpose. */
interface Difference {
  /** Matches the names of the releases, with ` alone` for a regency on its own. */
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
    loss: /^setara pemadanan laporan .* -> \d+ \w+ padan\.\w+ \(lewat batas/,
    reason: 'Every later release prints these codes without "padan.", and one line cannot have both forms.',
  },
  {
    releases: UNTIL_5A3374C4,
    loss: /^stored insured after acts -> (rows=2|\S+ 2026-12-03)$/,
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
    loss: /^setara impor usulan .* --uji -> (Keluarga \w+, KK|.*; NIK) \d/,
    reason: 'People are printed only to a terminal, so that the log of a script holds no names.',
  },
  {
    releases: /\+3a4926d1 alone$/,
    loss: /daftar\.csv\S* -> row=tetap,BPNT,2026-12,3201011002,|^perubahan: .* -> rows=3$/,
    reason: 'A recorded list called a family unchanged that had moved to another village.',
  },
  {
    releases: FIRST,
    loss: /^letter: .* -> jumlah=3$/,
    reason:
      'In every later release a won appeal puts its proposal on the letter, without a new verification.',
  },
  {
    releases: /^0\.9\.[01](\+0db321e4)?$/,
    loss: /^stored cases after acts -> (1958-09-18|1959-01-19) perubahan langsung /,
    reason:
      'A request about the family or "other" has its own branch, where it can be answered without a change.',
  },
  {
    releases: /^0\.11\.0$/,
    loss: /^untidy report: .* -> (baris_diragukan|nama_lain|dicatat=2$)|^stored marks after untidy report -> 1 /,
    reason:
      'Corrected: a cut name, a balance and a harmless remark made payments uncounted, unpaid or findings.',
  },
  {
    releases: /^0\.11\.0( alone)?$/,
    loss: /^(checked )?remarked register: .* -> (bantuan_ditahan|belum_dipastikan|HTTP 409, now HTTP 200$|message\.\S+=0$)/,
    reason: 'Corrected: harmless remarks held all the aid of a register.',
  },
  {
    releases: /^0\.11\.0 alone$/,
    loss: /^(remarks: |setara impor usulan ).* -> (bantuan_ditahan|belum_dipastikan|Usulan baru dari|Kolom "keterangan" mungkin|--jawab )/,
    reason: 'Corrected: harmless remarks held every proposal of a file.',
  },
  {
    releases: /^0\.11\.0 alone$/,
    loss: /^(letter|hand-over): .* -> hasil\.(jumlah|disahkan|kasus_diserahkan)=2$|^stored cases after remarks -> .* layak /,
    reason: 'Corrected: those proposals now reach the letter and the ministry.',
  },
  {
    releases: /^0\.11\.0$/,
    loss: /^stored payments after report with 1970 -> PKH 2026-11 dibayar 1970-01-01 600000$/,
    reason: 'Corrected: a placeholder was stored as the day of payment. The amount is the same.',
  },
  {
    releases: /^0\.12\.0$/,
    loss: /^ordered from pos -> \d{16} Rp0$/,
    reason: 'Corrected: a partner that only read a list first left its payer with Rp0.',
  },
  {
    releases: /^0\.12\.0$/,
    loss: /^(report with 1970: pos|late cash: verifikator) .* -> HTTP 422, now HTTP 200$/,
    reason: '0.11.0 took these calls, and each now raises a finding instead.',
  },
]

/** The losses that nothing declares, and the reasons of declarations that match none. */
export function compareDeclared(
  { name, isAlone }: Kept,
  losses: readonly string[],
): { undeclared: string[]; outdated: string[] } {
  const own = DIFFERENCES.filter(({ releases }) => releases.test(isAlone ? `${name} alone` : name))
  return {
    undeclared: losses.filter((line) => !own.some(({ loss }) => loss.test(line))),
    outdated: own.filter(({ loss }) => !losses.some((line) => loss.test(line))).map(({ reason }) => reason),
  }
}
