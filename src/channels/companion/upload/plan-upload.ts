import type { Act } from '../../../platform/audit/act.ts'
import { takesCases } from '../../../platform/db/installation/layanan.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { villageFinder } from '../../../core/wilayah/village-by-name.ts'
import type { UsulIndividu } from '../../../intake/usulan/public.ts'
import {
  findFiledClients,
  hashClient,
  KnownClients,
} from '../../../fieldwork/pendamping/client/hash-client.ts'
import type { Limits } from '../../../fieldwork/pendamping/client/limits-store.ts'
import { describeClient } from '../../../fieldwork/pendamping/describe-client.ts'
import {
  type ConsentChoice,
  type ConsentTerms,
  desaOf,
  findConsentTerms,
  type Pendamping,
} from '../../../fieldwork/pendamping/pendamping.ts'
import { caseOf, findReceiptsAgain, startDampingan } from '../../../fieldwork/pendamping/start-case.ts'
import type { ClientSlip } from '../form/receipt-pages.tsx'
import type { PendampingDeps } from '../request-session.ts'
import { findClientRow, type FileTerms, readFileClient, UnsentFamily } from './read-client.ts'
import type { ClientRow } from './read-families.ts'

/** What the sender has chosen on the upload's first page. */
export interface UploadChoices {
  choice: ConsentChoice
  isSigned: boolean
  bahasa: string
  /** For families without a village; may be ''. */
  kode_desa: string
}

interface Described {
  usul: UsulIndividu
  terms: ConsentTerms
  saksi: readonly string[]
}

/** What becomes of a family. `ulang`: she has sent it today, so its ticket can be printed again. */
export type PlannedFamily = { rows: readonly ClientRow[]; nama: string } & (
  | ({ fate: 'baru' | 'ulang' } & Described)
  | { fate: 'sudah'; hari: string }
  | { fate: 'tidak'; cause: UnsentFamily }
)

/** Judges a file by itself and by what the organisation has sent before. It never asks the register. */
export async function planUpload(
  act: Act,
  deps: PendampingDeps,
  { pendamping, limits, choices }: { pendamping: Pendamping; limits: Limits; choices: UploadChoices },
  families: readonly ClientRow[][],
): Promise<PlannedFamily[]> {
  const today = dateOf(act.now)
  const terms = {
    ...choices,
    today,
    pendamping,
    findDesa: createDesaFinder(act, deps, pendamping, choices.kode_desa),
  }
  const [filed, inFile] = [
    await findFiledClients(act, pendamping),
    new KnownClients<{ baris: number; nik: string | null }>(),
  ]
  let places = limits.sisa
  const plan = (rows: readonly ClientRow[]): PlannedFamily => {
    if (rows.some(({ faults }) => faults.length > 0)) throw new UnsentFamily('periksa')
    const { stated, choice, saksi } = readFileClient(rows, terms)
    const draft = describeClient('', stated, today)
    const hashes = hashClient(act, draft.fakta)
    const twin = inFile.find(hashes)
    if (twin && twin.nik !== null && twin.nik === draft.fakta.nik)
      throw new UnsentFamily('nik_dua_kali', 'nik', String(twin.baris))
    if (twin) throw new UnsentFamily('dua_kali', 'nama_lengkap', String(twin.baris))
    inFile.add(hashes, { baris: findClientRow(rows)?.baris ?? 0, nik: draft.fakta.nik })
    const before = filed.find(hashes)
    const perkara_id =
      before?.perkara_id ??
      caseOf(pendamping, (hashes.klien_nik_bi ?? hashes.klien_bi)?.toString('hex') ?? '')
    const described = {
      rows,
      saksi,
      nama: shownName(draft.fakta),
      usul: { ...draft, perkara_id },
      terms: findConsentTerms(choice, today),
    }
    if (before?.hari === today && before.pendamping_id === pendamping.pendamping_id)
      return { ...described, fate: 'ulang' }
    if (before) return { rows, nama: described.nama, fate: 'sudah', hari: before.hari }
    if (places === 0) throw new UnsentFamily(limits.isOpenBound ? 'penuh' : 'sehari')
    places -= 1
    return { ...described, fate: 'baru' }
  }
  return families.map((rows) => {
    try {
      return plan(rows)
    } catch (cause) {
      if (!(cause instanceof UnsentFamily)) throw cause
      return { rows, nama: findClientRow(rows)?.cells.nama_lengkap ?? '', fate: 'tidak', cause }
    }
  })
}

function createDesaFinder(
  act: Act,
  { wilayah }: PendampingDeps,
  pendamping: Pendamping,
  usual: string,
): FileTerms['findDesa'] {
  const own = new Set(desaOf(wilayah, pendamping).map(({ kode }) => kode))
  // a name that the regency has twice is clear if only one of them lies in her districts
  const values = (): ReturnType<typeof wilayah.values> =>
    new Map(
      [...own].flatMap((kode) => {
        const one = wilayah.find(kode)
        return one ? [[kode, one] as const] : []
      }),
    ).values()
  const byName = villageFinder({ values, nama: (kode) => wilayah.nama(kode) }, pendamping.kode_kabkota)
  return (cell) => {
    const desa = cell('nama_desa')
    const named =
      desa === '' || own.has(desa)
        ? desa || usual
        : byName({ desa, kecamatan: cell('nama_kecamatan'), kabkota: '' })
    const kode = cell('kode_desa') || named
    return own.has(kode) && takesCases(act, kode) ? kode : ''
  }
}

/** So many families go into one transaction. */
const AT_ONCE = 50

/** Sends the new families. Returns the slips, also of those sent earlier today, and the plan as it has turned out. */
export async function sendUpload(
  deps: PendampingDeps,
  pendamping: Pendamping,
  planned: readonly PlannedFamily[],
  file: { unggahan_id: string; bahasa: string; berkas: string | undefined },
): Promise<{ slips: ClientSlip[]; done: PlannedFamily[] }> {
  const { unggahan_id, bahasa, berkas } = file
  const evidence =
    berkas === undefined ? ({ cara: 'dua_saksi' } as const) : ({ cara: 'daftar', berkas } as const)
  const filings = planned.flatMap((one) =>
    one.fate === 'baru'
      ? {
          unggahan_id,
          usul: one.usul,
          persetujuan: { ...one.terms, ...evidence, bahasa, saksi: one.saksi, bukti: null },
        }
      : [],
  )
  const late = new Set<string>()
  for (let at = 0; at < filings.length; at += AT_ONCE) {
    const batch = filings.slice(at, at + AT_ONCE)
    await startDampingan(deps, pendamping, batch).catch((error: unknown) => {
      // another request of hers has taken the places since
      if (!(error instanceof Problem && ['pendamping.sehari', 'pendamping.penuh'].includes(error.code)))
        throw error
      for (const { usul } of batch) late.add(usul.perkara_id)
    })
  }
  const ids = planned.flatMap((one) => ('usul' in one ? one.usul.perkara_id : []))
  const receipts = await findReceiptsAgain(deps, pendamping, ids)
  const done = planned.map((one): PlannedFamily => {
    if (one.fate !== 'baru' || receipts.has(one.usul.perkara_id)) return one
    // without the limit, it is the case of somebody who has been erased since
    const cause = new UnsentFamily(late.has(one.usul.perkara_id) ? 'sehari' : 'pernah')
    return { rows: one.rows, nama: one.nama, fate: 'tidak', cause }
  })
  const slips = done.flatMap((one) => {
    const receipt = 'usul' in one && receipts.get(one.usul.perkara_id)
    return receipt ? { ...receipt, nama: one.nama } : []
  })
  return { done, slips }
}
