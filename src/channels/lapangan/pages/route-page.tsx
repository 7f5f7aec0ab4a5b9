import { say } from '../../../platform/lib/language.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { MenuButton } from '../../../platform/web/office/menu-button.tsx'
import type { VisitVillage } from '../../../benefits/verifikasi/public.ts'
import { formatFamilies } from '../../../core/perkara/bundle.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import type { NewTugas } from '../../../fieldwork/kiriman/tugas/describe-families.ts'
import { INBOX } from '../../../fieldwork/kiriman/look-kiriman.ts'
import { Sheet } from './sheet.tsx'

interface RoutePageProps {
  /** A university asks again, and gets no villages. */
  isInterview: boolean
  tasks: readonly NewTugas[]
  /** The forms that propose a family met on the way. */
  proposing: readonly NewTugas[]
  /** The cases of protected people. */
  sealed: readonly string[]
  /** The villages that are assigned to this officer. */
  own: readonly VisitVillage[]
  /** The selected village, if only one is shown. */
  desa: string | undefined
  isSheet: boolean
  /** The case that was saved just before. */
  saved: string | undefined
  /** The visit that was saved just before, and was the last of the route. */
  previous: string | undefined
}

/** An officer's work, for a telephone: who, where, what to ask, and a number to call. Also as a sheet to print. */
export function showRoute(props: RoutePageProps): Shown {
  const { isInterview, tasks, proposing, sealed, own, desa, isSheet, saved, previous } = props
  const order = isInterview ? 'rute.wawancara' : own.length > 0 ? 'rute.urut' : 'rute.belum_dibagi'
  const sheet = new URLSearchParams({ ...(desa !== undefined && { desa }), lembar: 'ya' })
  const body = (
    <>
      <div class="row">
        <h1>{say('rute')}</h1>
        {!isSheet && !isInterview && <Maps tasks={tasks} />}
        {!isSheet && tasks.length > 0 && <a href={`/petugas/rute?${sheet}`}>{say('rute.lembar')}</a>}
        {!isSheet && <a href="/petugas/lapangan/">{say('aplikasi_lapangan')}</a>}
        {!isSheet && <a href={INBOX}>{say('noun.kiriman')}</a>}
      </div>
      <p class="dim">{say(isSheet ? 'rute.cetak' : order)}</p>
      {saved !== undefined && (
        <p role="status">
          <span class="tag good">{say('tersimpan_satu', { kode: saved })}</span>
        </p>
      )}
      {previous !== undefined && <Saved terima_id={previous} />}
      {!isSheet && own.length > 1 && <Villages own={own} desa={desa} />}
      {!isSheet && <Proposing tasks={proposing} />}
      {tasks.length + sealed.length === 0 && <p>{say('antrean_kosong')}</p>}
      <div class={isSheet ? undefined : 'visits'}>
        {tasks.map((tugas, at) => (
          <section class={isSheet ? 'card sheet' : 'card visit'}>
            <h2>
              {tugas.judul} {isSheet && <span class="dim">{kodeOf(tugas.tugas_id)}</span>}
            </h2>
            <Whereabouts tugas={tugas} />
            {isSheet ? (
              <Sheet tugas={tugas} />
            ) : (
              <a class={at === 0 ? 'button' : 'button quiet'} href={`/petugas/rute/${tugas.tugas_id}`}>
                {say('rute.catat')}
              </a>
            )}
          </section>
        ))}
        {sealed.map((perkara_id) => (
          <section class="card visit">
            <h2>{kodeOf(perkara_id)}</h2>
            <p>{say('rute.tersegel')}</p>
            <a class="button quiet" href={`/petugas/kasus/${perkara_id}`}>
              {say('rute.catat')}
            </a>
          </section>
        ))}
      </div>
    </>
  )
  return { title: say('rute'), body }
}

/** The visit before this page was stored and applied. Its own page takes photos. */
export function Saved({ terima_id }: { terima_id: string }) {
  return (
    <p role="status">
      <span class="tag good">{say('rute.tersimpan')}</span>{' '}
      <a href={`${INBOX}/lihat/${terima_id}`}>{say('rute.foto')}</a>
    </p>
  )
}

export function Whereabouts({ tugas }: { tugas: NewTugas }) {
  const { alamat, wilayah, telepon, titik, pesan, anggota, arahan = [], isWrittenOnly } = tugas
  const street = anggota.length > 0 || alamat !== null ? [alamat ?? say('rute.tanpa_alamat')] : []
  return (
    <>
      {arahan.map((text) => (
        <p class="arahan">{text}</p>
      ))}
      <p>
        {[...street, wilayah].filter(Boolean).join(', ')}{' '}
        {titik && <a href={`geo:${titik.lintang},${titik.bujur}`}>Letak rumah</a>}
      </p>
      {anggota.length > 1 && <p class="dim">{anggota.map(({ nama }) => nama).join(', ')}</p>}
      {telepon !== null && (
        <p>
          <a href={`${isWrittenOnly ? 'sms' : 'tel'}:${telepon.replaceAll(/[^\d+]/g, '')}`}>
            {say(isWrittenOnly ? 'rute.sms' : 'rute.telepon', { telepon })}
          </a>
        </p>
      )}
      {pesan
        .filter((text) => !arahan.includes(text))
        .map((text) => (
          <p class="dim">{text}</p>
        ))}
    </>
  )
}

function Proposing({ tasks }: Pick<RoutePageProps, 'tasks'>) {
  if (tasks.length === 0) return null
  return (
    <p class="row">
      {tasks.map(({ tugas_id, wilayah }) => (
        <a href={`/petugas/rute/${tugas_id}`}>
          {say('rute.usulkan') + (tasks.length > 1 ? ` (${wilayah})` : '')}
        </a>
      ))}
    </p>
  )
}

/** The maps of the villages in which these families live. */
function Maps({ tasks }: Pick<RoutePageProps, 'tasks'>) {
  const families = tasks.filter(({ anggota }) => anggota.length > 0)
  const villages = new Map(families.map(({ sasaran, wilayah }) => [sasaran.kode_wilayah, wilayah]))
  const links = [...villages].map(([kode, desa]) => ({
    href: `/petugas/peta/${kode}`,
    text: say('peta.desa', { desa }),
  }))
  return <MenuButton title={say('rute.peta')} icon="map-pin" links={links} />
}

function Villages({ own, desa }: Pick<RoutePageProps, 'own' | 'desa'>) {
  return (
    <nav aria-label={say('saringan')}>
      <ul class="chips">
        {[undefined, ...own].map((one) => (
          <li>
            <a
              href={one ? `/petugas/rute?desa=${one.kode_desa}` : '/petugas/rute'}
              {...(one?.kode_desa === desa && { 'aria-current': 'page' })}
            >
              {one ? `${one.nama}: ${formatFamilies(one.keluarga, one.orang)}` : say('rute.semua')}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  )
}
