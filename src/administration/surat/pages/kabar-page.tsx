import type { VNode } from 'preact'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { langOf, say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { daysUntil, formatDay, formatMinute } from '../../../core/periode/clock.ts'
import { CellText, Sections } from '../../../core/perkara/sections.tsx'
import { KARTU_PAGE } from '../kartu/kartu-address.ts'
import type { Letter } from '../arrange-letters.ts'
import type { Cetakan } from '../cetakan-store.ts'
import { KABAR_PAGE, KABAR_PDF, lettersHref } from '../kabar-address.ts'
import type { Carrying } from '../letter-needs.ts'
import { type Delivery, formatAddressee, formatCetakan, formatSubjects } from '../look-kabar.ts'
import type { OfficeStack } from '../office-stack.ts'
import { MOST_LETTERS } from '../surat.ts'
import { LETTER_DAYS } from '../waiting.ts'

interface Props {
  /** The print that is shown: one of `prints`, or the next one. */
  cetakan_id: string
  /** Only this village's letters are shown and recorded. */
  kode_desa: string | undefined
  isVillage: boolean
  letters: readonly Letter[]
  /** By letter. */
  carrying: ReadonlyMap<string, Carrying>
  prints: readonly Cetakan[]
  /** With the id of its next print. */
  stack: OfficeStack & { cetakan_id: string }
  /** False when it is known that all letters are printed. */
  hasUnprinted: boolean
  deliveries: readonly Delivery[]
  hasVillages: boolean
  /** This officer also prints the households' cards. */
  hasKartu: boolean
  peristiwa_id: string
  now: Date
}

/** The letters of one print: print them, carry them, and record them at once. */
export function KabarPage(props: Props): VNode {
  const { letters, prints, deliveries, stack } = props
  const hasStack = stack.jumlah + stack.prints.length > 0
  const elsewhere = sumBy(prints, (one) => (one.cetakan_id === props.cetakan_id ? 0 : one.jumlah))
  const recorded = deliveries.map(({ diserahkan_id, sampai_pada, jumlah }) => [
    formatMinute(sampai_pada),
    say('surat_jumlah', { jumlah }),
    { text: say('undoHandKabar'), href: `${KABAR_PAGE}/undoHandKabar?diserahkan_id=${diserahkan_id}` },
  ])
  return (
    <>
      <div class="row">
        <h1>{say('noun.kabar')}</h1>
        {props.hasKartu && <a href={KARTU_PAGE}>{say('menu.kartu')}</a>}
      </div>
      {hasStack && <Stack {...stack} />}
      {elsewhere > 0 && <p>{say('surat_cetakan_lain', { jumlah: elsewhere })}</p>}
      {prints.length > 0 && <Prints {...props} />}
      {letters.length === 0 ? !hasStack && <p>{say('surat_habis')}</p> : <PrintForm {...props} />}
      {recorded.length > 0 && <Sections sections={[{ title: say('surat_sudah_dicatat'), rows: recorded }]} />}
    </>
  )
}

function Stack({ jumlah, villages, prints, cetakan_id }: Props['stack']): VNode {
  const href = `${KABAR_PDF}?untuk=desa&cetakan=`
  return (
    <section class="card">
      <h2>{say('surat_dinas.judul')}</h2>
      <p>{say('surat_dinas.petunjuk')}</p>
      {jumlah > 0 && (
        <p>
          <a class="button" href={href + cetakan_id}>
            {say('surat_dinas.cetak', { jumlah: Math.min(jumlah, MOST_LETTERS) })}
          </a>
        </p>
      )}
      {jumlah > 0 && (
        <ul>
          {villages.map((one) => (
            <li>
              <span lang="id">{one.desa}</span>: {say('surat_jumlah', { jumlah: one.jumlah })}
            </li>
          ))}
        </ul>
      )}
      {jumlah > MOST_LETTERS && <p class="dim">{say('surat_dinas.lebih')}</p>}
      {prints.map((one) => (
        <p>
          <a href={href + one.cetakan_id}>
            {say('surat_dinas.lagi', { kapan: formatMinute(one.dicetak_pada) })}
          </a>
        </p>
      ))}
    </section>
  )
}

function Prints({ prints, cetakan_id, kode_desa, hasUnprinted }: Props): VNode {
  const isNew = prints.every((one) => one.cetakan_id !== cetakan_id)
  return (
    <ul class="chips">
      {hasUnprinted && (
        <li>
          <a href={lettersHref(KABAR_PAGE, null, kode_desa)} aria-current={isNew ? 'true' : undefined}>
            {say('surat_belum_dicetak')}
          </a>
        </li>
      )}
      {prints.map((one) => (
        <li>
          <a
            href={lettersHref(KABAR_PAGE, one.cetakan_id, kode_desa)}
            aria-current={one.cetakan_id === cetakan_id ? 'true' : undefined}
          >
            {formatCetakan(one)}
          </a>
        </li>
      ))}
    </ul>
  )
}

function PrintForm(props: Props): VNode {
  const { cetakan_id, kode_desa, letters, prints, peristiwa_id } = props
  const isNew = prints.every((one) => one.cetakan_id !== cetakan_id)
  const jumlah = letters.length
  const closed = letters.filter(
    ({ notices }) => props.isVillage && notices.every(({ isShut }) => isShut),
  ).length
  return (
    <form method="post" action={`${KABAR_PAGE}/handCetakan`} class="card">
      <input type="hidden" name="peristiwa_id" value={peristiwa_id} />
      <input type="hidden" name="cetakan_id" value={cetakan_id} />
      {kode_desa && <input type="hidden" name="kode_desa" value={kode_desa} />}
      <Villages {...props} />
      {props.isVillage && letters.some(({ notices }) => notices.some(({ isShut }) => isShut)) && (
        <p>{say('surat_dinas.dicetak')}</p>
      )}
      <p>
        <a class={isNew ? 'button' : undefined} href={lettersHref(KABAR_PDF, cetakan_id, kode_desa)}>
          {closed === jumlah
            ? say('cetak_daftar_antar')
            : say(isNew ? 'cetak_surat' : 'cetak_surat_lagi', { jumlah })}
        </a>
      </p>
      {isNew && jumlah === MOST_LETTERS && <p class="dim">{say('surat_lebih', { jumlah })}</p>}
      <table class="stack">
        <thead>
          <tr>
            {['untuk_siapa', 'alamat_surat', 'isi', 'serahkan', 'belum_sampai'].map((key) => (
              <th scope="col">{say(`kolom.${key}`)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {letters.map((letter) => (
            <Row {...props} letter={letter} />
          ))}
        </tbody>
      </table>
      <p class="dim">{say('belum_sampai.petunjuk')}</p>
      <button class="send">{say('handCetakan')}</button>
    </form>
  )
}

/** Each village's delivery can be recorded by itself. */
function Villages({ letters, cetakan_id, kode_desa }: Props): VNode | null {
  const names = new Map(
    letters.filter(({ first }) => first.isOpen).map(({ first }) => [first.kode_desa, first.desa]),
  )
  if (kode_desa) return <h2 lang="id">{names.get(kode_desa) || kode_desa}</h2>
  if (names.size < 2) return null
  return (
    <ul class="chips" lang="id">
      {[...names].map(([kode, desa]) => (
        <li>
          <a href={lettersHref(KABAR_PAGE, letters[0]?.first.isPrinted ? cetakan_id : null, kode)}>{desa}</a>
        </li>
      ))}
    </ul>
  )
}

function Row({ letter, carrying, hasVillages, now }: { letter: Letter } & Props): VNode {
  const { first, alamat, surat_id, notices } = letter
  const text = formatAddressee(letter)
  const place = [alamat, hasVillages && letter.hasAddress && first.desa].filter(Boolean).join(', ')
  const people = new Set(notices.map((one) => one.individu_id)).size
  const href = hrefOf(first)
  const own = carrying.get(surat_id)
  return (
    <tr>
      <td>
        <CellText cell={href ? { text, href } : text} />
        {!first.isDead && !own?.hasReceiver && (first.isPrivate || !first.isOpen) && (
          <span class="hint">{say('surat_pribadi')}</span>
        )}
        {people > 1 && <span class="hint">{say('surat_orang', { jumlah: people })}</span>}
        {own && <Instructions {...own} surat_id={surat_id} nama={text} />}
      </td>
      <td lang={langOf(place)}>{place}</td>
      <td lang="id">{formatSubjects(letter)}</td>
      <td data-kolom={say('kolom.serahkan')}>
        <CellText cell={formatDue(letter, now)} />
      </td>
      <td data-kolom={say('kolom.belum_sampai')}>
        <input
          type="checkbox"
          name="belum_sampai"
          value={surat_id}
          aria-label={`${say('kolom.belum_sampai')}: ${text}`}
        />
      </td>
    </tr>
  )
}

function Instructions({
  instructions,
  isReadAloud,
  surat_id,
  nama,
}: Carrying & { surat_id: string; nama: string }): VNode {
  return (
    <>
      {instructions.map((one) => (
        <div lang={langOf(one)}>
          <strong>{one}</strong>
        </div>
      ))}
      {isReadAloud && (
        <label>
          <input
            type="checkbox"
            name="sudah_dibacakan"
            value={surat_id}
            aria-label={`${say('sudah_dibacakan')}: ${nama}`}
          />{' '}
          {say('sudah_dibacakan')}
        </label>
      )}
    </>
  )
}

/** A sealed person's letter has no address, so whoever brings it needs her page. */
function hrefOf({ perkara_id, individu_id, nama_lengkap }: Letter['first']): string | undefined {
  if (perkara_id !== null) return `/petugas/kasus/${perkara_id}`
  return nama_lengkap === null ? familyHref(individu_id) : undefined
}

function formatDue({ notices }: Letter, now: Date): Cell {
  const oldest = Math.min(...notices.map(({ waitsSince }) => waitsSince.getTime()))
  const due = new Date(oldest + LETTER_DAYS * DAY_MS)
  const left = daysUntil(now, due)
  if (left >= 0) return formatDay(due)
  return { text: `${formatDay(due)} `, tag: say('terlambat', { hari: -left }), tone: 'warn' }
}
