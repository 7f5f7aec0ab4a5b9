import { Type } from 'typebox'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { addFeaturePage, addOfficerRoute } from '../../../platform/http/officer-route.ts'
import { type Door, listLayouts, type NamedLayout } from '../../../platform/lib/formats/table/named-layout.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { Page } from '../../../platform/web/page.tsx'
import { RowTable } from '../../../platform/web/table-preview.tsx'
import type { Routes } from '../../../core/perkara/declare-feature.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { OfficeLayout } from '../../../core/table/office-layout.ts'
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
        const ours = listLayouts().filter(({ doors }) =>
          doors.some((door) => isSender(act.actor.peran, door)),
        )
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
            {kept.map((one) => (
              <Kept kept={one} />
            ))}
            {ours.length > 0 && (
              <>
                <h2 class="govuk-heading-m">{say('susunan.bawaan')}</h2>
                <ul class="govuk-list govuk-list--bullet" lang="id">
                  {ours.map(({ name }) => (
                    <li>{name}</li>
                  ))}
                </ul>
              </>
            )}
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

function Kept({ kept }: { kept: OfficeLayout }) {
  const { susunan_id, pintu, layout } = kept
  const name = nameKept(kept)
  const links = [
    layout && [`${PAGE}/${susunan_id}/susunan.json`, say('susunan.unduh')],
    layout && [`${ACTS}/nameSusunan?susunan_id=${susunan_id}`, say('nameSusunan')],
    [`${ACTS}/forgetSusunan?susunan_id=${susunan_id}`, say('forgetSusunan')],
  ].filter((link) => link !== null)
  return (
    <>
      <h2 class="govuk-heading-m govuk-!-margin-bottom-1">{name}</h2>
      {pintu && <p class="govuk-hint">{say(`susunan.pintu.${pintu}`)}</p>}
      {layout && pintu ? (
        <Columns door={pintu} layout={layout} />
      ) : (
        <p class="govuk-body">{say('susunan.hanya_sidik')}</p>
      )}
      <ul class="govuk-list govuk-!-margin-bottom-7">
        {links.map(([href = '', text]) => (
          <li>
            <a class="govuk-link" href={href}>
              {text}
              <span class="govuk-visually-hidden">: {name}</span>
            </a>
          </li>
        ))}
      </ul>
    </>
  )
}

function Columns({ door, layout }: { door: Door; layout: NamedLayout }) {
  const { title, columns, rows } = lookColumns(door, layout)
  return (
    <details>
      <summary>{say('susunan.lihat', { jumlah: rows.length })}</summary>
      <RowTable caption={title} head={columns} groups={[{ rows }]} />
    </details>
  )
}
