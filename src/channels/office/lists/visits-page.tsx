import { findMissing } from '../../../records/individu/tell-facts.ts'
import { KRITERIA_262 } from '../../../core/penduduk/keluarga.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import type { VisitPerson } from '../../../benefits/verifikasi/visit-people.ts'
import type { VisitVillage } from '../../../benefits/verifikasi/visit-villages.ts'
import { type Frame, OfficePage, tellCount } from '../frame/frame.tsx'
import { say } from '../frame/words.ts'

interface VisitsPageProps {
  frame: Frame
  /** A university asks again: it neither gets villages nor completes the register. */
  isInterview: boolean
  people: readonly VisitPerson[]
  /** The villages that are assigned to this officer. */
  own: readonly VisitVillage[]
  /** The selected village, if only one is shown. */
  desa: string | undefined
  isSheet: boolean
  /** The case that was saved just before. */
  saved: string | undefined
  villageOf: (kode: string) => string
}

/**
 * The visits of a field officer, for a telephone: who, where, what to ask, and a number to call. Also as a sheet to
 * print.
 */
export function VisitsPage({
  frame,
  isInterview,
  people,
  own,
  desa,
  isSheet,
  saved,
  villageOf,
}: VisitsPageProps) {
  const order = isInterview ? 'rute.wawancara' : own.length > 0 ? 'rute.urut' : 'rute.belum_dibagi'
  const sheet = new URLSearchParams({ ...(desa !== undefined && { desa }), lembar: 'ya' })
  return (
    <OfficePage frame={frame} title={say('rute')}>
      <div class="row">
        <h1>{say('rute')}</h1>
        {!isSheet && people.length > 0 && <a href={`/petugas/rute?${sheet}`}>{say('rute.lembar')}</a>}
      </div>
      <p class="dim">{say(isSheet ? 'rute.cetak' : order)}</p>
      {saved !== undefined && (
        <p role="status">
          <span class="tag good">{say('tersimpan_satu', { kode: saved })}</span>
        </p>
      )}
      {!isSheet && own.length > 1 && <Villages own={own} desa={desa} />}
      {people.length === 0 && <p>{say('antrean_kosong')}</p>}
      {people.map((person) => (
        <section class="card visit">
          <Person {...{ ...person, isInterview }} village={villageOf(person.perkara.kode_desa)} />
          {isSheet ? (
            <Questions />
          ) : (
            <a class="button" href={`/petugas/kasus/${person.perkara.perkara_id}`}>
              {say('rute.catat')}
            </a>
          )}
        </section>
      ))}
    </OfficePage>
  )
}

function Villages({ own, desa }: Pick<VisitsPageProps, 'own' | 'desa'>) {
  return (
    <nav aria-label={say('saringan')}>
      <ul class="chips">
        {[undefined, ...own].map((one) => (
          <li>
            <a
              href={one ? `/petugas/rute?desa=${one.kode_desa}` : '/petugas/rute'}
              {...(one?.kode_desa === desa && { 'aria-current': 'page' })}
            >
              {one ? `${one.nama} ${tellCount(one.jumlah)}` : say('rute.semua')}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  )
}

function Person({
  perkara,
  fakta,
  tries,
  village,
  isInterview,
}: VisitPerson & Pick<VisitsPageProps, 'isInterview'> & { village: string }) {
  const kode = kodeOf(perkara.perkara_id)
  if (fakta === null)
    return (
      <>
        <h2>{kode}</h2>
        <p>{say('rute.tersegel')}</p>
      </>
    )
  const { nama_lengkap, alamat, telepon } = fakta
  const ask = isInterview ? [] : findMissing(fakta).map((name) => say(name))
  const missed = tries.map(({ tanggal, cara }) => `${formatTanggal(tanggal)} (${say(`cara.${cara}`)})`)
  return (
    <>
      <h2>
        {nama_lengkap} <span class="dim">{kode}</span>
      </h2>
      <p>{[alamat ?? say('rute.tanpa_alamat'), village].join(', ')}</p>
      {telepon !== null && (
        <p>
          <a href={`tel:${telepon.replaceAll(/[^\d+]/g, '')}`}>{say('rute.telepon', { telepon })}</a>
        </p>
      )}
      {ask.length > 0 && <p class="dim">{say('rute.tanyakan', { isian: ask.join(', ') })}</p>}
      {missed.length > 0 && (
        <p class="note warn">{say('rute.belum_ditemui', { kapan: missed.join(', ') })}</p>
      )}
    </>
  )
}

/** The questions of Kepmensos 262 with space for answers by pen; "no home" is first. */
function Questions() {
  return (
    <table>
      <tbody>
        {KRITERIA_262.map((kode) => (
          <tr>
            <th scope="row">{say(kode)}</th>
            <td>
              <span class="box" /> {say('true')} <span class="box" /> {say('false')}
            </td>
          </tr>
        ))}
        {['rute.hari_cara', 'rute.dilihat'].map((key) => (
          <tr>
            <th scope="row">{say(key)}</th>
            <td class="line" />
          </tr>
        ))}
      </tbody>
    </table>
  )
}
