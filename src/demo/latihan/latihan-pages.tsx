import type { VNode } from 'preact'
import type { Pihak } from '../../platform/db/installation/pihak.ts'
import { say } from '../../platform/lib/language.ts'
import type { Shown } from '../../platform/http/add-page.ts'
import { formatDay } from '../../core/periode/clock.ts'
import type { Frame } from '../../channels/office/frame/frame.tsx'
import { listAbsentRoles, PERAN_PETUGAS, type PeranPetugas } from '../../core/petugas/petugas.ts'
import { type Exercise, exercisesOf } from './exercises.ts'
import type { Attempt } from './latihan-store.ts'

export const LATIHAN = '/petugas/latihan'
/** They see all officers, so they need the token that the command prints. */
const BY_TOKEN: readonly PeranPetugas[] = ['admin_kabkota', 'pusdatin']
export const OPEN_ROLES = PERAN_PETUGAS.filter((peran) => !BY_TOKEN.includes(peran))

/** On the front page of a practice register: a name and a role are enough. */
export function PracticeDoor({ luar }: { luar: readonly Pihak[] }): VNode {
  const roles = OPEN_ROLES.filter((peran) => !listAbsentRoles(luar).includes(peran))
  return (
    <form id="latihan" method="post" action="/latihan" lang="id">
      <h2 class="govuk-heading-m">{say('latihan.masuk')}</h2>
      <p class="govuk-body">{say('latihan.masuk_kata')}</p>
      <div class="govuk-form-group">
        <label class="govuk-label" for="nama">
          {say('latihan.nama')}
        </label>
        <input class="govuk-input" id="nama" name="nama" autocomplete="name" required maxLength={200} />
      </div>
      <div class="govuk-form-group">
        <label class="govuk-label" for="peran">
          {say('latihan.peran')}
        </label>
        <select class="govuk-select" id="peran" name="peran">
          {roles.map((peran) => (
            <option value={peran}>{say(`peran.${peran}`)}</option>
          ))}
        </select>
      </div>
      <button class="govuk-button">{say('latihan.mulai')}</button>
    </form>
  )
}

/** The officer's exercises; for the administrator also who has finished which. */
export function showLatihan(props: {
  frame: Frame
  luar: readonly Pihak[]
  own: readonly Attempt[]
  all: readonly Attempt[] | null
}): Shown {
  const { frame, luar, own, all } = props
  const list = exercisesOf(frame.officer.peran, luar)
  const title = say('latihan.daftar')
  const body = (
    <>
      <div class="row">
        <h1>{title}</h1>
        {list.length > 0 && (
          <span class="tag info">
            {say('latihan.jumlah', { selesai: countDone(own, list), semua: list.length })}
          </span>
        )}
      </div>
      {list.length === 0 && <p>{say('latihan.tidak_ada')}</p>}
      {list.map((one) => (
        <ExerciseCard exercise={one} attempts={own.filter(({ kode }) => kode === one.kode)} />
      ))}
      {all && <Finished all={all} luar={luar} />}
    </>
  )
  return { title, body }
}

function ExerciseCard({ exercise, attempts }: { exercise: Exercise; attempts: readonly Attempt[] }) {
  const isDone = attempts.some(({ selesai }) => selesai !== null)
  const isStarted = attempts.length > 0
  return (
    <form method="post" action={`${LATIHAN}/${exercise.kode}`} class="card">
      <div class="row">
        <h2>{exercise.judul}</h2>
        {isDone && <span class="tag good">{say('selesai')}</span>}
        {isStarted && !isDone && <span class="tag warn">{say('latihan.sedang')}</span>}
      </div>
      <p>{exercise.tugas}</p>
      <button class={isDone ? 'plain' : 'send'} aria-label={`${say(buttonOf(isStarted))}: ${exercise.judul}`}>
        {say(buttonOf(isStarted))}
      </button>
    </form>
  )
}

function buttonOf(isStarted: boolean): string {
  return isStarted ? 'latihan.ulangi' : 'latihan.mulai_satu'
}

/** Who has finished which exercise, by name. */
function Finished({ all, luar }: { all: readonly Attempt[]; luar: readonly Pihak[] }) {
  const current = all.filter((one) => exercisesOf(one.peran, luar).some(({ kode }) => kode === one.kode))
  const people = [...Map.groupBy(current, ({ petugas_id }) => petugas_id).values()].toSorted((a, b) =>
    (a[0]?.nama ?? '').localeCompare(b[0]?.nama ?? '', 'id'),
  )
  return (
    <section class="card slide" tabIndex={0} aria-label={say('latihan.catatan')}>
      <h2>{say('latihan.catatan')}</h2>
      <table>
        <thead>
          <tr>
            {['nama', 'peran', 'selesai', 'latihan.terakhir'].map((key) => (
              <th scope="col">{say(key)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {people.map((own) => (
            <Person own={own} luar={luar} />
          ))}
        </tbody>
      </table>
    </section>
  )
}

function Person({ own, luar }: { own: readonly Attempt[]; luar: readonly Pihak[] }) {
  const { nama = '', peran = '' } = own[0] ?? {}
  const list = exercisesOf(peran, luar)
  const done = list.filter(({ kode }) => own.some((one) => one.kode === kode && one.selesai !== null))
  const last = own.flatMap(({ selesai }) => selesai ?? []).toSorted((a, b) => b.getTime() - a.getTime())[0]
  return (
    <tr>
      <td>{nama}</td>
      <td>{say(`peran.${peran}`)}</td>
      <td>
        <strong>{say('latihan.jumlah', { selesai: done.length, semua: list.length })}</strong>
        {done.length > 0 && `: ${done.map(({ judul }) => judul).join('; ')}`}
      </td>
      <td>{last ? formatDay(last) : say('latihan.belum')}</td>
    </tr>
  )
}

function countDone(own: readonly Attempt[], list: readonly Exercise[]): number {
  return list.filter(({ kode }) => own.some((one) => one.kode === kode && one.selesai !== null)).length
}
