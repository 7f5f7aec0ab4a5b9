import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import type { FieldFault, FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import { type OfficeKey, say } from '../../../platform/lib/language.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { listRounds } from '../../../core/kepesertaan/anggaran.ts'
import type { Nama } from '../../../core/kepesertaan/keputusan.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import { type FormBody, sayFault } from '../../../core/perkara/office/form-state.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { programAddress } from '../../program/public.ts'
import { hasKriteria, listKriteriaChoices } from '../kriteria/say-kriteria.ts'
import { listHeirs } from '../look-anggaran.ts'
import type { State } from '../own-anggaran.ts'
import { formatTahap } from '../say-anggaran.ts'
import { readCandidates } from './candidates-page.tsx'
import { type Ticked, suggestRound } from './change-ticked.ts'
import { type ReadName, readNames } from './read-names.ts'

/** One form for several ticked names. `errors`: by a person's id. */
export async function showTicked(
  act: Act,
  deps: PageDeps,
  state: State,
  ticked: Ticked,
  errors: FieldFaults,
): Promise<Shown> {
  const { change, rows, body: typed } = ticked
  const { program, nama } = state.anggaran
  const title = say(`daftar_nama.judul.${change}`)
  const names = await readNames(act, state, rows)
  const fields: Field[][] = []
  for (const row of rows) fields.push(await listFields(act, deps, state, ticked, row))
  const wrong = names.filter(({ row }) => errors[row.individu_id])
  const body = (
    <div class="month">
      <a href={programAddress(program)}>
        ‹ <Marked text={nama} />
      </a>
      <h1>{title}</h1>
      {wrong.length > 0 && (
        <div class="card problem" role="alert">
          {say('tabel.belum_disimpan')}
          <ul>
            {wrong.map((one) => (
              <li class="links">
                <a href={`#orang-${one.row.individu_id}`}>
                  <Marked text={`${one.nama}: ${sayFault(errors[one.row.individu_id] ?? '')}`} />
                </a>
              </li>
            ))}
          </ul>
        </div>
      )}
      {rows.length === 0 ? (
        <p class="card problem" role="alert">
          {say(change === 'hapus' ? 'daftar_nama.centang_draf' : 'daftar_nama.centang_dulu')}
        </p>
      ) : (
        <form method="post">
          <p class="dim">{say(`daftar_nama.petunjuk.${change}`)}</p>
          <input type="hidden" name="peristiwa_id" value={String(typed['peristiwa_id'] ?? uuid7(act.now))} />
          {names.map((one, at) => (
            <Person name={one} fields={fields[at] ?? []} typed={typed} fault={errors[one.row.individu_id]} />
          ))}
          <button class="send">{say(change === 'hapus' ? 'dropPenerima' : 'anggaran.masukkan')}</button>
        </form>
      )}
    </div>
  )
  return { title, body, status: wrong.length > 0 || rows.length === 0 ? 422 : undefined }
}

interface Field {
  field: string
  label: string
  choices?: readonly Choice[]
  usual?: string
}

async function listFields(
  act: Act,
  deps: PageDeps,
  state: State,
  { change, body }: Ticked,
  row: Nama,
): Promise<Field[]> {
  if (change === 'hapus') return []
  const { anggaran } = state
  const round = {
    field: 'mulai_tahap',
    label: say('mulai_tahap'),
    choices: listRounds(anggaran).map((_, at) => ({
      value: String(at + 1),
      text: formatTahap(anggaran, at + 1),
    })),
    usual: String(suggestRound(state, row)),
  }
  if (change === 'hentikan') return [round]
  const plain = (field: OfficeKey): Field => ({ field, label: say(field) })
  const account = anggaran.lewat === 'bank' ? [plain('nama_bank'), plain('nomor_rekening')] : []
  const unchosen = { value: '', text: say(change === 'ubah' ? 'kriteria_blt.tetap' : 'kriteria_blt.belum') }
  const kriteria = hasKriteria(anggaran)
    ? [{ ...plain('kriteria_blt'), choices: [unchosen, ...listKriteriaChoices()] }]
    : []
  if (change === 'ubah') return [plain('nilai_penerima'), ...account, ...kriteria, round]
  const cari = String(body[`cari.${row.individu_id}`] ?? '').trim()
  const found = cari === '' ? [] : await readCandidates(act, deps, state, cari)
  const choices = [
    { value: '', text: say('anggaran.pilih') },
    ...found.map((one) => ({
      value: one.individu_id,
      text: [one.nama, ...one.facts, ...one.doubts, ...one.gaps].join(' · '),
    })),
    ...(await listHeirs(act, state, row, '')),
  ]
  return [
    { ...plain('calon_id'), choices },
    { field: 'cari', label: say('daftar_nama.orang_lain') },
    ...account,
    ...kriteria,
    round,
  ]
}

function Person(props: {
  name: ReadName
  fields: readonly Field[]
  typed: FormBody
  fault: FieldFault | undefined
}): VNode {
  const {
    name: { nama, row, payee },
    fields,
    typed,
    fault,
  } = props
  return (
    <div class="card" id={`orang-${row.individu_id}`}>
      <fieldset>
        <legend>
          <Marked text={[nama, payee?.shown.alamat].filter(Boolean).join(' · ')} />
        </legend>
        <input type="hidden" name="pilih" value={row.individu_id} />
        {fault && <span class="galat">{sayFault(fault)}</span>}
        <div class="fields">
          {fields.map(({ field, label, choices, usual = '' }) => {
            const name = `${field}.${row.individu_id}`
            const value = String(typed[name] ?? usual)
            return (
              <div>
                <label for={name}>{label}</label>
                {choices ? (
                  <select id={name} name={name}>
                    {choices.map((one) => (
                      <option value={one.value} selected={one.value === value}>
                        {one.text}
                      </option>
                    ))}
                  </select>
                ) : (
                  <input type="text" id={name} name={name} value={value} maxLength={100} autocomplete="off" />
                )}
              </div>
            )
          })}
        </div>
      </fieldset>
    </div>
  )
}
