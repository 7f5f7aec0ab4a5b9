import { Type } from 'typebox'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { addFeaturePage, addOfficerRoute } from '../../../platform/http/officer-route.ts'
import { listLayouts } from '../../../platform/lib/formats/table/named-layout.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { Page } from '../../../platform/web/page.tsx'
import type { Routes } from '../../../core/perkara/declare-feature.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { OfficeLayout } from '../../../core/table/office-layout.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { Section } from '../../../core/perkara/look.ts'
import { isSender, KEEPERS, listOwnLayouts } from './own-layouts.ts'
import { lookColumns, nameKept } from './tell-layout.ts'

const PAGE = '/petugas/impor/susunan'
const ACTS = '/petugas/susunan'

/** The layouts of the officer's office, and each as a file for another office. */
export function layoutRoutes(deps: ActDeps): Routes {
  return (app) => {
    addFeaturePage(app, deps, {
      path: PAGE,
      peran: KEEPERS,
      async show(act, { context }) {
        const kept = await listOwnLayouts(act)
        return (
          <Page context={context} judul={say('noun.susunan')} kembali="/petugas">
            <h1 class="govuk-heading-l">{say('noun.susunan')}</h1>
            <p class="govuk-body">{say('susunan.pengantar')}</p>
            <p class="govuk-body">
              <a class="govuk-link" href={`${ACTS}/takeSusunan`}>
                {say('takeSusunan')}
              </a>
            </p>
            {kept.length === 0 && <p class="govuk-body">{say('susunan.belum_ada')}</p>}
            <Sections sections={[...kept.flatMap(lookKept), ...lookShipped(act.actor.peran)]} />
          </Page>
        )
      },
    })
    addOfficerRoute(app, deps, {
      path: `${PAGE}/:susunan_id/susunan.json`,
      peran: KEEPERS,
      params: Type.Object({ susunan_id: Uuid }),
      async answer(act, { params }) {
        const { layout } =
          (await listOwnLayouts(act)).find((one) => one.susunan_id === params.susunan_id) ?? {}
        if (!layout) throw new Problem('halaman.tidak_ada')
        const body = `${JSON.stringify(layout, null, 2)}\n`
        return { name: `susunan ${layout.name}.json`, type: 'application/json; charset=utf-8', body }
      },
    })
  }
}

function lookKept(kept: OfficeLayout): Section[] {
  const { susunan_id, pintu, layout } = kept
  const title = nameKept(kept) + (pintu ? ` (${say(`susunan.pintu.${pintu}`)})` : '')
  const link = (text: string, href: string) => [{ text, href, hiddenText: nameKept(kept) }]
  const forget = link(say('forgetSusunan'), `${ACTS}/forgetSusunan?susunan_id=${susunan_id}`)
  if (!layout || !pintu) return [{ title, rows: [[say('susunan.hanya_sidik')], forget] }]
  const rows = [
    link(say('susunan.unduh'), `${PAGE}/${susunan_id}/susunan.json`),
    link(say('nameSusunan'), `${ACTS}/nameSusunan?susunan_id=${susunan_id}`),
    forget,
  ]
  const summary = `${say('susunan.lihat', { jumlah: layout.columns.length })}: ${layout.name}`
  return [
    { title, rows },
    { ...lookColumns(pintu, layout), title: summary, isFolded: true },
  ]
}

function lookShipped(peran: string): Section[] {
  const ours = listLayouts().filter(({ doors }) => doors.some((door) => isSender(peran, door)))
  return ours.length > 0 ? [{ title: say('susunan.bawaan'), rows: ours.map(({ name }) => [name]) }] : []
}
