import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import { Again } from '../forms/again.tsx'
import {
  errorsOf,
  type Sent,
  type FormState,
  type FormBody,
  sayFault,
} from '../../../core/perkara/office/form-state.ts'
import { Fields } from '../forms/fields.tsx'
import { idOf } from '../forms/take-form.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { invitePetugasBulk } from '../../../administration/kantor/petugas/invite-petugas-bulk.ts'
import { type TeamRow, toRowField } from '../../../administration/kantor/petugas/team-rows.ts'

export interface TeamProps {
  body: FormBody
  again: Sent | undefined
  rows: readonly TeamRow[]
  /** From this row on, each shows once the one before it has a name. */
  firstSpare: number
  roles: readonly Choice[]
  places: readonly Choice[]
  /** What an empty place means. */
  region: string
}

const LABELS = { nama: 'nama', peran: 'peran', desa: 'kode_wilayah', surel: 'tim.surel' } as const

/** A row for each person to invite. */
export function showTeam(props: TeamProps): Shown {
  const { body, again, rows, places } = props
  const faults = Object.entries(errorsOf(again?.verdicts ?? []))
  const errors = Object.fromEntries(faults.map(([name, fault]) => [toRowField(name), fault]))
  const { dasar, mulai } = invitePetugasBulk.fields
  const title = say('tim.undang')
  const content = (
    <>
      <div class="row">
        <h1>{title}</h1>
        <a class="last" href="/petugas/petugas/invitePetugasBulk">
          {say('tim.berkas')}
        </a>
      </div>
      {again && <Again sent={again} errors={errors} />}
      <form method="post" class="card team" id="daftar_petugas" novalidate>
        <p class="hint">{say('tim.petunjuk')}</p>
        <input type="hidden" name="peristiwa_id" value={idOf(body)} />
        <div>
          {rows.map((row, n) => (
            <Row {...props} row={row} n={n} errors={errors} />
          ))}
        </div>
        <datalist id="places" lang="id">
          {places.map(({ value, text }) =>
            // a district often has the name of one of its villages
            value.length === 10 ? <option value={text} /> : <option value={value} label={text} />,
          )}
        </datalist>
        <div class="fields">
          <Fields properties={{ dasar, mulai }} at="" form={{ body, errors, choices: {} }} tindakan="tim" />
          <button class="send">{say('periksa_daftar')}</button>
        </div>
      </form>
    </>
  )
  return { title, body: content }
}

function Row(props: TeamProps & Pick<FormState, 'errors'> & { row: TeamRow; n: number }): VNode {
  const { row, n, errors, roles, region, firstSpare } = props
  const showCell = (column: keyof TeamRow, placeholder = ' '): VNode => {
    const name = `tim.${n}.${column}`
    const fault = errors[name]
    const same = {
      name,
      id: name,
      ...(fault && { 'aria-invalid': true, 'aria-describedby': `${name}-galat` }),
    }
    const list = column === 'desa' ? 'places' : undefined
    return (
      <div>
        <label for={name}>{say(LABELS[column])}</label>
        {column === 'peran' ? (
          <select {...same}>
            {roles.map(({ value, text }) => (
              <option value={value} selected={value === row.peran}>
                {text}
              </option>
            ))}
          </select>
        ) : (
          <input {...same} value={row[column]} placeholder={placeholder} list={list} />
        )}
        {fault && (
          <strong class="galat" id={`${name}-galat`}>
            <Marked text={sayFault(fault)} />
          </strong>
        )}
      </div>
    )
  }
  const needsPlace = n >= firstSpare || row.peran === 'operator_desa'
  return (
    <div
      class={n < firstSpare ? 'fields' : 'fields spare'}
      role="group"
      aria-label={say('baris_ke', { nomor: n + 1 })}
    >
      {showCell('nama')}
      {showCell('peran')}
      {showCell('desa', needsPlace ? say('tim.tempat') : region)}
      {showCell('surel')}
    </div>
  )
}
