import { Type } from 'typebox'
import type { Act } from '../../../../platform/audit/act.ts'
import { langOf, say } from '../../../../platform/lib/language.ts'
import { LIMITS } from '../../../../platform/lib/limits.ts'
import { SheetForm, SheetHead } from '../../../../platform/web/sheet/sheet-form.tsx'
import { familyHref } from '../../../../core/penduduk/keluarga/family-href.ts'
import { TABLE_FILES } from '../../../../core/perkara/fields.ts'
import type { Tone } from '../../../../core/perkara/look.ts'
import { listKabkota } from '../../../../core/wilayah/scope.ts'
import type { Checked } from '../../../../measures/bnba/match/check-list.ts'
import { formatAnswer, sayHeadings, sayNotes } from '../../../../measures/bnba/match/format-matches.ts'
import { CERTAINTIES, type Certainty } from '../../../../measures/bnba/match/judge-match.ts'
import type { OtherList } from '../../../../measures/bnba/match/read-list.ts'
import { Again } from '../../forms/again.tsx'
import { errorsOf, type Sent } from '../../../../core/perkara/office/form-state.ts'
import { Fields } from '../../forms/fields.tsx'
import { SentAgain } from '../../forms/sign-page.tsx'
import type { Shown } from '../../../../platform/http/add-page.ts'
import { Marked } from '../../../../platform/web/in-language.tsx'
import type { OfficeDeps } from '../../frame/office.ts'
import { CellText } from '../../../../core/perkara/sections.tsx'
import type { AidBasis } from '../../../../measures/bnba/aid-basis.ts'
import { AidNote } from '../../../../measures/bnba/pages/aid-note.tsx'
import { mayTake } from '../../../../measures/bnba/pages/take-along.tsx'
import { carryUpload, type Upload, UPLOAD_FIELDS } from './read-upload.ts'
import {
  NEXT_VIEW,
  type ResultKind,
  type SheetCheck,
  SHOWN_VIEW,
} from '../../../../platform/lib/formats/table/sheet.ts'
import type { ComponentChildren } from 'preact'
import { tellNikCount } from '../../../../platform/lib/formats/table/table-reading.ts'

export const MATCH_PATH = '/petugas/bnba/cocokkan'
/** A longer list is answered only as a file, which needs the passkey. */
export const MOST_ON_PAGE = 600

const TONES: Readonly<Record<Certainty, Tone>> = {
  cocok: 'good',
  mungkin: 'warn',
  ragu: 'warn',
  tidak_ditemukan: 'info',
  tidak_terbaca: 'bad',
}

const KINDS: Readonly<Record<Certainty, ResultKind>> = {
  cocok: 'ikut',
  mungkin: 'dilihat',
  ragu: 'dilihat',
  tidak_ditemukan: 'ikut',
  tidak_terbaca: 'keluar',
}

export function showUpload({ actor }: Act, { wilayah }: OfficeDeps, again?: Sent): Shown {
  const title = say('cocok.judul')
  const errors = errorsOf(again?.verdicts ?? [])
  const regencies = listKabkota(actor, wilayah).map(({ kode, nama }) => ({ value: kode, text: nama }))
  const { asal_daftar } = UPLOAD_FIELDS
  const properties = { asal_daftar, ...(regencies.length > 1 && { kode_kabkota: Type.String() }) }
  const form = { body: again?.body ?? {}, errors, choices: { kode_kabkota: regencies } }
  const body = (
    <>
      <h1>{title}</h1>
      {again && <Again sent={again} errors={errors} />}
      <p>{say('cocok.pengantar')}</p>
      <form method="post" action={MATCH_PATH} enctype="multipart/form-data" class="card">
        <div class="field">
          <label for="berkas">{say('cocok.berkas')}</label>
          <span class="hint" id="berkas-petunjuk">
            {say('cocok.berkas.petunjuk', { jumlah: LIMITS.matchRows })}
          </span>
          <input
            type="file"
            id="berkas"
            name="berkas"
            accept={TABLE_FILES}
            aria-describedby="berkas-petunjuk"
            required
          />
        </div>
        <Fields properties={properties} at="" form={form} />
        <p class="hint">{say('cocok.dicatat')}</p>
        <button class="send">{say('cocok.tombol')}</button>
      </form>
    </>
  )
  return { title, body }
}

/** The list in its own order, and the answer beside each row. The file has its other columns: here they would push the answer out of sight. */
export function showMatches(act: Act, upload: Upload, checked: readonly Checked[], aid: AidBasis): Shown {
  const title = say('cocok.hasil')
  const counts = Map.groupBy(checked, ({ kepastian }) => kepastian)
  const body = (
    <>
      <ListSheet title={title} list={upload.list} carried={carryUpload(upload)} checked={checked}>
        <p class="row" role="status">
          {CERTAINTIES.map((one) => (
            <span class={`tag ${TONES[one]}`}>
              {say(`cocok.kepastian.${one}`)}: {counts.get(one)?.length ?? 0}
            </span>
          ))}
        </p>
      </ListSheet>
      <Notes upload={upload} />
      <FileForm act={act} upload={upload} />
      <AidNote basis={aid} now={act.now} />
      <MatchTable list={upload.list} checked={checked} />
    </>
  )
  return { title, body }
}

function MatchTable({ list: { headings, used }, checked }: { list: OtherList; checked: readonly Checked[] }) {
  const title = say('cocok.orang', { jumlah: checked.length })
  const columns = [
    ...used.map((n) => headings[n] || say('cocok.kolom_ke', { nomor: n + 1 })),
    ...sayHeadings(),
  ]
  return (
    <section class="card slide cocok" tabIndex={0} aria-label={title}>
      <h2>{title}</h2>
      <table class="stack">
        <thead>
          <tr>
            {columns.map((name) => (
              <th scope="col" lang={langOf(name)}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {checked.map((one) => (
            <MatchRow one={one} used={used} columns={columns} />
          ))}
        </tbody>
      </table>
    </section>
  )
}

function MatchRow({
  one,
  used,
  columns,
}: {
  one: Checked
  used: readonly number[]
  columns: readonly string[]
}) {
  const [tag = '', who = '', ...answers] = formatAnswer(one)
  const [only, other] = one.orang
  const cells = [
    ...used.map((n) => <Marked text={one.sel[n] ?? ''} />),
    <span class={`tag ${TONES[one.kepastian]}`}>{tag}</span>,
    <CellText cell={only && !other ? { text: who, href: familyHref(only.individu_id) } : who} />,
    ...answers.map((text) => <Marked text={text} />),
  ]
  return (
    <tr>
      {cells.map((cell, n) => (
        <td data-kolom={columns[n]}>{cell}</td>
      ))}
    </tr>
  )
}

/** No count of matches either: it would answer about anybody, hidden among filler rows, without a record. */
export function showTooLong(act: Act, upload: Upload): Shown {
  const title = say('cocok.judul')
  const values = { jumlah: upload.list.rows.length, batas: MOST_ON_PAGE }
  const body = (
    <>
      <ListSheet title={title} list={upload.list} carried={carryUpload(upload)}>
        <p role="status">
          {say(mayTake(act.actor) ? 'cocok.panjang' : 'cocok.panjang_tanpa_berkas', values)}
        </p>
      </ListSheet>
      <FileForm act={act} upload={upload} />
      <Notes upload={upload} />
    </>
  )
  return { title, body }
}

/** A list in which no column is known as the name or the NIK. `carried`: its form, with the file in base64. */
export function showChooser(list: OtherList, carried: Readonly<Record<string, string>>): Shown {
  const title = say('cocok.judul')
  const body = (
    <ListSheet title={title} list={list} carried={carried}>
      <p class="note warn" role="status">
        {say('cocok.tunjuk')}
      </p>
    </ListSheet>
  )
  return { title, body }
}

interface SheetProps {
  title: string
  list: OtherList
  carried: Readonly<Record<string, string>>
  /** For each of the list's rows. */
  checked?: readonly Checked[]
  children: ComponentChildren
}

function ListSheet({ title, list, carried, checked = [], children }: SheetProps) {
  const { window, reading, rows } = list
  const others = Object.entries(carried).filter(
    ([name]) => !name.startsWith('kolom.') && name !== NEXT_VIEW && name !== SHOWN_VIEW,
  )
  const byNumber = new Map(checked.map(({ kepastian }, at) => [rows[at]?.number, kepastian]))
  for (const row of window.rows) {
    const kepastian = row.fate === 'isi' && byNumber.get(row.number)
    if (kepastian) row.result = { kind: KINDS[kepastian], text: say(`cocok.kepastian.${kepastian}`) }
  }
  return (
    <form method="post" action={MATCH_PATH} enctype="multipart/form-data" autocomplete="off">
      <SheetHead name={title} note={<a href={MATCH_PATH}>{say('cocok.lagi')}</a>} />
      {children}
      <SentAgain body={Object.fromEntries(others)} />
      <SheetForm sheet={{ ...reading, fields: [], page: window.toPage(), checks: checkNumbers(list) }} />
    </form>
  )
}

/** Nothing is stored here, so a number that is not read holds no row. */
function checkNumbers({ leftOut: { nik } }: OtherList): SheetCheck[] {
  const text = tellNikCount(nik).join(' ')
  return text ? [{ state: nik.inColumns + nik.inRows > 0 ? 'perhatikan' : 'lulus', text }] : []
}

function Notes({ upload }: { upload: Upload }) {
  return (
    <section class="card">
      <h2>{say('cocok.dibaca')}</h2>
      {sayNotes(upload).map((text) => (
        <p lang={langOf(text)}>{text}</p>
      ))}
    </section>
  )
}

function FileForm({ act, upload }: { act: Act; upload: Upload }) {
  if (!mayTake(act.actor)) return null
  return (
    <form method="post" action={MATCH_PATH} enctype="multipart/form-data" class="row">
      {Object.entries(carryUpload(upload)).map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      {['xlsx', 'csv'].map((bentuk) => (
        <button class="button" name="bentuk" value={bentuk}>
          {say('cocok.unduh', { bentuk: bentuk.toUpperCase() })}
        </button>
      ))}
    </form>
  )
}
