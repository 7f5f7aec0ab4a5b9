import type { ComponentChildren } from 'preact'
import { isOpenQuestion, type TableQuestion } from '../lib/formats/table/table-question.ts'
import { columnName } from '../lib/formats/spreadsheet/xlsx-write.ts'
import { say, sayText } from '../lib/language.ts'
import {
  type ChosenColumn,
  type LeftOut,
  type TableReading,
  tellNikCount,
} from '../lib/formats/table/table-reading.ts'
import { Input } from './components/input/input.tsx'
import { Radios } from './components/radios/radios.tsx'
import { Select } from './components/select/select.tsx'

interface ChooserProps {
  reading: TableReading
  leftOut: LeftOut
  /** The form was sent to be stored: an open question is an error. */
  isSent?: boolean
  /** What the door makes of the rows. */
  children?: ComponentChildren
}

const SAMPLES = 3
const LONGEST_SAMPLE = 32
const UNREAD_SAMPLES = 5
/** More choices are a list to pick from. */
const MOST_RADIOS = 8

/** How a file is read, as the fields of a form without JavaScript: its questions, its columns, and what is left out. */
export function Chooser({ reading, leftOut, isSent = false, children }: ChooserProps) {
  const { columns, questions } = reading
  const shown = columns.filter(
    ({ judul, sebagai, filled }) => `${judul}${sebagai}`.trim() !== '' || filled > 0,
  )
  const read = shown.filter(({ sebagai, isReplacing }) => sebagai !== '' || isReplacing)
  const unread = shown.filter((one) => !read.includes(one))
  return (
    <>
      <QuestionFields questions={questions.filter(({ bawaan }) => bawaan === null)} isSent={isSent} />
      <div class="split preview" id="kolom">
        <Columns {...reading} caption={say('pratinjau.dibaca', { n: read.length })} columns={read} />
        <Columns
          {...reading}
          caption={say('pratinjau.tidak_dibaca', { n: unread.length })}
          columns={unread}
        />
      </div>
      {children}
      <Skipped {...leftOut} sample={columns.find(({ isSample }) => isSample)?.rows} />
      <QuestionFields questions={questions.filter(({ bawaan }) => bawaan !== null)} isSent={isSent} />
    </>
  )
}

/** An open question about a column takes the place of its list. On a telephone each column is a block. */
function Columns({ caption, columns, choices, questions }: TableReading & { caption: string }) {
  if (columns.length === 0) return null
  return (
    <table class="stack">
      <caption>{caption}</caption>
      <thead>
        <tr>
          <th scope="col">{say('pratinjau.kolom')}</th>
          <th scope="col">{say('pratinjau.isinya')}</th>
          <th scope="col">{say('pratinjau.sebagai')}</th>
        </tr>
      </thead>
      <tbody>
        {columns.map((column) => {
          const { judul, place, sebagai, isHidden } = column
          const note = [column.note, isHidden && say('pratinjau.sebab.tersembunyi')]
            .filter(Boolean)
            .join('; ')
          const parameter = `kolom.${place}`
          const isAsked = questions.some((one) => one.parameter === parameter && isOpenQuestion(one))
          const name = `${columnName(place)}. ${judul.trim() || say('pratinjau.tanpa_judul')}`
          return (
            <tr class={isAsked ? 'differs' : undefined}>
              <td>
                {isAsked ? <strong>{name}</strong> : <label for={parameter}>{name}</label>}
                {note && <span class="hint">{note}</span>}
              </td>
              <td class="dim">{sampleCells(column).join(' · ') || say('pratinjau.kosong')}</td>
              <td>
                {isAsked ? (
                  <a href={`#${parameter}`}>{say('pratinjau.ditanyakan')}</a>
                ) : (
                  <select id={parameter} name={parameter}>
                    <option value="">
                      {say(column.isReplacing ? 'tabel.nomor.pengganti' : 'pratinjau.lewati')}
                    </option>
                    {choices.map(({ nilai, label }) => (
                      <option value={nilai} selected={nilai === sebagai}>
                        {label}
                      </option>
                    ))}
                  </select>
                )}
              </td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}

/** The commonest cells: as many as fit on a line, and of an unread column more, with their counts. */
function sampleCells({ words, sebagai }: ChosenColumn): string[] {
  const texts = words.slice(0, sebagai ? SAMPLES : UNREAD_SAMPLES).map(({ text, rows }) => {
    const short = text.length > LONGEST_SAMPLE ? `${text.slice(0, LONGEST_SAMPLE)}…` : text
    return sebagai || rows === 1 ? short : `${short} (${rows}×)`
  })
  if (!sebagai) return words.length > texts.length ? [...texts, '…'] : texts
  return texts.filter((_, n) => n === 0 || texts.slice(0, n + 1).join(' · ').length <= LONGEST_SAMPLE)
}

/** `sample`: only so many rows were looked at. One row with the head is no news. */
function Skipped({ rows, more, nik, sample }: LeftOut & { sample: number | undefined }) {
  const hasSheets = rows.some(({ lembar }) => lembar !== rows[0]?.lembar)
  const hasTitles = rows.filter(({ fate }) => fate === 'judul').length > 1
  const cells = rows
    .filter(({ fate }) => hasTitles || fate !== 'judul')
    .map(({ baris, lembar, fate, text }) => [
      hasSheets ? `${baris} (${lembar})` : String(baris),
      say(`pratinjau.sebab.${fate}`),
      text,
    ])
  const told = [
    ...tellNikCount(nik),
    more > 0 && say('pratinjau.baris_lain', { jumlah: more }),
    sample && say('tabel.sebagian', { jumlah: sample }),
  ].filter(Boolean)
  const head = [say('pratinjau.baris'), say('pratinjau.sebab'), say('pratinjau.teks')]
  return (
    <>
      <RowTable
        id="tertinggal"
        caption={say('pratinjau.tertinggal')}
        head={head}
        groups={[{ rows: cells }]}
      />
      {told.length > 0 && (
        <p class={nik.inColumns + nik.inRows > 0 ? 'note warn' : undefined}>{told.join(' ')}</p>
      )}
    </>
  )
}

interface RowTableProps {
  id?: string
  caption: string
  head: readonly string[]
  /** Groups of rows, such as families; a group with a title gets a row for it. */
  groups: readonly { title?: string; rows: readonly (readonly string[])[] }[]
}

/** Rows of a file as they are read, or what is left out of it. Columns that are empty in every row are not shown. */
export function RowTable({ id, caption, head, groups }: RowTableProps) {
  const all = groups.flatMap(({ rows }) => rows)
  if (all.length === 0) return null
  const filled = head.flatMap((_, n) => (all.some((row) => row[n]) ? [n] : []))
  return (
    <section class="geser preview" id={id} tabIndex={0} aria-label={caption}>
      <table>
        <caption>{caption}</caption>
        <thead>
          <tr>
            {filled.map((n) => (
              <th scope="col">{head[n]}</th>
            ))}
          </tr>
        </thead>
        {groups.map(({ title, rows }) => (
          <tbody>
            {title && (
              <tr>
                <th scope="rowgroup" colSpan={filled.length}>
                  {title}
                </th>
              </tr>
            )}
            {rows.map((row) => (
              <tr>
                {filled.map((n) => (
                  <td>{row[n]}</td>
                ))}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
    </section>
  )
}

/** A reader's questions as fields, each named by its parameter. One without a default has no choice marked. */
function QuestionFields({ questions, isSent }: { questions: readonly TableQuestion[]; isSent: boolean }) {
  if (questions.length === 0) return null
  return (
    <div class="questions">
      {questions.map((question) => (
        <QuestionField question={question} isMissed={isSent && isOpenQuestion(question)} />
      ))}
    </div>
  )
}

function QuestionField({ question, isMissed }: { question: TableQuestion; isMissed: boolean }) {
  const { parameter: name, teks, contoh = [], pilihan, bawaan, jawaban } = question
  const value = jawaban ?? bawaan
  const field = {
    name,
    hint: contoh.length > 0 ? { text: contoh.join('\n') } : undefined,
    error: isMissed ? { text: say('pratinjau.jawab_dulu'), prefix: sayText('umum.galat') } : undefined,
  }
  if (pilihan.length === 0) return <Input {...field} label={{ children: teks }} value={value ?? ''} />
  const isExplained = bawaan === null || pilihan.some((one) => one.akibat ?? one.contoh)
  if (isExplained && pilihan.length <= MOST_RADIOS) {
    const items = pilihan.map(({ nilai, label, akibat, contoh: sample = [] }) => {
      const text = (
        <>
          {akibat && <strong>{akibat}</strong>}
          {sample.join('\n')}
        </>
      )
      const hint = akibat || sample.length > 0 ? { text } : undefined
      return { value: nilai, text: label, isChecked: nilai === value, hint }
    })
    return <Radios {...field} fieldset={{ legend: { text: teks } }} items={items} />
  }
  const items = pilihan.map(({ nilai, label, akibat }) => ({
    value: nilai,
    text: akibat ? `${label}: ${akibat}` : label,
    isSelected: nilai === value,
  }))
  const first = bawaan === null ? [{ value: '', text: say('pratinjau.pilih') }] : []
  return <Select {...field} label={{ children: teks }} items={[...first, ...items]} />
}
