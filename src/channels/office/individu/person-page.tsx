import { KEPERLUAN_ORANG } from '../../../platform/audit/keperluan.ts'
import type { Look } from '../../../core/perkara/look.ts'
import { FotoForm } from '../case/foto-form.tsx'
import { type Frame, OfficePage } from '../frame/frame.tsx'
import { Sections } from '../frame/sections.tsx'
import { say } from '../frame/words.ts'

/** Asks for the purpose before any personal data are shown. The purpose is logged, and the person can read it. */
export function WhyPage({ frame }: { frame: Frame }) {
  return (
    <OfficePage frame={frame} title={say('orang.untuk_apa')}>
      <h1>{say('orang.untuk_apa')}</h1>
      <p>{say('orang.dicatat')}</p>
      <form class="row">
        {KEPERLUAN_ORANG.map((keperluan) => (
          <button class="send" name="keperluan" value={keperluan}>
            {say(`keperluan.${keperluan}`)}
          </button>
        ))}
      </form>
    </OfficePage>
  )
}

/** An act that begins at a person, by its address. */
interface Startable {
  noun: string
  tindakan: string
}

/** What happens in a life. Every other act is about the data. */
const EVENTS: readonly string[] = [
  ...['reportKelahiran', 'tellKematian', 'recordPerkawinan', 'recordPerceraian', 'joinKeluarga'],
  ...['leaveKeluarga', 'moveIndividu', 'sendPindah', 'recordKepergian', 'recordKepulangan'],
  ...['recordSekolah', 'recordKehamilan', 'recordDisabilitas'],
]

/** What this officer can record about a person: first what happened to them, then what is wrong in their data. */
function Changes({ acts, individu_id }: { acts: readonly Startable[]; individu_id: string }) {
  const [happened, rest] = [true, false].map((isEvent) =>
    acts.filter(({ tindakan }) => EVENTS.includes(tindakan) === isEvent),
  )
  const groups = [
    { title: 'orang.peristiwa', list: happened ?? [] },
    { title: 'orang.ubah', list: rest ?? [] },
  ]
  return groups
    .filter(({ list }) => list.length > 0)
    .map(({ title, list }) => (
      <nav class="card" aria-label={say(title)}>
        <h2>{say(title)}</h2>
        <p class="row">
          {list.map(({ noun, tindakan }) => (
            <a class="plain" href={`/petugas/${noun}/${tindakan}?individu_id=${individu_id}`}>
              {say(tindakan)}
            </a>
          ))}
        </p>
      </nav>
    ))
}

/** For a verifikator who may not open a sealed person: how to ask for it in an emergency. */
export function SealedPage({ frame, individu_id }: { frame: Frame; individu_id: string }) {
  return (
    <OfficePage frame={frame} title={say('darurat.judul')}>
      <h1>{say('darurat.judul')}</h1>
      <p>{say('darurat.kata')}</p>
      <p>
        <a class="button" href={`/petugas/individu/openDarurat?individu_id=${individu_id}`}>
          {say('openDarurat')}
        </a>
      </p>
    </OfficePage>
  )
}

/** A person in the register, with their data of today or of an earlier day, and the acts that this officer can take. */
export function PersonPage(props: {
  frame: Frame
  look: Look
  individu_id: string
  keperluan: string
  /** The day whose data are shown, and today. */
  hari: string
  today: string
  /** An act on this person was saved just now. */
  isSaved: boolean
  tags: readonly string[]
  acts: readonly Startable[]
  /** What happened to a photo that was just sent, '' when none was; null: this officer adds none. */
  foto: string | null
}) {
  const { frame, look, individu_id, keperluan, hari, today, isSaved, tags, acts, foto } = props
  const title = look.title ?? ''
  return (
    <OfficePage frame={frame} title={title}>
      <div class="row">
        <h1>{title}</h1>
        {tags.map((text) => (
          <span class="tag info">{text}</span>
        ))}
        {isSaved && (
          <span class="tag good" role="status">
            {say('orang.tersimpan')}
          </span>
        )}
      </div>
      {hari === today && acts.length > 0 && (
        <p>
          <a href="#catat">{say('orang.catat')}</a>
        </p>
      )}
      <form class="row">
        <input type="hidden" name="keperluan" value={keperluan} />
        <label for="hari">{say('orang.pada_hari')}</label>
        <div>
          <input type="date" id="hari" name="hari" value={hari} max={today} />
        </div>
        <button class="plain">{say('tampilkan')}</button>
        {hari !== today && <a href={`?keperluan=${keperluan}`}>{say('orang.hari_ini')}</a>}
      </form>
      <div class="facts">
        <Sections sections={look.sections} />
      </div>
      <div id="catat" />
      {foto !== null && <FotoForm action={`/petugas/individu/${individu_id}/foto`} result={foto} />}
      {hari === today && acts.length > 0 && <Changes acts={acts} individu_id={individu_id} />}
    </OfficePage>
  )
}
