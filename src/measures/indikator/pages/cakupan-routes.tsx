import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { roundShare } from '../../../core/disclosure/share.ts'
import { bahasaShown, noteEnglish, say } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import { MAIN_PROGRAMS, readAidBasis } from '../../bnba/aid-basis.ts'
import { AidNote } from '../../bnba/pages/aid-note.tsx'
import { READERS } from '../../bnba/conditions.ts'
import { type Filter, filterQuery, readFilter } from '../../bnba/filter.ts'
import { walkStretches } from '../../bnba/stretches.ts'
import type { Count } from '../../bnba/totals.ts'
import { countExactCakupan, type ExactLine } from '../exact-cakupan.ts'
import { sayIndikator, sayLabel } from '../indikator-words.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import { CAKUPAN, exactPath } from './cakupan.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

const KABKOTA = 4

/** GET /petugas/cakupan: today's exact coverage of a regency or a place in it. Each number leads to its names. */
export function addCakupanPage(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path: exactPath(''),
    peran: READERS,
    query: Type.Object({ wilayah: Type.Optional(Type.String({ maxLength: 20 })) }),
    async show(act, { query: { wilayah } }) {
      const place = readFilter({ wilayah }, act.actor)
      const isAbove = place.wilayah.length < KABKOTA && act.actor.tugas.some((own) => own.length < KABKOTA)
      const counted = isAbove ? null : await countExactCakupan(act, place)
      const sections = counted ? lookExact(counted) : [await lookRegencies(act, deps, place)]
      const aid = await readAidBasis(act, place.wilayah, isAbove ? [] : MAIN_PROGRAMS)
      const isUnranked = counted && !hasAnybody(counted.cakupan) && hasAnybody(counted.cakupan_tanpa_desil)
      const title = say('menu.cakupan')
      const body = (
        <>
          <h1>{place.wilayah === '' ? title : `${title}: ${deps.wilayah.nama(place.wilayah)}`}</h1>
          <p>{say('indikator.persis.petunjuk')}</p>
          <AidNote basis={aid} now={act.now} />
          {isUnranked && <p class="dim">{say('indikator.persis.tanpa_desil')}</p>}
          <Sections sections={sections} />
        </>
      )
      return { title, body }
    },
  })
}

async function lookRegencies(act: Act, { wilayah }: PageDeps, place: Filter): Promise<Section> {
  const rows: Cell[][] = []
  for await (const { kode_kabkota } of walkStretches(act, place))
    rows.push([{ text: wilayah.nama(kode_kabkota), href: exactPath(kode_kabkota) }])
  return { title: say('indikator.semua_daerah'), columns: [say('indikator.daerah')], rows }
}

function hasAnybody(lines: readonly ExactLine[]): boolean {
  return lines.some(({ ya, tidak }) => ya.total + tidak.total > 0)
}

function lookExact(counted: Awaited<ReturnType<typeof countExactCakupan>>): Section[] {
  return CAKUPAN.map((kode) => ({
    title: noteEnglish(sayIndikator(bahasaShown(), kode).nama),
    columns: [
      say('indikator.siapa'),
      say('indikator.persis.ya'),
      say('indikator.persis.jaminan'),
      say('indikator.persis.tidak'),
    ],
    rows: counted[kode].map(cellsOf),
  }))
}

function cellsOf({ kelompok, ya, onlyInsured, tidak }: ExactLine): Cell[] {
  const bahasa = bahasaShown()
  const cellOf = ({ total, filter }: Count): Cell => {
    if (total === 0) return '0'
    const persen = formatAngka(bahasa, roundShare((100 * total) / (ya.total + tidak.total)))
    return {
      text: `${formatAngka(bahasa, total)} (${persen}%)`,
      href: `/petugas/bnba?${filterQuery(filter)}`,
    }
  }
  return [noteEnglish(sayLabel(bahasa, kelompok)), cellOf(ya), cellOf(onlyInsured), cellOf(tidak)]
}
