import { say } from '../../../platform/lib/language.ts'
import type { Shown } from '../../../platform/http/add-page.ts'

/** The home page of somebody whose key or token waits for its confirmation. */
export function showWaiting(): Shown {
  const title = say('pengakuan.tunggu')
  const body = (
    <>
      <div class="row">
        <h1>{title}</h1>
      </div>
      <section class="card">
        <p>{say('pengakuan.tunggu_sebab')}</p>
        <ol>
          <li>{say('pengakuan.tunggu_kepala')}</li>
          <li>{say('pengakuan.tunggu_muat')}</li>
        </ol>
        <p class="dim">{say('pengakuan.tunggu_lain')}</p>
      </section>
    </>
  )
  return { title, body }
}
