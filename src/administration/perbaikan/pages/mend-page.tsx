import { say } from '../../../platform/lib/language.ts'
import type { FieldFault } from '../../../platform/lib/fields/field-fault.ts'
import { errorsOf, sayFault } from '../../../core/perkara/office/form-state.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { Due } from '../../../core/perkara/queue/due-tag.tsx'
import { nikSide, tellValue } from '../../../records/padan/public.ts'
import { BOARD } from '../board-store.ts'
import type { Mend } from '../mend-store.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

interface MendPageProps extends Mend {
  village: string
  /** The page comes back after saving, because something is left. */
  isSaved: boolean
  now: Date
}

/** One person on both sides, field by field. The register can be corrected in place. */
export function showMend(props: MendPageProps, { Again }: PageDeps): Shown {
  const { nama_lengkap, village, individu_id, answer, verdicts, body, isSaved, peristiwa_id } = props
  const whose = (
    <b class="whose">
      <a href={personHref(individu_id)}>{nama_lengkap}</a>
    </b>
  )
  const content = (
    <>
      <div class="row">
        <a href={BOARD}>{`‹ ${say('perbaiki')}`}</a>
        {isSaved && (
          <span class="tag warn" role="status">
            {say('perbaiki.masih')}
          </span>
        )}
      </div>
      <PageHeading title={formatQuestion(props)} lead={[whose, ` · ${village}`]} />
      {verdicts.length > 0 && <Again sent={{ verdicts, body }} errors={errorsOf(verdicts)} />}
      <form method="post" class="two" autocomplete="off" novalidate>
        <input type="hidden" name="peristiwa_id" value={peristiwa_id} />
        <div>
          <Sides {...props} />
          <p class="hint">{say(`perbaiki.jawaban.${answer ?? 'tanpa'}`)}</p>
        </div>
        <Todo {...props} />
      </form>
    </>
  )
  return { title: nama_lengkap, body: content }
}

function formatQuestion({ nik, answer }: Mend): string {
  return nik === null
    ? say('recordNik.tanya')
    : say([`repairIndividu.tanya.${answer}`, 'repairIndividu.tanya'])
}

function personHref(individu_id: string): string {
  return `/petugas/individu/${individu_id}?keperluan=diperbaiki`
}

/** Our columns beside those of the civil registry; what differs is marked by a word and by colour. */
function Sides({ nik, answer, sides, body, verdicts }: MendPageProps) {
  const errors = errorsOf(verdicts)
  const rows = [nikSide(nik, answer ?? 'gangguan'), ...sides]
  return (
    <div class="slide" tabIndex={0} role="region" aria-label={say('perbaiki.banding')}>
      <table class="sides">
        <thead>
          <tr>
            {['data', 'di_sini', 'dukcapil', 'sama'].map((key) => (
              <th scope="col">{say(`kolom.${key}`)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ kolom, ours, theirs, isSame }) => (
            <tr class={isSame === false ? 'differs' : undefined}>
              <th scope="row">
                {EDITABLE.has(kolom) ? <label for={kolom}>{say(kolom)}</label> : say(kolom)}
              </th>
              <td>
                {EDITABLE.has(kolom) ? (
                  <Input name={kolom} value={String(body[kolom] ?? ours ?? '')} error={errors[kolom]} />
                ) : (
                  (ours ?? say('tidak_diketahui'))
                )}
              </td>
              <td data-sisi={say('kolom.dukcapil')}>
                {theirs === null ? <span class="dim">–</span> : tellValue(kolom, theirs)}
              </td>
              <td>
                {isSame !== null && (
                  <span class={`tag ${isSame ? 'good' : 'warn'}`}>{say(isSame ? 'sama' : 'beda')}</span>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

/** The number of a family card belongs to the family, and is changed there. */
const EDITABLE: ReadonlySet<string> = new Set([
  ...['nik', 'nama_lengkap', 'tanggal_lahir', 'jenis_kelamin', 'nama_ibu_kandung'],
])

function Input({ name, value, error }: { name: string; value: string; error: FieldFault | undefined }) {
  const shared = {
    ...{ id: name, name },
    ...(error && { 'aria-invalid': true as const, 'aria-describedby': `${name}-galat` }),
  }
  return (
    <>
      {error && (
        <strong class="galat" id={`${name}-galat`}>
          {sayFault(error)}
        </strong>
      )}
      {name === 'jenis_kelamin' ? (
        <select {...shared}>
          {['', 'P', 'L'].map((one) => (
            <option value={one} selected={one === value}>
              {one === '' ? '' : say(`jenis_kelamin.${one}`)}
            </option>
          ))}
        </select>
      ) : (
        <input
          {...shared}
          value={value}
          {...(name === 'tanggal_lahir' && { type: 'date' })}
          {...(name === 'nik' && { inputMode: 'numeric' as const })}
        />
      )}
    </>
  )
}

/** The open tasks in words, with the steps that others must take, and the button that has everything checked again. */
function Todo({ repairs, findings, sides, now, individu_id, isListed }: MendPageProps) {
  const canFollow = sides.some(({ isSame, theirs }) => isSame === false && theirs !== null)
  return (
    <div class="card decide">
      <h2>{say('perbaiki.tugas')}</h2>
      {repairs.map(({ perkara_id, tugas, tenggat }) => (
        <p>
          {tugas} <Due tenggat={tenggat} now={now} />{' '}
          <a href={`/petugas/kasus/${perkara_id}`}>{say('perbaiki.langkah_lain')}</a>
        </p>
      ))}
      {findings.map(({ kode, kolom, expected, tindakan }) => (
        <div class="field">
          {expected}{' '}
          {EDITABLE.has(kolom) ? (
            tindakan
          ) : (
            <a href={personHref(individu_id)}>{say('perbaiki.di_halaman_orang')}</a>
          )}
          <label class="pilih">
            <input type="checkbox" name="sudah_benar" value={kode} /> {say('perbaiki.benar')}
          </label>
        </div>
      ))}
      <button class="send">{say('perbaiki.simpan')}</button>
      {canFollow && (
        <p>
          <a href="?samakan=ya">{say('perbaiki.samakan')}</a>
        </p>
      )}
      {isListed && (
        <p>
          <a
            href={`/petugas/kelayakan/openKelayakan?individu_id=${individu_id}&sumber_kelayakan=catatan_lain`}
          >
            {say('perbaiki.kelayakan')}
          </a>
        </p>
      )}
    </div>
  )
}
