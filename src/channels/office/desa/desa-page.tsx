import type { Choice } from '../../../core/perkara/look.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { formatDay } from '../frame/clock.ts'
import { type Frame, OfficePage } from '../frame/frame.tsx'
import { Marked } from '../frame/in-language.tsx'
import { say } from '../frame/words.ts'
import { type DesaQuery, type findOwnKantor, PAGE, STAGES, type UsulanRow } from './desa-store.ts'

export const DESA = '/petugas/desa'

interface DesaPageProps {
  frame: Frame
  query: DesaQuery
  rows: readonly UsulanRow[]
  months: readonly Choice[]
  kantor: Awaited<ReturnType<typeof findOwnKantor>>
}

/** The village's own proposals, and the result of each, in plain words. */
export function DesaPage({ frame, query, rows, months, kantor }: DesaPageProps) {
  const last = rows.length > PAGE ? rows[PAGE - 1] : undefined
  const isNarrow = Object.keys(query).length > 0
  return (
    <OfficePage frame={frame} title={say('noun.desa')}>
      <div class="row">
        <h1>{say('noun.desa')}</h1>
        <a class="button" href={`${DESA}/startUsulan`}>
          {say('startUsulan')}
        </a>
        <a href="/petugas/formulir">{say('formulir_kertas')}</a>
        <a href="/petugas/impor">{say('impor_berkas')}</a>
        <a href="/petugas/kabar">{say('noun.kabar')}</a>
      </div>
      <KantorLine kantor={kantor} />
      <Search query={query} months={months} />
      {rows.length === 0 ? (
        <p>{say(isNarrow ? 'usulan_tidak_ada' : 'usulan_belum_ada')}</p>
      ) : (
        <Rows rows={rows.slice(0, PAGE)} />
      )}
      {last && (
        <p>
          <a href={`${DESA}?${new URLSearchParams({ ...query, sesudah: last.perkara_id })}`}>
            {say('halaman_berikutnya')}
          </a>
        </p>
      )}
    </OfficePage>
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

function Search({ query, months }: Pick<DesaPageProps, 'query' | 'months'>) {
  const places = Object.keys(STAGES).map((value) => ({ value, text: say(`tempat.${value}`) }))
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

function Rows({ rows }: Pick<DesaPageProps, 'rows'>) {
  return (
    <div class="slide" tabIndex={0} role="region" aria-label={say('noun.desa')}>
      <table class="stack">
        <thead>
          <tr>
            {['nama', 'jadinya', 'masuk', 'periode'].map((key) => (
              <th scope="col">{say(`kolom.${key}`)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ perkara_id, nama_lengkap, lahir, status, jalur, created_at, periode }) => (
            <tr>
              <td>
                <a href={`/petugas/kasus/${perkara_id}`}>
                  <Marked text={[nama_lengkap, lahir].filter(Boolean).join(', ')} />
                </a>
              </td>
              <td>{say([`jadinya.${status}.${jalur}`, `jadinya.${status}`])}</td>
              <td data-kolom={say('kolom.masuk')}>{formatDay(created_at)}</td>
              <td data-kolom={say('kolom.periode')}>{formatPeriode(periode)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
