import { say } from '../../../platform/lib/language.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { type Fault, isAsked, tellAnswer } from '../../../fieldwork/kiriman/instrumen/check-answers.ts'
import type { NewTugas } from '../../../fieldwork/kiriman/tugas/describe-families.ts'
import {
  type Blok,
  type Jawaban,
  MEMBER_NIK,
  type Pilihan,
  type Soal,
} from '../../../fieldwork/kiriman/instrumen/instrumen.ts'
import { FACT_QUESTIONS, SENDER_QUESTION } from '../../../fieldwork/kiriman/instrumen/instrumen-anggota.ts'
import { NONE, rowsOf, type Typed, typedTexts } from '../../../fieldwork/kiriman/instrumen/read-form.ts'
import { Saved, Whereabouts } from './route-page.tsx'
import { listYesNo } from './sheet.tsx'
import { PlaceButton } from '../../office/forms/place-button.tsx'
import { NO_ANSWERS } from '../../../core/penduduk/dtsen-codes.ts'

export interface VisitPageProps {
  /** Undefined when the form comes back and its task waits no longer. */
  tugas: NewTugas | undefined
  blocks: readonly Blok[]
  typed: Typed
  faults: readonly Fault[]
  /** Whose each of its cases is. */
  names: ReadonlyMap<string, string | null>
  /** The visit that was saved just before. */
  previous?: string | undefined
}

type Form = Pick<VisitPageProps, 'tugas' | 'typed' | 'faults'>

/** Blocks that nobody has to answer are folded, so that the page stays short on a telephone. */
const FOLDED = ['rumah', 'aset', 'dtsen_rumah', 'letak']

export function showVisit({ blocks, previous, names, ...form }: VisitPageProps): Shown {
  const { tugas, typed, faults } = form
  const isVisit = tugas?.sasaran.tujuan === 'kunjungan'
  const title = tugas?.judul ?? say('rute.catat')
  const body = (
    <>
      <div class="visit">
        {isVisit && <a href="/petugas/rute">{`‹ ${say('rute')}`}</a>}
        {previous !== undefined && <Saved terima_id={previous} />}
        <h1>{title}</h1>
        {tugas && <Whereabouts tugas={tugas} />}
        {faults.length > 0 && <Faults blocks={blocks} faults={faults} />}
        <form method="post" class="card">
          {['kiriman_id', 'versi', 'sasaran', ...('mengganti' in typed ? ['mengganti'] : [])].map((name) => (
            <input type="hidden" name={name} value={typedTexts(typed, name)[0]} />
          ))}
          <div class="field">
            <label for="tanggal">Tanggal</label>
            <Said name="tanggal" form={form} />
            <input id="tanggal" name="tanggal" type="date" value={typedTexts(typed, 'tanggal')[0]} required />
          </div>
          {blocks.map((blok) => {
            if (blok.isDtsen && tugas?.isWithoutDtsen) return null
            const isFolded = blok.isForSome || blok.isDtsen
            const Part = !blok.tiap_anggota ? Block : blok.siapa ? Who : isFolded ? Some : Members
            return <Part blok={blok} form={form} />
          })}
          {isVisit && (
            <button class="send" name="lanjut" value="ya">
              Catat, lalu keluarga berikutnya
            </button>
          )}{' '}
          <button class={isVisit ? 'plain' : 'send'}>Catat kunjungan ini</button>
          {blocks.some(({ nama }) => nama === 'foto') && <p class="hint">Foto ditambahkan sesudah ini.</p>}
        </form>
        <p class="row">
          {tugas?.sasaran.perkara?.map(({ perkara_id }) => (
            <a href={`/petugas/kasus/${perkara_id}`} target="_blank" rel="noopener">
              {`Usulan ${names.get(perkara_id) ?? kodeOf(perkara_id)} (tab baru)`}
            </a>
          ))}
        </p>
      </div>
    </>
  )
  return { title: faults.length > 0 ? `Belum tersimpan: ${title}` : title, body }
}

function Faults({ blocks, faults }: Pick<VisitPageProps, 'blocks' | 'faults'>) {
  const questions = blocks.flatMap(({ soal }) => soal)
  const nameOf = (tempat: string) =>
    questions.find(({ nama }) => nama === tempat.split('.').at(-1))?.teks ??
    (tempat === 'tanggal' ? 'Tanggal' : 'Orang')
  return (
    <div class="card problem" role="alert">
      <strong>Belum tersimpan. Isian Anda masih ada di bawah.</strong>
      <ul>
        {faults.map(({ tempat, pesan }) => (
          <li>
            <a href={`#${tempat}`}>{`${nameOf(tempat)}: ${pesan}`}</a>
          </li>
        ))}
      </ul>
    </div>
  )
}

function Block({ blok, form }: { blok: Blok; form: Form }) {
  const asked = blok.soal.filter(({ jenis }) => jenis !== 'foto')
  if (asked.length === 0) return null
  const fields = asked.map((soal) => <Field soal={soal} at="" known={form.tugas?.awal ?? {}} form={form} />)
  if (!FOLDED.includes(blok.nama))
    return (
      <fieldset class="part">
        <legend>{blok.judul}</legend>
        {fields}
      </fieldset>
    )
  return (
    <details class="part" open={asked.some(({ nama }) => typedTexts(form.typed, nama).length > 0)}>
      <summary>{blok.judul}</summary>
      {fields}
      {blok.isDtsen && (
        <datalist id={NO_ANSWER_LIST}>
          {Object.keys(NO_ANSWERS).map((value) => (
            <option value={value} />
          ))}
        </datalist>
      )}
    </details>
  )
}

function Members({ blok, form }: { blok: Blok; form: Form }) {
  const idOf = (row: number) => typedTexts(form.typed, `anggota.${row}.individu_id`)[0]
  const rows = rowsOf(form.typed)
  const fresh = rows.filter((row) => idOf(row) === undefined)
  const added = fresh.map((row) => (
    <div class="baris">
      {blok.soal
        .filter((soal) => mayBeAsked(blok, soal, {}))
        .map((soal) => (
          <Field soal={soal} at={`anggota.${row}.`} known={{}} form={form} />
        ))}
    </div>
  ))
  return (
    <fieldset class="part" id="anggota">
      <legend>{blok.judul}</legend>
      <SharedOptions blok={blok} />
      {rows.map((row) => {
        const individu_id = idOf(row)
        return (
          individu_id && <Member blok={blok} at={`anggota.${row}.`} individu_id={individu_id} form={form} />
        )
      })}
      {fresh.length === rows.length ? (
        added
      ) : (
        <details open={fresh.some((row) => isTouched(form, `anggota.${row}.`))}>
          <summary>Ada anggota yang belum tercatat</summary>
          {added}
        </details>
      )}
    </fieldset>
  )
}

/** Left unanswered, these cost her aid or her privacy. */
const PRESSING: readonly Soal[] = [FACT_QUESTIONS.tanggal_lahir, SENDER_QUESTION]

/** One line for a member, which opens when something has changed or a question is pressing. */
function Member({
  blok,
  at,
  individu_id,
  form,
}: {
  blok: Blok
  at: string
  individu_id: string
  form: Form
}) {
  const known = form.tugas?.anggota.find((one) => one.individu_id === individu_id)
  const { keberadaan: _there, ...facts } = known?.awal ?? {}
  const said = blok.soal.flatMap((soal) => {
    const nilai = facts[soal.nama]
    return nilai === undefined ? [] : [(soal.nama === 'kelas' ? 'kelas ' : '') + tellAnswer(soal, nilai)]
  })
  const asked = blok.soal.filter(
    (soal) => mayBeAsked(blok, soal, { individu_id }) && !known?.lewati?.includes(soal.nama),
  )
  const missing = known && asked.includes(MEMBER_NIK) && 'NIK belum tercatat'
  return (
    <details open={isTouched(form, at) || asked.some((soal) => PRESSING.includes(soal))}>
      <summary>
        {known?.nama ?? kodeOf(individu_id)}{' '}
        <span class="dim">
          {['tinggal bersama', known?.keterangan, ...said, missing].filter(Boolean).join(', ')}
        </span>
      </summary>
      <input type="hidden" name={`${at}individu_id`} value={individu_id} />
      {asked.map((soal) => (
        <Field soal={soal} at={at} known={facts} form={form} />
      ))}
    </details>
  )
}

/** Folded, with a line for each known member, which is open for whoever has an answer. */
function Some({ blok, form }: { blok: Blok; form: Form }) {
  const people = rowsOf(form.typed).flatMap((row) => {
    const at = `anggota.${row}.`
    const [id] = typedTexts(form.typed, `${at}individu_id`)
    const {
      nama,
      lewati,
      dtsen = {},
    } = form.tugas?.anggota.find(({ individu_id }) => individu_id === id) ?? {}
    const asked = blok.soal.filter((soal) => !lewati?.includes(soal.nama))
    const isOpen = asked.some((soal) => typedTexts(form.typed, at + soal.nama).length > 0)
    // a newcomer has a line once the page knows their name
    const [typed] = blok.isDtsen ? typedTexts(form.typed, `${at}nama_lengkap`) : []
    const title = id === undefined ? typed : (nama ?? kodeOf(id))
    return title && asked.length > 0 ? [{ at, nama: title, isOpen, asked, dtsen }] : []
  })
  return (
    <details class="part" open={people.some(({ isOpen }) => isOpen)}>
      <summary>{blok.judul}</summary>
      <SharedOptions blok={blok} />
      {people.map(({ at, nama, isOpen, asked, dtsen }) => (
        <details open={isOpen}>
          <summary>{nama}</summary>
          {asked.map((soal) => (
            <Field soal={soal} at={at} known={dtsen} form={form} />
          ))}
        </details>
      ))}
    </details>
  )
}

/** Without a script a question stands there if any answer on the page can lead to it. */
function mayBeAsked(blok: Blok, { jika = {} }: Soal, fixed: Jawaban): boolean {
  return Object.entries(jika).every(([name, wanted]) => {
    const earlier = blok.soal.find(({ nama }) => nama === name)
    const holdsNow = isAsked({ jika: { [name]: wanted } }, fixed)
    return holdsNow || (earlier !== undefined && mayBeAsked(blok, earlier, fixed))
  })
}

/** Each thing that a family may name, folded, with a line for each member. */
function Who({ blok, form }: { blok: Blok; form: Form }) {
  const people = rowsOf(form.typed).map((row, n) => {
    const [id] = typedTexts(form.typed, `anggota.${row}.individu_id`)
    const [typed] = typedTexts(form.typed, `anggota.${row}.nama_lengkap`)
    const known = form.tugas?.anggota.find(({ individu_id }) => individu_id === id)
    const fresh = typed ?? `Anggota baru ke-${n + 1 - (form.tugas?.anggota.length ?? 0)}`
    return { at: `anggota.${row}.`, teks: known?.nama ?? (id ? kodeOf(id) : fresh), lewati: known?.lewati }
  })
  const isOpen = ({ nama }: Soal) =>
    form.faults.some(({ tempat }) => tempat === nama) ||
    people.some(({ at }) => typedTexts(form.typed, at + nama).length > 0)
  return (
    <details class="part" open={blok.soal.some(isOpen)}>
      <summary>{blok.judul}</summary>
      {blok.soal.map((soal) => (
        <details id={soal.nama} open={isOpen(soal)}>
          <summary>{soal.teks}</summary>
          <Said name={soal.nama} form={form} hint={soal.petunjuk ?? ''} />
          {people
            .filter(({ lewati }) => !lewati?.includes(soal.nama))
            .map(({ at, teks }) => (
              // dozens of these: a control inside its label needs no id, which keeps the page light
              <label class="field">
                {teks}
                <Said name={at + soal.nama} form={form} />
                <Control soal={soal} name={at + soal.nama} form={form} isInLabel />
              </label>
            ))}
        </details>
      ))}
    </details>
  )
}

function isTouched({ typed, faults }: Form, at: string): boolean {
  if (faults.some(({ tempat }) => tempat.startsWith(at))) return true
  const names = Object.keys(typed).filter(
    (name) => name.startsWith(at) && ![`${at}individu_id`, `${at}akomodasi`].includes(name),
  )
  return names.some((name) => typedTexts(typed, name).some((text) => text !== 'tinggal'))
}

interface FieldProps {
  soal: Soal
  at: string
  /** What the register has. It is told, and never filled in. */
  known: Jawaban
  form: Form
}

function Field({ soal, at, known, form }: FieldProps) {
  const name = at + soal.nama
  const before = known[soal.nama]
  const hint = [soal.petunjuk, before !== undefined && `Tercatat: ${tellAnswer(soal, before)}.`]
    .filter(Boolean)
    .join(' ')
  const said = <Said name={name} form={form} hint={hint} />
  if (soal.jenis === 'banyak')
    return (
      <fieldset class="field" id={name}>
        <legend>{soal.teks}</legend>
        {said}
        {[...(soal.pilihan ?? []), [NONE, 'Tidak ada satu pun'] as const].map(([nilai, teks]) => (
          <label class="pilih">
            <input
              type="checkbox"
              name={name}
              value={nilai}
              checked={typedTexts(form.typed, name).includes(String(nilai))}
            />{' '}
            {teks}
          </label>
        ))}
      </fieldset>
    )
  // repeated for each member, so it is kept as light as in `Who`
  if (at !== '' && soal.jenis !== 'ya_tidak')
    return (
      <label class="field">
        {soal.teks}
        {said}
        <Control soal={soal} name={name} form={form} isInLabel />
      </label>
    )
  return (
    <div class={soal.jenis === 'ya_tidak' && !soal.kata ? 'field short' : 'field'}>
      <label for={name}>
        {soal.teks}
        {said}
      </label>
      <Control soal={soal} name={name} form={form} />
    </div>
  )
}

function Said({ name, form, hint }: { name: string; form: Form; hint?: string }) {
  const fault = form.faults.find(({ tempat }) => tempat === name)
  return (
    <>
      {hint && <span class="hint">{hint}</span>}
      {fault && <strong class="galat">{fault.pesan}</strong>}
    </>
  )
}

const NO_ANSWER_LIST = 'tanpa-jawaban'
/** Long lists that several rows ask stand once, which keeps the page light. By question. */
const SHARED_LISTS: Readonly<Record<string, string>> = {
  pekerjaan: 'daftar-kerja',
  bidang_kerja: 'bidang',
  bidang_usaha: 'bidang',
}

function SharedOptions({ blok }: { blok: Blok }) {
  const soal = blok.soal.find(({ nama }) => nama in SHARED_LISTS)
  if (!soal) return null
  return (
    <datalist id={SHARED_LISTS[soal.nama]}>
      {soal.pilihan?.map(([, teks]) => (
        <option value={teks} />
      ))}
    </datalist>
  )
}

/** A text that may be longer gets several lines. */
const LINE_CHARACTERS = 200

interface ControlProps {
  soal: Soal
  name: string
  form: Form
  isInLabel?: boolean
}

function Control({ soal, name, form, isInLabel = false }: ControlProps) {
  const [value = ''] = typedTexts(form.typed, name)
  const isWrong = form.faults.some(({ tempat }) => tempat === name)
  const id = isInLabel && !isWrong ? undefined : name
  const same = { id, name, ...(isWrong && { 'aria-invalid': true }) }
  const list = SHARED_LISTS[soal.nama]
  if (list) {
    const [, words = value] = soal.pilihan?.find(([nilai]) => String(nilai) === value) ?? []
    return <input {...same} type="text" list={list} value={words} />
  }
  const options = optionsOf(soal, form, value)
  if (options)
    return (
      <select {...same}>
        <option value="">—</option>
        {options.map(([nilai, teks]) => (
          <option value={nilai} selected={String(nilai) === value}>
            {teks}
          </option>
        ))}
      </select>
    )
  if (soal.mayBeUnknown) return <input {...same} type="text" list={NO_ANSWER_LIST} value={value} />
  if (soal.jenis === 'tanggal') return <input {...same} type="date" value={value} />
  if (soal.jenis === 'angka' || soal.nama.startsWith('nik'))
    return <input {...same} type="text" inputMode="numeric" value={value} />
  if ((soal.batas?.[1] ?? 0) > LINE_CHARACTERS) return <textarea {...same} rows={2} value={value} />
  // the style sheet shows the next row of a list when this one has a name
  const input = (
    <input {...same} type="text" value={value} {...(soal.nama === 'nama_lengkap' && { placeholder: ' ' })} />
  )
  if (soal.jenis !== 'titik') return input
  return (
    <>
      {input}
      <PlaceButton name={name} isExact />
    </>
  )
}

function optionsOf(soal: Soal, { tugas }: Form, value: string): readonly Pilihan[] | undefined {
  const { jenis, pilihan } = soal
  if (jenis === 'desa') return tugas?.desa ?? [[value, value]]
  return jenis === 'ya_tidak' ? listYesNo(soal) : pilihan
}
