import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import { findBundles, formatFamilies } from '../../../core/perkara/bundle.ts'
import { findCaseNames } from '../../../core/perkara/case-names.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { findOptions } from '../../../core/perkara/options.ts'
import { type Perkara, readPerkara } from '../../../core/perkara/perkara-store.ts'
import { ActForm, type CaseRow } from '../forms/act-form.tsx'
import { Again } from '../forms/again.tsx'
import { errorsOf } from '../../../core/perkara/office/form-state.ts'
import { readChoices } from '../forms/choices.ts'
import type { FormPage } from '../forms/form-page.tsx'
import { formatShown, SHOWN_FIELD } from '../forms/take-bundles.ts'
import { listMarked, takeMarked } from '../forms/take-form.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { requirePart } from '../../../core/perkara/office/declared.ts'
import { findTurns } from '../../../core/perkara/queue/queue-store.ts'
import { type BundleLine, readBundleLines } from './bundle-lines.ts'
import { Cells, Doubts, Who } from './bundle-parts.tsx'
import { hrefOf, withQuery } from '../../../core/perkara/queue/queue-address.ts'
import { readBundles } from '../../../administration/tugas/queue/queue-bundles.ts'
import { UNTYPED_SHEET } from '../../../intake/usulan/public.ts'

/** A village's month fits on one page. */
const MOST_FAMILIES = 100

/** The families that wait for an act, each with the results that can be chosen for many at once. */
export function bulkPage(deps: OfficeDeps, path: string, declared: CaseAct): FormPage {
  return {
    path,
    acts: [declared],
    async show(act, { request, again }) {
      requirePart(act, declared)
      const { tandai, pilih, tersimpan, orang, ...chosen } = request.query
      const picked = [pilih ?? []].flat().filter((id) => Value.Check(Uuid, id))
      const rows = await readRows(act, deps, declared, picked)
      const doubtful = rows.filter(({ isDoubtful }) => isDoubtful)
      // who picked a doubtful family in the queue has read why it is
      const marked = picked.length > 0 ? rows : rows.filter((row) => tandai !== undefined && !row.isDoubtful)
      const form = {
        body: again?.body ?? { ...request.query, ...markAll(marked) },
        errors: errorsOf(again?.verdicts ?? [], declared.fields),
        choices: await readChoices(act, deps, [declared.fields, ...Object.values(declared.ke)]),
      }
      const title = say(declared.tindakan)
      const body = (
        <>
          <div class="row">
            <h1>{title}</h1>
            {declared.tindakan === 'recordTyping' && (
              <a href={UNTYPED_SHEET}>{say('permintaan_desa.unduh')}</a>
            )}
            {rows.length > doubtful.length && (
              <a href={withQuery(path, { ...chosen, tandai: 'semua' })}>{say('tandai_semua')}</a>
            )}
          </div>
          {!again && <Saved declared={declared} families={Number(tersimpan)} people={Number(orang)} />}
          {rows.length > 0 && <p class="dim">{say('satu_satu')}</p>}
          {doubtful.length > 0 && (
            <p class="note warn">{say('tandai_semua.ragu', { jumlah: doubtful.length })}</p>
          )}
          {again && <Again sent={again} errors={form.errors} />}
          {rows.length === 0 ? (
            <p>{say('antrean_kosong')}</p>
          ) : (
            <ActForm cases={rows} once={declared} form={form} peristiwa_id={uuid7(act.now)} />
          )}
        </>
      )
      return { title, body }
    },
    async take(act, body, { query }) {
      // the next page keeps the values chosen for all cases, but not the selection of cases
      const { tandai: _marked, pilih: _picked, ...chosen } = query
      const verdicts = await takeMarked(act, declared, body)
      const next = async (then: Act) => {
        const orang = await countPeople(then, declared, verdicts)
        return withQuery(path, {
          ...chosen,
          tersimpan: String(listMarked(body).length),
          orang: String(orang),
        })
      }
      return { verdicts, next }
    },
  }
}

async function countPeople(
  act: Act,
  { kind }: CaseAct,
  cases: readonly { perkara_id: string }[],
): Promise<number> {
  const ids = cases.map(({ perkara_id }) => perkara_id)
  return new Set((await readPerkara(act, kind, ids)).map(({ individu_id }) => individu_id)).size
}

/** What the last form saved, and the way to those cases: a wrong tick is taken back on the page of its case. */
function Saved({ declared, families, people }: { declared: CaseAct; families: number; people: number }) {
  if (!(families > 0 && people > 0)) return null
  return (
    <p role="status">
      <span class="tag good">
        {say('tersimpan_keluarga', { keluarga: formatFamilies(families, people) })}
      </span>{' '}
      <a href={hrefOf(declared.kind.jenis, { bagian: 'semua', status: declared.bulk?.[0] })}>
        {say('tersimpan.lihat')}
      </a>
      {' · '}
      <a href="/petugas">{say('menunggu_anda')}</a>
    </p>
  )
}

interface BulkRow extends CaseRow {
  isDoubtful: boolean
}

/** Selects the first possible result for each family. */
function markAll(rows: readonly CaseRow[]): Record<string, string> {
  return Object.fromEntries(
    rows.flatMap(({ perkara, options }) => {
      const first = options.find(({ problem }) => problem === null)
      return first ? [[`${perkara.perkara_id}.langkah`, first.langkah]] : []
    }),
  )
}

/** The families that the officer picked in the queue, or the first that wait for this act. */
async function readRows(
  act: Act,
  deps: OfficeDeps,
  declared: CaseAct,
  picked: readonly string[],
): Promise<BulkRow[]> {
  const optionsOf = (perkara: Perkara) =>
    findOptions(act, perkara, [declared]).filter(
      ({ step }) => step.peran !== 'luar' && declared.bulk?.includes(step.ke),
    )
  const families = (await readFamilies(act, declared, picked)).map((all) => {
    const members = all.filter((one) => optionsOf(one).some(({ problem }) => problem === null))
    // a family that can't have the step says why
    return { all, members: members.length > 0 ? members : all }
  })
  const { lines } = await readBundleLines(act, deps, families, true)
  // a list is logged once a day; this page decides, so each opening is logged, as a case's page is
  await findCaseNames(
    act,
    families.flatMap(({ members }) => members.map(({ perkara_id }) => perkara_id)),
    'usulan',
  )
  return families.flatMap(({ all, members }) => {
    const [perkara] = members
    const line = lines.get(perkara?.perkara_id ?? '')
    // a sealed person is opened by themselves, and a case that was picked for another act stays in its queue
    if (!perkara || !line?.isNamed || optionsOf(perkara).length === 0) return []
    const shown = formatShown({ all: all.map(({ perkara_id }) => perkara_id), taken: members })
    return {
      perkara,
      title: line.title,
      options: optionsOf(perkara),
      isDoubtful: line.doubts.length > 0,
      about: <About line={line} others={all.length - members.length} />,
      members: <input type="hidden" name={`${perkara.perkara_id}.${SHOWN_FIELD}`} value={shown} />,
    }
  })
}

/** The cases of each family, the head first. */
async function readFamilies(act: Act, declared: CaseAct, picked: readonly string[]): Promise<Perkara[][]> {
  const { kind } = declared
  const waiting = async () => (await readBundles(act, findTurns(act, [declared]), {}, MOST_FAMILIES)).bundles
  const leads =
    picked.length > 0 ? picked.slice(0, MOST_FAMILIES) : (await waiting()).map(({ lead }) => lead.perkara_id)
  const bundles = await findBundles(act, kind, leads)
  const families = leads.map((id) => bundles.get(id)?.map(({ perkara_id }) => perkara_id) ?? [id])
  const cases = await readPerkara(act, kind, families.flat())
  const known = new Map(cases.filter(({ jenis }) => jenis === kind.jenis).map((one) => [one.perkara_id, one]))
  const once = new Map(families.map((ids) => [ids[0], ids]))
  return [...once.values()].map((ids) => ids.flatMap((id) => known.get(id) ?? []))
}

/** `others`: how many cases of the family this officer can't act on. */
function About({ line, others }: { line: BundleLine; others: number }) {
  return (
    <div class="about">
      <Who line={line} />
      <div>
        <Cells cells={line.cells.flat().filter((cell) => typeof cell !== 'string')} />
        {others > 0 && <span class="hint">{say('keluarga.sebagian', { jumlah: others })}</span>}
      </div>
      <Doubts doubts={line.doubts} />
    </div>
  )
}
