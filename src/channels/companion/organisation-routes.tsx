import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import { redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../platform/lib/words/words.ts'
import { OfficeCard } from '../../platform/web/office/card.tsx'
import { PageHeading } from '../../platform/web/office/page-heading.tsx'
import { FoldRow, ListRow, RowList } from '../../platform/web/office/row.tsx'
import { Uuid } from '../../core/perkara/fields.ts'
import { type ClientCase, listClientCases } from '../../fieldwork/pendamping/client/client-store.ts'
import { handCases, listColleagues, nameColleagues } from '../../fieldwork/pendamping/client/coordinate.ts'
import { findPendampingCode } from '../../fieldwork/pendamping/client/give-consent.ts'
import type { Pendamping } from '../../fieldwork/pendamping/pendamping.ts'
import { findLimits, runPendamping } from '../../fieldwork/pendamping/run-pendamping.ts'
import { sendPendampingPage } from './frame.tsx'
import { LimitsNote } from './limits-note.tsx'
import { type PendampingDeps, requirePendamping } from './request-session.ts'

const PATH = '/pendamping/lembaga'

/** GET /pendamping/lembaga: her code, limits and colleagues. POST: the coordinator hands all of somebody's cases to another. */
export function addOrganisationRoutes(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const { lembaga: kata } = wordsIn(bahasa).pendamping
  routes.get(addressOf(bahasa, PATH), async (request, reply) => {
    const pendamping = requirePendamping(request)
    const team = await runPendamping(deps, pendamping, async (act) => ({
      names: await nameColleagues(act, pendamping),
      cases: pendamping.koordinator ? await listClientCases(act, pendamping) : [],
    }))
    const kode = findPendampingCode(deps.keystore, pendamping.pendamping_id)
    const body = (
      <>
        <PageHeading title={pendamping.lembaga} />
        <div class="split">
          <div>
            <OfficeCard title={kata.kode}>
              <code class="code">{kode.replace(/^.{4}/, '$&-')}</code>
              <p>{kata.kodeKata}</p>
            </OfficeCard>
            <OfficeCard title={kata.batas}>
              <LimitsNote context={pageContext(request)} limits={await findLimits(deps, pendamping)} />
              <p class="hint">
                {fill(kata.wilayah, {
                  daftar: pendamping.kecamatan.map((one) => deps.wilayah.nama(one)).join(', '),
                })}
              </p>
            </OfficeCard>
          </div>
          <Team {...team} bahasa={bahasa} active={await listColleagues(deps, pendamping)} />
        </div>
      </>
    )
    return sendPendampingPage(request, reply, { title: pendamping.lembaga, body })
  })
  const schema = { body: Type.Object({ dari: Uuid, kepada: Uuid }) }
  routes.post(addressOf(bahasa, PATH), { schema }, async (request, reply) => {
    const { dari, kepada } = request.body
    await handCases(deps, requirePendamping(request), kepada, ({ pemegang_id }) => pemegang_id === dari)
    return sendAnswer(reply, redirectAnswer(addressOf(bahasa, PATH)))
  })
}

interface TeamProps {
  bahasa: Bahasa
  /** Also those who have left. */
  names: ReadonlyMap<string, string>
  active: readonly Pendamping[]
  /** Empty unless the reader is the coordinator. */
  cases: readonly ClientCase[]
}

function Team({ bahasa, names, active, cases }: TeamProps): VNode {
  const { lembaga: kata, koordinator, serah, warga } = wordsIn(bahasa).pendamping
  const held = Map.groupBy(cases, ({ pemegang_id }) => pemegang_id)
  const rows = [...names].flatMap(([id, nama]) => {
    const [own = [], working] = [held.get(id), active.find((one) => one.pendamping_id === id)]
    if (!working && own.length === 0) return []
    const about = [
      working ? working.koordinator && koordinator : kata.berhenti,
      own.length > 0 && fill(warga.judul, { jumlah: own.length }),
    ]
    const parts = { title: nama, hint: about.filter(Boolean).join(' · ') }
    const others = active.filter((one) => one !== working)
    if (others.length === 0 || !own.some(({ isShared }) => isShared)) return <ListRow {...parts} />
    return (
      <FoldRow {...parts}>
        <form method="post" action={addressOf(bahasa, PATH)}>
          <input type="hidden" name="dari" value={id} />
          <p>{serah.semua}</p>
          {others.map((one) => (
            <button class="button quiet" name="kepada" value={one.pendamping_id}>
              {fill(serah.kepada, { nama: one.nama })}
            </button>
          ))}
        </form>
      </FoldRow>
    )
  })
  return (
    <OfficeCard title={kata.rekan}>
      <RowList>{rows}</RowList>
      <p class="hint">{kata.rekanKata}</p>
    </OfficeCard>
  )
}
