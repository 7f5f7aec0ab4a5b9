import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import type { FieldFault } from '../../../platform/lib/fields/field-fault.ts'
import { say } from '../../../platform/lib/language.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { readAidKnowledge } from '../../../core/kepesertaan/aid-lists.ts'
import { formatAidGaps } from '../../../core/kepesertaan/say-aid-lists.ts'
import { birthOf } from '../../../core/penduduk/individu.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { sayFault } from '../../../core/perkara/office/form-state.ts'
import type { LeftOut } from '../add-penerima.ts'
import { compareDraft } from '../checks/check-people.ts'
import { listClashingPrograms } from '../checks/other-aid.ts'
import { findCandidates, findLiving, type Found, MOST_CANDIDATES } from '../find-candidates.ts'
import { findDoubts } from '../find-doubts.ts'
import { hasKriteria, listKriteriaChoices, sayKriteriaBlt } from '../kriteria/say-kriteria.ts'
import type { State } from '../own-anggaran.ts'
import { actAddress, formatTahap } from '../say-anggaran.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { NameList, NameText } from './name-list.tsx'
import { recordShown, type ShownName } from './read-names.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { programAddress } from '../../program/public.ts'

export interface CandidatesAsked {
  cari: string
  halaman?: number
  /** Whom the chosen person is to replace, from the round `mulai_tahap`. */
  tercantum_id?: string
  mulai_tahap?: string
  /** The ids of those who are ticked, on whichever page or search. */
  ticked?: readonly string[]
  /** By person, the criterion that is chosen. */
  kriteria?: ReadonlyMap<string, string>
  faults?: readonly FieldFault[]
  leftOut?: readonly LeftOut[]
}

type Candidate = ShownName & { individu_id: string }

interface Listing {
  found: readonly Candidate[]
  /** Ticked, and not among the found. */
  kept: readonly Candidate[]
  hasMore: boolean
}

interface ListingProps extends Listing {
  state: State
  asked: CandidatesAsked
  heading: string
}

/**
 * People to tick for the draft, or one to choose as a replacement or for unplanned aid. It is one posted form, so that searching
 * and paging keep the ticks, and no name is in an address.
 */
export async function showCandidates(
  act: Act,
  deps: PageDeps,
  state: State,
  asked: CandidatesAsked,
): Promise<Shown> {
  const { anggaran_id, program, nama, mendadak, kode_desa } = state.anggaran
  const { cari, tercantum_id, mulai_tahap } = asked
  const listing = await readListing(act, deps, state, asked)
  const faults = listFaults(asked, listing)
  const place = tercantum_id && { anggaran_id, tercantum_id, ...(mulai_tahap && { mulai_tahap }) }
  const addressOf = (id: string): string =>
    place
      ? actAddress('changePenerima', { ...place, calon_id: id })
      : actAddress('grantBantuan', { anggaran_id, individu_id: id })
  const linked = listing.found.map((one) => ({
    ...one,
    links: [{ href: addressOf(one.individu_id), text: say('anggaran.pilih') }],
  }))
  const heading = say(cari === '' ? 'anggaran.saran' : 'anggaran.ditemukan')
  const title = place ? say('anggaran.pilih_pengganti') : say(mendadak ? 'grantBantuan' : 'addPenerima')
  const props = { ...listing, state, asked, heading }
  const unchecked = linked.length > 0 && (await readVillageGaps(act, state))
  const body = (
    <form method="post">
      <a href={programAddress(program)}>{`‹ ${nama}`}</a>
      <h1>{title}</h1>
      <Faults faults={faults} />
      {place && (
        <p>
          <a href={actAddress('changePenerima', place)}>{say('anggaran.ahli_waris')}</a>
        </p>
      )}
      <Search cari={cari} />
      {unchecked && <p class="hint">{unchecked}</p>}
      {linked.length === 0 && (
        <p class="dim">
          {say(cari === '' && (mendadak || !kode_desa) ? 'anggaran.cari_dulu' : 'anggaran.tanpa_calon')}
        </p>
      )}
      {place || mendadak ? (
        <>
          <NameList title={heading} names={linked} />
          <Paging {...props} />
        </>
      ) : (
        <Ticks {...props} peristiwa_id={uuid7(act.now)} />
      )}
    </form>
  )
  return { title, body, status: faults.length > 0 ? 422 : undefined }
}

async function readListing(
  act: Act,
  deps: PageDeps,
  state: State,
  { cari, halaman = 1, ticked = [] }: CandidatesAsked,
): Promise<Listing> {
  const end = halaman * MOST_CANDIDATES
  const all = await findCandidates(act, state, cari.trim(), end + 1)
  const page = all.slice(end - MOST_CANDIDATES, end)
  const onPage = new Set(page.map((one) => one.individu_id))
  const others = await findLiving(act, state, [...new Set(ticked).difference(onPage)])
  const shown = await describeCandidates(act, deps, state, [...page, ...others])
  return {
    found: shown.filter((one) => onPage.has(one.individu_id)),
    kept: shown.filter((one) => !onPage.has(one.individu_id)),
    hasMore: all.length > end,
  }
}

/** Names only whom the page shows. Whoever has a family's place already may be sealed. */
function listFaults({ faults = [], leftOut = [] }: CandidatesAsked, { found, kept }: Listing): string[] {
  if (leftOut.length === 0) return faults.map(sayFault)
  const names = new Map([...found, ...kept].map((one) => [one.individu_id, one.nama]))
  const told = leftOut.map(({ individu_id, why, rival_id = '' }) => {
    const [nama, lain] = [names.get(individu_id), names.get(rival_id)]
    if (nama && lain) return say('anggaran.calon_sekeluarga', { nama, lain })
    const kata = sayFault(`galat.calon_${why}`)
    return nama ? say('anggaran.calon_ditolak', { nama, kata }) : kata
  })
  return [say('anggaran.calon_belum'), ...new Set(told)]
}

export async function readCandidates(
  act: Act,
  deps: PageDeps,
  state: State,
  cari: string,
): Promise<Candidate[]> {
  return describeCandidates(act, deps, state, await findCandidates(act, state, cari))
}

async function describeCandidates(
  act: Act,
  { wilayah }: PageDeps,
  state: State,
  people: readonly Found[],
): Promise<Candidate[]> {
  const { anggaran, signed, draft } = state
  const ids = people.map((one) => one.individu_id)
  await recordShown(
    act,
    state,
    ids,
    people.flatMap((one) => (one.isSealed ? one.individu_id : [])),
  )
  const facts = await findFaktaBulk(act, ids)
  const listed = [...signed.flatMap(({ names }) => names), ...draft].filter(({ berjalan }) => berjalan)
  const doubts = await findDoubts(act, state, people, { ...compareDraft(state), rows: [] })
  return people.flatMap(({ individu_id, kode_desa, reasons = [] }) => {
    const fakta = facts.get(individu_id)
    if (!fakta) return []
    const known = [
      birthOf(fakta)?.slice(0, 4) ?? [],
      fakta.alamat ?? [],
      anggaran.kode_desa ? [] : wilayah.nama(kode_desa),
      reasons,
    ]
    const again = listed.some((one) => one.individu_id === individu_id)
      ? [say('anggaran.ragu.tercantum')]
      : []
    return {
      individu_id,
      nama: fakta.nama_lengkap,
      facts: known.flat(),
      doubts: [...again, ...(doubts.get(individu_id)?.doubts ?? [])],
      gaps: doubts.get(individu_id)?.gaps ?? [],
      links: [],
    }
  })
}

function Faults({ faults }: { faults: readonly string[] }): VNode | null {
  if (faults.length === 0) return null
  return (
    <div class="card problem" role="alert">
      {faults.map((fault) => (
        <p>{fault}</p>
      ))}
    </div>
  )
}

function Search({ cari }: { cari: string }): VNode {
  return (
    <div class="row" role="search" aria-label={say('anggaran.cari')}>
      <label for="cari-penerima">{say('anggaran.cari')}</label>
      <div>
        <input type="search" id="cari-penerima" name="cari" value={cari} maxLength={100} />
      </div>
      <button class="button quiet">{say('tampilkan')}</button>
    </div>
  )
}

function Paging({ asked: { halaman = 1 }, hasMore }: ListingProps): VNode | null {
  if (halaman === 1 && !hasMore) return null
  return (
    <p class="row">
      {halaman > 1 && (
        <button class="button quiet" name="halaman" value={halaman - 1}>
          {say('sebelumnya')}
        </button>
      )}
      {hasMore && (
        <button class="button quiet" name="halaman" value={halaman + 1}>
          {say('tabel.berikutnya')}
        </button>
      )}
    </p>
  )
}

function Ticks(props: ListingProps & { peristiwa_id: string }): VNode | null {
  const { found, kept, asked } = props
  if (found.length + kept.length === 0) return null
  const { anggaran, opened } = props.state
  const rounds = Array.from({ length: Math.min(opened.length + 1, anggaran.jumlah_tahap) }, (_, at) => at + 1)
  const kriteria = hasKriteria(anggaran) ? (asked.kriteria ?? new Map()) : undefined
  return (
    <div class="card ticks">
      {found.length > 0 && (
        <fieldset class="field">
          <legend>{props.heading}</legend>
          <span class="hint">
            {say('anggaran.saran.petunjuk')} {anggaran.unit === 'keluarga' && say('anggaran.saran.satu_nama')}
          </span>
          {kriteria && <span class="hint">{say('kriteria_blt.saran')}</span>}
          <Boxes names={found} ticked={asked.ticked ?? []} kriteria={kriteria} />
        </fieldset>
      )}
      <Paging {...props} />
      {kept.length > 0 && (
        <fieldset class="field">
          <legend>{say('anggaran.calon_lain', { jumlah: kept.length })}</legend>
          <Boxes names={kept} ticked={kept.map((one) => one.individu_id)} kriteria={kriteria} />
        </fieldset>
      )}
      {opened.length > 0 && (
        <div class="field">
          <label for="mulai_tahap">{say('mulai_tahap')}</label>
          <select name="mulai_tahap" id="mulai_tahap">
            {rounds.toReversed().map((nomor) => (
              <option value={nomor} selected={String(nomor) === asked.mulai_tahap}>
                {formatTahap(anggaran, nomor)}
              </option>
            ))}
          </select>
        </div>
      )}
      <div class="in-sight">
        <button class="send" name="peristiwa_id" value={props.peristiwa_id}>
          {say('anggaran.masukkan')}
        </button>
      </div>
    </div>
  )
}

interface BoxesProps {
  names: readonly Candidate[]
  ticked: readonly string[]
  /** Undefined for a programme without criteria. */
  kriteria: CandidatesAsked['kriteria']
}

function Boxes({ names, ticked, kriteria }: BoxesProps): VNode {
  return (
    <ul class="named">
      {names.map((one) => (
        <li>
          <label class="pilih">
            <input
              type="checkbox"
              name="calon_dipilih"
              value={one.individu_id}
              checked={ticked.includes(one.individu_id)}
            />{' '}
            <NameText {...one} />
          </label>
          {kriteria && <KriteriaSelect of={one} chosen={kriteria.get(one.individu_id)} />}
        </li>
      ))}
    </ul>
  )
}

/** Nothing is chosen beforehand: the register's facts suggest, and the meeting decides. */
function KriteriaSelect({ of, chosen }: { of: Candidate; chosen: string | undefined }): VNode {
  return (
    <select name={`kriteria_blt.${of.individu_id}`} aria-label={`${say('kriteria_blt')}: ${of.nama}`}>
      <option value="">{say('kriteria_blt.tercatat', { kata: sayKriteriaBlt(null) })}</option>
      {listKriteriaChoices().map(({ value, text }) => (
        <option value={value} selected={value === chosen}>
          {text}
        </option>
      ))}
    </select>
  )
}

/** A village's meeting chooses from this page, and would take a name without a warning as checked. */
async function readVillageGaps(act: Act, { anggaran }: State): Promise<string | undefined> {
  const { program, kode_desa } = anggaran
  if (kode_desa === null) return undefined
  const known = await readAidKnowledge(act, [kode_desa], listClashingPrograms({ anggaran, program }))
  return formatAidGaps(known, act.now)
}
