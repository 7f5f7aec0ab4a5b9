import type { VNode } from 'preact'
import type { Act } from '../../../platform/audit/act.ts'
import type { FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import { payoutAddress } from '../export-tahap.ts'
import type { State } from '../own-anggaran.ts'
import { LONGEST_COLLECTOR } from '../record-tunai.ts'
import { firstMonthOf, formatSpan, listNumbers, type Span } from '../joint-rounds.ts'
import { programAddress } from '../../program/public.ts'
import { type FormBody, sayFault } from '../../../core/perkara/office/form-state.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { Sections } from '../../../core/perkara/sections.tsx'
import { NameList, NameText } from './name-list.tsx'
import { formatHandOut } from '../divide-lines.ts'
import { findTickLists, readTicks, type TickRow, type TicksAsked } from './read-ticks.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

/** A form that came back. Its errors are by `tanggal_serah`, by a row's key, or by `serah` for all rows. */
export interface Typed {
  body: FormBody
  errors?: FieldFaults
}

/** A round's cash or goods: who is still to be ticked off, and who has been. The officer first chooses a hand-out, and in a regency a village. */
export async function showTicks(
  act: Act,
  deps: PageDeps,
  { state, dari, tahap }: Span & { state: State },
  asked: TicksAsked,
  typed?: Typed,
): Promise<Shown> {
  const { program, periode, desa, daftar } = asked
  const { anggaran } = state
  const title = say(asked.ralat ? 'salur.ralat_judul' : 'recordTunai')
  const { handOut, choice } = await findTickLists(act, deps, state, { ...asked, dari, tahap })
  const place = daftar ? say('salur.daftar_khusus') : desa && deps.wilayah.nama(desa)
  const body = (
    <div class="month">
      <a href={programAddress(program, { periode })}>
        ‹ <Marked text={anggaran.nama} />
      </a>
      <h1>{title}</h1>
      <p class="dim">
        <Marked
          text={[
            formatSpan(anggaran, { dari, tahap }),
            handOut && formatHandOut(handOut),
            anggaran.barang,
            place,
          ]
            .filter(Boolean)
            .join(' · ')}
        />
      </p>
      {choice ? (
        <>
          {typed?.errors && <Errors errors={typed.errors} rows={[]} />}
          <Sections sections={[choice]} />
        </>
      ) : (
        await showRows(act, { state, dari, tahap }, asked, typed)
      )}
      {dari < tahap && (
        <p class="links">
          {listNumbers({ dari, tahap }).map((nomor) => (
            <a href={payoutAddress({ program, daftar, periode: firstMonthOf(anggaran, nomor) }, 'tunai')}>
              {say('salur.hanya', { nomor })}
            </a>
          ))}
        </p>
      )}
    </div>
  )
  return { title, body, status: typed?.errors && 400 }
}

async function showRows(
  act: Act,
  { state, dari, tahap }: Span & { state: State },
  asked: TicksAsked,
  typed: Typed | undefined,
): Promise<VNode> {
  const { open, done, hasMore, isPrinted } = await readTicks(act, state, { dari, tahap }, asked)
  const wrong = asked.ralat ? (open[0] ?? null) : undefined
  if (wrong === null) throw new Problem('halaman.tidak_ada')
  const sent: FormBody = typed?.body ?? {
    peristiwa_id: uuid7(act.now),
    tanggal_serah: wrong?.tanggal ?? todayOf(act),
    serah: wrong ? open.map(({ key }) => key) : [],
    ...(wrong?.collector && { [`pengambil.${wrong.key}`]: wrong.collector }),
  }
  const body = (typed ? sent['semua'] : asked.semua) ? tickAll(sent, open) : sent
  return (
    <>
      {typed?.errors && <Errors errors={typed.errors} rows={open} />}
      {open.length > 0 ? (
        <TickForm rows={open} typed={{ body, errors: typed?.errors ?? {} }} isCorrection={Boolean(wrong)} />
      ) : (
        <p class="note">{say('salur.tanpa_sisa')}</p>
      )}
      <NameList title={say('salur.sudah')} names={done} />
      <p class="links">
        {hasMore && (
          <a href={payoutAddress(asked, 'tunai', { halaman: String(Number(asked.halaman ?? 1) + 1) })}>
            {say('anggaran.berikutnya')}
          </a>
        )}
        {!wrong && open.length + done.length > 0 && (
          <a href={payoutAddress(asked, 'tanda-terima.pdf')}>
            {say(isPrinted ? 'salur.salinan_daftar' : 'salur.cetak_ini')}
          </a>
        )}
      </p>
    </>
  )
}

/** Keeps what was typed, and passes over those who are marked as absent. */
function tickAll(body: FormBody, rows: readonly TickRow[]): FormBody {
  const has = (name: string, key: string): boolean => [body[name] ?? []].flat().includes(key)
  const ticked = rows.filter(({ key, isUsual }) => !has('tidak', key) && (isUsual || has('serah', key)))
  return { ...body, serah: ticked.map(({ key }) => key) }
}

function Errors({ errors, rows }: { errors: FieldFaults; rows: readonly TickRow[] }): VNode {
  return (
    <div class="card problem" role="alert">
      <p>{say('salur.belum_disimpan')}</p>
      {Object.entries(errors).map(([name, fault]) => {
        const place = name === 'tanggal_serah' ? say(name) : rows.find(({ key }) => key === name)?.nama
        return (
          <p>
            <Marked text={[place, sayFault(fault)].filter(Boolean).join(': ')} />
          </p>
        )
      })}
    </div>
  )
}

function TickForm(props: { rows: readonly TickRow[]; typed: Typed; isCorrection: boolean }): VNode {
  const { rows, typed, isCorrection } = props
  const { peristiwa_id, tanggal_serah, sebelum_dibuka } = typed.body
  return (
    <form method="post" class="card ticks">
      <input type="hidden" name="peristiwa_id" value={String(peristiwa_id)} />
      {/* Enter presses a form's first button, which must not tick everybody */}
      <div hidden>
        <button>{say('recordTunai')}</button>
      </div>
      <fieldset class="field">
        <legend>{say(isCorrection ? 'salur.yang_benar' : 'salur.siapa')}</legend>
        <span class="hint">{say(isCorrection ? 'salur.yang_benar.petunjuk' : 'salur.siapa.petunjuk')}</span>
        {!isCorrection && rows.some(({ isUsual }) => isUsual) && (
          <p>
            <button class="button quiet" name="semua" value="ya">
              {say('tandai_semua')}
            </button>
          </p>
        )}
        {!isCorrection && rows.some(({ isReported }) => isReported) && (
          <p class="note">{say('salur.dilaporkan_pergi')}</p>
        )}
        <ul class="named">
          {rows.map((row) => (
            <Row row={row} typed={typed} isOpen={isCorrection} />
          ))}
        </ul>
      </fieldset>
      <label class="pilih">
        <input type="checkbox" name="sebelum_dibuka" value="ya" checked={sebelum_dibuka === 'ya'} />{' '}
        {say('sebelum_dibuka')}
      </label>
      <div class="in-sight">
        <div>
          <label for="tanggal_serah">{say('tanggal_serah')}</label>
          <input type="date" id="tanggal_serah" name="tanggal_serah" value={String(tanggal_serah ?? '')} />
        </div>
        <button class="send">{say(isCorrection ? 'salur.simpan_ralat' : 'recordTunai')}</button>
      </div>
    </form>
  )
}

function Row({ row, typed, isOpen }: { row: TickRow; typed: Typed; isOpen: boolean }): VNode {
  const { key } = row
  const has = (name: string): boolean => [typed.body[name] ?? []].flat().includes(key)
  const [field, error] = [`pengambil.${key}`, typed.errors?.[key]]
  const collector = String(typed.body[field] ?? '')
  return (
    <li>
      <label class="pilih">
        <input type="checkbox" name="serah" value={key} checked={has('serah')} data-lawan="tidak" />{' '}
        <NameText {...row} />
      </label>
      {error && <strong class="galat">{sayFault(error)}</strong>}
      <details open={isOpen || has('tidak') || collector !== ''}>
        <summary>{say('salur.lain')}</summary>
        <label class="pilih">
          <input type="checkbox" name="tidak" value={key} checked={has('tidak')} data-lawan="serah" />{' '}
          {say('hasil_tunai.tidak_diambil')}
        </label>
        <label for={field}>{say('nama_pengambil')}</label>
        <input type="text" id={field} name={field} value={collector} maxLength={LONGEST_COLLECTOR} />
      </details>
    </li>
  )
}
