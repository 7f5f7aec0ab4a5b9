import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import { isDate } from '../../../platform/lib/date.ts'
import type { OfficeBahasa } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { addressOf, type Bahasa, textOf } from '../../../platform/lib/words/words.ts'
import { OfficeCard } from '../../../platform/web/office/card.tsx'
import { OfficeIcon } from '../../../platform/web/office/office-icon.tsx'
import { PageHeading } from '../../../platform/web/office/page-heading.tsx'
import { plainRows } from '../../../core/export/write-file.ts'
import { runPendamping } from '../../../fieldwork/pendamping/run-pendamping.ts'
import { findOfficeBahasa, sendPendampingPage } from '../frame.tsx'
import { type PendampingDeps, requirePendamping } from '../request-session.ts'
import { countReport, type ReportPeriod } from './count-report.ts'
import { type PendampingPaper, type PaperTable, sendPaper, sendWorkbook } from './send-paper.ts'

const PATH = '/pendamping/laporan'
const Day = Type.Optional(Type.String({ maxLength: 10 }))
const Period = Type.Object({ dari: Day, sampai: Day })
const ALL_TIME = { dari: '', sampai: '' }

/** GET /pendamping/laporan, also as .pdf and .xlsx. */
export function addReportRoutes(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const [path, office] = [addressOf(bahasa, PATH), findOfficeBahasa(bahasa)]
  const options = { schema: { querystring: Period } }
  const count = (request: FastifyRequest, period: ReportPeriod): Promise<PendampingPaper> => {
    const wrong = (['dari', 'sampai'] as const).find((end) => period[end] !== '' && !isDate(period[end]))
    if (wrong) throw new Problem('masukan.tidak_sah', { isian: wrong })
    const pendamping = requirePendamping(request)
    return runPendamping(deps, pendamping, (act) => countReport(act, pendamping, period, office))
  }
  routes.get(path, options, async (request, reply) => {
    const period = { ...ALL_TIME, ...request.query }
    const paper = await count(request, period)
    const body = <ReportPage bahasa={office} paper={paper} period={period} />
    return sendPendampingPage(request, reply, { title: paper.judul, body, isOffice: true })
  })
  routes.get(`${path}.pdf`, options, async (request, reply) =>
    sendPaper(reply, 'laporan-dampingan', await count(request, { ...ALL_TIME, ...request.query })),
  )
  routes.get(`${path}.xlsx`, options, async (request, reply) => {
    const { judul, tentang, tables, catatan } = await count(request, { ...ALL_TIME, ...request.query })
    const about: PaperTable = {
      name: judul,
      columns: [
        [judul, 40],
        ['', 50],
      ],
      rows: plainRows([...tentang, ...catatan.map((text) => [text])]),
    }
    return sendWorkbook(reply, 'laporan-dampingan', [...tables, about])
  })
}

function ReportPage({
  bahasa,
  paper,
  period,
}: {
  bahasa: OfficeBahasa
  paper: PendampingPaper
  period: ReportPeriod
}): VNode {
  const path = addressOf(bahasa, PATH)
  const query = new URLSearchParams({ dari: period.dari, sampai: period.sampai })
  return (
    <>
      <PageHeading
        title={paper.judul}
        lead={paper.tentang
          .slice(0, 3)
          .map(([, value]) => value)
          .join(' · ')}
      >
        <a class="button quiet" href={`${path}.xlsx?${query}`}>
          {textOf(bahasa, 'dampingan.laporan.xlsx')}
        </a>
        <a class="button" href={`${path}.pdf?${query}`}>
          <OfficeIcon name="printer" />
          {textOf(bahasa, 'dampingan.laporan.pdf')}
        </a>
      </PageHeading>
      <form class="period" action={path}>
        {(['dari', 'sampai'] as const).map((name) => (
          <div class="field">
            <label for={name}>{textOf(bahasa, `dampingan.laporan.${name}`)}</label>
            <input id={name} name={name} type="date" value={period[name]} />
          </div>
        ))}
        <button class="button quiet">{textOf(bahasa, 'dampingan.laporan.hitung')}</button>
      </form>
      <div class="split">
        {paper.tables.map((table) => (
          <CountCard table={table} />
        ))}
      </div>
      {paper.catatan.map((text) => (
        <p class="hint">{text}</p>
      ))}
    </>
  )
}

function CountCard({ table: { name, columns, rows } }: { table: PaperTable }): VNode {
  return (
    <OfficeCard title={name}>
      <table>
        <thead>
          <tr>
            {columns.map(([heading], at) => (
              <th scope="col" class={at > 0 ? 'n' : undefined}>
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ cells }) => (
            <tr>
              {cells.map((cell, at) => (
                <td class={at > 0 ? 'n' : undefined}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </OfficeCard>
  )
}
