import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { formatBantuan, tellSource } from '../../../records/individu/public.ts'
import { type Catatan, countSaid, findFileNames, type Said } from './catatan-store.ts'
import { isAboutAct, findActNote } from './act-notes.ts'
import { findOfficerNames } from '../../../core/petugas/officer-names.ts'
import { findNames } from './find-names.ts'
import { describeDifferences, namedHref, type ToldDifference } from './tell-ubahan.ts'
import { describeIdentities } from './tell-identities.ts'
import { FROM_SPLIT } from '../../../core/kepesertaan/passed-on.ts'
import { rerankedHref } from '../../penetapan/public.ts'
import { findEvidence } from '../../../core/penduduk/find-notes.ts'

/** The waiting notes of a family or a file, in words. */
export interface Bundle {
  bundel_id: string
  title: string
  /** The family's page. */
  href: string | null
  lines: string[]
  /** What changes in the register do to decided lists. */
  effects: ToldDifference['rows']
  /** Names and NIKs, before and after. */
  identities: [string, string][]
  /** Who noted it, and when first. */
  by: string
  mayRefuse: boolean
}

/** In the order of the notes. */
export async function describeBundles(act: Act, notes: readonly Catatan[]): Promise<Bundle[]> {
  const said = Map.groupBy(await countSaid(act, notes), ({ catatan_id }) => catatan_id)
  const differences = await describeDifferences(act, notes)
  const identities = await describeIdentities(act, notes)
  const files = await findFileNames(
    act,
    notes.flatMap(({ jenis, bundel_id }) => (jenis === 'impor' ? bundel_id : [])),
  )
  const nameOf = await findNames(
    act,
    notes.flatMap(({ individu_id, jenis, catatan_id }) =>
      jenis === 'ubahan' && !differences.has(catatan_id) ? [] : (individu_id ?? []),
    ),
  )
  const senders = await findOfficerNames(
    act,
    notes.map((note) => note.pencatat_id),
  )
  // words about somebody whose name is not shown may name her
  const evidence = await findEvidence(
    act,
    notes.filter(({ individu_id }) => nameOf(individu_id) !== nameOf(null)),
  )
  return [...Map.groupBy(notes, ({ bundel_id }) => bundel_id)].flatMap(([bundel_id, own]) => {
    const [first] = own
    if (!first) return []
    const { individu_id, jenis } = first
    const factsOf = ({ catatan_id }: Catatan) => said.get(catatan_id) ?? []
    const changesOf = ({ catatan_id }: Catatan): string[] => differences.get(catatan_id)?.lines ?? []
    const lines =
      individu_id === null
        ? [...formatCounts(own.flatMap(factsOf)), ...own.flatMap(changesOf)]
        : own.flatMap((note) => [
            ...formatNote(note, nameOf(note.individu_id), factsOf(note)),
            ...changesOf(note),
            ...formatEvidence(evidence.get(note.catatan_id)),
          ])
    const who = new Set(own.map((note) => senders.get(note.pencatat_id) ?? say('catatan_bantuan.mitra')))
    const { isHidden, hari = dateOf(first.waktu) } = differences.get(first.catatan_id) ?? {}
    const isEarlier = jenis === 'lama'
    return {
      bundel_id,
      ...formatHeading(
        first,
        nameOf(isHidden ? null : individu_id),
        own.filter((note) => note.jenis === 'ubahan').map((note) => differences.get(note.catatan_id)),
        files.get(bundel_id),
      ),
      effects: own.flatMap(({ catatan_id }) => differences.get(catatan_id)?.rows ?? []),
      identities: [...identities].flatMap(([id, both]) => (own.some(isRenaming(id)) ? [both] : [])),
      lines: [...new Set(lines)],
      mayRefuse: !isEarlier && !own.some((note) => findActNote(note)?.isCorrected),
      by: isEarlier ? '' : `${[...who].join(', ')}, ${formatTanggal(hari)}`,
    }
  })
}

function isRenaming(id: string | null): (note: Catatan) => boolean {
  return ({ jenis, individu_id }) => jenis === 'identitas' && individu_id === id
}

/** `changes` has an item for each note about a change of the register. */
function formatHeading(
  { jenis, bundel_id, individu_id, kode_kabkota }: Catatan,
  nama: string,
  changes: readonly (ToldDifference | undefined)[],
  file: string | undefined,
): Pick<Bundle, 'title' | 'href'> {
  const href = changes[0]?.reranked === undefined ? null : rerankedHref('kepala_opd', kode_kabkota)
  if (individu_id === null ? jenis === 'ubahan' : changes.length > 1)
    return {
      title: say('ubahan.berkas', { jumlah: sumBy(changes, (one) => one?.reranked ?? 1) }),
      href: href ?? namedHref(bundel_id),
    }
  if (jenis === 'jawaban_aktif' || jenis === 'jawaban_nonaktif')
    return { title: say('catatan_bantuan.jenis.jawaban'), href: null }
  if (jenis === 'impor')
    return {
      title: [say('catatan_bantuan.jenis.impor'), file].filter(Boolean).join(': '),
      href: `/petugas/impor/${bundel_id}/beda`,
    }
  if (individu_id === null) return { title: say([`catatan_bantuan.jenis.${jenis}`]), href }
  // a child whose birth was undone has no family, and a sealed person's page is for her case team
  if (isAboutAct(jenis))
    return {
      title: nama,
      href: jenis === 'batal_lahir' || jenis === 'segel' ? null : familyHref(individu_id, 'diperiksa'),
    }
  const title = say('catatan_bantuan.keluarga', { nama })
  if (nama === say('catatan_bantuan.tanpa_nama')) return { title, href: null }
  // a change may have emptied the family
  return { title, href: familyHref(jenis === 'ubahan' ? individu_id : bundel_id, 'diperiksa') }
}

function formatCounts(facts: readonly Said[]): string[] {
  const alike = Map.groupBy(facts, ({ program, status, sumber }) => `${program} ${status} ${sumber}`)
  return [...alike.values()].flatMap((same) => {
    const [first] = same
    if (!first) return []
    return say('catatan_bantuan.sekian', {
      bantuan: formatBantuan(first.program),
      keadaan: say(`keadaan_bantuan.${first.status}`),
      jumlah: sumBy(same, ({ jumlah }) => jumlah),
      sumber: tellSource(first.sumber),
    })
  })
}

function formatNote({ jenis }: Catatan, nama: string, facts: readonly Said[]): string[] {
  if (jenis === 'penerima' || jenis === 'identitas' || isAboutAct(jenis))
    return [say(`catatan_bantuan.${jenis}`, { nama })]
  return facts.map(({ program, status, sumber, tanggal_sumber }) =>
    say(sumber === FROM_SPLIT ? 'catatan_bantuan.berpisah' : 'catatan_bantuan.satu', {
      nama,
      bantuan: formatBantuan(program),
      keadaan: say(`keadaan_bantuan.${status}`),
      tanggal: formatTanggal(tanggal_sumber),
    }),
  )
}

function formatEvidence(bukti: string | undefined): string[] {
  return bukti === undefined ? [] : [say('catatan_bantuan.bukti', { bukti })]
}
