import type { ComponentChildren, VNode } from 'preact'
import { addressOf, type Bahasa, formatText, textOf } from '../../platform/lib/words/words.ts'
import type { OfficeBahasa } from '../../platform/lib/language.ts'
import { PERAN_PETUGAS, type PeranPetugas } from '../../core/petugas/petugas.ts'
import type { Receipt } from '../../demo/simulasi/month/visitor.ts'
import { demoBahasaOf, type DemoState, doorOf, tourDoorOf } from './demo-door.ts'
import { SMS_PATH } from './sms-simulator.tsx'
import { tellStories } from './stories.ts'
import { TOUR_STEPS, type TourStep } from './tour.ts'

/** The officers of a proposal's way. The others are folded away. */
const MAIN: readonly PeranPetugas[] = [
  'operator_desa',
  'petugas_lapangan',
  'verifikator',
  'kepala_opd',
  'menteri',
]

interface Props {
  demo: DemoState
  /** Of the demo's own words and of the workbench. */
  bahasa: OfficeBahasa
  /** The address of a public page in the reader's language. */
  to(path: string): string
}

/** On the demo's front page: the tour, links to try the program as anybody, and what has happened to some people. */
export function DemoFront(demo: DemoState, read: Bahasa): VNode {
  const props = { demo, bahasa: demoBahasaOf(read), to: (path: string) => addressOf(read, path) }
  return (
    <section lang={props.bahasa}>
      <Tour {...props} />
      <Doors {...props} />
      <Stories {...props} />
      <TryOuts {...props} />
    </section>
  )
}

function Tour({ demo, bahasa }: Props) {
  return (
    <>
      <h2 class="govuk-heading-m" id="tur">
        {textOf(bahasa, 'contoh.depan.tur')}
      </h2>
      <p class="govuk-body">
        {textOf(bahasa, demo.isPlaying?.() ? 'contoh.depan.tunggu' : 'contoh.depan.turKata')}
      </p>
      <ol class="govuk-list govuk-list--number">
        {TOUR_STEPS.map((step) => (
          <Sign name={`tur.${step}`} bahasa={bahasa} href={addressOf(bahasa, tourDoorOf(step))} />
        ))}
      </ol>
    </>
  )
}

function Doors({ bahasa, to }: Props) {
  const door = (name: PeranPetugas | 'pendamping') => (
    <Sign name={`pintu.${name}`} bahasa={bahasa} href={addressOf(bahasa, doorOf(name))} />
  )
  return (
    <>
      <h2 class="govuk-heading-m">{textOf(bahasa, 'contoh.depan.pintu')}</h2>
      <ul class="govuk-list">
        <Sign name="pintu.warga" bahasa={bahasa} href={to('/usul')} />
        <Sign name="pintu.sms" bahasa={bahasa} href={addressOf(bahasa, SMS_PATH)} />
        {door('pendamping')}
        {MAIN.map(door)}
      </ul>
      <details class="tindakan">
        <summary>{textOf(bahasa, 'contoh.depan.pintuLain')}</summary>
        <ul class="govuk-list tindakan__isi">
          {PERAN_PETUGAS.filter((one) => !MAIN.includes(one)).map(door)}
        </ul>
      </details>
    </>
  )
}

type SignName = `tur.${TourStep}` | `pintu.${PeranPetugas | 'warga' | 'sms' | 'pendamping'}`

/** A link, and what is found behind it. */
function Sign({ name, bahasa, href }: { name: SignName; bahasa: OfficeBahasa; href: string }) {
  return (
    <li>
      <a class="govuk-link tautan-besar" href={href}>
        {textOf(bahasa, `contoh.${name}.judul`)}
      </a>
      <p class="govuk-body">{textOf(bahasa, `contoh.${name}.kata`)}</p>
    </li>
  )
}

function Stories({ demo, bahasa, to }: Props) {
  const told = tellStories(demo.stories?.() ?? {}, bahasa)
  if (told.length === 0) return null
  return (
    <>
      <h2 class="govuk-heading-m">{textOf(bahasa, 'contoh.depan.cerita')}</h2>
      {told.map(({ nama, kata, halaman, tiket, pin }) => (
        <details class="tindakan">
          <summary>{`${nama}: ${kata}`}</summary>
          <CaseForm
            action={to('/kasus')}
            tiket={tiket}
            pin={pin}
            kata={formatText(bahasa, 'contoh.depan.buka', { nama })}
          >
            <p class="govuk-body">{formatText(bahasa, 'contoh.depan.tiket', { tiket, pin })}</p>
            <p class="govuk-body">
              <a class="govuk-link tautan-besar" href={addressOf(bahasa, doorOf('verifikator', halaman))}>
                {textOf(bahasa, 'contoh.depan.bukaPetugas')}
              </a>
            </p>
          </CaseForm>
        </details>
      ))}
    </>
  )
}

function TryOuts({ demo, bahasa, to }: Props) {
  const tryOuts = demo.tryOuts()
  if (tryOuts.length === 0) return null
  return (
    <details class="tindakan">
      <summary>{textOf(bahasa, 'contoh.depan.wargaLain')}</summary>
      {tryOuts.map(({ nama_lengkap, status, status_en = status, tiket, pin }) => (
        <CaseForm
          action={to('/kasus')}
          tiket={tiket}
          pin={pin}
          kata={`${nama_lengkap}: ${bahasa === 'en' ? status_en : status}`}
        />
      ))}
    </details>
  )
}

/** Opens a case as the person who has its ticket. */
function CaseForm(props: Receipt & { action: string; kata: string; children?: ComponentChildren }) {
  return (
    <form method="post" action={props.action}>
      <input type="hidden" name="tiket" value={props.tiket} />
      <input type="hidden" name="pin" value={props.pin} />
      {props.children}
      <button class="govuk-button tombol-kedua">{props.kata}</button>
    </form>
  )
}
