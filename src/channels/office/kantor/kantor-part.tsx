import type { Act } from '../../../platform/audit/act.ts'
import { say, showIn } from '../../../platform/lib/language.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { isOffered } from '../../../core/perkara/act-roles.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { KANTOR_READERS } from '../../../administration/kantor/kantor.ts'
import { lookCadangan, lookInstallation } from '../../../administration/kantor/look-installation.ts'
import { findContact, findTodos, lookCalendar } from '../../../administration/kantor/look-kantor.ts'
import { lookVideos } from '../../../administration/kantor/video-acts.ts'
import { KantorTopics, type Topic } from './kantor-page.tsx'
import type { Part } from '../parts/part.ts'
import { readSetup } from './setup-card.tsx'

/** The acts that can be started from each topic. */
const ACTS = {
  penandatangan: ['recordPenandatangan'],
  kantor: ['recordKantor'],
  penyedia: ['addPenyedia'],
  lembaga: ['accreditLembaga'],
  permintaan: ['askKuota', 'askPerpanjangan'],
} as const

/** What an administrator sees to in a regency, besides the officers themselves. */
export function kantorPart(deps: OfficeDeps): Part {
  return {
    name: 'kantor',
    mayOpen: ({ actor }) => KANTOR_READERS.includes(actor.peran),
    async show(act) {
      const todos = await findTodos(act)
      // its tables have no English
      const topics = await showIn('id', () => readTopics(act, deps))
      const setup = await readSetup(act, deps)
      return {
        title: say('kantor.bagian'),
        body: <KantorTopics topics={topics} todos={todos} setup={setup} />,
      }
    },
  }
}

async function readTopics(act: Act, deps: OfficeDeps): Promise<Topic[]> {
  const look = async (noun: string): Promise<readonly Section[]> =>
    (await deps.nouns[noun]?.(act, ''))?.sections ?? []
  const offered = (names: readonly string[]): string[] =>
    names.filter((name) => deps.acts.some((one) => one.tindakan === name && isOffered(one, act)))
  const topicOf = async (noun: keyof typeof ACTS): Promise<Topic> => ({
    noun,
    sections: await look(noun),
    acts: offered(ACTS[noun]),
  })
  const fold = (section: Section): Section => ({ ...section, isFolded: true })
  return [
    { ...(await topicOf('kantor')), id: 'kontak', known: await findContact(act) },
    {
      noun: 'kantor',
      id: 'isyarat',
      sections: [await lookVideos(act)],
      acts: offered(['recordVideoIsyarat']),
    },
    await topicOf('penyedia'),
    ...(act.actor.peran === 'kepala_opd' ? [await topicOf('lembaga')] : []),
    await topicOf('penandatangan'),
    ...(act.luar.includes('kementerian') ? [] : [await topicOf('permintaan')]),
    { noun: 'perpanjangan', sections: [fold(await lookCalendar(act))], acts: [] },
    {
      noun: 'cadangan',
      sections: [fold(await lookInstallation(act)), fold(await lookCadangan(act))],
      acts: [],
    },
    { noun: 'kerja', sections: await look('kerja'), acts: [] },
    { noun: 'sambungan', sections: await look('sambungan'), acts: [] },
  ]
}
