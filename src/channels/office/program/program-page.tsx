import { say } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { DAERAH_PAGE } from '../../../benefits/penetapan/public.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import type { Link, Section } from '../../../core/perkara/look.ts'
import { PROGRAM_PAGE, rulesAddress } from '../../../benefits/program/public.ts'
import type { Numbers, ProgramNumber } from '../../../core/aturan/numbers.ts'
import type { Program } from '../../../core/aturan/program.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import type { Frame } from '../frame/frame.tsx'
import { Marked } from '../../../platform/web/in-language.tsx'
import { MenuButton } from '../../../platform/web/office/menu-button.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { Sections } from '../../../core/perkara/sections.tsx'
import { DetailsPart, QuietLink } from './overview-page.tsx'
import type { Details } from './read-details.ts'

/** One programme: who gets it, how much, and by which law. */
export function showRules(props: {
  program: Program
  sections: readonly Section[]
  /** This officer can try other numbers. */
  canDraft: boolean
  back: Link
  /** For a programme that has no other page: its own pages, quota and requests. */
  more?: Details & { links: readonly Link[] }
}): Shown {
  const { program, sections, canDraft, back, more } = props
  const body = (
    <>
      <p>
        <a href={back.href}>
          ‹ <Marked text={back.text} />
        </a>
      </p>
      <PageHeading title={<Marked text={program.nama} />} lead={<Marked text={program.kata} />}>
        {canDraft && (
          <a class="button" href={`${PROGRAM_PAGE}/${program.program}/coba`}>
            {say('program.coba')}
          </a>
        )}
        {more?.links.map(QuietLink)}
        <MenuButton title={say('buku.lainnya')} links={more?.acts ?? []} />
      </PageHeading>
      {more && <DetailsPart {...more} />}
      <p class="dim">{say('program.belum')}</p>
      <Sections sections={sections} />
    </>
  )
  return { title: program.nama, body }
}

interface DraftPageProps {
  frame: Frame
  program: Program
  numbers: readonly ProgramNumber[]
  /** The typed numbers; null when one is out of bounds. */
  chosen: Numbers | null
  /** What differs from the numbers in force, as text for the act. */
  change: string
  /** The first month from which it could count. */
  periode: string
  /** The decided month whose lists can still be corrected; '': none. */
  decided: string
  sections: readonly Section[]
  isFirst: boolean
  /** The regent does not sign in: officers record the decree. */
  isRecorded: boolean
}

/** Other numbers for a programme, whom they would change, and the way to propose them. Nothing is stored here. */
export function showDraft(props: DraftPageProps): Shown {
  const { frame, program, numbers, chosen, change, periode, decided, sections, isFirst } = props
  const title = say('program.coba_judul', { nama: program.nama })
  const proposed = { kode_program: program.program, angka_baru: change }
  const usul = new URLSearchParams({ ...proposed, periode })
  const repair = new URLSearchParams({ ...proposed, periode: decided })
  const body = (
    <>
      <p>
        <a href={rulesAddress(program.program)}>{`‹ ${program.nama}`}</a>
      </p>
      <h1>{title}</h1>
      <p>{say('program.coba_kata')}</p>
      <form class="card">
        {numbers.map(({ nama, arti, nilai, dari, sampai }) => (
          <div class="field">
            <label for={nama}>{arti.charAt(0).toUpperCase() + arti.slice(1)}</label>
            <span class="hint" id={`${nama}-petunjuk`}>
              {say('program.batas', { dari: formatAngka('id', dari), sampai: formatAngka('id', sampai) })}
            </span>
            <input
              {...{ id: nama, name: nama, type: 'text', inputMode: 'numeric' }}
              value={String(chosen?.[nama] ?? nilai)}
              aria-describedby={`${nama}-petunjuk`}
            />
          </div>
        ))}
        <button class="send">{say('program.hitung')}</button>
      </form>
      {chosen === null && (
        <p class="card problem" role="alert">
          {say('galat.angka_baru')}
        </p>
      )}
      {!isFirst && chosen && change === '' && <p role="status">{say('program.sama')}</p>}
      <Sections sections={sections} />
      {change !== '' && <DaerahLinks peran={frame.officer.peran} usul={usul} isRecorded={props.isRecorded} />}
      {change !== '' && frame.officer.peran === 'pusdatin' && (
        <p>
          <a class="button" href={`${PROGRAM_PAGE}/publishProgram?${usul}`}>
            {say('program.usulkan')}
          </a>{' '}
          <a class="button quiet" href={`${PROGRAM_PAGE}/openRancangan?${usul}`}>
            {say('program.tanggapan')}
          </a>{' '}
          <span class="dim">{say('program.usulkan_kata')}</span>
        </p>
      )}
      {change !== '' && frame.officer.peran === 'pusdatin' && decided !== '' && (
        <p>
          <a href={`${PROGRAM_PAGE}/publishProgram?${repair}`}>
            {say('program.perbaiki', { bulan: formatPeriode(decided) })}
          </a>
        </p>
      )}
    </>
  )
  return { title, body }
}

/** How a regency goes on from a draft of its own programme. */
function DaerahLinks({
  peran,
  usul,
  isRecorded,
}: {
  peran: string
  usul: URLSearchParams
  isRecorded: boolean
}) {
  if (peran === 'verifikator')
    return (
      <p>
        <a class="button" href={`${DAERAH_PAGE}/recordAngkaDaerah?${usul}`}>
          {say('recordAngkaDaerah')}
        </a>
      </p>
    )
  if (peran !== 'kepala_opd') return null
  return (
    <p>
      {!isRecorded && (
        <a class="button" href={`${DAERAH_PAGE}/publishDaerah?${usul}`}>
          {say('program.usulkan_bupati')}
        </a>
      )}{' '}
      <a class={isRecorded ? 'button' : 'button quiet'} href={`${PROGRAM_PAGE}/openRancangan?${usul}`}>
        {say('program.tanggapan')}
      </a>{' '}
      {isRecorded && <span class="dim">{say('program.catat_kata')}</span>}
    </p>
  )
}
