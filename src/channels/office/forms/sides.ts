import { sql } from 'kysely'
import { Value } from 'typebox/value'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { say } from '../../../platform/lib/language.ts'
import {
  compareSides,
  type DukcapilAnswer,
  findLastAnswer,
  findOrangById,
  type LastAnswer,
  nikSide,
  type OrangPadan,
  type Side,
  tellValue,
} from '../../../records/padan/public.ts'
import { birthOf } from '../../../core/penduduk/individu.ts'
import { findAkar } from '../../../core/penduduk/merged-store.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { type Cell, type Identity, isWarningCell, type Section } from '../../../core/perkara/look.ts'
import { DECIDERS } from '../../../intake/usulan/public.ts'
import { formatDay } from '../../../core/periode/clock.ts'
import type { OfficeDeps } from '../frame/office.ts'

/** A person in the register, and what the civil registry says about them. */
export interface Beside {
  orang: OrangPadan
  /** Its last answer, without values; null when it was never asked. */
  last: LastAnswer | null
  /** What it says now; null when it was not asked, or did not answer soon. */
  answer: DukcapilAnswer | null
}

/**
 * Asks the civil registry about the person of an open proposal, for an officer who decides. Call it outside a
 * transaction. It is not asked when everything agreed lately, nor about a sealed person, because a single question would
 * tell when somebody looks at them.
 */
export async function askAboutCase(
  deps: OfficeDeps,
  actor: Actor,
  perkara_id: string,
): Promise<Beside | null> {
  if (!deps.registry || !DECIDERS.includes(actor.peran) || !Value.Check(Uuid, perkara_id)) return null
  const found = await runAct(deps, actor, async (act) => {
    const { rows } = await sql<{ individu_id: string }>`
      select p.individu_id from perkara p
      join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
      where p.perkara_id = ${perkara_id} and p.jenis = 'usulan' and p.tenggat is not null
        and i.protection_level = 'biasa'`.execute(act.tx)
    return rows[0] ? findBeside(act, rows[0].individu_id) : null
  })
  if (!found || isSettled(found)) return found
  const answer = await deps.registry.ask(found.orang)
  return { ...found, answer: answer.keadaan === 'gangguan' ? null : answer }
}

/** Would asking the civil registry now tell nothing new? */
function isSettled({ orang, last }: Beside): boolean {
  return orang.nik === null || last?.isSettled === true
}

/** The person as the register has them, under the record that others were merged into, and the last answer. */
async function findBeside(act: Act, individu_id: string): Promise<Beside | null> {
  const [found] = await findOrangById(act, await findAkar(act, individu_id))
  return found ? { orang: found.orang, last: await findLastAnswer(act, found), answer: null } : null
}

/**
 * What was declared about a person, what the register has, and what the civil registry says, column by column. Without
 * `asked` the page does not wait for the civil registry: its last answer is shown, and `askHref`, if it may be asked,
 * leads to the page with its answer of now.
 */
export async function lookSides(
  act: Act,
  { individu_id, declared }: { individu_id: string; declared: Identity },
  asked: Beside | null,
  askHref: string | null,
): Promise<Section[]> {
  const found = asked ?? (await findBeside(act, individu_id))
  if (!found) return []
  const { orang, last, answer } = found
  const shown = answer ?? last?.answer ?? { keadaan: 'gangguan' }
  const said = [
    { ours: declared.nik, isSame: declared.nik && orang.nik ? declared.nik === orang.nik : null },
    // without a NIK nothing would be compared
    ...compareSides({ ...declared, nik: declared.nik ?? '' }, { keadaan: 'aktif', data: orang }),
  ]
  const sides = [nikSide(orang.nik, shown.keadaan), ...compareSides(orang, shown)]
  const pada = answer ? act.now : last?.pada
  const dukcapil = say('kolom.dukcapil')
  const silence = asked === null && last === null ? 'belum_ditanya' : 'belum'
  const mayAsk = askHref !== null && answer === null && !isSettled(found)
  const rows = sides.map(({ kolom, ours, theirs, isSame }, n): Cell[] => [
    say(kolom),
    tellCell(kolom, known(declared, kolom, said[n]?.ours ?? null)),
    tellCell(kolom, known(orang, kolom, ours), said[n]?.isSame === false ? false : null),
    kolom === 'nik' && isSame === null && (theirs === null || orang.nik === null)
      ? say(`dukcapil.${orang.nik === null ? 'tanpa_nik' : silence}`)
      : tellCell(kolom, theirs, isSame),
  ])
  const isCompared = sides.some(({ isSame }) => isSame !== null)
  return [
    {
      title: say('sisi'),
      lead: 'identity',
      gist: say(`sisi.${isCompared ? 'sama' : orang.nik === null ? 'tanpa_nik' : 'belum'}`),
      columns: [
        ...['data', 'diusulkan', 'register'].map((key) => say(`kolom.${key}`)),
        pada ? `${dukcapil}, ${formatDay(pada)}` : dukcapil,
      ],
      rows: rows.toSorted((a, b) => Number(b.some(isWarningCell)) - Number(a.some(isWarningCell))),
      ...(mayAsk && {
        next: { href: askHref, text: say(asked ? 'dukcapil.diam' : 'dukcapil.tanya'), atOnce: !asked },
      }),
    },
  ]
}

/** Of a birth date that is not known to the day, only the year. */
function known({ presisi_tanggal }: OrangPadan, kolom: Side['kolom'] | 'nik', value: string | null) {
  return kolom === 'tanggal_lahir' ? birthOf({ tanggal_lahir: value, presisi_tanggal }) : value
}

function tellCell(kolom: string, value: string | null, isSame: boolean | null = null): Cell {
  if (isSame === null) return value === null ? '–' : tellValue(kolom, value)
  const text = value === null ? '' : `${tellValue(kolom, value)} `
  return { text, tag: say(isSame ? 'sama' : 'beda'), tone: isSame ? 'good' : 'warn' }
}
