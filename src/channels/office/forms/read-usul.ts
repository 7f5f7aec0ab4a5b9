import { PROGRAM_PAGE } from '../../../benefits/program/look-program.ts'
import type { OfficeAct } from '../../../core/perkara/act.ts'
import { findRefusedUsul, findWaitingUsul } from '../../../core/perkara/usul-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { mayTake, type OfficeDeps } from '../frame/office.ts'
import { isClosedTo, tellWhom } from './waiting-records.ts'
import type { UsulView } from './act-page.tsx'
import { readChoices } from './choices.ts'
import { formatActCorrections } from './correction-words.ts'

/** Acts of these kinds that were proposed and wait for a second officer, and one's own that were refused. */
export async function readUsul(act: Act, deps: OfficeDeps, acts: readonly OfficeAct[]): Promise<UsulView[]> {
  const views: UsulView[] = []
  for (const one of [...(await findWaitingUsul(act)), ...(await findRefusedUsul(act))]) {
    const declared = acts.find(({ tindakan }) => tindakan === one.tindakan)
    if (!declared) continue
    const isMine = acts.some((own) => mayTake(act, own, one))
    if (!isMine && (await isClosedTo(act, one))) continue
    const whom = await tellWhom(act, declared, one)
    const isi: object = { ...whom, ...(await tellInput(act, deps, declared, one.isi)) }
    const isOwn = one.petugas_id === act.actor.petugas_id
    const href = one.noun === 'program' ? draftHref(one.isi) : pageOfThing(one.noun, one.isi)
    const [correction] = acts
      .filter(({ tindakan }) => tindakan === one.tindakan)
      .flatMap((own) => formatActCorrections(own))
    views.push({ ...one, isi, isMine, isOwn, page: href, correction })
  }
  return views
}

/** What was sent, in the order of the form, with codes and ids in the words of its lists. */
async function tellInput(act: Act, deps: OfficeDeps, { fields }: OfficeAct, isi: object): Promise<object> {
  const choices = await readChoices(act, deps, [fields], { ...isi })
  const told = new Map(
    Object.entries(isi).map(([name, value]: [string, unknown]) => {
      const texts = [value]
        .flat()
        .map((sent) => choices[name]?.find((choice) => choice.value === sent)?.text ?? sent)
      return [name, Array.isArray(value) ? texts.join(', ') : texts[0]]
    }),
  )
  const names = new Set([...Object.keys(fields).filter((name) => told.has(name)), ...told.keys()])
  return Object.fromEntries([...names].map((name) => [name, told.get(name)]))
}

/** Nouns whose things each have their own page, a letter or a person, with the start of its address. */
const PAGES: Readonly<Record<string, string>> = {
  pengesahan: '/petugas/pengesahan/',
  penyerahan: '/petugas/penyerahan/',
  individu: '/petugas/individu/',
  impor: '/petugas/impor/',
  jawaban: '/petugas/jawaban/',
  kelompok: '/petugas/kelompok?cari=',
  survei: '/petugas/survei?cari=',
}

/** The page of the thing that an act was about, found by the id in the sent form. */
export function pageOfThing(noun: string, sent: object): string | undefined {
  const id = Object.entries(sent).find(([name]) => name === `${noun}_id`)?.[1]
  const start = PAGES[noun]
  return id && start ? start + String(id) : undefined
}

/** Where the effect of a proposed change can be seen before it is published. `isi`: the form as it was sent. */
function draftHref(isi: object): string {
  const sent: Readonly<Record<string, unknown>> = { ...isi }
  const program = String(sent['kode_program'])
  return `${PROGRAM_PAGE}/${program}/coba?${new URLSearchParams({ angka_baru: String(sent['angka_baru']) })}`
}
