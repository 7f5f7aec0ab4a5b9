import { say } from '../../../platform/lib/language.ts'
import { type Family, formatMember, formatOthers } from '../../../core/perkara/families.ts'
import { joinRequests, splitPrograms, UNTYPED_SHEET } from '../../../intake/usulan/public.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { formatDay } from '../../../core/periode/clock.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { type DesaList, type DesaQuery, STAGES, type UsulanRow } from './desa-store.ts'
import type { findOwnKantor } from '../../../core/petugas/kantor-store.ts'

export const DESA = '/petugas/desa'

interface DesaPageProps {
  query: DesaQuery
  list: DesaList
  months: readonly Choice[]
  kantor: Awaited<ReturnType<typeof findOwnKantor>>
  /** The register is the village's own. */
  isVillage: boolean
}

/** The village's own proposals, and the result of each, in plain words. */
export function DesaPage({ query, list, months, kantor, isVillage }: DesaPageProps) {
  const last = list.hasMore ? list.families.at(-1)?.[0] : undefined
  const isNarrow = Object.keys(query).length > 0
  return (
    <>
      <div class="row">
        <h1>{say('noun.desa')}</h1>
        <a class="button" href={isVillage ? '/petugas/cari' : `${DESA}/startUsulan`}>
          {say('startUsulan')}
        </a>
        {isVillage ? (
          <>
            <a href={UNTYPED_SHEET}>{say('permintaan_desa.unduh')}</a>
            <a href="/petugas/usulan/recordTyping">{say('recordTyping')}</a>
          </>
        ) : (
          <>
            <a href="/petugas/formulir">{say('formulir_kertas')}</a>
            <a href="/petugas/impor">{say('impor_berkas')}</a>
          </>
        )}
        <a href="/petugas/kabar">{say('noun.kabar')}</a>
      </div>
      <KantorLine kantor={kantor} />
      <Search query={query} months={months} isVillage={isVillage} />
      {list.families.length === 0 ? (
        <p>{say(isNarrow ? 'usulan_tidak_ada' : 'usulan_belum_ada')}</p>
      ) : (
        <Rows list={list} />
      )}
      {last && (
        <p>
          <a href={`${DESA}?${new URLSearchParams({ ...query, sesudah: last.perkara_id })}`}>
            {say('halaman_berikutnya')}
          </a>
        </p>
      )}
    </>
  )
}

/** What people read about the village's office, or that they read nothing yet. */
function KantorLine({ kantor }: Pick<DesaPageProps, 'kantor'>) {
  const query = new URLSearchParams()
  for (const [name, value] of Object.entries({ ...kantor, nama_kantor: kantor?.nama }))
    if (typeof value === 'string') query.set(name, value)
  const { nama, alamat_kantor, jam_buka, nomor_telepon, whatsapp } = kantor ?? {}
  const said = [nama, alamat_kantor, jam_buka, nomor_telepon, whatsapp].filter(Boolean).join(', ')
  return (
    <p>
      {kantor ? say('kantor_desa', { kantor: said }) : say('kantor_desa.belum')}{' '}
      <a href={`${DESA}/recordKantorDesa?${query}`}>{say('recordKantorDesa')}</a>
    </p>
  )
}

function Search({ query, months, isVillage }: Pick<DesaPageProps, 'query' | 'months' | 'isVillage'>) {
  const stages = Object.keys(STAGES).filter((stage) => !isVillage || stage !== 'ditetapkan')
  const places = stages.map((value) => ({ value, text: say(`tempat.${value}`) }))
  return (
    <form class="row" role="search" aria-label={say('cari')} action={DESA}>
      <label for="cari">{say('nama')}</label>
      <div>
        <input name="cari" id="cari" value={query.cari} />
      </div>
      <Select name="tempat" choices={places} chosen={query.tempat} />
      <Select name="periode" choices={months} chosen={query.periode} />
      <button class="send">{say('tampilkan')}</button>
    </form>
  )
}

function Select(props: { name: string; choices: readonly Choice[]; chosen: string | undefined }) {
  const { name, choices, chosen } = props
  return (
    <>
      <label for={name}>{say(`kolom.${name}`)}</label>
      <div>
        <select name={name} id={name}>
          <option value="">{say('semua')}</option>
          {choices.map(({ value, text }) => (
            <option value={value} selected={value === chosen}>
              {text}
            </option>
          ))}
        </select>
      </div>
    </>
  )
}

function Rows({ list }: Pick<DesaPageProps, 'list'>) {
  return (
    <div class="slide" tabIndex={0} role="region" aria-label={say('noun.desa')}>
      <p>{list.jumlah}</p>
      <table class="stack">
        <thead>
          <tr>
            {[
              'batch.keluarga',
              'kolom.jadinya',
              'kolom.program_keluarga',
              'kolom.masuk',
              'kolom.periode',
            ].map((key) => (
              <th scope="col">{say(key)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {list.families.map((family) => (
            <Row family={family} typed={list.typed} requests={list.requests} />
          ))}
        </tbody>
      </table>
    </div>
  )
}

type RowProps = Pick<DesaList, 'typed' | 'requests'> & { family: Family<UsulanRow> }

function Row({ family, typed, requests }: RowProps) {
  const [first] = family
  const others = formatOthers(family)
  const programs =
    joinRequests(requests, family) ||
    [...new Set(family.flatMap(({ program }) => splitPrograms(program).family))].join(', ')
  return (
    <tr>
      <td>
        <a href={`/petugas/kasus/${first.perkara_id}`}>
          <Marked text={formatMember(first)} />
        </a>
        {others !== '' && (
          <div class="dim">
            <Marked text={others} />
          </div>
        )}
      </td>
      <td>
        <Results family={family} typed={typed} requests={requests} />
      </td>
      <td data-kolom={programs === '' ? undefined : say('kolom.program_keluarga')}>{programs}</td>
      <td data-kolom={say('kolom.masuk')}>{formatDay(first.created_at)}</td>
      <td data-kolom={say('kolom.periode')}>{formatPeriode(first.periode)}</td>
    </tr>
  )
}

/** Once for the whole family, or for each group of members whose proposals stand elsewhere. */
function Results({ family, typed, requests }: RowProps) {
  const results = Map.groupBy(family, ({ perkara_id, status, jalur, isDead }) =>
    isDead
      ? say('desa.meninggal')
      : (typed.get(perkara_id) ?? say([`jadinya.${status}.${jalur}`, `jadinya.${status}`])),
  )
  if (results.size === 1) return <>{[...results.keys()]}</>
  return [...results].map(([result, members]) => (
    <div>
      <a href={`/petugas/kasus/${members[0]?.perkara_id}`}>
        <Marked text={[...new Set(members.map(({ nama }) => nama))].join(', ')} />
      </a>
      {requests.size > 0 && ` (${joinRequests(requests, members)})`}
      {': '}
      {result}
    </div>
  ))
}
