import type { FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import { isOpenQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { langOf, say } from '../../../platform/lib/language.ts'
import { SheetForm, SheetHead } from '../../../platform/web/sheet/sheet-form.tsx'
import type { Actor } from '../../../platform/db/transaction.ts'
import { type Reading, findOtherKind } from '../../../core/table/table-reading.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { STORED_NAME } from '../../../core/table/read-table.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { mayImport, mayTake, PAYMENTS_FORM } from '../../../intake/impor/public.ts'
import { recordPembayaran } from '../../../benefits/pembayaran/public.ts'
import { TableFaults } from './table-faults.tsx'
import type { Sent } from '../../../core/perkara/office/form-state.ts'
import { tellAct } from './button-words.ts'
import { SentAgain, type Told } from './sign-page.tsx'
import type { Sheet } from '../../../platform/lib/formats/table/sheet.ts'
import { carryTableForm, type TableForm } from './table-answers.ts'
import type { Section } from '../../../core/perkara/look.ts'

interface TablePageProps extends Told {
  tindakan: string
  actor: Actor
  /** The name of the stored file, or a typed table. */
  file: string
  form: TableForm
  reading: Reading
  sheet: Sheet
  /** The rows can be stored as they are shown. */
  isReady: boolean
  /** Why they can't be stored, apart from open questions. */
  refused: { sent: Sent; errors: FieldFaults } | null
}

/** A sent table before anything is stored: the sheet with each row's result, and what the act says beyond it. */
export function showTable(props: TablePageProps): Shown {
  const { tindakan, form, reading, sheet, rows, list, isReady, refused } = props
  const { layout, questions } = reading
  const hasOpen = questions.some(isOpenQuestion)
  const isChanged = form.isChanged && form.wish === null && form.faults.length === 0
  const isWhole = sheet.page.block.isWhole && reading.sheets.length === 1
  const content = (
    <form method="post" enctype="multipart/form-data" autocomplete="off">
      <SheetHead
        name={form.name || say(tindakan)}
        note={`${say('periksa_dulu')}. ${say('tabel.belum_disimpan')}`}
      >
        {isReady && <button class="send">{tellAct(tindakan)}</button>}
      </SheetHead>
      {refused && <TableFaults {...refused} reading={reading} />}
      {form.faults.map(({ text }) => (
        <p role="alert" class="note warn">
          {text}
        </p>
      ))}
      {(hasOpen || (isChanged && isReady)) && (
        <p role="status" class="note warn">
          {say(hasOpen ? 'tabel.jawab_dulu' : 'tabel.berubah')}
        </p>
      )}
      {!isReady && !hasOpen && !refused && (
        <p role="status" class="note warn">
          <a href="#peringatan">{say('tabel.periksa_gagal')}</a>
        </p>
      )}
      <p>
        {rows.map(([name, value]) => (
          <>
            {name}: <strong lang={langOf(value)}>{value}</strong>.{' '}
          </>
        ))}
        {layout &&
          say(reading.isOwnLayout ? 'tabel.susunan_kantor' : 'tabel.susunan', {
            nama: layout.layout.name,
          })}{' '}
        {reading.isOwnLayout && <a href="/petugas/impor/susunan">{say('noun.susunan')}</a>}
      </p>
      <OtherForm {...props} />
      <Sections sections={list.filter(({ lead }) => lead)} />
      <SheetForm sheet={sheet} isSent={isChanged} />
      <Sections
        sections={list.filter(({ lead }) => !lead).flatMap((one) => (isWhole ? shorten(one) : one))}
      />
      <SentAgain body={carryTableForm(form, reading.answers, sheet)} />
      {isReady && <input type="hidden" name="dilihat" value="ya" />}
      <p>
        <button class="button quiet" name="kembali" value="ya">
          {say('tabel.kembali')}
        </button>
      </p>
    </form>
  )
  return { title: say(tindakan), body: content }
}

function shorten(section: Section): Section[] {
  if (section.besideSheet === 'omitted') return []
  return [section.besideSheet ? { ...section, isFolded: true } : section]
}

/** The way for a list that looks like another kind. */
function OtherForm({ reading, actor, file }: TablePageProps) {
  const kind = findOtherKind(reading)
  if (kind === null || reading.answers['semua.daftar']) return null
  const isPayer = kind === 'pembayaran' && recordPembayaran.oleh.some((peran) => peran === actor.peran)
  if (!isPayer && !mayImport(actor) && !mayTake(actor, kind))
    return <p>{say('tabel.jenis.serahkan', { kind })}</p>
  const href = isPayer ? PAYMENTS_FORM + (STORED_NAME.test(file) ? file : '') : `/petugas/impor?isi=${kind}`
  return (
    <p>
      <a href={href}>{say('tabel.jenis.pindah')}</a>
    </p>
  )
}
