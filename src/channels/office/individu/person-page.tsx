import type { ComponentChildren } from 'preact'
import { KEPERLUAN_ORANG, type KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { say } from '../../../platform/lib/language.ts'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import type { Look } from '../../../core/perkara/look.ts'
import { FotoForm } from '../case/foto-form.tsx'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { Startable } from './person-acts.ts'

export function personHref(individu_id: string, keperluan: KeperluanOrang): string {
  return `/petugas/individu/${individu_id}?keperluan=${keperluan}`
}

/** Asks for the purpose before any personal data are shown. The purpose is logged, and the person can read it. */
export function askPurpose(): Shown {
  const title = say('orang.untuk_apa')
  const body = (
    <>
      <h1>{title}</h1>
      <p>{say('orang.dicatat')}</p>
      <form class="row">
        {KEPERLUAN_ORANG.map((keperluan) => (
          <button class="send" name="keperluan" value={keperluan}>
            {say(`keperluan.${keperluan}`)}
          </button>
        ))}
      </form>
    </>
  )
  return { title, body }
}

/** What most people come to the counter for, in this order. */
const FIRST: readonly string[] = [
  'proposePerson',
  'recordInterview',
  'openRujukan',
  'correctIndividu',
  'reportKelahiran',
  'tellKematian',
]
const MOST_BUTTONS = 4

/** The other acts, by what they are about. One that is not named here is about the data, or about aid if it opens a case. */
const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'orang.peristiwa': [
    'reportKelahiran',
    'tellKematian',
    'recordPerkawinan',
    'recordPerceraian',
    'recordSekolah',
    'recordKehamilan',
    'recordDisabilitas',
  ],
  'orang.pindah_rumah': [
    'addAnggota',
    'joinKeluarga',
    'leaveKeluarga',
    'shareHunian',
    'moveIndividu',
    'sendPindah',
    'recordPindahKeluar',
    'recordPindahMasuk',
    'recordKepergian',
    'recordKepulangan',
  ],
  'orang.bantuan': ['recordPerawatan', 'recordKepesertaan', 'typeJawaban', 'recordKuasa'],
  'orang.ubah': ['openAkses', 'issueKartu'],
}

/** A few buttons, and below them the rarer acts, folded by subject. `children` say whom they are about. */
export function Changes(props: {
  acts: readonly Startable[]
  individu_id: string
  children?: ComponentChildren
}) {
  const { acts, individu_id, children } = props
  const first = FIRST.flatMap((name) => acts.filter(({ tindakan }) => tindakan === name)).slice(
    0,
    MOST_BUTTONS,
  )
  const titles = Object.keys(GROUPS)
  const groups = Map.groupBy(
    acts.filter((one) => !first.includes(one)),
    ({ noun, tindakan }) =>
      titles.find((title) => GROUPS[title]?.includes(tindakan)) ??
      (noun === 'individu' ? 'orang.ubah' : 'orang.bantuan'),
  )
  const hrefOf = ({ noun, tindakan }: Startable) => `/petugas/${noun}/${tindakan}?individu_id=${individu_id}`
  return (
    <nav class="card changes" id="catat" aria-label={say('orang.catat')}>
      {(first.length > 0 || children) && (
        <p class="row">
          {children}
          {first.map((one) => (
            <a class="plain" href={hrefOf(one)}>
              {say(one.tindakan)}
            </a>
          ))}
        </p>
      )}
      {titles
        .filter((title) => groups.has(title))
        .map((title) => (
          <details>
            <summary>{say(title)}</summary>
            <ul>
              {groups.get(title)?.map((one) => (
                <li>
                  <a href={hrefOf(one)}>{say(one.tindakan)}</a>
                </li>
              ))}
            </ul>
          </details>
        ))}
    </nav>
  )
}

/** For a verifikator who may not open a sealed person: how to ask for it in an emergency. */
export function offerEmergency(individu_id: string): Shown {
  const body = (
    <>
      <h1>{say('darurat.judul')}</h1>
      <p>{say('darurat.kata')}</p>
      <p>
        <a class="button" href={`/petugas/individu/openDarurat?individu_id=${individu_id}`}>
          {say('openDarurat')}
        </a>
      </p>
    </>
  )
  return { title: say('darurat.judul'), body, status: 404 }
}

/** A person in the register, with their data of today or of an earlier day, and the acts that this officer can take. */
export function PersonPage(props: {
  look: Look
  individu_id: string
  keperluan: KeperluanOrang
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
  const { look, individu_id, keperluan, hari, today, isSaved, tags, acts, foto } = props
  const title = look.title ?? ''
  return (
    <>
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
        <a class="last" href={familyHref(individu_id, keperluan)}>
          {say('orang.keluarganya')}
        </a>
      </div>
      {acts.length > 0 && <Changes acts={acts} individu_id={individu_id} />}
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
      {foto !== null && <FotoForm action={`/petugas/individu/${individu_id}/foto`} result={foto} />}
    </>
  )
}
