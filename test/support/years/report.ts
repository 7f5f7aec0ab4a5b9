import { PROGRAMS, type Story } from './story.ts'

const STORIES_A_KIND = 3

/** Every story that went wrong, by the kind of its first fault. The shortest of each kind are told whole. */
export function formatReport(stories: readonly Story[], told = STORIES_A_KIND): string {
  const broken = stories
    .filter(({ faults }) => faults.length > 0)
    .toSorted((one, other) => one.diary.length - other.diary.length)
  const kinds = [...Map.groupBy(broken, kindOf)].flatMap(([kind, own]) => [
    `## ${own.length} times: ${kind}\n${own.map(({ title }) => title).join('; ')}`,
    ...own.slice(0, told).map(formatStory),
  ])
  return [`${broken.length} of ${stories.length} stories went wrong`, ...kinds].join('\n\n')
}

function kindOf({ faults: [first = ''], surname }: Story): string {
  const particulars = [`\\w+ ${surname}`, ...PROGRAMS, '[\\da-f-]{36}', '\\d[\\d-]*']
  return first.replaceAll(new RegExp(particulars.join('|'), 'g'), '…')
}

function formatStory({ title, diary, surname }: Story): string {
  return [`${title} (${surname})`, ...diary.map((line) => line.replaceAll(` ${surname}`, ''))].join('\n  ')
}
