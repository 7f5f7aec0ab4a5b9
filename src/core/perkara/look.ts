import type { Card } from './approval/card.ts'
import type { Act } from '../../platform/audit/act.ts'
import type { WilayahList } from '../wilayah/wilayah.ts'
import type { Perkara } from './perkara-store.ts'
import type { OpenWork } from '../work/read-work.ts'

/**
 * What officers see beside a form, as plain data, so that the folders of each subject need no HTML. The `look...`
 * functions are listed in the `feature.ts` of their folder.
 */
export interface Section {
  title: string
  /** Names of the columns. Without them, each row is a name followed by its values. */
  columns?: readonly string[]
  rows: readonly (readonly Cell[])[]
  /**
   * A link below the section: to what can be done with it, or to the same page with newer data, which take longer.
   * `atOnce`: a script loads these by itself.
   */
  next?: { href: string; text: string; atOnce?: boolean }
  /** Only who verifies needs it, such as hashes and seeds: the page shows its title until it is opened. */
  isFolded?: true
  /** Its cells are sentences: on a telephone they stand below each other, however few its columns. */
  isWordy?: true
  /** On a case's page, what it is about: see `Look.needs`. In a file's preview, it stands above the sheet. */
  lead?: Lead
  /** What it says while a case's page folds it. Without one, the page takes its first rows. */
  gist?: string
  /** YYYY-MM-DD: its place in a history. */
  tanggal?: string
  /** It repeats a file's rows. This becomes of it on a page that shows the whole sheet. */
  besideSheet?: 'omitted' | 'folded'
  /** A map above the rows. It says nothing that they do not. */
  peta?: PetaView
}

/** `matter` stands first and never folds. `change`: what a decision would change in the register. */
export type Lead =
  'matter' | 'identity' | 'person' | 'said' | 'criteria' | 'finding' | 'change' | 'family' | 'background'

/** Those that have a place already keep it. */
export function withLead(lead: Lead, sections: readonly Section[]): Section[] {
  return sections.map((section) => ({ lead, ...section }))
}

export interface PetaView {
  /** The village's name. */
  nama: string
  /** The outline of the village, as the coordinates of a GeoJSON MultiPolygon. */
  batas: readonly unknown[] | null
  tetangga: readonly { nama: string; batas: readonly unknown[] }[]
  /** The map is not fitted to a point that `isStray`. */
  titik: readonly {
    lintang: number
    bujur: number
    text: string
    href: string
    isDue: boolean
    isStray: boolean
  }[]
  /** The text of the button that shows those too. */
  showAll: string
}

/** `tag` is a short highlighted word; `tone` gives its colour and adds no information to the word. */
export type Cell =
  | string
  | {
      text: string
      tag?: string
      tone?: Tone
      href?: string
      /** What a link is about, for screen readers, where several have the same text. */
      hiddenText?: string
      /** The address of a small picture, which is shown in place of the text and leads to `href`. */
      image?: string
      /** `href` is a recording: a player stands above its link. */
      player?: 'audio' | 'video'
    }
export type Tone = 'good' | 'warn' | 'bad' | 'info'

export function isWarningCell(cell: Cell): boolean {
  return typeof cell === 'object' && (cell.tone === 'warn' || cell.tone === 'bad')
}

/** What was said about who a person is. Unknown facts are null. */
export interface Identity {
  nik: string | null
  no_kk: string | null
  nama_lengkap: string
  tanggal_lahir: string | null
  presisi_tanggal: 'hari' | 'bulan' | 'tahun' | 'perkiraan'
  jenis_kelamin: 'L' | 'P' | null
  nama_ibu_kandung: string | null
}

export interface Look {
  /** Heading of the page: the person or thing that it is about. */
  title?: string
  /** What a case asks for, in a few words beside the heading. */
  asked?: string
  sections: readonly Section[]
  /**
   * The sections that the case's task needs, in this order; by default all but `family` and `background`. The others fold to one line,
   * unless they mark something or have no `lead`.
   */
  needs?: readonly Lead[]
  /** What waits for a second officer after the act. */
  cards?: readonly Card[]
  /** The pages of cards before and after this one. */
  pages?: readonly Link[]
  /** Shown to those who decide, beside the register and the civil registry. */
  declared?: Identity
  /** There are more rows than the sections show, so the page offers a search. */
  hasMore?: boolean
  /** Only links fill in its search text, so the page offers no search. */
  hasNoSearch?: true
  /** Its rows link to their acts, which would find nothing without them. */
  hasOwnActs?: true
  /** Choices that depend on this case, by field name: for example the visits that may prove a refusal. */
  choices?: Readonly<Record<string, readonly Choice[]>>
  /** Initial values of the fields. */
  values?: Readonly<Record<string, string>>
  /** Suggested texts for the person, by reason code. The officer can change them. */
  words?: Readonly<Record<string, string>>
  /** A form on another page that takes these steps. The case's page leads there instead of asking their fields. */
  elsewhere?: { tindakan: readonly string[]; title: string; href: string; text: string }
}

/** The thing that an act's form is about, shown around the form. */
export interface About {
  title: string
  sections: readonly Section[]
  beside: readonly Section[]
  /** To its other acts. */
  links: readonly Link[]
  /** To the same form with other initial values. */
  presets: readonly Link[]
  values: Readonly<Record<string, string | readonly string[]>>
  /** To the thing's own page, if that is not its noun's. */
  back?: Link
  /** The fields that name the thing, if not its id. `sections` say them in words, so the form asks none and the second officer reads those. */
  chosen?: Readonly<Record<string, string>>
  /** Optional fields that must be filled in for this thing. */
  required?: readonly string[]
  /** The only options that apply to it, by field. */
  choices?: Readonly<Record<string, readonly Choice[]>>
}

export interface Link {
  href: string
  text: string
}

/** Null when the form's values name nothing that this officer may see. `counted`: their work as the menu counts it, some minutes old at most. */
export type LookAbout = (
  act: Act,
  typed: Readonly<Record<string, unknown>>,
  tindakan: string,
  counted?: readonly OpenWork[],
) => Promise<About | null>

export interface Choice {
  value: string
  text: string
}

/** What a list tells about its cases, so that an officer can choose one. Cases without a line show only their code. */
export interface Lines {
  /** Names of the columns that only this kind of case has. */
  columns: readonly string[]
  /** By case. */
  lines: ReadonlyMap<string, Line>
}

/** The person, a few words about them, and the cells of the columns. */
export interface Line {
  title: string
  note: string
  cells: readonly (readonly Cell[])[]
  /** The size of the person's family, for a row that names nobody else. */
  family?: string
  /** Why the case must not be passed without a look. */
  doubts?: readonly Cell[]
}

/** `isOwnWork`: the cases wait for this officer, who would open them anyway. */
export type LookLines = (act: Act, perkara_ids: readonly string[], isOwnWork: boolean) => Promise<Lines>

/** Reads what an officer needs to decide a case. If this opens a person's data, it writes an audit entry. */
export type LookCase = (act: Act, perkara: Perkara, wilayah: WilayahList) => Promise<Look>
/** Lists existing items that are not cases: quotas, signatories, officers. `find` is the search text, or ''. */
export type LookNoun = (act: Act, find: string) => Promise<Look>
/**
 * The choices for a field of this name, on any page: for example the meetings of the officer's village, or the
 * current signatories. `chosen` is the value chosen before: a shortened list must still contain it. `typed` are all values of the
 * form, such as the person whose page it was opened from; on an act's own page also its name, as `tindakan`.
 */
export type FindChoices = (
  act: Act,
  chosen?: string,
  typed?: Readonly<Record<string, unknown>>,
) => Promise<readonly Choice[]>
