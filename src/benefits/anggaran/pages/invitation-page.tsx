import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { addPage } from '../../../platform/http/add-page.ts'
import { say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { programAddress } from '../../program/public.ts'
import { PAYOUT_PARAMS, PAYOUT_PATH, PAYOUT_QUERY, payoutAddress } from '../export-tahap.ts'
import { formatSpan } from '../joint-rounds.ts'
import { OWNERS } from '../own-anggaran.ts'
import { getVillageRound, LONGEST_PLACE } from '../papers/export-invitations.ts'

/** /petugas/program/:program/tahap/:periode/undangan: asks when and where, for the slips and the notice. It stores nothing. */
export function addInvitationPage(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path: `${PAYOUT_PATH}/undangan`,
    peran: OWNERS,
    params: Type.Object(PAYOUT_PARAMS),
    query: Type.Object({ sejak: PAYOUT_QUERY.sejak }),
    async show(act, { params: { program, periode }, query: { sejak } }) {
      const round = await getVillageRound(act, { program, periode, sejak })
      const { anggaran } = round.state
      const title = say('undangan_salur.judul')
      const body = (
        <div class="month">
          <a href={programAddress(program, { periode })}>
            ‹ <Marked text={anggaran.nama} />
          </a>
          <h1>{title}</h1>
          <p class="dim">{formatSpan(anggaran, round)}</p>
          <form method="get" action={payoutAddress({ program, periode }, 'undangan.pdf')} class="card">
            <p>{say('undangan_salur.petunjuk')}</p>
            {sejak && <input type="hidden" name="sejak" value={sejak} />}
            <div class="field">
              <label for="hari_salur">{say('hari_salur')}</label>
              <input type="date" id="hari_salur" name="hari_salur" />
            </div>
            <div class="field">
              <label for="tempat_salur">{say('undangan_salur.tempat')}</label>
              <input type="text" id="tempat_salur" name="tempat_salur" maxLength={LONGEST_PLACE} />
            </div>
            <p class="row">
              <button class="send">{say('undangan_salur.cetak')}</button>
              <button class="button quiet" formAction={payoutAddress({ program, periode }, 'pengumuman.pdf')}>
                {say('undangan_salur.umumkan')}
              </button>
            </p>
          </form>
        </div>
      )
      return { title, body }
    },
  })
}
