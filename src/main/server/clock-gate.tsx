import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { acceptClock, type ClockJump, followClock } from '../../platform/db/installation/laptop-clock.ts'
import { type Answer, htmlAnswer, redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { isOfficeAddress, showAsChosen } from '../../platform/http/office-language.ts'
import { officeContext } from '../../platform/http/page-context.ts'
import { say } from '../../platform/lib/language.ts'
import { Button } from '../../platform/web/components/button/button.tsx'
import { Page, renderPage } from '../../platform/web/page.tsx'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { todayOf } from '../../core/periode/local-day.ts'

export const CLOCK_PATH = '/petugas/jam'
/** The officer who is to confirm the date has to get in first. */
const OPEN = /^\/petugas\/(jam|masuk|undangan|keluar)(\/|$)/
const WAITING = 409

/** On a village's laptop: after a jump of the clock, officers' pages wait until it is mended or an officer confirms the date. */
export function clockGate(deps: ActDeps, kode_desa: string): (app: FastifyInstance) => void {
  const { pekerja } = deps.db.pools
  const kode_kabkota = kode_desa.slice(0, 4)
  return (app) => {
    app.addHook('onRequest', async (request, reply) => {
      if (!isOfficeAddress(request) || OPEN.test(request.routeOptions.url ?? '')) return
      const jump = await followClock(pekerja)
      if (jump) return sendAnswer(reply, answerJump(request, readDays(jump, kode_kabkota)))
    })
    const schema = { body: Type.Object({ hari: Type.String({ maxLength: 10 }) }) }
    app.post<{ Body: { hari: string } }>(CLOCK_PATH, { schema }, async ({ actor, body }, reply) => {
      const jump = await followClock(pekerja)
      const isi = jump && readDays(jump, kode_kabkota)
      // the clock may have jumped again since the page was shown
      if (actor && isi?.hari === body.hari)
        await runAct(deps, actor, async (act) => {
          await acceptClock(act)
          await recordAudit(act, { jenis: 'petugas.confirm_date', kode_kabkota, subject_id: null, isi })
        })
      return sendAnswer(reply, redirectAnswer('/petugas'))
    })
  }
}

type Days = Record<'hari' | 'sebelum', string>

function readDays({ now, last }: ClockJump, kabkota: string): Days {
  const actor = { kabkota }
  return { hari: todayOf({ now, actor }), sebelum: todayOf({ now: last, actor }) }
}

function answerJump(request: FastifyRequest, days: Days): Answer {
  const page = showAsChosen(request, () => renderPage(<ClockPage request={request} {...days} />))
  return htmlAnswer(page, WAITING)
}

function ClockPage({ request, hari, sebelum }: Days & { request: FastifyRequest }): VNode {
  const dates = { hari: formatTanggal(hari), sebelum: formatTanggal(sebelum) }
  const judul = say('jam_laptop.judul', dates)
  return (
    <Page context={{ ...officeContext(request), path: '/petugas' }} judul={judul}>
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body">{say('jam_laptop.kata', dates)}</p>
      {request.method === 'POST' && <p class="govuk-body">{say('jam_laptop.belum_disimpan')}</p>}
      <h2 class="govuk-heading-m">{say('jam_laptop.salah.judul')}</h2>
      <p class="govuk-body">
        {say('jam_laptop.salah')}{' '}
        <a class="govuk-link" href="/petugas">
          {say('jam_laptop.periksa')}
        </a>
      </p>
      <h2 class="govuk-heading-m">{say('jam_laptop.benar.judul')}</h2>
      {hari < sebelum && <p class="govuk-body">{say('jam_laptop.mundur')}</p>}
      {request.actor ? (
        <form method="post" action={CLOCK_PATH}>
          <input type="hidden" name="hari" value={hari} />
          <Button>{say('jam_laptop.tombol', dates)}</Button>
        </form>
      ) : (
        <p class="govuk-body">
          <a class="govuk-link" href="/petugas/masuk">
            {say('jam_laptop.masuk')}
          </a>
        </p>
      )}
    </Page>
  )
}
