import type { VNode } from 'preact'
import { say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { MenuButton } from '../../../platform/web/office/menu-button.tsx'
import type { Link, Section } from '../../../core/perkara/look.ts'
import { CellText } from '../../../core/perkara/sections.tsx'
import type { Startable } from './person-acts.ts'

/** What most people come to the counter for, in this order. */
const FIRST: readonly string[] = [
  'proposePerson',
  'recordInterview',
  'openRujukan',
  'correctIndividu',
  'reportKelahiran',
  'tellKematian',
]
const MOST_FIRST = 4

/** The other acts, by what they are about. One that is not named here is about the data, or about aid if it opens a case. */
const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'orang.peristiwa': [
    'reportKelahiran',
    'tellKematian',
    'recordPerkawinan',
    'recordPerceraian',
    'recordSekolah',
    'recordKehamilan',
    'recordDisabilitas',
  ],
  'orang.pindah_rumah': [
    'addAnggota',
    'joinKeluarga',
    'leaveKeluarga',
    'shareHunian',
    'moveIndividu',
    'sendPindah',
    'recordPindahKeluar',
    'recordPindahMasuk',
    'recordKepergian',
    'recordKepulangan',
  ],
  'orang.bantuan': ['recordPerawatan', 'recordKepesertaan', 'typeJawaban', 'recordKuasa'],
  'orang.ubah': ['openAkses', 'issueKartu'],
}

/** Acts under one heading of the menu. */
export interface ActGroup {
  title: string
  links: readonly Link[]
}

/** The commonest acts on a person under `title`, then the rarer ones by subject. */
export function groupPersonActs(acts: readonly Startable[], individu_id: string, title: string): ActGroup[] {
  const first = FIRST.flatMap((name) => acts.filter(({ tindakan }) => tindakan === name)).slice(0, MOST_FIRST)
  const keys = Object.keys(GROUPS)
  const groups = Map.groupBy(
    acts.filter((one) => !first.includes(one)),
    ({ noun, tindakan }) =>
      keys.find((key) => GROUPS[key]?.includes(tindakan)) ??
      (noun === 'individu' ? 'orang.ubah' : 'orang.bantuan'),
  )
  const link = ({ noun, tindakan }: Startable): Link => ({
    href: `/petugas/${noun}/${tindakan}?individu_id=${individu_id}`,
    text: say(tindakan),
  })
  return [
    { title, links: first.map(link) },
    ...keys.map((key) => ({ title: say(key), links: groups.get(key)?.map(link) ?? [] })),
  ]
}

/** What can be recorded, and what can be printed. Each row of `prints` is a link with its caveats, or says why there is none. */
export function RecordMenus(props: { groups: readonly ActGroup[]; prints: readonly Section[] }): VNode {
  const groups = props.groups.filter(({ links }) => links.length > 0)
  return (
    <>
      {groups.length > 0 && (
        <MenuButton title={say('orang.catat')} icon="plus">
          <div class="act-groups" id="catat">
            {groups.map(({ title, links }) => (
              <div>
                <p>
                  <Marked text={title} />
                </p>
                {links.map((link) => (
                  <CellText cell={link} />
                ))}
              </div>
            ))}
          </div>
        </MenuButton>
      )}
      {props.prints.length > 0 && (
        <MenuButton title={say('orang.cetak')} icon="printer">
          {props.prints.map(({ title, rows }) => (
            <>
              {title && <p>{title}</p>}
              {rows
                .flat()
                .map((cell) =>
                  typeof cell === 'string' ? <span class="hint">{cell}</span> : <CellText cell={cell} />,
                )}
            </>
          ))}
        </MenuButton>
      )}
    </>
  )
}
